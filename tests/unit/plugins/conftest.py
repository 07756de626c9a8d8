"""Fixtures: an inventory, and a fleet of hosts as the preflight sees it, with their reports and what a run does to their disks."""

from __future__ import annotations

import copy
import itertools
from collections.abc import Callable
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.preflight_verdict import preflight
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.components import find_services
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import (
    Cluster,
    Model,
    MonitoringNode,
    Node,
    to_plain,
)
from ansible_collections.kraftops.kafka.plugins.plugin_utils._role_specs import read_role_defaults
from tests.unit.plugins.inventories import DEFAULTS, Inventory

DATA, METADATA = "/var/lib/kafka/data", "/var/lib/kafka/metadata"
GIB = 1024**3
IDS = itertools.count(1)
# The variables of components, as their roles have them.
SETTINGS = {**read_role_defaults(), "kafka_security": "plaintext"}
# What all hosts of a cluster say alike.
AGREED = {
    "security": "plaintext",
    "replication_factor": 3,
    "min_insync_replicas": 2,
    "quorum_sizes": [3, 5],
    "placement_policy": "enforce",
    "secured": False,
    "kafka_exporter_port": 9308,
    "listener_names": {},
    "quorum_voters": "",
}


PORTS = {
    "broker": {"CLIENT": 9092, "CLIENT_TLS": 9094, "INTERNAL": 9096},
    "controller": {"CONTROLLER": 9093, "CONTROLLER_TLS": 9095},
}


def fresh_id() -> str:
    """Return an id that was never given before, as long as Kafka's."""
    return f"id{next(IDS):020d}"


def node(name: str, node_id: int, role: str, cluster: str) -> dict[str, Any]:
    """Return a node of the model."""
    roles = ["broker", "controller"] if role == "combined" else [role]
    return {
        "name": name,
        "cluster": cluster,
        "node_id": node_id,
        "rack": None,
        "roles": roles,
        "role": role,
        "address": name,
        "ports": {listener: port for role in roles for listener, port in PORTS[role].items()},
        "listeners": {},
        "broker": f"{name}:9092" if "broker" in roles else "",
        "controller": f"{name}:9093" if "controller" in roles else "",
        "jmx_exporter_port": 9404,
        "log_dirs": [DATA] if "broker" in roles else [],
        "metadata_log_dir": METADATA,
        "app_log_dir": "/var/log/kafka",
        "heap": "1g",
        "heap_bytes": GIB,
        "properties": {},
        "log_levels": {},
        "log_file_size": 100 << 20,
        "log_file_count": 10,
        "log_filesystem_share": 0.5,
    }


def directory(path: str) -> dict[str, Any]:
    """Return an empty directory on a disk of its own."""
    return {
        "path": path,
        "real_path": path,
        "exists": True,
        "is_other": False,
        "closed_parent": "",
        "entries": 0,
        "strangers": [],
        "meta": None,
        "static_quorum": False,
        "mountpoint": path,
        "device": "/dev/sdb1",
        "uuid": f"uuid-of-{path.rsplit('/', 1)[1]}",
        "fstype": "xfs",
        "options": ["rw", "noatime"],
        "rotational": False,
        "size_bytes": 100 * GIB,
        "free_bytes": 90 * GIB,
    }


