"""What must not count as slow, and how causes and effects are ordered. The first findings are in test_rules.py."""

from __future__ import annotations

import pytest

from tests.unit.plugins.module_utils._doctor.faults import call, examine, put
from tests.unit.plugins.module_utils._doctor.slow_faults import B1, B2, B3, C1, HOT, MIB, send, serve, use, watch
from tests.unit.plugins.patient import BROKERS, IDS
from tests.unit.plugins.recorded_host import OTHER, QUOTA, UNIT

HARMLESS = {
    "healthy": [],
    "evenly busy": [use(host, user=490, writes=5000, write_ms=50_000, busy_ms=4900) for host in BROKERS],
    "racks far apart": [serve(host, remote=120) for host in BROKERS],
    "one pause of a quiet broker": [serve(B1, 400, count=3)],
    "a node that has just started": [serve(B1, 900), serve(B2, remote=900), put(B1, "process", uptime=20)],
    "a limit that is seldom reached": [use(B1, QUOTA, throttled=3)],
    "a busy process beside idle cores": [use(B1, OTHER, other=500, user=260)],
    "busy programs outside the container": [use(B1, kafka=140, user=480, cpu_us=4_000_000)],
    "unused pages in swap": [use(B1, swapped_kb=90_000, faults=900)],
    "one slow write": [use(B1, writes=1, write_ms=300, busy_ms=300)],
    "a fast disk that is never idle": [use(B1, writes=50_000, write_ms=9000, busy_ms=5000)],
    "the log cleaner reads": [use(B1, cleaned=500 * MIB)],
    "a few lost segments": [send(B1, B2, sent=20, lost=2), send(B2, B1, sent=90_000, lost=50)],
    "a new broker without traffic": [serve(B1, topics=[], count=0)],
}


@pytest.mark.parametrize("faults", HARMLESS.values(), ids=HARMLESS)
def test_no_finding(faults):
    report = examine([watch, *faults])
    assert (report["problems"], report["risks"], report["unchecked"]) == ([], [], [])


def test_load_is_a_risk_until_the_node_suffers():
    assert examine([watch, HOT])["problems"] == []
    cause, *effects = examine(
        [watch, HOT, serve(B1, remote=300), serve(B2, remote=300), call("fall_behind", B3, "orders")]
    )["problems"]
    assert cause["rule"] == "load_uneven"
    assert cause["command"].endswith("kraftops.kafka.balance -e kafka_balance_traffic_seconds=30")
    assert (
        cause["effects"]
        == [effect["what"] for effect in effects]
        == ["the node is slow", "3 partitions are under-replicated"]
    )


@pytest.mark.parametrize("fault", [call("stop", B1), call("block", B1, B2)], ids=["stopped", "blocked"])
def test_a_peer_that_cannot_be_reached_is_no_packet_loss(fault):
    assert examine([watch, fault, send(B2, B1, lost=900)]) == examine([watch, fault])


def test_a_follower_that_catches_up_is_no_consumer():
    behind = [watch, call("fall_behind", B2, "orders")]
    assert examine([*behind, use(B1, read=500 * MIB)]) == examine(behind)


def test_the_followers_are_not_blamed_for_the_link_of_their_leader():
    problems = examine([watch, use(B1, sent=5_200_000_000), serve(B1, remote=900)])["problems"]
    assert [(item["rule"], item["hosts"]) for item in problems] == [("link_full", [B1]), ("node_slow", [B1])]


def test_a_stopped_follower_does_not_make_the_others_slow():
    assert examine([watch, call("stop", B1), serve(B2, remote=9000)]) == examine([watch, call("stop", B1)])


def test_the_exporter_rules_of_an_earlier_release_are_named():
    [gap] = examine([watch, serve(B1, times={})])["unchecked"]
    assert gap.startswith("request times on broker-1")
    assert "kraftops.kafka.site" in gap


@pytest.mark.parametrize(
    "faults",
    [
        [use(B1, QUOTA, throttled=50), put(B1, metrics={}, unread={"metrics": "the JMX exporter did not answer"})],
        [call("fall_behind", B1, "orders")],
    ],
    ids=["too slow to report its figures", "out of sync"],
)
def test_a_follower_that_is_a_little_behind_is_not_blamed_for_a_worse_one(faults):
    problems = examine([watch, *faults, serve(B2, follower_lag=40), serve(B3, remote=1661)])["problems"]
    assert [item["hosts"] for item in problems if item["rule"] == "node_slow"] == [[B1]]


def answer_fetches(host, send_ms, local_ms=2):
    return serve(host, times={"FetchFollower": {"count": 20, "phases": {"local": local_ms, "response send": send_ms}}})


