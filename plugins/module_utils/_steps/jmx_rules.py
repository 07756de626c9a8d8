# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Write the JMX exporter rules and verify that the running agent loaded them."""

from __future__ import annotations

import os
from typing import Any, Optional, TypedDict

from ansible.module_utils.basic import AnsibleModule

from .._base import local_http as _local_http
from .._base.waiting import Wait
from .._files.atomic import replace_file
from .._files.compare import read_text
from .._files.directories import make_directory
from .._host.installation import find_processes, read_start
from .._monitoring import jmx_rules as _jmx_rules
from .._results.task import TaskResult

ARGUMENTS = {
    "path": {"type": "path", "required": True},
    "content": {"type": "str", "required": True},
    "rules": {"type": "dict", "required": True},
    "agent_url": {"type": "str", "required": True},
    "timeout": {"type": "int", "default": 30},
    "mode": {"type": "str", "default": "0644"},
    "owner": {"type": "str", "default": "root"},
    "group": {"type": "str", "default": "root"},
}
SUCCESS = "jmx_config_reload_success_total"
FAILURE = "jmx_config_reload_failure_total"


class RulesOptions(TypedDict):
    """The options of jmx_rules."""

    path: str
    content: str
    rules: dict[str, Any]
    agent_url: str
    timeout: int
    mode: str
    owner: str
    group: str


class RulesResult(TaskResult, total=False):
    """The result of jmx_rules."""

    proof: str
    diff: dict[str, str]


def read_counters(url: str) -> Optional[tuple[float, float]]:
    """Scrape the agent; return its numbers of successful and failed reloads, or None."""
    answer = _local_http.get_answer(url, timeout=20)
    if answer is None or answer.status != 200:
        return None
    success, failure = (_local_http.find_metric(answer.text, name) for name in (SUCCESS, FAILURE))
    return None if success is None or failure is None else (success, failure)


def reload_error(url: str, before: tuple[float, float], timeout: int) -> str:
    """Scrape until the agent reports a reload; return the error, if any."""
    for _attempt in Wait(timeout, pause=0.2):
        now = read_counters(url)
        if now is not None and now[1] > before[1]:
            return "the agent could not load them (see the log of its process)"
        if now is not None and now[0] > before[0]:
            return ""
    return f"the agent did not report a reload within {timeout} s"


def is_read_by_agent(path: str) -> bool:
    """Return whether a running Kafka has an agent that was started with this file. No other agent would ever reload it."""
    for pid, words in find_processes().items():
        options = read_start(pid, words).options
        if any(option.startswith("-javaagent:") and option.endswith(f":{path}") for option in options):
            return True
    return False


def write_text(module: AnsibleModule, content: str) -> None:
    """Replace the file atomically."""
    params: RulesOptions = module.params
    path = params["path"]
    make_directory(os.path.dirname(path))
    mode = params["mode"]
    # A symbolic mode is set afterwards.
    replace_file(path, content, int(mode, 8) if mode.isdecimal() else 0o644, params["owner"], params["group"])


def apply_rules(module: AnsibleModule, old: Optional[str]) -> str:
    """Write the new rules; return the proof that they are used, or restore the old ones and fail."""
    params: RulesOptions = module.params
    url = params["agent_url"]
    before = read_counters(url)
    write_text(module, params["content"])
    if before is None:
        return "no agent answers; Kafka loads the rules at its next start"
    if not is_read_by_agent(params["path"]):
        return "the running agent reads another file; Kafka loads the rules at its next start"
    reason = reload_error(url, before, params["timeout"])
    if not reason:
        return "the agent reloaded the rules"
    if old is None:
        # Without `proof` the run ends here, because no rules are known with which Kafka starts.
        module.fail_json(msg=f"{params['path']}: {reason}, and there are no previous rules to restore.")
        return ""
    write_text(module, old)
    read_counters(url)
    module.fail_json(msg=f"{params['path']}: restored the previous rules: {reason}.", proof=reason)
    return ""


def write_rules(module: AnsibleModule) -> RulesResult:
    """Write the rules if they differ, and return the module's result."""
    params: RulesOptions = module.params
    path, content = params["path"], params["content"]
    errors = _jmx_rules.find_errors(params["rules"])
    if errors:
        module.fail_json(msg=f"{path}: invalid rules, nothing was written: " + "; ".join(errors))
    old = read_text(path)
    changed, proof = old != content, "unchanged"
    if changed and not module.check_mode:
        proof = apply_rules(module, old)
    attributes = module.load_file_common_arguments({key: params[key] for key in ("path", "mode", "owner", "group")})
    if os.path.exists(path):
        changed = module.set_fs_attributes_if_different(attributes, changed)
    diff = {"before_header": path, "after_header": path, "before": old or "", "after": content}
    return {"changed": changed, "proof": proof, "diff": diff}
