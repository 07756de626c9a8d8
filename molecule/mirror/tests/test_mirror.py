"""Messages and the offsets of groups reach a second cluster, and no consumer skips a message when it moves there."""

from __future__ import annotations

import shlex
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest

from tests.lab.advice import follow_advice
from tests.lab.change import Background, docker, words
from tests.lab.clients import write
from tests.lab.connect import ask_worker, run_book, wait_for_alert
from tests.lab.doctor import ask_doctor
from tests.lab.live import figure, wait_for
from tests.lab.metrics import Prometheus
from tests.lab.mirrors import CLIENTS, WORKER, Application, check_group, fill_topics, read_advice, wait_for_copy

testinfra_hosts = ["ansible://west-1"]
OLD = "monitor-1:19092"
JAVA = "java -Xmx384m -XX:TieredStopAtLevel=1 -cp '/opt/kafka/kafka-3.9.2/libs/*'"
OLD_BROKER = f"""
zookeeper.connect=127.0.0.1:2181
listeners=PLAINTEXT://{OLD}
log.dirs=/run/old-kafka
log.retention.ms=-1
num.partitions=2
offsets.topic.replication.factor=1
offsets.topic.num.partitions=1
group.initial.rebalance.delay.ms=0
"""


@pytest.fixture
def old(live, name):
    write(live, "/root/old.properties", OLD_BROKER)
    programs = {
        "old-zookeeper": "-Dzookeeper.admin.enableServer=false org.apache.zookeeper.server.ZooKeeperServerMain 2181 /run/old-zookeeper",
        "old-kafka": "kafka.Kafka /root/old.properties",
    }
    for unit, program in programs.items():
        live.run(
            CLIENTS,
            f"systemd-run --collect --unit={unit} -p RuntimeDirectory={unit} -p KillSignal=KILL {JAVA} {program}",
        )
    wait_for("the old broker", 30, lambda: live.hosts[CLIENTS].run(f"kcat -L -b {OLD}").rc == 0)
    yield Application(live, f"kcat -b {OLD}", name)
    live.run(CLIENTS, f"systemctl stop {' '.join(programs)}")


def test_committed_messages_arrive_and_the_lag_is_true(live, name, east, west, declare):
    transaction, prometheus = f"-X transactional.id={name}", Prometheus(live)
    assert east.send(1, 100, transaction)
    aborted = f"(seq 9000 9999; sleep 8) | timeout 6 {east.kcat} -P -k aborted -t {name} {transaction}"
    live.run(CLIENTS, f"sh -c {shlex.quote(aborted)} || true")
    # A new producer with the same id aborts the open transaction.
    live.run(CLIENTS, f"true | {east.kcat} -P -t {name} {transaction}")
    assert 9000 in east.read("-X isolation.level=read_uncommitted")
    run_book("site", *declare())
    wait_for_copy(west, 100)
    lag = f'sum(kafka_mirror_lag_messages{{mirror="{name}"}})'
    wait_for("a lag of zero", 20, lambda: prometheus.number(lag) == 0)
    assert ask_doctor(*declare()).report["problems"] == []
    assert run_book("site", *declare(), short=False).total("changed") == 0

    denial = f"--force --deny-principal User:kraftops-mirror-west-{name} --operation Read --topic {name}"
    live.run("east-1", f"kafka-acls --add {denial}")
    assert east.send(101, 200)
    wait_for_alert(live, "KafkaMirrorBehind")
    assert prometheus.number(lag) != 0
    assert ask_doctor(*declare()).find("mirror_behind")
    live.run("east-1", f"kafka-acls --remove {denial}")
    wait_for_copy(west, 200)

    run_book("connect", *declare(state="absent"))
    assert east.send(201, 300)
    run_book("connect", *declare())
    wait_for_copy(west, 300)
    assert len(west.read()) == 300


def send_until_denied(source, last, running):
    while not running.done() and source.send(last + 1, last + 1):
        last += 1
        time.sleep(0.5)
    return last, time.monotonic()


def test_a_planned_switch_over_while_a_producer_writes(east, west, declare):
    assert east.send(1, 1000)
    seen = east.consume("billing")
    arguments = declare()
    run_book("connect", *arguments)
    run_book("switch_over", "--check", *arguments)
    assert east.send(1001, 1001)
    with ThreadPoolExecutor() as pool:
        running = pool.submit(follow_advice, "switch_over", *arguments)
        last, denied = send_until_denied(east, 1001, running)
        assert "west-1:9094" in running.result().said
    figure(f"a planned switch-over: writes paused for {time.monotonic() - denied:.0f} s")
    assert not east.send(0, 0)
    assert west.send(last + 1, last + 10)
    check_group("planned", west, "billing", seen, last + 10)


def test_a_killed_switch_over_is_resumed_and_site_does_not_undo_it(live, name, east, west, declare):
    assert east.send(1, 1000)
    seen = east.consume("billing")
    run_book("connect", *declare())
    killed = Background(*declare(), book="kraftops.kafka.switch_over", tags="all")
    killed.until("Switch-over | Commit the offsets on the target")
    killed.kill()
    run_book("switch_over", *declare())
    assert west.send(1001, 1100)
    run_book("site", *declare())
    assert run_book("switch_over", *declare(), short=False).total("changed") == 0
    assert not east.send(0, 0)
    assert ask_worker(live, WORKER, f"/connectors/mirror-{name}-source/status")["connector"]["state"] == "STOPPED"
    assert check_group("killed", west, "billing", seen, 1100) == 0


