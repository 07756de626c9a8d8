# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The rule about writes that a broker rejects while the doctor watches it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from .._base.units import format_size
from .._logs.rejections import APPEND
from .._results.rejections import Rejections
from .case import Case, Host
from .judge_write_errors import (
    CAUSED_BY_PRODUCER,
    DENIED,
    LARGER_THAN_SEGMENT,
    NORMAL,
    REASONS,
    TOO_LARGE,
    explain_error,
    find_code,
    has_small_segments,
)
from .rule import PLAYBOOK, Finding, Stage, Subject, make_rule


def count_codes(rejections: Rejections) -> Counter[str]:
    """Return how often each error has occurred, according to the metrics or the log."""
    counts: Counter[str] = Counter()
    for logged in rejections.get("logged", []):
        if logged["kind"] == APPEND and (code := find_code(logged["detail"])):
            counts[code] += logged["count"]
    # Kafka's own writes, such as those of a group's members, are in no Produce request.
    counts[TOO_LARGE] = len(rejections.get("rejected_bytes", {}))
    return counts | Counter(rejections.get("errors", {}))


def name_topics(rejections: Rejections, code: str) -> dict[str, str]:
    """Return the topics with an error, each with its evidence. Kafka counts the codes only for the whole broker."""
    if code == TOO_LARGE:
        return {topic: f"{format_size(size)} rejected" for topic, size in rejections.get("rejected_bytes", {}).items()}
    if code == LARGER_THAN_SEGMENT:
        topics = [topic for topic, configs in rejections.get("topics", {}).items() if has_small_segments(configs)]
        return dict.fromkeys(
            topics, f"inferred from the settings, which permit this error in {len(topics)} of the broker's topics"
        )
    appends = [logged for logged in rejections.get("logged", []) if logged["kind"] == APPEND and logged["count"]]
    wanted = code if code in REASONS else ""
    quotes = {logged["subject"]: logged["detail"] for logged in appends if find_code(logged["detail"]) == wanted}
    if appends or not explain_error(code).logged:
        return quotes
    return {topic: f"{count} of its writes failed" for topic, count in rejections.get("failed_writes", {}).items()}


def find_followers(case: Case, host: Host, topic: str) -> tuple[tuple[str, ...], frozenset[Subject]]:
    """Return the followers that a leader misses in one topic or in all, and the replicas or nodes that it may wait for."""
    missing: dict[Subject, int] = {}
    holders: set[int] = set()
    if case.state and host.node:
        for partition in case.state.partitions:
            if partition.leader == host.node.node_id and topic in ("", partition.topic):
                holders.update(partition.replicas)
                for broker in case.state.find_missing(partition):
                    missing[Subject("replica", f"{partition.name}:{broker}")] = broker
    # A slow follower may still count as in sync.
    nodes = [Subject("node", name) for name in case.name_nodes(holders)]
    return case.name_nodes(missing.values()), frozenset(missing or nodes)


def describe_error(case: Case, host: Host, code: str, count: int) -> Iterator[Finding]:
    """Yield a finding for each topic with an error. Missing followers are named in place of their leader."""
    reason, rejections = explain_error(code), host.rejections
    for topic, proof in (name_topics(rejections, code) or {"": "Kafka has not recorded the topic"}).items():
        settings = {**rejections.get("settings", {}), **rejections.get("topics", {}).get(topic, {})}
        values = [f"{key}={settings[key]}" if key in settings else f"{key} was not read" for key in reason.keys]
        missing, about = find_followers(case, host, topic) if reason.waits_for_replicas else ((), frozenset())
        if code in CAUSED_BY_PRODUCER:
            about = frozenset([Subject("client", "")])
        yield Finding(
            missing or [host.name],
            f"writes{f' to {topic}' if topic else ''} are rejected: {reason.text}",
            [*values, f"{count} x {code} on {host.name} in {rejections['seconds']} s", proof],
            reason.advice,
            f"sudo kafka-topics --describe --topic={topic}" if topic else f"{PLAYBOOK}logs",
            about=about,
            is_minor=reason.is_minor or (reason.waits_for_replicas and not missing),
            weight=count,
        )


@make_rule(Stage.CLIENT, "KafkaTopicWritesRejected")
def find_writes_rejected(case: Case) -> Iterator[Finding]:
    """Find the errors of writes, except the normal ones, and the denials for which the log names the user."""
    for host, _node in case.nodes:
        for code, count in count_codes(host.rejections).items():
            is_covered = code in DENIED and host.rejections.get("denials")
            if code not in NORMAL and not is_covered and count >= explain_error(code).least:
                yield from describe_error(case, host, code, count)
