# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Set the password of Grafana's administrator, which it keeps in its database."""

from __future__ import annotations

import os
import re
from typing import Optional, TypedDict

from ansible.module_utils.basic import AnsibleModule

from .._base import local_http as _local_http
from .._base.programs import run_program
from .._base.waiting import Wait
from .._files.atomic import replace_file
from .._files.compare import read_bytes
from .._results.task import TaskResult

ARGUMENTS = {
    "url": {"type": "str", "required": True},
    "user": {"type": "str", "default": "admin"},
    "password": {"type": "str", "required": True, "no_log": True},
    "home": {"type": "path", "required": True},
    "config": {"type": "path", "required": True},
    "record": {"type": "path"},
    "run_as": {"type": "str", "default": "grafana"},
    "timeout": {"type": "int", "default": 60},
}
NOT_TRIED = "no login is tried"
COLOR = re.compile(r"\x1b\[[0-9;]*m")
# The relevant line in the command's output: `Error: ✗ new password is too short`.
ERROR = re.compile(r"^Error:\W*(.+)", re.MULTILINE)


class PasswordOptions(TypedDict):
    """The options of grafana_password."""

    url: str
    user: str
    password: str
    home: str
    config: str
    record: Optional[str]
    run_as: str
    timeout: int


class PasswordResult(TaskResult, total=False):
    """The result of grafana_password."""

    login: str


def log_in(module: AnsibleModule, timeout: float) -> Optional[int]:
    """Log in, waiting for Grafana to answer; return the status, or None if it does not answer."""
    params: PasswordOptions = module.params
    credentials = _local_http.Login(params["user"], params["password"])
    answer = Wait(timeout).poll(
        lambda: _local_http.get_answer(f"{params['url'].rstrip('/')}/api/user", login=credentials),
        until=lambda answer: answer is not None and answer.status < 500,
    )
    return None if answer is None else answer.status


def find_error(output: str) -> str:
    """Return why Grafana's command failed: the line that begins with `Error:`, or else the whole output."""
    plain = COLOR.sub("", output).strip()
    errors = ERROR.findall(plain)
    return errors[-1] if errors else plain


def reset_password(module: AnsibleModule) -> None:
    """Set the password with Grafana's own command, as the owner of its database."""
    params: PasswordOptions = module.params
    home, config = params["home"], params["config"]
    command = ["runuser", "-u", params["run_as"], "--", os.path.join(home, "bin", "grafana"), "cli"]
    command += ["--homepath", home, "--config", config, "admin", "reset-admin-password", "--password-from-stdin"]
    done = run_program(*command, data=params["password"], cwd=home)
    if done.code:
        reason = find_error(f"{done.out}\n{done.err}").replace(params["password"], "********")
        module.fail_json(msg=f"Grafana rejected the administrator's password: {reason}")


def set_without_login(module: AnsibleModule, record: str, password: str) -> PasswordResult:
    """Set the password if it is not the one that was set last, and return the module's result."""
    if read_bytes(record) == password.encode():
        return {"changed": False, "login": NOT_TRIED}
    if not module.check_mode:
        reset_password(module)
        replace_file(record, password, 0o600)
    return {"changed": True, "login": NOT_TRIED}


def set_password(module: AnsibleModule) -> PasswordResult:
    """Set the password if the login is refused, and return the module's result."""
    params: PasswordOptions = module.params
    if params["record"]:
        return set_without_login(module, params["record"], params["password"])
    url, user = params["url"], params["user"]
    status = log_in(module, 0 if module.check_mode else params["timeout"])
    if status == 200:
        return {"changed": False, "login": "accepted"}
    if module.check_mode:
        return {"changed": True, "login": "nothing answers" if status is None else f"status {status}"}
    if status != 401:
        module.fail_json(
            msg=f"Cannot check the password of Grafana at {url}: {f'status {status}' if status else 'no answer'}."
        )
    reset_password(module)
    after = log_in(module, 10)
    if after != 200:
        hint = "Grafana sets the administrator's name when it creates its database, and keeps it"
        module.fail_json(
            msg=f"Grafana at {url} still refuses the new password of the user {user} (status {after}). {hint}."
        )
    return {"changed": True, "login": "refused, then set"}
