# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check the nodes of a cluster with `kafka_security: found` against what runs on their hosts."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import chain

from .._base.identity import FOUND_FOLDER
from .._base.problems import Problem
from .._config import jaas
from .._config.found import JAAS_FILE, MARK, SECRETS_FILE, name_secret
from .._config.links import read_links
from .._config.listener import BOUND, read_listeners
from .._host.installation import find_predecessor
from .._model.model import FOUND, Cluster, Node
from .._results.host_report import HostReport, KeptFiles
from .._results.installations import Security
from .found_takeover import check_node, check_rights, refuse_old_report

VARIABLE = "kafka_security"
FIRST = "Take the node over with the inventory that kraftops.kafka.adopt writes, and change this afterwards"


def check_found(cluster: Cluster, nodes: Mapping[str, Node], reports: Mapping[str, HostReport]) -> list[Problem]:
    """Return the problems of one cluster, whatever its kafka_security is."""
    processes = {host: process for host, report in reports.items() if (process := find_predecessor(report))}
    own = {host: report for host, report in reports.items() if host not in processes}
    marked = [host for host, report in own.items() if MARK in (report.get("network") or {})]
    if not cluster.is_found:
        why = "this node keeps the listeners of another installation, and the change would cut off all its clients"
        return [Problem(host, VARIABLE, cluster.security, why, f"Set {VARIABLE}: {FOUND} again") for host in marked]
    if unread := [host for host, process in processes.items() if "security" not in process]:
        return [refuse_old_report(host) for host in unread]
    problems = list(_check_origin(cluster, own, marked, bool(processes)))
    for host, process in processes.items():
        problems += check_node(host, process["security"], nodes[host].is_broker, reports[host]["clock"]["time"])
        problems += _compare_settings(nodes[host], process["security"])
    problems += check_rights({host: process["security"] for host, process in processes.items()}, cluster.brokers)
    for host, report in own.items():
        problems += _check_files(nodes[host], report.get("found") or {})
        if host in marked and report["kafka_active"]:
            problems += _compare_links(nodes[host], report["network"])
    return problems


def refuse_own_security(cluster: Cluster) -> Problem:
    """Return why security.yml does not change a found cluster."""
    why = "this cluster keeps its own listeners, so it has no steps towards the collection's"
    return Problem(
        cluster.name,
        VARIABLE,
        FOUND,
        why,
        "Change its properties in the inventory, and run kraftops.kafka.site (docs/adopt.md)",
    )


def _check_origin(
    cluster: Cluster, own: Mapping[str, HostReport], marked: list[str], has_others: bool
) -> Iterator[Problem]:
    """Report a cluster that was never taken over as it was found."""
    for host in (
        host for host, report in own.items() if report.get("network") and report["manifest"] and host not in marked
    ):
        why = "this node has the collection's own listeners"
        yield Problem(
            host, VARIABLE, FOUND, why, "Restore the previous value. Change its security with kraftops.kafka.security"
        )
    directories = chain.from_iterable(report["directories"] for report in own.values())
    has_data = any(item["meta"] for item in directories)
    if len(own) == len(cluster.nodes) and not has_others and not has_data:
        why = "is for clusters that another installation has set up, but no node has any data"
        yield Problem(cluster.name, VARIABLE, FOUND, why, "For a new cluster, use tls+scram")


def _compare_settings(node: Node, security: Security) -> Iterator[Problem]:
    """Report differences between the inventory and the node that is taken over. Secrets are references on both sides."""
    running, declared = security["properties"], node.found_properties
    for key in sorted(key for key in {*running, *declared} if running.get(key) != declared.get(key)):
        now = f"is {running[key] or 'empty'}" if key in running else "is not set"
        yield Problem(
            node.name, key, declared.get(key, ""), f"{now} on the node, and a takeover must not change it", FIRST
        )
    if node.jaas_file != (JAAS_FILE if security["jaas_file"] else ""):
        wanted = f"Add {jaas.FILE_OPTION}{JAAS_FILE}" if security["jaas_file"] else f"Remove {jaas.FILE_OPTION}"
        why = f"the node runs with {security['jaas_file'] or 'no JAAS file'}, and a takeover must not change its logins"
        yield Problem(node.name, "kafka_java_options", "", why, wanted)


def _check_files(node: Node, kept: KeptFiles) -> Iterator[Problem]:
    """Report stores and secrets that a node needs for its next start, but that its host does not have."""
    values = [*node.found_properties.values(), node.jaas_file]
    files = {value for value in values if value.startswith(f"{FOUND_FOLDER}/")} - {*kept.get("files", ())}
    secrets = set(filter(None, map(name_secret, values))) - {*kept.get("secrets", ())}
    advice = "If another installation still has this node, start its old service instead, and run again"
    for path in sorted(files):
        yield Problem(
            node.name, path, "", "is missing, so Kafka would not start", f"Put the node's file there. {advice}"
        )
    if secrets:
        why = f"has no value for {', '.join(sorted(secrets))}, so Kafka would not start"
        yield Problem(
            node.name, SECRETS_FILE, "", why, f"Add a line name=value for each, as on the other nodes. {advice}"
        )


def _compare_links(node: Node, loaded: Mapping[str, str]) -> Iterator[Problem]:
    """Report a change in how nodes reach each other. During a rolling restart, the changed nodes would lose the others."""
    before, after = (_describe_links(properties, node.is_broker) for properties in (loaded, node.found_properties))
    for role in (role for role in before.keys() & after.keys() if before[role] != after[role]):
        why = f"the link to {role}s would change from {before[role]} to {after[role]}, which would cut this node off"
        yield Problem(
            node.name, BOUND, "", why, "Restore the properties of that listener. Listeners for clients can be changed"
        )


def _describe_links(properties: Mapping[str, str], is_broker: bool) -> dict[str, str]:
    places = {listener.name.upper(): f" at {listener.advertised}" for listener in read_listeners(properties)}
    return {role: f"{link}{places.get(link.listener, '')}" for role, link in read_links(properties, is_broker).items()}
