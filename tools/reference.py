"""The sections of docs/reference.md that are not tables of a role: versions, ports, confirmations, roles and plugins."""

from __future__ import annotations

import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import yaml

ROOT = Path(__file__).resolve().parents[1]
sys.path.append(str(ROOT / ".collections"))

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


def write_surface() -> list[str]:
    """Return whom each role and plugin is for, the groups for module_defaults, and the deprecated names."""
    surface, runtime = (
        yaml.safe_load((ROOT / "meta" / name).read_text(encoding="utf-8")) for name in ("surface.yml", "runtime.yml")
    )
    lines = [
        "Use the public ones in your own plays; `ansible-doc` has their examples. Internal ones are parts of the playbooks, which",
        "prepare their input. What a release offered keeps working in both columns ([upgrading.md](upgrading.md)).",
        "",
        "| kind | public | internal |",
        "| --- | --- | --- |",
    ]
    for kind in ("role", "module", "filter", "lookup", "callback"):
        public, internal = (_list_names(surface[audience].get(kind, [])) for audience in ("public", "internal"))
        lines.append(f"| {kind} | {public} | {internal} |")
    lines += [
        "",
        "Modules that talk to Kafka run on one of its nodes, with `become`. The playbook `kraftops.kafka.validate` sets the fact",
        "`kafka_model`, the input of the public filters. With `module_defaults`, a play sets the connection once:",
        "",
        "| group | sets the option | for the public modules |",
        "| --- | --- | --- |",
    ]
    for group, members in runtime["action_groups"].items():
        names = _list_names([name for name in members if name in surface["public"]["module"]])
        lines.append(f"| `group/kraftops.kafka.{group}` | `{group}` | {names} |")
    lines += [
        "",
        "These names are deprecated. They work, with a warning:",
        "",
        "| name | what to do |",
        "| --- | --- |",
    ]
    for name, route in runtime["plugin_routing"]["modules"].items():
        lines.append(f"| module `{name}` | {route['deprecation']['warning_text']} |")
    for name, successor in surface["deprecated"]["filter"].items():
        lines.append(f"| filter `{name}` | Use kraftops.kafka.{successor}. |")
    return lines


def _list_names(names: list[str]) -> str:
    return ", ".join(f"`{name}`" for name in names)
