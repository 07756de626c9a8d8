"""Who may reach which port, and what the preflight says about a firewall."""

from __future__ import annotations

from dataclasses import asdict
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.security import (
    firewall_hosts,
    firewall_obstacle,
    firewall_ports,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import format_finding
from ansible_collections.kraftops.kafka.plugins.module_utils._firewall.openings import list_sources
from ansible_collections.kraftops.kafka.plugins.module_utils._firewall.rules import Firewall, Rule, Zone
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.firewall import check_firewalls

CONTROLLERS = ["controller-1", "controller-2", "controller-3"]
PEERS = [*CONTROLLERS, "broker-2", "broker-3"]
APPS, PEOPLE, THEIRS, NAT = "10.20.0.0/16", "10.30.0.0/16", "10.40.0.9/32", "fd00::/64"


def read_ports(inventory: Any, host: str, leaving: Any = ()) -> dict[Any, list[str]]:
    assert inventory.problems() == []
    ports = firewall_ports(inventory.model(), host, leaving)["ports"]
    return {item["port"] if item["protocol"] == "tcp" else f"{item['port']}/udp": item["sources"] for item in ports}


@pytest.fixture
def declared(inventory: Any) -> Any:
    networks = {"clients": [APPS], "viewers": [PEOPLE], "scrapers": ["10.40.0.9"], "enabled": True}
    for host in inventory.hostvars:
        inventory.set(host, **{f"kafka_firewall_{key}": value for key, value in networks.items()})
    return inventory.set("all", kafka_security="tls+scram")


def test_a_broker_and_a_controller(declared: Any) -> None:
    declared.set("brokers", kafka_listeners={"partners": {"port": 9097}}, kafka_firewall_nodes=["FD00::/64"])
    inside, metrics = [*PEERS, "monitor-1", NAT], {port: ["monitor-1", THEIRS] for port in (9100, 9404, 3903)}
    assert read_ports(declared, "broker-1") == {9094: [*inside, APPS], 9097: [*inside, APPS], 9096: inside, **metrics}
    assert read_ports(declared, "controller-1") == {9095: [*CONTROLLERS[1:], "broker-1", *PEERS[3:]], **metrics}


def test_two_monitoring_hosts(declared: Any) -> None:
    declared.groups["monitoring"].append("monitor-2")
    declared.hostvars["monitor-2"] = {}
    scraped, pages = ["monitor-2", THEIRS], ["monitor-2", THEIRS, PEOPLE]
    gossip = {9094: ["monitor-2"], "9094/udp": ["monitor-2"]}
    assert read_ports(declared, "monitor-1") == {
        9100: scraped,
        9308: scraped,
        9090: pages,
        9093: pages,
        3000: [PEOPLE],
        **gossip,
    }


def test_what_is_behind_the_proxy_or_not_ours_is_not_opened(declared: Any) -> None:
    for host in declared.hostvars:
        declared.set(
            host, monitoring_tls=True, monitoring_tls_jmx=True, node_exporter_install=False, mtail_enabled=False
        )
    ports = read_ports(declared.set("all", jmx_exporter_bind_address="127.0.0.1"), "controller-1")
    assert {port: sources for port, sources in ports.items() if port != 9095} == {9404: [], 9405: ["monitor-1", THEIRS]}


def test_the_nodes_of_another_cluster_stay_out(declared: Any) -> None:
    small = {"kafka_quorum_sizes": [1], "kafka_replication_factor": 1, "kafka_min_insync_replicas": 1}
    declared.add(
        "other", "kafka_brokers", kafka_cluster_name="billing", kafka_node_id=1, kafka_security="plaintext", **small
    )
    declared.groups["kafka_controllers"].append("other")
    assert read_ports(declared, "broker-1")[9096] == [*PEERS, "monitor-1"]
    assert [read_ports(declared, "other")[port] for port in (9092, 9093)] == [["monitor-1"], []]


def test_a_node_that_leaves(declared: Any) -> None:
    assert firewall_ports(declared.model(), "broker-3", ["broker-3"]) == {"ports": [], "users": []}
    assert "broker-3" not in read_ports(declared, "broker-1", ["broker-3"])[9096]
    declared.groups["monitoring"] = ["broker-3"]
    declared.set("broker-3", alertmanager_cluster_port=9194)
    assert sorted(read_ports(declared, "broker-3", ["broker-3"])) == [3000, 9090, 9093, 9100, 9308]


REFUSED = [
    (["10.20.1.1/16"], "a network with host bits set. Use 10.20.0.0/16, or the address alone."),
    (["app-1"], "not a network"),
    ([5], "not a network"),
    (['10.0.0.1" accept'], "not a network"),
    (["fe80::1%eth0"], "not a network"),
    (["127.0.0.1"], "a loopback address"),
    ("10.20.0.0/16", "a string, not a list"),
]


@pytest.mark.parametrize(("value", "words"), REFUSED)
def test_refused_networks(inventory: Any, value: Any, words: str) -> None:
    [problem] = inventory.set("monitor-1", kafka_firewall_viewers=value).problems()
    assert (problem.startswith("monitor-1: kafka_firewall_viewers = "), words in problem) == (True, True)


def test_no_rule_is_removed_while_the_cluster_has_a_node_that_the_inventory_lacks(inventory: Any) -> None:
    def explain(brokers: list[int], voters: list[int], leaving: Any = ()) -> str:
        members = [[{"node_id": node_id} for node_id in ids] for ids in (brokers, voters)]
        return firewall_obstacle(
            inventory.model(), "broker-1", {"brokers": members[0], "quorum": {"voters": members[1]}}, leaving
        )

    assert explain([11, 12], [1, 2, 3], ["broker-3"]) == ""
    assert explain([11, 14], [1, 4]).endswith("run kraftops.kafka.remove with kafka_remove=4,14")
    assert "still has node 13" in explain([11, 13], [1], ["broker-3"])
    assert "did not answer" in firewall_obstacle(inventory.model(), "broker-1", {})


def test_only_compared_hosts_are_visited() -> None:
    def compared(**details: Any) -> dict[str, Any]:
        return {"__kafka_compared": {"components": {"kafka_firewall": {"steps": {"firewall_rules": details}}}}}

    hostvars = {"a": compared(changed=True, held=[]), "b": compared(changed=False, held=["close"]), "c": {}}
    assert [firewall_hosts(list(hostvars), hostvars, detail) for detail in ("changed", "held")] == [["a"], ["b"]]


def judge(
    inventory: Any, *rules: Rule, steps: Any = (), others: Any = (), outside: Any = (), **report: Any
) -> list[list[str]]:
    """Return problems and warnings of broker-1, which has ufw with these rules."""
    model = from_plain(inventory.model())
    addresses = {name: [f"10.0.0.{number}/32"] for number, name in enumerate([*PEERS, "monitor-1"], 1)}
    sources = {source: addresses.get(source, [source]) for source in list_sources(model, "broker-1")}
    found = {"running": [asdict(Firewall("ufw", [Zone("", "drop", list(rules))]))], "routes": [], "sources": sources}
    sources.update(report.pop("sources", {}))
    reports = {"broker-1": {"firewall": found, "manifest": {"started": True}, **report}, **dict(others)}
    return [
        [format_finding(asdict(item)) for item in kind]
        for kind in check_firewalls(model, dict(steps), reports, {}, outside)
    ]


def test_a_firewall_that_is_left_to_the_administrator_never_stops_a_run(inventory: Any) -> None:
    inventory.set("all", kafka_security="tls+scram")
    new = {"broker-3": {"roles": ["kafka"], "manifest": None}}
    problems, warnings = judge(
        inventory, Rule(True, 9096, 9096, source="10.0.0.0/30"), Rule(True, 9100, 9404), others=new
    )
    assert problems == []
    assert [line.partition(". ")[0].removeprefix("broker-1: ufw: closes ") for line in warnings] == [
        "9094/tcp to controller-1, controller-2, controller-3, broker-2, broker-3, monitor-1",
        "9096/tcp to broker-2, broker-3, monitor-1",
        "3903/tcp to monitor-1",
        "9094/tcp to all clients",
    ]
    assert judge(inventory, Rule(True)) == [[], []]


def test_the_listeners_are_those_that_the_node_has(declared: Any) -> None:
    assert "closes 9092/tcp to" in judge(declared, steps={"broker-1": 0})[1][0]


def test_a_run_that_opens_the_ports_names_only_what_the_administrator_has_done(declared: Any) -> None:
    assert judge(declared, roles=["kafka_firewall"]) == [[], []]
    problems, [closed, exposed] = judge(
        declared, Rule(False, source="10.0.0.4/32"), Rule(True, 9096, 9096), roles=["kafka_firewall"]
    )
    assert (problems, "closes 9094/tcp, 9096/tcp to broker-2. An administrator's rule or zone" in closed) == (
        [],
        True,
    )
    assert "leaves 9096/tcp open to everyone" in exposed


def test_a_new_node_that_our_rules_keep_out_stops_the_run(declared: Any) -> None:
    new = {"broker-3": {"roles": ["kafka"], "manifest": None}}
    assert judge(declared)[0] == []
    assert "--tags firewall" in judge(declared, others=new)[0][0]


def test_no_node_restarts_on_a_port_that_the_run_does_not_open(declared: Any) -> None:
    def count(port: int, **options: Any) -> int:
        return len(judge(declared, network={"listeners": f"CLIENT_TLS://:9094,INTERNAL://:{port}"}, **options)[0])

    assert [count(9096), count(9196)] == [0, 1]
    assert [count(9196, outside=["broker-1"]), count(9196, roles=["kafka_firewall"])] == [0, 0]


def test_a_name_without_an_address_is_a_warning(declared: Any) -> None:
    problems, [warning] = judge(declared, roles=["kafka_firewall"], sources={"monitor-1": []})
    assert (problems, "cannot resolve monitor-1" in warning) == ([], True)


def test_no_firewall_and_one_that_does_not_answer(declared: Any) -> None:
    def count(**report: Any) -> list[int]:
        return [len(kind) for kind in judge(declared, **report)]

    assert [count(firewall={}), count(firewall={}, roles=["kafka_firewall"])] == [[0, 0], [0, 1]]
    broken = {"error": "DBUS_ERROR"}
    assert [count(firewall=broken), count(firewall=broken, roles=["kafka_firewall"])] == [[0, 1], [1, 0]]


def test_rules_that_stay_without_the_switch_are_named(declared: Any) -> None:
    own = Rule(True, 9094, 9094, "tcp", APPS, own=True)
    assert "earlier runs" not in str(judge(declared, own))
    declared.set("all", kafka_firewall_enabled=None)
    problems, [warning] = judge(declared, Rule(True), own)
    assert "ufw keeps the rules of earlier runs for the ports 9094" in warning
    assert "delete those with the comment kraftops.kafka" in warning
    assert (problems, judge(declared, Rule(True))) == ([], [[], []])


@pytest.mark.parametrize("kind", ["clients", "viewers", "scrapers", "nodes"])
def test_a_network_that_is_taken_out_is_no_longer_wanted(declared: Any, kind: str) -> None:
    host = "monitor-1" if kind == "viewers" else "broker-1"
    for networks in (["10.99.0.0/16"], None):
        declared.set(host, **{f"kafka_firewall_{kind}": networks})
        assert ("10.99.0.0/16" in str(read_ports(declared, host))) is bool(networks)
