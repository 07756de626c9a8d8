# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup plugin: template_text."""

from __future__ import annotations

DOCUMENTATION = r"""
name: template_text
short_description: (Internal) The rendered text of a template
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - The same as P(ansible.builtin.template#lookup) without options, for roles that render many templates on each host.
  - That lookup copies all variables of the host with everything in them, each time. That took a fifth of the CPU time of a run that changes
    nothing. This one shares them with the template, so a template must not change lists or dictionaries in place.
options:
  _terms:
    description: Paths of templates.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
- name: Install | Write the unit
  ansible.builtin.copy:
    content: "{{ lookup('kraftops.kafka.template_text', 'node_exporter.service.j2') }}"
    dest: /etc/systemd/system/node_exporter.service
    mode: "0644"
"""

RETURN = r"""
_raw:
  description: The text of each template.
  type: list
  elements: str
"""

from collections.abc import Mapping
from typing import Any

from ansible.plugins.loader import lookup_loader
from ansible.plugins.lookup import LookupBase

from ..plugin_utils._role_steps import HAS_TRUST

# Before ansible-core 2.19, output such as JSON is turned into data unless this is set. Later versions warn about the option.
AS_TEXT = {} if HAS_TRUST else {"convert_data": False}


class SharedVariables(dict[str, Any]):
    """Variables of which a deep copy shares the values."""

    def __deepcopy__(self, _memo: Any) -> dict[str, Any]:
        """Return a dictionary of its own, because the lookup adds variables to it."""
        return dict(self)


class LookupModule(LookupBase):
    """The lookup, as Ansible looks for it."""

    def run(self, terms: list[Any], variables: Mapping[str, Any] | None = None, **_options: Any) -> list[str]:
        """Return the texts."""
        template = lookup_loader.get("ansible.builtin.template", loader=self._loader, templar=self._templar)
        texts: list[str] = template.run(terms, SharedVariables(variables or {}), **AS_TEXT)
        return texts
