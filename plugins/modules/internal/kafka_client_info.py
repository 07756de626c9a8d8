#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read which clients of a broker are too old for the next major release."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_client_info
short_description: Read which clients of a broker are too old for the next major release
version_added: 0.1.0
description:
  - Kafka 4 no longer serves the versions of requests that clients before 2.1 use. Kafka 3.9 counts them since its start (KIP-896).
  - Runs on the host of a broker, and asks its JMX exporter. Changes nothing.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  url:
    description: Where the JMX exporter serves its metrics.
    type: str
    required: true
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Plan | Read which clients are too old
  kraftops.kafka.kafka_client_info:
    url: http://127.0.0.1:9404/metrics
"""

RETURN = r"""
answered: {description: Whether the exporter answered., returned: always, type: bool}
deprecated:
  description: C(request), its C(version), and the client's C(software), for each kind of deprecated request.
  returned: always
  type: list
  elements: dict
  sample: [{request: ListOffsets, version: "0", software: unknown unknown}]
"""

import re

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._base.local_http import get_answer
from ...module_utils._results.health import ClientInfoResult

SERIES = re.compile(r"^kafka_network_requestmetrics_deprecatedrequests_total\{(.*)\}", re.MULTILINE)
LABEL = re.compile(r'(\w+)="([^"]*)"')
SCRAPE_SECONDS = 60


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec={"url": {"type": "str", "required": True}}, supports_check_mode=True)
    answer = get_answer(module.params["url"], SCRAPE_SECONDS)
    text = answer.text if answer is not None and answer.status == 200 else ""
    deprecated = [dict(LABEL.findall(labels)) for labels in SERIES.findall(text)]
    result: ClientInfoResult = {"changed": False, "answered": bool(text), "deprecated": deprecated}
    module.exit_json(**result)


if __name__ == "__main__":
    main()
