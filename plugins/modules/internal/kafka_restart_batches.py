#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the brokers that can restart together."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_restart_batches
short_description: Find the brokers that can restart together
version_added: 0.2.0
description:
  - A batch has healthy brokers of one rack that share no partition, and whose traffic the links of the other brokers can carry.
  - The cluster must be able to spare each batch as a whole, by the rules of M(kraftops.kafka.kafka_restart_gate). Otherwise, and if no
    broker gives a reliable answer, each candidate gets a turn of its own.
  - Does not wait, and changes nothing.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.connection.nodes]
options:
  candidates: {description: "The names of the brokers, in the order of their restarts.", type: list, elements: str, required: true}
  size: {description: The most brokers in a batch; 0 for no limit., type: int, default: 0}
  links: {description: What M(kraftops.kafka.kafka_link_info) has measured., type: dict, default: {}}
  gate: {description: Whether the batches are about to restart. The plan does not ask the gate., type: bool, default: false}
  strict: {description: As for M(kraftops.kafka.kafka_restart_gate)., type: bool, default: false}
  unsafe_topics: {description: As for M(kraftops.kafka.kafka_restart_gate)., type: str, choices: [warn, refuse], default: warn}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Ask whether two brokers can restart together
  kraftops.kafka.kafka_restart_batches:
    nodes: "{{ kafka_model | kraftops.kafka.cluster_nodes('orders') }}"
    candidates: [broker-4, broker-7]
    links: "{{ measured.links }}"
"""

RETURN = r"""
batches:
  description:
    - Each has its C(hosts) and C(rack), and C(why) its first broker has not joined an earlier batch.
    - C(partitions) lose a replica, and C(unavailable) of them have no other one.
    - C(link_now) and C(link_predicted) are the highest utilization among the brokers that take over.
  returned: always
  type: list
  elements: dict
"""

from dataclasses import replace
from typing import Any

from ...module_utils._admin.module import NODES, KafkaModule
from ...module_utils._base.errors import InputError
from ...module_utils._base.problems import list_hosts
from ...module_utils._results.turns import BatchesResult
from ...module_utils._rolling.batch_plan import write_batch
from ...module_utils._rolling.batches import Batch, form_batches
from ...module_utils._rolling.collect import NoViewError, Peers, Probe
from ...module_utils._rolling.gates import Question, Target, judge_before


def find_batches(module: KafkaModule) -> list[Batch]:
    """Take one snapshot, form the batches, and split those that the gate does not allow."""
    params = module.params
    ids = {node["name"]: node["node_id"] for node in params["nodes"] if node["broker"] and not node["controller"]}
    if unknown := [name for name in params["candidates"] if name not in ids]:
        raise InputError(f"candidates: {list_hosts(unknown)}; must be brokers in nodes that are not controllers")
    unavailable = frozenset(node["node_id"] for node in params["nodes"] if not node["available"])
    question = Question((), unavailable, params["strict"], params["unsafe_topics"] == "refuse")
    try:
        with Probe(Peers(module.read_listeners("broker"), {}), question) as probe:
            snapshot = probe.look()
    except NoViewError as problem:
        return [Batch([host], "", f"no broker gave a reliable answer: {problem}") for host in params["candidates"]]
    names, batches = {node["node_id"]: node["name"] for node in params["nodes"]}, []
    for batch in form_batches(snapshot, names, params["candidates"], params["links"], params["size"]):
        targets = tuple(Target(ids[host]) for host in batch.hosts)
        reasons = judge_before(snapshot, replace(question, targets=targets)).reasons if params["gate"] else ()
        why = f"the gate is closed: {reasons[0].text}" if reasons and batch.hosts[1:] else ""
        batches += [Batch([host], batch.rack, why) for host in batch.hosts] if why else [batch]
    return batches


def report_batches(module: KafkaModule) -> BatchesResult:
    """Return the module's result."""
    return {"changed": False, "batches": [write_batch(batch) for batch in find_batches(module)]}


def main() -> None:
    """Run the module."""
    options: dict[str, Any] = {
        **NODES,
        "candidates": {"type": "list", "elements": "str", "required": True},
        "size": {"type": "int", "default": 0},
        "links": {"type": "dict", "default": {}},
        "gate": {"type": "bool", "default": False},
        "strict": {"type": "bool", "default": False},
        "unsafe_topics": {"type": "str", "choices": ["warn", "refuse"], "default": "warn"},
    }
    KafkaModule(options).run_action(report_batches)


if __name__ == "__main__":
    main()
