"""Random losses and removals of voters: whatever the guard permits keeps all committed metadata that an intact disk had."""

from __future__ import annotations

import itertools

import pytest
from hypothesis import HealthCheck, Phase, seed, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, invariant, rule, run_state_machine_as_test

from ansible_collections.kraftops.kafka.plugins.module_utils._guard.verdict import judge_action
from tests.unit.plugins.module_utils._guard.voters import VOTERS, Quorum


class QuorumMachine(RuleBasedStateMachine):
    def __init__(self, judge):
        super().__init__()
        self.quorum = Quorum(judge)
        self.quorum.work()

    @rule(running=st.sampled_from([some for count in (2, 3, 5) for some in itertools.combinations(VOTERS, count)]))
    def work(self, running):
        for voter in VOTERS:
            (self.quorum.start if voter in running else self.quorum.stop)(voter)
        self.quorum.work()

    @rule(voter=st.sampled_from(VOTERS))
    def replace(self, voter):
        self.quorum.lose_disk(voter)
        for lost in VOTERS:
            self.quorum.format(lost)

    @rule(voter=st.sampled_from(VOTERS))
    def remove(self, voter):
        self.quorum.remove(voter)

    @invariant()
    def nothing_is_lost(self):
        assert not self.quorum.has_lost(), "metadata is lost"


def explore(judge):
    limits = settings(
        max_examples=200,
        stateful_step_count=20,
        deadline=None,
        database=None,
        phases=[Phase.generate],
        report_multiple_bugs=False,
        suppress_health_check=list(HealthCheck),
    )
    run_state_machine_as_test(seed(1)(lambda: QuorumMachine(judge)), settings=limits)


def test_no_metadata_is_lost():
    explore(judge_action)


def test_the_model_finds_the_loss_without_a_guard():
    with pytest.raises(AssertionError, match="metadata is lost"):
        explore(lambda _action, _known: [])
