"""Steps of a controller into the quorum, and what the quorum can lose."""

from __future__ import annotations

import uuid
from dataclasses import replace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import Replica
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.voters import Membership
from ansible_collections.kraftops.kafka.plugins.module_utils._base.errors import InputError
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import RemoveVoters
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.verdict import judge_action
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.quorum_members import (
    ADD,
    DONE,
    MOVE,
    REMOVE,
    WAIT,
    Candidate,
    choose_step,
    count_voters,
)

NOW = 1_000_000


def replica(node_id: int, disk: int = 0, behind_ms: int = 0) -> Replica:
    """Return a row of the quorum; each disk of a node has its own id."""
    return Replica(node_id, str(uuid.UUID(int=100 * node_id + disk)), 500, NOW - behind_ms, NOW - behind_ms)


def members(*observers: Replica, voters: tuple[Replica, ...] = (replica(1), replica(2), replica(3))) -> Membership:
    """Return a quorum that controller 1 leads."""
    return Membership("abc", 1, voters, observers)


def candidate(node_id: int, disk: int = 0, replaces: bool = False) -> Candidate:
    """Return a controller that is to be a voter."""
    return Candidate(node_id, str(uuid.UUID(int=100 * node_id + disk)), {}, replaces)


def test_a_new_controller_catches_up_before_it_votes() -> None:
    assert choose_step(members(), candidate(4)) == WAIT
    assert choose_step(members(replica(4, behind_ms=60_000)), candidate(4)) == WAIT
    assert choose_step(members(replica(4)), candidate(4)) == ADD
    assert choose_step(members(voters=(replica(1), replica(4))), candidate(4)) == DONE


def test_a_new_disk_takes_the_place_of_the_old_one_once_it_has_caught_up() -> None:
    """The row of the lost disk may still be among the observers, as if it were caught up."""
    new = candidate(2, disk=1, replaces=True)
    lost = replica(2)
    assert choose_step(members(), new) == WAIT
    assert choose_step(members(replica(2, disk=1)), new) == REMOVE
    assert choose_step(members(lost, voters=(replica(1), replica(3))), new) == WAIT
    assert choose_step(members(lost, replica(2, disk=1), voters=(replica(1), replica(3))), new) == ADD


def test_a_blank_controller_does_not_replace_a_voter_unasked() -> None:
    with pytest.raises(InputError, match=r"already a voter, with another disk.*kraftops\.kafka\.replace"):
        choose_step(members(replica(2, disk=1)), candidate(2, disk=1))


def test_a_voter_is_recorded_with_its_present_address() -> None:
    here = replace(candidate(2), listeners={"CONTROLLER": ("::1", 9093), "CONTROLLER_TLS": ("::1", 9095)})
    recorded = {
        "CONTROLLER": ("0:0:0:0:0:0:0:1", 9093)
    }  # which is the same; and kraftops.kafka.security adds listeners itself
    assert choose_step(replace(members(), listeners={2: recorded}), here) == DONE
    assert choose_step(replace(members(), listeners={2: {"CONTROLLER": ("10.0.0.2", 9093)}}), here) == MOVE


def explain_loss(members, leaving):
    return "".join(map(str, judge_action(RemoveVoters(frozenset(leaving)), count_voters(members))))


def test_the_quorum_keeps_a_healthy_majority() -> None:
    late = replica(2, behind_ms=60_000)
    assert explain_loss(members(), {3}) == ""
    assert explain_loss(members(voters=(replica(1), late, replica(3))), {2}) == ""
    reason = explain_loss(members(voters=(replica(1), late, replica(3))), {3})
    assert reason.startswith(
        "node 3 cannot be removed: of the 2 controllers that stay, 1 keep up with the quorum, and 2 are needed"
    )
    assert explain_loss(members(voters=(replica(1),)), {1}) != ""
