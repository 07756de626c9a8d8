# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plan the changes that bring the topics of a cluster to their declaration, and list all problems at once."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Optional

from .._admin.tiered import REMOTE
from .._base.internal_topics import CONNECT_TOPICS, KAFKA_TOPICS, SCHEMAS
from .._base.next_step import AGAIN, NextStep, join_variables
from .._config.property_types import TOPIC, normalize_value, whole_number
from .._planning import data_loss
from .declared import ABSENT, MIN_ISR, POLICY, Declared, Existing, Seen, name_problems, value_problems

# Topic configs that can destroy data, and the broker properties of the same meaning.
DANGEROUS = {
    "retention.ms": "log.retention.ms",
    "retention.bytes": "log.retention.bytes",
    "local.retention.ms": "log.local.retention.ms",
    "local.retention.bytes": "log.local.retention.bytes",
    "min.compaction.lag.ms": "log.cleaner.min.compaction.lag.ms",
    "delete.retention.ms": "log.cleaner.delete.retention.ms",
    POLICY: "log.cleanup.policy",
    MIN_ISR: "min.insync.replicas",
    "unclean.leader.election.enable": "unclean.leader.election.enable",
}
# What more partitions do to the owner of a topic.
HARM_OF_GROWTH = {
    **dict.fromkeys(KAFKA_TOPICS, "Kafka would no longer find what it has stored there"),
    CONNECT_TOPICS[0]: "the workers of Kafka Connect would no longer start",
    SCHEMAS: "a schema registry would no longer start",
}
INTERNAL = "__"
ALLOW_DELETE = "kafka_topics_allow_delete"


@dataclass(frozen=True)
class Permissions:
    """The operator's confirmations."""

    delete: bool = False
    data_loss: frozenset[str] = frozenset()
    deletable: frozenset[str] = frozenset()


@dataclass
class TopicPlan:
    """The changes, warnings and problems."""

    create: list[Declared] = field(default_factory=list)
    grow: dict[str, tuple[int, int]] = field(default_factory=dict)
    configs: dict[str, dict[str, tuple[Optional[str], Optional[str]]]] = field(default_factory=dict)
    delete: list[str] = field(default_factory=list)
    factors: dict[str, tuple[int, int]] = field(default_factory=dict)
    undeclared: dict[str, dict[str, Optional[str]]] = field(default_factory=dict)
    warnings: list[str] = field(default_factory=list)
    problems: list[str] = field(default_factory=list)
    confirmable: dict[str, tuple[str, str]] = field(default_factory=dict)
    """The problems that a confirmation lifts, each with its variable and its topic."""

    def ask_confirmation(self, variable: str, topic: str, why: str) -> None:
        """Add a problem that a confirmation lifts."""
        problem = f"{topic}: {why}. To confirm, run again with -e {variable}={topic}"
        self.problems.append(problem)
        self.confirmable[problem] = variable, topic

    @property
    def changed(self) -> bool:
        """Return whether there is anything to change here; balance.yml changes replication factors."""
        return bool(self.create or self.grow or self.configs or self.delete)


def plan_topics(topics: list[Declared], seen: Seen, allowed: Permissions) -> TopicPlan:
    """Compare the declared topics with the existing ones."""
    plan = TopicPlan(problems=name_problems(topics, seen.names) + value_problems(topics))
    for topic in sorted(topics, key=lambda item: item.name):
        there = seen.topics.get(topic.name)
        if topic.state == ABSENT:
            if there is not None:
                _delete(plan, topic, seen, allowed)
            continue
        if there is None and topic.name in KAFKA_TOPICS:
            plan.warnings.append(
                f"{topic.name}: not created, because Kafka creates it when it needs it. Its declaration applies from then on"
            )
            continue
        _judge_replicas(plan, topic, there, seen)
        if there is None:
            plan.create.append(topic)
        else:
            _change(plan, topic, there, seen, allowed)
    return plan


