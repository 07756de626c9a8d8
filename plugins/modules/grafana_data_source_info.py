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
  sample: "Kafka Prometheus at http://127.0.0.1:9090 does not answer Grafana: connect: connection refused"
"""

import json
import time
from typing import Any, NamedTuple, Optional

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._base import local_http as _local_http

# Grafana's errors for a plugin that was not loaded, and for one whose process has died (pkg/plugins/errors.go).
NOT_LOADED = ("plugin.notRegistered", "plugin.unavailable")
# The end of each error message of the Prometheus plugin about a failed query.
QUERY_FAILED = " - There was an error returned querying the Prometheus API."


class Health(NamedTuple):
    """Whether a data source works, and why not."""

    healthy: bool
    message: str


def read_json(answer: _local_http.Answer) -> dict[str, Any]:
    """Return the JSON object in an answer; empty for anything else, such as a proxy's error page."""
    try:
        data = json.loads(answer.text)
    except ValueError:
        return {}
    return data if isinstance(data, dict) else {}


def ask(params: dict[str, Any], path: str) -> Optional[_local_http.Answer]:
    """Ask Grafana's API about the data source."""
    login = _local_http.Login(params["user"], params["password"])
    address = f"{params['url'].rstrip('/')}/api/datasources/uid/{params['uid']}{path}"
    return _local_http.get_answer(address, timeout=30, login=login)


def describe_health(source: dict[str, Any], answer: _local_http.Answer) -> Health:
    """Describe Grafana's answer to a health check; `source` is Grafana's definition of the data source."""
    data = read_json(answer)
    message = str(data.get("message") or f"status {answer.status}")
    if answer.status == 200 and data.get("status") == "OK":
        return Health(True, message)
    if data.get("messageId") in NOT_LOADED:
        plugin = f"Grafana has no working plugin {source.get('type')}, which {source.get('name')} needs ({message})"
        return Health(False, f"{plugin}. See `journalctl -u grafana` for the reason.")
    reason = message.replace(QUERY_FAILED, "")
    return Health(False, f"{source.get('name')} at {source.get('url')} does not answer Grafana: {reason}")


def read_health(module: AnsibleModule) -> Health:
    """Return whether the data source works now; fail if Grafana refuses the login, because repeated attempts get blocked."""
    params = module.params
    source = ask(params, "")
    if source is None:
        return Health(False, f"Grafana at {params['url']} does not answer.")
    if source.status in (401, 403):
        module.fail_json(msg=f"Grafana at {params['url']} refuses the user {params['user']} (status {source.status}).")
    if source.status != 200:
        missing = f"Grafana at {params['url']} has no data source {params['uid']} (status {source.status})"
        return Health(False, f"{missing}. See `journalctl -u grafana` for the reason.")
    health = ask(params, "/health")
    if health is None:
        return Health(
            False, f"Grafana at {params['url']} did not answer the health check of {params['uid']} within 30 seconds."
        )
    return describe_health(read_json(source), health)


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "url": {"type": "str", "required": True},
            "user": {"type": "str", "default": "admin"},
            "password": {"type": "str", "required": True, "no_log": True},
            "uid": {"type": "str", "required": True},
            "timeout": {"type": "int", "default": 30},
        },
        supports_check_mode=True,
    )
    deadline = time.monotonic() + (0 if module.check_mode else module.params["timeout"])
    health = read_health(module)
    while not health.healthy and time.monotonic() < deadline:
        time.sleep(1)
        health = read_health(module)
    module.exit_json(changed=False, healthy=health.healthy, msg=health.message)


if __name__ == "__main__":
    main()
