# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the plan of every cluster in the inventory, from what the run has read from its nodes."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _cluster_plans
short_description: Plan the changes of all clusters of an inventory
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Collects what the tasks of P(kraftops.kafka.kafka_plan#role) read from each node, and plans the changes.
  - Contacts no host and changes nothing.
positional: hostvars, hosts
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  hosts: {description: The nodes that answered., type: list, elements: str, required: true}
  confirm:
    description: Properties that may be changed although that destroys data; a list, or comma-separated text. One that begins with
      C(<cluster>:) counts only for that cluster.
    type: list
    elements: str
    default: []
  unmanaged:
    description: What to do about dynamic properties that are neither in the inventory nor in a file.
    choices: [report, remove]
    type: str
    default: report
  everything: {description: "Restart every running node, even without a pending change.", type: bool, default: false}
  resume:
    description: With O(everything), skip the nodes that have served an open request of this kind, C(restart) or C(reboot).
    type: str
    default: ""
  digest_key:
    description: The key of the digests that replace secrets, as returned by P(kraftops.kafka.digest_key#lookup).
    type: str
  settle:
    description: Plan only the removal of dynamic values that are no longer needed after restarts.
    type: bool
    default: false
  set_up:
    description: Whether the run also sets up other components, such as exporters; the plan then has their differences.
    type: bool
    default: true
  old_clients:
    description: The cluster whose upgrade may cut off clients that are too old for the new version.
    type: str
    default: ""
  change_roles:
    description: The combined nodes that may become brokers; a list, or comma-separated text.
    type: list
    elements: str
    default: []
  upgrade:
    description: Whether the run may change the release line of Kafka, or go back to an older patch.
    type: bool
    default: false
  foreign:
    description: Deprecated; use O(unmanaged). With it, the result also has C(interim) and C(dynamic).
    choices: [report, remove]
    type: str
"""

EXAMPLES = r"""
- name: Plan | Show what would change
  kraftops.kafka.show_text:
    lines: "{{ (__kafka_model | kraftops.kafka.cluster_plans(hostvars, groups['kafka_checked'])).lines }}"
"""

RETURN = r"""
_value:
  description:
    - C(clusters), the plan of each cluster by name; C(lines) for people; C(changed) and C(refused) for all clusters.
    - C(next_steps), the ways out of what is refused, for M(kraftops.kafka.refuse). The plan of a refused cluster has its own.
    - The plan of a cluster has C(phases), a list with one entry. That entry has C(differences), C(operations) for
      M(kraftops.kafka.kafka_configs), and C(restart), the nodes in the order of their turns.
    - C(components) of the plan of a cluster has by host and component what differs besides Kafka's properties.
    - C(restart), the hosts to restart, in order.
    - C(held), the stopped brokers that are held back at first, because their start could lose messages.
    - C(disks), by running node whose directories change, what its turn has to do.
    - C(staged), by host the properties that its file must defer until its turn (C(deferred)) and their old values (C(previous)),
      without nodes whose whole file must wait. It contains no secrets in plain text.
    - C(claimed), by host the properties to record as managed before anything is set live, so that a later plan knows what an interrupted
      or failed run has stored; only hosts with new properties.
    - C(dynamic_keys), by host the managed properties that have a dynamic value after the plan; the host stores the list.
    - C(until_restart), by cluster those of them that are no longer in the inventory; they are deleted after every node has restarted.
    - C(leaving_quorum), the hosts that give up their vote at their turn.
    - C(unregister), by cluster the ids of brokers whose registration as a controller is left over.
    - C(waiting), by host the changes that wait for a restart of the running process, even while other changes are refused.
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.secrets import use_key
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.cluster_plan import merge_plans, plan_cluster
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.options import read_options
from ansible_collections.kraftops.kafka.plugins.module_utils._results.plan import RunPlan
from ansible_collections.kraftops.kafka.plugins.plugin_utils._deprecated_calls import accept_foreign


def cluster_plans(model: Any, hostvars: Any, hosts: Any, **given: Any) -> RunPlan:
    """Plan every cluster; see DOCUMENTATION."""
    use_key(given.pop("digest_key", ""))
    parsed = from_plain(model)
    options = untag_value(given)
    results, plans = read_results(hostvars, hosts), []
    for name, cluster in parsed.clusters.items():
        answered = {host: results[host] for host in cluster.nodes if host in results}
        if answered:
            plans.append(plan_cluster(parsed, name, answered, read_options(options, name)))
    return merge_plans(plans)


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_cluster_plans": accept_foreign(cluster_plans)}
