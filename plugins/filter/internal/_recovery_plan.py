# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: how a quorum that has lost its majority can be recovered."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _recovery_plan
short_description: Plan the recovery of a quorum that has lost its majority
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Finds the controllers that have lost their metadata log, and the best copy that is left on any node.
  - Contacts no host; reads the results of M(kraftops.kafka.host_info) and M(kraftops.kafka.kafka_metadata_info).
positional: hostvars, recover_from
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  recover_from: {description: The host whose copy the operator has confirmed., type: str, default: ""}
"""

EXAMPLES = r"""
- name: Recovery | Show what a recovery would do
  kraftops.kafka.show_text:
    lines: "{{ (__kafka_model | kraftops.kafka.recovery_plan(hostvars)).lines }}"
"""

RETURN = r"""
_value:
  description:
    - C(lines) that explain the state, and C(problems) that prevent a recovery.
    - C(confirmed), whether to do it; C(source), the host with the copy, empty if no controller has lost its log.
    - C(hosts), those of the cluster that answered.
    - C(voters), the hosts of all controllers; C(lost), by host the identity of each controller without a log; C(epoch) to begin with.
    - C(starting), the controllers that are stopped and have Kafka; C(blank), those that have lost a data directory.
    - C(next_steps) for M(kraftops.kafka.refuse).
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._recovery.quorum import plan_recovery


def recovery_plan(model: Any, hostvars: Any, recover_from: Any = "") -> dict[str, Any]:
    """Return the plan; see DOCUMENTATION."""
    parsed = from_plain(model)
    return plan_recovery(parsed, read_results(hostvars, parsed.nodes), str(untag_value(recover_from))).as_dict()


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_recovery_plan": recovery_plan}
