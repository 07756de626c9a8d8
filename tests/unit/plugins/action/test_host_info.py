"""The action puts the control node's times around the host's."""

from __future__ import annotations

import importlib
import time
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.plugins.action import ActionBase

from tests.unit.plugins.company import Company


@pytest.fixture
def call(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Any:
    """Return a function that runs the action; the module's result is given."""
    action = importlib.import_module("ansible_collections.kraftops.kafka.plugins.action.internal.host_info")

    def run(answer: Any) -> dict[str, Any]:
        def execute(_self: Any, module_name: str, _arguments: Any, task_vars: Any) -> Any:
            if isinstance(answer, Exception):
                raise answer
            assert (module_name, task_vars) == ("kraftops.kafka.host_info", {"a": 1})
            time.sleep(0.02)  # meant to expire
            if "report" in answer:
                answer["report"]["clock"]["time"] = time.time()
            return answer

        monkeypatch.setattr(ActionBase, "run", lambda *_arguments: {})
        monkeypatch.setattr(action.ActionModule, "_execute_module", execute)
        module = object.__new__(action.ActionModule)
        module._task = SimpleNamespace(args={"tls_dir": str(tmp_path)})
        result: dict[str, Any] = module.run(task_vars={"a": 1})
        return result

    return run


def test_times_bracket_the_host_s(call: Any) -> None:
    before = time.time()
    result = call({"changed": False, "report": {"clock": {"synchronized": True}}})
    clock = result["report"]["clock"]
    assert before <= clock["asked"] < clock["time"] <= clock["answered"] <= time.time()
    assert clock["synchronized"] is True


def test_the_certificate_authority_of_the_control_node_is_added(call: Any, tmp_path: Path) -> None:
    assert call({"report": {"clock": {}}})["report"]["authority"] == ""
    root = Company().root
    for text, expected in ((f"subject=root\n{root}", root), (root[:200], "")):
        (tmp_path / "ca.crt").write_text(text)
        assert call({"report": {"clock": {}}})["report"]["authority"] == expected


def test_what_a_failure_says_is_kept_to_be_judged(call: Any) -> None:
    answer = {
        "failed": True,
        "msg": "MODULE FAILURE",
        "module_stderr": "sudo: not found",
        "rc": 127,
        "module_stdout": "",
    }
    said = {"msg": "MODULE FAILURE", "module_stderr": "sudo: not found", "rc": "127"}
    assert call(answer) == {"changed": False, "unread": said}


def test_what_ansible_itself_says_is_kept_too(call: Any) -> None:
    assert call(AnsibleError("Missing sudo password")) == {"changed": False, "unread": {"msg": "Missing sudo password"}}


def test_a_host_that_is_away_stays_unreachable(call: Any) -> None:
    with pytest.raises(AnsibleConnectionFailure):
        call(AnsibleConnectionFailure("No route to host"))
