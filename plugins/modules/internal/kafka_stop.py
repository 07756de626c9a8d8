#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Stop Kafka on this host while its cluster has no quorum."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_stop
short_description: Stop Kafka while its cluster has no quorum
version_added: 0.1.0
description:
  - A broker asks the active controller before it stops, and without one waits for five minutes. With O(kill) it does not wait, and checks
    its logs at the next start, as after a crash.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  kill: {description: End the process at once. Needed for a node that is also a broker., type: bool, default: false}
  unless_running: {description: "Only end a loop of restarts, and leave a node alone that has come up.", type: bool, default: false}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Recovery | Stop Kafka
  kraftops.kafka.kafka_stop:
    kill: true
"""

RETURN = r"""
spared: {description: Whether O(unless_running) has left a running node alone., type: bool, returned: success}
"""

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._base.programs import run_program
from ...module_utils._host.restart_loop import PROPERTIES, find_running_pid
from ...module_utils._host.systemd import show_unit
from ...module_utils._results.task import TaskResult
from ...module_utils._steps.step import finish_step

UNIT = "kafka.service"
# In these states the unit has no process, and systemd will start none.
STOPPED = ("inactive", "failed")


class StopResult(TaskResult):
    """The module's result."""

    spared: bool


def stop_unit(module: AnsibleModule) -> StopResult:
    """Stop the unit unless it is stopped."""
    unit = show_unit(UNIT, f"ActiveState,{PROPERTIES}")
    is_spared = module.params["unless_running"] and find_running_pid(unit) > 0
    changed = unit.get("ActiveState") not in STOPPED and not is_spared
    if changed and not module.check_mode:
        if module.params["kill"]:
            # The stop job comes first, so that systemd does not restart the killed process.
            run_program("systemctl", "stop", "--no-block", UNIT)
            run_program("systemctl", "kill", "--signal=SIGKILL", UNIT)
        run_program("systemctl", "stop", UNIT, check=True)
    return {"changed": changed, "spared": is_spared}


def main() -> None:
    """Run the module."""
    options = {"kill": {"type": "bool", "default": False}, "unless_running": {"type": "bool", "default": False}}
    finish_step(AnsibleModule(argument_spec=options, supports_check_mode=True), stop_unit)


if __name__ == "__main__":
    main()
