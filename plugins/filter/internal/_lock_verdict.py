# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: whether a run holds the locks of its clusters."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _lock_verdict
short_description: Decide whether a run holds the locks of its clusters
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - A run holds the lock of a cluster if it holds it on a majority of the declared controllers. Two runs that see different parts of a
    cluster cannot both have a majority.
positional: results, hosts
options:
  _input: {description: The cluster model., type: dict, required: true}
  results:
    description: Results of M(kraftops.kafka.kafka_cluster_lock) in a loop over controllers.
    type: list
    elements: dict
    required: true
  hosts:
    description: The controllers from P(kraftops.kafka.lock_hosts#filter). Controllers without a result count as not answering.
    type: list
    elements: str
    required: true
  majority:
    description: Whether a majority is required. If not, only the lock of another run blocks this one, not controllers that do not answer.
    type: bool
    default: true
  broken:
    description: The clusters that need no majority, because the operator breaks their lock; true for all.
    type: raw
    default: false
  optional: {description: The clusters that need no majority because they may be down., type: list, elements: str, default: []}
"""

EXAMPLES = r"""
- name: Lock | Fail if another run holds the lock
  ansible.builtin.assert:
    that: (__kafka_model | kraftops.kafka.lock_verdict(__kafka_locks.results, __kafka_lock_hosts)).refusals | length == 0
"""

RETURN = r"""
_value:
  description:
    - C(refusals), a line for each cluster that the run could not lock; C(notes), other lines for people.
    - C(replaced), the owners of the locks that were replaced.
    - C(next_steps), the ways out of the refusals, for M(kraftops.kafka.refuse).
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.confirmations import select_confirmed
from ansible_collections.kraftops.kafka.plugins.module_utils._base.next_step import list_steps
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._run.lock_majority import judge_answers, replaced_locks


def lock_verdict(
    model: Any, results: Any, hosts: Any, majority: Any = True, broken: Any = False, optional: Any = ()
) -> dict[str, list[Any]]:
    """Judge the answers; see DOCUMENTATION."""
    answers = {str(result["item"]): result for result in untag_value(results) if not result.get("skipped")}
    clusters, asked = untag_value(model)["clusters"], {str(host) for host in untag_value(hosts)}
    verdicts = [
        judge_answers(
            name,
            clusters[name]["controllers"],
            answers,
            bool(majority)
            and name not in optional
            and not select_confirmed("kafka_break_lock", untag_value(broken), name),
        )
        for name in sorted(clusters)
        if asked & set(clusters[name]["controllers"])
    ]
    return {
        "refusals": [line for verdict in verdicts for line in verdict.refusals],
        "notes": [line for verdict in verdicts for line in verdict.notes],
        "replaced": replaced_locks(answers),
        "next_steps": list_steps(step for verdict in verdicts for step in verdict.steps),
    }


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_lock_verdict": lock_verdict}
