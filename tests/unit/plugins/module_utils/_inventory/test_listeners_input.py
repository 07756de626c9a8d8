"""Listeners that the inventory adds for clients."""

from __future__ import annotations

from typing import Any

import pytest

BAD = [
    (
        {"client_tls": {"port": 9097}},
        "client_tls: the name of one of the collection's own listeners. Use another name, made of lower-case",
    ),
    (
        {"EXTERNAL": {"port": 9097}},
        "EXTERNAL: not a name. Use another name, made of lower-case letters, digits and underscores",
    ),
    (
        {"external": {"address": "a"}},
        "external: needs a port. Write external: {port: 9097, address: ",
    ),
    (
        {"external": {"port": 9097, "host": "a"}},
        "external: unknown key host. Use port, address,",
    ),
    (
        {"external": {"port": 9097, "protocol": "PLAINTEXT"}},
        "external: protocol: PLAINTEXT is not a valid protocol for a client listener",
    ),
]


@pytest.mark.parametrize(("value", "expected"), BAD)
def test_refused(inventory: Any, value: Any, expected: str) -> None:
    (line,) = inventory.set("all", kafka_security="tls+scram").set("broker-1", kafka_listeners=value).problems()
    assert expected in line


def test_every_broker_needs_it_on_a_free_port(inventory: Any) -> None:
    inventory.set("all", kafka_security="tls+scram").set("broker-1", kafka_listeners={"external": {"port": 9404}})
    assert inventory.problems() == [
        "broker-2, broker-3: kafka_listeners: external is missing, but other brokers have it: clients on that listener would not see "
        "this broker. Give every broker of the cluster the same listeners.",
        "broker-1: kafka_listeners[external] = 9404: already used by jmx_exporter_port on this host. "
        "Give each service on a host its own port.",
    ]


VOTERS = "1@controller-1:9093,2@controller-2:9093,3@controller-3:9093"
ADOPTED = [
    ({"kafka_listener_names": {"client": "CONTROLLER"}}, "must name the two listeners without TLS"),
    ({"kafka_listener_names": {"external": "A"}}, "must name the two listeners without TLS"),
    (
        {"kafka_listener_names": {"client": "INTERNAL"}},
        "INTERNAL is the name of one of this collection's TLS listeners",
    ),
    ({"kafka_quorum_voters": "controller-1:9093"}, "not a list of voters"),
    (
        {"kafka_quorum_voters": VOTERS[:39]},
        "a static quorum cannot change its controllers, but the inventory has 1 (port 9093)",
    ),
    (
        {"kafka_quorum_voters": VOTERS, "kafka_controller_port": 9193},
        "but the inventory has 1 (port 9193), 2 (port 9193)",
    ),
]


@pytest.mark.parametrize(("variables", "expected"), ADOPTED)
def test_what_an_adopted_cluster_cannot_have(inventory: Any, variables: dict[str, Any], expected: str) -> None:
    [line] = inventory.set("all", **variables).problems()
    assert expected in line


def test_properties_of_an_adopted_listener(inventory: Any) -> None:
    key = "listener.name.plaintext.max.connections"
    inventory.set("brokers", kafka_broker_properties={key: 9})
    assert "no node has a listener PLAINTEXT" in " ".join(inventory.problems())
    assert inventory.set("all", kafka_listener_names={"client": "PLAINTEXT"}).problems() == []
