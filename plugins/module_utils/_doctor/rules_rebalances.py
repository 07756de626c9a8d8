# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about groups that keep rebalancing."""

from __future__ import annotations

import shlex
from collections.abc import Iterator

from .._base.text import count_things
from .._base.units import format_duration
from .._connect import layout
from .._results.logs import Rebalances
from .case import Case
from .rule import Finding, Stage, Subject, make_rule

HOUR, SHORTEST_SPAN, QUIET_SECONDS = 3600, 900, 600
# A deployment replaces each member once, however many there are. Even with a rollback, that is fewer rounds than this.
LOOP_ROUNDS = 3
# With cooperative assignment or Kafka Streams, a member that comes or goes causes up to this many rebalances.
PER_CHANGE = 3


def is_looping(case: Case, figures: Rebalances, now: float) -> bool:
    """Return whether a group still rebalances, and more often than starts and deployments explain."""
    if now - figures["last"] > case.pace.scale_seconds(QUIET_SECONDS):
        return False
    # By default, a member that polls too rarely drops out only every five minutes, which stays below any rate.
    if figures["poll_timeouts"] > 1 and figures["rounds"]:
        return True
    allowed = case.limits.rebalances * max(now - figures["first"], min(case.seconds, SHORTEST_SPAN)) / HOUR
    explained = 0 if figures["rounds"] >= LOOP_ROUNDS else PER_CHANGE * figures["changes"]
    return bool(figures["count"] - explained > allowed)


def describe_loop(figures: Rebalances, now: float) -> Iterator[str]:
    """Yield the evidence for a group that keeps rebalancing."""
    since, ago = (format_duration(max(int(now - moment), 0)) for moment in (figures["first"], figures["last"]))
    yield f"{count_things(figures['count'], 'rebalance')} in {since}, the last one {ago} ago"
    if figures["rounds"]:
        reason = f"; the last one left because: {figures['reason']}" if figures["reason"] else ""
        yield f"members keep joining and leaving{reason}"


@make_rule(Stage.CLIENT, "KafkaRebalanceStorm")
def find_group_rebalancing(case: Case) -> Iterator[Finding]:
    """Find groups that keep rebalancing. One that is declared to run in batches comes and goes by design."""
    for host, node in case.nodes:
        for figures in host.logs.get("rebalances") or []:
            name, now = figures["group"], host.symptoms["time"]
            policy = case.policy_of(name)
            # Workers rebalance at each change of a connector, and have a rule of their own.
            if name == layout.GROUP or policy.ignore or (policy.max_pause and not figures["poll_timeouts"]):
                continue
            if is_looping(case, figures, now):
                advice = (
                    "Its members poll too rarely: lower max.poll.records, or raise max.poll.interval.ms"
                    if figures["poll_timeouts"]
                    else "Look in the application's log for crashes, timeouts and changing subscriptions"
                )
                group = frozenset([Subject("group", name)])
                yield Finding(
                    [host.name],
                    f"group {name} keeps rebalancing",
                    list(describe_loop(figures, now)),
                    advice,
                    f"sudo grep -F -e {shlex.quote(name)} {shlex.quote(f'{node.app_log_dir}/server.log')} | tail -n 30",
                    about=group,
                    explains=group,
                    is_minor=True,
                    weight=figures["count"],
                )
