# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filters that plan the way out of offline partitions, a lost quorum and full disks."""

from __future__ import annotations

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
from ansible_collections.kraftops.kafka.plugins.module_utils._recovery.quorum import plan_recovery
from ansible_collections.kraftops.kafka.plugins.module_utils._results.next_steps import PlainNextStep
from ansible_collections.kraftops.kafka.plugins.module_utils._results.space import SpacePlan
from ansible_collections.kraftops.kafka.plugins.module_utils._results.starts import OfflineInfoResult
from ansible_collections.kraftops.kafka.plugins.module_utils._topics.declared import parse_topics
from ansible_collections.kraftops.kafka.plugins.module_utils._topics.free_space import Host, choose_share, plan_space


class ElectionPlan(TypedDict):
    """The plan for offline partitions. `leaders` and `without` are the options of kafka_unclean_election for the `cluster`."""

    lines: list[str]
    problems: list[str]
    cluster: str
    leaders: dict[str, int]
    without: list[int]
    held: list[str]
    """The brokers that an earlier run has held back. They count as given up."""
    after: str
    """What to say once the recovery is done."""
    next_steps: list[PlainNextStep]
    is_undone: bool
    """Whether a recovery was asked for, and partitions are offline."""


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
    """Plan the recovery of partitions whose last in-sync copy is lost: choose the best surviving copy, and say what may be lost.

    without: the brokers of one cluster whose copies the operator gives up, by name or id. Without any, nothing is elected.
    confirmed: hosts of `without`, and topics, whose messages are given up even if no other broker has them.
    """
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
    next_steps = [NextStep(f"Correct {WITHOUT}")] if problems else []
    lines: list[str] = []
    for name, plan in plans.items():
        lines += [f"{name}: {line}." for line in plan.lines]
        problems += [f"{name}: {text}." for text in plan.problems]
        next_steps += advise_rest(parsed, name, results, plan.steps)
    return {
        "lines": lines,
        "problems": problems,
        "cluster": cluster,
        "leaders": leaders,
        "without": ids,
        "held": [node.name for node in held],
        "after": f"{cluster}: {count_things(len(leaders), 'partition')} recovered.",
        "next_steps": list_steps(next_steps),
        "is_undone": bool(cluster in plans and plans[cluster].steps),
    }


def recovery_plan(model: Any, hostvars: Any, recover_from: Any = "") -> dict[str, Any]:
    """Plan the recovery of a quorum that has lost its majority.

    `recover_from` is the host whose copy of the metadata log the operator has confirmed. `Recovery` explains the keys of the result.
    """
    parsed = from_plain(model)
    return plan_recovery(parsed, read_results(hostvars, parsed.nodes), str(untag_value(recover_from))).as_dict()


def space_plan(model: Any, hostvars: Any, hosts: Any, topics: Any, share: Any, confirmed: Any = ()) -> SpacePlan:
    """Plan how a cluster gets space on its disks again, from the results of kafka_space_info on its nodes.

    `share` of each file system must be free, and the `confirmed` topics may lose messages.
    """
    parsed, results = from_plain(model), read_results(hostvars, hosts)
    cluster = parsed.nodes[next(iter(results))].cluster
    share = choose_share(float(share), parsed.clusters[cluster].disk_brake)
    found = [Host(parsed.nodes[name], own.space, share) for name, own in results.items() if "topics" in own.space]
    return plan_space(cluster, found, parse_topics(untag_value(topics)), untag_value(confirmed))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filters by name."""
        return {
            "_election_plan": election_plan,
            "_recovery_plan": recovery_plan,
            "_space_plan": space_plan,
        }
