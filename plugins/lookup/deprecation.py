# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup plugin: deprecation."""

from __future__ import annotations

DOCUMENTATION = r"""
name: deprecation
short_description: (Internal) Warn that something is deprecated
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Shows Ansible's deprecation warning for what C(meta/runtime.yml) cannot name, such as an entry point of a role.
options:
  _terms: {description: "What is deprecated, and its successor.", type: list, elements: str, required: true}
"""

EXAMPLES = r"""
- name: Logs | Name the successor
  ansible.builtin.debug:
    msg: "{{ lookup('kraftops.kafka.deprecation', 'The entry point logs of the role kafka', 'the playbook kraftops.kafka.logs') }}"
"""

RETURN = r"""
_raw:
  description: The text of the warning.
  type: list
  elements: str
"""

from typing import Any

from ansible.plugins.lookup import LookupBase

from ..plugin_utils._deprecated_calls import warn_deprecated


class LookupModule(LookupBase):
    """The lookup plugin for Ansible."""

    def run(self, terms: list[Any], variables: dict[str, Any] | None = None, **_options: Any) -> list[str]:
        """Show the warning."""
        return [warn_deprecated(*terms)]
