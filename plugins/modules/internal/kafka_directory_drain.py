#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Move all replicas out of some data directories of a broker, into its other ones."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_directory_drain
short_description: Empty data directories of a running broker
version_added: 0.2.0
description:
  - Moves every replica out of O(directories) into the broker's other healthy directories that are not cordoned, and shows the
    progress. The replicas stay on this broker and in service, so the only copy of a partition can move too.
  - Refuses before the first move if the replicas do not fit while a tenth of each disk stays free.
  - Removes its throttle at the end. After a failure, it also cancels the unfinished moves. The next call finishes the work of a
    killed run.
  - Sets no cordon, so Kafka may put a new replica into an emptied directory until the broker stops. At the end, it takes
    O(directories) out of the broker's dynamic C(cordoned.log.dirs). It always takes out entries that are not in C(log.dirs),
    because Kafka applies none of the broker's dynamic values while there is one. It leaves the value C(*) unchanged.
  - Runs on the broker's host.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.connection.address]
options:
  node_id: {description: The id of the broker., type: int, required: true}
  directories:
    description:
      - The data directories that are to leave C(log.dirs). Those that have failed, or that the broker does not have, are skipped.
      - If it is empty, only the cordon is corrected.
    type: list
    elements: path
    default: []
  throttle: {description: "Maximum bytes per second that the broker copies, such as C(50MB).", type: str, default: 50MB}
  stall_timeout: {description: Fail if no replica comes closer to its end for this many seconds., type: float, default: 600.0}
  step: {description: One step of the work. Set by the action plugin., type: str, choices: [move, stop], default: move}
  wait: {description: Seconds between two lines of progress., type: float, default: 5.0}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Empty the second disk
  kraftops.kafka.kafka_directory_drain:
    address: SSL://broker-1:9096
    node_id: 11
    directories: [/data/2/kafka]
"""

RETURN = r"""
moved: {description: "The number of replicas that were moved; in check mode, that would be.", returned: success, type: int}
bytes: {description: The size of those replicas., returned: success, type: int}
emptied:
  description: The healthy ones of O(directories), which have no replica now; in check mode, which would have none.
  returned: success
  type: list
  elements: str
