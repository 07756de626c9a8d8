# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter plugin: prometheus_rules."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any, Optional

from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import Findings, format_finding
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.monitoring_dashboards import read_runbooks
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring import rule_settings as _rule_settings
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.rule_text import RECORD
from ansible_collections.kraftops.kafka.plugins.module_utils._results.inventory import PlainModel
from ansible_collections.kraftops.kafka.plugins.plugin_utils import _rule_files

DOCUMENTATION = r"""
name: _prometheus_rules
short_description: Build the Prometheus rule files for the clusters of an inventory
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Sets the thresholds from the inventory in the collection's rules, omits rules that are not in the profile, adds the nodes that the
    inventory expects and its consumer policies, and scales all durations.
positional: model, settings
options:
  _input:
    description: The text of each rule file by its name.
    type: dict
    required: true
  model:
    description: The C(model) that the filter P(kraftops.kafka.inventory_check#filter) returns.
    type: dict
    required: true
  settings:
    description: A dict with C(profile), C(thresholds), C(time_scale), C(watched_topics), C(runbook_url), C(dashboard_url),
      C(scrape_interval) and C(scrape_timeout), and optionally C(sample_limit), C(lag_exporter) and C(poll_interval).
    type: dict
    required: true
  render:
    description: Whether to return the files. Without them, checking the settings takes much less time.
    type: bool
    default: true
  added:
    description: The text of each of the user's own rule files. Some intermediate series are recorded only if these use them.
    type: dict
    version_added: 0.3.0
"""

EXAMPLES = r"""
- name: Show the names of the rule files
  ansible.builtin.debug:
    msg: "{{ (__sources | kraftops.kafka.prometheus_rules(__kafka_model, __settings)).files.keys() }}"
"""

RETURN = r"""
_value:
  description: A dict of C(files) (text by name), the scaled C(scrape_interval) and C(scrape_timeout), C(problems), C(warnings), and
    the problems as C(lines) for people.
  type: dict
"""


def prometheus_rules(
    sources: Mapping[str, str],
    model: PlainModel,
    settings: _rule_settings.RuleOptions,
    render: bool = True,
    added: Optional[Mapping[str, str]] = None,
) -> dict[str, Any]:
    """Return the rule files and the scrape interval and timeout."""
    findings = Findings()
    given = untag_value(settings)
    # Without plain(), because rules may contain {{ }} of Prometheus' own templates.
    parsed = _rule_files.parse({str(name): str.__str__(text) for name, text in sources.items()})
    chosen = _rule_settings.check_settings(given, _rule_files.thresholds(parsed), findings)
    pace = _rule_settings.scale_pace(given, chosen.scale, findings)
    chosen = replace(chosen, used_records=frozenset(RECORD.findall("\n".join((added or {}).values()))))
    chosen = replace(chosen, values={**_rule_settings.find_limits(given, pace), **chosen.values})
    groups = _rule_files.build_groups(
        parsed, from_plain(model), replace(chosen, runbooks=read_runbooks() if render else {}), findings
    )
    files = _rule_files.format_files(groups) if render else {}
    messages = findings.plain()
    return {"files": files, **pace, **messages, "lines": [format_finding(problem) for problem in messages["problems"]]}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"_prometheus_rules": prometheus_rules}
