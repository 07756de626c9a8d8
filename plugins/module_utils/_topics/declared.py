# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Declared and existing topics. Data, and checks of a declaration that need no cluster."""

from __future__ import annotations

import difflib
import re
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, Optional, TypedDict

from .._base.errors import InputError
from .._base.values import BadValueError
from .._config.property_check import check_value
from .._config.property_types import (
    TOPIC,
    Definition,
    canonicalize_value,
    definitions_of,
    find_definition,
    newest_definition,
    text_of,
)
from .._config.synonyms import head_of

PRESENT, ABSENT = "present", "absent"
LONGEST_NAME = 249
ALLOWED_NAME = re.compile(r"[a-zA-Z0-9._-]+")
MIN_ISR, POLICY = "min.insync.replicas", "cleanup.policy"


@dataclass(frozen=True)
class Declared:
    """A topic of the inventory. None leaves a value unchanged, or to the cluster's default."""

    name: str
    partitions: Optional[int] = None
    factor: Optional[int] = None
    configs: Mapping[str, Optional[str]] = field(default_factory=dict)
    state: str = PRESENT


@dataclass(frozen=True)
class Existing:
    """A topic of the cluster: partitions, replication factor, effective configs, and the keys set on the topic itself (`own`)."""

    partitions: int
    factor: int
    configs: Mapping[str, Optional[str]]
    own: frozenset[str]


@dataclass(frozen=True)
class Seen:
    """The planner's view of the cluster."""

    topics: Mapping[str, Existing]
    """The declared topics that exist."""
    names: frozenset[str]
    """All topics."""
    brokers: int
    factor: int
    """The default replication factor of new topics."""
    partitions: int
    min_isr: int
    bytes: Mapping[str, int] = field(default_factory=dict)
    """The sizes of topics, each partition counted once and not for each replica."""
    beyond: Mapping[str, Mapping[str, int]] = field(default_factory=dict)
    """The bytes beyond new limits, by topic and key."""


class TopicEntry(TypedDict, total=False):
    """An entry of kafka_topics."""

    name: str
    partitions: Optional[int]
    replication_factor: Optional[int]
    config: Mapping[str, object]
    state: str


def parse_topics(given: Iterable[TopicEntry]) -> list[Declared]:
    """Return the topics of the inventory."""
    topics = []
    for topic in given:
        configs = {str(key): _value(topic["name"], key, value) for key, value in (topic.get("config") or {}).items()}
        topics.append(
            Declared(
                str(topic["name"]),
                topic.get("partitions"),
                topic.get("replication_factor"),
                configs,
                topic.get("state") or PRESENT,
            )
        )
    return topics


def _value(topic: str, key: Any, value: Any) -> Optional[str]:
    """Return a value in the canonical spelling of its type, for comparisons and arithmetic."""
    try:
        text = None if value is None else text_of(value)
    except ValueError as problem:
        raise InputError(f"{topic}, {key}: must be a string, number, boolean or list") from problem
    known = newest_definition(str(key), TOPIC)
    return text if text is None or known is None else canonicalize_value(known.kind, text)


def value_problems(topics: list[Declared]) -> list[str]:
    """Return the config values that no version of Kafka accepts. The server validates those of its own version."""
    found = []
    for topic in topics:
        for key, value in sorted(topic.configs.items()):
            known = definitions_of(TOPIC).get(key, ())
            refusals = [
                refusal for definition in known if value is not None and (refusal := _refusal(definition, value))
            ]
            if known and len(refusals) == len(known):
                found.append(f"{topic.name}: {key}={value}: {refusals[-1]}")
    return found


def _refusal(definition: Definition, value: str) -> str:
    """Return why a value is invalid for topics; YAML's bare off and yes are distinguished from quoted text."""
    try:
        check_value(definition, {"true": True, "false": False}.get(value, value), value)
    except BadValueError as bad:
        return f"{bad.why.removesuffix(': Kafka would not start')}. {bad.fix}"
    return ""


def unknown_problems(topics: list[Declared], version: str) -> list[str]:
    """Return configs unknown to topics of a version, with suggestions; removing an unknown one (null) is allowed."""
    found = []
    for topic in topics:
        for key in sorted(key for key, value in topic.configs.items() if value is not None):
            if find_definition(key, version, TOPIC) is None:
                meant = _near(key, version)
                fix = f"Did you mean {' or '.join(meant)}? " if meant else ""
                found.append(
                    f"{topic.name}: {key}: topics of Kafka {version} have no such config. {fix}Correct or remove it"
                )
    return found


def _near(key: str, version: str) -> list[str]:
    """Return the topic config whose default is the node property of that name, or similarly spelled ones."""
    name = key.lower().replace("_", ".")
    names = {config: find_definition(config, version, TOPIC) for config in definitions_of(TOPIC)}
    of_nodes = {known.change: config for config, known in names.items() if known is not None}
    for spelling in (name, f"log.{name}"):
        if head_of(spelling) in of_nodes:
            return [of_nodes[head_of(spelling)]]
    return difflib.get_close_matches(
        name, [config for config, known in names.items() if known is not None], n=2, cutoff=0.8
    )


def flatten_name(name: str) -> str:
    """Return a name as in metrics, where `.` and `_` are the same."""
    return name.replace(".", "_")


def name_problems(topics: list[Declared], names: frozenset[str]) -> list[str]:
    """Return the problems with names: invalid, declared twice, or colliding with another topic in metrics."""
    found = []
    for name, count in Counter(topic.name for topic in topics).items():
        if count > 1:
            found.append(f"{name}: declared {count} times. Declare it once")
        if not ALLOWED_NAME.fullmatch(name) or name in (".", "..") or len(name) > LONGEST_NAME:
            found.append(
                f"{name}: not a valid topic name. Use at most {LONGEST_NAME} letters, digits, `.`, `_` and `-`"
            )
    staying = {topic.name for topic in topics if topic.state == PRESENT}
    leaving = {topic.name for topic in topics if topic.state == ABSENT}
    others: dict[str, list[str]] = {}
    for name in sorted(staying | (names - leaving)):
        others.setdefault(flatten_name(name), []).append(name)
    for same in others.values():
        new = [name for name in same if name in staying and name not in names]
        if len(same) > 1 and new:
            rest = ", ".join(name for name in same if name != new[0])
            found.append(
                f"{new[0]}: metrics cannot distinguish it from {rest}, because `.` and `_` are the same there. Use another name"
            )
    return found