next_steps: {description: "The way out, for M(kraftops.kafka.refuse).", returned: failure, type: list, elements: dict}
"""

import os
from collections.abc import Mapping
from contextlib import suppress
from typing import Optional

from ...module_utils._admin.configs import Configs, ConfigsNode
from ...module_utils._admin.module import ADDRESS, KafkaModule
from ...module_utils._admin.moves import DISK_RATE, MovesNode, Name, Stored
from ...module_utils._admin.node import STALL_SECONDS, AdminError
from ...module_utils._base.errors import InputError
from ...module_utils._base.next_step import AGAIN, NextStep, Refusal, list_steps
from ...module_utils._base.text import shorten_names
from ...module_utils._base.units import format_duration, read_throttle
from ...module_utils._base.versions import resumes_cleaning
from ...module_utils._base.waiting import Wait
from ...module_utils._planning.directory_drain import (
    CORDON,
    LOG_DIRS,
    find_shifts,
    list_cordoned,
    plan_drain,
    read_own,
    trim_cordon,
)
from ...module_utils._results.turns import DrainResult


class Broker:
    """The broker on this host. In check mode, changes are only noted."""

    def __init__(self, module: KafkaModule, moves: MovesNode, settings: ConfigsNode) -> None:
        """Read its configs, which fails if another broker answers."""
        self.moves, self.settings, self.check_mode = moves, settings, module.check_mode
        self.name = str(module.params["node_id"])
        self.leaving = {os.path.normpath(path) for path in module.params["directories"]}
        self.changed = False
        self.configs = self._read()

    def _read(self) -> Configs:
        return self.settings.configs(self.name, (CORDON, DISK_RATE, *LOG_DIRS))

    def _differing(self, values: Mapping[str, Optional[str]]) -> list[tuple[str, Optional[str]]]:
        return [(key, value) for key, value in values.items() if read_own(self.configs, key) != value]

    def store_values(self, values: Mapping[str, Optional[str]]) -> None:
        """Set or remove dynamic values, and wait until the broker has them.

        A cordon on an unknown directory goes in the same request, because Kafka rejects every change that leaves such a cordon in place.
        """
        values = {CORDON: trim_cordon(self.configs), **values}
        operations = self._differing(values)
        self.changed |= bool(operations)
        if self.check_mode or not operations:
            return
        if CORDON in dict(operations):
            # While a cordon is invalid, the broker does not show a stored throttle.
            operations = list(values.items())
        self.settings.alter(self.name, operations, validate_only=False)
        for _attempt in Wait(STALL_SECONDS):
            self.configs = self._read()
            if not self._differing(values):
                return
        keys = ", ".join(key for key, _value in operations)
        raise AdminError(f"the change of {keys} has not taken effect after {format_duration(STALL_SECONDS)}")

    def send_replicas(self, wanted: Mapping[str, list[Name]]) -> str:
        """Send replicas to directories; return those that Kafka rejected, as text."""
        self.changed |= bool(wanted)
        rejected = self.moves.choose_directories(wanted) if wanted and not self.check_mode else {}
        return shorten_names(f"{topic}-{number} ({why})" for (topic, number), why in sorted(rejected.items()))


def find_devices(stored: list[Stored]) -> dict[str, str]:
    """Return the file system of each directory that this user can reach."""
    devices = {}
    for directory in stored:
        with suppress(OSError):
            devices[directory.path] = str(os.stat(directory.path).st_dev)
    return devices


def describe_refusal(refusal: Refusal) -> DrainResult:
    """Return the result of a step that cannot go on."""
    return {"failed": True, "msg": refusal.reason, "next_steps": list_steps([refusal.step])}


def move_replicas(broker: Broker, throttle: int, seconds: float) -> DrainResult:
    """Keep replicas moving for some seconds, and clean up when none is left. Each round decides anew from what the broker has."""
    sizes: dict[str, int] = {}
    healthy: set[str] = set()
    for _attempt in Wait(seconds):
        stored = broker.moves.stored()
        drain = plan_drain(stored, broker.leaving, list_cordoned(broker.configs), find_devices(stored))
        if drain.refusal:
            return describe_refusal(drain.refusal)
        healthy.update(drain.healthy)
        sizes.update({shift.label: shift.bytes for shift in drain.shifts if shift.target != shift.source})
        if not drain.shifts:
            broker.store_values({DISK_RATE: None, CORDON: trim_cordon(broker.configs, broker.leaving)})
            break
        broker.store_values({DISK_RATE: str(throttle)})
        rejected = broker.send_replicas(drain.choose_next())
        if rejected:
            step = NextStep("Look for the cause in the broker's server.log, and correct it", AGAIN)
            return describe_refusal(Refusal(f"Kafka refused to move {rejected}", step))
        if broker.check_mode:
            break
    left = {} if broker.check_mode else {shift.label: shift.remaining for shift in drain.shifts}
    return {"sizes": sizes, "left": left, "healthy": sorted(healthy), "emptied": drain.healthy}


def stop_moves(broker: Broker) -> DrainResult:
    """Cancel the unfinished moves, which would go on at full speed, and remove the throttle."""
    back: dict[str, list[Name]] = {}
    for shift in find_shifts(broker.moves.stored(), broker.leaving):
        if shift.running:
            back.setdefault(shift.source, []).append(shift.name)
    rejected = broker.send_replicas(back)
    if read_own(broker.configs, DISK_RATE) is not None:
        broker.store_values({DISK_RATE: None})
    return {"still_moving": rejected, "paused": bool(back) and not resumes_cleaning(broker.moves.supported_features())}


def take_step(module: KafkaModule) -> DrainResult:
    """Do one step; the action plugin makes the result of the task from all of them."""
    params, endpoint = module.params, module.read_address()
    throttle = read_throttle(params["throttle"])
    if params["stall_timeout"] <= 0:
        raise InputError(f"stall_timeout {params['stall_timeout']:g}: must be above 0")
    relative = [path for path in params["directories"] if not os.path.isabs(path)]
    if relative:
        raise InputError(f"directories {', '.join(relative)}: must be absolute paths")
    with MovesNode(endpoint) as moves, ConfigsNode(endpoint) as settings:
        broker = Broker(module, moves, settings)
        if not broker.leaving:
            broker.store_values({})
            result: DrainResult = {"sizes": {}, "left": {}, "healthy": [], "emptied": [], "still_moving": ""}
        elif params["step"] == "stop":
            result = stop_moves(broker)
        else:
            result = move_replicas(broker, throttle, params["wait"])
    return {**result, "changed": broker.changed, "stall_timeout": params["stall_timeout"]}


def main() -> None:
    """Run the module."""
    options = {
        **ADDRESS,
        "node_id": {"type": "int", "required": True},
        "directories": {"type": "list", "elements": "path", "default": []},
        "throttle": {"type": "str", "default": "50MB"},
        "stall_timeout": {"type": "float", "default": 600.0},
        "step": {"type": "str", "choices": ["move", "stop"], "default": "move"},
        "wait": {"type": "float", "default": 5.0},
    }
    KafkaModule(options).run_action(take_step)


if __name__ == "__main__":
    main()
