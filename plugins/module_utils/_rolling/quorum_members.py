# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Take a controller into the metadata quorum, or out of it, one change at a time (KIP-853).

Each step follows from what the active controller answers now. So after an interruption, the same call continues; and after a timeout,
nothing is sent again before the quorum has been read.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Optional

from .._admin.node import STALL_SECONDS, AdminError, BehindError, Listeners, Replica
from .._admin.voters import Membership, VoterNode, find_active, has_moved, parse_directory
from .._base.endpoint import Endpoint
from .._base.errors import InputError
from .._base.waiting import Wait
from .._guard.actions import Known, RemoveVoters
from .._guard.verdict import require_safe

DONE, WAIT, REMOVE, ADD, MOVE = "done", "wait", "remove", "add", "move"


@dataclass(frozen=True)
class Candidate:
    """A controller that is to be a voter. `replaces` allows it to take the place of a voter with the same id and another disk."""

    node_id: int
    directory_id: str
    listeners: Listeners
    replaces: bool = False

    def is_replica(self, replica: Replica) -> bool:
        """Return whether a row of the quorum is this controller with this disk."""
        same_disk = parse_directory(replica.directory_id) == parse_directory(self.directory_id)
        return replica.node_id == self.node_id and same_disk


def choose_step(members: Membership, candidate: Candidate) -> str:
    """Return what to do next so that a controller is a voter, and the others find it.

    A restarted controller records its new address by itself only from Kafka 4.0 on.
    """
    if any(map(candidate.is_replica, members.voters)):
        return MOVE if has_moved(members.listeners.get(candidate.node_id, {}), candidate.listeners) else DONE
    old = [voter for voter in members.voters if voter.node_id == candidate.node_id]
    if old and not candidate.replaces:
        raise InputError(
            f"controller {candidate.node_id} is already a voter, with another disk. If this one replaces it, "
            "run kraftops.kafka.replace with kafka_replace=<host>"
        )
    own = next(filter(candidate.is_replica, members.observers), None)
    if own is None or not members.keeps_up(own):
        return WAIT
    return REMOVE if old else ADD


def count_voters(members: Membership) -> Known:
    """Return for the guard which voters keep up."""
    return Known(members.cluster_id, voters={voter.node_id: members.keeps_up(voter) for voter in members.voters})


def join_quorum(controllers: Iterable[Endpoint], candidate: Candidate) -> bool:
    """Make a running controller a voter once it has caught up, with its present address; return whether that changed anything."""

    def act(node: VoterNode, members: Membership) -> bool:
        step = choose_step(members, candidate)
        if step == REMOVE:
            _remove(node, members, candidate.node_id)
        elif step == ADD:
            node.add_voter(members.cluster_id, candidate.node_id, candidate.directory_id, candidate.listeners)
        elif step == MOVE:
            node.record_listeners(members.cluster_id, node.quorum(), candidate.node_id, candidate.listeners)
        return step == DONE

    return _repeat(controllers, act, candidate.node_id)


def leave_quorum(controllers: Iterable[Endpoint], node_id: int) -> bool:
    """Take a controller out of the quorum, running or not; return whether that changed anything."""

    def act(node: VoterNode, members: Membership) -> bool:
        if all(voter.node_id != node_id for voter in members.voters):
            return True
        _remove(node, members, node_id)
        return False

    return _repeat(controllers, act, node_id)


def _remove(node: VoterNode, members: Membership, node_id: int) -> None:
    require_safe(RemoveVoters(frozenset({node_id})), count_voters(members))
    for voter in members.voters:
        if voter.node_id == node_id:
            node.remove_voter(members.cluster_id, voter)


def _repeat(controllers: Iterable[Endpoint], act: Callable[[VoterNode, Membership], bool], node_id: int) -> bool:
    """Look at the quorum and act, until `act` says that it is done. Raise AdminError if nothing moves for a minute."""
    endpoints, seen, wait = list(controllers), None, Wait(stall=STALL_SECONDS)
    problem: Optional[AdminError] = None
    for attempt in wait:
        try:
            with find_active(endpoints) as node:
                members = node.membership()
                if act(node, members):
                    return attempt > 0
            rows = [(row.directory_id, row.log_end_offset) for row in members.observers if row.node_id == node_id]
            state = (len(members.voters), rows)
            if state != seen:
                seen = state
                wait.note_progress()
        except BehindError as late:  # an election
            problem = late
    raise problem or AdminError(f"controller {node_id} has not caught up with the quorum, and makes no progress")
