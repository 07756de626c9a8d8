# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the turns of a rolling restart."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _roll_turns
short_description: Divide the restarting nodes into the plays of a rolling restart
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Omits nodes without a process, which are started without a turn.
positional: hostvars, restart
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: The variables of all hosts; C(__kafka_report) of each is read., type: dict, required: true}
  restart: {description: "The hosts to restart, in order.", type: list, elements: str, required: true}
  most: {description: "Maximum number of restarts in this run, over all clusters; 0 for all.", type: int, default: 0}
  reboot: {description: "Whether the hosts reboot, which they do one at a time.", type: bool, default: false}
"""

EXAMPLES = r"""
- name: Plan | Order the turns
  kraftops.kafka.show_text:
    lines: "{{ (__kafka_model | kraftops.kafka.roll_turns(hostvars, __kafka_plan.restart, most=1)).lines }}"
"""

RETURN = r"""
_value:
  description:
    - C(first), up to the last controller; C(last), the brokers after it; C(pending), the nodes that wait for another run.
    - C(may_defer), the controllers that are deferred if they lead the quorum at their turn; C(lines), for people.
    - C(choices), for each cluster whose brokers may restart in batches, its C(singles) with their reasons and its C(candidates).
    - C(batches), and their brokers in C(together), are empty; P(kraftops.kafka.with_batches#filter) adds them.
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import (
    RunResults,
    find_decision,
    read_results,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._results.turns import BatchChoice, RollTurns
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.batch_plan import describe_turns, explain_singles
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.turns import plan_turns


def roll_turns(model: Any, hostvars: Any, restart: Any, most: Any = 0, reboot: Any = False) -> RollTurns:
    """Divide the nodes; see DOCUMENTATION."""
    clusters, limit = untag_value(model["clusters"]), int(most)
    left = limit
    order = [str(host) for host in untag_value(restart)]
    results = read_results(hostvars, order)
    running = [host for host in order if results[host].report["report"]["kafka_active"]]
    result: RollTurns = {"first": [], "last": [], "pending": [], "may_defer": []}
    choices: list[BatchChoice] = []
    lines = []
    for name, cluster in clusters.items():
        members = [host for host in running if host in cluster["nodes"]]
        # Once the maximum is reached, all other nodes wait; passing 0 would mean no limit.
        if limit and not left:
            result["pending"] += members
            continue
        turns = plan_turns(members, cluster["controllers"], left)
        result["first"] += turns.first
        result["last"] += turns.last
        result["pending"] += turns.pending
        result["may_defer"] += turns.may_defer
        now, size = turns.first + turns.last, cluster.get("batch_size", 1)
        left = max(left - len(now), 0)
        if now and size != 1:
            singles = find_singles(name, now, results, bool(reboot))
            candidates = [host for host in now if host not in singles]
            if candidates:
                choices.append({"cluster": name, "size": size, "singles": singles, "candidates": candidates})
            else:
                lines += describe_turns(name, size, singles, [])
    lines += pending_lines(result["pending"], limit)
    return {**result, "choices": choices, "batches": [], "together": [], "lines": lines}


def find_singles(cluster: str, hosts: list[str], results: RunResults, reboot: bool) -> dict[str, str]:
    """Return the nodes that go alone whatever the placement is, each with the reason."""
    # Kafka stays stopped from before the upgrade of the packages until the reboot, even if the run is killed.
    if reboot:
        return dict.fromkeys(hosts, "hosts reboot alone")
    plan = find_decision(results, "plan")
    places = {restart["host"]: restart["place"] for restart in plan["clusters"][cluster]["phases"][0]["restart"]}
    reasons = {
        **dict.fromkeys(plan["disks"], "a broker whose directories change goes alone"),
        **dict.fromkeys(
            find_decision(results, "preflight").get("predecessors", {}), "a node that is taken over goes alone"
        ),
    }
    return explain_singles(hosts, places, reasons)


def pending_lines(pending: list[str], most: int) -> list[str]:
    """Return a line with the nodes that wait for another run."""
    if not pending:
        return []
    return [f"At most {most} nodes restart in this run (kafka_roll_max_nodes); pending: {', '.join(pending)}."]


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_roll_turns": roll_turns}
