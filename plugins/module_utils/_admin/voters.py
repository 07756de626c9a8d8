# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The voters of the metadata quorum: who they are, and the endpoints by which all nodes find them (KIP-853).

A voter is a node id with the id of its metadata directory: with an empty disk, a controller is another one.
"""

from __future__ import annotations

import base64
import uuid
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from types import SimpleNamespace
from typing import Optional

from .._base.addresses import normalize_host
from .._base.endpoint import Endpoint
from .._base.waiting import Wait
from .messages import message_classes
from .node import (
    CONTROLLERS,
    FETCH_TIMEOUT_MS,
    POLL_SECONDS,
    STALL_SECONDS,
    AdminError,
    AdminNode,
    BehindError,
    Listeners,
    QuorumView,
    Replica,
    read_listeners,
    read_replica,
)

# kraft.version, whose versions 0 and 1 all supported releases know.
KRAFT_VERSIONS = SimpleNamespace(min_supported_version=0, max_supported_version=1)
# REQUEST_TIMED_OUT: the previous change of the record is not committed yet, or the new voter does not answer yet.
UNCOMMITTED = 7


@dataclass(frozen=True)
class Membership:
    """The replicas of the metadata log by the active controller's count. One id may be listed twice, with different directories."""

    cluster_id: str
    leader_id: int
    voters: tuple[Replica, ...]
    observers: tuple[Replica, ...]
    listeners: Mapping[int, Listeners] = field(default_factory=dict)  # of each voter, as recorded

    def keeps_up(self, replica: Replica) -> bool:
        """Return whether a replica was caught up within the last seconds."""
        leader = next((voter for voter in self.voters if voter.node_id == self.leader_id), None)
        if leader is None or leader.last_caught_up_ms < 0 or replica.last_caught_up_ms < 0:
            return False
        return leader.last_caught_up_ms - replica.last_caught_up_ms < FETCH_TIMEOUT_MS


class VoterNode(AdminNode):
    """A node that knows the record of the quorum: a broker, or the active controller."""

    def membership(self) -> Membership:
        """Return all replicas of the metadata log."""
        found, nodes = self.describe_quorum()
        voters, observers = (tuple(map(read_replica, rows)) for rows in (found.current_voters, found.observers))
        cluster_id = self.cluster(CONTROLLERS).cluster_id
        return Membership(cluster_id, found.leader_id, voters, observers, read_listeners(nodes))

    def find_leader(self) -> Optional[Endpoint]:
        """Return the address of the active controller, if this controller knows it."""
        try:
            view = self.cluster(CONTROLLERS)
        except AdminError:
            return None
        leader = view.nodes.get(view.controller_id)
        return leader.endpoint if leader else None

    def add_voter(self, cluster_id: str, node_id: int, directory_id: str, listeners: Listeners) -> bool:
        """Make a controller a voter. Return false if Kafka wants to be asked again, after a look at the quorum."""
        request = message_classes("AddRaftVoter")[0](
            cluster_id=cluster_id,
            timeout_ms=self.timeout_ms,
            voter_id=node_id,
            voter_directory_id=parse_directory(directory_id),
            listeners=[(name, *place) for name, place in listeners.items()],
        )
        return self._change(request)

    def remove_voter(self, cluster_id: str, voter: Replica) -> bool:
        """Take a controller out of the quorum, running or not. Kafka does not check what that means for the others."""
        request = message_classes("RemoveRaftVoter")[0](
            cluster_id=cluster_id,
            voter_id=voter.node_id,
            voter_directory_id=parse_directory(voter.directory_id),
        )
        return self._change(request)

    def _change(self, request: object) -> bool:
        answer = self._ask(request)
        if answer.error_code == UNCOMMITTED:
            return False
        self._check(answer.error_code, answer.error_message)
        return True

    def send_heartbeat(self, broker: int, epoch: int, offset: int = -1) -> None:
        """Renew the session of a broker at the active controller. Unless it claims a metadata `offset`, a fenced broker stays fenced."""
        request = message_classes("BrokerHeartbeat")[0](
            broker_id=broker, broker_epoch=epoch, current_metadata_offset=offset, want_fence=False, want_shut_down=False
        )
        self._check(self._ask(request).error_code, None)

    def record_listeners(self, cluster_id: str, quorum: QuorumView, node_id: int, listeners: Listeners) -> None:
        """Replace the recorded endpoints of a controller; only the active controller accepts it, and only one change at a time."""
        fields = {
            "cluster_id": cluster_id,
            "current_leader_epoch": quorum.leader_epoch,
            "voter_id": node_id,
            "voter_directory_id": parse_directory(quorum.voters[node_id].directory_id),
            "listeners": [(name, *place) for name, place in listeners.items()],
            "k_raft_version_feature": KRAFT_VERSIONS,
        }
        request, wait = message_classes("UpdateRaftVoter")[0], Wait(STALL_SECONDS, pause=POLL_SECONDS)
        code = wait.poll(lambda: self._ask(request(**fields)).error_code, lambda code: code != UNCOMMITTED)
        self._check(code, None)


def has_moved(recorded: Listeners, own: Listeners) -> bool:
    """Return whether the quorum's record has a listener of a controller at another address than its own."""
    return any(name in recorded and _normalize(recorded[name]) != _normalize(place) for name, place in own.items())


def _normalize(place: tuple[str, int]) -> tuple[str, int]:
    return normalize_host(place[0]), place[1]


def parse_directory(text: str) -> uuid.UUID:
    """Return a directory id, which Kafka prints in URL-safe base64."""
    try:
        return uuid.UUID(text)
    except ValueError:
        return uuid.UUID(bytes=base64.urlsafe_b64decode(text + "=="))


def format_directory(text: str) -> str:
    """Return a directory id, which kafka-python has as a UUID, as Kafka prints it."""
    return base64.urlsafe_b64encode(parse_directory(text).bytes).decode().rstrip("=")


def find_active(controllers: Iterable[Endpoint]) -> VoterNode:
    """Return a connection to the active controller, the only one that answers about the quorum.

    It need not be one of `controllers`: a node that has left kafka_controllers can lead until its turn.
    """
    others, waiting = [], list(controllers)
    for endpoint in waiting:
        node = VoterNode(endpoint)
        try:
            node.quorum()
            return node
        except AdminError as problem:
            others.append(str(problem))
            leader = node.find_leader() if isinstance(problem, BehindError) else None
            if leader is not None and leader not in waiting:
                waiting.append(leader)
            node.close()
    raise BehindError(f"no active controller: {'; '.join(others)}")
