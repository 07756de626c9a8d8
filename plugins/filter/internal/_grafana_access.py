# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter plugin: grafana_access."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.grafana_access import (
    GrafanaAccess,
    describe_access,
)

DOCUMENTATION = r"""
name: _grafana_access
short_description: How a client on Grafana's host can use it
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Behind a proxy or with single sign-on, Grafana may answer under a path, and may accept no password.
options:
  _input:
    description: The settings of C(grafana.ini), by section.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Show whether Grafana accepts a password
  ansible.builtin.debug:
    msg: "{{ ({'auth.basic': {'enabled': false}} | kraftops.kafka.grafana_access).login }}"
"""

RETURN = r"""
_value:
  description:
    - A dict of C(path), under which Grafana answers on its own port; C(login), whether it accepts a password there; and
      C(administrator), whether it creates one.
  type: dict
"""


def grafana_access(settings: Mapping[str, Any]) -> GrafanaAccess:
    """Return how Grafana can be used; see DOCUMENTATION."""
    return describe_access(settings)


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"_grafana_access": grafana_access}
