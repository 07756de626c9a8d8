"""Kafka and the monitoring run on one host with a small disk, and JSON logs come and go without a restart."""

from __future__ import annotations

import json
import uuid
from pathlib import Path

from ansible_collections.kraftops.kafka.plugins.module_utils._logging.volume import JSON_LOG, compute_roll_size
from tests.lab.doctor import ask_doctor
from tests.lab.live import Live, figure, look_again, playbook, wait_for
from tests.lab.metrics import Prometheus

HOST, LOGS = "dev-1", "/var/log/kafka"
READ_CONFIG = "cat /etc/kafka/log4j2.yaml"
WITH_JSON = ("-e", "kafka_log_json=true")
JOBS = ("alertmanager", "kafka", "kafka_exporter", "mtail", "node", "prometheus")


def find_loggers(live: Live, word: str) -> set[str]:
    """Return the loggers of the JSON events that mention a word. Every complete line must be JSON."""
    events = [json.loads(line) for line in live.run(HOST, f"cat {LOGS}/{JSON_LOG}").split("\n")[:-1]]
    return {event["log.logger"] for event in events if word in event["message"]}


def test_python_runs_without_the_bytecode_cache_of_the_test_images(live: Live) -> None:
    modules = live.run(HOST, "python3 -c 'import sys; print(*sys.modules)'").split()
    assert "site" in modules
    assert "zip_cache" not in modules


def test_the_user_sends_and_reads_a_message(live: Live) -> None:
    message = uuid.uuid4().hex
    live.run(HOST, f"echo {message} | timeout 300 {live.kcat} -P -t orders")
    assert message in live.run(HOST, f"timeout 300 {live.kcat} -C -t orders -o beginning -e").split()


@look_again
def test_every_program_is_scraped_once(live: Live) -> None:
    targets = sorted((item["metric"]["job"], item["value"][1]) for item in Prometheus(live).query("up"))
    assert targets == [(job, "1") for job in JOBS]


def test_the_logs_fit_and_a_second_run_changes_nothing(live: Live) -> None:
    assert f'size: "{compute_roll_size(20 << 20)}"' in live.run(HOST, READ_CONFIG)
    play = playbook("playbooks/site.yml")
    assert (play.code, play.total("changed")) == (0, 0), play.output
    resident = sum(int(size) for size in live.run(HOST, "ps -e -o rss=").split())
    figure(f"all processes of the one host have {resident >> 10} MiB of resident memory")


def test_json_logs_are_switched_on_and_off(live: Live, tmp_path: Path) -> None:
    config, processes, prometheus = live.run(HOST, READ_CONFIG), live.processes(), Prometheus(live)
    topic, counter = f"json-{uuid.uuid4().hex}", 'sum(kafka_log_events_total{file="controller.log"})'
    try:
        assert playbook("playbooks/site.yml", *WITH_JSON).code == 0
        wait_for("the JSON log", 30, lambda: JSON_LOG in live.run(HOST, f"ls {LOGS}"))
        counted = max(prometheus.number(counter), 0)
        live.run(HOST, f"kafka-topics --create --topic {topic}")
        wait_for("events of several loggers", 30, lambda: len(find_loggers(live, topic)) > 1)
        assert any(name.startswith("org.apache.kafka.controller.") for name in find_loggers(live, topic))
        assert playbook("playbooks/logs.yml", *WITH_JSON, "-e", f"kafka_logs_file={tmp_path}/all.log").code == 0
        collected = (tmp_path / "all.log").read_text(encoding="utf-8")
        assert topic in collected
        assert "@timestamp" not in collected
        problems = ask_doctor(*WITH_JSON).list_rules("problems")
        wait_for("mtail's count", 60, lambda: prometheus.number(counter) > counted)
        live.run(HOST, "systemctl start kafka-log-check.service")
        bound = f'round(kafka_log_file_limit_bytes{{file="{JSON_LOG}"}} / 2^20)'
        wait_for("the bound of the JSON log", 60, lambda: prometheus.number(bound) == 11 * 20)
    finally:
        # This playbook has no preflight, and must arrive at the same sizes as site.
        assert playbook("playbooks/log_levels.yml").code == 0
    assert live.run(HOST, READ_CONFIG) == config
    check = f"systemctl start kafka-log-check.service; ls {LOGS}"
    wait_for("the removal of the JSON log", 30, lambda: JSON_LOG not in live.run(HOST, check))
    assert live.processes() == processes
    assert problems == []


def test_the_advice_about_a_scrape_near_its_limit_ends_the_alert(live):
    prometheus = Prometheus(live)

    def read_advice():
        return [
            alert["annotations"]["description"]
            for alert in prometheus.api("alerts")["alerts"]
            if alert["labels"]["alertname"] == "KafkaScrapeNearLimit"
        ]

    # A program that has just been started has no samples yet, and the limit would be too low for it.
    wait_for("a scrape of every program", 60, lambda: prometheus.number("sum(up)") == len(JOBS))
    samples = prometheus.number('max(scrape_samples_post_metric_relabeling{job=~"kafka|node"})')
    try:
        assert playbook("playbooks/monitoring.yml", "-e", f"prometheus_sample_limit={samples * 1.1:.0f}").code == 0
        wait_for("the advice", 90, lambda: any("Raise prometheus_sample_limit." in text for text in read_advice()))
    finally:
        assert playbook("playbooks/monitoring.yml").code == 0
    wait_for("the end of the alert", 90, lambda: not read_advice())


def test_an_uninstall_keeps_what_the_monitoring_needs(live):
    """The built-in lag exporter shares its client library with the node, and may watch other clusters too."""
    list_library = "find /opt/kafka_python -name '*.py' | sort"
    library = live.run(HOST, list_library)
    assert library
    try:
        play = playbook("playbooks/uninstall.yml", "-e", f"kafka_uninstall={live.cluster}")
        assert play.code == 0, play.output
        assert live.run(HOST, "find /opt -name 'kafka-clients-*.jar'") == ""
        assert live.run(HOST, list_library) == library
    finally:
        assert playbook("site.yml").code == 0
