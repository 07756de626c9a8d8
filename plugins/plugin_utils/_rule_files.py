# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Generate Prometheus rule files from the sources in templates/rules.

A source is a rule file with a few extra keys: `thresholds` at its top; in an alert `profile`, `severity`, `since`, `dashboard`,
`summary` and `description` instead of labels and annotations; `each: cluster | external | canary | lag_exporter | node` in a rule to
repeat it for each one in the inventory, so that Prometheus knows what to expect even if nothing reports. `each: pause` repeats a rule for
each declared pause of consumers, and `each: severity` for each severity that policies give an alert. A file without these keys is taken
as it is.

For Connect, there is `each: worker | connector | mirror`. A group with `needs: workers` is left out if the inventory has none.

A record with `inline: true` makes no series: its expression replaces its name in the later rules of its file, where that name must have
no matcher, range or offset. It is still recorded if one of the user's own rules names it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any, TypedDict

import yaml

from ..module_utils._base.problems import Findings
from ..module_utils._model.connect import PAUSED, RUNNING, ConnectGroup
from ..module_utils._model.external import ExternalNode
from ..module_utils._model.model import Model, Node
from ..module_utils._monitoring import rule_policies
from ..module_utils._monitoring import rule_text as text
from ..module_utils._monitoring.rule_first_step import find_first_step
from ..module_utils._monitoring.rule_settings import Settings, Threshold
from ..module_utils._monitoring.runbook_links import link_runbook
from ._yaml import load_yaml

CORE, FULL = "core", "full"
OURS = ("profile", "severity", "since", "dashboard", "summary", "description", "each", "needs", "inline")


class SourceRule(TypedDict, total=False):
    """The keys that are read of a rule in a source. Prometheus' other keys are passed on."""

    alert: str
    record: str
    expr: str
    profile: str
    severity: str
    dashboard: str
    summary: str
    description: str
    each: str
    needs: str
    inline: bool


class SourceGroup(TypedDict, total=False):
    """A group of rules in a source."""

    name: str
    interval: str
    needs: str
    rules: list[SourceRule]


@dataclass(frozen=True)
class Source:
    """One file of the rules folder."""

    name: str
    thresholds: dict[str, Threshold]
    groups: list[SourceGroup]


def parse(sources: Mapping[str, str]) -> list[Source]:
    """Read the sources; a file that is not valid YAML raises yaml.YAMLError."""
    parsed = []
    for name, content in sorted(sources.items()):
        data = load_yaml(content) or {}
        parsed.append(Source(name, data.get("thresholds") or {}, data.get("groups") or []))
    return parsed


def thresholds(sources: list[Source]) -> dict[str, Threshold]:
    """Return the thresholds of all sources, each with the keys `default`, `unit` and `says`."""
    declared: dict[str, Threshold] = {}
    for source in sources:
        declared |= source.thresholds
    return declared


def build_groups(sources: list[Source], model: Model, settings: Settings, findings: Findings) -> dict[str, list[Any]]:
    """Return the groups of each rule file; files that are left without a rule are left out."""
    declared = rule_policies.write_declared(rule_policies.collect_policies(model))
    settings = replace(settings, values={**declared, **settings.values})
    files = {}
    for source in sources:
        groups = []
        for group in _expand_inline(source.groups, settings.used_records):
            if group.get("needs") == "workers" and not model.connect:
                continue
            rules: list[Any] = []
            for rule in group.get("rules", []):
                rules += _expand_rule(source, rule, model, settings, findings)
            if rules:
                groups.append({**_scaled_group(group, settings), "rules": rules})
        if groups:
            files[source.name] = groups
    return files


def format_files(files: Mapping[str, list[Any]]) -> dict[str, str]:
    """Return the text of each file. Not with libyaml, which folds lines differently: the files must be the same from every control node."""
    return {
        name: yaml.safe_dump({"groups": groups}, sort_keys=False, width=140, allow_unicode=True)
        for name, groups in files.items()
    }


def _expand_inline(groups: list[SourceGroup], used_records: frozenset[str]) -> Iterator[SourceGroup]:
    """Yield the groups of one file, with the expressions of its inline records in place of their names."""
    expressions: dict[str, str] = {}
    for group in groups:
        rules: list[SourceRule] = []
        for rule in group.get("rules", []):
            expression = text.RECORD.sub(lambda name: expressions.get(name[0], name[0]), rule["expr"])
            if rule.get("inline"):
                expressions[rule["record"]] = f"({expression})"
            if not rule.get("inline") or rule["record"] in used_records:
                rules.append({**rule, "expr": expression})
        yield {**group, "rules": rules}


def _scaled_group(group: SourceGroup, settings: Settings) -> dict[str, Any]:
    """Return Prometheus' keys of a group other than `rules`, with its interval scaled like any other duration."""
    own = {key: value for key, value in group.items() if key not in ("rules", "needs")}
    if "interval" in own:
        own["interval"] = text.scale_duration(
            text.fill_placeholders(group["interval"], settings.values, 1), settings.scale
        )
    return own


