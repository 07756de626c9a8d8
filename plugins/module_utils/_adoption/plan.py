# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Turn the reports from a running cluster's hosts into an inventory, and list the settings that this collection cannot keep."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from typing import Any

from .._base.problems import Problem, format_finding
from .._base.text import count_things
from .._base.values import BadValueError, cluster_name
from .._config.properties import complete_properties
from .._inventory.components import BROKERS, CONTROLLERS, KAFKA
from .._model.model import from_plain
from .._preflight.found_takeover import refuse_old_report
from .._results.installations import InstallationInfoResult
from .._results.inventory import InventoryCheck
from .differences import TakeoverChange, compare_installation, compare_properties, format_changes
from .found_node import FoundNode
from .found_security import describe_kept
from .inventory_files import Variables, arrange_files
from .questions import find_questions
from .refusals import check_answer, check_cluster, check_node
from .resources import export_resources
from .sorted_properties import SortedProperties, sort_properties
from .variables import describe_cluster, describe_node, find_voters, split_properties

# Checks an inventory: groups and the variables of each host, as `inventory_check` takes them.
Check = Callable[[Mapping[str, list[str]], Mapping[str, Variables]], InventoryCheck]
# For a takeover these variables must match the nodes, so editing the inventory cannot fix a problem with them.
OF_THE_NODES = ("kafka_log_dirs", "kafka_metadata_log_dir", "kafka_listener_names", "kafka_quorum_voters")


@dataclass(frozen=True)
class Adoption:
    """The result for a cluster: the inventory's `files` by path, and `lines` to print. With `problems` there are no files."""

    problems: list[str] = field(default_factory=list)
    lines: list[str] = field(default_factory=list)
    files: dict[str, Any] = field(default_factory=dict)


def plan_adoption(
    name: str, answers: Mapping[str, InstallationInfoResult], connections: Mapping[str, Variables], check: Check
) -> Adoption:
    """Return the inventory of a cluster that will have this name, or all problems that prevent its adoption."""
    problems, nodes = _check_name(name), []
    for host, answer in answers.items():
        if unusable := check_answer(host, answer):
            problems += unusable
            continue
        node = FoundNode(
            host,
            answer["processes"][0],
            connections[host],
            old_programs=answer.get("old_programs", ""),
            node_exporter=next(iter(answer.get("node_exporters", ())), None),
        )
        nodes.append(node)
    if any(node.needs_own_security for node in nodes):
        problems += [refuse_old_report(node.host) for node in nodes if "security" not in node.process]
        nodes = [replace(node, keeps_security="security" in node.process) for node in nodes]
    for node in nodes:
        problems += check_node(node)
    problems += check_cluster(nodes)
    if problems or not nodes:
        return Adoption([format_finding(asdict(problem)) for problem in problems])
    return _describe(name, sorted(nodes, key=lambda node: node.node_id), check)


def _check_name(name: str) -> list[Problem]:
    try:
        cluster_name(name)
    except BadValueError as bad:
        why = f"the cluster is named after the folder, and {name} is {bad.why}"
        return [Problem("", "kafka_adopt_inventory", "", why, bad.fix)]
    return []


def _describe(name: str, nodes: Sequence[FoundNode], check: Check) -> Adoption:
    common = describe_cluster(name, nodes)
    names = {"client": "CLIENT", "controller": "CONTROLLER", **common.get("kafka_listener_names", {})}
    properties = {node.host: sort_properties(node, common["kafka_version"], tuple(names.values())) for node in nodes}
    own, voters = split_properties(nodes, properties), find_voters(nodes)
    hosts = {node.host: {**common, **describe_node(node, voters), **own[node.host]} for node in nodes}
    groups = {
        KAFKA: [node.host for node in nodes],
        CONTROLLERS: [node.host for node in nodes if node.is_controller],
        BROKERS: [node.host for node in nodes if node.is_broker],
    }
    checked = check(groups, {host: _without_questions(variables) for host, variables in hosts.items()})
    lasting = [problem for problem in checked["problems"] if problem["variable"] in OF_THE_NODES]
    if lasting:
        return Adoption([format_finding({**problem, "fix": "Change it on the nodes first"}) for problem in lasting])
    changes = _find_changes(nodes, properties, checked["model"], common["kafka_version"])
    export = export_resources(nodes, from_plain(checked["model"]))
    lines = [
        _describe_cluster(nodes),
        *_list_section("What stays as it is (kafka_security: found)", describe_kept(nodes)),
        *_list_section("What would change if this collection managed these nodes", format_changes(changes)),
        *_list_section("What the inventory declares as it is now", export.describe_files()),
        *_list_section("What the inventory does not declare, and runs leave unchanged", export.describe_left_out()),
        *_list_section("What you need to decide or fill in", find_questions(name, nodes, properties)),
        *_list_section(
            "What kraftops.kafka.validate will ask you to correct", map(format_finding, checked["problems"])
        ),
    ]
    return Adoption(lines=lines, files={**arrange_files(groups, hosts), **export.files})


def _without_questions(variables: Variables) -> Variables:
    """Return variables without the properties that a person must set."""
    return {
        name: {key: item for key, item in value.items() if item is not None} if isinstance(value, dict) else value
        for name, value in variables.items()
    }


def _find_changes(
    nodes: Sequence[FoundNode], properties: Mapping[str, SortedProperties], model: Any, version: str
) -> list[TakeoverChange]:
    typed, changes = from_plain(model), []
    for node in nodes:
        desired, _findings = complete_properties(typed, node.host)
        changes += compare_installation(node, version, typed.nodes[node.host].app_log_dir)
        changes += compare_properties(node, desired, properties[node.host].refused, version)
    return sorted(changes, key=lambda change: change.key)


def _describe_cluster(nodes: Sequence[FoundNode]) -> str:
    cluster_id = next(iter(nodes[0].metas.values()))["cluster_id"]
    members = ", ".join(f"{node.host} ({node.node_id}, {' and '.join(node.roles)})" for node in nodes)
    return f"Cluster {cluster_id} has {count_things(len(nodes), 'node')} with Kafka {nodes[0].process['version']}: {members}."


def _list_section(title: str, lines: Iterable[str]) -> list[str]:
    listed = [f"  {line}" for line in lines]
    return ["", f"{title}:", *listed] if listed else []