def test_a_source_on_zookeeper_with_more_history_and_a_lagging_group(old, west, declare):
    assert old.send(1, 1000)
    seen = {"billing": old.consume("billing"), "slow": old.consume("slow", "-c 300")}
    arguments = declare({"bootstrap": [OLD]})
    way = follow_advice("connect", *arguments)
    assert way.playbooks == ["connect", "connect"]
    assert "retention" in words(way.plays[0].output)
    wait_for_copy(west, 1000)
    # The shorter retention needs its confirmation here too, but the lagging group needs none.
    way = follow_advice("switch_over", *arguments)
    assert [word.partition("=")[0] for word in way.commands[-1] if "kafka_confirm" in word] == ["kafka_confirm_mirror"]
    assert west.send(1001, 1100)
    assert check_group("from ZooKeeper", west, "billing", seen["billing"], 1100) == 0
    assert check_group("from ZooKeeper", west, "slow", seen["slow"], 1100) == 0


def test_a_dead_source_needs_a_confirmation_and_is_fenced_when_it_returns(live, name, east, west, declare):
    assert east.send(1, 1000)
    seen = east.consume("billing", "-c 700")
    run_book("connect", *declare())
    wait_for("a lag of zero", 20, lambda: Prometheus(live).number(f'kafka_mirror_lag_messages{{mirror="{name}"}}') == 0)
    container = docker("ps", "--quiet", "--filter", "name=mirror.*east-1").strip()
    docker("pause", container)
    try:
        way = follow_advice("switch_over", *declare())
    finally:
        docker("unpause", container)
    assert way.plays[0].code != 0
    assert "lag" in words(way.plays[0].output)
    check_group("a dead source", west, "billing", seen, 1000)

    wait_for("the source", 30, lambda: east.send(1001, 1040))
    assert west.send(2001, 2500)
    assert len(east.consume("billing")) >= 340
    refused = run_book("switch_over", *declare(), code=2)
    assert f"{name}-0: the source has uncopied messages" in words(refused.output)
    assert not east.send(0, 0)
    assert not replace(east, name=f"{name}-later").send(0, 0)
    run_book(*read_advice(refused, 1))
    run_book("switch_over", *declare())

    # Somebody reverts the commit that removed the mirror.
    run_book("connect", *declare(state="absent"))
    refused = run_book("connect", *declare(), code=2)
    assert ask_worker(live, WORKER, "/connectors") == []
    run_book(*read_advice(refused))
    wait_for("the late messages", 30, lambda: 1040 in west.read())
    # MirrorMaker moves idle groups every 10 s.
    time.sleep(35)
    assert check_group("a revived mirror", west, "billing", [], {*range(1001, 1041), *range(2001, 2501)}) == 0


@pytest.mark.long
def test_a_prefix_leads_past_a_used_topic_and_a_switch_over_is_cancelled(live, name, east, west, declare):
    live.run(WORKER, f"kafka-topics --create --topic {name}")
    assert west.send(5000, 5000)
    assert east.send(1, 100)
    seen = east.consume("billing")
    assert "prefix" in words(run_book("connect", *declare(), code=2).output)
    arguments, copy = declare(prefix="east"), replace(west, prefix="east.")
    run_book("connect", *arguments)
    wait_for_copy(copy, 100)

    killed = Background(*arguments, book="kraftops.kafka.switch_over", tags="all")
    killed.until("Switch-over | Commit the offsets on the target")
    killed.kill()
    assert not east.send(0, 0)
    run_book("switch_over", *arguments, kafka_switch_over_cancel="west")
    assert east.send(101, 200)
    wait_for_copy(copy, 200)

    follow_advice("switch_over", *arguments)
    check_group("with a prefix", copy, "billing", seen, 200)
    assert west.read() == [5000]


@pytest.mark.long
def test_a_thousand_topics_are_measured_and_switched_over(live, name, east, west, declare):
    topics = [{"name": f"{name}-{number}", "partitions": 1} for number in range(999)]
    try:
        run_book("topics", "--limit", "east-1", kafka_topics=topics)
        fill_topics(live, [topic["name"] for topic in topics], f"{name}-998-slow")
        assert east.send(1, 1000)
        seen = east.consume("billing")
        assert "cannot be created" in words(
            run_book("connect", *declare(config={"replication.factor": 2}), code=2).output
        )
        assert ask_worker(live, WORKER, "/connectors") == []
        run_book("connect", *declare())
        measured = f'count(kafka_mirror_lag_messages{{mirror="{name}"}} == 0)'
        wait_for("the lag of each topic", 40, lambda: Prometheus(live).number(measured) == 1000)
        with ThreadPoolExecutor() as pool:
            running = pool.submit(run_book, "switch_over", *declare())
            last, denied = send_until_denied(east, 1000, running)
            done = running.result()
        figure(f"1,000 topics: the run took {done.wall:.0f} s, and paused writes for {time.monotonic() - denied:.0f} s")
        assert len(done.output.splitlines()) < 50
        assert not replace(east, name=f"{name}-998").send(0, 0)
        assert west.send(last + 1, last + 100)
        assert check_group("1,000 topics", west, "billing", seen, last + 100) == 0
        assert replace(west, name=f"{name}-998").consume("slow", reset="latest") == list(range(51, 101))
    finally:
        live.everywhere(f"kafka-topics --delete --if-exists --topic '{name}-.*'", live.nodes)
