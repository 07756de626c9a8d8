"""What follows from Connect for its cluster and for a mirror's source: users, ACLs, ports and refusals."""

from __future__ import annotations

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.filter.internal.connect import connect_access, connect_log_config
from ansible_collections.kraftops.kafka.plugins.filter.internal.security import firewall_ports
from ansible_collections.kraftops.kafka.plugins.module_utils._access.declared import find_problems
from ansible_collections.kraftops.kafka.plugins.module_utils._files.java_properties import parse_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.connect_secrets import read_secrets
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.security import Course, check_workers

PASSWORD, MIRRORS_PASSWORD, MIRROR = "Zq8vN2xLr7Tk4w", "Lr7Tk4wZq8vN2x", "kraftops-mirror-orders-old"


def set_workers(sites, **variables):
    for host in sites.groups["kafka_connect"]:
        sites.set(host, **variables)
    assert sites.problems() == []


@pytest.fixture
def sites(inventory):
    """Return the cluster orders, whose two workers mirror the cluster east."""
    inventory.set("all", kafka_users={"shop": {"password": PASSWORD}})
    for number, rack in enumerate("abc", 1):
        inventory.add(
            f"east-{number}", "kafka_brokers", kafka_cluster_name="east", kafka_node_id=number, kafka_rack=rack
        )
        inventory.groups["kafka_controllers"].append(f"east-{number}")
    inventory.groups["kafka_connect"], inventory.hostvars["worker-1"] = ["worker-1", "broker-3"], {}
    set_workers(
        inventory.set("all", kafka_security="tls+scram"),
        kafka_cluster_name="orders",
        kafka_connect_password=PASSWORD,
        kafka_connectors={"archive": {"user": "shop", "config": {"connector.class": "Sink", "topics": "a"}}},
        kafka_mirrors={"old": {"from": "east", "password": MIRRORS_PASSWORD, "topics": ["a*"], "groups": ["g"]}},
    )
    return inventory


def read_needed(sites):
    model = sites.model()
    passwords = read_secrets(from_plain(model), "orders", sites.hostvars, str).users
    needed = connect_access(model, "orders", passwords)["needed"]
    assert [find_problems(access["users"], access["acls"]) for access in needed.values()] == [[], []]
    return needed["orders"], needed["east"]


def read_ports(sites, host, **options):
    return {item["port"]: item["sources"] for item in firewall_ports(sites.model(), host, **options)["ports"]}


def test_both_clusters_get_their_part_and_keep_it(sites):
    target, source = read_needed(sites)
    assert target["users"] == {"kraftops-connect": {"password": PASSWORD}, MIRROR: {"password": MIRRORS_PASSWORD}}
    assert {"principal": "shop", "operation": "read", "group": "connect-archive"} in target["acls"]
    assert [(topic["partitions"], topic["replication_factor"]) for topic in target["topics"]] == [
        (1, 3),
        (25, 3),
        (5, 3),
    ]
    assert {acl["operation"] for acl in source["acls"]} == {"read", "describe", "describe_configs"}
    assert connect_access(sites.model(), "orders")["kept"] == {"users": list(target["users"]), "acls": target["acls"]}
    assert connect_access(sites.model(), "east")["kept"] == {"users": [MIRROR], "acls": source["acls"]}


def test_a_target_without_tls_has_a_user_only_on_its_source(sites):
    for host in sites.tree()["clusters"]["orders"]["nodes"]:
        sites.set(host, kafka_security="plaintext", kafka_users=None)
    set_workers(sites, kafka_connectors=None)
    assert [access["users"] for access in read_needed(sites)] == [{}, {MIRROR: {"password": MIRRORS_PASSWORD}}]


def test_an_absent_mirror_loses_its_user_and_its_way_to_the_source(sites):
    set_workers(sites, kafka_mirrors={"old": {"from": "east", "state": "absent"}})
    assert [access["users"][MIRROR] for access in read_needed(sites)] == [{"state": "absent"}] * 2
    assert "worker-1" not in read_ports(sites, "east-1")[9094]


def test_workers_reach_each_other_and_only_the_clients_port_of_both_clusters(sites):
    assert read_ports(sites, "worker-1") == {8083: ["broker-3"], 9406: ["monitor-1"], 9100: ["monitor-1"]}
    for host in ("broker-1", "east-1"):
        assert [port for port, sources in read_ports(sites, host).items() if "worker-1" in sources] == [9094]


def test_a_broker_and_a_worker_on_one_host_leave_separately(sites):
    assert set(read_ports(sites, "broker-3", leaving=["broker-3"])) == {8083, 9406, 9100}
    assert set(read_ports(sites, "broker-3", without_worker=True)) == set(read_ports(sites, "broker-1"))
    assert read_ports(sites, "broker-3", leaving=["broker-3"], without_worker=True) == {}
    assert read_ports(sites, "worker-1", without_worker=True) == {}


def test_a_step_of_security_waits_until_connect_is_out_of_the_inventory(sites):
    def list_ways_out(cluster, after=1):
        model = from_plain(sites.model())
        problems = check_workers(model, model.clusters[cluster], Course(3, {"node": 0}, {"node": after}))
        return [(problem.step.playbook, problem.step.tags) for problem in problems]

    assert (list_ways_out("orders"), list_ways_out("orders", after=0)) == ([("uninstall", "connect")], [])
    assert list_ways_out("east") == [("again", "")]
    set_workers(sites, kafka_mirrors=None, kafka_connectors=None)
    assert list_ways_out("east") == []
    sites.groups["kafka_connect"] = []
    assert list_ways_out("orders") == []


def test_the_log_files_of_both_versions_have_the_levels(sites):
    set_workers(sites, kafka_connect_log_levels={"root": "WARN", "io.debezium": "DEBUG"})
    files = connect_log_config(sites.model(), "worker-1")["files"]
    old, new = (
        parse_properties(files["log4j.properties"]),
        yaml.safe_load(files["log4j2.yaml"])["Configuration"]["Loggers"],
    )
    assert (old["log4j.rootLogger"], old["log4j.logger.io.debezium"]) == ("WARN, FILE, STDOUT", "DEBUG")
    assert (new["Root"]["level"], new["Logger"][0]) == ("WARN", {"name": "io.debezium", "level": "DEBUG"})
