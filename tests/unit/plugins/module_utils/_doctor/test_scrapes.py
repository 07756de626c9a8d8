"""What the doctor makes of the scrapes of a real Prometheus."""

from __future__ import annotations

import json
import socket

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._doctor import read_scrapes as reader
from tests.unit.plugins import staged
from tests.unit.plugins.clock import HANG, wait_until
from tests.unit.plugins.module_utils._doctor.faults import examine, put
from tests.unit.plugins.module_utils._doctor.test_node_readings import serve


@pytest.fixture(autouse=True)
def _patient(monkeypatch):
    monkeypatch.setattr(reader, "SILENT_SECONDS", HANG)


def make_page(brokers):
    """Return a page on which only broker 0 is down."""
    return "".join(f'kafka_lag_exporter_broker_up{{id="{number}"}} {min(number, 1)}\n' for number in range(brokers))


def test_each_trouble_of_a_scrape_is_told_apart(tmp_path):
    expected = {
        "scrapes of the lag exporter of slow fail at their time limit": "the limit is 2 s",
        "scrapes of the lag exporter of large fail at prometheus_sample_limit": "had 15 samples",
        "scrapes of the lag exporter of broken fail": "503",
        "scrapes of the lag exporter of near are close to prometheus_sample_limit": "had 9 samples",
        "the lag exporter of near is missing offsets": "broker 0 did not answer",
    }

    def finds_all():
        report = examine([put("monitor-1", scrapes=reader.read_scrapes(url, 10, HANG))])
        found = {item["what"]: item["evidence"][0] for item in report["problems"] + report["risks"]}
        return found.keys() == expected.keys() and all(words in found[what] for what, words in expected.items())

    with (
        socket.create_server(("127.0.0.1", 0)) as slow,
        serve(200, make_page(15)) as large,
        serve(200, make_page(9)) as near,
        serve(503, "") as broken,
    ):
        ports = {
            "slow": slow.getsockname()[1],
            "large": large["jmx_port"],
            "near": near["jmx_port"],
            "broken": broken["jmx_port"],
        }
        targets = [{"targets": [f"127.0.0.1:{port}"], "labels": {"cluster": name}} for name, port in ports.items()]
        job = {"job_name": "kafka_exporter", "scrape_interval": "2s", "sample_limit": 10, "static_configs": targets}
        job["fallback_scrape_protocol"] = "PrometheusText0.0.4"
        (tmp_path / "prometheus.yml").write_text(json.dumps({"scrape_configs": [job]}), encoding="utf-8")
        with staged.serve("prometheus", tmp_path / "prometheus.yml") as url:
            wait_until(finds_all)
    assert reader.read_scrapes(url, 10, HANG) == {"error": f"{url} did not answer"}


def test_a_prometheus_that_wants_a_login_is_unread_and_not_broken():
    with serve(401, "") as server, pytest.raises(OSError, match="status 401"):
        reader.read_scrapes(f"http://127.0.0.1:{server['jmx_port']}", 0, HANG)
