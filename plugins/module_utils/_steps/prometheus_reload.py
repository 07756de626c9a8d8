# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reload Prometheus or Alertmanager if its files have changed since it loaded them."""

from __future__ import annotations

import hashlib
import json
import os
import re
from typing import NamedTuple, Optional, TypedDict

from ansible.module_utils.basic import AnsibleModule

from .._base import local_http as _local_http
from .._base.programs import run_program
from .._base.waiting import Wait
from .._files.atomic import replace_file
from .._files.directories import make_directory
from .._host.journal import read_cursor, read_messages
from .._results.task import TaskResult

PROGRAMS = ("prometheus", "alertmanager")
ARGUMENTS = {
    "url": {"type": "str", "required": True},
    "program": {"type": "str", "choices": list(PROGRAMS), "default": "prometheus"},
    "unit": {"type": "str", "default": ""},
    "user": {"type": "str", "default": ""},
    "password": {"type": "str", "no_log": True},
    "path_prefix": {"type": "str", "default": ""},
    "paths": {"type": "list", "elements": "path", "required": True},
    "timeout": {"type": "int", "default": 60},
}
SUCCESSFUL = "_config_last_reload_successful"
TIMESTAMP = "_config_last_reload_success_timestamp_seconds"
RECORDS = "/var/lib/kraftops/reloaded"
# The last log line of a failed reload in Prometheus (main.go) or Alertmanager (config/coordinator.go).
REFUSED = re.compile(r"Error reloading config|Loading configuration file failed|failed to apply new config")
ERROR = re.compile(r"\blevel=error\b|" + REFUSED.pattern, re.IGNORECASE)
# Seconds by which the journal may lag behind the metrics.
GRACE = 1.0
# Seconds that a reload may take beyond the timeout. Prometheus waits two minutes for each removed remote write whose receiver is down.
FLUSH = {"prometheus": 540, "alertmanager": 0}
LOGIN = "prometheus_existing_user and prometheus_existing_password"
# Waiting does not change these.
DENIED = (401, 403)


class Reload(NamedTuple):
    """The program's last reload."""

    good: bool
    time: float


class ReloadOptions(TypedDict):
    """The options of prometheus_reload."""

    url: str
    program: str
    unit: str
    user: str
    password: Optional[str]
    path_prefix: str
    paths: list[str]
    timeout: int


class ReloadResult(TaskResult, total=False):
    """The result of prometheus_reload."""

    reloaded_at: float


class ReloadRecord(TypedDict, total=False):
    """The digest of the files at this module's last reload, and the time that the program reported for it."""

    digest: str
    time: float


def find_login(params: ReloadOptions) -> Optional[_local_http.Login]:
    """Return the login for the program, if it needs one."""
    return _local_http.Login(params["user"], params["password"] or "") if params["user"] else None


def ask_metrics(params: ReloadOptions) -> Optional[_local_http.Answer]:
    """Return the program's answer to a request for its metrics; None when it does not answer."""
    return _local_http.get_answer(f"{params['url']}/metrics", login=find_login(params))


def read_reload(answer: Optional[_local_http.Answer], program: str) -> Optional[Reload]:
    """Return the last reload in an answer; None when it does not have the program's metrics."""
    if answer is None or answer.status != 200:
        return None
    good, when = (_local_http.find_metric(answer.text, program + name) for name in (SUCCESSFUL, TIMESTAMP))
    return None if good is None or when is None else Reload(good == 1, when)


def last_reload(params: ReloadOptions) -> Optional[Reload]:
    """Ask the program for its last reload; None when it does not report one."""
    return read_reload(ask_metrics(params), params["program"])


def describe_failure(params: ReloadOptions, answer: Optional[_local_http.Answer]) -> str:
    """Return why an answer does not have the program's metrics, and what to do."""
    program, url = params["program"].capitalize(), params["url"]
    if answer is None:
        return f"{program} does not answer at {url}."
    returned = f"{url}/metrics returns status {answer.status}"
    if answer.status == 200:
        return f"{returned}, but not the metrics of {program}. Check which program has this port."
    if answer.status in DENIED and params["program"] == "prometheus":
        if params["user"]:
            return f"{returned}: {program} rejects the login of {params['user']}. Correct {LOGIN}."
        return f"{returned}: {program} asks for a login. Set {LOGIN}."
    if answer.status == 404:
        return (
            f"{returned}. If {program} is served under a path prefix, set {params['program']}_external_url to its URL."
        )
    return f"{returned}, so {program} cannot be reloaded. Check its journal, and any proxy on this port."


def digest_files(paths: list[str]) -> str:
    """Return a digest of the names and content of the files, including those in the folders."""
    whole = hashlib.sha256()
    for path in sorted(paths):
        inside = [os.path.join(path, name) for name in sorted(os.listdir(path))] if os.path.isdir(path) else [path]
        for file in inside:
            if os.path.isfile(file):
                with open(file, "rb") as stream:
                    content = hashlib.sha256(stream.read()).hexdigest()
                whole.update(f"{file}\0{content}\n".encode("utf-8", "surrogateescape"))
    return whole.hexdigest()


def record_path(unit: str) -> str:
    """Return the path of the record for a unit."""
    return os.path.join(RECORDS, f"{unit}.json")


def read_record(unit: str) -> ReloadRecord:
    """Return the record of a unit's last reload by this module, with `digest` and `time`; empty if there is none."""
    try:
        with open(record_path(unit), encoding="utf-8") as stream:
            record: ReloadRecord = json.load(stream)
    except (OSError, ValueError):
        return {}
    return record if isinstance(record, dict) else {}


