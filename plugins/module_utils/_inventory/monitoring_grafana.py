# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check the dashboards and data sources that the inventory adds to Grafana, and warn about checks that its settings disable."""

from __future__ import annotations

import glob
import os
from collections.abc import Collection, Mapping
from typing import Any

from .._base.problems import Findings
from .._model.model import Model
from .._monitoring import data_sources, runbook_dashboard
from .._monitoring.dashboards import DashboardFault, drop_unused, select_dashboards
from .._monitoring.grafana_access import find_login_obstacle
from .monitoring_dashboards import OURS, VAULT, match_folder, read_matches
from .variable_reader import HostReader

FILES, SOURCES = "grafana_dashboard_files", "grafana_datasources"
CONTENT, FOLDER = "grafana_content_dir", "grafana_dashboards_dir"
USER, PASSWORD = "grafana_prometheus_user", "grafana_prometheus_password"


def check_grafana(
    model: Model, readers: Mapping[str, HostReader], refused: Collection[tuple[str, str]], findings: Findings
) -> None:
    """Report additions that Grafana cannot use, or that conflict with the collection's own."""
    for host, node in model.monitoring_nodes.items():
        check = _HostCheck(readers[host], refused, findings)
        check.check_sources()
        check.check_dashboards(bool(model.alertmanagers), bool(model.workers))
        check.check_prometheus_login()
        if node.grafana_install:
            check.check_settings()


class _HostCheck:
    """The checks of one monitoring host."""

    def __init__(self, reader: HostReader, refused: Collection[tuple[str, str]], findings: Findings) -> None:
        self._reader, self._refused, self._findings, self._host = reader, refused, findings, reader.host

    def _get(self, name: str, empty: Any) -> Any:
        """Return a variable; `empty` if it is unset, or already reported."""
        return empty if (self._host, name) in self._refused else self._reader.given(name) or empty

    def check_sources(self) -> None:
        entries = self._get(SOURCES, [])
        for label, (why, fix) in data_sources.find_faults(entries):
            self._findings.problem((self._host, f"{SOURCES}[{label}]"), None, why, fix)
        for entry in filter(data_sources.has_expansion, entries):
            why = "every $ reaches Grafana as a literal character, so variables and files are not expanded, and $$ stays $$"
            fix = "Set the actual value, from a vault or a lookup, and write a single $ for a dollar sign"
            where = (self._host, f"{SOURCES}[{entry.get('name')}]")
            self._findings.warning("dollar_in_data_source", where, None, why, fix)

    def check_dashboards(self, has_alertmanager: bool, has_workers: bool) -> None:
        content = str(self._get(CONTENT, ""))
        added, unread = read_matches(str(pattern) for pattern in self._get(FILES, []))
        self._report(FILES, unread)
        replacing, unread = read_matches([match_folder(content)] if content else [])
        self._report(CONTENT, unread)
        self._check_folder(added, replacing)
        if content:
            why = "these dashboards replace all of the collection's dashboards, except for the runbooks"
            fix = f"To add them instead, set {FILES}: ['{os.path.join(content, '*.json')}']"
            self._findings.warning("dashboards_replaced", (self._host, CONTENT), content, why, fix)
        if not added and not replacing:
            return
        logs = self._get("grafana_logs_datasource", data_sources.LOGS.type) if self._get("log_shipper_urls", []) else ""
        sources = data_sources.list_sources(self._get(SOURCES, []), has_alertmanager, logs)
        ours = {} if content else drop_unused(read_matches([match_folder(OURS)])[0], has_workers)
        selection = select_dashboards(ours, _drop_encrypted(replacing), _drop_encrypted(added), sources)
        self._report(FILES, selection.problems)
        for path, why, fix in selection.warnings:
            self._findings.warning("faulty_dashboard", (self._host, f"{CONTENT}[{path}]"), None, why, fix)

    def _report(self, name: str, problems: list[DashboardFault]) -> None:
        # The path goes into the variable's name, because a long value would be truncated.
        for path, why, fix in problems:
            self._findings.problem((self._host, f"{name}[{path}]"), None, why, fix)

    def _check_folder(self, added: Collection[str], replacing: Collection[str]) -> None:
        """Report a grafana_dashboards_dir that names a source folder on the control node, as it does in grafana.grafana."""
        folder = self._reader.given(FOLDER)
        if not folder or not isinstance(folder, str):
            return
        paths = set(glob.glob(match_folder(folder)))
        names = {os.path.basename(path) for path in paths}
        # The control node may be the monitoring host, in which case the folder contains the files from an earlier run.
        written = {"kafka-overview.json", runbook_dashboard.FILE, *map(os.path.basename, replacing)}
        is_source = {os.path.realpath(path) for path in paths} & {os.path.realpath(path) for path in added}
        if is_source or (names and not names & written) or not os.path.isabs(folder):
            why = "looks like your dashboards' source, but sets the destination on the host, where the role deletes other *.json files"
            fix = f"Remove {FOLDER}, and list your dashboards in {FILES}"
            if (self._host, FOLDER) in self._refused:
                self._findings.warning("dashboards_folder", (self._host, FOLDER), folder, why, fix)
            else:
                self._findings.problem((self._host, FOLDER), folder, why, fix)

    def check_prometheus_login(self) -> None:
        if any((self._host, name) in self._refused for name in (USER, PASSWORD)):
            return
        user, password = self._get(USER, ""), self._get(PASSWORD, "")
        if bool(user) != bool(password):
            has, lacks = (USER, PASSWORD) if user else (PASSWORD, USER)
            self._findings.problem((self._host, lacks), None, f"missing, but {has} is set", "Set both or neither")

    def check_settings(self) -> None:
        if obstacle := find_login_obstacle(self._get("grafana_settings", {})):
            why = f"with {obstacle}, runs cannot check the administrator's password, or whether Grafana can query Prometheus"
            fix = f"After a change, test the data source {data_sources.PROMETHEUS.name} in Grafana"
            self._findings.warning("grafana_not_checked", (self._host, "grafana_settings"), None, why, fix)


def _drop_encrypted(texts: Mapping[str, str]) -> dict[str, str]:
    """Leave out files that Ansible Vault encrypted. Only the role can decrypt them, and it checks them before it writes them."""
    return {path: text for path, text in texts.items() if not text.startswith(VAULT)}
