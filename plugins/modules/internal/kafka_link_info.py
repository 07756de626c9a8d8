#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Measure how much of their network links hosts use."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_link_info
short_description: Measure how much of their network links hosts use
version_added: 0.2.0
description:
  - Takes two samples from each node_exporter, three seconds apart. Changes nothing.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  exporters: {description: The URLs of the node_exporters by the names of their hosts., type: dict, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Measure the link of a broker
  kraftops.kafka.kafka_link_info:
    exporters: {broker-1: "http://broker-1:9100"}
"""

RETURN = r"""
links:
  description:
    - By host, the utilization of its busiest device in the busier direction, from 0 to 1.
    - A host is missing if its exporter does not answer, or knows the speed of no device.
  returned: always
  type: dict
"""

import time

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._balance.network import Links
from ...module_utils._steps.step import report_errors

SECONDS = 3


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec={"exporters": {"type": "dict", "required": True}}, supports_check_mode=True)
    with report_errors(module):
        links = Links(module.params["exporters"])
        time.sleep(SECONDS)
        used = links.used()
    module.exit_json(changed=False, links=used)


if __name__ == "__main__":
    main()
