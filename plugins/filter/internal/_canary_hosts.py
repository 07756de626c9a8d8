# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the hosts that set the canary up, or remove it."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _canary_hosts
short_description: Return the hosts that set the canary up, or remove it
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - There are none unless a cluster has a canary, or a monitoring host has one to remove.
positional: hostvars, monitors
options:
  _input: {description: The Kafka nodes that take part in the run., type: list, elements: str, required: true}
  hostvars: {description: "The variables of all hosts, with the cluster model.", type: dict, required: true}
  monitors: {description: The monitoring hosts that the playbook sets up., type: list, elements: str, required: true}
"""

EXAMPLES = r"""
- name: Set up the canary
  hosts: "{{ (groups['kafka_checked'] | kraftops.kafka.canary_hosts(hostvars, groups['monitoring'])).all }}"
"""

RETURN = r"""
_value:
  description:
    - C(monitors), the monitoring hosts; C(brokers), one for each cluster, preferably one that runs.
    - C(all), both, with an idle Kafka node, because Ansible ends the whole run if a play loses all its hosts.
    - C(unreached), the clusters whose canary is to be removed, but which have no broker in the run.
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.canary import SETTINGS_FILE
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import find_decision, read_results


def canary_hosts(hosts: Any, hostvars: Any, monitors: Any) -> dict[str, list[str]]:
    """Return the hosts; see DOCUMENTATION."""
    nodes, names = ([str(host) for host in untag_value(given)] for given in (hosts, monitors))
    results = read_results(hostvars, [*names, *nodes])
    plain = find_decision(results, "model")
    if not plain:
        return {"monitors": [], "brokers": [], "all": [], "unreached": []}
    model = from_plain(plain)
    compared = {
        name: results[name].read_part("compared", "components", "kafka_canary") for name in names if name in results
    }
    differing = [name for name, component in compared.items() if component and component["changed"]]
    # Its password is not a step, so the comparison does not know it.
    probing = [
        name for name in model.monitoring[:1] if name in names and any(item.canary for item in model.clusters.values())
    ]
    changes = [line for name in differing for line in compared[name].get("lines", [])]
    brokers, unreached = [], []
    for cluster in (item for item in model.clusters.values() if item.canary or differing):
        present = [name for name in cluster.brokers if name in nodes]
        running = (name for name in present if results[name].read_part("report", "report", "kafka_active"))
        brokers += [next(running, present[0])] if present else []
        if not present and not cluster.canary and f"remove {SETTINGS_FILE.format(cluster.name)}" in changes:
            unreached.append(cluster.name)
    chosen = sorted({*differing, *probing})
    idle = [name for name in nodes if name not in chosen][:1] if chosen or brokers else []
    playing = list(dict.fromkeys([*chosen, *brokers, *idle]))
    return {"monitors": chosen, "brokers": brokers, "all": playing, "unreached": unreached}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_canary_hosts": canary_hosts}
