# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reload Prometheus or Alertmanager if its files have changed since it loaded them."""

from __future__ import annotations

import hashlib
import json
import os
import re
import time
from typing import Any, NamedTuple, Optional

from ansible.module_utils.basic import AnsibleModule

from .._base import local_http as _local_http
from .._files.atomic import replace_file
from .._files.directories import make_directory

PROGRAMS = ("prometheus", "alertmanager")
ARGUMENTS = {
    "url": {"type": "str", "required": True},
    "program": {"type": "str", "choices": list(PROGRAMS), "default": "prometheus"},
    "unit": {"type": "str", "default": ""},
    "paths": {"type": "list", "elements": "path", "required": True},
    "timeout": {"type": "int", "default": 60},
}
SUCCESSFUL = "_config_last_reload_successful"
TIMESTAMP = "_config_last_reload_success_timestamp_seconds"
RECORDS = "/var/lib/kraftops/reloaded"
# The last log line of a failed reload in Prometheus (main.go) or Alertmanager (config/coordinator.go).
REFUSED = re.compile(r"Error reloading config|Loading configuration file failed|failed to apply new config")
ERROR = re.compile(r"\blevel=error\b|" + REFUSED.pattern, re.IGNORECASE)
CURSOR = "-- cursor: "
# Seconds by which the journal may lag behind the metrics.
GRACE = 1.0


class Reload(NamedTuple):
    """The program's last reload."""

    good: bool
    time: float


def last_reload(url: str, program: str) -> Optional[Reload]:
    """Ask the program for its last reload; None when it does not answer."""
    answer = _local_http.get_answer(f"{url}/metrics")
    if answer is None or answer.status != 200:
        return None
    good, when = (_local_http.find_metric(answer.text, program + name) for name in (SUCCESSFUL, TIMESTAMP))
    return None if good is None or when is None else Reload(good == 1, when)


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


def read_record(unit: str) -> dict[str, Any]:
    """Return the record of a unit's last reload by this module, with `digest` and `time`; empty if there is none."""
    try:
        with open(record_path(unit), encoding="utf-8") as stream:
            found = json.load(stream)
    except (OSError, ValueError):
        return {}
    return found if isinstance(found, dict) else {}


def write_record(unit: str, record: dict[str, Any]) -> None:
    """Record a reload. Only root can read it, because the digest also covers secrets."""
    make_directory(RECORDS)
    replace_file(record_path(unit), json.dumps(record) + "\n", mode=0o600)


def wait_for_answer(params: dict[str, Any]) -> Optional[Reload]:
    """Wait until the program answers; return None if it does not."""
    deadline = time.monotonic() + params["timeout"]
    while True:
        state = last_reload(params["url"], params["program"])
        if state is not None or time.monotonic() >= deadline:
            return state
        time.sleep(0.3)


class Journal:
    """The journal of a unit from now on."""

    def __init__(self, module: AnsibleModule, unit: str) -> None:
        """Store the current end of the journal."""
        self.module, self.unit = module, unit
        _code, out, _err = module.run_command(["journalctl", "--quiet", "--lines=0", "--show-cursor"])
        self.cursor = next((line[len(CURSOR) :] for line in out.splitlines() if line.startswith(CURSOR)), "")

    def errors(self) -> list[str]:
        """Return the errors of the unit since then; empty if the journal is not readable."""
        if not self.cursor:
            return []
        command = ["journalctl", "--quiet", "--output=cat", f"--unit={self.unit}", f"--after-cursor={self.cursor}"]
        _code, out, _err = self.module.run_command(command)
        return [line for line in out.splitlines() if ERROR.search(line)]


def refuse_files(module: AnsibleModule, unit: str, reasons: list[str]) -> None:
    """Fail with the program's error."""
    reason = "Its error: " + " ".join(reasons) if reasons else f"See `journalctl -u {unit}` for the reason."
    program, url = module.params["program"].capitalize(), module.params["url"]
    module.fail_json(msg=f"{program} at {url} rejected its new files and continues with the previous ones. {reason}")


def reload_by_http(module: AnsibleModule, unit: str) -> bool:
    """Reload over HTTP, which returns when it is done; return whether that is enabled."""
    answer = _local_http.send_post(f"{module.params['url']}/-/reload", timeout=module.params["timeout"])
    if answer is not None and answer.status == 500:
        refuse_files(module, unit, [answer.text.strip()])
    return answer is not None and answer.status == 200


def reload_by_systemd(module: AnsibleModule, unit: str, before: Reload) -> None:
    """Reload the unit, and wait until the program reports a successful or failed reload."""
    journal = Journal(module, unit)
    code, _out, err = module.run_command(["systemctl", "reload", unit])
    if code != 0:
        module.fail_json(msg=f"{unit} could not be reloaded: {err.strip()}")
    deadline = time.monotonic() + module.params["timeout"]
    while time.monotonic() < deadline:
        now = last_reload(module.params["url"], module.params["program"])
        if now is not None and now.good and now.time != before.time:
            return
        errors = journal.errors() if now is not None and not now.good else []
        if any(REFUSED.search(line) for line in errors):
            refuse_files(module, unit, errors)
        if now is not None and not now.good and before.good:
            # The reload has failed; its error may follow shortly. If the previous reload failed too, only the journal shows a new failure.
            deadline = min(deadline, time.monotonic() + GRACE)
        time.sleep(0.3)


def reload_program(module: AnsibleModule, unit: str, before: Reload) -> Reload:
    """Reload the program and return its new state, or fail."""
    if not reload_by_http(module, unit):
        reload_by_systemd(module, unit, before)
    now = last_reload(module.params["url"], module.params["program"])
    if now is None or not now.good or now.time == before.time:
        refuse_files(module, unit, [])
        return before
    return now


def reload_files(module: AnsibleModule) -> dict[str, Any]:
    """Reload the program if its files have changed since it loaded them, and return the module's result."""
    url = module.params["url"] = module.params["url"].rstrip("/")
    program = module.params["program"]
    unit = module.params["unit"] or f"{program}.service"
    state = last_reload(url, program) if module.check_mode else wait_for_answer(module.params)
    if state is None:
        if not module.check_mode:
            module.fail_json(msg=f"{program.capitalize()} does not answer at {url}.")
        return {"changed": True, "reloaded_at": 0.0}
    # Computed before the reload, so that later changes are loaded in the next run.
    digest = digest_files(module.params["paths"])
    needed = not state.good or read_record(unit) != {"digest": digest, "time": state.time}
    if needed and not module.check_mode:
        state = reload_program(module, unit, state)
        write_record(unit, {"digest": digest, "time": state.time})
    return {"changed": needed, "reloaded_at": state.time}
