# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Translate kafka_consumer_policies into parts of PromQL expressions; templates/rules/consumers.yml says where they go."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator

from .._model.model import Model
from .consumer_policies import Policy, list_policies

# The values of the record LIMIT.
RANKS = {"info": 1, "warning": 2, "critical": 3}
IGNORED, UNDECLARED = 0, -1
KNOWN = "kafka:consumer:known"
LIMIT = "kafka:consumer:severity_limit"
MAX_PAUSE = "kafka:consumer:max_pause_seconds"
SAME_TOPIC = "on (cluster, consumergroup, topic)"
Policies = list[tuple[str, Policy]]


def collect_policies(model: Model) -> Policies:
    """Return the policies of all monitored clusters in their order, each with its cluster."""
    policies = []
    for name in model.monitored_clusters:
        policies += [(name, policy) for policy in list_policies(model, name)]
    return policies


def write_declared(policies: Policies) -> dict[str, str]:
    """Return the expressions that give each group in a topic the values of its policy; empty where no policy has one."""
    return {
        "declared_pauses": _choose_first(policies, lambda policy: policy.max_pause) if list_pauses(policies) else "",
        "declared_severities": _choose_first(policies, _rank),
    }


def list_pauses(policies: Policies) -> list[dict[str, str]]:
    """Return each declared pause as a duration, with the clause that keeps only its groups."""
    return [
        {"pause": f"{seconds}s", "with_this_pause": f"and {SAME_TOPIC} {MAX_PAUSE} == {seconds}"}
        for seconds in sorted({policy.max_pause for _cluster, policy in policies} - {0})
    ]


def split_by_severity(severity: str, policies: Policies) -> Iterator[tuple[str, str]]:
    """Yield each severity that an alert can have, its own first, with the clause that keeps only its groups."""
    # An abandoned group is limited to warnings without any policy.
    limits = {RANKS["warning"], *(_rank(policy) for _cluster, policy in policies)} - {UNDECLARED}
    own = RANKS[severity]
    yield severity, f"unless {SAME_TOPIC} {LIMIT} < {own}" if min(limits) < own else ""
    for lower, rank in reversed(RANKS.items()):
        if rank < own and rank in limits:
            yield lower, f"and {SAME_TOPIC} {LIMIT} == {rank}"


def _rank(policy: Policy) -> int:
    if policy.ignore:
        return IGNORED
    if policy.severity:
        return RANKS[policy.severity]
    # A group that may pause looks abandoned between its runs.
    return RANKS["critical"] if policy.max_pause else UNDECLARED


def _choose_first(policies: Policies, read_value: Callable[[Policy], int]) -> str:
    """Return one term for each policy; `or` keeps the first that has a series."""
    return " or ".join(
        f"last_over_time({KNOWN}{{cluster={_quote(cluster)}, consumergroup=~{_quote(policy.group)}, "
        f"topic=~{_quote(policy.topic)}}}[10m]) * {read_value(policy)}"
        for cluster, policy in policies
    )


def _quote(text: str) -> str:
    # PromQL has all escapes of JSON but its surrogate pairs.
    return json.dumps(text, ensure_ascii=False)
