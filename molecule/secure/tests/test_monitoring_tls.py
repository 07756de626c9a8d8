"""Monitoring programs use TLS, and accept only clients with a certificate."""

from __future__ import annotations

import json
import shlex

import pytest

from tests.lab.certificates import read_serials
from tests.lab.change import Processes
from tests.lab.live import Live, playbook, wait_for

CERTIFICATE = "--cacert /etc/monitoring_tls/trust.pem --cert /etc/monitoring_tls/host.pem https://"
# Of the lag exporter, for Kafka.
OTHER_CERTIFICATE = "--insecure --cert /etc/kafka_exporter/payments.pem https://"


def find_down(live: Live) -> dict[str, str]:
    """Return why Prometheus does not reach a target, by its URL."""
    monitor = live.monitors[0]
    answer = live.run(monitor, f"curl -sS {CERTIFICATE}{monitor}:9090/api/v1/targets?state=active")
    targets = json.loads(answer)["data"]["activeTargets"]
    assert {target["scrapeUrl"].partition(":")[0] for target in targets} == {"http", "https"}
    return {target["scrapeUrl"]: target["lastError"] for target in targets if target["health"] != "up"}


def test_prometheus_reaches_every_target(live: Live) -> None:
    wait_for("every target", 60, lambda: not find_down(live))


@pytest.mark.parametrize(
    ("client", "status"),
    [(CERTIFICATE, "200"), ("http://", "400"), ("--insecure https://", "000"), (OTHER_CERTIFICATE, "000")],
    ids=["certificate", "no TLS", "no certificate", "another certificate"],
)
def test_only_monitoring_hosts_are_answered(live: Live, client: str, status: str) -> None:
    """000 is how curl says that there was no answer."""
    monitor = live.monitors[0]
    places = [*(f"{name}:9100" for name in live.names), f"{monitor}:9090", f"{monitor}:9093"]
    requests = [f"curl -s -o /dev/null -w '%{{http_code}} ' {client}{place}/metrics" for place in places]
    answers = live.run(monitor, f"sh -c {shlex.quote('; '.join([*requests, 'true']))}").split()
    assert dict(zip(places, answers)) == dict.fromkeys(places, status)


@pytest.mark.parametrize(
    ("client", "port", "answered"),
    [
        (CERTIFICATE, 9405, True),
        ("http://", 9405, False),
        ("--insecure https://", 9405, False),
        (OTHER_CERTIFICATE, 9405, False),
        ("http://", 9404, False),
    ],
    ids=["certificate", "no TLS", "no certificate", "another certificate", "around the proxy"],
)
def test_kafkas_metrics_need_a_certificate(live: Live, client: str, port: int, answered: bool) -> None:
    for name in live.nodes:
        text = live.run(live.monitors[0], f"curl -s {client}{name}:{port}/metrics || true")
        assert ("kafka_server_" in text) == answered, name


def test_the_proxy_is_renewed_and_removed_without_a_restart_of_kafka(live: Live) -> None:
    before = Processes(live)
    served = read_serials(live, ["node-1"], [9405])
    live.run("node-1", "rm /etc/monitoring_tls/host.pem")
    renewed = playbook("site.yml", "--tags=exporters", "--limit=node-1")
    assert renewed.code == 0, renewed.output
    assert read_serials(live, ["node-1"], [9405]) != served
    for wanted in (False, True):
        run = playbook("site.yml", "--tags=exporters", "--limit=node-2", "-e", f"monitoring_tls_jmx={wanted}")
        assert run.code == 0, run.output
        assert live.hosts["node-2"].service("kafka_jmx_proxy").is_running == wanted
    wait_for("every target", 60, lambda: not find_down(live))
    assert before.restarted(Processes(live)) == {}
