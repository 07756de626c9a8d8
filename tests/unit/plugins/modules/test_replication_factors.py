"""The factors of Kafka's own topics and of the canary's: as the plan reads them, and as balance.yml and site.yml raise them."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import Reassignment, TopicEntry
from ansible_collections.kraftops.kafka.plugins.module_utils._balance import collect, execute
from ansible_collections.kraftops.kafka.plugins.module_utils._base.canary import TOPIC as CANARY
from ansible_collections.kraftops.kafka.plugins.modules import kafka_partition_balance
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_canary, kafka_replication_info
from tests.unit.plugins.modules.test_kafka_partition_balance import NAMES, Cluster, Node

OFFSETS = "__consumer_offsets"


class TopicsNode(Node):
    """Also has minimums and partitions without a leader, and changes topics by Kafka's rule for new partitions."""

    def metadata(self):
        found = super().metadata()
        parts = (item._replace(leader=-1) if self.all.gone >= set(item.replicas) else item for item in found.partitions)
        return found._replace(partitions=tuple(parts))

    def topic_configs(self, topics, keys):
        found = super().topic_configs(topics, keys)
        return {
            name: {"min.insync.replicas": TopicEntry(self.all.minimum, False), **own} for name, own in found.items()
        }

    def create(self, topics):
        assert self.all.rows(CANARY) == []
        self.all.put(CANARY, *topics[0].replicas)
        return {}

    def grow(self, _counts, replicas):
        rows = [*self.all.rows(CANARY), *replicas[CANARY]]
        if len(rows[0]) != len(rows[-1]):
            return {CANARY: "INVALID_REPLICA_ASSIGNMENT"}
        self.all.put(CANARY, *rows)
        return {}

    def delete(self, topics):
        self.all.partitions = {name: row for name, row in self.all.partitions.items() if name[0] not in topics}
        return {}


class Topics(Cluster):
    minimum = "1"

    def __call__(self, endpoint):
        return TopicsNode(self, str(endpoint))

    def put(self, topic, *rows):
        self.partitions.update({(topic, number): tuple(row) for number, row in enumerate(rows)})

    def rows(self, topic):
        return [row for (name, _number), row in sorted(self.partitions.items()) if name == topic]

    def counts(self, topic):
        return [len(row) for row in self.rows(topic)]


@pytest.fixture
def cluster(monkeypatch):
    made = Topics()
    made.partitions = {}
    for module in (collect, execute, kafka_replication_info):
        monkeypatch.setattr(module, "MovesNode", made)
    monkeypatch.setattr(kafka_canary, "CanaryNode", made)
    monkeypatch.setattr(execute, "RATE_SECONDS", 0.01)
    return made


@pytest.fixture
def run(cluster, run_module):
    return lambda module, check=False, **given: run_module(module.main, {"bootstrap": ["b-11:9092"], **given}, check)


@pytest.fixture
def balance(run):
    def carry_out(**given):
        report = run(kafka_partition_balance, names=NAMES, **given)
        assert report["impossible"] == []
        begun = run(
            kafka_partition_balance, names=NAMES, step="begin", work={"moves": report["plan"]["moves"]}, **given
        )
        assert (begun["refused"], begun["problems"]) == ("", [])
        return "\n".join(report["lines"])

    return carry_out


def test_balance_clears_what_a_higher_minimum_would_weaken(cluster, run, balance):
    for topic in (OFFSETS, "__transaction_state", "__connect_offsets", "two", CANARY):
        cluster.put(topic, (11, 12), (12, 13), (13, 11), (14, 12))
    assert len(run(kafka_replication_info, replicas=2)["topics"]) == 5
    said = balance(replication_factor=3, topics=[{"name": "two", "replication_factor": 3}])
    assert f"{OFFSETS} has 2 replicas, and kafka_replication_factor is 3; the plan adds the missing ones" in said
    assert "acks=all" not in said
    assert run(kafka_replication_info, replicas=2)["topics"] == {}
    assert [row[0] for row in cluster.rows(CANARY)] == [11, 12, 13, 14]
    assert run(kafka_canary, replication_factor=2)["changed"] is False