def _expand_rule(
    source: Source, rule: SourceRule, model: Model, settings: Settings, findings: Findings
) -> Iterator[dict[str, Any]]:
    """Yield the rules that a source rule expands to: none if the profile or a setting excludes it, several for `each`."""
    if rule.get("profile", CORE) == FULL and settings.profile != FULL:
        return
    if rule.get("needs") and not settings.values.get(rule["needs"]):
        return
    try:
        for labels, values in _each(rule, model):
            yield _write_rule(rule, labels, {**settings.values, **values}, settings)
    except text.UnknownNameError as name:
        where = ("", f"{source.name}: {rule.get('alert') or rule.get('record')}")
        findings.problem(where, None, f"[[ {name} ]] is undefined", "Declare it under `thresholds` of a rule file")


def _each(rule: SourceRule, model: Model) -> Iterator[tuple[dict[str, str], Mapping[str, float | str]]]:
    """Yield the labels and values of each rule that a source rule expands to. An ordinary rule yields one empty pair."""
    kind = rule.get("each", "")
    if not kind:
        yield {}, {}
    elif kind == "pause":
        for values in rule_policies.list_pauses(rule_policies.collect_policies(model)):
            yield {"max_pause": values["pause"]}, values
    elif kind == "severity":
        for severity, clause in rule_policies.split_by_severity(
            rule["severity"], rule_policies.collect_policies(model)
        ):
            yield {"severity": severity}, {"with_this_severity": clause}
    elif kind in ("worker", "connector", "mirror"):
        for cluster, connect in model.connect.items():
            for labels in _list_expected(kind, connect):
                yield {"cluster": cluster, **labels}, {}
    else:
        yield from _each_in_inventory(kind, model)


def _list_expected(kind: str, connect: ConnectGroup) -> list[dict[str, str]]:
    """Return the label of each worker, connector or mirror that must report."""
    if kind == "worker":
        return [{"instance": host} for host in connect.workers]
    if kind == "connector":
        return [{kind: name} for name, connector in connect.connectors.items() if connector.state == RUNNING]
    return [{kind: name} for name, mirror in connect.mirrors.items() if mirror.state in (RUNNING, PAUSED)]


def _each_in_inventory(kind: str, model: Model) -> Iterator[tuple[dict[str, str], Mapping[str, float | str]]]:
    """Yield labels and values of every cluster or node."""
    nodes = model.monitored_nodes
    for name, cluster in model.monitored_clusters.items():
        if kind == "cluster" or (kind == "external" and name in model.external_clusters):
            counts = {"controllers": len(cluster.controllers), "brokers": len(cluster.brokers)}
            yield {"cluster": name}, counts
        if kind == "canary" and name in model.clusters and model.clusters[name].canary:
            yield {"cluster": name}, {}
        lacks_login = name in model.clusters and model.clusters[name].is_found and name not in model.found_exporters
        if kind == "lag_exporter" and not lacks_login:
            yield {"cluster": name}, {}
        if kind == "node":
            for host in cluster.nodes:
                yield _node_labels(nodes[host]), {}


def _node_labels(node: Node | ExternalNode) -> dict[str, str]:
    """Return the labels that the node's targets carry."""
    labels = {"cluster": node.cluster, "instance": node.name, "role": node.role, "node_id": str(node.node_id)}
    return {**labels, "rack": node.rack} if node.rack else labels


def _write_rule(
    rule: SourceRule, labels: Mapping[str, str], values: Mapping[str, float | str], settings: Settings
) -> dict[str, Any]:
    """Return one rule in Prometheus' format."""
    fields = {key: value for key, value in rule.items() if key not in OURS}
    fields = text.change_texts(fields, lambda value: text.fill_placeholders(value, values, settings.scale))
    fields["expr"] = text.scale_expression(fields["expr"], settings.scale)
    for key in ("for", "keep_firing_for"):
        if key in fields:
            fields[key] = text.scale_duration(fields[key], settings.scale)
    severity = {"severity": rule["severity"]} if "severity" in rule else {}
    joined = {**severity, **labels, **fields.pop("labels", {})}
    notes = {**_annotations(rule, values, settings), **fields.pop("annotations", {})}
    return {**fields, **({"labels": joined} if joined else {}), **({"annotations": notes} if notes else {})}


def _annotations(rule: SourceRule, values: Mapping[str, float | str], settings: Settings) -> dict[str, str]:
    """Return what an alert says, its first step, where its runbook is, and which dashboard shows it."""
    if "summary" not in rule:
        return {}
    notes = {
        key: text.fill_placeholders(rule[key], values, settings.scale).strip() for key in ("summary", "description")
    }
    runbook = settings.runbooks.get(rule["alert"], "")
    # Grafana has only the collection's runbooks; a folder that the user serves may have others.
    link = link_runbook(rule["alert"], settings.runbook_url, settings.dashboard_url if runbook else "")
    notes |= {key: value for key, value in (("first_step", find_first_step(runbook)), ("runbook_url", link)) if value}
    if settings.dashboard_url:
        base = settings.dashboard_url.rstrip("/")
        notes["dashboard"] = f"{base}/d/{rule['dashboard']}?var-cluster={{{{ $labels.cluster }}}}"
    return notes
