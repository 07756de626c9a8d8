# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that the inventory keeps the ports of running nodes: the other nodes, tools and clients know only those ports."""

from __future__ import annotations

from typing import Any

from .._base.problems import Problem
from .._config.listener import read_ports
from .._config.listeners import PORTS

FIX = (
    "Set it to {port}. To offer clients another port, use kafka_listeners. To change this port, stop Kafka on the node, and run site.yml "
    "--limit {host}"
)


def check_listeners(node: dict[str, Any], report: dict[str, Any]) -> list[Problem]:
    """Return a problem for each listener of a running node that has another port in the inventory."""
    if not report["kafka_active"] or node.get("found_properties"):  # found.py checks the latter
        return []
    opened = read_ports(report.get("network") or {})
    variables = {name: variable for role in node["roles"] for name, variable in PORTS[role].items()}
    problems = []
    for name, port in node["ports"].items():
        if name in variables and opened.get(name, port) != port:
            why = f"Kafka listens on {opened[name]}, where the other nodes and all tools connect"
            fix = FIX.format(port=opened[name], host=node["name"])
            problems.append(Problem(node["name"], variables[name], str(port), why, fix))
    return problems
