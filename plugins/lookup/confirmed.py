# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup: what the operator has confirmed for this run."""

from __future__ import annotations

DOCUMENTATION = r"""
name: confirmed
short_description: (Internal) Return a confirmation if it was given for this run
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - A confirmation counts if it comes from the command line or from the playbook. One in the inventory would turn a guard off for every
    later run, so it confirms nothing.
options:
  _terms: {description: "The name of the variable, such as C(kafka_confirm_data_loss).", type: list, elements: str, required: true}
  cluster: {description: "Return only what is confirmed for this cluster, without its name.", type: str, default: ""}
"""

EXAMPLES = r"""
- name: Show the topics of cluster orders that may be deleted
  ansible.builtin.debug:
    msg: "{{ lookup('kraftops.kafka.confirmed', 'kafka_topics_allow_delete', cluster='orders') }}"
"""

RETURN = r"""
_raw:
  description: A truth value, a text or a list.
  type: list
  elements: raw
"""

from typing import Any

from ansible.plugins.lookup import LookupBase

from ..module_utils._base.confirmations import list_given, select_confirmed
from ..module_utils._base.untag import untag_value
from ..plugin_utils._confirmations import is_from_inventory


class LookupModule(LookupBase):
    """The lookup, as Ansible looks for it."""

    def run(self, terms: list[Any], variables: Any = None, cluster: str = "", **_options: Any) -> list[Any]:
        """Return the value of each variable."""
        return [select_confirmed(str(name), self._read(str(name), variables), str(cluster)) for name in terms]

    def _read(self, name: str, variables: Any) -> Any:
        value = self._templar.template(variables.get(name))
        plain = untag_value(value)
        if list_given(name, plain) and is_from_inventory(variables, name, value, self._templar.template):
            return None
        return plain
