# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: how the canary reaches each cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _canary_settings
short_description: Return how the canary reaches each cluster
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - The canary uses the listener for clients that all brokers have throughout the run.
options:
  _input: {description: The cluster model., type: dict, required: true}
"""

EXAMPLES = r"""
- name: Show the clusters in which the canary logs in with a password
  kraftops.kafka.show_text:
    lines: "{{ __kafka_model | kraftops.kafka.canary_settings | selectattr('user') | map(attribute='cluster') | list }}"
"""

RETURN = r"""
_value:
  description: For each cluster that has a canary, C(cluster), C(brokers), C(trust), C(user) and C(certificate).
  type: list
  elements: dict
"""

from dataclasses import asdict
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._config.canary import find_settings
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain


def canary_settings(model: Any) -> list[dict[str, Any]]:
    """Return the settings; see DOCUMENTATION."""
    return [asdict(settings) for settings in find_settings(from_plain(model))]


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_canary_settings": canary_settings}
