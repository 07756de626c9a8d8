# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check declared topics against the cluster's version and size, before any host is contacted."""

from __future__ import annotations

from collections.abc import Container, Mapping
from functools import partial

from .._admin.tiered import REMOTE
from .._base.errors import InputError
from .._base.problems import Findings, list_hosts
from .._config.property_types import whole_number
from .._config.tiered_storage import is_enabled
from .._model.model import Cluster, Model
from .._topics import declared as _topics
from .variable_reader import HostReader

VARIABLE = "kafka_topics"


def check_topics(
    model: Model, readers: Mapping[str, HostReader], refused: Container[tuple[str, str]], findings: Findings
) -> None:
    """Check the topics of each host; values in `refused` are already reported."""
    for host, reader in readers.items():
        if not reader.has(VARIABLE) or (host, VARIABLE) in refused:
            continue
        given = reader.given(VARIABLE) or []
        cluster = model.clusters[model.nodes[host].cluster] if host in model.nodes else None
        what = (VARIABLE, cluster.name if cluster else "")
        brokers = model.brokers_of(cluster.name) if cluster else []
        untiered = [broker.name for broker in brokers if not is_enabled(broker)]
        for problem in reader.shared.remember(what, given, partial(_problems, cluster=cluster, untiered=untiered)):
            why, _point, fix = problem.partition(". ")
            findings.problem((host, VARIABLE), None, why, fix or "Correct it")


def count_partitions(model: Model, readers: Mapping[str, HostReader]) -> int:
    """Return the partitions that all clusters of a valid inventory declare."""
    total = 0
    for cluster in model.clusters:
        for broker in model.brokers_of(cluster)[:1]:
            default = whole_number(broker.properties.get("num.partitions")) or 1
            topics = _topics.parse_topics(readers[broker.name].given(VARIABLE) or [])
            total += sum(int(topic.partitions or default) for topic in topics if topic.state == _topics.PRESENT)
    return total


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
