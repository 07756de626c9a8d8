"""TLS for monitoring programs: one switch for all hosts."""

from __future__ import annotations

from typing import Any

import pytest


@pytest.fixture
def secured(inventory: Any) -> Any:
    """Return an inventory with the switch on every host."""
    for host in inventory.hostvars:
        inventory.set(host, monitoring_tls="yes", inventory_dir="/srv/inventory")
    return inventory


def test_off_unless_asked_for(inventory: Any) -> None:
    assert inventory.model()["monitoring_tls"] is None
    assert inventory.model()["alertmanagers"] == ["http://monitor-1:9093"]


def test_any_cluster_can_have_it(secured: Any) -> None:
    """Also one without TLS of its own: the programs have an authority of theirs, in a folder that no cluster can have."""
    assert secured.problems() == []
    model = secured.model()
    assert model["monitoring_tls"]["folder"] == "/srv/inventory/.kafka_tls/_monitoring"
    assert (model["alertmanagers"], model["alertmanager_tls"]) == (["https://monitor-1:9093"], True)


def test_an_existing_alertmanager_is_not_ours(secured: Any) -> None:
    secured.set("monitor-1", alertmanager_install=False, alertmanager_urls=["https://alerts"])
    assert (secured.model()["alertmanagers"], secured.model()["alertmanager_tls"]) == (["https://alerts"], False)


def test_hosts_that_disagree(secured: Any) -> None:
    secured.set("monitor-1", monitoring_tls=False)
    assert secured.problems() == [
        "monitoring_tls: differs between hosts: true on controller-1, controller-2, controller-3 and 3 more; false on monitor-1. "
        "Set it once for all hosts, in the group all."
    ]


def test_a_web_configuration_of_ones_own(secured: Any) -> None:
    secured.set("monitor-1", prometheus_arguments=["--web.config.file=/x", "--log.level=debug"])
    assert secured.problems() == [
        "monitor-1: prometheus_arguments = --web.config.file=/x: monitoring_tls sets this option too. Remove it, or set "
        "monitoring_tls: false."
    ]
    for host in secured.hostvars:
        secured.set(host, monitoring_tls=False)
    assert secured.problems() == []


def test_the_proxy_needs_the_certificate(inventory: Any) -> None:
    assert inventory.set("broker-1", monitoring_tls_jmx=True).problems() == [
        "broker-1: monitoring_tls_jmx = true: the proxy needs the certificate that monitoring_tls creates. "
        "Set monitoring_tls: true for all hosts."
    ]


def test_a_way_around_the_proxy_is_named(secured: Any) -> None:
    assert secured.set("broker-1", monitoring_tls_jmx=True, jmx_exporter_bind_address="::").warnings() == [
        "broker-1: jmx_exporter_bind_address = ::: Kafka's metrics can still be read without TLS at this address. "
        "Set it to 127.0.0.1; this requires a rolling restart."
    ]
    assert secured.set("broker-1", jmx_exporter_bind_address="::1").warnings() == []


def test_the_proxy_needs_its_port_only_when_it_runs(secured: Any) -> None:
    assert secured.set("broker-1", jmx_exporter_port=9405, jmx_exporter_bind_address="::1").problems() == []
    [problem] = secured.set("broker-1", monitoring_tls_jmx=True).problems()
    assert "monitoring_tls_jmx_port" in problem
