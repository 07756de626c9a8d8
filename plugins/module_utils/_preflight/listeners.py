# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that the inventory keeps the ports and listener names of running nodes: the other nodes, tools and clients know only those."""

from __future__ import annotations

from collections.abc import Mapping

from .._base.problems import Problem
from .._config.found import MARK
from .._config.listener import CLIENT, CONTROLLER, CONTROLLER_TLS, INTERNAL, OF_CONTROLLERS, read_ports
from .._config.listeners import PORTS, WITH_TLS
from .._config.property_types import split_list
from .._model.model import Node
from .._results.host_report import HostReport

FIX = (
    "Set it to {port}. To offer clients another port, use kafka_listeners. To change this port, stop Kafka on the node, and run "
    "kraftops.kafka.site --limit {host}"
)


def check_listeners(node: Node, report: HostReport) -> list[Problem]:
    """Return a problem for each listener of a running node that has another port in the inventory."""
    if not report["kafka_active"] or node.found_properties:  # found.py checks the latter
        return []
    return _check_ports(node, read_ports(report.get("network") or {}))


def check_renamed(node: Node, report: HostReport, names: Mapping[str, str]) -> list[Problem]:
    """Return the problems of a running node whose listeners have, or are to get, other `names` than the collection's."""
    network = report.get("network") or {}
    # takeover.py and found.py check the other nodes.
    if not report["kafka_active"] or report.get("others", []) or node.found_properties or MARK in network:
        return []
    opened, of_controllers = read_ports(network), split_list(network.get(OF_CONTROLLERS, CONTROLLER))
    loaded = {
        # Once a broker has TLS, only clients use its other listeners, and they know no names.
        CLIENT: [name for name in opened if name not in (*of_controllers, *WITH_TLS) and INTERNAL not in opened],
        CONTROLLER: [name for name in of_controllers if name != CONTROLLER_TLS],
    }
    lost = [
        f"{own.lower()}: {running[0]}"
        for own, running in loaded.items()
        if running and names.get(own, own) not in running
    ]
    if lost and opened:
        why = "would rename listeners of the running node, and the other nodes find it only by their names"
        fix = f"Restore kafka_listener_names: {{{', '.join(lost)}}}"
        return [Problem(node.name, "kafka_listener_names", "", why, fix)]
    return _check_ports(node, {own: opened[name] for own, name in names.items() if name != own and name in opened})


def _check_ports(node: Node, opened: Mapping[str, int]) -> list[Problem]:
    variables: dict[str, str] = {}
    for role in node.roles:
        variables.update(PORTS[role])
    problems = []
    for name, port in node.ports.items():
        if name in variables and opened.get(name, port) != port:
            why = f"Kafka listens on {opened[name]}, where the other nodes and all tools connect"
            fix = FIX.format(port=opened[name], host=node.name)
            problems.append(Problem(node.name, variables[name], str(port), why, fix))
    return problems
