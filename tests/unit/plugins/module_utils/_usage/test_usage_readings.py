"""What two readings of the kernel, of `ss` and of the exporter say about the time in between."""

from __future__ import annotations

import os
import socket
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import PLAINTEXT, SSL, Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._usage.counters import read_counters
from ansible_collections.kraftops.kafka.plugins.module_utils._usage.paths import (
    find_dropped_size,
    measure_paths,
    parse_connections,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._usage.requests import describe_requests
from ansible_collections.kraftops.kafka.plugins.module_utils._usage.series import ScrapePair
from ansible_collections.kraftops.kafka.plugins.module_utils._usage.shortages import list_shortages, list_utilisation
from tests.unit.plugins.programs import answer_programs
from tests.unit.plugins.recorded_host import QUOTA, SLICE, UNIT, replay

METRICS = Path(__file__).resolve().parents[4] / "fixtures/metrics"
SS = """ESTAB 0      0      [::ffff:10.0.0.11]:34326 {peer}:9095
\t bbr wscale:1,1 rto:224 rtt:22.951/22.485 mss:1448 segs_out:3076 data_segs_out:{sent} busy:31296ms {more} minrtt:0.01
"""


def test_this_machine_can_be_read(tmp_path):
    counters = read_counters(os.getpid(), [str(tmp_path)])
    assert counters.cores.number == len(os.sched_getaffinity(0))
    assert min(counters.resident, counters.available, counters.kafka.seconds) > 0


def test_a_process_that_has_ended():
    with pytest.raises(OSError, match="has ended"):
        replay({"proc/7/stat": ""})


def test_only_the_cores_that_kafka_may_use_count():
    assert replay({"proc/7/status": "Cpus_allowed:\t00000000,00000002\n"})["cpu"]["cores"] == 1


def test_the_limits_of_cgroup_version_1():
    files = {
        "proc/7/cgroup": "2:cpu,cpuacct:/a/b\n4:memory:/a/b\n",
        "sys/fs/cgroup/cpu/a/b/cpu.cfs_quota_us": "-1\n",
        "sys/fs/cgroup/cpu/a/b/cpu.cfs_period_us": "100000\n",
        "sys/fs/cgroup/cpu/a/cpu.cfs_quota_us": "200000\n",
        "sys/fs/cgroup/cpu/a/cpu.cfs_period_us": "100000\n",
        "sys/fs/cgroup/memory/a/b/memory.limit_in_bytes": "9223372036854771712\n",
    }
    usage = replay(files)
    assert (usage["cpu"]["limit"], usage["memory"]["limit"], usage["memory"]["stalled"]) == (2, 0, None)


def test_the_lowest_memory_limit_counts():
    files = {f"{UNIT}/memory.max": "max\n", f"{UNIT}/memory.high": "9000\n", f"{SLICE}/memory.max": "5000\n"}
    assert replay(files)["memory"]["limit"] == 5000


def test_a_declared_speed_counts_where_the_device_has_none():
    unknown = {"sys/class/net/eth0/speed": "-1\n"}
    assert "network" not in list_utilisation(replay(unknown, sent=5_000_000))
    assert list_utilisation(replay(unknown, {"eth0": 16}, sent=5_000_000))["network"] == 0.5


def test_a_declared_speed_wins_over_the_reported_one():
    reported = {"sys/class/net/eth0/speed": "10000\n"}
    assert list_utilisation(replay(reported, {"eth0": 16}, sent=5_000_000))["network"] == 0.5


@pytest.mark.parametrize(("delays", "shortages"), [(7, 0), (90, 1)])
def test_a_half_used_shaper_is_full_if_it_delays_packets(monkeypatch, delays, shortages):
    text = """qdisc tbf 8001: dev eth0 root refcnt 3 rate 4Mbit burst 32Kb lat 200ms
 Sent 5120 bytes 31 pkt (dropped 0, overlimits {} requeues 0)
"""
    counts = iter([7, delays])
    answer_programs(monkeypatch, lambda _words: (0, text.format(next(counts)), ""))
    usage = replay(sent=1_250_000)
    assert (list_utilisation(usage)["network"], len(list_shortages(usage))) == (0.5, shortages)


def test_a_limit_is_the_capacity():
    usage = replay(QUOTA, kafka=200, user=100, throttled=20)
    assert list_utilisation(usage)["CPU"] == pytest.approx(0.8)
    assert [shortage.what for shortage in list_shortages(usage)] == [
        "Kafka is held back by a CPU limit of 50% of a core"
    ]


def test_the_times_of_a_disk_may_wrap():
    line = f"254 0 vda 0 0 0 0 0 0 0 {2**32 - 100} 0 0 0\n"
    [disk] = replay({"proc/diskstats": line}, writes=10, write_ms=300 - 2**32)["disk"]["devices"]
    assert disk["latency_ms"] == 30


@pytest.mark.parametrize(
    ("peer", "address"), [("[::ffff:10.0.0.1]", "10.0.0.1"), ("10.0.0.1",) * 2, ("[fd00::1]", "fd00::1")]
)
@pytest.mark.parametrize(
    ("more", "lost", "stuck"),
    [("retrans:1/30 dsack_dups:5", 20, 0), ("backoff:4 unacked:3 retrans:1/6", 1, 1), ("backoff:4 retrans:0/5", 0, 0)],
)
def test_lost_segments(peer, address, more, lost, stuck):
    before = parse_connections(SS.format(peer=peer, sent=100, more="retrans:0/5"))
    after = parse_connections(SS.format(peer=peer, sent=300, more=more))
    assert measure_paths(before, after, {address: "b"}) == {
        "b": {"sent": 200, "lost": lost, "stuck": stuck, "dropped_size": 0}
    }


@pytest.mark.parametrize("security", [PLAINTEXT, SSL])
def test_a_server_that_hangs_or_is_gone_drops_no_packets(security):
    with socket.create_server(("127.0.0.1", 0)) as server:
        endpoint = Endpoint(*server.getsockname(), security)
        assert find_dropped_size(endpoint) == 0
    assert find_dropped_size(endpoint) == 0


def test_a_long_past_does_not_hide_the_last_seconds():
    page = """kafka_network_requestmetrics_totaltimems_count{{request="Produce"}} {}
kafka_network_requestmetrics_localtimems_mean{{request="Produce"}} {}
"""
    count = 10**11
    pair = ScrapePair(page.format(count, 2), page.format(count + 50, (2 * count + 50 * 300) / (count + 50)), 5)
    assert describe_requests(pair)["times"] == {"Produce": {"count": 50, "phases": {"local": 300}}}


@pytest.mark.parametrize("page", sorted(METRICS.glob("jmx-broker-*")), ids=lambda page: page.stem)
def test_a_recorded_broker_has_the_series(page):
    requests = describe_requests(ScrapePair("", page.read_text(encoding="utf-8"), 500))
    assert min(requests["handlers_idle"], requests["network_idle"], requests["bytes_in"], requests["topics"][0][1]) > 0
    assert (requests["follower_lag"], requests["commit_ms"]) == (0, None)


@pytest.mark.parametrize("details", ["\t\n", "\t    \n", ""])
def test_a_half_closed_connection_without_figures_does_not_hide_the_next_one(details):
    closing = f"FIN-WAIT-2 0      0      10.0.0.11:36104 10.0.0.12:9096\n{details}"
    before = SS.format(peer="10.0.0.12", sent=5000, more="retrans:0/900")
    after = SS.format(peer="10.0.0.12", sent=7000, more="retrans:0/930")
    for texts in ((closing + before, after), (before, closing + after)):
        path = measure_paths(*map(parse_connections, texts), {"10.0.0.12": "broker-2"})["broker-2"]
        assert (path["sent"], path["lost"]) == (2000, 30)
