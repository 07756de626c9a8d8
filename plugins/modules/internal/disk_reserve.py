#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep a reserve on each of Kafka's file systems."""

from __future__ import annotations

DOCUMENTATION = r"""
module: disk_reserve
short_description: Keep a reserve of space on each of Kafka's file systems
version_added: 0.4.0
description:
  - Allocates the file C(kraftops-reserve) in one formatted directory of each file system.
  - Warns instead if less than a tenth of the file system would stay free.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff]
options:
  directories: {description: Kafka's directories., type: list, elements: path, required: true}
  size: {description: "V(auto), a size such as V(2GiB), or V(0) to remove the reserve.", type: str, required: true}
  acknowledged: {description: Names of warnings that are only counted., type: list, elements: str, default: []}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Space | Delete the reserve
  kraftops.kafka.disk_reserve:
    directories: [/var/lib/kafka/data]
    size: "0"
"""

RETURN = r"""
actions: {description: A line for each reserve that has changed., returned: success, type: list, elements: str}
"""

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._steps.disk_reserve import ARGUMENTS, keep_reserves
from ...module_utils._steps.step import finish_step


def main() -> None:
    """Run the module."""
    finish_step(AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True), keep_reserves)


if __name__ == "__main__":
    main()
