# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter plugin: java_properties."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from ..module_utils._base.untag import untag_value
from ..module_utils._files.java_properties import write_properties

DOCUMENTATION = r"""
name: java_properties
short_description: Write a dict as the lines of a Java properties file
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.public]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Java reads exactly the given keys and values from the result, whatever characters they contain.
  - The lines are sorted by key, and contain only ASCII characters.
options:
  _input:
    description: Keys and values, all of them strings.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Write the properties of a client
  ansible.builtin.copy:
    content: "{{ {'client.id': 'orders', 'group.id': 'bill: ing'} | kraftops.kafka.java_properties }}"
    dest: /etc/orders-client.properties
    mode: "0644"
"""

RETURN = r"""
_value:
  description: The text of the file, one line per key.
  type: str
"""


def java_properties(properties: Mapping[str, Any]) -> str:
    """Return the text of a properties file."""
    return write_properties({str(key): str(value) for key, value in untag_value(properties, templated=False).items()})


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"java_properties": java_properties}
