# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check an inventory without contacting a host."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import asdict, replace
from functools import partial
from typing import Any

from .._base.confirmations import split_items
from .._base.grouping import SEE_ALL, add_similar, group_many
from .._base.problems import ACKNOWLEDGED, Findings, count_acknowledged, format_finding, list_hosts, merge_findings
from .._base.untag import untag_value
from .._config.properties import share_properties
from .._logging.config import check_json_logs, describe_log_limits
from .._model.model import Model, to_plain
from .._results.inventory import InventoryCheck
from . import cluster_placement as _placement
from . import cluster_topics as _topics_input
from . import cluster_topology as _topology
from . import host_artifacts as _artifact_input
from . import limits as _limits
from . import log_levels as _log_levels_input
from . import log_shipper as _log_shipper_input
from . import logger_checks as _loggers
from . import monitoring_alertmanager as _alertmanager_input
from . import property_relations as _property_relations
from . import security_users as _users_input
from . import variable_types as _variable_types
from . import variable_unread as _unread_variables
from .cluster_fault_tolerance import describe_tolerance
from .cluster_message_sizes import check_message_sizes
from .cluster_neighbors import check_neighbors
from .cluster_quorum import check_quorum
from .components import CONNECT, EXTERNAL, KAFKA, MONITORING, select_workers
from .host_plugins import check_plugins
from .monitoring_canary import check_canary
from .monitoring_grafana import check_grafana
from .monitoring_prometheus import check_prometheus
from .property_tiered_storage import check_tiered_storage
from .secret_references import with_references
from .security_authorities import check_folders
from .security_logins import check_logins, with_plain_logins
from .variable_patterns import check_patterns, list_known_topics
from .variable_reader import UNSET, HostReader

SECRETS = (
    "grafana_admin_password",
    "grafana_logs_password",
    "grafana_prometheus_password",
    "kafka_external_password",
    "log_shipper_password",
    "prometheus_existing_password",
)


def inventory_check(
    groups: Any,
    hostvars: Mapping[str, Any],
    defaults: Mapping[str, Any],
    specs: Any,
    components: Callable[[dict[str, Any]], dict[str, Any]],
    play_variables: Collection[str] = (),
    short: bool = False,
) -> InventoryCheck:
    """Return the model, problems, warnings and answers, and all of it as readable lines. None of it contains secrets.

    `specs`: the parsed meta/argument_specs.yml of all roles, which define the variables that the model does not need.
    `components` returns the artifact catalogue merged with the user's own. `play_variables` are set by the playbook, not by the inventory.
    With `short`, many findings of one kind share a line.
    """
    run, other = Findings(), Findings()
    groups, foreign = _drop_foreign_workers(groups, hostvars, run)
    ignored = [HostReader(host, hostvars[host], defaults, run) for host in foreign if host in hostvars]
    # Ansible recomputes all variables of a host on every access.
    hosts: dict[str, None] = {}
    for group in _topology.GROUPS:
        hosts.update({host: None for host in groups.get(group) or [] if host in hostvars})
    if len(hosts) > _limits.HOSTS:
        return _refuse_size(len(hosts))
    hostvars, defaults = {str(host): hostvars[host] for host in hosts}, untag_value(defaults)
    model, topology, readers = _topology.build_model(groups, hostvars, defaults)
    tolerance = max((reader.get("kafka_clock_tolerance") for reader in readers.values()), default=1)
    options = _variable_types.options_of(specs)
    known = {*defaults, *options, *UNSET, "kafka_model"}
    _unread_variables.refuse_play_variables(known.intersection(play_variables), run)
    _unread_variables.refuse_cluster_choice({host: node.cluster for host, node in model.nodes.items()}, readers, run)
    _check_variables(groups, readers, options, known, other)
    refused: set[tuple[str, str]] = set()
    for host, reader in readers.items():
        refused.update((host, name) for name in reader.refused)
    log_levels = _log_levels_input.read_run_options(groups, hostvars, run)
    _log_shipper_input.check_shipper(groups, hostvars, defaults, refused, run)
    versions = {host: model.clusters[worker.cluster].version for host, worker in model.workers.items()}
    missing = _artifact_input.check_artifacts(groups, hostvars, defaults, components, refused, run, versions)
    topics = _topics_input.check_topics(model, readers, refused, run)
    model = replace(model, replications=_topics_input.check_spare_replicas(model, topics, run))
    check_message_sizes(model, topics, run)
    check_neighbors(model, topics, run)
    known_topics = list_known_topics(model, topics)
    check_patterns(model, readers, known_topics, run)
    _users_input.check_users(model, readers, refused, known_topics, run)
    _alertmanager_input.check_receivers(model.monitoring_nodes, readers, refused, run)
    check_grafana(model, readers, refused, run)
    check_prometheus(model, readers, defaults, run)
    check_logins(model, readers, run)
    check_canary(model, readers, run)
    check_json_logs(model, run)
    check_folders(model, readers, run)
    check_plugins(model, {host: readers[host].get("kafka_artifacts") for host in (*model.nodes, *model.workers)}, run)
    check_tiered_storage(model, run)
    properties = _check_properties(model)
    _loggers.warn_unknown(model, readers, log_levels["override"], run)
    quorum, placement = check_quorum(model)[1], _placement.check_placement(model, refused)
    model = replace(model, acknowledged=_read_acknowledged([*readers.values(), *ignored]), clock_tolerance=tolerance)
    found = Findings()
    for check in (topology, quorum, placement, properties, run, other):
        found.problems += check.problems
        found.warnings += check.warnings
    problems = merge_findings(map(asdict, found.problems))
    warnings, acknowledged = model.sift_warnings(found.warnings)
    notes = {name: describe_tolerance(model, name) + describe_log_limits(model, name) for name in model.clusters}
    if not problems:
        model = replace(model, declared_partitions=_topics_input.count_partitions(model, topics))
    return {
        "model": to_plain(
            with_references(replace(with_plain_logins(model, readers), missing_programs=missing), hostvars)
        ),
        "log_levels": log_levels,
        "problems": problems,
        "warnings": warnings,
        "answers": notes,
        "lines": _lines(problems, warnings, notes, short, acknowledged),
    }


