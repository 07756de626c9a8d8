# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about clients, and about what the nodes log."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator

from .._base.text import shorten_names
from .._base.units import format_duration
from .._canary.result import FAILED
from .._logs.events import format_time
from .case import Case
from .rule import PLAYBOOK, Finding, Stage, Subject, make_rule
from .rules_processes import START_SECONDS

EXAMPLE = 120
SLOW, MANY_SLOW = "Exceptionally slow controller event", 25


@make_rule(Stage.CLIENT, "KafkaCanaryFailing")
def find_canary_failing(case: Case) -> Iterator[Finding]:
    """Find brokers that the canary cannot use."""
    for probe in (probe for probe in case.canary if probe.state == FAILED):
        hosts = [probe.broker] if probe.broker in case.hosts else []
        advice = "Fix the problems above. If there are none, the runbook explains each stage"
        yield Finding(
            hosts,
            f"clients fail at the stage {probe.stage}",
            [f"the canary reports {probe}"],
            advice,
            f"{PLAYBOOK}logs",
            about=frozenset([Subject("canary", probe.broker)]),
        )


@make_rule(Stage.RISK, "KafkaLogLevelVerbose")
def find_log_level_left(case: Case) -> Iterator[Finding]:
    """Find verbose loggers that are neither declared nor temporary."""
    for host, _node in case.nodes:
        if verbose := host.answer.get("verbose"):
            evidence = [shorten_names(f"{logger} is {level}" for logger, level in verbose.items())]
            yield Finding(
                [host.name],
                "a verbose log level was left on",
                evidence,
                "Restore the declared levels",
                f"{PLAYBOOK}log_levels",
            )


@make_rule(Stage.RISK, "KafkaAuthenticationFailures")
def find_logins_failed(case: Case) -> Iterator[Finding]:
    """Find clients with a wrong password, certificate or protocol."""
    for host, _node in case.nodes:
        if counts := host.logs.get("logins"):
            yield Finding(
                [host.name],
                f"logins have failed in the last {format_duration(case.seconds)}",
                [f"{count} x {text}" for text, count in counts],
                "Correct the client's password, certificate or protocol",
                f"{PLAYBOOK}logs",
            )


@make_rule(Stage.RISK, "KafkaLogErrors")
def find_errors_logged(case: Case) -> Iterator[Finding]:
    """Find errors in Kafka's logs, except those that are normal at startup or under load."""
    for host, _node in case.nodes:
        uptime = host.process.get("uptime")
        settled = host.symptoms["time"] - uptime + START_SECONDS if uptime is not None and host.follows else 0
        errors = [
            error
            for error in host.logs.get("errors") or []
            if error["last"] > settled and (SLOW not in error["text"] or error["count"] >= MANY_SLOW)
        ]
        if errors:
            # Show only one example, so that the causes do not scroll off the screen.
            message, slash, exception = errors[0]["text"].partition(" / ")
            example = textwrap.shorten(message, EXAMPLE) + slash + textwrap.shorten(exception, EXAMPLE)
            evidence = [
                f"{sum(error['count'] for error in errors)} x, for example at {format_time(errors[0]['last'])}: {example}"
            ]
            what = f"Kafka has logged errors in the last {format_duration(case.seconds)}"
            yield Finding([host.name], what, evidence, "Read the errors in chronological order", f"{PLAYBOOK}logs")
