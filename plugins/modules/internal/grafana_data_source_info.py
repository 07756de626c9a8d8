#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check whether a Grafana data source works."""

from __future__ import annotations

DOCUMENTATION = r"""
module: grafana_data_source_info
short_description: Check whether a Grafana data source works
version_added: 0.1.0
description:
  - A running Grafana is not enough for dashboards to show data. The data source must be provisioned, its plugin loaded, and the
    program behind it reachable from Grafana. This module lets Grafana test all of that, like its button C(Save & test).
  - The module does not fail if the data source does not work; see RV(healthy) and RV(msg). It fails if Grafana refuses the login.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  url: {description: Address of Grafana on this host., type: str, required: true}
  user: {description: A user who may read the data source., type: str, default: admin}
  password: {description: The password of O(user)., type: str, required: true}
  uid: {description: The C(uid) of the data source., type: str, required: true}
  timeout:
    description:
      - Seconds to wait until it works, because Grafana and the program behind it may have just started.
      - Check mode does not wait.
    type: int
    default: 30
  require: {description: 'Fail if the data source does not work, except in check mode.', type: bool, default: false}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Service | Check that Grafana can query Prometheus
  kraftops.kafka.grafana_data_source_info:
    url: http://127.0.0.1:3000
    password: "{{ grafana_admin_password }}"
    uid: kraftops-prometheus
  register: source
  failed_when: not source.healthy
"""

RETURN = r"""
healthy:
  description: Whether Grafana can query the data source.
  returned: always
  type: bool
msg:
  description: The error, or the answer of a working data source.
  returned: always
  type: str
  sample: "Kafka Prometheus at http://127.0.0.1:9090 fails Grafana's test (status 400): connect: connection refused"
"""

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._steps.grafana_data_source import ARGUMENTS, check_data_source
from ...module_utils._steps.step import finish_step


def main() -> None:
    """Run the module."""
    finish_step(AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True), check_data_source)


if __name__ == "__main__":
    main()
