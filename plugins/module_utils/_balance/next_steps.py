# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The ways out of what balance.yml refuses or stops."""

from __future__ import annotations

from collections.abc import Iterable

from .._base.next_step import AGAIN, NextStep, Refusal
from .._base.text import shorten_names
from .plan import Plan

MAKE_ROOM = NextStep(
    "Add a broker or disk space with kraftops.kafka.site, or drain or exclude fewer brokers, "
    "so that another broker can take each replica. Then run again",
    AGAIN,
)
ADD_BROKERS = NextStep(
    "Start or add brokers with kraftops.kafka.site, free disk space, or lower replication_factor in kafka_topics. Then run again",
    AGAIN,
)
PLAN_AGAIN = NextStep("Make a new plan for the current state of the cluster, and continue", AGAIN)
RAISE_THROTTLE = NextStep("Raise kafka_balance_throttle, or exclude the topic. Then repeat this run")
LOWER_THROTTLE = NextStep("Lower kafka_balance_throttle, or raise kafka_balance_network. Then repeat this run")
CATCH_UP = NextStep(
    "Wait until all partitions are in sync. If the moves have slowed them, lower kafka_balance_throttle. Then run again",
    AGAIN,
)
CLEAN_UP = NextStep(
    "When all brokers are serving, run again. That run first finishes the moves and removes the throttles", AGAIN
)


def advise_restart(hosts: Iterable[str]) -> Refusal:
    """Return what a cancelled move between disks leaves behind on brokers before Kafka 4.2, and the way out."""
    names = list(hosts)
    return Refusal(
        f"Retention and compaction stay paused for the replicas whose move between disks was cancelled, until a restart of "
        f"{shorten_names(names)} (KAFKA-19458)",
        NextStep("Restart these brokers before their disks fill up", "rolling_restart", limit=",".join(names)),
    )


def find_next_steps(plan: Plan, unsafe: Iterable[Refusal]) -> list[NextStep]:
    """Return the ways out of what is impossible in a plan; `unsafe` are the guard's refusals."""
    causes = ((plan.undrained, MAKE_ROOM), (plan.factorless, ADD_BROKERS))
    return [step for applies, step in causes if applies] + [refusal.step for refusal in unsafe]
