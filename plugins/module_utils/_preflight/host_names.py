# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check what the hosts' addresses resolve to on other hosts. A host's own view matters little: Kafka listens on every address."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Mapping
from itertools import chain

from .._base.problems import Problem, list_hosts
from .._model.model import MonitoringNode, Node
from .._results.host_report import HostReport, ResolvedName

Answers = dict[tuple[str, ...], list[str]]

RESOLVE = "Add the name there (DNS or /etc/hosts), or set kafka_address to a name that every node can resolve"
ELSEWHERE = "Fix /etc/hosts there, or set kafka_address to an address that every node can reach"
ONE = "Make the name resolve to one address on every node"
OWN = "Make this host's name resolve to its own address there (Debian's 127.0.1.1 is fine), or set kafka_address"


def check_names(nodes: Iterable[Node | MonitoringNode], reports: Mapping[str, HostReport]) -> list[Problem]:
    """Check that every address means the same host on all others. Skip nodes that did not answer: their names may be gone too."""
    problems = []
    for node in nodes:
        if node.name in reports:
            problems += check_name(node, reports)
    return problems


def check_name(node: Node | MonitoringNode, reports: Mapping[str, HostReport]) -> list[Problem]:
    """Check what one address resolves to, on the other hosts first."""
    name, address = node.name, node.address
    answers: Answers = {}
    unresolved: dict[str, list[str]] = {}
    for host, report in reports.items():
        answer = report["names"].get(address)
        if answer and not answer["addresses"]:
            unresolved.setdefault(answer["error"], []).append(host)
        elif answer and host != name:
            answers.setdefault(tuple(answer["addresses"]), []).append(host)
    faults = [(f"does not resolve on {list_hosts(hosts)}: {error}", RESOLVE) for error, hosts in unresolved.items()]
    faults += [
        (
            f"resolves to the loopback address {', '.join(addresses)} on {list_hosts(hosts)}, which points each of those hosts to itself",
            ELSEWHERE,
        )
        for addresses, hosts in answers.items()
        if any(is_loopback(item) for item in addresses)
    ]
    if len(answers) > 1:
        listed = "; ".join(
            f"{', '.join(resolved)} on {list_hosts(hosts)}" for resolved, hosts in sorted(answers.items())
        )
        faults.append((f"resolves differently: {listed}", ONE))
    faults += check_own(reports[name]["names"].get(address), answers)
    return [Problem(name, "kafka_address", address, why, fix) for why, fix in faults]


def check_own(own: ResolvedName | None, answers: Answers) -> list[tuple[str, str]]:
    """Check that a host does not resolve its own name to another host. Any of its own addresses is fine."""
    elsewhere = set(chain.from_iterable(answers))
    if not own or not elsewhere or not own["addresses"]:
        return []
    if any(is_loopback(item) or item in elsewhere for item in own["addresses"]):
        return []
    why = f"resolves to {', '.join(own['addresses'])} on this host itself, but to {', '.join(sorted(elsewhere))} on the others"
    return [(why, OWN)]


def is_loopback(address: str) -> bool:
    """Return whether an address, possibly with a zone, means the host itself."""
    return ipaddress.ip_address(address.split("%")[0]).is_loopback
