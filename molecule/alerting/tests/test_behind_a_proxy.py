"""The inventory's additions on a real host: nginx serves the paths, and a second Prometheus receives the remote write."""

from __future__ import annotations

import json
import shlex
from collections.abc import Iterator
from typing import Any

import pytest

from tests.lab.live import Live, playbook, wait_for

# As in the inventory.
HOST, PROXY, RECEIVER, PASSWORD = "monitor-1", "http://127.0.0.1:8080", "127.0.0.1:9190", "Zq8vN2xLr7Tk"
RECEIVER_USERS = {"basic_auth_users": {"kafka": "$2b$04$xzXN5OXbnviaLbOlKflCR.BgBtBBxtj1WY6CfcQ95fngNIwkYuzx6"}}
# The slash at the end of proxy_pass strips the path.
NGINX = """
pid /run/test_proxy.pid;
events {}
http {
  access_log off;
  proxy_ssl_certificate /etc/monitoring_tls/host.pem;
  proxy_ssl_certificate_key /etc/monitoring_tls/host.pem;
  server {
    listen 127.0.0.1:8080;
    location /prometheus/ { proxy_pass https://127.0.0.1:9090/; }
    location /alertmanager/ { proxy_pass https://127.0.0.1:9093/; }
  }
}
"""


def write(live: Live, path: str, text: str) -> None:
    live.run(HOST, f"printf %s {shlex.quote(text)} > {path}")


def ask(live: Live, url: str, options: str = "") -> Any:
    """Return the JSON of an answer, or None while there is none."""
    return json.loads(live.run(HOST, f"curl --silent --fail --noproxy '*' {options} {shlex.quote(url)} || echo null"))


@pytest.fixture(scope="module")
def proxy(live: Live) -> Iterator[None]:
    # Masked, so that the package does not start its own server on port 80.
    live.run(HOST, "systemctl mask nginx.service && apt-get update")
    live.run(HOST, "DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends nginx")
    write(live, "/run/test_proxy.conf", NGINX)
    live.run(HOST, "systemd-run --collect --unit=test_proxy /usr/sbin/nginx -c /run/test_proxy.conf -g 'daemon off;'")
    try:
        wait_for("the proxy", 10, lambda: ask(live, f"{PROXY}/alertmanager/api/v2/status"))
        yield
    finally:
        live.run(HOST, "systemctl stop test_proxy || true")


@pytest.mark.usefixtures("proxy")
def test_the_proxy_serves_both_paths_and_the_links_of_an_added_alert(live: Live) -> None:
    def find_alerts() -> list[dict[str, Any]]:
        alerts = ask(live, f"{PROXY}/alertmanager/api/v2/alerts") or []
        return [alert for alert in alerts if alert["labels"]["alertname"] == "AddedJobIsUp"]

    [alert] = wait_for("the added alert", 90, find_alerts)
    assert alert["annotations"]["summary"] == "added is up"
    assert alert["generatorURL"].startswith(f"{PROXY}/prometheus/")
    follow = "curl --silent --fail --noproxy '*' --globoff --location --output /dev/null --write-out '%{url_effective}'"
    for url in (f"{PROXY}/prometheus/", f"{PROXY}/alertmanager/"):
        # A Prometheus that is built without its web pages has none to serve, but it redirects to them all the same.
        assert live.run(HOST, f"{follow} {url} || true").startswith(url)
    assert ask(live, f"{PROXY}/prometheus/api/v1/query?query=up")["data"]["result"]


def test_a_second_prometheus_receives_the_remote_write(live: Live) -> None:
    write(live, "/run/test_receiver.yml", "global: {}\n")
    write(live, "/run/test_receiver_web.yml", json.dumps(RECEIVER_USERS))
    program = live.run(HOST, "ls /opt/prometheus/prometheus-*/prometheus").strip()
    options = (
        f"--config.file=/run/test_receiver.yml --web.config.file=/run/test_receiver_web.yml --web.listen-address={RECEIVER} "
        "--storage.tsdb.path=/var/lib/test_receiver --web.enable-remote-write-receiver"
    )
    live.run(HOST, f"systemd-run --collect --unit=test_receiver {program} {options}")

    def find_jobs() -> set[str]:
        answer = ask(live, f"http://{RECEIVER}/api/v1/query?query=up", f"--user kafka:{PASSWORD}")
        return {sample["metric"]["job"] for sample in answer["data"]["result"]} if answer else set()

    try:
        wait_for("samples of both jobs", 60, lambda: {"added", "kafka"} <= find_jobs())
    finally:
        live.run(HOST, "systemctl stop test_receiver || true")
    readable = live.run(
        HOST, f"grep --recursive --files-with-matches {PASSWORD} /etc/prometheus | xargs stat -c '%a %G %n'"
    )
    assert readable.strip() == "640 prometheus /etc/prometheus/prometheus.yml"


def test_a_rule_that_promtool_rejects_changes_no_file(live: Live) -> None:
    digest = "find /etc/prometheus -type f | sort | xargs sha256sum"
    before = live.run(HOST, digest)
    wrong = {"prometheus_alert_rules": [{"alert": "Broken", "expr": "sum(up"}], "prometheus_remote_write": []}
    play = playbook("playbooks/monitoring.yml", "--diff", "-e", json.dumps(wrong))
    assert play.code != 0, play.output
    assert "unclosed left parenthesis" in " ".join(play.output.split())
    assert PASSWORD not in play.output
    assert live.run(HOST, digest) == before
