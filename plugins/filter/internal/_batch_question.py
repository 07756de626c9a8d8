# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: what to ask about brokers that may restart together."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _batch_question
short_description: Compute the options of the modules that form batches of brokers
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - The options are those of M(kraftops.kafka.kafka_link_info) and M(kraftops.kafka.kafka_restart_batches).
positional: hostvars, candidates
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  candidates: {description: Running brokers of one cluster., type: list, elements: str, required: true}
"""

EXAMPLES = r"""
- name: Show the host that measures the links
  ansible.builtin.debug:
    msg: "{{ (__kafka_model | kraftops.kafka.batch_question(hostvars, ['broker-4', 'broker-7'])).observer }}"
"""

RETURN = r"""
_value:
  description: >-
    The C(cluster), its C(unavailable) nodes, the C(size) of a batch, the C(exporters) of its brokers, and the C(observer), the host that
    asks them. Firewalls open their port only for the monitoring hosts.
  type: dict
"""

from typing import Any, TypedDict, Union

from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import WHOLE_RACK, from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import find_decision, read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.scrape_targets import (
    find_exporters,
    scrape_targets,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.answers import find_unchanged_exporters


class BatchQuestion(TypedDict):
    """The filter's result."""

    cluster: str
    unavailable: list[str]
    size: Union[int, str]
    exporters: dict[str, str]
    observer: str


def batch_question(model: Any, hostvars: Any, candidates: Any) -> BatchQuestion:
    """Return the options; see DOCUMENTATION."""
    typed, first = from_plain(model), str(candidates[0])
    cluster = typed.clusters[typed.nodes[first].cluster]
    results = read_results(hostvars, cluster.nodes)
    exporters = find_exporters(scrape_targets(typed, find_unchanged_exporters(results)))
    present = find_decision(results, "preflight")["nodes"]
    return {
        "cluster": cluster.name,
        "unavailable": [host for host in cluster.nodes if host not in present],
        "size": 0 if cluster.batch_size == WHOLE_RACK else cluster.batch_size,
        "exporters": {host: exporters[host] for host in cluster.brokers if host in exporters},
        "observer": [*typed.monitoring, first][0],
    }


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_batch_question": batch_question}
