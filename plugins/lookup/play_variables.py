# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup plugin: play_variables."""

from __future__ import annotations

DOCUMENTATION = r"""
name: play_variables
short_description: (Internal) The variables that a playbook sets, and the inventory does not
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - The model of the clusters is read from the variables of the hosts. C(vars) and C(vars_files) of a play, or of an
    C(import_playbook), are not among them, so they would be ignored without a word.
  - Compares the values as they are written; no template is evaluated. Leaves out variables that begin with C(ansible_).
"""

EXAMPLES = r"""
- name: Show what this play sets by itself
  kraftops.kafka.show_text:
    lines: "{{ query('kraftops.kafka.play_variables') }}"
"""

RETURN = r"""
_raw:
  description: The names of variables that have another value in this play than in the inventory, or that only the play has.
  type: list
  elements: str
"""

from typing import Any

from ansible.plugins.lookup import LookupBase


class LookupModule(LookupBase):
    """The lookup, as Ansible looks for it."""

    def run(self, _terms: list[Any], variables: Any = None, **_options: Any) -> list[str]:
        """Return the names."""
        declared = variables["hostvars"].raw_get(variables["inventory_hostname"])
        # Ansible sets its own for each task.
        own = {name: value for name, value in variables.items() if not name.startswith("ansible_")}
        return sorted(
            name for name, value in own.items() if name not in declared or not _is_same(declared[name], value)
        )


def _is_same(declared: Any, value: Any) -> bool:
    # To compare an encrypted value, Ansible decrypts it, for which the password may be missing.
    return declared is value or bool(declared == value)
