"""Listeners of every kind of node, at each step between plaintext and TLS."""

from __future__ import annotations

from itertools import pairwise, product

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._config.endpoints import set_steps
from ansible_collections.kraftops.kafka.plugins.module_utils._config.listeners import (
    STEPS,
    build_listeners,
    find_step,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._config.security import security_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import Model, from_plain
from tests.unit.plugins.inventories import Inventory

SERVERS = "controller-1:9093,controller-2:9093,controller-3:9093"
BOTH = {
    "listener.security.protocol.map": "CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT",
    "controller.listener.names": "CONTROLLER",
    "controller.quorum.bootstrap.servers": SERVERS,
}
TABLE = [
    (
        "controller-1",
        {"listeners": "CONTROLLER://:9093", "advertised.listeners": "CONTROLLER://controller-1:9093"},
    ),
    (
        "broker-1",
        {
            "listeners": "CLIENT://:9192",
            "advertised.listeners": "CLIENT://[fd00::1]:9192",
            "inter.broker.listener.name": "CLIENT",
        },
    ),
    (
        "controller-2",
        {
            "listeners": "CLIENT://:9092,CONTROLLER://:9093",
            "advertised.listeners": "CLIENT://controller-2:9092,CONTROLLER://controller-2:9093",
            "inter.broker.listener.name": "CLIENT",
        },
    ),
]


@pytest.fixture
def model() -> Model:
    """Return a model in which controller-2 is a combined node."""
    inventory = Inventory()
    inventory.groups["kafka_brokers"].append("controller-2")
    inventory.set("broker-1", kafka_address="fd00::1", kafka_port=9192)
    return from_plain(inventory.model())


def at_step(model: Model, step: int) -> Model:
    """Return the model with all nodes at a step."""
    return set_steps(model, dict.fromkeys(model.nodes, step), [])


@pytest.mark.parametrize(("host", "expected"), TABLE)
def test_plaintext(model: Model, host: str, expected: dict[str, str]) -> None:
    assert build_listeners(model, host) == {**BOTH, **expected}


def test_a_combined_node_on_the_way(model: Model) -> None:
    found = [build_listeners(at_step(model, step), "controller-2") for step in STEPS]
    assert [item["controller.listener.names"] for item in found] == [
        "CONTROLLER",
        "CONTROLLER,CONTROLLER_TLS",
        "CONTROLLER_TLS,CONTROLLER",
        "CONTROLLER_TLS",
    ]
    assert [item["inter.broker.listener.name"] for item in found] == ["CLIENT", "CLIENT", "INTERNAL", "INTERNAL"]
    assert found[1]["listeners"] == (
        "CLIENT://:9092,CLIENT_TLS://:9094,INTERNAL://:9096,CONTROLLER://:9093,CONTROLLER_TLS://:9095"
    )


@pytest.mark.parametrize(("one", "other"), [*pairwise(STEPS), *((b, a) for a, b in pairwise(STEPS))])
def test_a_node_finds_the_listeners_that_it_uses_at_neighbours(model: Model, one: int, other: int) -> None:
    """Nodes restart one at a time, so those at neighbouring steps must work together, in both directions."""
    user, peer = at_step(model, one), at_step(model, other)
    for host, name in product(("broker-1", "controller-1", "controller-2"), ("controller-2",)):
        own, offered = build_listeners(user, host), build_listeners(peer, name)
        opened = {item.partition("://")[0] for item in offered["listeners"].split(",")}
        assert own["controller.listener.names"].split(",")[0] in opened
        assert {own.get("inter.broker.listener.name")} - {None} <= opened


@pytest.mark.parametrize(("host", "step"), list(product(("broker-1", "controller-1", "controller-2"), STEPS)))
def test_the_step_of_a_node_is_found_in_its_properties(model: Model, host: str, step: int) -> None:
    assert find_step(build_listeners(at_step(model, step), host), {}) == step


def test_listeners_of_others_have_no_step() -> None:
    assert find_step({"listeners": "PLAINTEXT://:9092"}, {}) is None


def test_an_adopted_cluster_keeps_its_names_and_its_static_quorum() -> None:
    """Its nodes find each other by them until the last one has been taken over."""
    names, voters = {"client": "PLAINTEXT"}, "1@controller-1:9093,2@controller-2:9093,3@controller-3:9093"
    inventory = Inventory().set("all", kafka_listener_names=names, kafka_quorum_voters=voters)
    assert inventory.problems() == []
    model = from_plain(inventory.model())
    found = build_listeners(model, "broker-1")
    assert found == {
        "listeners": "PLAINTEXT://:9092",
        "advertised.listeners": "PLAINTEXT://broker-1:9092",
        "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
        "controller.listener.names": "CONTROLLER",
        "inter.broker.listener.name": "PLAINTEXT",
        "controller.quorum.voters": voters,
    }
    assert find_step(found, model.clusters["orders"].listener_names) == 0
    assert find_step(build_listeners(at_step(model, 2), "broker-1"), {"CLIENT": "PLAINTEXT"}) == 2


def test_who_connects_without_tls_may_do_everything_until_that_ends(model: Model) -> None:
    found = [
        security_properties(model.clusters["orders"], at_step(model, step).nodes["broker-1"]).get("super.users", "")
        for step in STEPS
    ]
    assert [users.endswith(";User:ANONYMOUS") for users in found] == [False, True, True, False]


def test_a_listener_for_clients_with_certificates() -> None:
    inventory = Inventory().set("all", kafka_security="tls+scram")
    model = from_plain(inventory.set("all", kafka_listeners={"partners": {"port": 9097, "protocol": "ssl"}}).model())
    assert build_listeners(model, "broker-1")["listener.security.protocol.map"].endswith(",PARTNERS:SSL")
    found = security_properties(model.clusters["orders"], model.nodes["broker-1"])
    assert found["listener.name.partners.ssl.client.auth"] == "required"
    assert [key for key in found if key.startswith("listener.name.partners.s") and "scram" in key] == []


def test_a_listener_for_clients_outside() -> None:
    inventory = Inventory()
    for number in (1, 2, 3):
        inventory.set(
            f"broker-{number}", kafka_listeners={"external": {"port": 9097, "address": f"b{number}.example.com"}}
        )
    model = from_plain(inventory.set("all", kafka_security="tls+scram").model())
    found = build_listeners(model, "broker-1")
    assert (
        found["advertised.listeners"]
        == "CLIENT_TLS://broker-1:9094,INTERNAL://broker-1:9096,EXTERNAL://b1.example.com:9097"
    )
    assert found["listener.security.protocol.map"].endswith(",EXTERNAL:SASL_SSL")
    assert (
        security_properties(model.clusters["orders"], model.nodes["broker-1"])["listener.name.external.ssl.client.auth"]
        == "none"
    )
    assert find_step(found, {}) == 3
    assert "EXTERNAL" not in build_listeners(at_step(model, 0), "broker-1")["listeners"]
