"""The arithmetic of the benchmark of the set-up's cost: a mistake in it would publish a wrong figure."""

from __future__ import annotations

from collections import Counter

import pytest

from tools.bench.overhead import figures
from tools.bench.overhead.figures import AGENT, COMPILERS, KAFKA, LAG, PRODUCER, Round
from tools.bench.overhead.rounds import INTERVALS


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


@pytest.mark.parametrize("seconds", [1, 2, 40])
def test_each_timer_fires_as_often_as_on_a_host(seconds: int) -> None:
    due = Counter(name for start in range(5, 245, seconds) for name in figures.list_due(INTERVALS, start, seconds))
    assert due == {"scrape": 16, "kafka-probe": 4, "kafka-log-check": 2}


def test_the_total_includes_a_slow_round_that_the_median_hides() -> None:
    base = [Round(1, 1.0, {})] * 16
    text = figures.format_ratio([*base[:15], Round(1, 0.2, {})], base, figures.compute_speed)
    assert text == "0.950 ± 0.118 (by eighth of the run, 0.600 to 1.000)"


def test_the_cost_of_tls_is_apart_from_that_of_monitoring() -> None:
    others = {PRODUCER: 5.0, COMPILERS: 7.0, LAG: 9.0}
    monitoring = {AGENT: 0.3, "kafka_probe": 0.96, "systemd-journald": 0.3}
    rounds = {
        "bare": [Round(10, 2.0, {KAFKA: 10.0, "systemd-journald": 0.3, **others})] * 8,
        "plain": [Round(20, 3.2, {KAFKA: 24.0, **monitoring, **others})] * 8,
        "tls": [Round(20, 1.6, {KAFKA: 24.0, **monitoring, **others})] * 8,
    }
    report = " ".join(" ".join(figures.format_report(rounds, hosts=3)).split())
    of_monitoring, of_tls = report.split("tls against plain")
    assert "plain: 160.0 MB/s" in report
    assert "kafka_probe 0.000 0.00 % 0.300 1.60 % 0.600 1.60 %" in report
    assert "plain against bare throughput: 0.800 ± 0.000" in of_monitoring
    assert "+1.60 % of a core per host" in of_monitoring
    assert "throughput: 0.500" in of_tls
    assert "CPU time per GB: 2.000" in of_tls
