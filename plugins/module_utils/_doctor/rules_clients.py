# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about consumer groups, and about what the nodes log."""

from __future__ import annotations

import shlex
import textwrap
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from .._base.canary import GROUP
from .._base.text import shorten_names
from .._base.units import format_duration
from .._canary.result import FAILED
from .._logs.events import format_time
from .case import Case
from .positions import DAY
from .rule import PLAYBOOK, Finding, Stage, make_rule
from .rules_processes import START_SECONDS
from .state import Group, Reading

EXAMPLE = 120
SLOW, MANY_SLOW = "Exceptionally slow controller event", 25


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
            yield Finding(hosts, what, [trouble.evidence(reading), members], trouble.advice, command)


@make_rule(Stage.CLIENT, "KafkaCanaryFailing")
def find_canary_failing(case: Case) -> Iterator[Finding]:
    """Find brokers that the canary cannot use."""
    for probe in (probe for probe in case.canary if probe.state == FAILED):
        hosts = [probe.broker] if probe.broker in case.hosts else []
        advice = "Remove the causes above. If there are none, the runbook explains each stage"
        yield Finding(
            hosts,
            f"clients fail at the stage {probe.stage}",
            [f"the canary reports {probe}"],
            advice,
            f"{PLAYBOOK}logs",
        )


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


@make_rule(Stage.RISK, "KafkaLogLevelVerbose")
def find_log_level_left(case: Case) -> Iterator[Finding]:
    """Find verbose loggers that are neither declared nor temporary."""
    for host, _node in case.nodes:
        if verbose := host.read_part("answer", "verbose"):
            evidence = [shorten_names(f"{logger} is {level}" for logger, level in verbose.items())]
            yield Finding(
                [host.name],
                "a verbose log level was left on",
                evidence,
                "Set the declared levels",
                f"{PLAYBOOK}log_levels",
            )


def describe_counts(case: Case, key: str, what: str, advice: str, playbook: str) -> Iterator[Finding]:
    """Yield a finding for each node that has logged events of a kind."""
    for host, _node in case.nodes:
        if counts := host.read_part("logs", key):
            evidence = [f"{count} x {text}" for text, count in counts]
            yield Finding(
                [host.name],
                f"{what} in the last {format_duration(case.seconds)}",
                evidence,
                advice,
                PLAYBOOK + playbook,
            )


@make_rule(Stage.RISK, "KafkaAuthorizationDenials")
def find_requests_denied(case: Case) -> Iterator[Finding]:
    """Find clients without the rights that they ask for."""
    return describe_counts(
        case, "denials", "requests were denied", "Grant the right in kafka_users, or stop the client", "users --check"
    )


@make_rule(Stage.RISK, "KafkaAuthenticationFailures")
def find_logins_failed(case: Case) -> Iterator[Finding]:
    """Find clients with a wrong password, certificate or protocol."""
    return describe_counts(
        case, "logins", "logins have failed", "Correct the client's password, certificate or protocol", "logs"
    )


@make_rule(Stage.RISK, "KafkaLogErrors")
def find_errors_logged(case: Case) -> Iterator[Finding]:
    """Find errors in Kafka's logs, except those that every start and every busy moment brings."""
    for host, _node in case.nodes:
        uptime = host.read_part("process", "uptime")
        settled = host.symptoms["time"] - uptime + START_SECONDS if uptime is not None and host.follows else 0
        errors = [
            error
            for error in host.read_part("logs", "errors") or []
            if error["last"] > settled and (SLOW not in error["text"] or error["count"] >= MANY_SLOW)
        ]
        if errors:
            # One example keeps the causes on the screen.
            message, slash, exception = errors[0]["text"].partition(" / ")
            example = textwrap.shorten(message, EXAMPLE) + slash + textwrap.shorten(exception, EXAMPLE)
            evidence = [
                f"{sum(error['count'] for error in errors)} x, such as at {format_time(errors[0]['last'])}: {example}"
            ]
            what = f"Kafka has logged errors in the last {format_duration(case.seconds)}"
            yield Finding([host.name], what, evidence, "Read them in their order", f"{PLAYBOOK}logs")