def _drop_foreign_workers(groups: Any, hostvars: Mapping[str, Any], findings: Findings) -> tuple[Any, list[str]]:
    workers = select_workers(groups, hostvars)
    foreign = [str(host) for host in groups.get(CONNECT) or [] if host not in workers]
    if not foreign:
        return groups, []
    why = f"not set, and neither are connectors or mirrors, so the group {CONNECT} is ignored for these hosts"
    fix = "Set it if the collection is to run their workers"
    findings.warning("connect_group_ignored", (list_hosts(foreign), "kafka_connect_password"), None, why, fix)
    return {**groups, CONNECT: workers}, foreign


def _read_acknowledged(readers: list[HostReader]) -> dict[str, list[str]]:
    """Return the hosts that acknowledge each warning. The check of all variables reports invalid names."""
    hosts: dict[str, list[str]] = {}
    for reader in readers:
        for name in split_items(reader.given(ACKNOWLEDGED)):
            hosts.setdefault(name, []).append(reader.host)
    return hosts


def _refuse_size(hosts: int) -> InventoryCheck:
    findings = Findings()
    why = f"the groups kafka and monitoring have {hosts} hosts, but at most {_limits.HOSTS} are supported"
    findings.problem(("", "groups"), None, why, "Give each cluster its own inventory")
    problems = findings.plain()["problems"]
    return {
        "problems": problems,
        "warnings": [],
        "model": {},
        "log_levels": {},
        "answers": {},
        "lines": _lines(problems, [], {}),
    }


def _check_properties(model: Model) -> Findings:
    """Check that the properties of each node are consistent with each other and with those of the other nodes."""
    findings = Findings()
    for cluster in model.clusters.values():
        share_properties(model, cluster, findings)
        for node in model.nodes_of(cluster.name):
            _property_relations.check_relations(node.name, node.properties, cluster.version, findings, node.log_dirs)
            _property_relations.check_heap(node, cluster.version, findings)
    return findings


def _check_variables(
    groups: Any,
    readers: dict[str, HostReader],
    options: Mapping[str, _variable_types.OptionSpec],
    known: set[str],
    findings: Findings,
) -> None:
    """Check every variable of every role on every host, and warn about unused ones."""
    readable = _variable_types.readers_of(options)
    readable = {name: how for name, how in readable.items() if name not in _log_levels_input.OPTIONS}
    members = {name: set(groups.get(name) or []) for name in (KAFKA, MONITORING, CONNECT)}
    members[KAFKA].update(groups.get(EXTERNAL) or [])
    # On other hosts, variables with this prefix may belong to another tool.
    outside_workers = {name: how for name, how in readable.items() if not name.startswith(f"{CONNECT}_")}
    for host, reader in readers.items():
        reader.check_types(
            readable if host in members[CONNECT] else outside_workers,
            partial(_variable_types.is_used, groups=[name for name, hosts in members.items() if host in hosts]),
            findings,
        )
        _warn_numeric_secrets(reader, findings)
    _unread_variables.warn_unread(readers, known, findings)


def _warn_numeric_secrets(reader: HostReader, findings: Findings) -> None:
    """Warn about passwords that YAML parsed as numbers: 0123 becomes 83."""
    for name in SECRETS:
        if reader.has(name) and type(reader.given(name)) in (int, float):
            why = "YAML parses it as a number and may have changed it: 010 becomes 8, and 1.10 becomes 1.1"
            findings.warning("numeric_secret", (reader.host, name), None, why, "Quote it")


def _lines(
    problems: list[dict[str, str]],
    warnings: list[dict[str, str]],
    notes: dict[str, list[str]],
    short: bool = False,
    acknowledged: int = 0,
) -> list[str]:
    """Return the problems and the warnings. Describe which failures each cluster survives only if there are no problems."""
    lines = []
    if problems:
        lines += [_count(len(problems), "problem"), *_format_findings(problems, short)]
    if warnings:
        lines += [_count(len(warnings), "warning"), *_format_findings(warnings, short)]
    lines += count_acknowledged(acknowledged)
    if not problems:
        for sentences in notes.values():
            lines += sentences
    return lines


def _format_findings(findings: list[dict[str, str]], short: bool) -> list[str]:
    if not short:
        return [format_finding(finding) for finding in findings]
    lines = []
    for first, *others in group_many(findings, _find_kind):
        lines.append(add_similar(format_finding(first), [other["why"].partition(": ")[0] for other in others]))
    return [*lines, SEE_ALL] if len(lines) < len(findings) else lines


def _find_kind(finding: dict[str, str]) -> tuple[str, ...]:
    """Return a finding without the topic, user or list entry that its reason begins with."""
    return tuple({**finding, "why": finding["why"].split(": ", 1)[-1]}.values())


def _count(number: int, what: str) -> str:
    return f"1 {what}:" if number == 1 else f"{number} {what}s:"
