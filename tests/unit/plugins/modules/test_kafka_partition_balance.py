"""The module on the host: report, options, and each step against a cluster that records what is asked of it."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any, Optional

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.moves import Name, Stored
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError, Registration
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import (
    Metadata,
    Partition,
    Reassignment,
    TopicEntry,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._balance import collect as _balance_look
from ansible_collections.kraftops.kafka.plugins.module_utils._balance import execute as _balance_steps
from ansible_collections.kraftops.kafka.plugins.module_utils._balance import rates as _balance_rates
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.modules import kafka_partition_balance
from tests.unit.plugins.clock import Clock

Run = Callable[..., dict[str, Any]]
GIB = 1 << 30
NODES = {11: "a", 12: "b", 13: "c", 14: "a"}
NAMES = {str(node): f"broker-{node - 10}" for node in NODES}


class Cluster:
    """Four brokers, the fourth is new; stands in for MovesNode."""

    def __init__(self) -> None:
        rows = [(11, 12, 13), (12, 13, 11), (13, 11, 12)] * 4
        self.partitions: dict[Name, tuple[int, ...]] = {("orders", n): row for n, row in enumerate(rows)}
        self.isr: dict[Name, tuple[int, ...]] = {}
        self.under_way: dict[Name, Reassignment] = {}
        self.topic_values: dict[str, dict[str, Optional[str]]] = {}
        self.broker_values: dict[str, dict[str, Optional[str]]] = {}
        self.size = GIB
        self.grows = 0
        self.log: list[str] = []
        self.silent: set[str] = set()
        self.gone: set[int] = set()

    def __call__(self, endpoint: Endpoint) -> Node:
        return Node(self, str(endpoint))


class Node:
    """One connection."""

    def __init__(self, cluster: Cluster, address: str) -> None:
        self.all, self.address, self.timeout_ms = cluster, address, 1000

    def __enter__(self) -> Node:
        if self.address in self.all.silent:
            raise AdminError(f"{self.address} did not answer: refused")
        return self

    def __exit__(self, *_arguments: Any) -> None:
        """Close nothing."""

    def close(self) -> None:
        """Close nothing."""

    def quorum(self) -> None:
        """Answer."""
        self.__enter__()

    def check_current(self, _quorum: None, _committed: None) -> None:
        """Be level with the active controller."""

    def registered(self) -> dict[int, Registration]:
        return {node: Registration(node, Endpoint(f"b-{node}", 9092), rack) for node, rack in NODES.items()}

    def metadata(self) -> Metadata:
        parts = tuple(
            Partition(*name, row[0], row, self.all.isr.get(name, row)) for name, row in self.all.partitions.items()
        )
        serving = {node: one for node, one in self.registered().items() if node not in self.all.gone}
        return Metadata("x", serving, parts)

    def moving(self) -> dict[Name, Reassignment]:
        return self.all.under_way

    def topic_configs(self, topics: Iterable[str], _keys: list[str]) -> dict[str, dict[str, TopicEntry]]:
        return {
            name: {key: TopicEntry(value, True) for key, value in self.all.topic_values.get(name, {}).items()}
            for name in topics
        }

    def stored(self, _wanted: Any = None) -> list[Stored]:
        self.all.size += self.all.grows
        mine = int(self.address[2:4])
        return [
            Stored("/d", -1, -1, {name: self.all.size for name, row in self.all.partitions.items() if mine in row}, {})
        ]

    def rates(self, node_id: int) -> dict[str, Optional[str]]:
        return self.all.broker_values.get(str(node_id), {})

    def alter(self, kind: int, changes: Mapping[str, Mapping[str, Optional[str]]]) -> dict[str, str]:
        where = self.all.topic_values if kind == 2 else self.all.broker_values
        for name, values in changes.items():
            self.all.log.append(f"alter {name}")
            merged = {**where.get(name, {}), **values}
            where[name] = {key: value for key, value in merged.items() if value is not None}
        return {}

    def reassign(self, wanted: Mapping[Name, Optional[Iterable[int]]]) -> dict[Name, str]:
        self.all.log.append(f"reassign {sorted(wanted)}")
        for name, after in wanted.items():
            self.all.under_way.pop(name, None)
            if after is not None:
                self.all.partitions[name] = tuple(after)
        return {}

    def elect_preferred(self, wanted: Iterable[Partition]) -> dict[str, str]:
        self.all.log.append(f"elect {[one.name for one in wanted]}")
        return {}


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> Cluster:
    made = Cluster()
    monkeypatch.setattr(_balance_look, "MovesNode", made)
    monkeypatch.setattr(_balance_steps, "MovesNode", made)
    monkeypatch.setattr(_balance_steps, "RATE_SECONDS", 0.01)
    return made


@pytest.fixture
def balance(cluster: Cluster, run_module: Run) -> Run:
    def run(check: bool = False, **arguments: Any) -> dict[str, Any]:
        return run_module(
            kafka_partition_balance.main, {"bootstrap": ["b-11:9092"], "names": NAMES, **arguments}, check
        )

    return run


MOVE = {"topic": "orders", "number": 0, "before": [11, 12, 13], "after": [14, 12, 13], "bytes": GIB, "directories": {}}
WORK = {"moves": [MOVE]}
RATES = {"leader.replication.throttled.rate": "50000000", "follower.replication.throttled.rate": "50000000"}


def test_report(balance: Run) -> None:
    result = balance()
    assert (result["changed"], result["planned"], balance(execute=True)["changed"]) == (False, True, True)
    assert "broker-4 holds 0 % of replicas (fair share 17 %)" in result["uneven"]
    assert "the plan:" in result["lines"]
    assert {tuple(move["after"]) != tuple(move["before"]) for move in result["plan"]["moves"]} == {True}
    assert result["measures"]["planned"]["worst"]["replicas"] < result["measures"]["now"]["worst"]["replicas"]
    assert result["plan"]["bytes"] == len(result["plan"]["moves"]) * GIB


@pytest.fixture
def clock(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> Clock:
    monkeypatch.setattr(_balance_rates, "MovesNode", cluster)
    return Clock(monkeypatch, _balance_rates)


def test_traffic_is_measured_in_check_mode_despite_retention_and_a_missed_sample(
    balance: Run, cluster: Cluster, clock: Clock, monkeypatch: pytest.MonkeyPatch
) -> None:
    def stored(_node: Node, wanted: Any = None) -> list[Stored]:
        if wanted and clock.now == 4:
            raise AdminError("no answer")
        sizes = {("orders", 0): GIB + 10**6 * clock.now - (GIB if clock.now > 12 else 0), ("orders", 1): 50 * clock.now}
        return [Stored("/d", -1, -1, {name: int(sizes.get(name, 0)) for name in wanted or cluster.partitions}, {})]

    monkeypatch.setattr(Node, "stored", stored)
    result = balance(check=True, traffic_seconds=24)
    assert (result["rates"], clock.now) == ({"orders-0": 10**6, "orders-1": 50}, 24)
    assert "broker-1 receives 976.6 KiB/s from producers (fair share 244.2 KiB/s)" in result["uneven"]
    assert set(result["traffic"]) < set(result["lines"])
    assert "the partition orders-0, which receives 976.6 KiB/s, is too much for any one broker" in result["traffic"][-1]


def test_a_nearly_idle_cluster_is_watched_briefly_and_planned_by_count(
    balance: Run, cluster: Cluster, clock: Clock
) -> None:
    by_count = balance()
    result = balance(traffic_seconds=24)
    assert (result["lines"], clock.now) == (by_count["lines"], 6)
    result = balance(traffic_seconds=24, rates={"orders-0": 40_000})
    assert (result["lines"], result["plan"], clock.now) == (by_count["lines"], by_count["plan"], 6)


def test_invalid_options_of_the_traffic(balance: Run) -> None:
    assert "traffic_seconds -1: must be 0 or more" in balance(traffic_seconds=-1)["msg"]
    assert "rates: orders-0 has much, but must" in balance(rates={"orders-0": "much"})["msg"]


def test_even(balance: Run, cluster: Cluster) -> None:
    cluster.partitions = {("orders", n): (11 + n, *({11, 12, 13} - {11 + n})) for n in range(3)}
    result = balance(exclude_brokers=["broker-4"])
    assert (result["changed"], result["lines"]) == (False, ["the cluster is balanced", "nothing to do"])


def test_a_drain_and_a_replication_factor(balance: Run, cluster: Cluster) -> None:
    result = balance(drain=["broker-1"])
    assert all(11 not in move["after"] for move in result["plan"]["moves"])
    assert len(result["plan"]["moves"]) == 12
    assert balance(drain=["13"], topics=[{"name": "orders", "replication_factor": 4}])["impossible"] == [
        "orders-0, orders-1, orders-10, orders-11, orders-2 and 7 more: cannot get the requested replication factor: too few brokers"
    ]


def test_begin_sets_throttles_before_it_moves(balance: Run, cluster: Cluster) -> None:
    result = balance(step="begin", work=WORK)
    assert (result["refused"], result["problems"]) == ("", [])
    # The brokers are changed in parallel.
    assert sorted(cluster.log[:4]) == [f"alter {n}" for n in (11, 12, 13, 14)]
    assert cluster.log[4:] == ["alter orders", "reassign [('orders', 0)]", "elect []"]
    assert cluster.broker_values["14"] == RATES
    assert cluster.topic_values["orders"] == {
        "leader.replication.throttled.replicas": "0:11,0:12,0:13",
        "follower.replication.throttled.replicas": "0:14",
    }
    told = balance(step="watch", work=WORK, wait=0)
    assert (told["left"], told["copied"], told["behind"]) == (0, GIB, [])
    assert "nothing is being moved, so these leftover throttles" in balance()["leftovers"][-1]
    assert balance(step="finish")["problems"] == []
    assert set(map(str, (*cluster.broker_values.values(), *cluster.topic_values.values()))) == {"{}"}
    assert balance()["leftovers"] == []


def test_reorders_and_elections_copy_nothing(balance: Run, cluster: Cluster) -> None:
    work = {"moves": [{**MOVE, "after": [13, 12, 11]}], "elections": [["orders", 3]]}
    assert balance(step="begin", work=work)["problems"] == []
    assert cluster.log == ["reassign [('orders', 0)]", "elect ['orders-0', 'orders-3']"]


def test_what_is_under_way(balance: Run, cluster: Cluster) -> None:
    cluster.under_way = {("orders", 0): Reassignment((14, 11, 12, 13), (14,), (11,))}
    cluster.partitions["orders", 0] = (14, 11, 12, 13)
    result = balance()
    assert result["leftovers"][0] == "orders-0 is being moved to broker-4"
    assert result["under_way"]["moves"] == [MOVE]
    told = balance(step="watch", work=WORK, wait=0)
    assert (told["left"], told["copied"]) == (1, GIB)
    done = balance(step="cancel", work=WORK)
    assert (done["problems"], done["back"]) == ([], 1)
    assert cluster.log == ["reassign [('orders', 0)]"]
    assert balance(step="cancel")["back"] == 0


def test_refused_while_others_are_not_in_sync(balance: Run, cluster: Cluster) -> None:
    cluster.isr["orders", 5] = (13, 11)
    assert balance(step="begin", work=WORK)["refused"] == "1 partitions are not in sync: orders-5"
    assert balance(step="watch", work=WORK, wait=0)["behind"] == ["orders-5"]
    assert balance(step="watch", work=WORK, wait=0, drain=["broker-2"])["behind"] == []


def test_brokers_of_the_batch_that_go_away(balance: Run, cluster: Cluster) -> None:
    assert balance(step="watch", work=WORK, wait=0)["away"] == []
    cluster.gone = {11, 14}
    assert balance(step="watch", work=WORK, wait=0)["away"] == ["broker-1", "broker-4"]
    assert balance(step="watch", work=WORK, wait=0, drain=["broker-1"])["away"] == ["broker-4"]


def test_refused_when_the_cluster_has_changed(balance: Run, cluster: Cluster) -> None:
    cluster.partitions["orders", 0] = (12, 11, 13)
    told = balance(step="begin", work=WORK)["refused"]
    assert told == "orders-0: changed since the plan was made; run the playbook again"
    assert balance(step="begin", work={**WORK, "adopted": True})["refused"] == ""


def test_refused_with_a_throttle_that_would_never_end(balance: Run, cluster: Cluster) -> None:
    cluster.grows = 1 << 20
    told = balance(step="begin", work=WORK, throttle="1kB")["refused"]
    assert told.startswith("the moves would never finish with a throttle of 1000 bytes/s: ")
    assert told.endswith("Raise kafka_balance_throttle to at least twice that, or exclude the topic")
    assert cluster.log == []


def test_a_broker_without_an_answer(balance: Run, cluster: Cluster) -> None:
    cluster.silent = {"b-14:9092"}
    result = balance()
    assert result["lines"][0] == ("broker-4 did not report its disks and is skipped: b-14:9092 did not answer: refused")
    assert result["plan"]["moves"] == []
    told = balance(step="begin", work=WORK)
    assert told["problems"] == ["cannot set the throttle: broker-4: b-14:9092 did not answer: refused"]
    assert "reassign [('orders', 0)]" not in cluster.log


@pytest.mark.parametrize(
    ("text", "expected"),
    [("50MB", 50_000_000), ("1.5 MiB", 1_572_864), ("1000", 1000), ("2g", 2_000_000_000), ("10kB/s", 10_000)],
)
def test_rates(text: str, expected: int) -> None:
    assert kafka_partition_balance.read_throttle(text) == expected


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ({"throttle": "fast"}, "throttle fast: must be bytes per second, such as 50MB or 50000000"),
        ({"throttle": "0"}, "throttle 0: must be bytes per second, such as 50MB or 50000000"),
        (
            {"drain": ["broker-9"]},
            "kafka_balance_drain: unknown broker: broker-9. Brokers of this cluster: broker-1, broker-2, broker-3, broker-4",
        ),
        ({"tolerance": 101}, "tolerance 101: must be a percentage between 0 and 100"),
    ],
)
def test_input_that_is_not_understood(balance: Run, arguments: dict[str, Any], message: str) -> None:
    assert balance(**arguments)["msg"] == message


def test_fewer_replicas_than_min_insync_replicas_are_refused(balance, cluster):
    cluster.topic_values["orders"] = {"min.insync.replicas": "2"}
    (why,) = balance(topics=[{"name": "orders", "replication_factor": 1}])["impossible"]
    assert "1 replica would be too few for min.insync.replicas 2" in why
    assert "too few" in balance(step="begin", work={"moves": [{**MOVE, "after": [11]}]})["msg"]
    assert cluster.log == []


def test_a_lower_replication_factor_keeps_the_replicas_in_sync(balance, cluster):
    cluster.partitions, cluster.isr = {("orders", 0): (11, 12, 13)}, {("orders", 0): (13,)}
    result = balance(topics=[{"name": "orders", "replication_factor": 1}])
    assert ([move["after"] for move in result["plan"]["moves"]], result["impossible"]) == ([[13]], [])


def test_an_interrupted_change_of_the_replication_factor_is_finished(balance, cluster):
    cluster.partitions = {("orders", 0): (11, 12), ("orders", 1): (12, 13, 11)}
    moves = balance(topics=[{"name": "orders", "replication_factor": 3}])["plan"]["moves"]
    assert [len(move["after"]) for move in moves if move["number"] == 0] == [3]


def test_each_refusal_has_a_next_step(balance, cluster):
    def said(**arguments):
        return " ".join(step["text"] for step in balance(**arguments).get("next_steps", ()))

    assert said() == ""
    assert said(drain=["13", "14"]).startswith("Add a broker")
    assert "lower replication_factor" in said(topics=[{"name": "orders", "replication_factor": 5}])
    assert said(drain=["nobody"]).startswith("Correct")
    assert said(step="begin", work={"moves": [{**MOVE, "before": [11]}]}).startswith("Make a new plan")
    cluster.grows = GIB
    assert said(step="begin", work=WORK).startswith("Raise kafka_balance_throttle")
    cluster.isr["orders", 5] = (13,)
    assert said(step="begin", work=WORK).startswith("To find out")


def test_only_older_brokers_with_a_cancelled_disk_move_need_a_restart(balance, monkeypatch):
    """Brokers 1 and 2 move a replica, and only broker 1 has been upgraded to 4.2."""
    stored = Node.stored
    coming = Stored("/e", -1, -1, {}, {("orders", 0): 1})
    monkeypatch.setattr(Node, "stored", lambda node: stored(node) + [coming] * (node.address < "b-13"))
    monkeypatch.setattr(Node, "choose_directories", lambda _node, _paths: {}, raising=False)
    levels = {"b-11:9092": 29}
    monkeypatch.setattr(
        Node, "supported_features", lambda node: {"metadata.version": levels.get(node.address, 27)}, raising=False
    )
    assert balance(step="cancel")["paused"] == ["broker-2"]
