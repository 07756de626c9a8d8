# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Kafka processes that this collection has not started: one may be the node itself, which a run can take over; others are in the way.

A node is taken over at its turn in a rolling restart. Until the last turn, old and new nodes must find each other by the same names.
"""

from __future__ import annotations

import posixpath
from collections.abc import Iterable, Mapping, Sequence

from .._base.addresses import normalize_host
from .._base.next_step import AGAIN, NO_LIMIT, NextStep
from .._base.problems import Obstacle, Problem
from .._config.foreign_listeners import find_advertised_hosts, find_losses
from .._config.listener import CLIENT, CONTROLLER, read_listeners
from .._config.listeners import name_listener
from .._host.installation import find_predecessor
from .._model.model import Cluster, Node
from .._results.host_report import HostReport, PortListener
from .._results.installations import KafkaProcess, OtherProcess

UNIT = "kafka.service"


def find_strangers(report: HostReport) -> list[OtherProcess]:
    """Return the other processes, on a host that this collection has not set up."""
    return (
        [] if report["manifest"] else [other for other in report.get("others", []) if other != find_predecessor(report)]
    )


def is_held_by(listener: PortListener, others: Iterable[OtherProcess]) -> bool:
    """Return whether one of these processes listens, by its user if the process is not visible."""
    return any(
        listener["pid"] == other["pid"] or (not listener["pid"] and listener["user"] == other["user"])
        for other in others
    )


def check_takeover(
    cluster: Cluster, node: Node, report: HostReport, allowed: bool, bare: Sequence[str]
) -> list[Problem]:
    """Return why a run cannot take a node over; none if it can, or if there is nothing to take over.

    `bare` are the nodes outside of the run that this collection has never set up.
    """
    process = find_predecessor(report)
    if process is None:
        return []
    name = process["unit"] or f"process {process['pid']}"
    problems = [] if cluster.is_found else [Problem(node.name, *loss) for loss in find_losses(process["network"])]
    if not allowed:
        why = "runs the node, and this collection has not taken it over yet"
        step = NextStep("Take the nodes over first, which restarts them one at a time", "site")
        problems.append(Obstacle(node.name, name, "", why, "Run kraftops.kafka.site first", step))
    problems += [Problem(node.name, name, "", why, fix) for why, fix in _find_obstacles(cluster, node, process)]
    if allowed and bare:
        why = f"cannot be replaced yet: the gate asks the other nodes, and this run does not set up {', '.join(bare)}"
        fix = "Run without --limit. kafka_roll_max_nodes=1 takes over a single node"
        step = NextStep("Set up all nodes, and take over only one", AGAIN, {"kafka_roll_max_nodes": "1"}, NO_LIMIT)
        problems.append(Obstacle(node.name, name, "", why, fix, step))
    return problems


def check_unit(process: KafkaProcess) -> Iterable[tuple[str, str]]:
    """Yield why a node could not be rolled back to its previous service, and what to do."""
    if not process["unit"]:
        why = "runs the node without a service, so it could not be started again"
        yield why, "Start Kafka as a systemd service first"
    if process["unit"] == UNIT and process.get("is_packaged"):
        yield "runs the node, and its unit belongs to a package", f"Copy the unit to /etc/systemd/system/{UNIT} first"


def _find_obstacles(cluster: Cluster, node: Node, process: OtherProcess) -> Iterable[tuple[str, str]]:
    """Yield why, and what to do."""
    yield from check_unit(process)
    if node.is_broker and sorted(map(posixpath.normpath, process["log_dirs"])) != sorted(node.log_dirs):
        yield f"stores data in {', '.join(process['log_dirs'])}", "Set kafka_log_dirs to the same directories"
    if posixpath.normpath(process["metadata_log_dir"]) != node.metadata_log_dir:
        yield (
            f"has its metadata log in {process['metadata_log_dir']}",
            "Set kafka_metadata_log_dir to the same directory",
        )
    if not cluster.is_found:  # found.py compares all properties of the listeners
        yield from _compare_listeners(cluster, node, process)


def _compare_listeners(cluster: Cluster, node: Node, process: OtherProcess) -> Iterable[tuple[str, str]]:
    advertised = find_advertised_hosts(process["network"], process.get("host_name", ""), bool(cluster.quorum_voters))
    for host in dict.fromkeys(
        host for host in advertised.values() if normalize_host(host) != normalize_host(node.address)
    ):
        yield f"advertises {host}, but the node would advertise {node.address}", f"Set kafka_address: {host}"
    opened = {listener.name: listener.bound.port for listener in read_listeners(process["network"])}
    wanted = list_listeners(cluster, node)
    if opened != wanted:
        why = f"listens as {describe_listeners(opened)}, but the inventory says {describe_listeners(wanted)}"
        yield (
            why,
            "Other nodes could not reach it. Correct kafka_listener_names and the ports, or change the node first",
        )


def list_listeners(cluster: Cluster, node: Node) -> dict[str, int]:
    """Return the port of each listener that a node has without TLS."""
    return {name_listener(cluster, name): port for name, port in node.ports.items() if name in (CLIENT, CONTROLLER)}


def describe_listeners(ports: Mapping[str, int]) -> str:
    """Return the listeners as readable text."""
    return " and ".join(f"{name} ({port})" for name, port in ports.items())


def check_quorum(cluster: Cluster, node: Node, report: HostReport) -> list[Problem]:
    """Return problems of a node in a static quorum, whose controllers are listed in every node's file (kraft.version 0)."""
    metadata = next(item for item in report["directories"] if item["path"] == node.metadata_log_dir)
    if metadata.get("static_quorum") and not cluster.quorum_voters:
        why = "missing, but the quorum is static: the node would start without voters"
        fix = "Set it to controller.quorum.voters of the nodes, as kraftops.kafka.adopt writes it"
        return [Problem(node.name, "kafka_quorum_voters", "", why, fix)]
    if cluster.quorum_voters and node.is_controller and not metadata["meta"]:
        why = "is a blank controller, and no controller can be added to a static quorum"
        fix = "From Kafka 4.1 on, make the quorum dynamic first (docs/kafka_upgrade.md)"
        # This check stops finalize.yml too, for as long as the host is in the inventory.
        text = (
            f"If {node.name} was a controller before, mount its disk. If it is new, take it out of the inventory and of "
            "kafka_quorum_voters until the quorum is dynamic. Making it dynamic cannot be undone"
        )
        step = NextStep(text, "finalize", {"kafka_finalize": f"{cluster.name}:kraft.version"})
        return [Obstacle(node.name, "kafka_metadata_log_dir", node.metadata_log_dir, why, fix, step)]
    return []
