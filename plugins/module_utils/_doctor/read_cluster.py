# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read a cluster's partitions, disks, throttles and groups. Runs on a node, also without a quorum; changes nothing."""

from __future__ import annotations

import time
from collections.abc import Mapping
from dataclasses import replace
from typing import NamedTuple, Optional

from .._admin.groups import EARLIEST, GroupsNode
from .._admin.moves import THROTTLED, Name
from .._admin.node import AdminError, ask_all
from .._admin.resources import TopicEntry
from .._admin.topics import LATEST
from .._base.endpoint import Endpoint
from .._rolling.collect import NoViewError, Peers, Probe
from .._rolling.gates import Question
from .._rolling.snapshot import Snapshot
from .._rolling.summary import summarize_quorum
from .positions import AGES, NEARLY, Marks, sum_reading
from .state import Group, Reading, State

TIMEOUT_MS = 8000
# Rates need some time between two offsets. Consumers commit every 5 s by default, so the longest watch spans two commits.
SHORTEST_WATCH, LONGEST_WATCH = 2.0, 12.0
RETENTION, POLICY, UNCLEAN = "retention.ms", "cleanup.policy", "unclean.leader.election.enable"

Commits = dict[str, dict[Name, int]]


class Own(NamedTuple):
    """What one broker reports about itself."""

    sizes: dict[Name, int]
    failed: list[str]
    throttled: bool
    groups: dict[str, str]
    commits: Commits
    ends: dict[Name, int]
    moment: float


class Later(NamedTuple):
    """What one broker reports after a while."""

    rates: dict[Name, float]
    marks: dict[Name, Marks]


def read_cluster(brokers: Mapping[int, Endpoint], positions: bool) -> State:
    """Ask the first of some brokers that answers, and then all; raise NoViewError or AdminError if none does.

    With `positions`, also measure how far the groups are behind.
    """
    snapshot, asked, stale = _look(brokers)
    with GroupsNode(brokers[asked], timeout_ms=TIMEOUT_MS) as node:
        topics = node.topic_configs(snapshot.min_isr, [RETENTION, POLICY, UNCLEAN, *THROTTLED])
    serving = snapshot.unfenced - snapshot.silent
    state = State(
        asked,
        stale,
        summarize_quorum(snapshot.quorum) if snapshot.quorum else None,
        {node_id: broker.rack or "" for node_id, broker in snapshot.brokers.items()},
        serving,
        snapshot.partitions,
        snapshot.min_isr,
        frozenset(topic for topic, configs in topics.items() if configs[UNCLEAN].value == "true"),
        {f"{topic}-{number}": list(adding) for (topic, number), adding in snapshot.reassigning.items()},
        frozenset(topic for topic, configs in topics.items() if any(configs[key].value for key in THROTTLED)),
    )
    endpoints = {node_id: snapshot.brokers[node_id].endpoint for node_id in serving}
    return _ask_brokers(
        state, endpoints, {topic: _find_retention(topics[topic]) for topic in topics} if positions else None
    )


def _look(brokers: Mapping[int, Endpoint]) -> tuple[Snapshot, int, str]:
    """Return a current snapshot and its broker; or else what a broker last knew, and why it is not current."""
    try:
        with Probe(Peers(brokers, {}, TIMEOUT_MS), Question()) as probe:
            return probe.look(), probe.asked, ""
    except (AdminError, NoViewError) as problem:
        known, _silent = ask_all(brokers, _read_known)
        if not known:
            raise
        return known[min(known)], min(known), str(problem)


def _read_known(_node_id: int, endpoint: Endpoint) -> Snapshot:
    with GroupsNode(endpoint, timeout_ms=TIMEOUT_MS) as node:
        cluster_id, brokers, partitions, _degraded = node.known_metadata()
        minimums = node.min_isr(partition.topic for partition in partitions)
    return Snapshot(str(endpoint), cluster_id, brokers, frozenset(brokers), partitions, minimums)


def _find_retention(configs: Mapping[str, TopicEntry]) -> int:
    """Return after how many milliseconds a topic deletes a message; -1 for never."""
    return int(configs[RETENTION].value or -1) if "delete" in (configs[POLICY].value or "") else -1


