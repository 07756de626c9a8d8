# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run Ansible's apt or dnf module so that it restarts no service, and waits for another package manager on every ansible-core."""

from __future__ import annotations

import re
from typing import Any, TypedDict

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ...module_utils._base.waiting import Wait
from ...module_utils._host.operating_systems import APT, DNF
from ...module_utils._host.packages import spell_for_dnf
from ...module_utils._results.task import TaskResult

OPTIONS = {
    "manager": {"type": "str", "choices": [APT, DNF], "default": APT},
    "release": {"type": "str", "default": ""},
    "name": {"type": "list", "elements": "str"},
    "upgrade": {"type": "bool", "default": False},
    "cache_valid_time": {"type": "int", "default": 0},
    "timeout": {"type": "int", "default": 900},
}
# needrestart would restart every service that uses a replaced library, on all hosts at once; needrestart(1).
NO_RESTARTS = {"NEEDRESTART_SUSPEND": "1", "NEEDRESTART_MODE": "l"}
LOCKED = re.compile("Could not get lock|Failed to lock|Unable to lock|Unable to acquire the dpkg frontend lock")
PAUSE = 5


class PackageOptions(TypedDict):
    """The options of system_packages. `name` is not set, and not read, for an upgrade."""

    manager: str
    release: str
    name: list[str]
    upgrade: bool
    cache_valid_time: int
    timeout: int


class PackagesResult(TaskResult, total=False):
    """What the action reads of the result of apt or dnf."""

    stdout: str
    stderr: str


def ask_dnf(options: PackageOptions) -> dict[str, Any]:
    """Return the arguments of the module dnf, which waits for a lock by itself."""
    common = {"install_weak_deps": False, "lock_timeout": options["timeout"]}
    if not options["upgrade"]:
        return {**common, "name": [spell_for_dnf(name) for name in options["name"]], "state": "present"}
    release = {"releasever": options["release"]} if options["release"] else {}
    return {**common, **release, "name": ["*"], "state": "latest", "update_cache": True}


def is_locked(answer: PackagesResult) -> bool:
    """Return whether the module apt failed because another package manager holds the lock."""
    # When its lock timeout expires, apt-get may report the lock only on stdout.
    said = f"{answer.get('msg')} {answer.get('stdout')} {answer.get('stderr')}"
    return bool(answer.get("failed") and LOCKED.search(said))


class ActionModule(ActionBase):
    """Documented with the module of the same name."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Repeat while a lock is held: before ansible-core 2.19, apt's own lock_timeout does not reach apt-get."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        options: PackageOptions
        _checked, options = self.validate_argument_spec(OPTIONS, mutually_exclusive=[("name", "upgrade")])
        if options["manager"] == DNF:
            return {**result, **self._execute_module("ansible.legacy.dnf", ask_dnf(options), task_vars=task_vars)}
        arguments = {
            **({"upgrade": "safe"} if options["upgrade"] else {"name": options["name"], "install_recommends": False}),
            "update_cache": True,
            "cache_valid_time": options["cache_valid_time"],
            "lock_timeout": PAUSE,
        }
        given = self._task.environment or []
        self._task.environment = [*(given if isinstance(given, list) else [given]), NO_RESTARTS]
        wait = Wait(options["timeout"], pause=PAUSE)
        for _attempt in wait:
            answer = self._execute_module("ansible.legacy.apt", dict(arguments), task_vars=task_vars)
            if answer.get("failed") and not is_locked(answer) and arguments["cache_valid_time"]:
                # Recent lists may be empty, as in an image, or name a version that is gone.
                arguments["cache_valid_time"] = 0
                answer = self._execute_module("ansible.legacy.apt", dict(arguments), task_vars=task_vars)
            if not is_locked(answer):
                return {**result, **answer}
            # Ansible shows the same warning only once.
            Display().warning(f"{(task_vars or {}).get('inventory_hostname')}: waiting for another package manager.")
        advice = (
            f"Another package manager is still running after {options['timeout']} s. Run again when it has finished."
        )
        return {**result, **answer, "msg": f"{advice} {answer.get('msg')}"}
