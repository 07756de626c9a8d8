#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Restart Kafka on this host in a single systemd job."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_restart
short_description: Restart Kafka on one host, and measure the duration
version_added: 0.1.0
description:
  - Starts a single restart job in systemd, which continues if the control node dies, so that the broker does not stay down.
  - Reloads the unit, and resets systemd's counter of starts, because a drop-in or another installation's unit may have a start limit.
  - Can replace the unit of another installation, or switch back to it. In that case, too, systemd carries out all steps by itself.
  - Does not wait until Kafka is ready; use M(kraftops.kafka.kafka_node_ready) for that.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  unit: {description: The unit to start., type: str, default: kafka.service}
  replaces:
    description: The unit that has run the node so far. It is stopped and disabled before O(unit) is enabled and started.
    type: str
    default: ""
  user: {description: "With O(replaces), the user that then owns O(directories), with its group.", type: str, default: kafka}
  directories:
    description: The directories of the node, with O(replaces). Their content is not changed.
    type: list
    elements: path
    default: []
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Turn | Restart
  kraftops.kafka.kafka_restart:
"""

RETURN = r"""
seconds: {description: How long systemd took to stop the old process and to start the new one., returned: always, type: float}
ended:
  description: When the restart was done, in seconds of the host's monotonic clock, for O(kraftops.kafka.kafka_node_ready#module:since).
  returned: when not in check mode
  type: float
new_process: {description: Whether a new process is running., returned: always, type: bool}
"""

import shlex
import time

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._base.programs import ProgramError, run_program
from ...module_utils._host.journal import read_messages
from ...module_utils._host.systemd import show_unit
from ...module_utils._results.turns import RestartResult
from ...module_utils._steps.step import finish_step


def identify_process(unit: str) -> tuple[str, str]:
    """Return the id and the start time of a unit's process."""
    found = show_unit(unit, "MainPID,ExecMainStartTimestampMonotonic")
    return found.get("MainPID", "0"), found.get("ExecMainStartTimestampMonotonic", "0")


def list_steps(module: AnsibleModule) -> list[list[str]]:
    """Return the commands that replace one unit by another, up to the start."""
    params, systemctl = module.params, module.get_bin_path("systemctl", required=True)
    # -H: a directory may be a link to its disk.
    chown = [module.get_bin_path("chown", required=True), "-H", "--recursive", f"{params['user']}:"]
    renamed = params["unit"] != params["replaces"]
    return [
        *([[systemctl, "disable", params["replaces"]]] if renamed else []),
        [systemctl, "stop", params["replaces"]],
        [*chown, "--", *params["directories"]],
        [systemctl, "enable", params["unit"]],
    ]


def replace_unit(module: AnsibleModule) -> None:
    """Let systemd stop one unit and start the other; the node never runs twice, and comes up even if this module is killed."""
    steps = [f"--property=ExecStartPre={shlex.join(step)}" for step in list_steps(module)]
    options = ["--wait", "--collect", "--quiet", "--service-type=oneshot"]
    start = [module.get_bin_path("systemctl", required=True), "restart", module.params["unit"]]
    run_program("systemd-run", *options, "--property=TimeoutStartSec=infinity", *steps, "--", *start, check=True)


def restart_unit(module: AnsibleModule) -> RestartResult:
    """Restart or replace the unit; fail with systemd's error and the end of the unit's journal."""
    if module.check_mode:
        return {"changed": True, "seconds": 0.0, "new_process": False}
    unit = module.params["unit"]
    before, started = identify_process(unit), time.monotonic()
    try:
        run_program("systemctl", "daemon-reload", check=True)
        # Fails for a unit that has never run, which has nothing to reset.
        run_program("systemctl", "reset-failed", unit)
        if module.params["replaces"]:
            replace_unit(module)
        else:
            run_program("systemctl", "restart", unit, check=True)
    except ProgramError as problem:
        module.fail_json(msg=f"{problem}. End of its journal:\n{read_messages(unit)}")
    ended = time.monotonic()
    seconds = round(ended - started, 1)
    return {"changed": True, "seconds": seconds, "ended": ended, "new_process": identify_process(unit) != before}


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "unit": {"type": "str", "default": "kafka.service"},
            "replaces": {"type": "str", "default": ""},
            "user": {"type": "str", "default": "kafka"},
            "directories": {"type": "list", "elements": "path", "default": []},
        },
        supports_check_mode=True,
    )
    finish_step(module, restart_unit)


if __name__ == "__main__":
    main()
