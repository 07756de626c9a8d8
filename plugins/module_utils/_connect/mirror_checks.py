# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide whether a mirror may be applied, and which topics it needs on the target."""

from __future__ import annotations

import hashlib
import math
from collections.abc import Container, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from .._admin.mirror_node import Setting
from .._admin.resources import NewTopic
from .._base.next_step import AGAIN, NextStep
from .._base.text import shorten_names
from . import layout
from .mirror_config import RunningMirror, list_source_acls, matches_pattern

SOURCE_ID, ACCEPTED = f"{layout.MARK}source.id", f"{layout.MARK}accepted"
POLICY, LATER = "cleanup.policy", "topics that appear later"
# Each limit, with the cleanup policy under which it applies.
LIMITS = {
    "retention.ms": "delete",
    "retention.bytes": "delete",
    "delete.retention.ms": "compact",
    "min.compaction.lag.ms": "compact",
    "max.message.bytes": "",
}
# A broker's properties in their order of precedence, each with the topic config that it is the default of, and its unit.
BROKER_KEYS = {
    "log.retention.ms": ("retention.ms", 1),
    "log.retention.minutes": ("retention.ms", 60_000),
    "log.retention.hours": ("retention.ms", 3_600_000),
    "log.retention.bytes": ("retention.bytes", 1),
    "log.cleanup.policy": (POLICY, 1),
    "log.cleaner.delete.retention.ms": ("delete.retention.ms", 1),
    "log.cleaner.min.compaction.lag.ms": ("min.compaction.lag.ms", 1),
    "message.max.bytes": ("max.message.bytes", 1),
}
MOST_LINES = 8
RAISE = NextStep("Let the target keep as much: in kafka_topics, or for later topics in kafka_broker_properties")

Settings = Mapping[str, Setting]


class Side(NamedTuple):
    """One cluster, with the configs of the mirror's topics by their names there. `broker` is empty if it could not be read."""

    cluster_id: str
    topics: Mapping[str, Settings]
    broker: Settings


class Survey(NamedTuple):
    """What was read about a mirror."""

    source: Side
    target: Side
    previous: Mapping[str, str]
    """The last config of its source connector, with its marks; empty for a new mirror."""
    foreign: list[str]
    """The topics on the target that have messages, although the mirror has never written to them."""
    skipped: list[str]


@dataclass
class Verdict:
    """The outcome for one mirror. The connectors of a held mirror are left unchanged."""

    is_held: bool = False
    problems: list[str] = field(default_factory=list)
    steps: list[NextStep] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    marks: dict[str, str] = field(default_factory=dict)
    lacks_topics: bool = False


def select_copied(source: Settings) -> dict[str, Setting]:
    """Return what MirrorMaker gives a new topic: all values but those from the source's server.properties."""
    return {key: setting for key, setting in source.items() if not setting.is_static}


def plan_copies(
    mirror: RunningMirror, partitions: Mapping[str, int], missing: Mapping[str, Settings]
) -> list[NewTopic]:
    """Return the target's topics for those of the source in `missing`, as MirrorMaker would create them."""
    copies, factor = [], int(mirror.config["replication.factor"])
    for topic, settings in missing.items():
        configs = {key: setting.value for key, setting in select_copied(settings).items()}
        copies.append(NewTopic(mirror.name_target(topic), partitions[topic], factor, configs))
    return copies


def find_uncopied(mirror: RunningMirror, source: Iterable[str], target: Container[str]) -> list[str]:
    """Return the mirrored topics of the source that the target lacks."""
    return [topic for topic in source if mirror.matches_topic(topic) and mirror.name_target(topic) not in target]


def compare_history(source: Settings, target: Settings, any_policy: bool = False) -> list[str]:
    """Return the keys through which the target deletes or rejects messages that the source keeps."""
    keys = [POLICY] if _read_policy(target) - _read_policy(source) else []
    for key, policy in LIMITS.items():
        applies = any_policy or not policy or policy in _read_policy(target)
        if applies and key in source and key in target and _read_limit(target[key]) < _read_limit(source[key]):
            keys.append(key)
    return keys