def blank_report(of: dict[str, Any], address: str = "10.0.0.1") -> dict[str, Any]:
    """Return what a fit and blank host reports."""
    return {
        "os": {"id": "debian", "version": "13", "name": "Debian GNU/Linux 13 (trixie)"},
        "machine": "x86_64",
        "identity": {
            "machine_id": f"id of {of['name']}",
            "boot_id": f"boot of {of['name']}",
            "namespaces": "net:[1] pid:[2] uts:[3]",
            "hardware": [f"52:54:00:00:00:{len(of['name']):02x}"],
        },
        "users": {},
        "groups": {},
        "cpus": 8,
        "memory_bytes": 16 * GIB,
        "container": "",
        "is_shared": False,
        "buffer_limits": {"net.core.rmem_max": 212992, "net.core.wmem_max": 212992},
        "java_home": "",
        "java": [{"home": "/usr/lib/jvm/java-21-openjdk-amd64", "version": 21}],
        "names": {of["address"]: {"addresses": [address], "error": ""}},
        "listeners": [],
        "unprivileged_port": 1024,
        "directories": [directory(path) for path in [of["metadata_log_dir"], *of["log_dirs"]]],
        "log_filesystem": {
            "path": of.get("app_log_dir", ""),
            "mountpoint": "/var/log",
            "size_bytes": 100 * GIB,
            "free_bytes": 90 * GIB,
            "journal_bytes": 4 * GIB,
        },
        "manifest": None,
        "kafka_active": False,
        "others": [],
        "kafka_masked": False,
        "kafka_version": "",
        "network": {},
        "clients": {},
        "trust": "",
        "monitoring_tls": False,
        "super_users": [],
        "certificates": [],
        "authority": "",
        "proposal": {"cluster_id": "", "directory_id": ""},
        "clock": {"time": 1000.5, "synchronized": True, "asked": 1000.0, "answered": 1001.0},
    }