def write_record(unit: str, record: ReloadRecord) -> None:
    """Record a reload. Only root can read it, because the digest also covers secrets."""
    make_directory(RECORDS)
    replace_file(record_path(unit), json.dumps(record) + "\n", mode=0o600)


def wait_for_answer(params: ReloadOptions, seconds: float) -> Optional[_local_http.Answer]:
    """Wait until the program sends its metrics or denies access; return its last answer."""
    return Wait(seconds, pause=0.3).poll(
        lambda: ask_metrics(params),
        until=lambda answer: answer and (answer.status in (*DENIED, 404) or read_reload(answer, params["program"])),
    )


def reach_program(module: AnsibleModule) -> Optional[_local_http.Answer]:
    """Return the program's answer. If it serves only below its path, add that to the URL in the module's arguments."""
    params: ReloadOptions = module.params
    seconds = 0 if module.check_mode else params["timeout"]
    params["url"], prefix = params["url"].rstrip("/"), params["path_prefix"].strip("/")
    answer = wait_for_answer(params, seconds)
    if answer is not None and answer.status == 404 and prefix:
        params["url"] += f"/{prefix}"
        return wait_for_answer(params, seconds)
    return answer


def read_errors(unit: str, cursor: str) -> list[str]:
    """Return the errors in a unit's journal after the cursor; none without a cursor."""
    lines = read_messages(unit, f"--after-cursor={cursor}").splitlines() if cursor else []
    return [line for line in lines if ERROR.search(line)]


def refuse_files(module: AnsibleModule, unit: str, reasons: list[str]) -> None:
    """Fail with the program's error."""
    reason = "Its error: " + " ".join(reasons) if reasons else f"See `journalctl -u {unit}` for the reason."
    program, url = module.params["program"].capitalize(), module.params["url"]
    module.fail_json(msg=f"{program} at {url} rejected its new files and continues with the previous ones. {reason}")


def reload_by_http(module: AnsibleModule, unit: str) -> Optional[int]:
    """Reload over HTTP, which returns when it is done; return the status, which is 403 if that is not enabled."""
    params: ReloadOptions = module.params
    seconds = params["timeout"] + FLUSH[params["program"]]
    answer = _local_http.get_answer(f"{params['url']}/-/reload", seconds, find_login(params), method="POST")
    if answer is not None and answer.status == 500:
        refuse_files(module, unit, [f"{answer.text.strip()} (status 500)"])
    return answer.status if answer else None


def reload_by_systemd(module: AnsibleModule, unit: str, before: Reload, status: Optional[int]) -> None:
    """Reload the unit, and wait until the program reports a successful or failed reload. `status` is that of the attempt over HTTP."""
    params: ReloadOptions = module.params
    cursor = read_cursor()
    done = run_program("systemctl", "reload", unit)
    if done.code:
        tried = f"{params['url']}/-/reload returns {f'status {status}' if status else 'no answer'}"
        module.fail_json(msg=f"{tried}, and {unit} could not be reloaded: {done.err.strip()}")
    wait = Wait(params["timeout"] + FLUSH[params["program"]], pause=0.3)
    for _attempt in wait:
        now = last_reload(params)
        if now is not None and now.good and now.time != before.time:
            return
        errors = read_errors(unit, cursor) if now is not None and not now.good else []
        if any(REFUSED.search(line) for line in errors):
            refuse_files(module, unit, errors)
        if now is not None and not now.good and before.good:
            # The reload has failed; its error may follow shortly. If the previous reload failed too, only the journal shows a new failure.
            wait.shorten(GRACE)


def reload_program(module: AnsibleModule, unit: str, before: Reload) -> Reload:
    """Reload the program and return its new state, or fail."""
    params: ReloadOptions = module.params
    status = reload_by_http(module, unit)
    if status != 200:
        reload_by_systemd(module, unit, before, status)
    answer = ask_metrics(params)
    now = read_reload(answer, params["program"])
    if now is None:
        module.fail_json(msg=f"After the reload: {describe_failure(params, answer)}")
        return before
    if before.good and not now.good:
        refuse_files(module, unit, [])
    if not now.good or now.time == before.time:
        module.fail_json(
            msg=f"{params['program'].capitalize()} at {params['url']} has not reported the end of its reload. "
            f"See `journalctl -u {unit}` for what it is doing, and run again."
        )
    return now


def reload_files(module: AnsibleModule) -> ReloadResult:
    """Reload the program if its files have changed since it loaded them, and return the module's result."""
    params: ReloadOptions = module.params
    program = params["program"]
    unit = params["unit"] or f"{program}.service"
    answer = reach_program(module)
    state = read_reload(answer, program)
    if state is None:
        # In check mode, earlier steps have not started or restarted the program; but none of them changes a login.
        if not module.check_mode or (answer is not None and answer.status in DENIED):
            module.fail_json(msg=describe_failure(params, answer))
        return {"changed": True, "reloaded_at": 0.0}
    # Computed before the reload, so that later changes are loaded in the next run.
    digest = digest_files(params["paths"])
    needed = not state.good or read_record(unit) != {"digest": digest, "time": state.time}
    if needed and not module.check_mode:
        state = reload_program(module, unit, state)
        write_record(unit, {"digest": digest, "time": state.time})
    return {"changed": needed, "reloaded_at": state.time}
