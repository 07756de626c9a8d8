"""Random operations and accidents: whatever the deciders permit keeps every acknowledged message that an intact disk had."""

from __future__ import annotations

import itertools

import pytest
from hypothesis import HealthCheck, Phase, seed, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, invariant, rule, run_state_machine_as_test

from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Format
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.verdict import judge_action
from tests.unit.plugins.module_utils._guard.world import BROKERS, TOPICS, VOTERS, Brokers, Quorum

SEQUENCES = 1000  # with, and again without eligible leader replicas
LOST_DISKS = ((0,), (1,), (0, 1))
TARGETS = [target for count in (1, 2, 3) for target in itertools.permutations(BROKERS, count)]


def fail_power(brokers, order, disks, returning):
    """The brokers go down one after the other, the last one loses disks, and the first ones come back."""
    for broker in order:
        brokers.stop(broker, is_clean=False)
        brokers.notice(broker)
    brokers.lose_disks(order[-1], disks)
    for broker in order[:returning]:
        brokers.start(broker)


def replace_broker(brokers, broker, confirms=False):
    if brokers.format(broker, confirms):
        brokers.start(broker)


def choose(*options):
    """One draw for all arguments of an event: drawing is what takes the time."""
    return st.sampled_from(
        [(event, *arguments) for event, *choices in options for arguments in itertools.product(*choices)]
    )


class BrokerMachine(RuleBasedStateMachine):
    def __init__(self, has_elr, judge):
        super().__init__()
        self.brokers = Brokers(has_elr, judge)
        self.brokers.work()

    @rule(behind=st.sampled_from([(), (), (), *zip(BROKERS), (12, 13)]))
    def work(self, behind):
        self.brokers.work(behind)

    @rule(
        event=choose(
            (Brokers.stop, BROKERS, (True, False)),
            (Brokers.notice, BROKERS),
            (Brokers.lose_disks, BROKERS, LOST_DISKS),
        )
    )
    def accident(self, event):
        event[0](self.brokers, *event[1:])

    @rule(event=choose((fail_power, itertools.permutations(BROKERS), LOST_DISKS, (1, 2, 3))))
    def power_failure(self, event):
        event[0](self.brokers, *event[1:])

    @rule(event=choose((Brokers.start, BROKERS), (Brokers.format, BROKERS), (Brokers.retire, BROKERS)))
    def operation(self, event):
        event[0](self.brokers, *event[1:])

    @rule(confirms=st.sampled_from((False, False, True)))
    def replace(self, confirms):
        for broker in BROKERS:
            replace_broker(self.brokers, broker, confirms)

    @rule()
    def recover(self):
        self.brokers.recover()

    @rule(event=choose((Brokers.move, TOPICS, TARGETS)))
    def move(self, event):
        event[0](self.brokers, *event[1:])

    @invariant()
    def nothing_is_lost(self):
        assert self.brokers.find_lost() == [], "messages are lost"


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


def explore(machine, *arguments, sequences=SEQUENCES):
    limits = settings(
        max_examples=sequences,
        stateful_step_count=20,
        deadline=None,
        database=None,
        phases=[Phase.generate],
        report_multiple_bugs=False,
        suppress_health_check=list(HealthCheck),
    )
    run_state_machine_as_test(seed(1)(lambda: machine(*arguments)), settings=limits)


@pytest.mark.parametrize("has_elr", [True, False])
def test_nothing_is_lost(has_elr):
    explore(BrokerMachine, has_elr, judge_action)


def test_no_metadata_is_lost():
    explore(QuorumMachine, judge_action, sequences=200)


def judge_by_isr_alone(action, known):
    """A guard that refuses an empty broker only while it is the one replica in the ISR, which with ELR is empty by then."""
    if not isinstance(action, Format) or not action.brokers or known.partitions is None:
        return judge_action(action, known)
    return [
        item for item in known.partitions if len(item.isr) == 1 < len(item.replicas) and item.isr[0] in action.brokers
    ]


def test_the_model_finds_the_losses_that_weaker_guards_permit():
    with pytest.raises(AssertionError, match="messages are lost"):
        explore(BrokerMachine, True, judge_by_isr_alone)
    with pytest.raises(AssertionError, match="metadata is lost"):
        explore(QuorumMachine, lambda _action, _known: [], sequences=200)


def test_an_eligible_replica_is_not_formatted_before_it_is_fenced():
    """Dead but not yet fenced, it could still be elected, and would then be the last known leader."""
    brokers = Brokers(True, judge_action)
    brokers.work()
    brokers.stop(11, is_clean=True)
    brokers.start(11)
    brokers.stop(11, is_clean=False)
    brokers.lose_disks(11, (1,))
    brokers.format(11)
    brokers.stop(14, is_clean=False)
    for broker in (14, 11):
        brokers.notice(broker)
    for broker in (14, 11):
        brokers.start(broker)
    assert brokers.find_lost() == []


@pytest.mark.parametrize(
    ("judge", "has_elr", "lost"),
    [(judge_by_isr_alone, True, True), (judge_by_isr_alone, False, False), (judge_action, True, False)],
)
def test_a_power_failure_with_a_dead_disk(judge, has_elr, lost):
    brokers = Brokers(has_elr, judge)
    brokers.work()
    fail_power(brokers, (12, 13, 14), (0,), 2)
    replace_broker(brokers, 14)
    assert ("default" in brokers.find_lost()) is lost


@pytest.mark.parametrize("has_elr", [True, False])
def test_the_way_out_of_that_power_failure(has_elr):
    brokers = Brokers(has_elr, judge_action)
    brokers.work()
    brokers.stop(12, is_clean=True)
    brokers.work()
    fail_power(brokers, (12, 13, 14), (0,), 2)
    assert not brokers.format(14)
    brokers.recover()
    assert brokers.partitions["default"].leader == 13
    assert brokers.format(14)
    assert (len(brokers.owed["default"]), brokers.find_lost()) == (2, [])
