"""Nothing is down, but one node is slow: the doctor's first finding names the cause and the place."""

from __future__ import annotations

import time
from contextlib import ExitStack, contextmanager

import pytest

from tests.lab.doctor import ask_doctor, plant
from tests.lab.live import figure
from tests.lab.strain import PID, drop, limit, limit_writes, new_topic, running, writing

testinfra_hosts = ["ansible://broker-1"]
pytestmark = pytest.mark.usefixtures("warm")
B1, B2, B3 = "broker-1", "broker-2", "broker-3"
# The disk and the clock are those of the machine, and earlier faults leave errors in the logs.
UNRELATED = ("disk_filling", "errors_logged", "clock_unsynchronised", "logins_failed", "requests_denied")


@pytest.fixture
def traffic(live):
    """Every broker gets the same writes."""
    name = f"even-{int(time.time())}"
    with ExitStack() as stack:
        for partition in stack.enter_context(new_topic(live, name)).values():
            stack.enter_context(writing(live, name, partition, 400))
        yield


def expect(fault, rule, hosts, *words):
    visit = ask_doctor()
    assert visit.first == (rule, hosts)
    finding = visit.find(rule)[0]
    text = f"{finding['what']}: {'; '.join(finding['evidence'])}"
    assert [word for word in words if word not in text] == []
    figure(f"{fault} -> {', '.join(hosts)}: {text}")
    return visit


@pytest.mark.parametrize("run", [1, *(pytest.param(run, marks=pytest.mark.long) for run in range(2, 6))])
@pytest.mark.parametrize("state", ["idle", "busy"])
def test_a_healthy_cluster_has_no_finding(request, state, run):
    if state == "busy":
        request.getfixturevalue("traffic")
    visit = ask_doctor()
    assert (visit.report["problems"], visit.report["unchecked"]) == ([], [])
    assert [rule for rule in visit.list_rules("risks") if rule not in UNRELATED] == []
    figure(f"healthy and {state}, run {run}: no finding in {visit.play.wall:.0f} s")


def test_a_cpu_limit_and_not_the_leaders_that_wait(live, traffic):
    with plant(live, B1, *limit("CPUQuota=3%")):
        visit = expect("CPUQuota=3%", "cpu_limited", [B1], "3% of a core", "peers: 0%")
    assert visit.find("cpu_limited")[0]["effects"]
    assert [finding for finding in visit.find("node_slow") if finding["hosts"] != [B1]] == []


def test_another_process(live, traffic):
    loops = "cp /usr/bin/yes /root/backup-job; for _ in $(seq $((16 * $(nproc)))); do /root/backup-job & done; wait"
    with running(live, B2, "backup-job", loops.replace("$", "$$")):
        expect("a busy process", "cpu_taken", [B2], "backup-job")


def test_the_disk_of_a_controller(live):
    with plant(live, "controller-2", *limit_writes(3)):
        expect("3 writes a second", "disk_stalled", ["controller-2"], "a limit on its disk", "iops")


def test_a_path_that_drops_large_packets(live, traffic):
    with plant(live, B3, *drop(f"ip saddr {live.ips[B2]} meta length > 1200")):
        expect("packets over 1,200 bytes dropped", "large_packets_dropped", [B2, B3], f"from {B2} to {B3}")


def test_packet_loss(live, traffic):
    with plant(live, B1, *drop(f"ip saddr {{ {live.ips[B2]}, {live.ips[B3]} }} numgen random mod 100 < 10")):
        expect("10% of packets dropped", "packets_lost", [B1], f"from {B2} to {B1}", f"from {B3} to {B1}")


def test_a_full_link(live, traffic):
    with plant(
        live, B3, "tc qdisc add dev eth0 root tbf rate 3mbit burst 32k latency 200ms", "tc qdisc del dev eth0 root"
    ):
        expect("a link of 3 Mbit/s", "link_full", [B3], "eth0", "tc allows")


def test_a_hot_partition(live, traffic):
    with new_topic(live, "clicks") as partitions, writing(live, "clicks", partitions[B2], 5000):
        expect("5 MB/s into one partition", "load_uneven", [B2], f"partition clicks-{partitions[B2]}")


def test_a_consumer_of_old_data(live):
    with new_topic(live, "archive") as partitions:
        place = f"-t archive -p {partitions[B3]}"
        live.run(live.monitors[0], f"yes $(printf %0999d 0) | head -100000 | {live.kcat} -P {place} -X acks=all")
        segment = live.run(B3, f"find /var/lib/kafka -path '*/archive-{partitions[B3]}/*.log'").strip()
        evict = f"sync {segment}; while sleep 0.5; do dd if={segment} iflag=nocache count=0 status=none; done"
        replay = f"while :; do {live.kcat} -C -q -e {place} -o beginning; sleep 1; done"
        with running(live, B3, "evict", evict), running(live, live.monitors[0], "replay", replay):
            expect("a replay from disk", "old_data_read", [B3], "old data of archive")


@contextmanager
def pausing(live, host, seconds):
    """The freezer stops the process without the state that the doctor reports as suspended."""
    folder = live.run(host, f"findmnt -n -t cgroup2 -o TARGET | tail -1; sed -n 's/^0:://p' /proc/{PID}/cgroup")
    switch = "".join(folder.split()) + "/cgroup.freeze"
    stutter = f"while :; do echo 1 > {switch}; sleep 0.8; echo 0 > {switch}; sleep {seconds}; done"
    with plant(live, host, "true", f"echo 0 > {switch}"), running(live, host, "stutter", stutter):
        yield


@pytest.mark.parametrize(
    ("host", "seconds"),
    [(B2, 0.05), (B1, 0.3), pytest.param("controller-1", 0.05, marks=pytest.mark.long)],
    ids=["a broker that falls behind", "a broker that catches up", "a controller"],
)
def test_an_unknown_cause_says_what_was_ruled_out(live, traffic, host, seconds):
    with pausing(live, host, seconds):
        words = "the cause is not known", "ruled out: ", "swapping", "its JVM is unresponsive"
        expect(f"a process that runs for {seconds} s between pauses", "node_slow", [host], *words)


@pytest.mark.long
def test_busy_cores_are_not_blamed_for_pauses_in_which_kafka_waits_for_none(live, traffic):
    loops = "for _ in $(seq $(nproc)); do chrt --idle 0 yes & done; wait".replace("$", "$$")
    with running(live, live.monitors[0], "neighbour", loops), pausing(live, B1, 0.3):
        words = "the cause is not known", "with little effect on Kafka: the CPU is saturated"
        expect("pauses beside a busy neighbour", "node_slow", [B1], *words)
