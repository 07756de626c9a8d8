# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup plugin: grafana_dashboards."""

from __future__ import annotations

DOCUMENTATION = r"""
name: grafana_dashboards
short_description: (Internal) The files for Grafana's folder of dashboards
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Returns the collection's dashboards with their links, those of the user with their inputs filled in, and one with the runbooks.
  - Ansible never takes the texts for templates. Files may be encrypted with Ansible Vault.
options:
  _terms: {description: Patterns of files on the control node to add., type: list, elements: str}
  folder: {description: The folder on the host., type: str, required: true}
  content_dir: {description: A folder on the control node whose dashboards replace the collection's., type: str, default: ""}
  datasources: {description: The data sources that the inventory adds., type: list, elements: dict, default: []}
  alertmanager: {description: Whether Grafana has the collection's data source for Alertmanager., type: bool, default: false}
  logs_type: {description: The type of the collection's data source for logs; empty without one., type: str, default: ""}
  logs_url: {description: The link from a node to a search of its logs., type: str, default: ""}
  runbook_url: {description: URL of a folder with the runbooks; empty for those in Grafana., type: str, default: ""}
  root_url: {description: Grafana's external URL., type: str, default: ""}
  has_workers: {description: Whether to include the dashboard of Kafka Connect., type: bool, default: false, version_added: 0.3.0}
"""

EXAMPLES = r"""
- name: Write the dashboards
  kraftops.kafka.config_files:
    files: "{{ query('kraftops.kafka.grafana_dashboards', '/srv/own/*.json', folder='/etc/grafana/dashboards/kafka') }}"
"""

RETURN = r"""
_raw:
  description: The C(path) and C(content) of each file.
  type: list
  elements: dict
"""

from typing import Any

from ansible.errors import AnsibleLookupError
from ansible.plugins.loader import lookup_loader
from ansible.plugins.lookup import LookupBase

from ..module_utils._base.untag import untag_value
from ..module_utils._inventory.monitoring_dashboards import OURS, VAULT, match_folder, read_matches, read_runbooks
from ..module_utils._monitoring.dashboards import DashboardFault, complete_dashboards, drop_unused, select_dashboards
from ..module_utils._monitoring.data_sources import list_sources
from ..module_utils._monitoring.grafana_access import find_root_path


class LookupModule(LookupBase):
    """The lookup, as Ansible looks for it."""

    def run(self, terms: list[Any], variables: Any = None, **options: Any) -> list[dict[str, str]]:
        """Return the files."""
        given = untag_value(options)
        content_dir = given.get("content_dir")
        base = self._read([match_folder(content_dir or OURS)], variables)
        sources = list_sources(
            given.get("datasources", []), bool(given.get("alertmanager")), given.get("logs_type", "")
        )
        ours, replacing = ({}, base) if content_dir else (drop_unused(base, bool(given.get("has_workers"))), {})
        selection = select_dashboards(ours, replacing, self._read(untag_value(terms), variables), sources)
        _refuse(selection.problems)
        urls = (given.get("runbook_url", ""), given.get("logs_url", ""), find_root_path(given.get("root_url", "")))
        texts = complete_dashboards(selection, read_runbooks(), *urls)
        return [{"path": f"{given['folder']}/{name}", "content": text} for name, text in texts.items()]

    def _read(self, patterns: list[str], variables: Any) -> dict[str, str]:
        texts, problems = read_matches(patterns)
        _refuse(problems)
        for path in (path for path, text in texts.items() if text.startswith(VAULT)):
            lookup = lookup_loader.get("ansible.builtin.file", loader=self._loader, templar=self._templar)
            texts[path] = untag_value(lookup.run([path], variables, rstrip=False)[0])
        return texts


def _refuse(problems: list[DashboardFault]) -> None:
    """Fail, because the role would otherwise remove the dashboards that it cannot read."""
    if problems:
        raise AnsibleLookupError(" ".join(f"{path}: {why}. {fix}." for path, why, fix in problems))
