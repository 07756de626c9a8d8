"""Keeping topics as declared: what is asked, done and told; nothing is done after a single no."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from contextlib import nullcontext
from types import SimpleNamespace
from typing import Any, Optional

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.moves import Stored
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError, Registration
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.resources import NewTopic
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import Metadata, Partition, TopicEntry
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._topics import apply as _topic_changes
from ansible_collections.kraftops.kafka.plugins.module_utils._topics import readiness
from ansible_collections.kraftops.kafka.plugins.modules import kafka_topics
from tests.unit.plugins.clock import Clock

Run = Callable[..., dict[str, Any]]
BROKERS = (11, 12, 13)
DEFAULTS = {"retention.ms": "604800000", "cleanup.policy": "delete", "min.insync.replicas": "2", "segment.ms": "5"}


class Cluster:
    """Three brokers; stands in for the connections to them."""

    def __init__(self) -> None:
        self.topics: dict[str, int] = {"orders": 2}
        self.own: dict[str, dict[str, str]] = {"orders": {"retention.ms": "604800000"}}
        self.refused: dict[str, str] = {}
        self.log: list[str] = []
        self.requests = 0
        self.leaderless = False
        self.fenced = set()
        self.has_log = self.is_in_sync = lambda _broker, _number: True

    def __call__(self, endpoint: Endpoint) -> Cluster:
        self.address = str(endpoint)
        return self

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, *_arguments: Any) -> None:
        """Close nothing."""

    def close(self) -> None:
        """Close nothing."""

    def quorum(self) -> None:
        if self.address.startswith("dead"):
            raise AdminError(f"{self.address} did not answer: refused")

    def check_current(self, _quorum: None, _committed: None) -> None:
        """Be level with the active controller."""

    def metadata(self) -> Metadata:
        self.requests += 1
        leader = -1 if self.leaderless else 11
        parts = tuple(
            Partition(name, n, leader, BROKERS, tuple(node for node in BROKERS if self.is_in_sync(node, n)))
            for name, several in self.topics.items()
            for n in range(several)
        )
        unfenced = [node for node in BROKERS if node not in self.fenced]
        return Metadata("x", {node: Registration(node, Endpoint(f"b-{node}", 9092), None) for node in unfenced}, parts)

    def reassignments(self):
        return {}

    def connect(self, endpoint):
        broker = int(endpoint.host.removeprefix("b-"))

        def log_ends(partitions):
            return {partition.name: 0 for partition in partitions if self.has_log(broker, partition.number)}

        return nullcontext(SimpleNamespace(log_ends=log_ends))

    def topic_configs(self, topics: Iterable[str]) -> dict[str, dict[str, TopicEntry]]:
        self.requests += 1
        return {
            name: {
                key: TopicEntry(self.own[name].get(key, value), key in self.own[name])
                for key, value in {**DEFAULTS, **self.own[name]}.items()
            }
            for name in topics
        }

    def stored(self, _wanted: Any = None) -> list[Stored]:
        return [Stored("/d", -1, -1, {("orders", 0): 1 << 20, ("orders", 1): 2 << 20}, {})]

    def _do(self, what: str, names: Iterable[str], validate_only: bool) -> dict[str, str]:
        several = sorted(names)
        if several and not validate_only:
            self.log.append(f"{what} {','.join(several)}")
        return {name: self.refused[name] for name in several if name in self.refused}

    def create(self, topics: Iterable[NewTopic], validate_only: bool = False) -> dict[str, str]:
        wanted = {one.name: one for one in topics}
        if not validate_only:
            self.topics.update({name: one.partitions for name, one in wanted.items()})
            self.own.update({name: dict(one.configs) for name, one in wanted.items()})
        return self._do("create", wanted, validate_only)

    def grow(self, counts: Mapping[str, int], validate_only: bool = False) -> dict[str, str]:
        if not validate_only:
            self.topics.update(counts)
        return self._do("grow", counts, validate_only)

    def alter(
        self, _kind: int, changes: Mapping[str, Mapping[str, Optional[str]]], validate_only: bool = False
    ) -> dict[str, str]:
        for name, values in changes.items() if not validate_only else ():
            merged = {**self.own[name], **values}
            self.own[name] = {key: value for key, value in merged.items() if value is not None}
        return self._do("alter", changes, validate_only)

    def delete(self, topics: Iterable[str]) -> dict[str, str]:
        names = list(topics)
        for name in names:
            self.topics.pop(name)
        return self._do("delete", names, False)


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> Cluster:
    made = Cluster()
    monkeypatch.setattr(kafka_topics, "ResourcesNode", made)
    monkeypatch.setattr(_topic_changes, "MovesNode", made)
    monkeypatch.setattr(readiness, "BrokerNode", made.connect)
    monkeypatch.setattr(readiness, "POLL_SECONDS", 0.01)
    values = {"default.replication.factor": "3", "num.partitions": "1", "min.insync.replicas": "2"}
    monkeypatch.setattr(
        _topic_changes, "live_configs", lambda *_some: {key: {"value": value} for key, value in values.items()}
    )
    return made


@pytest.fixture
def topics(cluster: Cluster, run_module: Run) -> Run:
    def run(*given: dict[str, Any], check: bool = False, **arguments: Any) -> dict[str, Any]:
        return run_module(
            kafka_topics.main, {"bootstrap": ["b-11:9092"], "topics": list(given), "timeout": 0, **arguments}, check
        )

    return run


NEW = {"name": "new", "partitions": 3, "config": {"compression.type": "zstd"}}
CHANGED = {"name": "orders", "partitions": 4, "config": {"segment.ms": 9, "retention.ms": 604800000}}


def test_everything_and_then_nothing(topics: Run, cluster: Cluster) -> None:
    result = topics(NEW, CHANGED)
    assert cluster.log == ["create new", "grow orders", "alter orders"]
    assert (result["changed"], result["created"], result["deleted"]) == (True, ["new"], [])
    assert result["grown"] == {"orders": {"from": 2, "to": 4}}
    assert result["configured"] == {"orders": {"segment.ms": {"from": None, "to": "9"}}}
    assert result["diff"]["before"] == "orders: partitions=2\n"
    assert result["diff"]["after"] == (
        "new: partitions=3\nnew: replication_factor=default\nnew: compression.type=zstd\n"
        "orders: partitions=4\norders: segment.ms=9\n"
    )
    again = topics(NEW, CHANGED)
    assert (again["changed"], again["lines"]) == (False, [])


def test_only_missing_topics_are_created_on_request(topics, cluster):
    cluster.topics["old"], cluster.own["old"] = 1, {}
    shorter = {"name": "orders", "partitions": 4, "config": {"retention.ms": 1000}}
    result = topics(NEW, shorter, {"name": "old", "state": "absent"}, create_only=True)
    assert (cluster.log, result["created"], result["deleted"]) == (["create new"], ["new"], [])
    assert result["lines"] == [
        f"topic {name} differs from kafka_topics and was left unchanged; run kraftops.kafka.topics"
        for name in ("old", "orders")
    ]


def test_check_mode_changes_nothing(topics: Run, cluster: Cluster) -> None:
    result = topics(NEW, CHANGED, check=True)
    assert result["changed"] is True
    assert cluster.log == []


def test_two_requests_when_nothing_changes(topics: Run, cluster: Cluster) -> None:
    assert topics({"name": "orders"})["lines"] == [
        "orders: set but not declared, left unchanged: retention.ms=604800000",
        "To remove such a config, declare it as null and run kraftops.kafka.topics",
    ]
    assert cluster.requests == 2


def test_all_problems_at_once_and_nothing_done(topics: Run, cluster: Cluster) -> None:
    cluster.refused = {"odd": "Unknown topic config name: no.such"}
    result = topics(
        {"name": "odd", "config": {"no.such": 1}},
        {"name": "orders", "partitions": 1, "config": {"retention.ms": 1000}},
        NEW,
    )
    assert [problem.split(":")[0] for problem in result["problems"]] == ["orders", "orders", "odd"]
    assert "the topic holds 3 MiB" in result["problems"][1]
    assert result["problems"][2] == "odd: refused by Kafka: Unknown topic config name: no.such"
    assert result["msg"].startswith("nothing was changed, 3 problem(s): orders: has 2 partitions but 1 are declared")
    assert cluster.log == []


def test_deletion(topics: Run, cluster: Cluster) -> None:
    gone = {"name": "orders", "state": "absent"}
    assert "would be deleted with 3 MiB of messages" in topics(gone)["msg"]
    result = topics(gone, allow_delete=True)
    assert (result["deleted"], cluster.log) == (["orders"], ["delete orders"])
    assert result["lines"] == ["orders: deleted with 3 MiB of messages"]
    assert topics(gone, allow_delete=True)["changed"] is False


def test_confirmed(topics: Run, cluster: Cluster) -> None:
    result = topics({"name": "orders", "config": {"retention.ms": 1000}}, confirm_data_loss=["orders"])
    assert result["configured"] == {"orders": {"retention.ms": {"from": "604800000", "to": "1000"}}}
    assert cluster.own["orders"]["retention.ms"] == "1000"


def test_another_replication_factor_is_told(topics: Run) -> None:
    result = topics(
        {"name": "orders", "replication_factor": 1, "config": {"min.insync.replicas": 1}}, confirm_data_loss=["orders"]
    )
    assert result["factors"] == {"orders": {"from": 3, "to": 1}}
    assert "orders: has 3 replicas but 1 are declared; run kraftops.kafka.balance to plan the change" in result["lines"]


def test_a_late_no(topics: Run, cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cluster, "delete", lambda _topics: {"orders": "not now"})
    result = topics({"name": "orders", "state": "absent"}, allow_delete=True)
    assert result["msg"] == "orders was not deleted: not now"


def test_no_leaders(topics: Run, cluster: Cluster) -> None:
    cluster.leaderless = True
    assert topics(NEW)["msg"] == "new has partitions without a leader after 0 s"


def test_the_module_waits_for_slow_logs_and_then_for_the_isr(topics, cluster, monkeypatch):
    """Broker 13 creates a log every 20 s, is dropped from the ISRs meanwhile, and rejoins one every 20 s."""
    clock = Clock(monkeypatch)
    cluster.has_log = lambda broker, number: broker != 13 or clock.now >= 20 * (number + 1)
    cluster.is_in_sync = lambda broker, number: broker != 13 or not 30 <= clock.now < 60 + 20 * (number + 1)
    result = topics({"name": "orders", "config": {"retention.ms": 604800000}}, NEW, timeout=30)
    assert (result["created"], result["lines"], clock.now) == (["new"], [], 120)


def refuse_connection(broker, _number):
    if broker == 13:
        raise AdminError("b-13:9092 did not answer: refused")
    return True


@pytest.mark.parametrize(
    ("what", "answer"),
    [
        ("has_log", lambda broker, _number: broker != 13),
        ("has_log", refuse_connection),
        ("is_in_sync", lambda broker, _number: broker != 13),
    ],
)
def test_a_broker_that_stalls_is_named_and_does_not_fail_the_run(topics, cluster, monkeypatch, what, answer):
    clock = Clock(monkeypatch)
    setattr(cluster, what, answer)
    result = topics(NEW, CHANGED, timeout=30)
    assert (result.get("failed"), clock.now) == (None, 30)
    assert result["summary"][-1] == (
        "the new partitions of new, orders may reject writes, because their replicas on broker 13 are not ready after "
        "30 s without progress. Run kraftops.kafka.doctor"
    )


def test_fenced_brokers_and_old_partitions_are_not_waited_for(topics, cluster, monkeypatch):
    clock = Clock(monkeypatch)
    cluster.fenced = {13}
    cluster.has_log = cluster.is_in_sync = lambda broker, number: broker == 11 or (broker == 12 and number >= 2)
    result = topics(CHANGED, timeout=30)
    assert (list(result["grown"]), clock.now) == (["orders"], 0)


def test_a_lost_connection_during_the_wait_keeps_the_result(topics, cluster, monkeypatch):
    def lose_connection(_broker, _number):
        monkeypatch.setattr(cluster, "is_in_sync", refuse_connection)
        return True

    cluster.has_log = lose_connection
    result = topics(NEW)
    assert (result.get("failed"), result["created"]) == (None, ["new"])
    assert result["lines"][0].startswith("it is unknown whether the new partitions accept writes yet: b-13:9092")


def test_nobody_answers(topics: Run) -> None:
    result = topics(NEW, bootstrap=["dead-1:1", "dead-2:1"])
    assert result["msg"] == "no broker answered: dead-1:1 did not answer: refused; dead-2:1 did not answer: refused"
    assert topics({"name": "orders"}, bootstrap=["dead-1:1", "b-12:9092"])["changed"] is False


def test_a_value_that_is_none(topics: Run) -> None:
    result = topics({"name": "new", "config": {"x": {"a": 1}}})
    assert result["msg"] == "new, x: must be a string, number, boolean or list"


def test_many_undeclared_are_counted(topics: Run, cluster: Cluster) -> None:
    names = [f"t{n:02}" for n in range(12)]
    cluster.topics.update(dict.fromkeys(names, 1))
    cluster.own.update({name: {"segment.ms": "1"} for name in names})
    cluster.own["t03"]["segment.ms"] = "2"
    result = topics(*({"name": name} for name in names))
    assert result["summary"][0].endswith("segment.ms=1 (and 11 more of this kind: t01, t02, t03, t04, t05, ...)")
    assert result["summary"][1:3] == result["lines"][12:]


@pytest.fixture
def many(cluster):
    """Return the names of 1,000 empty topics, which all sort before the topic that has messages."""
    names = [f"app-{number:03}" for number in range(1000)]
    cluster.topics.update(dict.fromkeys(names, 1))
    cluster.own.update({name: {} for name in names})
    return names


def test_one_deletion_stands_out_among_many_changes(topics, many):
    declared = [*({"name": name, "partitions": 2} for name in many), {"name": "orders", "state": "absent"}]
    waiting = topics(*declared, create_only=True)["summary"]
    assert waiting[0].startswith("topic orders differs")
    result = topics(*declared, allow_delete=True, check=True)
    grown, deleted, hint = result["summary"]
    assert ("999 more" in grown, deleted, "--diff" in hint) == (True, "orders: deleted with 3 MiB of messages", True)
    assert len(result["lines"]) == 1001
    assert topics(*declared, allow_delete=True, _ansible_diff=True)["summary"] == result["lines"]


def test_many_deletions_begin_with_the_largest(topics, many):
    declared = [{"name": name, "state": "absent"} for name in (*many, "orders")]
    refused = topics(*declared)
    assert refused["msg"].startswith("nothing was changed, 1001 problem(s): orders: would be deleted with 3 MiB")
    assert (len(refused["msg"]) < 400, len(refused["problems"])) == (True, 1001)
    assert topics(*declared, _ansible_diff=True)["msg"].count("would be deleted") == 1001
    confirmed = refused["next_steps"][0]["variables"]["kafka_topics_allow_delete"].split(",")
    done = topics(*declared, confirm_delete=confirmed)
    assert done["summary"][0].startswith("orders: deleted with 3 MiB of messages (and 1000 more")


def test_a_shorter_retention_is_not_hidden_among_longer_ones(topics, many):
    limits = {**dict.fromkeys(many, 86400000), "app-500": 1000}
    message = topics(*({"name": name, "config": {"retention.ms": limit}} for name, limit in limits.items()))["msg"]
    assert ("998 more" in message, "app-500: retention.ms=1000:" in message) == (True, True)


@pytest.mark.parametrize("create_only", [False, True])
@pytest.mark.parametrize(
    "name", ["__consumer_offsets", "__transaction_state", "__share_group_state", "__remote_log_metadata"]
)
def test_kafkas_own_topics_are_never_created(topics, cluster, name, create_only):
    result = topics({"name": name, "replication_factor": 3}, {"name": "__heartbeat"}, create_only=create_only)
    assert cluster.log == ["create __heartbeat"]
    assert result["lines"][0].startswith(f"{name}: not created")


def test_one_command_confirms_all_that_is_refused(topics, cluster):
    cluster.topics["__consumer_offsets"], cluster.own["__consumer_offsets"] = 50, {}
    given = ({"name": "orders", "state": "absent"}, {"name": "__consumer_offsets", "partitions": 60})
    (step,) = topics(*given, cluster="shop")["next_steps"]
    assert (step["playbook"], cluster.log) == ("again", [])
    assert step["variables"] == {
        "kafka_confirm_data_loss": "shop:__consumer_offsets",
        "kafka_topics_allow_delete": "shop:orders",
    }
    (step,) = topics(*given, {"name": "no good"})["next_steps"]
    assert (step["text"].startswith("Correct kafka_topics"), step["variables"]) == (True, {})
    assert topics(*given, confirm_delete=["orders"], confirm_data_loss=["__consumer_offsets"])["changed"] is True


def test_a_cluster_that_does_not_answer_leads_to_the_doctor(topics):
    assert [step["playbook"] for step in topics(NEW, bootstrap=["dead:9092"])["next_steps"]] == ["doctor"]


@pytest.mark.parametrize("create_only", [False, True])
def test_a_config_and_a_topic_that_are_taken_out_stay_until_the_advice_is_followed(topics, cluster, create_only):
    topics({"name": "new", "partitions": 1, "config": {"segment.ms": 1000}})
    result = topics({"name": "new"}, create_only=create_only)
    config, advice, topic = result["lines"]
    assert (result["changed"], config) == (False, "new: set but not declared, left unchanged: segment.ms=1000")
    assert "declare it as null" in advice
    assert "stay with their messages: orders. To delete such a topic, declare it with state: absent" in topic
    gone = ({"name": "new", "config": {"segment.ms": None}}, {"name": "orders", "state": "absent"})
    result = topics(*gone, confirm_delete=["orders"])
    assert (result["configured"], result["deleted"]) == (
        {"new": {"segment.ms": {"from": "1000", "to": None}}},
        ["orders"],
    )


def test_a_thousand_topics_take_few_lines(topics, cluster):
    names = [f"t{number}" for number in range(1000)]
    cluster.topics.update(dict.fromkeys([*names, "__consumer_offsets"], 1))
    cluster.own.update({name: {"segment.ms": "1"} for name in names})
    [line] = topics()["lines"]
    assert "and 991 more" in line
    assert len(topics(*({"name": name, "partitions": 2} for name in names), create_only=True)["summary"]) < 25


@pytest.mark.parametrize("key", ["retention.ms", "min.compaction.lag.ms", "delete.retention.ms"])
def test_removing_a_config_that_keeps_messages_needs_a_confirmation(topics, cluster, key):
    cluster.own["orders"] = {key: "31536000000"}
    removed = {"name": "orders", "config": {key: None}}
    assert "kafka_confirm_data_loss=orders" in topics(removed)["msg"]
    assert topics(removed, confirm_data_loss=["orders"])["changed"]