def _ask_brokers(state: State, endpoints: Mapping[int, Endpoint], retention: Optional[Mapping[str, int]]) -> State:
    """Add what each broker knows. Without `retention`, the groups get only their topics."""
    led: dict[int, list[Name]] = {}
    for partition in state.partitions:
        led.setdefault(partition.leader, []).append((partition.topic, partition.number))
    owns, silent = ask_all(endpoints, lambda node_id, endpoint: _read_own(node_id, endpoint, led.get(node_id, [])))
    started, answering = time.monotonic(), {node_id: endpoints[node_id] for node_id in owns}
    commits = {group: offsets for own in owns.values() for group, offsets in own.commits.items()}
    read = {name for offsets in commits.values() for name in offsets} if retention is not None else set()
    time.sleep(SHORTEST_WATCH)
    later, lost = ask_all(answering, lambda node_id, place: _read_later(place, owns[node_id], read, retention or {}))
    marks = {name: found for answer in later.values() for name, found in answer.marks.items()}
    readings = _sum_readings(commits, marks)
    waiting = {(reading.group, reading.topic) for reading in readings if reading.waits}
    still, members = _watch_groups(answering, owns, waiting, started + LONGEST_WATCH)
    sizes: dict[str, int] = {}
    for own in owns.values():
        for (topic, number), size in own.sizes.items():
            sizes[f"{topic}-{number}"] = max(size, sizes.get(f"{topic}-{number}", 0))
    return replace(
        state,
        throttled_brokers=frozenset(node_id for node_id, own in owns.items() if own.throttled),
        failed_directories={node_id: own.failed for node_id, own in owns.items() if own.failed},
        sizes=sizes,
        rates={f"{name[0]}-{name[1]}": rate for answer in later.values() for name, rate in answer.rates.items()},
        groups={
            name: Group(status, tuple(members.get(name, ())))
            for own in owns.values()
            for name, status in own.groups.items()
        },
        readings=tuple(reading._replace(commits=reading[:2] not in still) for reading in readings),
        silent={**silent, **lost},
    )


def _read_own(node_id: int, endpoint: Endpoint, led: list[Name]) -> Own:
    with GroupsNode(endpoint, timeout_ms=TIMEOUT_MS) as node:
        sizes = {name: size for directory in node.stored() for name, size in directory.replicas.items()}
        failed = [directory.path for directory in node.log_dirs() if directory.error]
        groups = node.list_groups()
        commits, ends = node.read_commits(groups), node.find_offsets(dict.fromkeys(led, LATEST))
        return Own(sizes, failed, bool(node.rates(node_id)), groups, commits, ends, time.monotonic())


def _read_later(endpoint: Endpoint, own: Own, read: set[Name], retention: Mapping[str, int]) -> Later:
    with GroupsNode(endpoint, timeout_ms=TIMEOUT_MS) as node:
        ends = node.find_offsets(dict.fromkeys(own.ends, LATEST))
        seconds, now = time.monotonic() - own.moment, int(time.time() * 1000)
        starts = node.find_offsets(dict.fromkeys(read & ends.keys(), EARLIEST))
        since = {age: node.find_offsets(dict.fromkeys(starts, now - age * 1000)) for age in AGES}
        limits = {name: retention.get(name[0], -1) for name in starts}
        lasting = node.find_offsets({name: max(now - int(NEARLY * ms), 0) for name, ms in limits.items() if ms > 0})

    def find_first(found: Mapping[Name, int], name: Name) -> int:
        return ends[name] if found.get(name, 0) < 0 else found.get(name, 0)

    # The lag counts up to the ends of the time of the commits, or it would include the messages of the wait.
    return Later(
        {name: round((end - own.ends[name]) / seconds, 2) for name, end in ends.items() if end > own.ends[name]},
        {
            name: Marks(
                start, own.ends[name], {age: find_first(since[age], name) for age in AGES}, find_first(lasting, name)
            )
            for name, start in starts.items()
        },
    )


def _sum_readings(commits: Commits, marks: Mapping[Name, Marks]) -> list[Reading]:
    places: dict[tuple[str, str], list[tuple[int, Marks]]] = {}
    for group, offsets in commits.items():
        for name, offset in offsets.items():
            places.setdefault((group, name[0]), []).extend([(offset, marks[name])] if name in marks else [])
    return [sum_reading(group, topic, found) for (group, topic), found in sorted(places.items())]


def _watch_groups(
    endpoints: Mapping[int, Endpoint], owns: Mapping[int, Own], waiting: set[tuple[str, str]], deadline: float
) -> tuple[set[tuple[str, str]], dict[str, list[str]]]:
    """Return which of some groups commit nothing in a topic until the deadline, and their members."""

    def watch(node_id: int, endpoint: Endpoint) -> tuple[set[tuple[str, str]], dict[str, list[str]]]:
        own = owns[node_id]
        still = {(group, topic) for group, topic in waiting if group in own.commits}
        if not still:
            return still, {}
        with GroupsNode(endpoint, timeout_ms=TIMEOUT_MS) as node:
            while True:
                still -= _find_moved(own.commits, node.read_commits({group for group, _topic in still}))
                if time.monotonic() > deadline or all(own.groups[group] == "Empty" for group, _topic in still):
                    return still, node.find_members({group for group, _topic in still})
                time.sleep(1)

    answers, _silent = ask_all(endpoints, watch)
    return (
        {pair for still, _members in answers.values() for pair in still},
        {group: addresses for _still, members in answers.values() for group, addresses in members.items()},
    )


def _find_moved(before: Commits, after: Commits) -> set[tuple[str, str]]:
    return {
        (group, name[0])
        for group, offsets in after.items()
        for name, offset in offsets.items()
        if offset != before[group].get(name)
    }
