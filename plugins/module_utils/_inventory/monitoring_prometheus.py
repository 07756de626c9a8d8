# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check how the variables of Prometheus fit together, so that a bad addition is rejected before any host is contacted."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any

from .._base.problems import Findings
from .._model.model import Model
from .._monitoring.addition_faults import Taken, find_faults
from .._monitoring.additions import REMOTE_WRITE, RULE_FILES, RULES, Additions
from .._monitoring.web_addresses import EXTERNAL_URL, ROUTE_PREFIX, find_option
from .components import COMPONENTS, CONNECT
from .monitoring_additions import read_additions, read_own_rules
from .variable_reader import HostReader

CONTENT, TARGETS = "prometheus_content_dir", "prometheus_targets_dir"
USER, PASSWORD = "prometheus_existing_user", "prometheus_existing_password"


def check_prometheus(
    model: Model,
    readers: Mapping[str, HostReader],
    defaults: Mapping[str, Any],
    findings: Findings,
) -> None:
    """Check all monitoring hosts."""
    for host, node in model.monitoring_nodes.items():
        reader = readers[host]
        added = read_additions(reader)
        targets = os.path.normpath(str(reader.given(TARGETS) or defaults.get(TARGETS, "")))
        taken = _find_taken(reader, added, targets if node.prometheus_install else "", bool(model.workers))
        for fault in find_faults(added, taken):
            findings.problem((host, fault.variable), fault.value, fault.why, fault.fix)
        if reader.given(CONTENT) and CONTENT not in reader.refused:
            why = "replaces all of the collection's alerts and recording rules, which its dashboards need"
            fix = f"To keep them and add your own rules, use {RULE_FILES} or {RULES} instead"
            findings.warning("alerts_replaced", (host, CONTENT), reader.given(CONTENT), why, fix)
        if node.prometheus_install:
            _check_arguments(reader, "prometheus", findings)
        else:
            _check_existing(reader, added, findings)
        if node.alertmanager_install:
            _check_arguments(reader, "alertmanager", findings)


def _find_taken(reader: HostReader, added: Additions, targets: str, has_workers: bool) -> Taken:
    own = read_own_rules(str(reader.given(CONTENT) or "")) if added.rules or added.files else []
    groups = []
    for file in own:
        if isinstance(file.document, dict):
            groups += [str(group.get("name")) for group in file.document.get("groups") or [] if isinstance(group, dict)]
    jobs = {component.job for component in COMPONENTS if component.job and (has_workers or component.name != CONNECT)}
    return Taken(jobs, groups, [os.path.basename(file.path) for file in own], targets)


def _check_existing(reader: HostReader, added: Additions, findings: Findings) -> None:
    if added.remote_write:
        why = "has no effect with prometheus_install: false, because Prometheus reads it only from its main file"
        fix = "Add `remote_write` to the configuration of the existing Prometheus, and remove this variable"
        findings.warning("no_effect", (reader.host, REMOTE_WRITE), None, why, fix)
    for name, other in ((USER, PASSWORD), (PASSWORD, USER)):
        if reader.given(other) and reader.given(name) in (None, "") and name not in reader.refused:
            findings.problem((reader.host, name), None, f"missing, but {other} is set", "Set both, or neither")


def _check_arguments(reader: HostReader, program: str, findings: Findings) -> None:
    name, variable = f"{program}_arguments", f"{program}_external_url"
    given = reader.given(name)
    arguments = [str(argument) for argument in given] if isinstance(given, list) and name not in reader.refused else []
    if reader.given(variable) and find_option(arguments, EXTERNAL_URL) is not None:
        findings.problem((reader.host, name), EXTERNAL_URL, f"already set by {variable}", "Remove one of them")
    if (prefix := find_option(arguments, ROUTE_PREFIX) or "").strip("/"):
        why = "moves all endpoints under that path, but scrapes, alerts, data sources and readiness checks use /"
        fix = f"Remove it, put the path into {variable}, and let the proxy strip the path"
        findings.problem((reader.host, name), f"{ROUTE_PREFIX}={prefix}", why, fix)
