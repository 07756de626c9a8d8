"""Targets and labels of Prometheus."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring import FilterModule, scrape_targets


def jobs(inventory: Any) -> dict[str, dict[str, dict[str, str]]]:
    """Return labels by target by job."""
    found = scrape_targets(inventory.model())
    assert (found["problems"], found["warnings"]) == ([], [])
    return {job: {one["targets"][0]: one["labels"] for one in targets} for job, targets in found["jobs"].items()}


def test_jobs(inventory: Any) -> None:
    inventory.set("monitor-1", kafka_address="10.0.0.9")
    found = jobs(inventory)
    broker = {"instance": "broker-1", "cluster": "orders", "role": "broker", "node_id": "11", "rack": "a"}
    monitor = {"instance": "monitor-1", "role": "monitoring"}
    assert found["kafka"]["broker-1:9404"] == found["node"]["broker-1:9100"] == broker
    assert found["kafka"]["controller-1:9404"]["role"] == "controller"
    assert found["node"]["10.0.0.9:9100"] == monitor
    assert found["mtail"]["broker-1:3903"] == broker
    assert (len(found["kafka"]), len(found["node"]), len(found["mtail"])) == (6, 7, 6)
    assert found["prometheus"] == {"10.0.0.9:9090": monitor}
    assert found["alertmanager"] == {"10.0.0.9:9093": monitor}
    assert found["kafka_exporter"] == {"10.0.0.9:9308": {"instance": "monitor-1", "cluster": "orders"}}


def test_no_rack_no_label(inventory: Any) -> None:
    inventory.set("all", kafka_rack=None).set("broker-1", kafka_address="fd00::1")
    assert "rack" not in jobs(inventory)["kafka"]["[fd00::1]:9404"]


def test_monitoring_on_a_broker(make: Any) -> None:
    inventory = make(monitoring=False)
    inventory.groups["monitoring"] = ["broker-1"]
    found = jobs(inventory)
    assert len(found["node"]) == 6
    assert found["node"]["broker-1:9100"]["role"] == "broker"
    assert list(found["prometheus"]) == ["broker-1:9090"]


def test_the_lag_exporter_is_scraped_on_the_first_monitoring_host_by_name(make):
    inventory = make(monitoring=False)
    inventory.groups["monitoring"] = ["broker-1", "a-monitor"]
    inventory.hostvars["a-monitor"] = {}
    assert list(jobs(inventory)["kafka_exporter"]) == ["a-monitor:9308"]


def test_two_clusters_and_two_monitoring_hosts(inventory: Any) -> None:
    inventory.groups["monitoring"].append("monitor-2")
    inventory.hostvars["monitor-2"] = {}
    inventory.set("controllers", kafka_cluster_name="audit", kafka_exporter_port=9308)
    inventory.set("brokers", kafka_exporter_port=9309)
    assert jobs(inventory)["kafka_exporter"] == {
        "monitor-1:9308": {"instance": "monitor-1", "cluster": "audit"},
        "monitor-1:9309": {"instance": "monitor-1", "cluster": "orders"},
    }
    assert set(jobs(inventory)["prometheus"]) == {"monitor-1:9090", "monitor-2:9090"}


def test_a_node_exporter_that_is_there_already_is_scraped(inventory: Any) -> None:
    inventory.set("broker-1", node_exporter_install="false", node_exporter_port=9200)
    assert "broker-1:9200" in jobs(inventory)["node"]


def test_what_is_there_already_has_no_target_of_ours(inventory: Any) -> None:
    inventory.set("monitor-1", prometheus_install=False, alertmanager_install=False)
    found = jobs(inventory)
    assert (found["prometheus"], found["alertmanager"]) == ({}, {})
    assert len(found["node"]) == 7


def test_a_node_whose_log_events_are_not_counted_has_no_target(inventory: Any) -> None:
    inventory.set("broker-1", mtail_enabled=False, mtail_port=9404)
    assert len(jobs(inventory)["mtail"]) == 5


def test_no_monitoring_host(make: Any) -> None:
    found = jobs(make(monitoring=False))
    assert {job: len(targets) for job, targets in found.items()} == {
        "kafka": 6,
        "node": 6,
        "mtail": 6,
    }


def secure(inventory: Any) -> Any:
    """Return the inventory with TLS for monitoring programs."""
    for host in inventory.hostvars:
        inventory.set(host, monitoring_tls=True)
    return inventory


def test_programs_with_tls(inventory: Any) -> None:
    """Kafka's own metrics, log events and lag have none; the lag exporter is reached on its own host only."""
    inventory.set("broker-1", node_exporter_install=False)
    found = jobs(secure(inventory))
    schemes = {job: {labels.get("__scheme__") for labels in targets.values()} for job, targets in found.items()}
    plain = {"kafka": {None}, "mtail": {None}, "kafka_exporter": {None}}
    assert schemes == {**plain, "node": {None, "https"}, "prometheus": {"https"}, "alertmanager": {"https"}}
    assert "__scheme__" not in found["node"]["broker-1:9100"]
    assert list(found["kafka_exporter"]) == ["127.0.0.1:9308"]


def test_the_proxy_is_scraped_instead_of_the_jmx_exporter(inventory: Any) -> None:
    """With the same labels, so that no series begins anew."""
    expected = jobs(secure(inventory))["kafka"]
    expected["broker-1:9405"] = {**expected.pop("broker-1:9404"), "__scheme__": "https"}
    inventory.set("broker-1", monitoring_tls_jmx=True, jmx_exporter_bind_address="127.0.0.1")
    assert jobs(inventory)["kafka"] == expected


def test_a_lag_exporter_that_others_need_stays_reachable(inventory: Any) -> None:
    inventory.groups["monitoring"].append("monitor-2")
    inventory.hostvars["monitor-2"] = {}
    assert list(jobs(secure(inventory))["kafka_exporter"]) == ["monitor-1:9308"]


@pytest.mark.parametrize("wanted", [False, True])
def test_an_exporter_that_has_not_restarted_yet(inventory: Any, wanted: bool) -> None:
    """Prometheus goes on as before until it has restarted: with monitoring.yml alone, that is the next site.yml."""
    model = (secure(inventory) if wanted else inventory).model()
    report = {"__kafka_report": {"report": {"monitoring_tls": not wanted}}}
    restarted = {"__kafka_exporters_started": {"changed": True}}
    found = scrape_targets(model, {"broker-1": report, "broker-2": {**report, **restarted}})["exporters"]
    before, after = ("http", "https") if wanted else ("https", "http")
    assert (found["broker-1"], found["broker-2"]) == (f"{before}://broker-1:9100", f"{after}://broker-2:9100")
    assert found["monitor-1"] == f"{after}://monitor-1:9100"


def test_plugin() -> None:
    assert FilterModule().filters()["_scrape_targets"] is scrape_targets
