# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about consumer groups."""

from __future__ import annotations

import shlex
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from .._admin.groups import SHARE
from .._base.canary import GROUP
from .._base.text import shorten_names
from .._base.units import format_duration
from . import judge_consumers
from .case import Case
from .case_state import Group, Position, Reading
from .rule import Finding, Stage, Subject, make_rule

# Without --state, the tool for streams groups prints nothing about a group that has no members.
TOOLS = {SHARE: "kafka-share-groups --describe", "streams": "kafka-streams-groups --describe --state"}


@dataclass(frozen=True)
class Trouble:
    """What a rule says about a group; `detail` continues the description of its lag."""

    words: str
    advice: str
    detail: Callable[[Reading, list[Position]], str] = lambda _reading, _positions: ""


def describe_lag(case: Case, reading: Reading, positions: list[Position]) -> str:
    """Return how far a group is behind in some partitions."""
    seconds = max(position.find_wait(case.limits.lag_ignored) for position in positions)
    # Messages that compaction has removed look older than any that are left, however young they were.
    is_known = seconds and case.state and reading.topic not in case.state.compacted
    waits = f", the oldest for more than {format_duration(seconds)}" if is_known else ""
    return f"{reading.topic}: {sum(position.lag - position.lost for position in positions)} messages are waiting{waits}"


def describe_idle(reading: Reading, _positions: list[Position]) -> str:
    """Return for how long a group has not committed anything new."""
    return f", and the group has committed nothing new{f' for {format_duration(reading.idle)}' if reading.idle else ''}"


def name_partitions(_reading: Reading, positions: list[Position]) -> str:
    """Return the phrase that names the partitions."""
    numbers = [str(position.number) for position in positions]
    return f", in {'partition' if len(numbers) == 1 else 'partitions'} {shorten_names(numbers)}"


def list_subjects(reading: Reading, verdict: judge_consumers.Verdict) -> frozenset[Subject]:
    """Return what a cause must explain to explain this finding. A group that waits for a transaction has no other cause."""
    if verdict.kind == judge_consumers.HELD:
        return frozenset(Subject("held", f"{reading.topic}-{position.number}") for position in verdict.positions)
    return frozenset([Subject("group", reading.group), Subject("topic", reading.topic)])


def describe_groups(case: Case, kind: str, trouble: Trouble) -> Iterator[Finding]:
    """Yield a finding for each group with a verdict. Its hosts are those of the members."""
    state = case.state
    names = {}
    for host in case.hosts.values():
        if host.report:
            for name, resolved in host.report.get("names", {}).items():
                names.update(dict.fromkeys(resolved["addresses"], name))
    for reading in state.readings if state else ():
        group = state.groups[reading.group] if state else Group("")
        verdict = judge_consumers.judge_reading(case, reading, group) if reading.group != GROUP else None
        if verdict and verdict.kind == kind:
            lag = describe_lag(case, reading, verdict.positions) + trouble.detail(reading, verdict.positions)
            yield Finding(
                [names.get(address, address) for address in group.members],
                f"{'share' if group.protocol == SHARE else 'consumer'} group {reading.group} {trouble.words}",
                [lag, f"its state is {group.state}" if group.has_members else "it has no members"],
                trouble.advice,
                f"sudo {TOOLS.get(group.protocol, 'kafka-consumer-groups --describe')} --group={shlex.quote(reading.group)}",
                list_subjects(reading, verdict),
                is_minor=case.policy_of(reading.group, reading.topic).severity in ("warning", "info"),
                weight=sum(item.lost if kind == judge_consumers.LOST else item.lag for item in verdict.positions),
            )


@make_rule(Stage.CLIENT, "KafkaConsumerLostData")
def find_consumer_overtaken(case: Case) -> Iterator[Finding]:
    """Find groups whose unread messages have been deleted."""
    trouble = Trouble(
        "has missed messages",
        "Tell the group's owners. Increase the retention, or make the group faster",
        lambda _reading, positions: f"; {sum(item.lost for item in positions)} were deleted before the group read them",
    )
    return describe_groups(case, judge_consumers.LOST, trouble)


@make_rule(Stage.CLIENT, "KafkaConsumerStalled")
def find_consumer_stalled(case: Case) -> Iterator[Finding]:
    """Find groups that commit nothing while messages wait."""
    advice = (
        "Start the application, or check its log to see why it hangs. "
        "If it pauses on purpose, give it a max_pause in kafka_consumer_policies"
    )
    return describe_groups(case, judge_consumers.STALLED, Trouble("is stalled", advice, describe_idle))


@make_rule(Stage.CLIENT, "KafkaConsumerPartitionStuck")
def find_consumer_stuck(case: Case) -> Iterator[Finding]:
    """Find groups that move in some partitions of a topic, and not in others."""
    advice = (
        "Look in the log of the member that owns the partition: it may be failing repeatedly on one message. "
        "If it is busy with its other partitions instead, add consumers"
    )
    return describe_groups(case, judge_consumers.STUCK, Trouble("is stuck on some partitions", advice, name_partitions))


@make_rule(Stage.CLIENT, "KafkaConsumerBlockedByTransaction")
def find_consumer_held(case: Case) -> Iterator[Finding]:
    """Find groups that have read everything before an open transaction."""
    advice = "The application is not at fault. It continues by itself when the transaction ends"
    return describe_groups(
        case, judge_consumers.HELD, Trouble("is waiting for an open transaction", advice, name_partitions)
    )


@make_rule(Stage.RISK, "KafkaConsumerNearDataLoss")
def find_consumer_near_retention(case: Case) -> Iterator[Finding]:
    """Find groups that are reading the messages that retention will delete next."""
    advice = "Increase the retention now, or make the group faster"
    return describe_groups(case, judge_consumers.NEAR, Trouble("is close to losing messages to retention", advice))


@make_rule(Stage.RISK, "KafkaConsumerLagGrowing")
def find_consumer_lagging(case: Case) -> Iterator[Finding]:
    """Find groups that work, and are behind."""
    return describe_groups(
        case, judge_consumers.LAGGING, Trouble("is behind", "Check that the lag shrinks; if not, add consumers")
    )


@make_rule(Stage.RISK, "KafkaConsumerGroupEmpty")
def find_consumer_abandoned(case: Case) -> Iterator[Finding]:
    """Find groups that have not read a topic for a day, or only ever looked at it."""
    advice = "Start its application. If it has finished with the topic, delete its offsets there (--delete-offsets), or the group"
    return describe_groups(case, judge_consumers.ABANDONED, Trouble("is no longer running", advice))
