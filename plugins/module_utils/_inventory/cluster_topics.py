# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check declared topics against the cluster's version and size, before any host is contacted."""

from __future__ import annotations

from collections.abc import Container, Mapping
from functools import partial

from .._admin.tiered import REMOTE
from .._base.errors import InputError
from .._base.problems import Findings, list_hosts
from .._base.text import shorten_names
from .._config.property_types import find_definition, whole_number
from .._config.tiered_storage import is_enabled
from .._model.model import Cluster, Model
from .._model.settings import Replication
from .._topics import declared as _topics
from .connect_mirrors import list_links
from .connect_variables import MIRRORS
from .variable_reader import HostReader

VARIABLE = "kafka_topics"
# By cluster, the declared topics by their names.
Topics = Mapping[str, Mapping[str, _topics.Declared]]


def check_topics(
    model: Model, readers: Mapping[str, HostReader], refused: Container[tuple[str, str]], findings: Findings
) -> Topics:
    """Check the topics of each host, and return those of each first broker if they are valid. Values in `refused` are already reported."""
    valid: dict[str, dict[str, _topics.Declared]] = {name: {} for name, item in model.clusters.items() if item.brokers}
    for host, reader in readers.items():
        if not reader.has(VARIABLE) or (host, VARIABLE) in refused:
            continue
        given = reader.given(VARIABLE) or []
        cluster = model.clusters[model.nodes[host].cluster] if host in model.nodes else None
        what = (VARIABLE, cluster.name if cluster else "")
        brokers = model.brokers_of(cluster.name) if cluster else []
        untiered = [broker.name for broker in brokers if not is_enabled(broker)]
        problems = reader.shared.remember(what, given, partial(_problems, cluster=cluster, untiered=untiered))
        for problem in problems:
            why, _point, fix = problem.partition(". ")
            findings.problem((host, VARIABLE), None, why, fix or "Correct it")
        if brokers and host == brokers[0].name and not problems:
            valid[brokers[0].cluster] = {topic.name: topic for topic in _topics.parse_topics(given)}
    return valid


def list_present(topics: Mapping[str, _topics.Declared]) -> list[_topics.Declared]:
    """Return the topics that are not to be deleted."""
    return [topic for topic in topics.values() if topic.state == _topics.PRESENT]


def read_default(model: Model, cluster: str, name: str) -> str:
    """Return a property of a cluster's brokers, or Kafka's default. If they have different numbers, return the lowest."""
    known = find_definition(name, model.clusters[cluster].version)
    values = [broker.properties.get(name, known.default if known else "") for broker in model.brokers_of(cluster)]
    return min(values, key=lambda value: whole_number(value) or 0)


def count_partitions(model: Model, declared: Topics) -> int:
    """Return the partitions that all clusters of a valid inventory declare."""
    total = 0
    for cluster, topics in declared.items():
        default = count_default_partitions(model, cluster)
        total += sum(int(topic.partitions or default) for topic in list_present(topics))
    return total


def count_default_partitions(model: Model, cluster: str) -> int:
    """Return num.partitions, which applies to the whole cluster if any node sets it."""
    return max(whole_number(node.properties.get("num.partitions")) or 1 for node in model.nodes_of(cluster))


def check_spare_replicas(model: Model, declared: Topics, findings: Findings) -> dict[str, list[Replication]]:
    """Warn about topics that a default leaves without a spare replica. Return those that differ from their cluster."""
    replications: dict[str, list[Replication]] = {}
    for name, topics in declared.items():
        usual = model.clusters[name].replication_factor, model.clusters[name].min_insync_replicas
        groups: dict[tuple[int, int], list[str]] = {}
        for topic in list_present(topics):
            least = whole_number(topic.configs.get(_topics.MIN_ISR)) or usual[1]
            groups.setdefault((int(topic.factor or usual[0]), least), []).append(topic.name)
        for (factor, least), names in groups.items():
            if (factor, least) != usual and (least > factor or least == factor > 1):
                why = f"{shorten_names(names)}: {_topics.MIN_ISR} {least} of {factor} replicas, with the cluster's defaults"
                why += ": with one broker down, acks=all writes would fail, and a run refuses to create such a topic"
                fix = f"Set {_topics.MIN_ISR}: {max(factor - 1, 1)} in the topic's config, or a replication_factor above {least}"
                findings.warning("topic_without_spare_replica", (name, VARIABLE), None, why, fix)
        for mirror in (mirror for target, mirror in list_links(model.connect.values()) if target == name):
            factor, copies = (
                int(mirror.config.get("replication.factor", usual[0])),
                f"the copies of the mirror {mirror.name}",
            )
            groups.setdefault((factor, usual[1]), []).append(copies)
            if usual[0] != factor > 1 and usual[1] >= factor:
                why = f"{_topics.MIN_ISR} is {usual[1]}, so with one broker down, the mirror could not write"
                where = (name, f"{MIRRORS}[{mirror.name}][config][replication.factor]")
                findings.warning("topic_without_spare_replica", where, factor, why, f"Use {usual[1] + 1} or more")
        groups.pop(usual, None)
        # Kafka caps the minimum at the number of replicas.
        replications[name] = [
            Replication(factor=factor, min_isr=min(least, factor), topics=shorten_names(names))
            for (factor, least), names in sorted(groups.items())
        ]
    return replications


def _problems(given: list[_topics.TopicEntry], cluster: Cluster | None, untiered: list[str]) -> list[str]:
    try:
        topics = _topics.parse_topics(given)
    except InputError as bad:
        return [str(bad)]
    problems = [*_topics.name_problems(topics, frozenset()), *_topics.value_problems(topics)]
    problems += [
        f"{topic.name}: {REMOTE} is true, but tiered storage is not enabled on {list_hosts(untiered)}. "
        "Set it up first (docs/plugins.md), or remove that setting"
        for topic in topics
        if untiered and (topic.configs.get(REMOTE) or "").strip().lower() == "true"
    ]
    if cluster and cluster.version:
        problems += _topics.unknown_problems(topics, cluster.version)
    for topic in topics:
        problems += _count_problems(topic, len(cluster.brokers) if cluster else 0)
    return problems


def _count_problems(topic: _topics.Declared, brokers: int) -> list[str]:
    """Return problems with a topic's numbers, regardless of its state in the cluster."""
    problems = [
        f"{topic.name}: {name} is 0. Use 1 or more, or omit it"
        for name, count in (("partitions", topic.partitions), ("replication_factor", topic.factor))
        if count is not None and int(count) == 0
    ]
    factor = int(topic.factor or 0)
    if brokers and factor > brokers:
        problems.append(
            f"{topic.name}: {factor} replicas need {factor} brokers, but the cluster has {brokers}. Lower replication_factor"
        )
    least = whole_number(topic.configs.get(_topics.MIN_ISR)) or 0
    if factor and (least > factor or least == factor > 1):
        problems.append(
            f"{topic.name}: {_topics.MIN_ISR} {least} of {factor} replicas: with one broker down, acks=all writes would fail. "
            f"Set it to {max(factor - 1, 1)}"
        )
    return problems
