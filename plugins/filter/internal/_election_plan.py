# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: which copies lead the partitions whose last in-sync copy is lost."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _election_plan
short_description: Plan the recovery of partitions whose last in-sync copy is lost
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Chooses the best surviving copy of each partition without a leader, and says what may be lost.
  - Contacts no host; reads the results of M(kraftops.kafka.kafka_offline_info) and M(kraftops.kafka.kafka_replica_info).
positional: hostvars, hosts, without
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  hosts: {description: The brokers that answered., type: list, elements: str, required: true}
  without:
    description: The brokers of one cluster whose copies the operator gives up, by name or id. Without any, nothing is elected.
    type: list
    elements: str
    default: []
  confirmed:
    description: Hosts of O(without), and topics, whose messages are given up even if no other broker has them.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Recovery | Show the copies
  kraftops.kafka.show_text:
    lines: "{{ (__kafka_model | kraftops.kafka.election_plan(hostvars, ansible_play_hosts)).lines }}"
"""

RETURN = r"""
_value:
  description:
    - C(lines) that describe the copies, C(problems) that prevent the recovery, and C(after), what to say once it is done.
    - C(leaders) and C(without) for M(kraftops.kafka.kafka_unclean_election), and the C(cluster) that they are for.
    - C(held), the brokers of that cluster which an earlier run has held back. They count as given up.
    - C(next_steps) for M(kraftops.kafka.refuse), and C(is_undone), whether a recovery was asked for and partitions are offline.
  type: dict
"""

from dataclasses import replace
from typing import Any, TypedDict

from ansible_collections.kraftops.kafka.plugins.module_utils._base.confirmations import select_confirmed, split_items
from ansible_collections.kraftops.kafka.plugins.module_utils._base.next_step import NextStep, list_steps
from ansible_collections.kraftops.kafka.plugins.module_utils._base.text import count_things
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Known
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.known import parse_known
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.start_refusals import (
    START,
    WITHOUT,
    advise_replacement,
    lead_to_replace,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._host.replicas import parse_disks
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import Model, from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import RunResults, read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.starts import is_held
from ansible_collections.kraftops.kafka.plugins.module_utils._recovery.partitions import Election, plan_election
from ansible_collections.kraftops.kafka.plugins.module_utils._results.next_steps import PlainNextStep
from ansible_collections.kraftops.kafka.plugins.module_utils._results.starts import OfflineInfoResult


class ElectionPlan(TypedDict):
    """The filter's result."""

    lines: list[str]
    problems: list[str]
    cluster: str
    leaders: dict[str, int]
    without: list[int]
    held: list[str]
    after: str
    next_steps: list[PlainNextStep]
    is_undone: bool


def read_view(model: Model, cluster: str, results: RunResults) -> Known:
    """Return what a broker of the cluster has said about its offline partitions."""
    answers = [results[host].offline for host in model.clusters[cluster].brokers if host in results]
    unasked: OfflineInfoResult = {"reason": "no broker was asked"}
    answer = next((answer for answer in answers if "reason" in answer), unasked)
    return parse_known(answer, model.nodes_of(cluster))


def plan_cluster(model: Model, cluster: str, results: RunResults, given_up: list[int], confirmed: Any) -> Election:
    """Plan one cluster from the answers of its brokers."""
    answers = {node.node_id: results[node.name].replicas for node in model.brokers_of(cluster) if node.name in results}
    disks = {node: parse_disks(answer) for node, answer in answers.items() if "ends" in answer}
    lost = select_confirmed("kafka_confirm_data_loss", confirmed, cluster)
    return plan_election(read_view(model, cluster, results), disks, given_up, lost)


def advise_rest(model: Model, cluster: str, results: RunResults, planned: list[NextStep]) -> list[NextStep]:
    """Return the planned steps, or else how to start the brokers that are still stopped. site.yml refuses blank directories."""
    known = read_view(model, cluster, results)
    removed = {host for host, result in results.items() if result.read_part("report", "report", "manifest", "removed")}
    brokers = [node for node in model.brokers_of(cluster) if node.name not in removed]
    stopped = [node.name for node in brokers if node.node_id not in known.unfenced]
    start = NextStep(
        f"Start {', '.join(stopped)}, or use kraftops.kafka.remove to take stopped brokers out of the cluster", START
    )
    blank = [node.name for node in brokers if node.name in results and results[node.name].replicas.get("is_blank")]
    # Without an answer, the cluster's id is unknown, and every directory looks blank.
    blank = [] if known.partitions is None else blank
    rest = [replace(advise_replacement(",".join(blank)), instead=False)] if blank else [start] if stopped else []
    return [lead_to_replace(step, blank) for step in planned] or rest


def find_brokers(model: Model, clusters: list[str], names: list[str]) -> tuple[str, list[int], list[str]]:
    """Return the cluster, the ids of the named brokers, and problems with the names. A broker outside the inventory is named by its id."""
    hosts = [model.nodes[name] for name in names if name in model.nodes and model.nodes[name].is_broker]
    ids = [int(name) for name in names if name.isdecimal() and name not in model.nodes]
    unknown = [name for name in names if name not in {node.name for node in hosts} and not name.isdecimal()]
    problems = [
        f"{WITHOUT} = {name}: must be a host of group kafka_brokers, or the id of a broker." for name in unknown
    ]
    meant = sorted({node.cluster for node in hosts}) or clusters
    if len(meant) > 1 and not problems:
        problems.append(
            f"{WITHOUT} = {', '.join(names)}: matches {' and '.join(meant)}. Name brokers of one cluster, or use --limit."
        )
    return next(iter(meant), ""), [*(node.node_id for node in hosts), *ids], problems


def election_plan(model: Any, hostvars: Any, hosts: Any, without: Any = (), confirmed: Any = ()) -> ElectionPlan:
    """Return the plan; see DOCUMENTATION."""
    parsed, names = from_plain(model), split_items(untag_value(without))
    results = read_results(hostvars, hosts)
    clusters = sorted({parsed.nodes[host].cluster for host in results})
    cluster, ids, problems = find_brokers(parsed, clusters, names) if names else ("", [], [])
    chosen = [] if problems else [cluster] if names else clusters
    brokers = parsed.brokers_of(cluster) if cluster in chosen else []
    held = [node for node in brokers if node.name in results and is_held(node, results[node.name])]
    ids = list(dict.fromkeys([*ids, *(node.node_id for node in held)]))
    plans = {name: plan_cluster(parsed, name, results, ids, untag_value(confirmed)) for name in chosen}
    leaders = plans[cluster].leaders if cluster in plans else {}
    steps = [step for name, plan in plans.items() for step in advise_rest(parsed, name, results, plan.steps)]
    return {
        "lines": [f"{name}: {line}." for name, plan in plans.items() for line in plan.lines],
        "problems": problems + [f"{name}: {text}." for name, plan in plans.items() for text in plan.problems],
        "cluster": cluster,
        "leaders": leaders,
        "without": ids,
        "held": [node.name for node in held],
        "after": f"{cluster}: {count_things(len(leaders), 'partition')} recovered.",
        "next_steps": list_steps([NextStep(f"Correct {WITHOUT}")] if problems else steps),
        "is_undone": bool(cluster in plans and plans[cluster].steps),
    }


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_election_plan": election_plan}
