"""The doctor puts the cause first, by name, and its effects below it."""

from __future__ import annotations

import shlex

import pytest

from tests.lab.accidents import wait_until_whole
from tests.lab.doctor import ask_doctor, plant
from tests.lab.live import figure, look_again, playbook, wait_for

testinfra_hosts = ["ansible://node-1"]
pytestmark = [pytest.mark.long, pytest.mark.usefixtures("recovery")]
STALLED = ("KafkaConsumerStalled", "critical", "billing")


def ask_first(fault, *arguments):
    """Return the doctor's first finding."""
    report = ask_doctor(*arguments).report
    first = [*report["problems"], *report["risks"]][0]
    figure(f"{fault}: {first['what']}; effects: {first['effects']}")
    return first


def set_quota(quota, client):
    alter = f"kafka-configs --alter --entity-type=users --entity-name=shop --entity-type=clients --entity-name={client}"
    return f"{alter} --add-config={quota}", f"{alter} --delete-config={quota.partition('=')[0]}"


def test_an_open_transaction(company):
    with company.switched(on=["payments-import"]):
        blocked = ("KafkaConsumerBlockedByTransaction", "critical", "payments")
        company.wait_for_alerts(("KafkaHangingTransactions", "warning", "payments"), blocked)
        about_group = company.list_alerts('ALERTS{consumergroup="payments"}')
        first = ask_first("an open transaction")
        assert "Ongoing" in company.run(first["command"])
    assert about_group == {blocked}
    assert first["what"] == "transaction payments-import does not end"
    assert first["evidence"][0].startswith("payments-0 ")
    assert first["effects"] == ["consumer group payments is waiting for an open transaction"]
    company.wait_for_quiet("payments")


def test_a_denial(company):
    acl = "--deny-principal=User:shop --operation=Read --group=billing"
    with plant(company.live, "node-1", f"kafka-acls --add {acl}", f"kafka-acls --remove --force {acl}"):
        company.wait_for_alerts(STALLED)
        first = ask_first("a denial")
    assert first["what"] == "User:shop may not READ group billing"
    assert first["effects"] == ["consumer group billing is stalled"]
    company.wait_for_quiet("billing")


def test_a_quota_on_a_producer(company):
    with plant(company.live, "node-1", *set_quota("producer_byte_rate=1500", "feed")):
        company.wait_for_alerts(("KafkaClientsThrottled", "info", "feed"))
        first = ask_first("a quota on a producer")
    assert first["what"] == "the quota producer_byte_rate slows down user shop with client id feed"
    company.wait_for_quiet("feed")


def test_a_quota_on_a_consumer(company):
    with plant(company.live, "node-1", *set_quota("consumer_byte_rate=300", "billing")):
        company.wait_for_alerts(
            ("KafkaClientsThrottled", "info", "billing"), ("KafkaConsumerBehind15m", "warning", "billing")
        )
        first = ask_first(
            "a quota on a consumer", "-e", '{"prometheus_alert_thresholds": {"lag_growing_messages": 100}}'
        )
    assert first["what"] == "the quota consumer_byte_rate slows down user shop with client id billing"
    assert [effect for effect in first["effects"] if effect.startswith("consumer group billing ")]
    company.wait_for_quiet("billing")


def test_a_group_that_keeps_rebalancing(company):
    @look_again
    def expect_finding():
        assert [item["what"] for item in ask_doctor().find("group_rebalancing")] == ["group billing keeps rebalancing"]

    with company.switched(on=["billing-restless"]):
        expect_finding()
        first = ask_first("a member that keeps crashing")
    assert first["what"] == "group billing keeps rebalancing"
    wait_for("the end of the rebalances", 30, lambda: not ask_doctor().find("group_rebalancing"))


def test_a_broker_in_garbage_collection(company):
    """A histogram of the heap begins with a full collection."""
    java = "java -m jdk.jcmd/sun.tools.jcmd.JCmd $(systemctl show --value --property=MainPID kafka) -f /run/collect"
    loop = shlex.quote(f"while true; do {java} > /dev/null; done")
    # The JVM's socket is in the private /tmp of Kafka's unit.
    unit = "systemd-run --collect --unit=collect --uid=kafka -p PrivateTmp=true -p JoinsNamespaceOf=kafka.service"
    commands = "yes GC.class_histogram | head -n 20 > /run/collect; chmod 644 /run/collect"
    collect = f"{commands}; {unit} sh -c {loop.replace('$', '$$')}"
    with plant(company.live, "node-3", collect, "systemctl stop collect"):
        company.wait_for_alerts(("KafkaJvmGcTimeHigh", "warning", "node-3"))
        first = ask_first("garbage collection")
    assert (first["what"], first["hosts"]) == ("Kafka spends too much time in garbage collection", ["node-3"])
    wait_for("a quiet minute", 60, lambda: not ask_doctor().find("gc_time_high"))


def test_a_partition_that_the_log_cleaner_cannot_read(company):
    segment = "/var/lib/kafka/data/rotten-0/00000000000000000000.log"
    kcat = f"{company.live.kcat} -P -t rotten -K:"
    make = f"""set -e
kafka-topics --create --topic=rotten --replica-assignment=2 --config=min.insync.replicas=1 --config=segment.ms=1000
for round in 1 2 3; do seq -f 'key:%.0f' 100 | {kcat}; sleep 2; done
head -c 20 /dev/zero | tr '\\0' '\\377' | dd of={segment} bs=1 seek=61 conv=notrunc
kafka-configs --alter --topic=rotten --add-config=cleanup.policy=compact,min.cleanable.dirty.ratio=0.01"""
    with plant(company.live, "node-2", make, "kafka-topics --delete --topic=rotten"):
        company.wait_for_alerts(("KafkaUncleanablePartitions", "warning", "node-2"))
        first = ask_first("a damaged segment of a compacted topic")
    assert (first["rule"], first["hosts"]) == ("partitions_uncleanable", ["node-2"])
    assert "rotten-0" in " ".join(first["evidence"])
    company.wait_for_quiet("node-2", "KafkaUncleanablePartitions")


def test_a_throttle_and_the_command_that_removes_it(company):
    live, sides = company.live, ("leader", "follower")
    rates = ",".join(f"{side}.replication.throttled.rate=1024" for side in sides)
    lists = " ".join(f"--config='{side}.replication.throttled.replicas=*'" for side in sides)
    company.run(f"kafka-topics --create --topic=bulk --replica-assignment=1:2:3 {lists}")
    try:
        live.at_once(
            {node.name: f"kafka-configs --alter --broker={node.node_id} --add-config={rates}" for node in live.brokers}
        )
        live.run("node-3", "systemctl stop kafka")
        company.run(f"head -c 30000000 /dev/urandom | base64 -w 10000 | {live.kcat} -P -t bulk")
        live.run("node-3", "systemctl start kafka")
        behind = 'kafka_partitions_unhealthy{state="under_replicated"} == 1 and on () kafka:brokers:up == 3'
        wait_for("only that partition to be behind", 120, lambda: company.prometheus.query(behind))
        company.wait_for_alerts(("KafkaUnderReplicatedPartitions", "warning", ""))
        first = ask_first("a throttle")
        assert (first["what"], first["hosts"]) == ("a replication throttle keeps replicas out of sync", ["node-3"])
        assert [effect for effect in first["effects"] if "under-replicated" in effect]
        done = playbook(*shlex.split(first["command"])[1:])
        assert done.code == 0, done.output
        wait_until_whole(live, list(live.nodes))
    finally:
        live.run("node-3", "systemctl start kafka")
        company.run("kafka-topics --delete --topic=bulk")
