#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Deprecated: report a cluster, and whether nodes can be restarted or are back."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_health
short_description: (Deprecated) Report whether Kafka nodes can be restarted, or are back after a restart
version_added: 0.1.0
deprecated:
  removed_in: 2.0.0
  why: Its successor fails at a closed gate, so that no play goes on by mistake.
  alternative: Use M(kraftops.kafka.kafka_restart_gate), or M(kraftops.kafka.kafka_cluster_info) for O(gate=none).
description:
  - Judges like M(kraftops.kafka.kafka_restart_gate), but does not fail at a closed gate; see RV(allowed). Changes nothing.
extends_documentation_fragment: [kraftops.kafka.attributes]
options:
  gate:
    description: V(before) and V(after) are the gates of a restart. V(none) only reports.
    type: str
    choices: [before, after, none]
    default: none
  targets:
    description: The nodes to restart.
    type: list
    elements: dict
    default: []
    suboptions:
      node_id: {description: The node's id., type: int, required: true}
      roles: {description: Its roles., type: list, elements: str, choices: [broker, controller], required: true}
      recovering: {description: Whether it is recovering its logs., type: bool, default: false}
      new_process: {description: Whether it runs a new process since the restart., type: bool}
  brokers:
    description: The brokers of the cluster.
    type: list
    elements: dict
    default: []
    suboptions:
      node_id: {description: The node's id., type: int, required: true}
      address: {description: "Its listener, as C(host:port), or C(SSL://host:port).", type: str, required: true}
  controllers:
    description: The controllers of the cluster, which are asked if no target is a broker.
    type: list
    elements: dict
    default: []
    suboptions:
      node_id: {description: The node's id., type: int, required: true}
      address: {description: "Its listener, as C(host:port), or C(SSL://host:port).", type: str, required: true}
  unavailable: {description: "Ids of nodes that are down, unreachable or in maintenance.", type: list, elements: int, default: []}
  strict: {description: Keep the gate closed while there is any problem in the cluster., type: bool, default: false}
  unsafe_topics: {description: What to do about topics without a spare replica., type: str, choices: [warn, refuse], default: warn}
  caught_up_ms: {description: Milliseconds that a voter may be behind its leader., type: int, default: 2000}
  disks: {description: Also ask every available broker for its disks., type: bool, default: false}
  request_timeout: {description: Seconds to wait for one answer., type: int, default: 10}
  stall_timeout: {description: Seconds without progress after which to stop waiting for the gate; 0 does not wait., type: int, default: 0}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Ask whether broker 12 can be restarted
  kraftops.kafka.cluster_health:
    gate: before
    targets: [{node_id: 12, roles: [broker]}]
    brokers: [{node_id: 11, address: "SSL://broker-1:9096"}, {node_id: 12, address: "SSL://broker-2:9096"}]
"""

RETURN = r"""
allowed: {description: Whether the gate is open., returned: always, type: bool}
reasons: {description: "Why it is closed, each with a C(code) and a C(text).", returned: always, type: list, elements: dict}
reason_counts: {description: Number of reasons by code., returned: always, type: dict}
notes: {description: Notes that do not close the gate., returned: always, type: list, elements: dict}
behind: {description: "How far behind each target is, by node id.", returned: always, type: dict}
waited_seconds: {description: How long the module waited., returned: always, type: float}
summary: {description: "The state of C(quorum), C(brokers) and C(partitions); empty if no node answered.", returned: always, type: dict}
features: {description: Finalized features with their levels., returned: when a broker was asked and O(gate=none), type: dict}
disks: {description: Data directories of each broker by node id., returned: with O(disks), type: dict}
"""

import time
from dataclasses import asdict
from typing import Any

from ..module_utils._admin.module import KafkaModule
from ..module_utils._admin.node import AdminError
from ..module_utils._admin.topics import BrokerNode
from ..module_utils._base.endpoint import Endpoint
from ..module_utils._base.errors import InputError
from ..module_utils._rolling.collect import AFTER, BEFORE, NoViewError, Peers, Probe
from ..module_utils._rolling.gates import GateFinding, Question, Target, Verdict
from ..module_utils._rolling.summary import summarize_snapshot
from ..module_utils._rolling.waiting import Look, describe_look, wait_for_gate

NONE = "none"


def build_question(params: dict[str, Any]) -> Question:
    """Build the question from the options."""
    if params["gate"] != NONE and not params["targets"]:
        raise InputError(f"gate {params['gate']} needs targets")
    targets = tuple(
        Target(
            node["node_id"],
            "broker" in node["roles"],
            "controller" in node["roles"],
            node["recovering"],
            node["new_process"],
        )
        for node in params["targets"]
    )
    refuse = params["unsafe_topics"] == "refuse"
    return Question(
        targets, frozenset(params["unavailable"]), params["strict"], refuse, caught_up_ms=params["caught_up_ms"]
    )


def look_once(probe: Probe) -> Look:
    """Take a sample without judging it."""
    try:
        return Look(probe.sample(), Verdict())
    except NoViewError as problem:
        return Look(None, Verdict((GateFinding("no_view", str(problem)),)))


def read_disks(endpoint: Endpoint, peers: Peers) -> dict[str, Any]:
    """Return the data directories of a broker, or why it does not answer."""
    try:
        with BrokerNode(endpoint, peers.library, peers.timeout_ms) as node:
            return {"directories": [asdict(directory) for directory in node.log_dirs()]}
    except AdminError as problem:
        return {"directories": [], "error": str(problem)}


def report_health(module: KafkaModule) -> dict[str, Any]:
    """Return the module's result."""
    params, started = module.params, time.monotonic()
    brokers, controllers = (
        {node["node_id"]: module.parse_endpoint(option, node["address"]) for node in params[option]}
        for option in ("brokers", "controllers")
    )
    peers, gate = Peers(brokers, controllers, params["request_timeout"] * 1000), params["gate"]
    with Probe(peers, build_question(params)) as probe:
        look = look_once(probe) if gate == NONE else wait_for_gate(probe, gate, params["stall_timeout"])
        result = {"changed": False, **describe_look(look), "waited_seconds": round(time.monotonic() - started, 1)}
        result["summary"] = summarize_snapshot(look.sample.snapshot) if look.sample else {}
        if gate == NONE and probe.broker:
            result["features"] = probe.broker.features()
    if params["disks"]:
        available = sorted(brokers.keys() - set(params["unavailable"]))
        result["disks"] = {str(node_id): read_disks(brokers[node_id], peers) for node_id in available}
    return result


def main() -> None:
    """Run the module."""
    node = {"node_id": {"type": "int", "required": True}, "address": {"type": "str", "required": True}}
    target = {
        "node_id": {"type": "int", "required": True},
        "roles": {"type": "list", "elements": "str", "choices": ["broker", "controller"], "required": True},
        "recovering": {"type": "bool", "default": False},
        "new_process": {"type": "bool"},
    }
    options: dict[str, dict[str, Any]] = {
        "gate": {"type": "str", "choices": [BEFORE, AFTER, NONE], "default": NONE},
        "targets": {"type": "list", "elements": "dict", "default": [], "options": target},
        "brokers": {"type": "list", "elements": "dict", "default": [], "options": node},
        "controllers": {"type": "list", "elements": "dict", "default": [], "options": node},
        "unavailable": {"type": "list", "elements": "int", "default": []},
        "strict": {"type": "bool", "default": False},
        "unsafe_topics": {"type": "str", "choices": ["warn", "refuse"], "default": "warn"},
        "caught_up_ms": {"type": "int", "default": 2000},
        "disks": {"type": "bool", "default": False},
        "request_timeout": {"type": "int", "default": 10},
        "stall_timeout": {"type": "int", "default": 0},
    }
    KafkaModule(options).run_action(report_health)


if __name__ == "__main__":
    main()
