# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the options of Prometheus or Alertmanager for its external URL."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _web_options
short_description: List the options of Prometheus or Alertmanager for its external URL
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - If the URL has a path, the options keep the program's own addresses at C(/).
positional: arguments
options:
  _input: {description: The external URL; may be empty., type: str, required: true}
  arguments: {description: "The user's arguments, which may set the URL or route prefix.", type: list, elements: str, required: true}
"""

EXAMPLES = r"""
- name: Show the options
  ansible.builtin.debug:
    msg: "{{ 'https://ops.example.com/prometheus' | kraftops.kafka.web_options([]) }}"
"""

RETURN = r"""
_value: {description: The options to add to the arguments., type: list, elements: str}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.web_addresses import list_web_options


def web_options(external_url: Any, arguments: Any) -> list[str]:
    """Return the options; see DOCUMENTATION."""
    return list_web_options(str(external_url), [str(argument) for argument in arguments])


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_web_options": web_options}
