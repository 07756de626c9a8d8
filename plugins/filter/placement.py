# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter plugin: placement."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from ..module_utils._inventory import placement as _placement
from ..module_utils._inventory.fault_tolerance import describe_tolerance
from ..module_utils._model.model import from_plain

DOCUMENTATION = r"""
name: placement
short_description: Check replication and racks, and describe which failures a cluster survives
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.public]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Checks the replication factor and min ISR against the number of brokers, and how controllers and replicas are spread over racks.
  - With C(kafka_placement_policy=warn), findings about racks are only warnings.
options:
  _input:
    description: The fact C(kafka_model), or the C(model) that the filter P(kraftops.kafka.inventory_check#filter) returns.
    type: dict
    required: true
"""

EXAMPLES = r"""
# The playbook kraftops.kafka.validate sets kafka_model.
- name: Show which failures the clusters survive
  ansible.builtin.debug:
    msg: "{{ (kafka_model | kraftops.kafka.placement).answers }}"
"""

RETURN = r"""
_value:
  description: A dict with C(problems), C(warnings) and C(answers). C(answers) has a list of sentences for each cluster.
  type: dict
"""


def placement(model: Mapping[str, Any]) -> dict[str, Any]:
    """Return which failures each cluster survives."""
    parsed = from_plain(model)
    tolerance = {name: describe_tolerance(parsed, name) for name in parsed.clusters}
    return {"answers": tolerance, **_placement.check_placement(parsed).plain()}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"placement": placement}