def test_it_lowers_nothing_and_raises_no_other_topic(cluster, balance):
    cluster.put(OFFSETS, (11, 12, 13, 14), (12,))
    cluster.put("__share_group_state", (11, 12))
    cluster.put("__heartbeat", (13,))
    balance()
    assert cluster.counts(OFFSETS) == [4, 1]
    balance(replication_factor=3, topics=[{"name": "__share_group_state", "replication_factor": 2}, {"name": OFFSETS}])
    assert [cluster.counts(topic) for topic in (OFFSETS, "__share_group_state", "__heartbeat")] == [[4, 3], [2], [1]]


@pytest.mark.parametrize(
    ("given", "why"),
    [
        ({"exclude_topics": ["__*"]}, "it is in kafka_balance_exclude_topics"),
        ({"drain": ["broker-3"], "exclude_brokers": ["broker-4"]}, "too few brokers are serving"),
    ],
)
def test_a_topic_that_cannot_be_raised_holds_nothing_up(cluster, balance, given, why):
    cluster.put(OFFSETS, (11,))
    assert f"it is left unchanged, because {why}" in balance(replication_factor=3, **given)
    assert cluster.counts(OFFSETS) == [1]


def test_the_report_warns_of_writes_that_pause(cluster, balance):
    cluster.put(OFFSETS, (11,))
    cluster.minimum = "2"
    assert f"{OFFSETS}: fewer replicas than min.insync.replicas" in balance(replication_factor=3)


def test_a_moving_partition_counts_with_its_fewer_replicas(cluster, run):
    cluster.put("growing", (11, 12, 13))
    cluster.put("own", (11,), (11, 12), (11, 12, 13))
    cluster.under_way["growing", 0] = Reassignment((11, 12, 13), (13,), ())
    cluster.topic_values["own"], cluster.gone = {"min.insync.replicas": "2"}, {14}
    found = run(kafka_replication_info, check=True, replicas=2)
    assert found["brokers"] == [11, 12, 13]
    assert found["topics"] == {
        "growing": {"replicas": 2, "min_isr": 1, "own": False},
        "own": {"replicas": 2, "min_isr": 2, "own": True},
    }


def test_the_canary_of_a_cluster_that_has_grown_gets_its_replicas(cluster, run):
    cluster.put(CANARY, (11,))
    planned = run(kafka_canary, check=True, replication_factor=3)
    assert (planned["lines"][0], cluster.counts(CANARY)) == (f"raise {CANARY}-0 to 3 replicas", [1])
    assert run(kafka_canary, replication_factor=3)["lines"] == planned["lines"]
    assert cluster.rows(CANARY) == [(11, 12, 13), (12, 13, 14), (13, 14, 12), (14, 12, 13)]
    assert run(kafka_canary, replication_factor=3)["changed"] is False


def test_a_partition_that_is_taken_over_keeps_its_number_of_replicas(cluster, run):
    cluster.put(CANARY, (11, 12), (12, 13), (13, 11), (11, 12, 13))
    run(kafka_canary, replication_factor=2)
    assert cluster.rows(CANARY)[3] == (14, 12, 13)


def test_too_few_replicas_are_named_while_a_broker_is_down(cluster, run):
    cluster.put(CANARY, (11, 12, 13), (12, 14), (13, 11, 12))
    cluster.gone = {14}
    found = run(kafka_canary, replication_factor=3)
    assert (found["changed"], found["lines"][0].split(":")[0]) == (False, f"{CANARY}-1")


def test_a_partition_whose_only_broker_is_gone_does_not_keep_it_in_the_cluster(cluster, run):
    cluster.put(CANARY, (11,), (12,), (13,), (14,))
    cluster.gone = {14}
    assert run(kafka_canary, check=True, replication_factor=3)["lines"][0].startswith("delete topic")
    assert cluster.counts(CANARY) == [1, 1, 1, 1]
    run(kafka_canary, replication_factor=3)
    assert cluster.rows(CANARY) == [(11, 12, 13), (12, 13, 11), (13, 11, 12)]
