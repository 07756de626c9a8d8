#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Hold a broker back, or release it."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_hold
short_description: Keep a Kafka broker from starting while that would lose messages
version_added: 0.2.0
description:
  - Manages the drop-in C(/etc/systemd/system/kafka.service.d/hold.conf), which also holds for a reboot and for C(systemctl start).
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff]
options:
  state:
    description:
      - V(stopped) stops Kafka, and lets no start succeed. A node that is held as a controller already stays as it is.
      - V(controller) lets a combined node start as a controller only. It needs the node's unit and C(server.properties).
      - V(released) ends the hold, and starts nothing.
    type: str
    required: true
    choices: [stopped, controller, released]
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Let this node vote, but not serve its partitions
  kraftops.kafka.kafka_hold:
    state: controller
"""

RETURN = r"""
held: {description: Whether the broker is held now., returned: success, type: bool}
"""

import contextlib
import os

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._base.programs import run_program
from ...module_utils._files.atomic import remove_durably, replace_file
from ...module_utils._files.compare import Difference, read_text
from ...module_utils._files.directories import make_directory
from ...module_utils._files.java_properties import parse_properties
from ...module_utils._host.hold import BLOCK, CONTROLLER, HOLD_FILE, STOPPED, format_controller_only, read_hold
from ...module_utils._host.storage import CONFIG
from ...module_utils._results.starts import HoldResult
from ...module_utils._steps.step import finish_step

UNIT_FILE = "/etc/systemd/system/kafka.service"


def choose_text(module: AnsibleModule) -> str:
    """Return the drop-in, empty for none. In check mode, a new host lacks the files from which a controller's drop-in is made."""
    unit, config, state = read_text(UNIT_FILE), read_text(CONFIG), module.params["state"]
    if state == CONTROLLER and unit and config:
        return format_controller_only(unit, parse_properties(config))
    if state in (STOPPED, CONTROLLER):
        return read_text(HOLD_FILE) or BLOCK
    return ""


def set_hold(module: AnsibleModule) -> HoldResult:
    """Write or remove the drop-in."""
    text = choose_text(module)
    difference = Difference(HOLD_FILE, read_text(HOLD_FILE) or "", text)
    if not module.check_mode:
        if not text and difference.changed:
            remove_durably(HOLD_FILE)
            with contextlib.suppress(OSError):  # it has other drop-ins
                os.rmdir(os.path.dirname(HOLD_FILE))
        elif difference.changed:
            make_directory(os.path.dirname(HOLD_FILE))
            replace_file(HOLD_FILE, text)
        # Reload even if nothing changed, because an interrupted call may have written the file without reloading.
        run_program("systemctl", "daemon-reload", check=True)
        if read_hold() == STOPPED:
            # This cancels the pending restart of a unit that keeps failing. The command fails on a new host, which has no unit.
            run_program("systemctl", "stop", os.path.basename(UNIT_FILE))
    return {"changed": difference.changed, "held": bool(text), "diff": difference.as_diff()}


def main() -> None:
    """Run the module."""
    options = {"state": {"type": "str", "required": True, "choices": [STOPPED, CONTROLLER, "released"]}}
    finish_step(AnsibleModule(argument_spec=options, supports_check_mode=True), set_hold)


if __name__ == "__main__":
    main()