def list_problems(*faults):
    problems = examine([watch, *(answer_fetches(host, 4) for host in BROKERS), *faults])["problems"]
    return [(item["rule"], item["hosts"]) for item in problems]


@pytest.mark.parametrize(
    ("causes", "faults"),
    [
        (["link_full"], [use(B3, sent=5_200_000_000), answer_fetches(B3, 850)]),
        (["cpu_limited"], [use(B3, QUOTA, throttled=45)]),
        (["memory_swapped"], [use(B3, swapped_kb=307200, faults=900, swap_ins=2000)]),
        (["memory_short"], [use(B3, memory_us=2_000_000)]),
        ([], [answer_fetches(B3, 4, local_ms=900)]),
    ],
)
def test_a_leader_is_not_blamed_for_a_follower_that_receives_slowly(causes, faults):
    assert list_problems(answer_fetches(B2, 252), *faults) == [(rule, [B3]) for rule in [*causes, "node_slow"]]


@pytest.mark.parametrize(
    "faults",
    [
        [],
        [use(B3, QUOTA, throttled=45), answer_fetches(B2, 252, local_ms=200)],
        [use(B3, QUOTA, throttled=45), use(B2, sent=5_200_000_000)],
    ],
    ids=["healthy followers", "slow in another phase too", "its own link is full"],
)
def test_a_leader_that_sends_slowly_by_itself_is_named(faults):
    assert ("node_slow", [B2]) in list_problems(answer_fetches(B2, 252), *faults)


def stall(shares):
    return [put(host, "metrics", stalled=shares.get(host, 0)) for host in IDS]


@pytest.mark.parametrize(
    "requests",
    [
        [serve(B1, count=0), serve(B2, remote=537), serve(B3, remote=2714), use(B1, user=490)],
        [serve(B1, 7, 75, count=55), serve(B2, 43, 32, count=24), serve(B3, 10, 100, count=40)],
        [answer_fetches(B1, 150), answer_fetches(B3, 4)],
        [serve(host, count=0) for host in BROKERS],
    ],
    ids=["one leader waits", "it catches up between pauses", "a leader sends slowly to it", "no traffic"],
)
def test_a_broker_that_keeps_pausing_is_named_although_its_requests_are_quick(requests):
    [problem] = examine([watch, *requests, *stall({B2: 0.68})])["problems"]
    assert (problem["rule"], problem["hosts"]) == ("node_slow", [B2])
    assert "its JVM is unresponsive 68% of the time (peers: 0%)" in problem["evidence"]


@pytest.mark.parametrize(
    ("shares", "slow"),
    [
        ({B1: 0.5}, [B1]),
        ({B1: 0.49}, []),
        ({B1: 0.9, B3: 0.9}, [B1, B3]),
        ({C1: 0.9}, [C1]),
        ({B1: 0.6, B2: 0.3, B3: 0.2}, []),
    ],
    ids=["half of the time", "less", "two brokers", "a controller", "the peers stall too"],
)
def test_which_stalls_count(shares, slow):
    assert list_problems(*stall(shares)) == ([("node_slow", slow)] if slow else [])


@pytest.mark.parametrize(
    "load",
    [use(B1, kafka=140, user=480, cpu_us=2_500_000), use(B1, {f"{UNIT}/cpu.pressure": ""}, kafka=140, user=480)],
    ids=["Kafka waits for a core", "the kernel does not measure pressure"],
)
def test_busy_programs_outside_the_container_explain_a_node_that_is_slow(load):
    assert list_problems(load, serve(B1, 900)) == [("cpu_saturated", [B1]), ("node_slow", [B1])]


def test_busy_programs_outside_the_container_explain_no_pauses_in_which_kafka_waits_for_no_core():
    [problem] = examine([watch, use(B1, kafka=60, user=450, cpu_us=1_500_000), *stall({B1: 0.75})])["problems"]
    assert (problem["rule"], problem["hosts"]) == ("node_slow", [B1])
    assert "; with little effect on Kafka: the CPU is saturated" in problem["evidence"][1]
    assert "a lack of CPU" not in problem["evidence"][1]


def lead_quorum(host):
    def apply(patient):
        quorum = {**patient.state.quorum, "leader_id": IDS[host]}
        patient.change(quorum=quorum)
        for name in IDS:
            put(name, "answer", quorum=quorum)(patient)

    return apply


@pytest.mark.parametrize(
    ("times", "slow"), [((231, 192, 46), []), ((231, 40, 10), [B1]), ((20, 20, 120), [B3])], ids=str
)
def test_fetches_are_not_compared_with_those_of_the_active_controller(times, slow):
    fetches = [answer_fetches(host, 0, local_ms=ms) for host, ms in zip(BROKERS, times)]
    assert list_problems(lead_quorum(B3), *fetches) == [("node_slow", [host]) for host in slow]