def find_next_step(plan: TopicPlan, cluster: str) -> NextStep:
    """Return the way out of a plan's problems. Confirmations come last and all at once, so that their command succeeds."""
    if any(problem not in plan.confirmable for problem in plan.problems):
        return NextStep(
            "Correct kafka_topics or start the missing brokers, as the problems above say, then run again", AGAIN
        )
    variables: dict[str, str] = {}
    for variable, topic in plan.confirmable.values():
        variables = join_variables(variables, {variable: f"{cluster}:{topic}" if cluster else topic})
    return NextStep(
        "Take these changes out of kafka_topics. Or, to accept the losses that are listed above", AGAIN, variables
    )


def _delete(plan: TopicPlan, topic: Declared, seen: Seen, allowed: Permissions) -> None:
    plan.delete.append(topic.name)
    holds = f"{data_loss.format_limit(seen.bytes.get(topic.name, 0))} of messages"
    if _is_tiered(seen.topics[topic.name]):
        holds += " on the brokers' disks; the remote tier is not counted, and is deleted too"
    if topic.name.startswith(INTERNAL):
        why = "a name that begins with __ marks an internal topic, which a run never deletes"
        plan.problems.append(f"{topic.name}: {why}. Remove it from kafka_topics")
    elif not allowed.delete and topic.name not in allowed.deletable:
        plan.ask_confirmation(ALLOW_DELETE, topic.name, f"would be deleted with {holds}")
    else:
        plan.warnings.append(f"{topic.name}: deleted with {holds}")


def _judge_replicas(plan: TopicPlan, topic: Declared, there: Optional[Existing], seen: Seen) -> None:
    """Refuse more replicas than brokers, and a min.insync.replicas that leaves none to spare."""
    factor = topic.factor or (there.factor if there else seen.factor)
    if factor > seen.brokers and (topic.factor or there is None):
        plan.problems.append(
            f"{topic.name}: {factor} replicas need {factor} brokers, but only {seen.brokers} are serving. "
            f"Lower replication_factor, or start more brokers"
        )
    declared_min = topic.configs.get(MIN_ISR)
    if there is not None and declared_min is None and topic.factor in (None, there.factor):
        return
    current = there.configs.get(MIN_ISR) if there else None
    text = declared_min or current or str(seen.min_isr)
    least = whole_number(text) or 0
    if least > factor or least == factor > 1:
        plan.problems.append(
            f"{topic.name}: {MIN_ISR} {least} of {factor} replicas: with one broker down, writes with acks=all would fail. "
            f"Set it to {max(factor - 1, 1)}"
        )


def _change(plan: TopicPlan, topic: Declared, there: Existing, seen: Seen, allowed: Permissions) -> None:
    if topic.factor not in (None, there.factor):
        plan.factors[topic.name] = there.factor, topic.factor or there.factor
    if topic.partitions is not None and topic.partitions < there.partitions:
        plan.problems.append(
            f"{topic.name}: has {there.partitions} partitions but {topic.partitions} are declared; Kafka cannot remove partitions, "
            f"because their messages would be lost. Declare {there.partitions}, or create a new topic with {topic.partitions} and "
            "move producers and consumers to it"
        )
    elif topic.partitions is not None and topic.partitions > there.partitions:
        plan.grow[topic.name] = there.partitions, topic.partitions
        plan.warnings.append(_about_keys(topic, there))
        if topic.name in HARM_OF_GROWTH and topic.name not in allowed.data_loss:
            why = f"with {topic.partitions} instead of {there.partitions} partitions, {HARM_OF_GROWTH[topic.name]}"
            plan.ask_confirmation(data_loss.CONFIRM, topic.name, why)
    changes = {
        key: (there.configs.get(key) if key in there.own else None, value)
        for key, value in sorted(topic.configs.items())
        if (key in there.own or value is not None) and not _is_so(there, key, value)
    }
    if changes:
        plan.configs[topic.name] = changes
        for why in _dangers(topic, there, seen, allowed):
            plan.ask_confirmation(data_loss.CONFIRM, topic.name, why)
    others = {key: there.configs.get(key) for key in sorted(there.own - set(topic.configs))}
    if others:
        plan.undeclared[topic.name] = others


