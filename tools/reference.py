"""The sections of docs/reference.md that are not tables of a role: versions, ports and confirmations."""

from __future__ import annotations

import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[1] / ".collections"))

from ansible_collections.kraftops.kafka.plugins.module_utils._base.confirmations import CONFIRMATIONS
from ansible_collections.kraftops.kafka.plugins.module_utils._base.versions import SUPPORTED
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.components import COMPONENTS

# Who must reach each port.
PEERS = {
    "kafka_tls_port": "clients",
    "kafka_internal_port": "Kafka nodes, the first monitoring host",
    "kafka_controller_tls_port": "Kafka nodes",
    "kafka_port": "clients, Kafka nodes, the first monitoring host",
    "kafka_controller_port": "Kafka nodes",
    "jmx_exporter_port": "monitoring hosts",
    "monitoring_tls_jmx_port": "monitoring hosts, instead of `jmx_exporter_port`; only with `monitoring_tls`",
    "mtail_port": "monitoring hosts",
    "node_exporter_port": "monitoring hosts",
    "kafka_exporter_port": "monitoring hosts; one port for each cluster, on the first monitoring host",
    "prometheus_port": "people, monitoring hosts",
    "alertmanager_port": "people, monitoring hosts",
    "alertmanager_cluster_port": "other monitoring hosts",
    "grafana_port": "people",
}
ONLY = {None: "", True: "; only with TLS", False: "; only without TLS"}


def write_versions() -> list[str]:
    """Return the versions of Kafka."""
    return [
        f"`kafka_version` takes {', '.join(SUPPORTED)}. For other patches, see [software sources](../packaging/README.md)."
    ]


def write_ports(options: Mapping[str, Any]) -> list[str]:
    """Return the table of all ports; one that PEERS lacks raises ValueError."""
    owners = {name: owner for owner in COMPONENTS for name in filter(None, [*owner.ports, owner.peer_port])}
    lines = ["| port | variable | opened on | who connects |", "| --- | --- | --- | --- |"]
    for name in sorted(owners, key=list(PEERS).index):
        groups = ", ".join(f"`{group}`" for group in owners[name].groups)
        lines.append(
            f"| {options[name]['default']} | `{name}` | {groups} | {PEERS[name]}{ONLY[owners[name].secured]} |"
        )
    return lines


def write_confirmations() -> list[str]:
    """Return the table of all confirmations."""
    rows = [f"| `-e {name}={known.example}` | {known.permits} |" for name, known in CONFIRMATIONS.items()]
    return ["| example | lets the run |", "| --- | --- |", *rows]
