"""The arithmetic of the benchmark of the set-up's cost: a mistake in it would publish a wrong figure."""

from __future__ import annotations

from collections import Counter

import pytest

from tools.bench.overhead import figures
from tools.bench.overhead.figures import AGENT, COMPILERS, KAFKA, LAG, PRODUCER, Round


def test_only_the_producers_reports_count() -> None:
    output = (
        "Number of records read: 1\n"
        "120 records sent, 2400.0 records/sec (2.29 MB/sec), 5.0 ms avg latency, 9.0 ms max latency.\n"
        "org.apache.kafka.common.errors.TimeoutException: Expiring 7 record(s)\n"
        "30 records sent, 600.0 rec"
    )
    assert figures.count_records(output) == 150


@pytest.mark.parametrize(
    ("thread", "part"),
    [("C2 CompilerThre", COMPILERS), ("prometheus-http", AGENT), ("HTTP-Dispatcher", AGENT), ("a (b) c", KAFKA)],
)
def test_a_thread_has_its_user_and_system_time(thread: str, part: str) -> None:
    assert figures.parse_thread(f"77 ({thread}) S 1 2 3 0 -1 4 5 6 7 8 250 50 9 9 20 0", 100) == (part, 3.0)


def test_threads_are_taken_out_of_their_unit_even_if_they_come_and_go() -> None:
    before = {(KAFKA, "a"): 10.0, (KAFKA, "b"): 10.0, (AGENT, "ended"): 5.0, (COMPILERS, "7"): 1.0}
    after = {(KAFKA, "a"): 15.0, (KAFKA, "b"): 14.0, (AGENT, "new"): 1.0, (COMPILERS, "7"): 3.0}
    assert figures.subtract_readings(before, after) == {KAFKA: 6.0, AGENT: 1.0, COMPILERS: 2.0}


def test_each_probe_runs_as_often_as_its_timer_would() -> None:
    due = Counter(name for number in range(16) for name in figures.list_due({"a": 60, "b": 120}, number, 15))
    assert due == {"a": 4, "b": 2}


def test_the_total_includes_a_slow_round_that_the_median_hides() -> None:
    base = [Round(10, 1.0, {})] * 3
    text = figures.compare_throughput([*base[:2], Round(10, 0.7, {})], base)
    assert text == "10.0 % of the throughput in total; by round, median 0.0 % (0.0 to 30.0)"


def test_the_cost_of_tls_is_apart_from_that_of_monitoring() -> None:
    others = {PRODUCER: 5.0, COMPILERS: 7.0, LAG: 9.0}
    monitoring = {AGENT: 0.3, "kafka_probe": 0.9, "systemd-journald": 0.3}
    rounds = {
        "bare": [Round(10, 2.0, {KAFKA: 10.0, "systemd-journald": 0.3, **others})],
        "plain": [Round(10, 1.6, {KAFKA: 12.0, **monitoring, **others})],
        "tls": [Round(10, 0.8, {KAFKA: 12.0, **monitoring, **others})],
    }
    report = " ".join(" ".join(figures.format_report(rounds, hosts=3)).split())
    assert "plain: median 160.0 MB/s" in report
    assert "kafka_probe 0.000 0.00 % 0.562 3.00 % 1.125 3.00 %" in report
    assert "(goal: at most 5 %) 20.0 % of the throughput" in report
    assert "4.00 % of a core per host, which is 10.0 % of Kafka's CPU time" in report
    assert "ACLs cost 50.0 % of the throughput" in report
    assert report.endswith("2.00 times Kafka's CPU time per GB")
