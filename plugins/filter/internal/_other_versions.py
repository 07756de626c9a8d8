# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the nodes of a cluster that run another version of Kafka than the declared one."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _other_versions
short_description: Return the nodes that do not run the declared version of Kafka
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Reads the results of M(kraftops.kafka.host_info). Skips nodes that did not answer, and blank ones.
positional: hostvars, cluster
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  cluster: {description: The name of the cluster., type: str, required: true}
"""

EXAMPLES = r"""
- name: Show the nodes that still wait for an upgrade
  ansible.builtin.debug:
    msg: "{{ __kafka_model | kraftops.kafka.other_versions(hostvars, 'orders') }}"
"""

RETURN = r"""
_value: {description: The names of the nodes., type: list, elements: str}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results


def other_versions(model: Any, hostvars: Any, cluster: Any) -> list[str]:
    """Return the nodes; see DOCUMENTATION."""
    found = from_plain(model).clusters[str(untag_value(cluster))]
    results = read_results(hostvars, found.nodes)
    return [host for host, result in results.items() if result.version not in ("", found.version)]


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_other_versions": other_versions}
