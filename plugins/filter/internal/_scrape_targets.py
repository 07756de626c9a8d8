# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter plugin: scrape_targets."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import Findings
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring import scrape_targets as _scrape
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.answers import find_unchanged_exporters
from ansible_collections.kraftops.kafka.plugins.module_utils._results.inventory import PlainFindings, PlainModel

DOCUMENTATION = r"""
name: _scrape_targets
short_description: Compute the scrape targets of Prometheus
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Every target has the inventory name as the label C(instance), and C(cluster), C(role), C(node_id) and C(rack) if they apply.
  - With C(monitoring_tls), the label C(__scheme__) is C(https) for those that serve TLS.
positional: hostvars
options:
  _input:
    description: The C(model) that the filter P(kraftops.kafka.inventory_check#filter) returns.
    type: dict
    required: true
  hostvars:
    description: The variables of all hosts. Without them, every node_exporter is as the inventory says.
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Show the targets of the job node
  ansible.builtin.debug:
    msg: "{{ (__kafka_model | kraftops.kafka.scrape_targets(hostvars)).jobs.node }}"
"""

RETURN = r"""
_value:
  description: >-
    A dict C(jobs) with a list of targets and labels for each job, C(exporters) with the URL of each host's node_exporter, and C(problems)
    and C(warnings).
  type: dict
"""


class ScrapeTargets(PlainFindings):
    """The filter's result."""

    jobs: dict[str, list[_scrape.Target]]
    exporters: dict[str, str]


def scrape_targets(model: PlainModel, hostvars: Any = None) -> ScrapeTargets:
    """Return the targets of all jobs."""
    typed = from_plain(model)
    unchanged = find_unchanged_exporters(read_results(hostvars or {}, typed.nodes))
    jobs = _scrape.scrape_targets(typed, unchanged)
    return {"jobs": jobs, "exporters": _scrape.find_exporters(jobs), **Findings().plain()}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"_scrape_targets": scrape_targets}
