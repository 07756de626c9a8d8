"""What Prometheus and Grafana get for the workers of Kafka Connect."""

from __future__ import annotations

import json

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring import scrape_targets
from ansible_collections.kraftops.kafka.plugins.lookup.grafana_dashboards import LookupModule
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.jmx_rules import find_errors
from tools.rules import rule_render


def add_worker(inventory, host):
    inventory.groups["kafka_connect"] = [host]
    inventory.hostvars.setdefault(host, {}).update(
        kafka_cluster_name="orders", kafka_connect_password="long-enough-password"
    )


@pytest.mark.parametrize(("host", "role"), [("worker-1", "worker"), ("monitor-1", "worker"), ("broker-1", "broker")])
def test_a_worker_is_scraped_for_its_cluster_but_is_not_a_node(inventory, host, role):
    before = scrape_targets(inventory.model())["jobs"]
    add_worker(inventory, host)
    jobs = scrape_targets(inventory.model())["jobs"]
    labels = {"instance": host, "cluster": "orders", "role": "worker"}
    assert jobs.pop("kafka_connect") == [{"targets": [f"{host}:9406"], "labels": labels}]
    [of_host] = [target["labels"] for target in jobs.pop("node") if target["labels"]["instance"] == host]
    assert (of_host["cluster"], of_host["role"]) == ("orders", role)
    del before["node"]
    assert jobs == before


def test_a_user_s_own_job_and_dashboard_for_connect_conflict_only_with_workers(inventory, tmp_path):
    board = tmp_path / "own.json"
    board.write_text(json.dumps({"uid": "kafka-connect", "title": "Connect", "panels": []}))
    job = {"job_name": "kafka_connect", "static_configs": [{"targets": ["elsewhere:9404"]}]}
    inventory.set("monitor-1", grafana_dashboard_files=[str(board)], prometheus_scrape_configs=[job])
    assert inventory.problems() == []
    add_worker(inventory, "worker-1")
    refused = {problem["variable"].partition("[")[0] for problem in inventory.check()["problems"]}
    assert refused == {"grafana_dashboard_files", "prometheus_scrape_configs"}


@pytest.mark.parametrize("has_workers", [True, False])
def test_the_dashboard_comes_with_the_workers(has_workers):
    paths = [file["path"] for file in LookupModule().run([], folder="/d", has_workers=has_workers)]
    assert ("/d/kafka-connect.json" in paths) == has_workers


def test_the_jmx_rules_are_valid():
    assert find_errors(yaml.safe_load((rule_render.ROOT / "templates/jmx/connect.yml").read_bytes())) == []
