#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide whether a cluster can spare nodes for a restart, and whether they are back afterwards."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_restart_gate
short_description: Wait until Kafka nodes can be restarted, or are back after a restart
version_added: 0.1.0
description:
  - Fails with the reasons if the gate stays closed. Changes nothing.
  - Considers only what the restart takes away. A target that is fenced, out of an ISR, or behind the quorum can be restarted, unless it
    is already recovering.
  - Asks one broker, or the controllers if all targets are pure controllers, in one process, and starts no JVM.
  - Does not ask a target about itself, unless there is no other node. An answer is valid only if the broker has provably applied
    everything that the active controller had committed when the check began. A broker that is behind is asked again; if it stays
    behind, the gate is closed with C(no_view).
extends_documentation_fragment: [kraftops.kafka.audience.public, kraftops.kafka.attributes, kraftops.kafka.connection.nodes]
options:
  gate:
    description:
      - V(before) is open if the cluster can spare all targets at the same time.
      - V(after) is open when they are back, that is unfenced, in every ISR, and caught up with the quorum.
    type: str
    choices: [before, after]
    required: true
  targets:
    description: Names of the nodes to restart.
    type: list
    elements: str
    required: true
  recovering:
    description: Whether the targets are recovering their logs, as returned in RV(kraftops.kafka.kafka_node_ready#module:recovering).
    type: bool
    default: false
  new_process:
    description:
      - Whether the targets run a new process since the restart, as returned in RV(kraftops.kafka.kafka_restart#module:new_process).
        If not set, this is not checked.
    type: bool
  strict:
    description: Keep the gate O(gate=before) closed while there is any problem in the cluster.
    type: bool
    default: false
  unsafe_topics:
    description: What to do about topics without a spare replica.
    type: str
    choices: [warn, refuse]
    default: warn
  stall_timeout:
    description: Seconds without progress after which to stop waiting for the gate to open; 0 does not wait.
    type: int
    default: 0
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Wait until the cluster can spare broker-2, a broker and controller
  kraftops.kafka.kafka_restart_gate:
    gate: before
    nodes:
      - {name: broker-1, node_id: 11, broker: "SSL://broker-1:9096", controller: "SSL://broker-1:9095"}
      - {name: broker-2, node_id: 12, broker: "SSL://broker-2:9096", controller: "SSL://broker-2:9095"}
      - {name: broker-3, node_id: 13, broker: "SSL://broker-3:9096", controller: "SSL://broker-3:9095"}
    targets: [broker-2]
    stall_timeout: 300

# The playbook kraftops.kafka.validate sets kafka_model.
- name: Take the nodes from the inventory, once for several tasks
  module_defaults:
    group/kraftops.kafka.nodes:
      nodes: "{{ kafka_model | kraftops.kafka.cluster_nodes('orders') }}"
  block:
    - name: Wait until broker-2 is back
      kraftops.kafka.kafka_restart_gate:
        gate: after
        targets: [broker-2]
        stall_timeout: 300

    - name: Read the cluster
      kraftops.kafka.kafka_cluster_info:
"""

RETURN = r"""
allowed: {description: Whether the gate is open., returned: always, type: bool}
reasons:
  description: Why it is closed, each with a C(code) and a C(text); the first 20 of each kind.
  returned: always
  type: list
  elements: dict
reason_counts: {description: Number of reasons by code., returned: always, type: dict}
notes:
  description: Notes that do not close the gate, in the format of RV(reasons). Each is also shown as a warning.
  returned: always
  type: list
  elements: dict
behind:
  description: How far behind each target is, by node id, as C(partitions) whose ISR lacks it, C(records) and C(voter_records).
  returned: always
  type: dict
waited_seconds: {description: How long the module waited., returned: always, type: float}
offline: {description: How many partitions have no leader., returned: always, type: int}
deadlocked:
  description:
    - Whether the gate cannot open by itself, because the targets and another broker each have a failed directory.
    - False if the quorum or the recovery of a log also keeps the gate closed.
  returned: always
  type: bool
leader_id: {description: The active controller; -1 if unknown., returned: always, type: int}
"""

import time
from typing import Optional, TypedDict

from ..module_utils._admin.module import NODES, KafkaModule
from ..module_utils._base.errors import InputError
from ..module_utils._base.problems import list_hosts
from ..module_utils._results.gates import GateResult
from ..module_utils._results.preflight import GuardedNode
from ..module_utils._rolling.collect import AFTER, BEFORE, Peers, Probe
from ..module_utils._rolling.gates import Question, Target
from ..module_utils._rolling.waiting import describe_look, wait_for_gate

CLOSED = {
    BEFORE: "Not restarting {targets} now (left unchanged): {reasons}",
    AFTER: "{targets} did not come back after the restart: {reasons}",
}


class GateOptions(TypedDict):
    """The module's options."""

    nodes: list[GuardedNode]
    gate: str
    targets: list[str]
    recovering: bool
    new_process: Optional[bool]
    strict: bool
    unsafe_topics: str
    stall_timeout: int


def build_question(params: GateOptions) -> Question:
    """Build the question from the options; raise InputError for a target that is not in `nodes`."""
    nodes = {node["name"]: node for node in params["nodes"]}
    unknown = [name for name in params["targets"] if name not in nodes]
    if unknown or not params["targets"]:
        raise InputError(f"targets: {list_hosts(unknown) or 'empty'}; must be one or more of {list_hosts(nodes)}")
    targets = tuple(
        Target(
            node["node_id"], bool(node["broker"]), bool(node["controller"]), params["recovering"], params["new_process"]
        )
        for node in (nodes[name] for name in params["targets"])
    )
    unavailable = frozenset(node["node_id"] for node in params["nodes"] if not node["available"])
    return Question(targets, unavailable, params["strict"], params["unsafe_topics"] == "refuse")


def pass_gate(module: KafkaModule) -> GateResult:
    """Wait for the gate, show notes as warnings, and fail if it stays closed."""
    params: GateOptions = module.params
    started = time.monotonic()
    gate, targets = params["gate"], list_hosts(params["targets"])
    peers = Peers(module.read_listeners("broker"), module.read_listeners("controller"))
    with Probe(peers, build_question(params)) as probe:
        look = wait_for_gate(probe, gate, params["stall_timeout"])
    result: GateResult = {
        "changed": False,
        **describe_look(look),
        "waited_seconds": round(time.monotonic() - started, 1),
    }
    for note in result["notes"]:
        module.warn(f"{targets}: {note['text']}")
    if not look.verdict.allowed:
        reasons = "; ".join(reason["text"] for reason in result["reasons"])
        module.fail_json(msg=CLOSED[gate].format(targets=targets, reasons=reasons), **result)
    return result


def main() -> None:
    """Run the module."""
    options = {
        **NODES,
        "gate": {"type": "str", "choices": [BEFORE, AFTER], "required": True},
        "targets": {"type": "list", "elements": "str", "required": True},
        "recovering": {"type": "bool", "default": False},
        "new_process": {"type": "bool"},
        "strict": {"type": "bool", "default": False},
        "unsafe_topics": {"type": "str", "choices": ["warn", "refuse"], "default": "warn"},
        "stall_timeout": {"type": "int", "default": 0},
    }
    KafkaModule(options).run_action(pass_gate)


if __name__ == "__main__":
    main()
