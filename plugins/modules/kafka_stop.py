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
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Recovery | Stop Kafka
  kraftops.kafka.kafka_stop:
    kill: true
"""

RETURN = r""" # """

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.info import parse_assignments

UNIT = "kafka.service"


def is_stopped(module: AnsibleModule) -> bool:
    """Return whether the unit has no process, and systemd will start none."""
    _code, out, _err = module.run_command(["systemctl", "show", "--property=ActiveState", UNIT])
    return parse_assignments(out).get("ActiveState") in ("inactive", "failed")


def stop_unit(module: AnsibleModule) -> None:
    """Stop the unit; fail with systemd's message."""
    if module.params["kill"]:
        # The job comes first, so that systemd does not restart the killed process.
        module.run_command(["systemctl", "stop", "--no-block", UNIT])
        module.run_command(["systemctl", "kill", "--signal=SIGKILL", UNIT])
    code, out, err = module.run_command(["systemctl", "stop", UNIT])
    if code != 0:
        module.fail_json(msg=f"systemctl stop {UNIT}: {err.strip() or out.strip()}")


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec={"kill": {"type": "bool", "default": False}}, supports_check_mode=True)
    changed = not is_stopped(module)
    if changed and not module.check_mode:
        stop_unit(module)
    module.exit_json(changed=changed)


if __name__ == "__main__":
    main()
