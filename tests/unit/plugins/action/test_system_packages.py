"""Packages are installed without restarts, also while another package manager holds the lock."""

from __future__ import annotations

from typing import Any
from unittest.mock import Mock

import pytest

from ansible_collections.kraftops.kafka.plugins.action.internal import system_packages

# What apt-get prints, and what the module says when it cannot take the lock itself.
BUSY = [
    {"failed": True, "msg": "'apt-get install' failed", "stderr": "E: Could not get lock /var/lib/dpkg/lock-frontend."},
    {"failed": True, "msg": "'apt-get install' failed", "stdout": "Waiting for cache lock: Could not get lock"},
    {"failed": True, "msg": "Failed to lock apt for exclusive operation"},
]


def run(monkeypatch: pytest.MonkeyPatch, answers: list[dict[str, Any]], **options: Any) -> tuple[dict[str, Any], Any]:
    monkeypatch.setattr(system_packages, "PAUSE", 0)
    task = Mock(args={"name": "mtail", **options}, async_val=0, check_mode=False, environment=[{"LANG": "C"}])
    action = system_packages.ActionModule(task, Mock(), Mock(), Mock(), Mock(), Mock())
    action._execute_module = Mock(side_effect=answers)
    return action.run(task_vars={"inventory_hostname": "broker-1"}), action


def test_it_waits_for_the_lock_and_suspends_needrestart(monkeypatch: pytest.MonkeyPatch) -> None:
    result, action = run(monkeypatch, [*BUSY, {"changed": True}])
    assert result == {"changed": True}
    assert action._task.environment == [{"LANG": "C"}, {"NEEDRESTART_SUSPEND": "1", "NEEDRESTART_MODE": "l"}]


def test_it_does_not_wait_forever(monkeypatch: pytest.MonkeyPatch) -> None:
    assert run(monkeypatch, BUSY, timeout=0)[0]["msg"].startswith("Another package manager is still running after 0 s.")


def test_recent_lists_that_lack_the_package_are_updated(monkeypatch):
    unknown = {"failed": True, "msg": "No package matching 'mtail' is available"}
    result, action = run(monkeypatch, [unknown, {"changed": True}], cache_valid_time=60)
    assert result == {"changed": True}
    assert [call.args[1]["cache_valid_time"] for call in action._execute_module.call_args_list] == [60, 0]


def test_another_error_is_final(monkeypatch: pytest.MonkeyPatch) -> None:
    unknown = {"failed": True, "msg": "No package matching 'mtail' is available"}
    assert run(monkeypatch, [unknown])[0] == unknown


def test_dnf_installs_a_version_and_waits_by_itself(monkeypatch):
    _result, action = run(monkeypatch, [{"changed": True}], manager="dnf", name=["stunnel=5.*"], timeout=7)
    expected = {"name": ["stunnel-5.*"], "state": "present", "install_weak_deps": False, "lock_timeout": 7}
    assert action._execute_module.call_args.args == ("ansible.legacy.dnf", expected)
