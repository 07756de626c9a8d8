# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: which features of a cluster can be finalized."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _feature_plan
short_description: Plan which features of a cluster to finalize
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Compares the finalized features with those of a new cluster of the declared version.
  - C(kraft.version), the kind of quorum, is planned only on its own.
  - Contacts no host; reads the results of M(kraftops.kafka.host_info) and M(kraftops.kafka.kafka_feature_info).
positional: hostvars, cluster, release
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  cluster: {description: The name of the cluster., type: str, required: true}
  release: {description: "What the operator has confirmed: a release, such as C(4.4), or C(kraft.version).", type: str, default: ""}
"""

EXAMPLES = r"""
- name: Features | Show what can be finalized
  kraftops.kafka.show_text:
    lines: "{{ (__kafka_model | kraftops.kafka.feature_plan(hostvars, 'orders')).lines }}"
"""

RETURN = r"""
_value:
  description: C(levels) to finalize by feature, in order; C(problems) that prevent it; C(lines) that explain each feature;
    C(next_steps) for M(kraftops.kafka.refuse), out of the problems or out of a refusal by Kafka.
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.features import FeaturePlanResult, plan_features


def feature_plan(model: Any, hostvars: Any, cluster: Any, release: Any = "") -> FeaturePlanResult:
    """Return the plan; see DOCUMENTATION."""
    parsed, name = from_plain(model), str(untag_value(cluster))
    results = read_results(hostvars, parsed.clusters[name].nodes)
    return plan_features(parsed, name, results, str(untag_value(release))).as_dict()


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_feature_plan": feature_plan}
