# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Brokers that would no longer find the quorum.

A node that is not a voter looks for a new active controller only among the bootstrap servers that its process was started with (KIP-853).
Adding a controller restarts no broker, so the last of those servers must not leave or move before the broker has restarted.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from .._base.addresses import normalize_host
from .._base.confirmations import split_items
from .._base.endpoint import Endpoint
from .._base.next_step import AGAIN, NextStep
from .._config.listeners import DYNAMIC, STATIC
from .._model.model import Node
from .._model.results import RunResults
from .._preflight.answers import find_reports, gather_answers

THEN_AGAIN = NextStep("Afterwards, run again", AGAIN)


def knows_none(properties: Mapping[str, str], addresses: Iterable[str]) -> bool:
    """Return whether a node looks for the quorum at none of these hosts. Without bootstrap servers, Kafka takes the static voters."""
    servers = split_items(properties.get(DYNAMIC) or properties.get(STATIC))
    known = {normalize_host(Endpoint.parse(server.rpartition("@")[2]).host) for server in servers}
    wanted = set(map(normalize_host, addresses))
    return bool(known and wanted) and known.isdisjoint(wanted)


def find_stranded(nodes: Iterable[Node], results: RunResults, addresses: list[str]) -> list[str]:
    """Return the running broker-only nodes, including those outside the limit, that have none of these addresses as a bootstrap server."""
    reports = find_reports(gather_answers(results)[0])
    stranded = []
    for node in nodes:
        report = reports.get(node.name)
        if node.is_controller or not report or not report.get("kafka_active"):
            continue
        if knows_none(report.get("network") or {}, addresses):
            stranded.append(node.name)
    return stranded


def advise_restart(hosts: Iterable[str]) -> NextStep:
    """Return the step after which these brokers know all controllers of the inventory."""
    return NextStep(
        "Restart these brokers, so that they know all controllers", "rolling_restart", limit=",".join(hosts)
    )
