"""An inventory of 3 controllers, 3 brokers and a monitoring host, and what the filters say about it when it is changed."""

from __future__ import annotations

import copy
import json
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import format_finding
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.check import inventory_check
from ansible_collections.kraftops.kafka.plugins.plugin_utils._artifact_components import components
from ansible_collections.kraftops.kafka.plugins.plugin_utils._role_specs import read_role_defaults, read_role_specs

# Without a version, a program is not looked up in the catalogue.
DEFAULTS: dict[str, Any] = {
    **{name: "" if name.endswith("_version") else value for name, value in read_role_defaults().items()},
    "kafka_security": "plaintext",
    "kafka_version": "4.3.1",
}
SPECS = read_role_specs()
Groups = dict[str, list[str]]
HostVars = dict[str, dict[str, Any]]


def read_plain(model):
    """Return the whole tree of a model that to_plain has written."""
    return json.loads(model["text"])


class Inventory:
    """Groups and variables, and short ways to change them."""

    def __init__(self, controllers: int = 3, brokers: int = 3, monitoring: bool = True) -> None:
        """Spread controllers and brokers over the racks a, b and c."""
        self.groups: Groups = {"kafka": [], "kafka_controllers": [], "kafka_brokers": [], "monitoring": []}
        self.hostvars: HostVars = {}
        for number in range(1, controllers + 1):
            self.add(f"controller-{number}", "kafka_controllers", kafka_node_id=number, kafka_rack="cab"[number % 3])
        for number in range(1, brokers + 1):
            self.add(f"broker-{number}", "kafka_brokers", kafka_node_id=10 + number, kafka_rack="cab"[number % 3])
        if monitoring:
            self.groups["monitoring"], self.hostvars["monitor-1"] = ["monitor-1"], {}

    def add(self, host: str, group: str, **variables: Any) -> None:
        """Add a Kafka host."""
        self.groups["kafka"].append(host)
        self.groups[group].append(host)
        self.hostvars[host] = {"kafka_cluster_name": "orders", **variables}

    def set(self, host: str, **variables: Any) -> Inventory:
        """Set variables of a host, of `all` Kafka hosts, or of `brokers` or `controllers`; None removes one."""
        several = {"all": "kafka", "brokers": "kafka_brokers", "controllers": "kafka_controllers"}
        for name in self.groups[several[host]] if host in several else [host]:
            self.hostvars[name].update(copy.deepcopy(variables))
            self.hostvars[name] = {key: value for key, value in self.hostvars[name].items() if value is not None}
        return self

    def check(self) -> dict[str, Any]:
        """Return what inventory_check says."""
        return inventory_check(self.groups, self.hostvars, DEFAULTS, SPECS, components)

    def problems(self) -> list[str]:
        """Return the problems as lines."""
        return [format_finding(one) for one in self.check()["problems"]]

    def warnings(self) -> list[str]:
        """Return the warnings as lines, without their names."""
        return [format_finding(one).removesuffix(f" [{one['name']}]") for one in self.check()["warnings"]]

    def model(self) -> dict[str, Any]:
        """Return the model."""
        model: dict[str, Any] = self.check()["model"]
        return model

    def tree(self) -> dict[str, Any]:
        """Return the whole model as plain data."""
        return read_plain(self.model())


class Sites(Inventory):
    """The clusters paris and milan, each on one host that also runs a worker."""

    def __init__(self) -> None:
        """Declare no topic and no mirror."""
        super().__init__(0, 0, monitoring=False)
        single = {"kafka_node_id": 1, "kafka_replication_factor": 1, "kafka_min_insync_replicas": 1}
        for name in ("paris", "milan"):
            self.add(f"{name}-1", "kafka_brokers", kafka_cluster_name=name, kafka_quorum_sizes=[1], **single)
        self.groups["kafka_controllers"] = self.groups["kafka_connect"] = list(self.hostvars)
        self.set("all", kafka_connect_password="Zq81-xxTr0vW")

    def mirror(self, source: str = "paris", target: str = "milan", **keys: Any) -> Sites:
        """Declare the only mirror of a target, for all topics unless `keys` name some."""
        self.set(f"{target}-1", kafka_mirrors={source: {"from": source, "topics": ["*"], **keys}})
        return self

    def said(self) -> list[str]:
        """Return the warnings of a valid inventory, without those about its small size."""
        checked, small = self.check(), ("combined_nodes", "no_racks", "one_controller", "one_replica")
        assert checked["problems"] == []
        return [format_finding(item) for item in checked["warnings"] if item["name"] not in small]
