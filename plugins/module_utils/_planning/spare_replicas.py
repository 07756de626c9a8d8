# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Judge a higher min.insync.replicas against the topics that a cluster has.

The minimums of the transaction log and of the share coordinator need no judgement: Kafka stores them on those topics when it creates them.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import Optional

from .._admin.topics import MIN_ISR
from .._balance.cluster import Wishes
from .._base.confirmations import split_items
from .._base.internal_topics import INTERNAL_TOPICS
from .._base.next_step import AGAIN, NextStep
from .._base.text import count_things, shorten_names
from .._config.property_types import whole_number
from .._model.model import Cluster, Model
from .._model.results import HostResults, RunResults
from .._results.health import ReplicationInfoResult
from .difference import FORBIDDEN, Difference
from .facts import find_version

VARIABLE = "kafka_min_insync_replicas"
NAMED = 20


def find_lower_minimum(cluster: Cluster, results: RunResults) -> Optional[int]:
    """Return the cluster's current minimum if the inventory declares a higher one."""
    live = [
        whole_number(result.read_part("loaded", "live", "configs", MIN_ISR, "value")) for result in results.values()
    ]
    # A node that was down during the last change has an older file, so the highest value in a file counts only if no node answers.
    current = min(filter(None, live), default=0) or max((_read_stated(*item) for item in results.items()), default=0)
    return current if 0 < current < cluster.min_insync_replicas else None


def _read_stated(host: str, results: HostResults) -> int:
    """Return the value that a node was started with, or would be; 0 if it has never run."""
    state = results.loaded.get("state")
    if not state:
        return 0
    properties = state["properties"] or state["disk"]["properties"]
    if not properties or not find_version(host, results):
        return 0
    return whole_number(properties.get(MIN_ISR)) or 1


def find_unsafe_minimum(model: Model, name: str, results: RunResults) -> Iterator[Difference]:
    """Yield a refusal if a higher minimum takes the last spare replica of a topic, or if the topics could not be read."""
    cluster = model.clusters[name]
    old, new = find_lower_minimum(cluster, results), cluster.min_insync_replicas
    if old is None:
        return
    answers = [result.replication for result in results.values() if result.replication]
    answer: ReplicationInfoResult = answers[0] if answers else {}
    # A topic that has no spare replica now gets no worse: Kafka caps the minimum at the number of replicas.
    weak = {
        topic: replication["replicas"]
        for topic, replication in sorted(answer.get("topics", {}).items())
        if not replication["own"] and replication["min_isr"] < replication["replicas"] <= new
    }
    if "topics" not in answer:
        failure = f" ({answer['msg']})" if answer.get("msg") else ""
        why = f"it may leave topics without a spare replica, and no broker could be asked about them{failure}"
    elif weak:
        topics = shorten_names((f"{topic} ({count} replicas)" for topic, count in weak.items()), NAMED)
        why = (
            f"{count_things(len(weak), 'topic')} would have no spare replica, so writes with acks=all would fail whenever "
            f"one of their brokers is down or restarts: {topics}"
        )
    else:
        return
    away = [host for host in cluster.brokers if model.nodes[host].node_id not in answer.get("brokers", ())]
    if away:
        step = _keep_minimum(model, name, old, away)
    else:
        step = _add_replicas(
            cluster, weak, results[next((host for host in cluster.brokers if host in results), min(results))]
        )
    yield Difference(name, VARIABLE, str(old), str(new), FORBIDDEN, why, refused=True, step=step)


def _keep_minimum(model: Model, name: str, old: int, away: list[str]) -> NextStep:
    """Return the step for brokers that are down or new. balance.yml needs them, and the refused run may be the one that starts them."""
    first = f"Raise the minimum later, once this collection has started Kafka on {shorten_names(away)}"
    if len(model.clusters) > 1:  # a variable on the command line would count for all
        return NextStep(f"{first}. Until then, set {VARIABLE} of {name} back to {old}, and run again", AGAIN)
    return NextStep(f"{first}. Until then, run with the current value", AGAIN, {VARIABLE: str(old)})


def _add_replicas(cluster: Cluster, weak: Collection[str], host: HostResults) -> NextStep:
    """Return the run of balance.yml, and what the inventory needs for it to give all these topics a spare replica."""
    declared = {
        topic["name"]: int(topic.get("replication_factor") or 0) for topic in host.read_variable("kafka_topics") or ()
    }
    wishes = Wishes(exclude_topics=tuple(split_items(host.read_variable("kafka_balance_exclude_topics"))))
    following = {topic for topic in weak if topic in INTERNAL_TOPICS and not wishes.leaves(topic)}
    missing = [
        topic
        for topic in weak
        if (declared.get(topic) or (cluster.replication_factor if topic in following else 0))
        <= cluster.min_insync_replicas
    ]
    # The canary's topic must not be declared.
    excluded = [topic for topic in missing if topic in INTERNAL_TOPICS and not declared.get(topic)]
    undeclared = [topic for topic in missing if topic not in excluded]
    names = shorten_names(undeclared, NAMED)
    if len(undeclared) > NAMED:
        names += (
            f" (kafka-topics --describe shows them with a ReplicationFactor of at most {cluster.min_insync_replicas})"
        )
    edits = []
    if undeclared:
        edits.append(f"Give these topics replication_factor: {cluster.replication_factor} in kafka_topics: {names}")
    if excluded:
        edits.append(f"Take {', '.join(excluded)} out of kafka_balance_exclude_topics")
    run = f"{'Then add' if edits else 'Add'} the replicas, which also balances the brokers, and repeat this run afterwards"
    return NextStep(". ".join([*edits, run]), "balance", {"kafka_balance_execute": cluster.name})
