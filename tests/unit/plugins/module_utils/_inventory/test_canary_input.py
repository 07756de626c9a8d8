"""From kafka_canary_enabled to the canary's settings and to the hosts that set it up."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring import canary_hosts, canary_settings
from ansible_collections.kraftops.kafka.plugins.filter.inventory_check import inventory_check
from ansible_collections.kraftops.kafka.plugins.module_utils._config.endpoints import set_steps
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain, to_plain

NODES = ["a1", "a2", "a3", "b1", "b2", "b3"]
ON = {"kafka_canary_enabled": True}


def check(of_a: dict[str, Any], monitors: tuple[str, ...] = ("m2", "m1"), **own: dict[str, Any]) -> dict[str, Any]:
    """Check two clusters; `of_a` are variables of the first one."""
    groups = {"kafka": NODES, "kafka_controllers": NODES, "kafka_brokers": NODES, "monitoring": list(monitors)}
    hostvars: dict[str, dict[str, Any]] = {name: {"grafana_install": False} for name in monitors}
    for name in NODES:
        place = {"kafka_cluster_name": name[0], "kafka_node_id": int(name[1]), "kafka_rack": f"r{name[1]}"}
        hostvars[name] = {**place, **(of_a if name[0] == "a" else {})}
    found: dict[str, Any] = inventory_check(
        groups, {name: {**hostvars[name], **own.get(name, {})} for name in hostvars}
    )
    return found


def describe(found: dict[str, Any], kind: str = "problems") -> str:
    return "\n".join(" ".join(map(str, item.values())) for item in found[kind])


@pytest.mark.parametrize(
    ("security", "port", "user", "certificate"),
    [
        ("plaintext", 9092, "", ""),
        ("tls+scram", 9094, "kraftops-canary", ""),
        ("tls", 9094, "", "/etc/kafka_exporter/a.pem"),
    ],
)
def test_it_goes_the_way_of_clients(security: str, port: int, user: str, certificate: str) -> None:
    found = check({**ON, "kafka_security": security})
    [settings] = canary_settings(found["model"])
    assert describe(found) == ""
    assert settings["brokers"][0] == {"node_id": 1, "name": "a1", "address": f"a1:{port}"}
    assert (settings["user"], settings["certificate"], bool(settings["trust"])) == (user, certificate, port == 9094)


def test_it_follows_the_listeners_that_the_nodes_have() -> None:
    model = set_steps(from_plain(check(ON)["model"]), dict.fromkeys(NODES, 1), secured=[])
    [settings] = canary_settings(to_plain(model))
    assert (settings["brokers"][0]["address"], settings["trust"], settings["user"]) == ("a1:9092", "", "")


@pytest.mark.parametrize(
    ("arguments", "text"),
    [
        (
            {"of_a": ON, "monitors": ()},
            "the canary runs on the first host of the group monitoring, but that group is empty",
        ),
        ({"of_a": {}, "a1": ON}, "differs between nodes of cluster a"),
        ({"of_a": {"kafka_canary_enabled": "perhaps"}}, "kafka_canary_enabled"),
        ({"of_a": {**ON, "kafka_users": {"kraftops-canary": {"state": "absent"}}}}, "is the canary's user"),
        ({"of_a": {**ON, "kafka_topics": [{"name": "__kraftops_canary"}]}}, "is the canary's topic"),
    ],
)
def test_what_cannot_work_is_refused(arguments: dict[str, Any], text: str) -> None:
    assert text in describe(check(**arguments))


def test_the_variable_on_the_monitoring_host_alone_gets_a_warning() -> None:
    assert "has an effect only on the hosts of a cluster" in describe(check({}, m1=ON), "warnings")


def find_hosts(
    of_a: dict[str, Any], nodes: list[str], monitors: list[str], differing: str = ""
) -> dict[str, list[str]]:
    model = check(of_a)["model"]
    hostvars = {
        name: {
            "__kafka_model": model,
            "__kafka_report": {"report": {"kafka_active": name != "a1"}},
            "__kafka_compared": {"components": {"kafka_canary": {"changed": name == differing}}},
        }
        for name in (*NODES, "m1", "m2")
    }
    return canary_hosts(nodes, hostvars, monitors)


def test_without_a_canary_no_host_has_anything_to_do() -> None:
    assert find_hosts({}, NODES, ["m1", "m2"])["all"] == []


def test_the_first_monitoring_host_and_a_running_broker_set_it_up() -> None:
    assert find_hosts(ON, NODES, ["m2", "m1"]) == {
        "monitors": ["m1"],
        "brokers": ["a2"],
        "all": ["m1", "a2", "a1"],
        "unreached": [],
    }
    assert find_hosts(ON, ["a1", "b1"], []) == {"monitors": [], "brokers": ["a1"], "all": ["a1"], "unreached": []}


def test_a_host_that_has_one_left_removes_it() -> None:
    found = find_hosts({}, NODES, ["m1", "m2"], differing="m2")
    assert (found["monitors"], found["brokers"]) == (["m2"], ["a2", "b1"])
