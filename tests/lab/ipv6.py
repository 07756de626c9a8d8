"""Three throw-away nodes beside a real one, with IPv6 addresses only: what our properties, our format and our questions make of them.

They are combined nodes on the loopback address ::1 of one host, each with ports of its own, and run for seconds. Their properties come
from an inventory through the same functions as any node's, the storage is formatted by the module's own command line.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import partial
from types import SimpleNamespace
from typing import Any, cast

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.kraftops.kafka.plugins.filter.cluster_nodes import cluster_nodes
from ansible_collections.kraftops.kafka.plugins.module_utils._base.addresses import normalize_host
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._config.properties import complete_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._files.java_properties import write_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._host.storage import random_id
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.cluster_topology import build_model
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import Model, Node, to_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.cluster_identity import format_voter
from ansible_collections.kraftops.kafka.plugins.module_utils._steps import kafka_storage
from tests.lab.gates import FAILED, answer
from tests.lab.live import Live, wait_for
from tools.hosts.access import read_defaults

ADDRESS = "::1"
IDS = (1, 2, 3)
FOLDER = "/srv/kafka-ipv6"
READY_SECONDS = 120
QUORUM = "org.apache.kafka.tools.MetadataQuorumCommand"

Run = Callable[[str], str]


@dataclass(frozen=True)
class Host:
    """Where the nodes run: `run` runs a shell script there as root and returns what it prints."""

    run: Run
    java: str
    class_path: str
    version: str
    user: str = "kafka"
    folder: str = FOLDER


def beside(live: Live, name: str) -> Host:
    """Return the host of a real node, with what that runs with."""
    unit = live.run(name, "cat /etc/systemd/system/kafka.service")
    version = re.findall(r"^Description=Apache Kafka ([0-9.]+),", unit, re.MULTILINE)[0]
    java = re.findall(r"^ExecStart=(\S+)", unit, re.MULTILINE)[0]
    return Host(lambda script: live.run(name, script), java, f"/opt/kafka/kafka-{version}/libs/*", version)


def model_of(host: Host, address: str = ADDRESS) -> Model:
    """Return the model of an inventory of three combined nodes with that address."""
    names = [f"six-{number}" for number in IDS]
    groups = {"kafka": names, "kafka_controllers": names, "kafka_brokers": names, "monitoring": []}
    hostvars = {
        name: {
            "kafka_cluster_name": "six",
            "kafka_security": "plaintext",
            "kafka_version": host.version,
            "kafka_node_id": number,
            "kafka_address": address,
            "kafka_port": 19092 + 10 * number,
            "kafka_controller_port": 19093 + 10 * number,
            "kafka_log_dirs": [f"{host.folder}/{name}/data"],
            "kafka_metadata_log_dir": f"{host.folder}/{name}/metadata",
            # What a host of three nodes can bear; the internal topics are of one partition.
            "kafka_properties": {"offsets.topic.num.partitions": 1, "group.initial.rebalance.delay.ms": 0},
        }
        for number, name in zip(IDS, names)
    }
    model, findings, _readers = build_model(groups, hostvars, read_defaults())
    # All on one host is not what an inventory may say; anything else would be a fault of this one.
    assert {problem.variable for problem in findings.problems} <= {"kafka_address"}, findings.problems
    return model


def format_command(host: Host, node: Node, voters: str, cluster_id: str) -> list[str]:
    """Return the call of kafka-storage format, as the module makes it for a first start."""
    options = {
        "user": host.user,
        "java": host.java,
        "class_path": host.class_path,
        "config": f"{host.folder}/{node.name}/server.properties",
    }
    module = SimpleNamespace(params=options, get_bin_path=lambda name, **_more: name)
    decision = {"format": "initial", "cluster_id": cluster_id, "manifest": {"initial_controllers": voters}}
    return kafka_storage.format_command(cast(AnsibleModule, module), decision)


def scripts(host: Host, model: Model) -> Iterator[str]:
    """Yield what writes, formats and starts each node; each prints the process that it has started."""
    nodes = list(model.nodes.values())
    voters = ",".join(f"{format_voter(node)}:{random_id()}" for node in nodes)
    cluster_id = random_id()
    for node in nodes:
        home = f"{host.folder}/{node.name}"
        text = write_properties(complete_properties(model, node.name)[0])
        java = f"{host.java} -Xmx512m -XX:TieredStopAtLevel=1 -cp {shlex.quote(host.class_path)} kafka.Kafka {home}/server.properties"
        yield f"""
