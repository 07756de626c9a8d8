# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read a cluster's partitions, disks, throttles and groups. Runs on a node, also without a quorum; changes nothing."""

from __future__ import annotations

import time
from collections.abc import Iterable, Mapping
from dataclasses import replace
from itertools import chain
from typing import Any, NamedTuple, Optional

from .._admin.commit_log import OFFSETS_TOPIC, CommitLogNode
from .._admin.groups import EARLIEST, SHARE, GroupsNode, Listed
from .._admin.moves import THROTTLED, Name, collect_sizes
from .._admin.node import AdminError, ask_all
from .._admin.snapshot import Snapshot
from .._admin.topics import LATEST, TopicEntry
from .._admin.transactions import TransactionsNode, Writer
from .._base.endpoint import Endpoint
from .._base.heartbeat import SILENT_SECONDS
from .._base.waiting import Wait
from .._monitoring.consumer_policies import USUAL_PAUSE
from .._rolling.collect import NoViewError, Peers, Probe
from .._rolling.gates import Question
from .._rolling.summary import summarize_quorum
from .._space.braking import read_holders
from . import read_groups
from .case_state import Group, Position, State
from .judge_positions import Marks, Pace
from .read_connection import Broker
from .read_groups import Activity, Offsets, Pair
from .read_transactions import name_transactions

# Rates need some time between two offsets.
SHORTEST_WATCH = 2.0
RETENTION, POLICY, UNCLEAN = "retention.ms", "cleanup.policy", "unclean.leader.election.enable"


class Own(NamedTuple):
    """What one broker reports about itself."""

    sizes: dict[Name, int]
    failed: list[str]
    throttles: dict[str, int]
    groups: dict[str, Listed]
    starts: dict[Name, int]


class First(NamedTuple):
    """The offsets of one broker's groups and partitions at one moment."""

    offsets: Offsets
    ends: dict[Name, int]
    moment: float


class Later(NamedTuple):
    """What one broker reports after a while."""

    rates: dict[Name, float]
    marks: dict[Name, Marks]
    writers: dict[Name, Writer]


def read_cluster(brokers: Mapping[int, Endpoint], pace: Optional[Pace], longest: int) -> State:
    """Ask the first of some brokers that answers, and then all; raise NoViewError or AdminError if none does.

    With a `pace`, also measure how far the groups are behind, and find open transactions. One answer may take `longest` seconds.
    """
    snapshot, asked, stale = _look(brokers, longest)
    with Broker(brokers[asked], longest).connect(GroupsNode) as node:
        topics = node.topic_configs(snapshot.min_isr, [RETENTION, POLICY, UNCLEAN, *THROTTLED])
    serving = snapshot.unfenced - snapshot.silent
    throttled = {
        topic: lists
        for topic, configs in topics.items()
        if (lists := {key: str(configs[key].value) for key in THROTTLED if configs[key].value})
    }
    state = State(
        snapshot.partitions,
        snapshot.min_isr,
        snapshot.adding,
        asked,
        stale,
        summarize_quorum(snapshot.quorum) if snapshot.quorum else None,
        {node_id: broker.rack or "" for node_id, broker in snapshot.brokers.items()},
        serving,
        frozenset(topic for topic, configs in topics.items() if configs[UNCLEAN].value == "true"),
        frozenset(throttled),
        throttled,
        compacted=frozenset(topic for topic, configs in topics.items() if "compact" in (configs[POLICY].value or "")),
        brake=read_holders(brokers[asked]) or [],
    )
    active = {node_id: Broker(snapshot.brokers[node_id].endpoint, longest) for node_id in serving}
    return _ask_brokers(state, active, {topic: _find_retention(topics[topic]) for topic in topics}, pace)


def _look(brokers: Mapping[int, Endpoint], longest: int) -> tuple[Snapshot, int, str]:
    """Return a current snapshot and its broker; or else what a broker last knew, and why it is not current."""
    peers = Peers(brokers, {}, 1000 * SILENT_SECONDS)
    try:
        with Probe(peers, Question(), lambda endpoint: Broker(endpoint, longest).connect(GroupsNode)) as probe:
            return probe.look(), probe.asked, ""
    except (AdminError, NoViewError) as problem:
        known, _silent = ask_all(brokers, lambda _node_id, endpoint: _read_known(Broker(endpoint, longest)))
        if not known:
            raise
        return known[min(known)], min(known), str(problem)


def _read_known(broker: Broker) -> Snapshot:
    with broker.connect(GroupsNode) as node:
        cluster_id, brokers, partitions, *_rest = node.known_metadata()
        minimums = node.min_isr(partition.topic for partition in partitions)
    return Snapshot(partitions, minimums, {}, str(broker.endpoint), cluster_id, brokers, frozenset(brokers))


def _find_retention(configs: Mapping[str, TopicEntry]) -> int:
    """Return after how many milliseconds a topic deletes a message; -1 for never."""
    return int(configs[RETENTION].value or -1) if "delete" in (configs[POLICY].value or "") else -1


