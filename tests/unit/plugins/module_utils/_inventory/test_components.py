"""A new role is one row: the checks before a run, and Prometheus, know it from then on."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base import values
from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import format_finding
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory import (
    cluster_topology,
    components,
    variable_reader,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain, to_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.scrape_targets import scrape_targets
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.services import find_installed, port_owners
from ansible_collections.kraftops.kafka.plugins.plugin_utils._role_specs import read_role_defaults

REGISTRY = components.Component(
    "registry",
    ("registry",),
    ports=("registry_port",),
    job="registry",
    directories=("registry_data_dir",),
)
VARIABLES = {"registry_port": 8083, "registry_data_dir": "/var/lib/registry"}


@pytest.fixture
def build(monkeypatch: pytest.MonkeyPatch) -> Any:
    """Return a builder of the model of one node and one other host, with a component more."""
    monkeypatch.setattr(components, "COMPONENTS", (*components.COMPONENTS, REGISTRY))
    monkeypatch.setattr(cluster_topology, "GROUPS", (*cluster_topology.GROUPS, "registry"))
    monkeypatch.setitem(variable_reader.PARSERS, "registry_port", values.parse_port)
    monkeypatch.setitem(variable_reader.PARSERS, "registry_data_dir", values.parse_directory)

    def build(**variables: Any) -> Any:
        node = {"kafka_cluster_name": "orders", "kafka_node_id": 1, "kafka_security": "plaintext"}
        groups = {"kafka": ["k1"], "kafka_controllers": ["k1"], "kafka_brokers": ["k1"], "registry": ["c1"]}
        return cluster_topology.build_model(
            groups, {"k1": node, "c1": variables}, {**read_role_defaults(), **VARIABLES}
        )

    return build


def test_what_the_collection_knows_of_it(build: Any) -> None:
    model = from_plain(to_plain(build()[0]))
    [service] = find_installed(model, "c1")
    assert (service.unit, service.user, service.directories) == (
        "registry",
        "registry",
        {"registry_data_dir": "/var/lib/registry"},
    )
    assert port_owners([service]) == {8083: service}
    labels = {"instance": "c1", "role": "registry"}
    assert scrape_targets(model)["registry"] == [{"targets": ["c1:8083"], "labels": labels}]


def test_its_port_is_checked(build: Any) -> None:
    _model, findings, _readers = build(kafka_address="k1", registry_port=9092)
    lines = [format_finding(one) for one in findings.plain()["problems"]]
    assert (
        "c1: kafka_address = k1: port 9092 on this address is already used by k1. Give each host its own address."
        in lines
    )
    bad = [format_finding(one) for one in build(registry_port="many")[1].plain()["problems"]]
    assert any(one.startswith("c1: registry_port = many: ") for one in bad)
