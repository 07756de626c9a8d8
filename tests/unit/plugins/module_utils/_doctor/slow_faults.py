"""Faults that make a node slow, with the first finding of each."""

from __future__ import annotations

from functools import cache

from tests.unit.plugins.module_utils._doctor.faults import call, put, read
from tests.unit.plugins.patient import BROKERS, IDS
from tests.unit.plugins.recorded_host import OTHER, QUOTA, UNIT, replay

(B1, B2, B3), C1, MIB = BROKERS, "controller-1", 1 << 20
replay_idle = cache(replay)


def serve(host, local=1, remote=2, count=500, topics=(("orders", MIB, MIB),), **values):
    phases = {"request queue": 0, "local": local, "remote": remote}
    requests = {"times": {"Produce": {"count": count, "phases": phases}}, "topics": topics}
    requests |= {"bytes_in": sum(topic[1] for topic in topics), "bytes_out": sum(topic[2] for topic in topics)}
    requests |= {"handlers_idle": 0.9, "network_idle": 0.9, "follower_lag": 0, "commit_ms": None}
    return put(host, "metrics", requests={**requests, **values})


def use(host, files=None, **increases):
    return lambda patient: patient.hosts[host].update(usage=replay(files, **increases))


def send(host, peer, **values):
    return put(host, "paths", **{peer: {"sent": 1000, "lost": 0, "stuck": 0, "dropped_size": 0, **values}})


def watch(patient):
    """Give every node the readings of a healthy one."""
    for host in IDS:
        put(host, usage=replay_idle(), paths={})(patient)
        for peer in IDS.keys() - {host}:
            send(host, peer)(patient)
    for host in BROKERS:
        serve(host)(patient)


HOT = serve(B3, topics=[("orders", 9 * MIB, MIB)])
REPLAY = [serve(B1, topics=[("clicks", 30 * MIB, 90 * MIB), ("orders", 0, 20 * MIB)]), use(B1, read=900 * MIB)]
SLOW_DISK = {"writes": 50, "write_ms": 6000, "busy_ms": 4000}
# The first rule, its hosts, words of the finding, and the faults.
FAULTS = [
    (
        "cpu_limited",
        [B1],
        "the limit 90% of the time (peers: 0%)",
        [use(B1, QUOTA, throttled=45), call("fall_behind", B1, "orders")],
    ),
    ("cpu_limited", BROKERS, "50% of a core", [use(host, QUOTA, throttled=45) for host in BROKERS]),
    ("cpu_stolen", [C1], "steal is 30%", [use(C1, steal=150)]),
    ("cpu_taken", [B2], "tar (x) z uses 1.80 (peers: 0.00)", [use(B2, OTHER, other=900, user=500)]),
    ("cpu_saturated", [B2], "(Kafka 1.90) are 100% busy", [use(B2, kafka=950, user=500)]),
    (
        "cpu_saturated",
        BROKERS,
        "peers: 100%",
        [*(use(host, user=500, cpu_us=4_000_000) for host in BROKERS), *(serve(host, 900) for host in BROKERS)],
    ),
    (
        "memory_swapped",
        [B3],
        "300 MiB of it is in swap",
        [use(B3, swapped_kb=307200, faults=900, swap_ins=2000, **SLOW_DISK)],
    ),
    (
        "memory_short",
        [B3],
        "of a limit of 600 MiB",
        [use(B3, {f"{UNIT}/memory.high": f"{600 * MIB}"}, memory_us=2_000_000)],
    ),
    ("disk_slow", [C1], "each takes 120 ms (peers: 0 ms)", [use(C1, **SLOW_DISK)]),
    ("disk_slow", [B1], "at 0 operations a second", [use(B1, busy_ms=5000)]),
    ("disk_saturated", [B1], "98% busy", [use(B1, writes=5000, write_ms=100_000, busy_ms=4900)]),
    ("disk_stalled", [B1], "io.max is 254:0 wiops=3", [use(B1, {f"{UNIT}/io.max": "254:0 wiops=3"}, io_us=3_000_000)]),
    ("old_data_read", [B1], "(behind: billing) get 20 MiB/s", [*REPLAY, read(waits=60, idle=1)]),
    ("link_full", [B2], "or 96%", [use(B2, sent=6_000_000_000), send(B2, B1, lost=90)]),
    ("load_uneven", [B3], "partition orders-2", [HOT, call("change", rates={"orders-2": 900, "orders-0": 9})]),
    ("load_uneven", [B3], "topic orders", [HOT, call("change", rates={"orders-2": 9, "orders-0": 9})]),
    ("load_uneven", [B3], "the broker has far more", [serve(B3, topics=[(name, MIB, MIB) for name in "abcde"])]),
    ("packets_lost", [B1], "9.0% (peers: 0.0%)", [send(B2, B1, lost=90), send(B3, B1, lost=80), serve(B2, remote=900)]),
    ("packets_lost", [B1, B2], "between broker-1 and broker-2", [send(B2, B1, lost=90), send(B1, B2, lost=80)]),
    ("large_packets_dropped", [B2, B3], "-s 1448 broker-3", [send(B3, B2, dropped_size=1448, lost=900)]),
    ("node_slow", [B2], "80 ms on this broker (peers: 1 ms): local 80 ms", [serve(B2, 80)]),
    ("node_slow", [B2], "not measured: reads of old data", [serve(B2, 80), use(B2, {"proc/7/task/20/io": ""})]),
    ("node_slow", [B2], "ruled out: a lack of CPU, swapping", [serve(B2, handlers_idle=0.02)]),
    ("node_slow", [B2], "not measured: a full link", [serve(B2, 80), use(B2, {"sys/class/net/eth0/speed": "-1"})]),
    (
        "node_slow",
        [B2],
        "as on its peers: the CPU is saturated",
        [serve(B2, 80), *(use(host, user=500, cpu_us=4_000_000) for host in BROKERS)],
    ),
    ("node_slow", [B1], "broker-2 waits 300 ms for this follower", [serve(B2, remote=300), serve(B3, remote=200)]),
    ("node_slow", [B3], "900 ms on this broker", [serve(B1, remote=900), serve(B2, remote=900), serve(B3, 900, 900)]),
    (
        "node_slow",
        [B3],
        "4000 messages behind",
        [serve(B1, remote=900), serve(B2, count=0), serve(B3, count=0, follower_lag=4000)],
    ),
    ("node_slow", [B2, B3], "this follower or another", [serve(B1, remote=900)]),
    ("node_slow", [C1], "metadata log takes 700 ms", [serve(C1, times={}, commit_ms=700)]),
    ("partitions_under_replicated", [B1], "broker-1: ruled out", [call("fall_behind", B1, "orders")]),
]
SLOW_CASES = [(rule, hosts, words, [watch, *faults]) for rule, hosts, words, faults in FAULTS]
