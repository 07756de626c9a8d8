# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter plugin: quorum."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from ..module_utils._inventory import quorum as _quorum
from ..module_utils._model.model import from_plain

DOCUMENTATION = r"""
name: quorum
short_description: Check the number of controllers
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.public]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Reports a problem if the number of controllers is even, or is not listed in C(kafka_quorum_sizes).
  - Reports only a warning if the cluster has combined nodes and the number of its dedicated controllers is valid.
options:
  _input:
    description: The fact C(kafka_model), or the C(model) that the filter P(kraftops.kafka.inventory_check#filter) returns.
    type: dict
    required: true
"""

EXAMPLES = r"""
# The playbook kraftops.kafka.validate sets kafka_model.
- name: Show how many controllers may be lost
  ansible.builtin.debug:
    msg: "{{ (kafka_model | kraftops.kafka.quorum).clusters['orders'].tolerated }}"
"""

RETURN = r"""
_value:
  description: A dict with C(problems), C(warnings) and C(clusters). Each cluster has C(voters), C(majority) and C(tolerated).
  type: dict
"""


def quorum(model: Mapping[str, Any]) -> dict[str, Any]:
    """Return the quorum of each cluster."""
    clusters, findings = _quorum.check_quorum(from_plain(model))
    return {"clusters": clusters, **findings.plain()}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"quorum": quorum}
