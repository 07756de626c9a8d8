"""The load test on the oldest Kafka, with one broker."""

from __future__ import annotations

from tests.lab.doctor import run_with_file


def test_one_broker_is_measured(live):
    options = "kafka_load_test_seconds=5 kafka_load_test_producers=1 kafka_load_test_max_bytes=1GiB"
    play, report = run_with_file("load_test", "-e", options, "-e", f"kafka_confirm_load_test={live.cluster}")
    assert (play.code, report["failures"]) == (0, [])
    figures = report["clusters"][live.cluster]
    assert min(figures["bytes_per_second"], figures["mean_latency_ms"]) > 0
    assert (figures["slow_brokers"], figures["traffic"]["share_after_loss"]) == ([], None)
