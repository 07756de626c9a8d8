# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about consumer groups."""

from __future__ import annotations

import shlex
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from .._base.canary import GROUP
from .._base.units import format_duration
from .case import Case
from .positions import DAY
from .rule import Finding, Stage, Subject, make_rule
from .state import Group, Reading


@dataclass(frozen=True)
class Trouble:
    """What a rule says about a group."""

    words: str
    evidence: Callable[[Reading], str]
    advice: str


def judge_reading(case: Case, reading: Reading, group: Group) -> str:
    """Return the worst thing about a group's position in a topic, or an empty string."""
    has_members = group.state not in ("Empty", "Dead")
    # Like the alert, do not page for a group that has been idle for a day.
    if not has_members and (reading.waits >= DAY or (reading.lost and not reading.waits)):
        return "abandoned"
    if reading.lost:
        return "lost"
    if reading.waits and not reading.commits:
        return "stalled"
    if reading.lag and reading.headroom < case.limits.retention_headroom:
        return "near"
    return "lagging" if reading.waits and reading.lag >= case.limits.lag_growing_messages else ""


def describe_lag(reading: Reading) -> str:
    """Return how far a group is behind."""
    waits = f", the oldest for more than {format_duration(reading.waits)}" if reading.waits else ""
    return f"{reading.topic}: {reading.lag} messages wait{waits}"


def describe_groups(case: Case, verdict: str, trouble: Trouble) -> Iterator[Finding]:
    """Yield a finding for each group with a verdict. Its hosts are those of the members."""
    state = case.state
    names = {
        item: name
        for host in case.hosts.values()
        for name, found in host.report.get("names", {}).items()
        for item in found["addresses"]
    }
    for reading in state.readings if state else ():
        group = state.groups[reading.group] if state else Group("")
        if reading.group != GROUP and judge_reading(case, reading, group) == verdict:
            hosts = [names.get(address, address) for address in group.members]
            members = "it has no members" if group.state == "Empty" else f"its state is {group.state}"
            command = f"sudo kafka-consumer-groups --describe --group={shlex.quote(reading.group)}"
            what = f"consumer group {reading.group} {trouble.words}"
            about = frozenset([Subject("group", reading.group), Subject("topic", reading.topic)])
            yield Finding(hosts, what, [trouble.evidence(reading), members], trouble.advice, command, about)


@make_rule(Stage.CLIENT, "KafkaConsumerLostData")
def find_consumer_overtaken(case: Case) -> Iterator[Finding]:
    """Find groups whose next messages are deleted."""
    advice = "Tell its owners. Lengthen the retention, or make the group faster"
    trouble = Trouble(
        "has missed messages", lambda item: f"{item.topic}: {item.lost} were deleted before it read them", advice
    )
    return describe_groups(case, "lost", trouble)


@make_rule(Stage.CLIENT, "KafkaConsumerStalled")
def find_consumer_stalled(case: Case) -> Iterator[Finding]:
    """Find groups that commit nothing while messages wait."""
    advice = "Start the application, or look in its log why it hangs"
    return describe_groups(
        case, "stalled", Trouble("is stalled", lambda item: f"{describe_lag(item)}, and it commits nothing", advice)
    )


@make_rule(Stage.RISK, "KafkaConsumerNearDataLoss")
def find_consumer_near_retention(case: Case) -> Iterator[Finding]:
    """Find groups that read what is deleted next."""
    advice = "Lengthen the retention now, or make the group faster"
    return describe_groups(case, "near", Trouble("is near the end of the retention", describe_lag, advice))


@make_rule(Stage.RISK, "KafkaConsumerLagGrowing")
def find_consumer_lagging(case: Case) -> Iterator[Finding]:
    """Find groups that work, and are behind."""
    return describe_groups(
        case, "lagging", Trouble("is behind", describe_lag, "Check that the lag shrinks; if not, add consumers")
    )


@make_rule(Stage.RISK, "KafkaConsumerGroupEmpty")
def find_consumer_abandoned(case: Case) -> Iterator[Finding]:
    """Find groups that have not run for a long time."""
    return describe_groups(
        case, "abandoned", Trouble("no longer runs", describe_lag, "Start its application, or delete the group")
    )
