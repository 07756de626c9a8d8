# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup plugin: prometheus_additions."""

from __future__ import annotations

DOCUMENTATION = r"""
name: prometheus_additions
short_description: (Internal) The rules, jobs and remote write that the inventory adds to Prometheus on this host
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Reads C(prometheus_alert_rules), C(prometheus_alert_rules_files), C(prometheus_scrape_configs) and C(prometheus_remote_write).
    The check of the inventory has already refused invalid ones.
  - Reads the variables itself, because Ansible would take the templates in a rule for its own.
options:
  existing: {description: "Whether the Prometheus is an existing one, which gets no remote write.", type: bool, default: false}
"""

EXAMPLES = r"""
- name: Show the names of the added rule files
  kraftops.kafka.show_text:
    lines: "{{ lookup('kraftops.kafka.prometheus_additions').rules | list }}"
"""

RETURN = r"""
_raw:
  description:
    - One dict. C(rules) has the text of each rule file by its name; C(jobs) and C(remote_write) are the items of these lists as YAML.
    - C(private) is whether those contain secrets, and C(needs) lists the files on the host that they name.
  type: list
  elements: dict
"""

from dataclasses import replace
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from ..module_utils._base.problems import Findings, format_finding
from ..module_utils._inventory.monitoring_additions import read_additions
from ..module_utils._inventory.variable_reader import HostReader
from ..module_utils._monitoring.additions import (
    JOBS,
    REMOTE_WRITE,
    RULE_FILES,
    RULES,
    RenderedAdditions,
    render_additions,
)


class LookupModule(LookupBase):
    """The lookup, as Ansible looks for it."""

    def run(
        self, _terms: list[Any], variables: Any = None, existing: bool = False, **_options: Any
    ) -> list[RenderedAdditions]:
        """Return the texts."""
        host, findings = str(variables["inventory_hostname"]), Findings()
        reader = HostReader(host, variables["hostvars"][host], {}, findings)
        # An unreadable variable must not look empty: what it has added would be removed.
        anything = dict.fromkeys((RULES, RULE_FILES, JOBS, REMOTE_WRITE), (lambda value: value, None))
        reader.check_types(anything, lambda _name: True, findings)
        if findings.problems:
            raise AnsibleError(" ".join(format_finding(problem) for problem in findings.plain()["problems"]))
        added = read_additions(reader)
        return [render_additions(replace(added, remote_write=[]) if existing else added)]
