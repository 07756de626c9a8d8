"""load_test.yml measures a real cluster, finds a throttled broker, and does no harm when things go wrong."""

from __future__ import annotations

import json
import os
import signal
import subprocess
from concurrent.futures import ThreadPoolExecutor

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.resources import NewTopic, ResourcesNode
from tests.lab.advice import follow_advice, read_commands
from tests.lab.change import words
from tests.lab.doctor import RESTART, plant, run_with_file
from tests.lab.live import ROOT, SHORT, figure, playbook, wait_for
from tests.lab.traffic import Traffic
from tests.lab.wire import library

testinfra_hosts = ["ansible://broker-1"]
BOOK = "playbooks/load_test.yml"
BROKERS = ["broker-1", "broker-2", "broker-3"]
QUICK = ("-e", "kafka_load_test_seconds=5 kafka_load_test_producers=1 kafka_load_test_max_bytes=4GiB")
FOREIGN = "kraftops-load-test-0123456789abcdef-replicated-11"
PRODUCERS = "grep -ls 'Producer[P]erformance' /proc/[0-9]*/cmdline || true"
FILES = "ls -d /run/kafka_load_test /var/lib/kraftops/load_test.json 2>/dev/null || true"


def connect(live):
    return ResourcesNode(live.brokers[0].endpoint, library())


def list_topics(live):
    with connect(live) as node:
        return {item.topic for item in node.metadata().partitions if item.topic.startswith("kraftops-load-test")}


def count_hosts(live, command):
    return sum(bool(output.strip()) for output in live.everywhere(command, BROKERS).values())


@pytest.fixture(autouse=True)
def only_the_foreign_topic_survives(live):
    with connect(live) as node:
        assert not node.create([NewTopic(FOREIGN, replicas=[[11, 12, 13]])])
    yield
    left = list_topics(live)
    with connect(live) as node:
        node.delete([FOREIGN])
    assert (left, count_hosts(live, f"{PRODUCERS}; {FILES}")) == ({FOREIGN}, 0)


@pytest.fixture(autouse=True, scope="module")
def equal_shares(live):
    """A unit that has once had a CPU limit keeps its own cgroup, which changes how it shares the cores with the producers."""
    live.everywhere("systemctl set-property --runtime kafka CPUWeight=100", BROKERS)


@pytest.mark.usefixtures("warm")
def test_a_cluster_with_only_the_canary_is_measured_without_a_confirmation():
    play, report = run_with_file("load_test", *QUICK)
    assert (play.code, report["failures"]) == (0, [])
    figures = report["clusters"]["orders"]
    assert (figures["slow_brokers"], figures["traffic"]["bytes_per_second"], len(figures["flush"])) == ([], 0, 3)
    for host in BROKERS:
        assert figures["brokers"][host]["bytes_per_second"] > 0
        assert 0 < figures["brokers"][host]["mean_latency_ms"] <= figures["brokers"][host]["worst_latency_ms"]
    figure(f"load_test: {figures['bytes_per_second'] / 1e6:.0f} MB/s, limit: {figures['limit']['resource']}")


@pytest.mark.usefixtures("warm")
def test_traffic_needs_a_confirmation_and_a_throttled_broker_is_named(live, tmp_path):
    quota, file, traffic = "systemctl set-property --runtime kafka CPUQuota=", tmp_path / "load.json", Traffic(live)
    try:
        with traffic, plant(live, "broker-2", quota + "10%", quota):
            way = follow_advice("load_test", *QUICK, "-e", f"kafka_load_test_file={file}")
    finally:
        traffic.remove()
    assert way.playbooks == ["load_test", "load_test"]
    assert "orders has traffic" in way.said
    assert "broker-2 is slower than its peers" in way.said
    figures = json.loads(file.read_text(encoding="utf-8"))["clusters"]["orders"]
    assert (figures["slow_brokers"], figures["limit"]["resource"]) == (["broker-2"], "CPU")
    assert 0 < figures["traffic"]["share"] < figures["traffic"]["share_after_loss"]


def test_a_lost_replica_stops_the_test_and_the_next_one_is_refused(live):
    with ThreadPoolExecutor() as pool:
        running = pool.submit(playbook, BOOK, *QUICK, "-e", "kafka_load_test_seconds=120", env=SHORT)
        wait_for("the producers", 120, lambda: running.done() or count_hosts(live, PRODUCERS) == 3)
        with plant(live, "broker-3", "systemctl stop kafka", RESTART):
            stopped, refused = running.result(), playbook(BOOK, *QUICK, env=SHORT)
    assert (stopped.code, refused.code) == (2, 2)
    assert "has lost its in-sync replica on broker 13" in words(stopped.output)
    assert "orders is not healthy" in words(refused.output)


def test_a_killed_run_ends_by_itself_and_the_next_cleans_up_even_without_space(live):
    command = ["ansible-playbook", BOOK, "-e", f"@{os.environ['KRAFTOPS_ARTIFACTS']}/vars.yml", *QUICK]
    with subprocess.Popen(command, cwd=ROOT, stdin=subprocess.DEVNULL, start_new_session=True) as process:
        try:
            wait_for("the producers", 120, lambda: count_hosts(live, PRODUCERS) == 3)
        finally:
            os.killpg(process.pid, signal.SIGKILL)
    # On one host, the watch dies too, so its topic stays.
    live.run("broker-3", "systemctl kill --kill-who=main --signal=KILL kafka_load_test")
    wait_for("the end of the round", 120, lambda: not count_hosts(live, PRODUCERS) and len(list_topics(live)) == 2)
    refused = playbook(BOOK, "-e", "kafka_load_test_max_bytes=1000000GiB", env=SHORT)
    assert refused.code == 2
    assert "is more than half of the" in words(refused.output)
    [advice] = read_commands(refused.output)
    assert playbook(*advice[1:], "--check", artifacts=False, env=SHORT).code == 0