set -e
mkdir -p {home}
printf %s {shlex.quote(text)} > {home}/server.properties
chown -R {host.user} {host.folder}
{shlex.join(format_command(host, node, voters, cluster_id))} > {home}/format.log 2>&1 || {{ cat {home}/format.log; exit 1; }}
setsid setpriv --reuid={host.user} --regid={host.user} --init-groups {java} > {home}/server.log 2>&1 < /dev/null &
echo $!
"""


@contextmanager
def cluster(host: Host) -> Iterator[Model]:
    """Give a running cluster, and leave nothing of it behind."""
    model, started = model_of(host), list[str]()
    host.run(
        f"grep -q '^0\\{{31\\}}1 .* lo$' /proc/net/if_inet6 || {{ echo 'no ::1 on this host' >&2; exit 1; }}; rm -rf {host.folder}"
    )
    try:
        for script in scripts(host, model):
            started.append(host.run(script).split()[-1])
        wait_for("three brokers on ::1", READY_SECONDS, lambda: _all_started(host, model))
        yield model
    finally:
        if started:
            host.run(f"kill -9 {' '.join(started)} 2>/dev/null || true")
        host.run(f"rm -rf {host.folder}")


def _all_started(host: Host, model: Model) -> bool:
    """Return whether every broker takes connections; proc_net_tcp(5): 0A is a socket that listens."""
    found = {
        line.split()[1].split(":")[1] for line in host.run("cat /proc/net/tcp6").splitlines()[1:] if " 0A " in line
    }
    return {f"{Endpoint.parse(node.broker).port:04X}" for node in model.nodes.values()} <= found


def check(live: Live, name: str) -> None:
    """Run the three nodes on the host of a real one, and ask about them as a run asks about any node."""
    host = beside(live, name)
    with cluster(host) as model:
        advertised = complete_properties(model, next(iter(model.nodes)))[0]["advertised.listeners"]
        assert advertised == "CLIENT://[::1]:19102,CONTROLLER://[::1]:19103"
        for node in model.nodes.values():
            asked = {"node_id": node.node_id, "broker": node.broker, "controller": node.controller}
            question = {**asked, "log": f"{host.folder}/{node.name}/server.log"}
            wait_for(f"{node.name} and all that it knows", READY_SECONDS, partial(_knows_all, name, question))
        first, *others = cluster_nodes(to_plain(model), next(iter(model.clusters)))
        for kind, target in (("combined node", first), ("controller", {**first, "broker": ""})):
            question = {"gate": "before", "nodes": [target, *others], "targets": [target["name"]]}
            wait_for(f"a gate for a {kind}", READY_SECONDS, partial(_allows, name, question))
        found = host.run(
            f"{host.java} -Xmx128m -cp '{host.class_path}' {QUORUM} --bootstrap-controller {first_of(model)} describe --status"
        )
        # Kafka 3.9 writes some of them in full (0:0:0:0:0:0:0:1), depending on who was elected.
        recorded = [Endpoint.parse(text) for text in re.findall(r'"CONTROLLER://([^"]+)"', found)]
        expected = [Endpoint.parse(node.controller) for node in model.nodes.values()]
        assert [replace(one, host=normalize_host(one.host)) for one in recorded] == expected, found


def _knows_all(name: str, question: dict[str, Any]) -> bool:
    ready = answer(name, "kafka_node_ready", question)
    return bool(ready["voters"] == ready["brokers"] == list(IDS))


def _allows(name: str, question: dict[str, Any]) -> bool:
    return bool(answer(name, "kafka_restart_gate", question, codes=(0, FAILED))["allowed"])


def first_of(model: Model) -> str:
    """Return the address of the first controller."""
    return next(iter(model.nodes.values())).controller
