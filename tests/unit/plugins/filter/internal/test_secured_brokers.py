"""One broker of each secured cluster."""

from __future__ import annotations

from typing import Any

from ansible_collections.kraftops.kafka.plugins.filter.internal.security import FilterModule


def test_one_broker_that_takes_part(inventory: Any) -> None:
    choose = FilterModule().filters()["_secured_brokers"]
    hosts = ["controller-1", "broker-3", "broker-2"]
    plain = {host: {"__kafka_model": inventory.model()} for host in hosts}
    secured = {host: {"__kafka_model": inventory.set("all", kafka_security="tls+scram").model()} for host in hosts}
    assert choose(hosts, plain) == []
    assert choose(hosts, secured) == ["broker-2"]
    assert choose(["controller-1"], secured) == choose([], {}) == []
