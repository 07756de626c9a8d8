# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Apply a plan for topics: read, validate on the server, and apply."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import replace
from typing import Optional

from .._admin.configs import live_configs
from .._admin.moves import MovesNode, Stored
from .._admin.node import ask_all
from .._admin.resources import NewTopic, ResourcesNode
from .._admin.topics import TOPIC, Metadata
from .._base.endpoint import Endpoint
from .declared import Declared, Existing, Seen
from .plan import TopicPlan, beyond_limits

DEFAULTS = {"default.replication.factor": 1, "num.partitions": 1, "min.insync.replicas": 1}


def read_topics(node: ResourcesNode, topics: list[Declared]) -> Seen:
    """Read the existing declared topics, with one request for all partitions and one per 1,000 topics for configs."""
    metadata = node.metadata()
    factors: dict[str, list[int]] = defaultdict(list)
    # Replicas that a move is adding do not count; none of them is in sync for long.
    adding = node.reassignments() if any(len(item.isr) < len(item.replicas) for item in metadata.partitions) else {}
    for partition in metadata.partitions:
        factors[partition.topic].append(len(partition.replicas) - len(adding.get(partition.name, ())))
    wanted = {topic.name for topic in topics} & set(factors)
    configs = node.topic_configs(wanted)
    existing = {
        name: Existing(
            len(factors[name]),
            max(factors[name]),
            {key: entry.value for key, entry in configs[name].items()},
            frozenset(key for key, entry in configs[name].items() if entry.own),
        )
        for name in sorted(wanted & set(configs))
    }
    factor, partitions, least = _defaults(metadata)
    return Seen(existing, frozenset(factors), len(metadata.brokers), factor, partitions, least)


def _defaults(metadata: Metadata) -> tuple[int, ...]:
    """Return the defaults for new topics; they are the same on every broker, so only one is asked."""
    node_id, broker = min(metadata.brokers.items())
    configs = live_configs(broker.endpoint, node_id, DEFAULTS)
    return tuple(
        int(configs[key]["value"] or default) if key in configs else default for key, default in DEFAULTS.items()
    )


def add_sizes(node: ResourcesNode, topics: list[Declared], seen: Seen) -> Seen:
    """Add the sizes of the declared topics; without a broker that does not answer, they are too low."""
    wanted = {declared.name for declared in topics}
    largest: dict[tuple[str, int], int] = {}
    answers, _silent = ask_all(node.metadata().endpoints, _directories)
    for directories in answers.values():
        for directory in directories:
            for name, size in directory.replicas.items():
                if name[0] in wanted:
                    largest[name] = max(size, largest.get(name, 0))
    sizes: dict[str, list[int]] = defaultdict(list)
    for (topic, _number), size in largest.items():
        sizes[topic].append(size)
    total = {topic: sum(partition_sizes) for topic, partition_sizes in sizes.items()}
    return replace(seen, bytes=total, beyond=beyond_limits(topics, seen.topics, sizes))


def _directories(_node_id: int, endpoint: Endpoint) -> list[Stored]:
    with MovesNode(endpoint) as broker:
        return broker.stored()


def new_topics(plan: TopicPlan) -> list[NewTopic]:
    """Return the topics to create, for the request to the server."""
    return [
        NewTopic(
            topic.name,
            topic.partitions or -1,
            topic.factor or -1,
            {key: value for key, value in topic.configs.items() if value is not None},
        )
        for topic in plan.create
    ]


def find_objections(node: ResourcesNode, plan: TopicPlan) -> list[str]:
    """Validate the plan on the server, without topics that are already refused."""
    refused = {problem.split(":", 1)[0] for problem in plan.problems}
    refused_now = node.create([topic for topic in new_topics(plan) if topic.name not in refused], validate_only=True)
    refused_now.update(node.grow(_counts(plan, refused), validate_only=True))
    refused_configs = node.alter(TOPIC, _after(plan, refused), validate_only=True)
    return [
        f"{name}: refused by Kafka: {why}" for name, why in sorted([*refused_now.items(), *refused_configs.items()])
    ]


def _counts(plan: TopicPlan, without: set[str]) -> dict[str, int]:
    return {name: count for name, (_before, count) in plan.grow.items() if name not in without}


def _after(plan: TopicPlan, without: set[str]) -> dict[str, dict[str, Optional[str]]]:
    return {
        name: {key: value for key, (_before, value) in changes.items()}
        for name, changes in plan.configs.items()
        if name not in without
    }


def apply_plan(node: ResourcesNode, plan: TopicPlan) -> list[str]:
    """Apply the plan; return the errors. Topics are created first and deleted last."""
    steps: tuple[tuple[str, Mapping[str, str]], ...] = (
        ("created", node.create(new_topics(plan))),
        ("extended", node.grow(_counts(plan, set()))),
        ("changed", node.alter(TOPIC, _after(plan, set()))),
        ("deleted", node.delete(plan.delete)),
    )
    errors = []
    for what, refused in steps:
        errors += [f"{name} was not {what}: {why}" for name, why in sorted(refused.items())]
    return errors