def _is_so(there: Existing, key: str, value: Optional[str]) -> bool:
    """Return whether a key already has this value. An equal default is not enough, because it may change."""
    now = there.configs.get(key)
    same = (
        now == value
        if now is None or value is None
        else normalize_value(key, now, TOPIC) == normalize_value(key, value, TOPIC)
    )
    return key in there.own and same


def _about_keys(topic: Declared, there: Existing) -> str:
    keyed = "compact" in (there.configs.get(POLICY) or "")
    warning = f"{topic.name}: grows permanently from {there.partitions} to {topic.partitions} partitions; "
    if keyed:
        return (
            warning
            + "it is compacted, so its messages have keys, which map to other partitions from now on, and old values remain"
        )
    return (
        warning + "if its messages have keys, they map to other partitions from now on, which breaks their order once"
    )


def _at_stake(topic: str, key: str, seen: Seen) -> str:
    """Return the size of the topic, and how much of it is beyond a new limit, if known."""
    holds, beyond = data_loss.format_limit(seen.bytes.get(topic, 0)), seen.beyond.get(topic, {}).get(key)
    if _is_tiered(seen.topics[topic]):
        remote = data_loss.REMOTE_UNCOUNTED if key.startswith("retention.") else "the remote tier is not counted"
        return f"the topic holds {holds} on the brokers' disks; {remote}"
    if beyond is None:
        return f"the topic holds {holds}"
    return f"over that limit: {data_loss.format_limit(beyond) if beyond else 'none'} of the {holds} in the topic"


def _dangers(topic: Declared, there: Existing, seen: Seen, allowed: Permissions) -> list[str]:
    """Return the data that the changes of one topic would destroy, unless the operator has confirmed it."""
    if topic.name in allowed.data_loss:
        return []
    old = {name: there.configs.get(key) for key, name in DANGEROUS.items()}
    new = {
        name: topic.configs[key] if topic.configs.get(key) is not None else there.configs.get(key)
        for key, name in DANGEROUS.items()
    }
    sentences = {REMOTE: _describe_remote(topic, there)}
    for key, name in DANGEROUS.items():
        if key in topic.configs and not _is_so(there, key, topic.configs[key]):
            sentence = data_loss.describe_danger(name, old, new, None)
            if topic.configs[key] is None and key in there.own:
                sentence = f"the cluster's default applies again instead of {there.configs.get(key)}, whatever it is"
            sentences[key] = sentence
    return [
        f"{key}={show_value(topic.configs[key])}: {sentence}; {_at_stake(topic.name, key, seen)}"
        for key, sentence in sentences.items()
        if sentence
    ]


def _is_tiered(there: Existing) -> bool:
    return (there.configs.get(REMOTE) or "").lower() == "true"


def _describe_remote(topic: Declared, there: Existing) -> str:
    """Describe the loss if tiered storage is switched off. Kafka accepts that only together with the deletion of the remote tier."""
    stays_on = REMOTE not in topic.configs or (topic.configs[REMOTE] or "").strip().lower() == "true"
    return "all messages in the remote tier would be deleted" if _is_tiered(there) and not stays_on else ""


def show_value(value: Optional[str]) -> str:
    """Return a value for display."""
    return "(removed)" if value is None else value


def beyond_limits(
    topics: list[Declared], there: Mapping[str, Existing], sizes: Mapping[str, list[int]]
) -> dict[str, dict[str, int]]:
    """Return the bytes beyond new size limits, summed over the partitions of each topic."""
    found: dict[str, dict[str, int]] = {}
    for topic in topics:
        limit = whole_number(topic.configs.get("retention.bytes"))
        if topic.name in there and limit is not None and limit >= 0:
            over = sum(max(size - limit, 0) for size in sizes.get(topic.name, []))
            found[topic.name] = {"retention.bytes": over}
    return found
