"""The tables of the filter tests once more, all rows together, through the real playbook: it must say the same."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from tests.unit.plugins.filter import test_placement as placement
from tests.unit.plugins.filter.internal.test_server_properties import REFUSED as REFUSED_PROPERTIES
from tests.unit.plugins.filter.test_quorum import REFUSED as REFUSED_SIZES
from tests.unit.plugins.inventories import Inventory
from tests.unit.plugins.module_utils._inventory.test_topology_values import REFUSED as REFUSED_VALUES


def rows() -> dict[str, list[Any]]:
    """Return the changed inventories of each table."""
    return {
        "topology": [Inventory().set(host, **change) for host, change, _why in REFUSED_VALUES],
        "server_properties": [
            Inventory().set("all", kafka_version=version).set("broker-1", kafka_properties={key: value})
            for version, key, value, _why, _fix in REFUSED_PROPERTIES
        ],
        "quorum": [
            Inventory(controllers=count).set("all", kafka_quorum_sizes=listed) for count, listed, _why in REFUSED_SIZES
        ],
        "racks": [
            placement.racks(Inventory(len(controllers), len(brokers)), controllers, brokers)
            for controllers, brokers, _why in placement.RACKS
        ],
        "replication": [
            Inventory(brokers=brokers).set("all", kafka_replication_factor=factor, kafka_min_insync_replicas=min_isr)
            for brokers, factor, min_isr, _why in placement.REPLICATION
        ],
    }


ROWS = rows()


def combined(inventories: list[Any]) -> Any:
    """Return one inventory with a cluster for each row."""
    whole = Inventory(controllers=0, brokers=0, monitoring=False)
    for number, one in enumerate(inventories):
        for group, hosts in one.groups.items():
            whole.groups[group] += [f"r{number}-{host}" for host in hosts]
        for host, variables in one.hostvars.items():
            named = {"kafka_security": "plaintext", **variables}  # as the filters' tests have it
            if host in one.groups["monitoring"]:
                named["grafana_admin_password"] = "Zq8vN2xLr7Tk4w"
            if named.get("kafka_cluster_name") == "orders":
                named["kafka_cluster_name"] = f"orders-{number}"
            whole.hostvars[f"r{number}-{host}"] = named
    return whole


def written(whole: Any, path: Path) -> Path:
    """Write an inventory file; the order of the hosts stays."""
    tree = {
        "kafka": {
            "hosts": dict.fromkeys(whole.groups["kafka"]),
            "children": {
                group: {"hosts": dict.fromkeys(whole.groups[group])} for group in ("kafka_controllers", "kafka_brokers")
            },
        },
        "monitoring": {"hosts": dict.fromkeys(whole.groups["monitoring"])},
        "all": {"hosts": whole.hostvars},
    }
    path.write_text(json.dumps(tree))
    return path


def test_tables(validate: Any, tmp_path: Path) -> None:
    """All in one inventory, since a run takes longer than a cluster more."""
    whole = combined([row for rows in ROWS.values() for row in rows])
    done = validate(written(whole, tmp_path / "hosts.json"))
    assert len(done.lines) > sum(map(len, ROWS.values())) / 2
    assert sorted(done.lines) == sorted(whole.check()["lines"])
    assert (done.code, done.connected) == (2, False)
