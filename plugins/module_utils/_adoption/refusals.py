# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find out why nodes cannot be adopted: Kafka is not running or not supported, or the hosts are not exactly one whole cluster."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable

from .._base.problems import Problem, list_hosts
from .._base.versions import LINES, SUPPORTED, to_stay_on
from .._config.found_limits import find_limits
from .._config.links import find_disagreements, read_links
from .._config.property_types import split_list
from .._preflight import found_takeover
from .._preflight.takeover import check_unit
from .._results.installations import InstallationInfoResult
from .found_node import FoundNode

# Confluent's version numbers: 7.9 is Kafka 3.9, 8.0 is Kafka 4.0.
CONFLUENT_AHEAD = 4
CONFLUENT = re.compile(r"(\d+)\.(\d+)\.\d+-ccs")
SERVER = re.compile(r".+-ce")
# Ansible would read the text between these braces as a template.
BRACES = re.compile(r"\{[{%#]")
OUT = "leave the host out of kafka_adopt_hosts"


def find_version(running: str) -> str:
    """Return the version to declare for a node, empty for one that this collection does not support."""
    confluent = CONFLUENT.fullmatch(running)
    if confluent:
        running = f"{int(confluent.group(1)) - CONFLUENT_AHEAD}.{confluent.group(2)}.0"
    return to_stay_on(running)


def check_answer(host: str, answer: InstallationInfoResult) -> list[Problem]:
    """Return the problems of a host whose report does not show exactly one Kafka node."""
    if "processes" not in answer:
        why = " ".join(str(answer.get("msg") or "it was not read").split())
        return [Problem(host, "", "", f"cannot be read: {why}", f"Make it reachable, or {OUT}")]
    processes = answer["processes"]
    if len(processes) == 1:
        return []
    if not processes:
        return [Problem(host, "", "", "no Kafka is running", f"Start it, or {OUT}")]
    listed = " and ".join(f"{process['pid']} ({process['path']})" for process in processes)
    why = f"several Kafka processes are running: {listed}"
    return [Problem(host, "", "", why, "Only hosts that run a single Kafka node can be adopted")]


def check_node(node: FoundNode) -> list[Problem]:
    """Return why a single node cannot be adopted."""
    problems = [*(_check_kind(node) or _check_takeover(node)), *_check_version(node)]
    # The names in ACLs and quotas go into no file on a host, so they may have braces.
    if BRACES.search(json.dumps({**node.process, "resources": None})):
        where = [key for key, value in node.properties.items() if BRACES.search(value)]
        why = f"contains braces, which Ansible would read as a template: {', '.join(where) or 'a path or JVM option'}"
        problems.append(Problem(node.host, node.process["path"], "", why, "Change it first"))
    return problems


def _check_kind(node: FoundNode) -> list[Problem]:
    if node.process["own"]:
        why = "is already managed by this collection"
        return [Problem(node.host, node.unit, "", why, f"Use its inventory, and {OUT}")]
    if not node.process["properties"]:
        why = "cannot be read, although Kafka was started with it"
        return [Problem(node.host, node.process["path"], "", why, "Restore the file first")]
    if not node.roles:
        why = "not set, so the node runs in ZooKeeper mode"
        return [Problem(node.host, "process.roles", "", why, "Migrate the cluster to KRaft first")]
    if not node.metas:
        listed = ", ".join(node.process["directories"])
        why = f"none of the node's directories has a meta.properties: {listed}"
        return [Problem(node.host, node.process["path"], "", why, "Restore the file that Kafka was started with")]
    return []


def _check_takeover(node: FoundNode) -> list[Problem]:
    """Return what site.yml would refuse, whatever the inventory says."""
    problems = [Problem(node.host, node.unit, "", why, fix) for why, fix in check_unit(node.process)]
    if node.keeps_security:
        version = find_version(node.process["version"]) or SUPPORTED[-1]
        problems += [Problem(node.host, *loss) for loss in find_limits(node.properties, node.is_broker, version)]
        problems += found_takeover.check_node(node.host, node.security, node.is_broker, node.process["time"])
    return problems


def _check_version(node: FoundNode) -> list[Problem]:
    version = node.process["version"]
    if SERVER.fullmatch(version):
        why = "is Confluent Server, whose metadata Apache Kafka does not understand"
        return [Problem(node.host, "version", version, why, "Only Apache Kafka can be taken over")]
    if find_version(version):
        return []
    oldest, newest = (".".join(map(str, line)) for line in (min(LINES), max(LINES)))
    fix = f"Upgrade it to one of {', '.join(SUPPORTED)} first"
    return [Problem(node.host, "version", version, f"only {oldest} to {newest} are supported", fix)]


def check_cluster(nodes: Iterable[FoundNode]) -> list[Problem]:
    """Return why nodes are not one whole cluster."""
    formatted = [node for node in nodes if node.metas]
    clusters: dict[str, list[str]] = {}
    for node in formatted:
        for cluster_id in sorted({meta["cluster_id"] for meta in node.metas.values()}):
            clusters.setdefault(cluster_id, []).append(node.host)
    if len(clusters) > 1:
        listed = "; ".join(f"{cluster_id} on {list_hosts(hosts)}" for cluster_id, hosts in sorted(clusters.items()))
        return [
            Problem("", "kafka_adopt_hosts", "", f"belong to several clusters: {listed}", "Adopt one cluster at a time")
        ]
    return [*_check_versions(formatted), *_check_voters(formatted), *_check_links(formatted)]


def _check_links(nodes: list[FoundNode]) -> list[Problem]:
    """Report nodes that connect to each other in different ways, or with too few rights."""
    kept = [node for node in nodes if node.keeps_security and node.roles]
    links = {node.host: read_links(node.properties, node.is_broker) for node in kept}
    fix = "Finish the change of these listeners first"
    problems = [Problem("", key, "", why, fix) for key, why in find_disagreements(links)]
    brokers = [node.host for node in kept if node.is_broker]
    return problems + found_takeover.check_rights({node.host: node.security for node in kept}, brokers)


def _check_versions(nodes: list[FoundNode]) -> list[Problem]:
    versions: dict[str, list[str]] = {}
    for node in nodes:
        versions.setdefault(node.process["version"], []).append(node.host)
    if len(versions) < 2:
        return []
    listed = "; ".join(f"{version} on {list_hosts(hosts)}" for version, hosts in sorted(versions.items()))
    return [Problem("", "version", "", f"differs between the nodes: {listed}", "Finish that upgrade first")]


def _check_voters(nodes: list[FoundNode]) -> list[Problem]:
    """Report the quorum's voters that run on none of the hosts."""
    present = {node.node_id for node in nodes if node.is_controller}
    voters: set[int] = set()
    for node in nodes:
        voters.update(node.process["voters"], list_static_voters(node))
    missing = sorted(voters - present)
    if not missing:
        return []
    why = f"controller {', '.join(map(str, missing))} votes in the quorum, but runs on none of these hosts"
    return [Problem("", "kafka_adopt_hosts", "", why, "Add all nodes of the cluster")]


def list_static_voters(node: FoundNode) -> dict[int, str]:
    """Return `host:port` of each voter by id, if the quorum is static."""
    text = node.properties.get("controller.quorum.voters", "") if node.process["static_quorum"] else ""
    pairs = (item.partition("@") for item in split_list(text))
    return {int(node_id): place for node_id, _at, place in pairs if node_id.isdecimal()}
