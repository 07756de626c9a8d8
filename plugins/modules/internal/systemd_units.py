#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep systemd units enabled, running, and up to date with their files."""

from __future__ import annotations

DOCUMENTATION = r"""
module: systemd_units
short_description: Keep systemd units enabled, running, and up to date with their files
version_added: 0.1.0
description:
  - Enables and starts units, and restarts those whose unit file or listed files are newer than their process. Unlike a handler, this
    also works after a run that was interrupted between writing and restarting.
  - Fails if a service exits every time it starts, even if it was already doing so before this run.
  - Never use it for Kafka itself, which restarts only at its turn in a rolling restart.
  - In check mode, reports a unit that does not exist yet as a change.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  units:
    description: The units.
    type: list
    elements: dict
    required: true
    suboptions:
      name: {description: Full name of the unit., type: str, required: true}
      files:
        description: Files, and folders with their files, that its process reads only at start.
        type: list
        elements: path
        default: []
      ready_url:
        description: A URL that returns status 200 when the program is ready.
        type: str
  gone:
    description: A pattern. Stops loaded units that match and are not listed in O(units), and removes their files.
    type: str
  gone_mark:
    description:
      - Text that a unit's file must contain to be removed by O(gone); other units are left unchanged.
      - For a timer, the file of the service with the same name is checked, and both are removed.
    type: str
  timeout:
    description: Seconds to wait for the C(ready_url) of a unit after a start.
    type: int
    default: 60
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Service | Run node_exporter
  kraftops.kafka.systemd_units:
    units:
      - name: node_exporter.service
        files: [/opt/node_exporter/node_exporter-1.12.1/node_exporter]
        ready_url: http://127.0.0.1:9100/
"""

RETURN = r"""
actions:
  description: What was done to which unit.
  returned: always
  type: list
  elements: str
  sample: [restart node_exporter.service]
"""

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._steps.step import finish_step
from ...module_utils._steps.systemd_units import ARGUMENTS, settle_units


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True)
    finish_step(module, settle_units)


if __name__ == "__main__":
    main()
