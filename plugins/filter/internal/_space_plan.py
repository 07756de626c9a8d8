# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the way out of full disks."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _space_plan
short_description: Plan how a Kafka cluster gets space on its disks again
version_added: 0.4.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Contacts no host; reads the results of M(kraftops.kafka.kafka_space_info).
positional: hostvars, hosts, topics, share, confirmed
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  hosts: {description: The nodes of one cluster that the run may change., type: list, elements: str, required: true}
  topics: {description: The cluster's C(kafka_topics)., type: list, elements: dict, required: true}
  share: {description: The share of each file system that must be free., type: float, required: true}
  confirmed: {description: The topics that may lose messages., type: list, elements: str, default: []}
"""

EXAMPLES = r"""
- name: Space | Show the plan
  kraftops.kafka.show_text:
    lines: "{{ (__kafka_model | kraftops.kafka.space_plan(hostvars, ansible_play_hosts, kafka_topics, 0.1)).lines }}"
"""

RETURN = r"""
_value:
  description:
    - The C(lines) of the plan, and C(next_steps) if it is refused.
    - The hosts that are C(stopping) to start again, and the directories whose reserve is C(released) for that. The C(share) to wait for.
    - For M(kraftops.kafka.kafka_free_space), the C(controller) to run on, whether the run C(brakes), the C(configs), and those to
      C(restore) in the end.
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._results.space import SpacePlan
from ansible_collections.kraftops.kafka.plugins.module_utils._topics.declared import parse_topics
from ansible_collections.kraftops.kafka.plugins.module_utils._topics.free_space import Host, choose_share, plan_space


def space_plan(model: Any, hostvars: Any, hosts: Any, topics: Any, share: Any, confirmed: Any = ()) -> SpacePlan:
    """Return the plan; see DOCUMENTATION."""
    parsed, results = from_plain(model), read_results(hostvars, hosts)
    cluster = parsed.nodes[next(iter(results))].cluster
    share = choose_share(float(share), parsed.clusters[cluster].disk_brake)
    found = [Host(parsed.nodes[name], own.space, share) for name, own in results.items() if "topics" in own.space]
    return plan_space(cluster, found, parse_topics(untag_value(topics)), untag_value(confirmed))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_space_plan": space_plan}
