# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that a host's ports are free for the services that the collection runs there."""

from __future__ import annotations

from collections.abc import Iterable

from .._base.problems import Advice, Problem
from .._model.model import Model
from .._model.service import Service
from .._results.host_report import HostReport, PortListener
from . import takeover

MONITORING = "monitoring"
COCKPIT = 9090


def find_installed(model: Model, host: str, monitoring: bool = False) -> list[Service]:
    """Return the services on a host as a Kafka node, or as a monitoring host; it may be both."""
    # A worker has its own preflight, because its problems must not stop work on Kafka.
    services = [service for service in model.services[host] if service.component != "kafka_connect"]
    return [service for service in services if service.installed and (service.group == MONITORING) == monitoring]


def port_owners(services: Iterable[Service]) -> dict[int, Service]:
    """Return the service that may use each port."""
    owners = {}
    for service in services:
        for port in service.open_ports:
            owners[port] = service
    return owners


def check_ports(name: str, services: Iterable[Service], report: HostReport) -> list[Problem]:
    """Check that the services may listen on their ports and that no other process does; a packaged exporter counts as another process."""
    owners, first = port_owners(services), report.get("unprivileged_port", 0)
    why = f"only root may listen on ports below {first} on this host, and this service does not run as root"
    fix = f"Use port {first} or above, or lower net.ipv4.ip_unprivileged_port_start on the host first"
    problems = [Problem(name, "port", str(port), why, fix) for port in sorted(owners) if port < first]
    for listener in report["listeners"]:
        if listener["port"] not in owners or is_held_by(listener, owners[listener["port"]]):
            continue
        if takeover.is_held_by(listener, report.get("others", [])):
            continue  # this node, or another Kafka process that is reported elsewhere; do not advise stopping it
        process = f"{listener['command'] or 'a process'} (pid {listener['pid'] or 'unknown'}, user {listener['user']})"
        why = f"is in use by {process}" + (f" of {listener['unit']}" if listener["unit"] else "")
        service = owners[listener["port"]]
        variable = next(key for key, port in service.ports.items() if port == listener["port"])
        fix = f"Stop that process, or choose another port in {variable}"
        if service.component == "node_exporter":
            fix += ". If it is a node exporter, set node_exporter_install: false to use it"
        if is_cockpit(listener):
            why, fix = "is in use by Cockpit", f"Set {variable} to another port, or disable cockpit.socket"
        elif listener["pid"] == 1:
            fix = f"Find the socket unit with systemctl list-sockets and stop it, or choose another port in {variable}"
        problems.append(Problem(name, "port", str(listener["port"]), why, fix))
    return problems + check_units(name, owners.values(), report)


def is_cockpit(listener: PortListener) -> bool:
    """Return whether Cockpit seems to listen; systemd holds its port even while Cockpit is not running."""
    return bool(listener["port"] == COCKPIT and (listener["pid"] == 1 or listener["command"].startswith("cockpit")))


def check_units(name: str, services: Iterable[Service], report: HostReport) -> list[Problem]:
    """Check that no other installation uses one of our unit names, because its unit and configuration would be overwritten."""
    # Other installations also name the units of Prometheus' programs after the program.
    common = (service for service in services if service.job and service.in_opt and service.unit == service.component)
    components = {f"{service.unit}.service": service.component for service in common}
    programs = {listener["unit"]: listener.get("program") for listener in report["listeners"]}
    problems = []
    for unit, component in components.items():
        if (program := programs.get(unit)) and f"/{component}/{component}-" not in program:
            why = f"{unit} already runs {program}, which this collection has not installed"
            fix = "Set it to false to use the existing program, or stop that unit so that the collection replaces it"
            problems.append(Problem(name, f"{component}_install", "true", why, fix))
    return problems


def is_held_by(listener: PortListener, service: Service) -> bool:
    """Return whether the collection's own service listens: by its unit, or by its user if the process is not visible."""
    if listener["unit"]:
        return bool(listener["unit"] == f"{service.unit}.service")
    return not listener["pid"] and listener["user"] == service.user


def moved_ports(name: str, services: Iterable[Service], report: HostReport) -> list[Advice]:
    """Return a warning for each service whose port changes: firewalls, links and other scrapers must follow."""
    owners, warnings = port_owners(services), []
    for port, service in owners.items():
        held = [listener["port"] for listener in report["listeners"] if listener["unit"] == f"{service.unit}.service"]
        others = ", ".join(str(number) for number in held if owners.get(number) != service)
        if others and port not in held:
            why = f"{service.unit} now listens on {others} and will move to this port"
            fix = "Update everything that connects to it, or keep its current port in the inventory"
            warnings.append(Advice(name, "port", str(port), why, fix, "port_changes"))
    return warnings
