#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Make the active controller of Kafka 3.9 notice that all brokers are stopped."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_fencing
short_description: Let the active Kafka controller fence stopped brokers
version_added: 0.2.0
description:
  - A newly elected controller of Kafka 3.9 looks for expired sessions only after a heartbeat. While no broker runs, all of them stay
    in sync, and the first one to start would lead every partition.
  - Sends one heartbeat for the first of O(brokers), and waits until the metadata log shows that they are fenced. The controller fences
    only brokers whose session has expired, so a running broker is not affected.
  - With O(partitions), the heartbeat unfences that broker for one session, in which it is elected as their leader. It serves nothing
    meanwhile. Once it is fenced again, those partitions wait for it.
  - Only warns if that fails or they are not fenced in time, because the guard then still refuses their start.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  controllers: {description: Addresses of the controllers., type: list, elements: str, required: true}
  metadata_log_dir: {description: The metadata directory of the controller on this host., type: path, required: true}
  brokers: {description: Ids of the stopped brokers., type: list, elements: int, required: true}
  partitions: {description: Partitions without a leader that are to wait for the first broker., type: list, elements: str, default: []}
  bootstrap:
    description: The brokers that serve. It must not be empty if one of them has a replica of O(partitions).
    type: list
    elements: str
    default: []
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Let the controller notice that three brokers are stopped
  kraftops.kafka.kafka_fencing:
    controllers: ["SSL://controller-1:9095", "SSL://controller-2:9095", "SSL://controller-3:9095"]
    metadata_log_dir: /var/lib/kafka/metadata
    brokers: [11, 12, 13]
"""

RETURN = r"""
fenced: {description: Whether none of the brokers is in sync with a leader any more., returned: success, type: bool}
"""

from functools import partial
from typing import Any, TypedDict

from ...module_utils._admin.module import KafkaModule
from ...module_utils._admin.moves import MovesNode
from ...module_utils._admin.node import AdminError, first_current
from ...module_utils._admin.voters import find_active
from ...module_utils._base.waiting import Wait
from ...module_utils._guard.actions import Known
from ...module_utils._guard.starts import is_noticed
from ...module_utils._host.recorded_partitions import read_broker_epochs, read_recorded
from ...module_utils._recovery.elect import elect_alone, elect_stopped

OPTIONS: dict[str, dict[str, Any]] = {
    "controllers": {"type": "list", "elements": "str", "required": True},
    "metadata_log_dir": {"type": "path", "required": True},
    "brokers": {"type": "list", "elements": "int", "required": True},
    "partitions": {"type": "list", "elements": "str", "default": []},
    "bootstrap": {"type": "list", "elements": "str", "default": []},
}
# Far above broker.session.timeout.ms, which is 9 s by default.
WAIT_SECONDS = 120
# The controller unfences a broker that has read the metadata log at least up to its own registration.
CAUGHT_UP = 2**62


class FencingResult(TypedDict):
    """The module's result."""

    changed: bool
    fenced: bool


def are_fenced(module: KafkaModule) -> bool:
    """Return what this host's copy of the metadata log says."""
    _end, partitions = read_recorded(module.params["metadata_log_dir"])
    return is_noticed(Known(partitions=partitions), module.params["brokers"])


def send_heartbeat(module: KafkaModule) -> None:
    """Renew one session. That broker is fenced last, so the partitions wait for a broker whose disks can be read."""
    broker, epochs = module.params["brokers"][0], read_broker_epochs(module.params["metadata_log_dir"])
    if broker not in epochs:
        raise AdminError(f"broker {broker} is not registered")
    with find_active(module.parse_endpoint("controllers", text) for text in module.params["controllers"]) as node:
        names, renew = module.params["partitions"], partial(node.send_heartbeat, broker, epochs[broker], CAUGHT_UP)
        if not names:
            node.send_heartbeat(broker, epochs[broker])
        elif module.params["bootstrap"]:
            renew()
            with first_current(MovesNode, module.read_bootstrap()) as serving:
                elect_stopped(serving, broker, names, renew)
        else:
            with MovesNode(node.endpoint) as controller:
                elect_alone(controller, names, renew)


def await_fencing(module: KafkaModule) -> FencingResult:
    """Send the heartbeat, and wait."""
    if not module.params["partitions"] and are_fenced(module):
        return {"changed": False, "fenced": True}
    if module.check_mode:
        return {"changed": True, "fenced": False}
    wait = Wait(WAIT_SECONDS, pause=1)
    try:
        send_heartbeat(module)
        if not wait.poll(lambda: are_fenced(module)):
            raise AdminError(f"they are still in sync after {WAIT_SECONDS} s")
    except AdminError as problem:
        goal = "elected" if module.params["partitions"] else "fenced"
        module.warn(f"The brokers {', '.join(map(str, module.params['brokers']))} were not {goal}: {problem}.")
        return {"changed": False, "fenced": False}
    return {"changed": True, "fenced": True}


def main() -> None:
    """Run the module."""
    KafkaModule(OPTIONS).run_action(await_fencing)


if __name__ == "__main__":
    main()
