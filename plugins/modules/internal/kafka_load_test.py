#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Carry out one step of a load test on a node's host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_load_test
short_description: Carry out one step of a load test
version_added: 0.3.0
description:
  - A round runs in a systemd unit with a time limit, and needs no connection to the control node.
  - Deletes only topics that this host has recorded as its own.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff, kraftops.kafka.connection.nodes]
options:
  step:
    description:
      - V(clean) removes what a test has left. V(survey) reads health, free space and traffic.
      - V(flush) times the disk of O(directory). V(start) starts a round, and V(finish) waits for it. Check mode skips these three.
    type: str
    choices: [clean, survey, flush, start, finish]
    required: true
  node_id: {description: The id of this host's node., type: int, required: true}
  jmx_port: {description: The port of its JMX exporter., type: int}
  directory: {description: The directory of its metadata log., type: path}
  job: {description: This host's part of the plan., type: dict}
  round: {description: The round to start., type: str, choices: [replicated, alone, latency]}
  network_speed: {description: "Mbit/s by device, in place of the reported speed.", type: dict, default: {}}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Remove what a test has left
  kraftops.kafka.kafka_load_test:
    step: clean
    node_id: 11
    nodes: [{name: broker-1, node_id: 11, broker: "SSL://broker-1:9096"}]
"""

RETURN = r"""
removed: {description: "The unit, folder and topics that were removed.", returned: for V(clean), type: list, elements: str}
survey: {description: "The cluster's faults, and the broker's free space and traffic.", returned: for V(survey), type: dict}
flush: {description: The median and the worst time of a flush., returned: for V(flush), type: dict}
rounds: {description: The measurements so far by round., returned: for V(finish), type: dict}
stopped: {description: Why the round ended early; empty if it did not., returned: for V(finish), type: str}
"""

from ...module_utils._admin.module import NODES, KafkaModule, Options
from ...module_utils._load_test.rounds import ALONE, LATENCY, REPLICATED
from ...module_utils._load_test.survey import survey_broker, time_flush
from ...module_utils._load_test.unit import clean_host, finish_round, start_round
from ...module_utils._results.load_test import LoadTestResult
from ...module_utils._rolling.collect import NoViewError


def take_step(module: KafkaModule) -> LoadTestResult:
    """Return the module's result."""
    params, brokers = module.params, module.read_listeners("broker")
    step, own_id = params["step"], params["node_id"]
    # Each host begins with its own broker, so that the hosts' requests load all brokers alike.
    nearest = [brokers[node_id] for node_id in sorted(brokers, key=lambda node_id: (node_id < own_id, node_id))]
    if step == "clean":
        removed = clean_host(nearest, module.check_mode)
        diff = {"before": "".join(f"{name}\n" for name in removed), "after": ""}
        return {"changed": bool(removed), "removed": removed, "diff": diff}
    if step == "survey":
        return {"changed": False, "survey": survey_broker(brokers, own_id, params["jmx_port"])}
    if module.check_mode:
        return {"changed": step == "start"}
    if step == "flush":
        return {"changed": False, "flush": time_flush(params["directory"])}
    if step == "start":
        speeds = {device: float(megabits) for device, megabits in params["network_speed"].items()}
        addresses = [broker.url for broker in nearest]
        start_round({"job": params["job"], "round": params["round"], "brokers": addresses, "link_speeds": speeds})
        return {"changed": True}
    outcome = finish_round()
    return {"changed": False, "rounds": outcome["rounds"], "stopped": outcome["stopped"]}


def main() -> None:
    """Run the module."""
    options: Options = {
        **NODES,
        "step": {"type": "str", "choices": ["clean", "survey", "flush", "start", "finish"], "required": True},
        "node_id": {"type": "int", "required": True},
        "jmx_port": {"type": "int"},
        "directory": {"type": "path"},
        "job": {"type": "dict"},
        "round": {"type": "str", "choices": [REPLICATED, ALONE, LATENCY]},
        "network_speed": {"type": "dict", "default": {}},
    }
    needs = [("step", "survey", ["jmx_port"]), ("step", "flush", ["directory"]), ("step", "start", ["job", "round"])]
    module = KafkaModule(options, required_if=needs)
    try:
        module.run_action(take_step)
    except (NoViewError, OSError) as problem:
        module.fail_json(msg=str(problem))


if __name__ == "__main__":
    main()
