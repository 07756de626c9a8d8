# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter plugin: placement."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible.errors import AnsibleFilterError

from ..module_utils._base.errors import InputError
from ..module_utils._inventory import cluster_placement as _placement
from ..module_utils._inventory.cluster_fault_tolerance import describe_tolerance
from ..module_utils._inventory.cluster_plain_data import PlacementCheck, check_hosts, is_model, reject_options
from ..module_utils._model.model import from_plain
from ..module_utils._results.inventory import PlainFindings
from ..plugin_utils._role_specs import read_role_defaults

DOCUMENTATION = r"""
name: placement
short_description: Check replication and racks, and describe which failures a cluster survives
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.public]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Checks the replication factor and min ISR against the number of brokers, and how controllers and replicas are spread over racks.
  - Does not check the number of controllers, which P(kraftops.kafka.quorum#filter) does.
  - A problem does not fail the task; test C(problems) with M(ansible.builtin.assert). Invalid input is an error.
options:
  _input:
    description:
      - A mapping of each host to its rack. An empty rack means that the host has none.
      - Alternatively, the fact C(kafka_model), or the C(model) that the filter P(kraftops.kafka.inventory_check#filter) returns.
        The model has its settings from the inventory, and takes no options.
    type: raw
    required: true
  controllers:
    description: The hosts that are controllers; by default, all that O(brokers) does not list. With V([]), only brokers are checked.
    type: list
    elements: str
    version_added: 0.3.0
  brokers:
    description: The hosts that are brokers; by default, all that O(controllers) does not list. With V([]), only controllers are checked.
    type: list
    elements: str
    version_added: 0.3.0
  replication_factor:
    description: The number of replicas of each partition.
    type: int
    default: 3
    version_added: 0.3.0
  min_insync_replicas:
    description: The number of replicas that a write with C(acks=all) needs.
    type: int
    default: 2
    version_added: 0.3.0
  placement_policy:
    description: With V(warn), findings about racks are only warnings. For the model, set C(kafka_placement_policy).
    type: str
    default: enforce
    choices: [enforce, warn]
    version_added: 0.3.0
"""

EXAMPLES = r"""
- name: Stop unless the cluster survives the loss of a rack
  ansible.builtin.assert:
    that: not placement.problems
    fail_msg: "{{ placement.lines }}"
  vars:
    racks: {c1: a, c2: b, c3: c, b1: a, b2: b, b3: c}
    placement: "{{ racks | kraftops.kafka.placement(controllers=['c1', 'c2', 'c3']) }}"

# The playbook kraftops.kafka.validate sets kafka_model.
- name: Show which failures the clusters survive
  ansible.builtin.debug:
    msg: "{{ (kafka_model | kraftops.kafka.placement).answers }}"
"""

RETURN = r"""
_value:
  description:
    - A dict with C(problems) and C(warnings). Each entry has C(host), C(variable), C(value), C(why) and C(fix).
    - For plain data, C(lines) has the problems and then the warnings as text.
      C(answers) is a list of sentences that say which failures the cluster survives.
    - For the model, C(answers) has such a list for each cluster.
  type: dict
"""


class ModelPlacements(PlainFindings):
    """The result for the model."""

    answers: dict[str, list[str]]


def placement(given: Any, /, **options: object) -> PlacementCheck | ModelPlacements:
    """Check replication and racks; see DOCUMENTATION."""
    try:
        if not is_model(given):
            return check_hosts(given, options, read_role_defaults())
        reject_options(options)
    except InputError as error:
        raise AnsibleFilterError(f"kraftops.kafka.placement: {error}") from None
    parsed = from_plain(given)
    tolerance = {name: describe_tolerance(parsed, name) for name in parsed.clusters}
    result: ModelPlacements = {"answers": tolerance, **_placement.check_placement(parsed).plain()}
    return result


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"placement": placement}