def _ask_brokers(
    state: State, brokers: Mapping[int, Broker], retention: Mapping[str, int], pace: Optional[Pace]
) -> State:
    """Add what each broker knows. Without a `pace`, the groups get only their topics."""
    led: dict[int, list[Name]] = {}
    for partition in state.partitions:
        led.setdefault(partition.leader, []).append((partition.topic, partition.number))
    # All starts are read before any commit, or a group that purges what it has read would seem to have missed messages.
    owns, silent = ask_all(brokers, lambda node_id, broker: _read_own(node_id, broker, led.get(node_id, [])))
    firsts, gone = ask_all(owns, lambda node_id, own: _read_first(brokers[node_id], own))
    watch = Wait(read_groups.LONGEST_WATCH, pause=1)
    offsets = _join(first.offsets for first in firsts.values())
    read = set(chain.from_iterable(offsets.values()))
    time.sleep(SHORTEST_WATCH)
    later, lost = ask_all(
        firsts, lambda node_id, first: _read_later(brokers[node_id], owns[node_id], first, read, retention, pace)
    )
    places = read_groups.place_groups(offsets, _join(answer.marks for answer in later.values()))
    partitions = sum(partition.topic == OFFSETS_TOPIC for partition in state.partitions)
    watched, unwatched = ask_all(
        firsts if pace else {},
        lambda node_id, first: _read_activity(
            brokers[node_id], owns[node_id], first, places, partitions, pace or Pace(), watch
        ),
    )
    activity = Activity(*(_join(answer[part] for answer in watched.values()) for part in range(len(Activity._fields))))
    # A group that was not watched would seem to stand still.
    unknown = _join(owns[node_id].groups for node_id in unwatched)
    listed = chain.from_iterable(owns[node_id].groups for node_id in firsts)
    rates = _join(answer.rates for answer in later.values())
    sizes: dict[str, int] = {}
    for own in owns.values():
        for (topic, number), size in own.sizes.items():
            sizes[f"{topic}-{number}"] = max(size, sizes.get(f"{topic}-{number}", 0))
    return replace(
        state,
        throttled_brokers=frozenset(node_id for node_id, own in owns.items() if own.throttles),
        throttle_rates={node_id: own.throttles for node_id, own in owns.items() if own.throttles},
        failed_directories={node_id: own.failed for node_id, own in owns.items() if own.failed},
        sizes=sizes,
        rates={f"{topic}-{number}": rate for (topic, number), rate in rates.items()},
        groups=_describe_groups(_join(own.groups for own in owns.values()), activity),
        readings=tuple(
            item for item in read_groups.sum_readings(places, offsets, activity) if item.group not in unknown
        ),
        unread_groups=tuple(sorted(group for group in listed if group not in offsets)),
        transactions=name_transactions(_join(answer.writers for answer in later.values()), brokers),
        silent={**silent, **gone, **lost, **unwatched},
    )


def _join(parts: Iterable[Mapping[Any, Any]]) -> dict[Any, Any]:
    joined: dict[Any, Any] = {}
    for part in parts:
        joined.update(part)
    return joined


def _describe_groups(groups: Mapping[str, Listed], activity: Activity) -> dict[str, Group]:
    found = {}
    for name, group in groups.items():
        members = activity.members.get(name, [])
        addresses, clients = {member.address for member in members}, {member.client_id for member in members}
        found[name] = Group(group.state, tuple(sorted(addresses)), tuple(sorted(clients)), group.protocol)
    return found


def _read_own(node_id: int, broker: Broker, led: list[Name]) -> Own:
    with broker.connect(GroupsNode) as node:
        sizes = collect_sizes(node.stored())
        failed = [directory.path for directory in node.log_dirs() if directory.error]
        throttles = {key: int(rate) for key, rate in node.rates(node_id).items()}
        return Own(sizes, failed, throttles, node.list_groups(), node.find_offsets(dict.fromkeys(led, EARLIEST)))


def _read_first(broker: Broker, own: Own) -> First:
    with broker.connect(GroupsNode) as node:
        offsets = read_groups.read_offsets(node, own.groups)
        return First(offsets, node.find_offsets(dict.fromkeys(own.starts, LATEST)), time.monotonic())


def _read_later(
    broker: Broker, own: Own, first: First, read: set[Name], retention: Mapping[str, int], pace: Optional[Pace]
) -> Later:
    with broker.connect(TransactionsNode) as node:
        ends = node.find_offsets(dict.fromkeys(first.ends, LATEST))
        seconds = time.monotonic() - first.moment
        rates = {
            name: round((end - first.ends[name]) / seconds, 2) for name, end in ends.items() if end > first.ends[name]
        }
        if pace is None:
            return Later(rates, {}, {})
        # Only transactions that were open before the wait count, which leaves out those of a healthy application.
        held = node.find_held(first.ends)
        writers = {name: writer for name, writer in node.find_writers(held).items() if writer.offset == held[name]}
        # The lag counts up to the ends of the time of the commits, or it would include the messages of the wait.
        bounds = {name: Marks(own.starts[name], first.ends[name], stable=held.get(name)) for name in read & ends.keys()}
        return Later(rates, read_groups.read_marks(node, bounds, retention, pace), writers)


def _read_activity(
    broker: Broker,
    own: Own,
    first: First,
    places: Mapping[Pair, list[Position]],
    partitions: int,
    pace: Pace,
    watch: Wait,
) -> Activity:
    """Look closer at those of a broker's groups whose messages wait, or were deleted."""
    late = {
        pair: behind
        for pair, behind in places.items()
        if pair[0] in first.offsets and any(position.older or position.lost for position in behind)
    }
    groups = {group: own.groups[group] for group, _topic in late}
    if not groups:
        return Activity({}, {}, {})
    with broker.connect(CommitLogNode) as node:
        committing = [pair for pair in late if groups[pair[0]].protocol != SHARE]
        progress = read_groups.read_progress(node, committing, partitions, pace, broker.longest)
        waiting = read_groups.list_waiting(late, progress, pace.scale_seconds(USUAL_PAUSE))
        offsets = read_groups.watch_groups(node, groups, first.offsets, waiting, watch)
        return Activity(progress, offsets, node.find_members(groups))
