# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ask Grafana whether one of its data sources works."""

from __future__ import annotations

import json
from typing import NamedTuple, Optional, TypedDict

from ansible.module_utils.basic import AnsibleModule

from .._base import local_http as _local_http
from .._base.waiting import Wait
from .._results.task import TaskResult

ARGUMENTS = {
    "url": {"type": "str", "required": True},
    "user": {"type": "str", "default": "admin"},
    "password": {"type": "str", "required": True, "no_log": True},
    "uid": {"type": "str", "required": True},
    "timeout": {"type": "int", "default": 30},
    "require": {"type": "bool", "default": False},
}
# Grafana's errors for a plugin that was not loaded, and for one whose process has died (pkg/plugins/errors.go).
NOT_LOADED = ("plugin.notRegistered", "plugin.unavailable")
# The end of each error message of the Prometheus plugin about a failed query.
QUERY_FAILED = " - There was an error returned querying the Prometheus API."
SEE_JOURNAL = "See `journalctl -u grafana` for the reason."


class Health(NamedTuple):
    """Whether a data source works, and why not."""

    healthy: bool
    message: str


class DataSourceOptions(TypedDict):
    """The options of grafana_data_source_info."""

    url: str
    user: str
    password: str
    uid: str
    timeout: int
    require: bool


class DataSourceResult(TaskResult, total=False):
    """The result of grafana_data_source_info."""

    healthy: bool


class GrafanaAnswer(TypedDict, total=False):
    """What is read of Grafana's definition of a data source, and of its answer to a health check."""

    name: str
    type: str
    url: str
    status: str
    message: str
    messageId: str


def read_json(answer: _local_http.Answer) -> GrafanaAnswer:
    """Return the JSON object in an answer; empty for anything else, such as a proxy's error page."""
    try:
        data: GrafanaAnswer = json.loads(answer.text)
    except ValueError:
        return {}
    return data if isinstance(data, dict) else {}


def ask_grafana(params: DataSourceOptions, path: str) -> Optional[_local_http.Answer]:
    """Ask Grafana's API about the data source."""
    login = _local_http.Login(params["user"], params["password"])
    address = f"{params['url'].rstrip('/')}/api/datasources/uid/{params['uid']}{path}"
    return _local_http.get_answer(address, timeout=30, login=login)


def describe_health(source: GrafanaAnswer, answer: _local_http.Answer) -> Health:
    """Describe Grafana's answer to a health check; `source` is Grafana's definition of the data source."""
    data = read_json(answer)
    message = str(data.get("message") or "no reason given")
    if answer.status == 200 and data.get("status") == "OK":
        return Health(True, message)
    if data.get("messageId") in NOT_LOADED:
        plugin = f"Grafana has no working plugin {source.get('type')}, which {source.get('name')} needs ({message}, status {answer.status})"
        return Health(False, f"{plugin}. {SEE_JOURNAL}")
    reason = message.replace(QUERY_FAILED, "")
    return Health(
        False, f"{source.get('name')} at {source.get('url')} fails Grafana's test (status {answer.status}): {reason}"
    )


def read_health(module: AnsibleModule) -> Health:
    """Return whether the data source works now; fail if Grafana refuses the login, because repeated attempts get blocked."""
    params: DataSourceOptions = module.params
    source = ask_grafana(params, "")
    if source is None:
        return Health(False, f"Grafana at {params['url']} does not answer.")
    if source.status in (401, 403):
        module.fail_json(msg=f"Grafana at {params['url']} refuses the user {params['user']} (status {source.status}).")
    if source.status not in (200, 404):
        return Health(False, f"Grafana at {params['url']} answers with status {source.status}. {SEE_JOURNAL}")
    if source.status == 404:
        missing = f"Grafana at {params['url']} has no data source {params['uid']} (status {source.status})"
        return Health(False, f"{missing}. {SEE_JOURNAL}")
    health = ask_grafana(params, "/health")
    if health is None:
        return Health(
            False, f"Grafana at {params['url']} did not answer the health check of {params['uid']} within 30 seconds."
        )
    return describe_health(read_json(source), health)


def check_data_source(module: AnsibleModule) -> DataSourceResult:
    """Wait until the data source works, and return the module's result."""
    params: DataSourceOptions = module.params
    wait = Wait(0 if module.check_mode else params["timeout"], pause=1)
    health = wait.poll(lambda: read_health(module), until=lambda health: health.healthy)
    if params["require"] and not (health.healthy or module.check_mode):
        module.fail_json(msg=health.message, healthy=False)
    return {"changed": False, "healthy": health.healthy, "msg": health.message}
