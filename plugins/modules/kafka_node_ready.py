#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Wait until a Kafka node is ready."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_node_ready
short_description: Wait until a Kafka node is ready
version_added: 0.1.0
description:
  - A controller is ready when it is a voter in a quorum that has a leader, and is caught up with the leader.
  - A broker is ready when it is unfenced and can forward requests to the active controller.
  - Waits as long as the node makes progress (its own log grows), up to O(timeout).
  - Fails immediately if the unit has stopped, or if its process ends.
  - Without O(since), a process from before the wait may end, because it may have timed out waiting for the quorum. The next one must not.
extends_documentation_fragment: [kraftops.kafka.audience.public, kraftops.kafka.attributes, kraftops.kafka.connection.listeners]
options:
  node_id: {description: The node's id., type: int, required: true}
  stall_timeout: {description: Seconds without progress after which the module fails., type: int, default: 120}
  timeout: {description: Seconds after which the module fails in any case., type: int, default: 600}
  since:
    description:
      - Start of RV(waited_seconds), in seconds of the host's monotonic clock, as returned in
        RV(kraftops.kafka.kafka_restart#module:ended); by default the start of this module.
      - Includes the time that Ansible needs to start this module on the host.
    type: float
  only_recovery:
    description:
      - Wait only if the node is recovering its logs after an unclean stop; otherwise return immediately, ready or not.
      - Does not fail if the node is not ready in time; see RV(recovering).
    type: bool
    default: false
  log: {description: The node's log. Growth counts as progress; its end is shown on failure., type: path, required: true}
  unit: {description: The unit that runs the node., type: str, default: kafka.service}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Wait until broker-1, the host of this task, is unfenced
  kraftops.kafka.kafka_node_ready:
    node_id: 11
    broker: SSL://broker-1:9096
    log: /var/log/kafka/server.log
"""

RETURN = r"""
cluster_id: {description: The cluster that the node belongs to., returned: when the node is ready, type: str}
leader_id: {description: The active controller., returned: when the node is ready, type: int}
voters: {description: Ids of the voters., returned: when the node is ready, type: list, elements: int}
brokers:
  description: Ids of the unfenced brokers; empty if only a controller was asked.
  returned: when the node is ready
  type: list
  elements: int
waited_seconds: {description: How long the node took to become ready., returned: when the node is ready, type: float}
recovering:
  description: Whether the node was recovering its logs and is not ready yet.
  returned: with O(only_recovery)
  type: bool
recovery:
  description:
    - Progress of the log recovery after an unclean stop, from the node's log, with C(logs), C(recovered), C(directories), C(seconds)
      and whether it is still C(recovering); null after a clean stop.
  returned: when the node is ready
  type: dict
"""

import os
import time
from typing import NamedTuple

from ..module_utils._admin.module import LISTENERS, KafkaModule
from ..module_utils._admin.node import BROKERS, CONTROLLERS, AdminError, AdminNode
from ..module_utils._base.endpoint import Endpoint
from ..module_utils._base.errors import InputError
from ..module_utils._base.waiting import Wait
from ..module_utils._host import recovery as _recovery
from ..module_utils._host.journal import read_messages
from ..module_utils._host.systemd import show_unit
from ..module_utils._results.node_status import NodeReadyResult
from ..module_utils._steps.step import report_errors

RUNNING = ("active", "activating")
MAX_LAG = 1000
SHOWN_LINES = 10
SHOWN_JOURNAL = 8
# How much of the end of journal and log is read to find enough relevant lines.
READ_JOURNAL = 200
READ_BYTES = 256 * 1024
FRAMES = ("\tat ", "\t... ")


class NotReadyError(Exception):
    """The node is not ready yet; the message says what is missing."""


class UnitState(NamedTuple):
    """The state of a unit, systemd's id of its latest start, and whether the process of that start is gone or going."""

    active: str
    invocation: str
    has_ended: bool = False


def check_controller(endpoint: Endpoint, node_id: int) -> NodeReadyResult:
    """Return the state of the quorum; raise NotReadyError while this voter does not participate."""
    with AdminNode(endpoint) as node:
        view = node.cluster(CONTROLLERS)
        if view.controller_id < 0:
            raise NotReadyError("the quorum has no leader yet")
        leader = view.nodes.get(view.controller_id)
    if leader is None:
        raise NotReadyError(f"controller {view.controller_id} leads but has not registered its address yet")
    with AdminNode(leader.endpoint) as node:
        quorum = node.quorum()
    is_voting = node_id in quorum.voters and not quorum.is_observing(node_id)
    if is_voting and (quorum.lag(node_id) > MAX_LAG or quorum.voters[node_id].log_end_offset < 0):
        raise NotReadyError(f"voter {node_id} is {quorum.lag(node_id)} records behind leader {quorum.leader_id}")
    if node_id not in quorum.voters and node_id not in quorum.observers:
        raise NotReadyError(f"controller {node_id} does not fetch from leader {quorum.leader_id}")
    return {
        "cluster_id": view.cluster_id,
        "leader_id": quorum.leader_id,
        "voters": sorted(quorum.voters),
        "brokers": [],
    }


def check_broker(endpoint: Endpoint, node_id: int) -> NodeReadyResult:
    """Return the state of the cluster; raise NotReadyError while this broker is fenced."""
    with AdminNode(endpoint) as node:
        view = node.cluster(BROKERS)
        if node_id not in view.nodes:
            raise NotReadyError(f"broker {node_id} is fenced (unfenced: {sorted(view.nodes) or 'none'})")
        try:
            quorum = node.quorum()
        except AdminError as problem:
            raise NotReadyError(f"broker {node_id} cannot reach the active controller: {problem}") from problem
    return {
        "cluster_id": view.cluster_id,
        "leader_id": quorum.leader_id,
        "voters": sorted(quorum.voters),
        "brokers": sorted(view.nodes),
    }


def check_node(module: KafkaModule) -> NodeReadyResult:
    """Check every role of the node; a combined node must be ready in both."""
    result: NodeReadyResult = {}
    controller, broker = module.read_endpoint("controller"), module.read_endpoint("broker")
    if controller:
        result = check_controller(controller, module.params["node_id"])
    if broker:
        result = check_broker(broker, module.params["node_id"])
    return result


def read_unit_state(module: KafkaModule) -> UnitState:
    """Return the unit's state in systemd."""
    values = show_unit(module.params["unit"], "ActiveState,SubState,InvocationID")
    active = values.get("ActiveState", "")
    has_ended = active == "deactivating" or values.get("SubState", "").startswith("auto-restart")
    return UnitState(active, values.get("InvocationID", ""), has_ended)


def read_log_size(path: str) -> int:
    """Return the size of the log in bytes, 0 if there is none."""
    return os.path.getsize(path) if os.path.exists(path) else 0


def read_last_lines(module: KafkaModule) -> str:
    """Return the end of the unit's journal, which has the errors of a JVM that cannot start, and of the node's own log."""
    journal = read_messages(module.params["unit"], f"--lines={READ_JOURNAL}")
    words = f"End of its journal:\n{cut_last_lines(journal, SHOWN_JOURNAL)}"
    path = module.params["log"]
    size = read_log_size(path)
    if size:
        with open(path, "rb") as stream:
            stream.seek(max(size - READ_BYTES, 0))
            text = stream.read().decode("utf-8", "replace")
        words += f"\nEnd of {path}:\n{cut_last_lines(text, SHOWN_LINES)}"
    return words


def cut_last_lines(text: str, count: int) -> str:
    """Return the last lines of a text without stack frames, which would push out the error messages."""
    lines = [line for line in text.strip().splitlines() if not line.startswith(FRAMES)]
    return "\n".join(lines[-count:])


def wait_until_ready(module: KafkaModule) -> NodeReadyResult:
    """Poll until the node is ready; raise NotReadyError if its process ends or makes no progress."""
    params = module.params
    start, wait = time.monotonic(), Wait(params["timeout"], stall=params["stall_timeout"])
    since = start if params["since"] is None else min(params["since"], start)
    size, first = read_log_size(params["log"]), read_unit_state(module).invocation
    # The start that has to succeed: the caller's own, or else the first one during this wait.
    decisive = None if params["since"] is None else first
    for _attempt in wait:
        try:
            result: NodeReadyResult = {**check_node(module), "waited_seconds": round(time.monotonic() - since, 1)}
            return {**result, "recovery": _recovery.read_recovery(params["log"])}
        except (AdminError, NotReadyError) as problem:
            why = str(problem)
        unit = read_unit_state(module)
        if decisive is None and unit.invocation != first:
            decisive = unit.invocation
        has_failed = decisive is not None and (unit.has_ended or unit.invocation != decisive)
        if has_failed or unit.active not in (*RUNNING, "deactivating"):
            raise NotReadyError(f"the process of {params['unit']} ended ({unit.active}); {why}")
        if read_log_size(params["log"]) != size:
            size = read_log_size(params["log"])
            wait.note_progress()
    is_stalled = wait.idle >= params["stall_timeout"]
    reason = f"no progress for {params['stall_timeout']} s" if is_stalled else f"timed out after {params['timeout']} s"
    progress = _recovery.describe_recovery(_recovery.read_recovery(params["log"]))
    raise NotReadyError("; ".join(text for text in (reason, why, progress) if text))


def is_recovering(module: KafkaModule) -> bool:
    """Return whether the running process is recovering its logs."""
    recovery = _recovery.read_recovery(module.params["log"])
    return bool(recovery and recovery["recovering"]) and read_unit_state(module).active in RUNNING


def await_node(module: KafkaModule) -> NodeReadyResult:
    """Wait for the node according to the options; fail with its last messages if it does not become ready."""
    params = module.params
    if not (params["controller"] or params["broker"]):
        raise InputError("controller and broker are both empty; set the address of at least one")
    if params["only_recovery"] and not is_recovering(module):
        return {"changed": False, "recovering": False}
    if module.check_mode and read_unit_state(module).active not in RUNNING:
        return {"changed": False, "msg": f"{params['unit']} is not running; check mode does not wait for it"}
    try:
        result = wait_until_ready(module)
    except NotReadyError as problem:
        if params["only_recovery"]:
            return {"changed": False, "recovering": True}
        module.fail_json(msg=f"node {params['node_id']} is not ready: {problem}. {read_last_lines(module)}")
    if params["only_recovery"]:
        result["recovering"] = False
    return {"changed": False, **result}


def main() -> None:
    """Run the module."""
    options = {
        **LISTENERS,
        "node_id": {"type": "int", "required": True},
        "stall_timeout": {"type": "int", "default": 120},
        "timeout": {"type": "int", "default": 600},
        "since": {"type": "float"},
        "only_recovery": {"type": "bool", "default": False},
        "log": {"type": "path", "required": True},
        "unit": {"type": "str", "default": "kafka.service"},
    }
    module = KafkaModule(options)
    with report_errors(module):
        module.run_action(await_node)


if __name__ == "__main__":
    main()
