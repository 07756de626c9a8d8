# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter plugin: alertmanager_config."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _alertmanager_config
short_description: Build the configuration of Alertmanager
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Routes alerts by severity to the matching receivers, and the alert Watchdog to a separate receiver. Inhibits alerts that only follow
    from others.
  - Moves each secret to a separate file if Alertmanager can read it from one. In the text of the configuration, it marks the other
    secrets, so that a diff hides them.
  - Does not fail on invalid receivers; they are reported and omitted.
options:
  _input:
    description:
      - Receivers. Each has a C(name) and one or more of Alertmanager's own lists (C(webhook_configs), C(email_configs),
        C(slack_configs) and so on), and optionally C(severities) (default critical and warning) and C(matchers).
    type: list
    elements: dict
    required: true
  watchdog: {description: "Alertmanager's own lists for the alert Watchdog, such as C(webhook_configs).", type: dict, default: {}}
  smtp: {description: "Alertmanager's C(smtp_*) settings without the prefix.", type: dict, default: {}}
  timings:
    description: C(group_wait), C(group_interval) and C(repeat_interval) for each severity, and for C(watchdog).
    type: dict
    default: {}
  inhibitions:
    description: The inhibition rules; each has C(source), C(hides) and C(equal).
    type: list
    elements: dict
    default: []
  secrets_dir: {description: Folder for the files with secrets., type: str, default: /etc/alertmanager/secrets}
"""

EXAMPLES = r"""
- name: Configure | Write the configuration
  kraftops.kafka.config_files:
    files:
      - path: /etc/alertmanager/alertmanager.yml
        content: "{{ (alertmanager_receivers | kraftops.kafka.alertmanager_config).text }}"
"""

RETURN = r"""
_value:
  description: >-
    C(config); C(text), the same as YAML; C(private), whether that text has secrets; C(secrets), files with C(path) and C(content);
    C(problems) and C(warnings); C(lines) for people.
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import Findings, format_finding
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._files.marked_yaml import has_secrets, write_mapping
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.alertmanager import Wishes, build_configuration
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.config_secrets import is_secret


def alertmanager_config(receivers: Any, **wishes: Any) -> dict[str, Any]:
    """Return configuration and secrets; see DOCUMENTATION."""
    findings = Findings()
    config, secrets = build_configuration(Wishes(untag_value(receivers), **untag_value(wishes)), findings)
    messages, text = findings.plain(), write_mapping(config, is_secret)
    return {
        "config": config,
        "text": text,
        "private": has_secrets(text),
        "secrets": secrets,
        "lines": [format_finding(problem) for problem in messages["problems"]],
        **messages,
    }


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_alertmanager_config": alertmanager_config}
