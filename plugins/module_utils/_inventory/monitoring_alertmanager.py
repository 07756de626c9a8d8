# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check Alertmanager's receivers with the inventory, so that a broken one is rejected before any host is contacted."""

from __future__ import annotations

from collections.abc import Container, Mapping
from dataclasses import replace

from .._base.problems import Findings
from .._model.model import MonitoringNode
from .._monitoring.alertmanager import Wishes, build_configuration
from .variable_reader import HostReader

RECEIVERS, WATCHDOG, SMTP = "alertmanager_receivers", "alertmanager_watchdog", "alertmanager_smtp"


def check_receivers(
    monitoring: Mapping[str, MonitoringNode],
    readers: Mapping[str, HostReader],
    refused: Container[tuple[str, str]],
    findings: Findings,
) -> None:
    """Check the receivers of all hosts that run Alertmanager; variables in `refused` are already reported."""
    for host, node in monitoring.items():
        if not node.alertmanager_install or any((host, name) in refused for name in (RECEIVERS, WATCHDOG, SMTP)):
            continue
        given = {name: readers[host].given(name) for name in (RECEIVERS, WATCHDOG, SMTP)}
        host_findings = Findings()
        build_configuration(Wishes(given[RECEIVERS] or [], given[WATCHDOG] or {}, given[SMTP] or {}), host_findings)
        findings.problems += [replace(problem, host=host) for problem in host_findings.problems]
