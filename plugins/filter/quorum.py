# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter plugin: quorum."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible.errors import AnsibleFilterError

from ..module_utils._base.errors import InputError
from ..module_utils._inventory import cluster_quorum as _quorum
from ..module_utils._inventory.cluster_plain_data import QuorumCheck, check_controllers, is_model, reject_options
from ..module_utils._model.model import from_plain
from ..module_utils._results.inventory import PlainFindings
from ..plugin_utils._role_specs import read_role_defaults

DOCUMENTATION = r"""
name: quorum
short_description: Check the number of controllers
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.public]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Reports a problem if the number of controllers is even, or is not listed in O(quorum_sizes) (for the model, in C(kafka_quorum_sizes)).
  - For the model, reports only a warning if the cluster has combined nodes and the number of its dedicated controllers is valid.
  - A problem does not fail the task; test C(problems) with M(ansible.builtin.assert). Invalid input is an error.
options:
  _input:
    description:
      - A list with the name of each controller.
      - Alternatively, the fact C(kafka_model), or the C(model) that the filter P(kraftops.kafka.inventory_check#filter) returns.
        The model has its settings from the inventory, and takes no options.
    type: raw
    required: true
  quorum_sizes:
    description: The accepted numbers of controllers, all of them odd.
    type: list
    elements: int
    default: [3, 5]
    version_added: 0.3.0
"""

EXAMPLES = r"""
- name: Stop unless the controllers form a good quorum
  ansible.builtin.assert:
    that: not quorum.problems
    fail_msg: "{{ quorum.lines }}"
  vars:
    quorum: "{{ ['kafka-1', 'kafka-2', 'kafka-3'] | kraftops.kafka.quorum }}"

# The playbook kraftops.kafka.validate sets kafka_model.
- name: Show how many controllers may be lost
  ansible.builtin.debug:
    msg: "{{ (kafka_model | kraftops.kafka.quorum).clusters['orders'].tolerated }}"
"""

RETURN = r"""
_value:
  description:
    - A dict with C(problems) and C(warnings). Each entry has C(host), C(variable), C(value), C(why) and C(fix).
    - For plain data, C(lines) has the problems and then the warnings as text.
      C(voters), C(majority) and C(tolerated) describe the quorum.
    - For the model, C(clusters) has C(voters), C(majority) and C(tolerated) for each cluster.
  type: dict
"""


class ModelQuorums(PlainFindings):
    """The result for the model."""

    clusters: dict[str, _quorum.QuorumSize]


def quorum(given: Any, /, **options: object) -> QuorumCheck | ModelQuorums:
    """Check the number of controllers; see DOCUMENTATION."""
    try:
        if not is_model(given):
            return check_controllers(given, options, read_role_defaults())
        reject_options(options)
    except InputError as error:
        raise AnsibleFilterError(f"kraftops.kafka.quorum: {error}") from None
    clusters, findings = _quorum.check_quorum(from_plain(given))
    result: ModelQuorums = {"clusters": clusters, **findings.plain()}
    return result


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"quorum": quorum}
