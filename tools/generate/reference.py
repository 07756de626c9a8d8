"""The sections of docs/reference.md that are not tables of a role: versions, ports, confirmations, roles and plugins."""

from __future__ import annotations

import sys
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / ".collections"))

from ansible_collections.kraftops.kafka.plugins.module_utils._base.confirmations import CONFIRMATIONS
from ansible_collections.kraftops.kafka.plugins.module_utils._base.versions import SUPPORTED
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.components import (
    COMPONENTS,
    WITH_TLS,
    Component,
)

CLIENTS, WORKERS, NODES = "clients", "Connect workers", "Kafka nodes"
FIRST_MONITOR, MONITORS, PEOPLE = "the first monitoring host", "monitoring hosts", "people"
# Who connects to the listeners of Kafka and Connect, as in _firewall/openings.py. For other ports, that follows from the component's row.
LISTENERS = {
    "kafka_tls_port": (CLIENTS, WORKERS, NODES, FIRST_MONITOR),
    "kafka_internal_port": (NODES, FIRST_MONITOR),
    "kafka_controller_tls_port": (NODES,),
    "kafka_port": (CLIENTS, WORKERS, NODES, FIRST_MONITOR),
    "kafka_controller_port": (NODES,),
    "kafka_connect_port": (WORKERS,),
}
# The listener of Connect is the only one that does not depend on kafka_security.
ONLY = {(): "only those of the same Connect cluster", WITH_TLS: "only with TLS", ("plaintext",): "only without TLS"}
PROMISE = "Every name that a release has offered keeps working, including the internal ones"


@dataclass(frozen=True)
class Port:
    """A port that the collection opens: a row of the table, and of the diagram."""

    variable: str
    default: int
    protocol: str
    owner: Component
    sources: tuple[str, ...]
    """Who connects to it."""
    remark: str


def write_versions() -> list[str]:
    """Return the versions of Kafka."""
    return [
        f"`kafka_version` accepts {', '.join(SUPPORTED)}. To use another patch release, see [software sources](../packaging/README.md)."
    ]


def list_ports(options: Mapping[str, Any]) -> list[Port]:
    """Return all ports, with Kafka's listeners first. `options` are the variables of all roles."""
    owners: dict[str, Component] = {}
    for component in COMPONENTS:
        owners |= dict.fromkeys(component.all_ports, component)
    ports = []
    for name in dict.fromkeys([*LISTENERS, *owners]):
        owner = owners[name]
        protocol = "TCP and UDP" if name == owner.peer_port else "TCP"
        sources, remark = _list_sources(name, owner), _write_remark(name, owner)
        ports.append(Port(name, options[name]["default"], protocol, owner, sources, remark))
    return ports


def _list_sources(port: str, owner: Component) -> tuple[str, ...]:
    if port in LISTENERS:
        return LISTENERS[port]
    if port == owner.peer_port:
        return (MONITORS,)
    return tuple(name for name, connects in ((PEOPLE, owner.pages), (MONITORS, owner.job)) if connects)


def _write_remark(port: str, owner: Component) -> str:
    if port in LISTENERS:
        return ONLY[owner.security]
    if port == owner.peer_port:
        return "only if there are several"
    if behind := [other.ports[0] for other in COMPONENTS if other.proxy and other.proxy == owner.switch]:
        return f"only with `{owner.switch}`, instead of `{behind[0]}`"
    return "one port for each cluster, on the first monitoring host" if owner.each_cluster else ""


def write_ports(options: Mapping[str, Any]) -> list[str]:
    """Return the section on ports."""
    lines = [
        "The control node needs only SSH access to the hosts. Each entry of `kafka_listeners` adds a TCP port for clients.",
        "The first monitoring host connects to the brokers because it runs the lag exporter and the canary.",
        "In the diagram, the dots on an arrow show who connects to that port.",
        "",
        "![The hosts with their listeners and ports, and who connects to each port, as in the table below](pictures/ports.svg)",
        "",
        "| default port | protocol | variable | opened on | who connects |",
        "| --- | --- | --- | --- | --- |",
    ]
    for port in list_ports(options):
        who = ", ".join(port.sources) + (f"; {port.remark}" if port.remark else "")
        cells = (str(port.default), port.protocol, f"`{port.variable}`", _list_names(port.owner.groups), who)
        lines.append(f"| {' | '.join(cells)} |")
    return lines


def write_confirmations() -> list[str]:
    """Return the section on confirmations."""
    return [
        "A confirmation permits one risky step for one run. Pass it with `-e`, or set it in your own playbook. A confirmation in the",
        "inventory is ignored ([data_safety.md](data_safety.md)).",
        "",
        "| example | allows the run to |",
        "| --- | --- |",
        *(f"| `-e {name}={known.example}` | {known.permits} |" for name, known in CONFIRMATIONS.items()),
    ]


def write_surface() -> list[str]:
    """Return which roles and plugins are public, the groups for module_defaults, and the deprecated names."""
    surface, runtime = (
        yaml.safe_load((ROOT / "meta" / name).read_text(encoding="utf-8")) for name in ("surface.yml", "runtime.yml")
    )
    lines = [
        "You can use the public roles and plugins in your own plays, and `ansible-doc` shows examples for them. The internal ones are",
        "parts of the collection's playbooks, which prepare their input; `meta/surface.yml` lists them.",
        "",
        f"{PROMISE} ([upgrading.md](upgrading.md#what-keeps-working)).",
        "",
        "| kind | public names |",
        "| --- | --- |",
    ]
    for kind, names in surface["public"].items():
        lines.append(f"| {kind} | {_list_names(names)} |")
    lines += [
        "",
        "Run the modules that talk to Kafka on a node of the cluster, with `become`. The public filters take the fact `kafka_model`, which",
        "the playbook `kraftops.kafka.validate` sets; `quorum` and `placement` also take [plain data](kraft.md).",
        "To set the connection once for a whole play, use these groups in `module_defaults`:",
        "",
        "| group | sets the option | for the public modules |",
        "| --- | --- | --- |",
    ]
    for group, members in runtime["action_groups"].items():
        names = _list_names([name for name in members if name in surface["public"]["module"]])
        lines.append(f"| `group/kraftops.kafka.{group}` | `{group}` | {names} |")
    lines += [
        "",
        "These names are deprecated. They still work, but print a warning:",
        "",
        "| name | what to do |",
        "| --- | --- |",
    ]
    for name, route in runtime["plugin_routing"]["modules"].items():
        if "deprecation" in route:
            lines.append(f"| module `{name}` | {route['deprecation']['warning_text']} |")
    for name, successor in surface["deprecated"]["filter"].items():
        lines.append(f"| filter `{name}` | Use kraftops.kafka.{successor}. |")
    return lines


def _list_names(names: Iterable[str]) -> str:
    return ", ".join(f"`{name}`" for name in names)
