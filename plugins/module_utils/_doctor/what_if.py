# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Work out what the loss of some nodes would do to a cluster, by the rules of Kafka's controller."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from typing import Literal, TypedDict

from .._admin.commit_log import OFFSETS_TOPIC, find_group_partition
from .._admin.topics import Partition
from .._model.model import Node
from .case_state import State

Fate = Literal["offline", "under_min_isr", "unclean"]
OFFLINE: Fate = "offline"
UNDER_MINIMUM: Fate = "under_min_isr"
UNCLEAN: Fate = "unclean"


class QuorumForecast(TypedDict):
    """The quorum after a loss; `left` counts the voters that are caught up."""

    voters: int
    left: int
    survives: bool
    election: bool


class LoadForecast(TypedDict):
    """What a remaining broker leads. Each list has the figure before and after the loss."""

    broker: str
    leaders: list[int]
    bytes: list[int]
    messages_per_second: list[float]


class LossForecast(TypedDict):
    """What the loss of some racks and hosts would do; `topics` counts the partitions of each fate by topic."""

    racks: list[str]
    hosts: list[str]
    hurts: bool
    quorum: QuorumForecast
    offline: list[str]
    under_min_isr: list[str]
    unclean: list[str]
    topics: dict[str, dict[str, int]]
    groups: dict[str, list[str]]
    load: list[LoadForecast]


class Forecast:
    """Answers many questions about one state; each looks only at the partitions of the lost brokers."""

    def __init__(self, state: State, nodes: Iterable[Node]) -> None:
        """Index partitions by broker, and groups by what they need."""
        self.state, self.names = state, {node.node_id: node.name for node in nodes}
        self.held: dict[int, list[Partition]] = {}
        for partition in state.partitions:
            for replica in partition.isr:
                self.held.setdefault(replica, []).append(partition)
        self.readers: dict[str, set[str]] = {}
        for reading in state.readings:
            self.readers.setdefault(reading.topic, set()).add(reading.group)
        count = sum(partition.topic == OFFSETS_TOPIC for partition in state.partitions)
        self.coordinated: dict[str, set[str]] = {}
        for group in state.groups if count else ():
            self.coordinated.setdefault(f"{OFFSETS_TOPIC}-{find_group_partition(group, count)}", set()).add(group)
        self.load = {measure: Counter[int]() for measure in ("leaders", "bytes", "messages")}
        for partition in state.partitions:
            self._add_load(self.load, partition, partition.leader)

    def _add_load(self, load: Mapping[str, Counter[int]], partition: Partition, broker: int) -> None:
        load["leaders"][broker] += 1
        load["bytes"][broker] += self.state.sizes.get(partition.name, 0)
        load["messages"][broker] += round(1000 * self.state.rates.get(partition.name, 0))

    def predict_loss(self, lost: Collection[int], racks: list[str]) -> LossForecast:
        """Return what would change if these nodes died now. Partitions that are already as bad are not listed."""
        quorum, left = self._predict_quorum(lost), self.state.serving - set(lost)
        hurt: dict[str, list[Partition]] = {OFFLINE: [], UNDER_MINIMUM: [], UNCLEAN: []}
        load = {measure: Counter(counts) for measure, counts in self.load.items()}
        touched: set[Partition] = set()
        for node_id in lost:
            touched.update(partition for partition in self.held.get(node_id, ()) if partition.leader >= 0)
        for partition in sorted(touched):
            leader, fate = self._predict_partition(partition, left, quorum["survives"])
            if fate:
                hurt[fate].append(partition)
            if leader not in (partition.leader, -1):
                self._add_load(load, partition, leader)
        stopped = [*hurt[OFFLINE], *hurt[UNDER_MINIMUM]]
        cut_off = _collect(self.readers, {partition.topic for partition in hurt[OFFLINE]})
        starved = _collect(self.readers, {partition.topic for partition in hurt[UNDER_MINIMUM]})
        return {
            "racks": racks,
            "hosts": [self.names[node_id] for node_id in sorted(lost)],
            "hurts": not quorum["survives"] or any(hurt.values()),
            "quorum": quorum,
            "offline": [partition.name for partition in hurt[OFFLINE]],
            "under_min_isr": [partition.name for partition in hurt[UNDER_MINIMUM]],
            "unclean": [partition.name for partition in hurt[UNCLEAN]],
            "topics": {
                fate: dict(Counter(partition.topic for partition in partitions)) for fate, partitions in hurt.items()
            },
            "groups": {
                "cannot_read": cut_off,
                "get_nothing_new": sorted(set(starved) - set(cut_off)),
                "cannot_commit": _collect(self.coordinated, {partition.name for partition in stopped}),
            },
            "load": [self._describe_load(node_id, load) for node_id in sorted(left)],
        }

    def _predict_quorum(self, lost: Collection[int]) -> QuorumForecast:
        quorum = self.state.quorum
        if not quorum:
            return {"voters": 0, "left": 0, "survives": False, "election": False}
        left = sum(voter["caught_up"] and voter["node_id"] not in lost for voter in quorum["voters"])
        voters = len(quorum["voters"])
        return {"voters": voters, "left": left, "survives": 2 * left > voters, "election": quorum["leader_id"] in lost}

    def _predict_partition(self, partition: Partition, left: Collection[int], has_quorum: bool) -> tuple[int, str]:
        """Return a partition's next leader, and what happens to it; empty if clients can go on."""
        in_sync = [replica for replica in partition.replicas if replica in partition.isr and replica in left]
        leader = partition.leader if partition.leader in left else next(iter(in_sync), -1)
        if not has_quorum:
            # Kafka cannot elect a leader or shrink an ISR, so writes wait for the dead replica forever.
            return (leader, UNDER_MINIMUM) if leader == partition.leader else (-1, OFFLINE)
        if leader < 0:
            spare = [replica for replica in partition.replicas if replica in left]
            return (spare[0], UNCLEAN) if spare and partition.topic in self.state.unclean else (-1, OFFLINE)
        return leader, UNDER_MINIMUM if len(in_sync) < self.state.find_minimum(partition) <= len(partition.isr) else ""

    def _describe_load(self, node_id: int, after: Mapping[str, Counter[int]]) -> LoadForecast:
        pairs = {measure: [self.load[measure][node_id], after[measure][node_id]] for measure in after}
        rates = [count / 1000 for count in pairs["messages"]]
        return {
            "broker": self.names.get(node_id, f"node {node_id}"),
            "leaders": pairs["leaders"],
            "bytes": pairs["bytes"],
            "messages_per_second": rates,
        }


def _collect(groups: Mapping[str, set[str]], keys: Iterable[str]) -> list[str]:
    names: set[str] = set()
    for key in keys:
        names.update(groups.get(key, ()))
    return sorted(names)


def answer_cluster(
    state: State, nodes: list[Node], hosts: Collection[str], racks: Collection[str]
) -> list[LossForecast]:
    """Return the answer for some hosts and racks together; without any, one for every rack and every host."""
    forecast = Forecast(state, nodes)
    questions = [(sorted(racks), sorted(hosts))]
    if not hosts and not racks:
        questions = [([rack], []) for rack in sorted({node.rack for node in nodes if node.rack})]
        questions += [([], [node.name]) for node in nodes]
    answers = []
    for lost_racks, lost_hosts in questions:
        lost = {node.node_id for node in nodes if node.rack in lost_racks or node.name in lost_hosts}
        answers.append(forecast.predict_loss(lost, lost_racks))
    return answers