def judge_mirror(mirror: RunningMirror, survey: Survey, is_confirmed: bool) -> Verdict:
    """Return the reasons to refuse a mirror, or else the marks that its source connector gets."""
    source_id = survey.source.cluster_id
    if source_id == survey.target.cluster_id:
        problem = f"its source and its target have the same cluster id, {source_id}"
        return Verdict(True, [problem], [NextStep("Point `from` in kafka_mirrors to another cluster")])
    verdict = Verdict(notes=list(_list_notes(mirror, survey)))
    losses, accepted = list(_find_losses(mirror, survey)), set(survey.previous.get(ACCEPTED, "").split(","))
    # What was accepted for later topics holds for each of them when it appears.
    new = [(topic, text) for topic, text in losses if not accepted & {_digest(topic, text), _digest(LATER, text)}]
    if new and not is_confirmed:
        verdict.problems += [f"the target can lose what the source keeps: {line}" for line in _group_lines(new)]
        verdict.steps.append(RAISE)
    if survey.previous.get(SOURCE_ID, source_id) != source_id and not is_confirmed:
        verdict.problems.append(
            f"the source's cluster id has changed from {survey.previous[SOURCE_ID]} to {source_id}. The mirror would continue at the "
            "offsets of the former cluster, and could skip messages"
        )
        verdict.steps.append(NextStep("Correct `from`, or mirror the other cluster under a new name and prefix"))
    if survey.foreign:
        verdict.problems.append(f"the target has messages in {shorten_names(survey.foreign)} that it did not copy")
        verdict.steps.append(
            NextStep("Give the mirror a new prefix, leave those topics out, or delete them on the target")
        )
    elif verdict.problems:
        variables = {"kafka_confirm_mirror": f"{mirror.target}:{mirror.name}"}
        verdict.steps.append(NextStep("Only if the target may lack those messages", AGAIN, variables))
    verdict.is_held = bool(verdict.problems)
    if not verdict.is_held:
        verdict.marks = {SOURCE_ID: source_id}
        verdict.lacks_topics = len(survey.target.topics) < len(survey.source.topics)
        if new:
            digests = accepted - {""} | {_digest(topic, text) for topic, text in new}
            verdict.marks[ACCEPTED] = ",".join(sorted(digests))
            verdict.notes += [f"as confirmed, {line}" for line in _group_lines(new)]
        elif ACCEPTED in survey.previous:
            verdict.marks[ACCEPTED] = survey.previous[ACCEPTED]
    return verdict


def judge_unread(mirror: RunningMirror, error: str, is_unchanged: bool, is_plan: bool) -> Verdict:
    """Return the verdict on a mirror that could not be checked. In a plan, its login and ACLs may not exist yet."""
    if is_unchanged:
        return Verdict(True, notes=[f"it was not checked, and is left unchanged: {error}"])
    rights = [
        f"{acl['operation']} on "
        + next((f"{kind} {acl[kind]}" for kind in ("topic", "group") if kind in acl), "the cluster")
        for acl in list_source_acls("", mirror.topics, mirror.groups)
    ]
    needs = f"a source with ACLs must allow its user {shorten_names(rights, 20)}"
    if is_plan:
        return Verdict(notes=[f"it was not checked: {error}", needs])
    step = NextStep(
        "Make sure that the workers can reach both clusters and log in, or set the mirror's state to absent"
    )
    return Verdict(True, [f"it cannot be checked: {error}", needs], [step])


def _find_losses(mirror: RunningMirror, survey: Survey) -> Iterator[tuple[str, str]]:
    """Yield each topic of the target that keeps less, or will once it is created, with the difference."""
    sources, defaults = {}, _derive_defaults(survey.target.broker)
    if not survey.source.topics.keys() >= set(mirror.topics):
        if survey.source.broker:
            sources[LATER] = _derive_defaults(survey.source.broker)
        else:
            yield LATER, "without describe_configs on the source cluster, its retention is unknown"
    sources |= {mirror.name_target(topic): dict(config) for topic, config in survey.source.topics.items()}
    for topic, source in sources.items():
        target = survey.target.topics.get(topic, defaults | select_copied(source))
        for key in compare_history(source, target, any_policy=topic == LATER):
            yield topic, _describe(key, source, target)


def _list_notes(mirror: RunningMirror, survey: Survey) -> Iterator[str]:
    if survey.skipped:
        yield f"these topics count as internal or as copies, and are not mirrored: {shorten_names(survey.skipped)}"
    seen = {*survey.source.topics, *survey.skipped}
    if idle := [
        item for item in mirror.topics if item not in seen and not any(matches_pattern(item, name) for name in seen)
    ]:
        yield f"the source has no topic to copy for {shorten_names(idle)}. If it should, correct `topics`: only a final * is a wildcard"
    harmless = []
    for topic, source in survey.source.topics.items():
        target = survey.target.topics.get(mirror.name_target(topic), source)
        for key in sorted((source.keys() & target.keys()).difference(compare_history(source, target))):
            if source[key].value != target[key].value:
                harmless.append((mirror.name_target(topic), _describe(key, source, target)))
    yield from _group_lines(harmless)


def _derive_defaults(broker: Settings) -> dict[str, Setting]:
    defaults: dict[str, Setting] = {}
    for name, (key, unit) in BROKER_KEYS.items():
        if found := broker.get(name):
            value = found.value if key == POLICY else str(max(int(found.value) * unit, -1))
            defaults.setdefault(key, found._replace(value=value))
    return defaults


def _group_lines(differences: list[tuple[str, str]]) -> list[str]:
    topics: dict[str, list[str]] = {}
    for topic, text in differences:
        topics.setdefault(text, []).append(topic)
    lines = [f"{text} for {shorten_names(names)}" for text, names in topics.items()]
    more = len(lines) - MOST_LINES
    return lines if more < 2 else [*lines[:MOST_LINES], f"there are {more} more differences"]


def _describe(key: str, source: Settings, target: Settings) -> str:
    return f"{key} is {source[key].value} on the source, but {target[key].value} on the target"


def _digest(topic: str, text: str) -> str:
    return hashlib.sha256(f"{topic}\0{text}".encode()).hexdigest()[:10]


def _read_policy(settings: Settings) -> set[str]:
    return set(settings[POLICY].value.replace(",", " ").split())


def _read_limit(setting: Setting) -> float:
    return int(setting.value) if 0 <= int(setting.value) < 2**63 - 1 else math.inf