class Fleet:
    """The hosts of one or more clusters. `accepted`, `silent` and `limit` are how the next run is called."""

    def __init__(self, controllers: int = 3, brokers: int = 3, combined: int = 0) -> None:
        self.model: dict[str, Any] = {
            "clusters": {},
            "nodes": {},
            "monitoring": [],
            "monitoring_nodes": {},
            "alertmanagers": [],
        }
        self.reports: dict[str, dict[str, Any]] = {}
        self.accepted: Any = []
        self.options: dict[str, Any] = {}
        self.silent: set[str] = set()
        self.unread: dict[str, dict[str, Any]] = {}
        self.monitors: dict[str, dict[str, Any]] = {}
        self.limit: set[str] | None = None
        self.settings: dict[str, dict[str, Any]] = {}
        self.decisions: dict[str, Any] = {}
        for number in range(1, controllers + 1):
            self.add(f"controller-{number}", number, "controller")
        for number in range(1, combined + 1):
            self.add(f"node-{number}", number, "combined")
        for number in range(1, brokers + 1):
            self.add(f"broker-{number}", 10 + number, "broker")

    def add(self, name: str, node_id: int, role: str, cluster: str = "orders") -> None:
        """Add a blank host to the inventory."""
        empty = {"name": cluster, "version": "4.3.1", "controllers": [], "brokers": [], "nodes": []}
        one = self.model["clusters"].setdefault(
            cluster, {**empty, **AGREED, "controller_bootstrap": [], "bootstrap": [], "tls_dir": "/srv/tls"}
        )
        self.model["nodes"][name] = node(name, node_id, role, cluster)
        one["nodes"].append(name)
        for kind in self.model["nodes"][name]["roles"]:
            one[f"{kind}s"].append(name)
        self.reports[name] = blank_report(self.model["nodes"][name])
        members = {item: self.model["nodes"][item]["node_id"] for item in one["nodes"]}
        for host in members:
            self.reports[host]["names"] = {
                item: {"addresses": [f"10.0.0.{number}"], "error": ""} for item, number in members.items()
            }

    def add_monitor(self, name: str = "monitor-1") -> dict[str, Any]:
        """Add a monitoring host to the inventory that is asked and fit; return its report."""
        self.model["monitoring"].append(name)
        self.model["monitoring_nodes"][name] = {
            "name": name,
            "address": name,
            "prometheus_port": 9090,
            "grafana_port": 3000,
            "alertmanager_port": 9093,
            "alertmanager_cluster_port": 9094,
            "prometheus_install": True,
            "alertmanager_install": True,
            "grafana_install": True,
            "prometheus_retention_size": "10GB",
        }
        report = blank_report(
            {"name": name, "address": name, "metadata_log_dir": "/var/lib/prometheus", "log_dirs": []}
        )
        report.update(directories=[directory(f"/var/lib/{one}") for one in ("prometheus", "alertmanager", "grafana")])
        report.update(log_filesystem=None)
        self.monitors[name] = {"report": report}
        known = {node["address"]: f"10.0.0.{node['node_id']}" for node in self.model["nodes"].values()}
        for number, monitor in enumerate(self.model["monitoring"]):
            known[monitor] = f"10.1.0.{number}"
        report["names"] = {address: {"addresses": [number], "error": ""} for address, number in known.items()}
        return report

    def remove(self, name: str) -> None:
        """Take a host out of the inventory."""
        cluster = self.model["clusters"][self.model["nodes"].pop(name)["cluster"]]
        for key in ("controllers", "brokers", "nodes"):
            cluster[key] = [item for item in cluster[key] if item != name]

    def disk(self, name: str, path: str = METADATA) -> dict[str, Any]:
        """Return a directory as a host reports it."""
        found: dict[str, Any] = next(item for item in self.reports[name]["directories"] if item["path"] == path)
        return found

    def add_disk(self, name: str, path: str) -> None:
        """Add a data directory to a broker."""
        self.model["nodes"][name]["log_dirs"].append(path)
        self.reports[name]["directories"].append(directory(path))

    def wipe(self, name: str, path: str = METADATA) -> None:
        """Empty a directory."""
        self.disk(name, path).update(meta=None, entries=0)

    def fill(self, name: str, path: str = METADATA, **values: Any) -> None:
        """Format a directory behind the collection's back."""
        meta = {"cluster_id": "foreign", "node_id": self.model["nodes"][name]["node_id"], "directory_id": fresh_id()}
        self.disk(name, path).update(meta={**meta, **values}, entries=2)

    def preflight(self) -> dict[str, Any]:
        """Return what the filter says of the fleet as it is now."""
        hostvars, others = self.answers()
        hostvars[next(iter(self.model["nodes"]))]["__kafka_other_reports"] = {"results": others}
        return preflight(self.whole_model(), hostvars, self.accepted, **self.options)

    def answers(self) -> tuple[dict[str, Any], list[dict[str, Any]]]:
        """Return the variables of the hosts with their reports, and the reports of the nodes outside the limit."""
        every = [*self.model["nodes"], *self.model["monitoring"]]
        hostvars: dict[str, Any] = {name: {} for name in every}
        others = []
        for name in self.model["nodes"]:
            self.reports[name]["proposal"] = {"cluster_id": fresh_id(), "directory_id": fresh_id()}
            result: dict[str, Any] = {"report": self.reports[name]}
            if name in self.unread:
                result = dict(self.unread[name])
            if name in self.silent:
                result = {"unreachable": True, "msg": "ssh: connect to host 10.0.0.9 port 22: No route to host"}
            if self.limit is None or name in self.limit:
                hostvars[name]["__kafka_report"] = copy.deepcopy(result)
            else:
                others.append({"item": name, **copy.deepcopy(result)})
        for name, result in self.monitors.items():
            hostvars[name]["__kafka_monitoring_report"] = copy.deepcopy(result)
        return hostvars, others

    def whole_model(self) -> dict[str, Any]:
        """Return the model with what runs on each host, as the inventory's variables have it."""
        nodes = {name: Node(**one) for name, one in self.model["nodes"].items()}
        clusters = {name: Cluster(**one) for name, one in self.model["clusters"].items()}
        groups = {
            "kafka": list(nodes),
            "kafka_controllers": [name for name, one in nodes.items() if one.is_controller],
            "kafka_brokers": [name for name, one in nodes.items() if one.is_broker],
            "monitoring": self.model["monitoring"],
        }
        addresses = {name: one["address"] for name, one in {**self.model["nodes"], **self.monitors_of_model}.items()}
        variables = {
            name: {**SETTINGS, **self.monitors_of_model.get(name, {}), **self.settings.get(name, {})}
            for name in addresses
        }
        services = find_services(groups, clusters, addresses, lambda host, name: variables[host][name])
        monitors = {name: MonitoringNode(**one) for name, one in self.monitors_of_model.items()}
        typed = {"nodes": nodes, "clusters": clusters, "monitoring_nodes": monitors, "services": services}
        return to_plain(Model(**{**self.model, **typed}))

    @property
    def monitors_of_model(self) -> dict[str, Any]:
        """Return the monitoring hosts of the model."""
        return dict(self.model["monitoring_nodes"])

    def problems(self) -> list[str]:
        """Return the problems as lines."""
        lines: list[str] = self.preflight()["lines"]["problems"]
        return lines

    def decide(self) -> dict[str, Any]:
        """Begin a run: return the decision for each node of the limit; there must be no problem."""
        result = self.preflight()
        assert result["lines"]["problems"] == []
        nodes = result["nodes"].items()
        self.decisions = {name: item for name, item in nodes if self.limit is None or name in self.limit}
        return self.decisions

    def modes(self) -> dict[str, str]:
        """Begin a run and return how each node is formatted."""
        return {name: item["format"] for name, item in self.decide().items()}

    def record(self, *names: str) -> None:
        """Carry out the stage `recorded` on some nodes, or on all."""
        for name in names or self.decisions:
            self.reports[name]["manifest"] = copy.deepcopy(self.decisions[name]["manifest"])

    def format(self, *names: str) -> None:
        """Carry out the stage `formatted`, as Kafka's tool does: the first voters' ids come from the list."""
        for name in names or self.decisions:
            decision, manifest = self.decisions[name], self.reports[name]["manifest"]
            voters = [item.split("@") for item in decision["manifest"]["initial_controllers"].split(",")]
            given = {int(voter[0]): voter[1].rsplit(":", 1)[1] for voter in voters if len(voter) == 2}
            for path in decision["directories"]:
                one = self.model["nodes"][name]
                first = decision["format"] == "initial" and path == one["metadata_log_dir"]
                directory_id = given[one["node_id"]] if first else fresh_id()
                self.fill(name, path, cluster_id=decision["cluster_id"], directory_id=directory_id)
            for item in self.reports[name]["directories"]:
                if item["meta"]:
                    directory_id = item["meta"]["directory_id"]
                    manifest["directories"][item["path"]].update(formatted=True, directory_id=directory_id)

    def start(self, *names: str) -> None:
        """Carry out the stage `started` and start Kafka."""
        for name in names or self.decisions:
            self.reports[name]["manifest"]["started"] = True
            self.reports[name].update(kafka_active=True, kafka_version="4.3.1")

    def run(self) -> dict[str, Any]:
        """Do a whole run; return its decisions."""
        self.decide()
        self.record()
        self.format()
        self.start()
        return self.decisions

    def stop(self, *names: str) -> None:
        """Stop Kafka on some nodes."""
        for name in names:
            self.reports[name]["kafka_active"] = False


@pytest.fixture
def make_fleet() -> Callable[..., Fleet]:
    """Return a maker of fleets: `make_fleet(controllers=3, brokers=3, combined=0)`."""
    return Fleet


@pytest.fixture
def fleet() -> Fleet:
    """Return three controllers and three brokers, all blank."""
    return Fleet()


@pytest.fixture
def running() -> Fleet:
    """Return three controllers and three brokers that have been set up and run."""
    fleet = Fleet()
    fleet.run()
    return fleet


@pytest.fixture
def make() -> Callable[..., Inventory]:
    """Return a maker of inventories: `make(controllers=3, brokers=3, monitoring=True)`."""
    return Inventory


@pytest.fixture
def inventory() -> Inventory:
    """Return the usual inventory."""
    return Inventory()


@pytest.fixture
def defaults() -> dict[str, Any]:
    """Return the defaults of all roles."""
    return DEFAULTS
