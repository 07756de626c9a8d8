"""Two monitoring hosts: an alert arrives once, also when one of them is gone. A service that cannot start fails the run."""

from __future__ import annotations

import json
import secrets
import shlex
from collections.abc import Iterator

import pytest

from tests.lab.change import words
from tests.lab.live import Live, playbook, wait_for
from tests.lab.receiver import Receiver

PASSWORD = secrets.token_hex(8)
CURL = "curl --silent --fail --cacert /etc/monitoring_tls/trust.pem --cert /etc/monitoring_tls/host.pem"


@pytest.fixture(scope="module")
def receivers(live: Live) -> Iterator[list[Receiver]]:
    made = [Receiver(live, host) for host in live.monitors]
    yield made
    for receiver in made:
        receiver.stop()


def ask(live: Live, host: str, path: str, options: str = "") -> str:
    return live.run(host, f"{CURL} {options} https://{host}:9093/{path}")


def count_peers(live: Live, host: str) -> int:
    cluster = json.loads(ask(live, host, "api/v2/status"))["cluster"]
    return len(cluster["peers"]) if cluster["status"] == "ready" else 0


def fire(live: Live, name: str, hosts: list[str]) -> None:
    """Send an alert to each Alertmanager, as Prometheus does."""
    body = shlex.quote(json.dumps([{"labels": {"alertname": name, "severity": "critical", "cluster": "orders"}}]))
    for host in hosts:
        ask(live, host, "api/v2/alerts", f"--json {body}")


def count_received(receivers: list[Receiver], name: str) -> int:
    return sum(alert.name == name for receiver in receivers for alert in receiver.alerts())


def test_a_second_run_changes_nothing() -> None:
    play = playbook("site.yml")
    assert (play.code, play.total("changed")) == (0, 0), play.output


def test_each_prometheus_tells_both_alertmanagers_the_same(live: Live) -> None:
    """Alerts with different labels would be sent once for each Prometheus."""
    for host in live.monitors:

        def has_both(host: str = host) -> bool:
            alerts = json.loads(ask(live, host, "api/v2/alerts"))
            active = json.loads(live.run(host, f"{CURL} https://{host}:9090/api/v1/alertmanagers"))
            watchdogs = [alert for alert in alerts if alert["labels"]["alertname"] == "Watchdog"]
            return len(active["data"]["activeAlertmanagers"]) == 2 and len(watchdogs) == 1

        wait_for(f"one Watchdog on {host}", 60, has_both)


def test_an_alert_arrives_once(live: Live, receivers: list[Receiver]) -> None:
    wait_for("two peers", 30, lambda: [count_peers(live, host) for host in live.monitors] == [2, 2])
    fire(live, "Once", live.monitors)
    wait_for("the alert", 30, lambda: count_received(receivers, "Once"))
    # Each sends an alert that only it has, after the same wait as for the first one.
    for host in live.monitors:
        fire(live, f"After-{host}", [host])
    wait_for("the later ones", 30, lambda: all(count_received(receivers, f"After-{host}") for host in live.monitors))
    assert count_received(receivers, "Once") == 1


@pytest.mark.parametrize("place", [0, 1])
def test_an_alert_arrives_while_one_is_stopped(live: Live, receivers: list[Receiver], place: int) -> None:
    stopped, other = live.monitors[place], live.monitors[1 - place]
    live.run(stopped, "systemctl stop alertmanager")
    try:
        fire(live, f"Without-{stopped}", [other])
        wait_for("the alert", 30, lambda: count_received(receivers, f"Without-{stopped}"))
    finally:
        live.run(stopped, "systemctl start alertmanager")
    wait_for("both again", 30, lambda: count_peers(live, other) == 2)


def test_a_configuration_that_amtool_rejects_changes_no_file_and_shows_no_secret(live):
    digest = "find /etc/alertmanager -type f | sort | xargs sha256sum"
    before = [live.run(host, digest) for host in live.monitors]
    hook = {
        "url": "http://127.0.0.1:9199/pager",
        "http_config": {"proxy_url": f"http://user:{PASSWORD}@127.0.0.1:9199"},
    }

    def roll_out(**more):
        receivers = {"alertmanager_receivers": [{"name": "pager", "webhook_configs": [{**hook, **more}]}]}
        play = playbook("playbooks/monitoring.yml", "--diff", "-e", json.dumps(receivers))
        assert PASSWORD not in play.output
        return play

    try:
        assert "field bogus not found" in words(roll_out(bogus=1).output)
        assert [live.run(host, digest) for host in live.monitors] == before
        assert roll_out().code == 0
        readable = live.run(live.monitors[0], f"grep -rl {PASSWORD} /etc/alertmanager | xargs stat -c '%a %G %n'")
        assert readable.strip() == "640 alertmanager /etc/alertmanager/alertmanager.yml"
    finally:
        back = playbook("playbooks/monitoring.yml", "--diff")
    assert (back.code, PASSWORD in back.output) == (0, False), back.output
    assert [live.run(host, digest) for host in live.monitors] == before


def test_monitoring_tls_is_switched_off_and_on_again(live):
    try:
        play = playbook("site.yml", "-e", json.dumps({"monitoring_tls": False}))
        assert play.code == 0, play.output
        for host in live.monitors:
            assert live.run(host, f"curl --silent --fail http://{host}:9093/-/ready").strip() == "OK"
    finally:
        back = playbook("site.yml")
    assert back.code == 0, back.output
    wait_for("two peers", 60, lambda: [count_peers(live, host) for host in live.monitors] == [2, 2])


def test_a_service_that_ends_at_every_start_fails_every_run(live: Live) -> None:
    """What comes after the lag exporter is still set up."""
    unit = "kafka_exporter-orders.service"
    folder, override = f"/run/systemd/system/{unit}.d", r"[Service]\nExecStart=\nExecStart=/bin/false\n"
    live.run(live.monitors[0], f"mkdir -p {folder} && printf '{override}' >{folder}/fail.conf")
    live.run(live.monitors[0], f"systemctl daemon-reload && systemctl stop prometheus {unit}")
    try:
        for _run in range(2):
            play = playbook("playbooks/monitoring.yml")
            assert play.code != 0, play.output
            assert "kafka_exporter-orders.service did not become ready: it exits every time it starts" in words(
                play.output
            )
        assert live.run(live.monitors[0], "systemctl is-active prometheus").strip() == "active"
    finally:
        live.run(live.monitors[0], f"rm -r {folder} && systemctl daemon-reload")
        play = playbook("playbooks/monitoring.yml")
    assert play.code == 0, play.output
