# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter plugin: written_as."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible.errors import AnsibleFilterError

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._files.formats import WRITERS, FormatError

DOCUMENTATION = r"""
name: _written_as
short_description: Quote text for a file format, so that its reader gets exactly that text
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - For formats that have no filter in Ansible. Use C(to_json) and C(to_yaml) for JSON and YAML, and C(quote) for shells.
  - Returns text that needs no quoting unchanged. Fails for text that the format cannot represent.
positional: format
options:
  _input:
    description: The value, a string or something that can be written as one, such as a number.
    type: raw
    required: true
  format:
    description:
      - C(java_argument), one argument for C(java @argfile).
      - C(systemd_argument), one argument of a command line in a unit; C(systemd_word), one word of a list such as C(ReadWritePaths=);
        C(systemd_text), the whole value of a setting such as C(Description=); C(systemd_environment), a value in an
        C(EnvironmentFile=).
      - C(ini_value) and C(ini_name), a value, and a section or a key, of C(grafana.ini).
      - C(rainer_string) and C(rainer_expression), a string for an object parameter and for an expression in C(rsyslog.conf).
      - C(yaml_string), a string in YAML that may have emoji, which C(to_json) writes in a form that YAML refuses.
    type: str
    required: true
    choices:
      [java_argument, systemd_argument, systemd_word, systemd_text, systemd_environment, ini_value, ini_name, rainer_string,
       rainer_expression, yaml_string]
"""

EXAMPLES = r"""
- name: Write a JVM option that contains a space and a hash
  ansible.builtin.debug:
    msg: "{{ '-Dapplication.name=orders #1' | kraftops.kafka.written_as('java_argument') }}"
"""

RETURN = r"""
_value:
  description: The text for the file.
  type: str
"""


def written_as(value: Any, format: str) -> str:
    """Return a value for a file format; see DOCUMENTATION."""
    try:
        return WRITERS[format](str(untag_value(value, templated=False)))
    except FormatError as problem:
        raise AnsibleFilterError(str(problem)) from None


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"_written_as": written_as}
