"""The action says who runs, and replaces the lock of a run of this control node that has ended."""

from __future__ import annotations

import importlib
import shutil
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from ansible_collections.kraftops.kafka.plugins.module_utils._run.owner import this_run

HERE = this_run(["site.yml"])
DEAD = {**HERE, "run": "dead", "pid": 2**22 + 1, "start": "1", "since": 0, "age_seconds": 300}
ELSEWHERE = {**DEAD, "run": "elsewhere", "boot": "another"}


@pytest.fixture
def kept() -> list[str]:
    """Return the locks for which a process was started."""
    return []


@pytest.fixture
def let_go() -> list[str]:
    """Return the locks whose process was ended."""
    return []


@pytest.fixture
def call(monkeypatch: pytest.MonkeyPatch, kept: list[str], let_go: list[str]) -> Any:
    """Return a function that runs the action against a host with a lock; it returns the result and what was asked."""
    action = importlib.import_module("ansible_collections.kraftops.kafka.plugins.action.internal.kafka_cluster_lock")

    monkeypatch.setattr(action._lease, "keep_lock", lambda path, *_functions: kept.append(path))
    monkeypatch.setattr(action._lease, "let_go", let_go.append)

    def run(
        found: dict[str, Any] | None, check: bool = False, **given: str
    ) -> tuple[dict[str, Any], list[dict[str, Any]]]:
        asked: list[dict[str, Any]] = []

        def execute(_self: Any, module_name: str, module_args: dict[str, Any], task_vars: Any) -> dict[str, Any]:
            assert (module_name, task_vars) == ("kraftops.kafka.kafka_cluster_lock", {"a": 1})
            asked.append(module_args)
            free = found is None or module_args["replace"] in ("*", found["run"])
            return {"refused": None if free else found, "replaced": found if free else None, "held": free}

        monkeypatch.setattr(ActionBase, "run", lambda *_arguments: {})
        monkeypatch.setattr(action.ActionModule, "_execute_module", execute)
        monkeypatch.setattr(action.context, "CLIARGS", {"args": ("playbooks/site.yml",)})
        one = object.__new__(action.ActionModule)
        one._task = SimpleNamespace(args={"state": "held", "replace": "", **given}, delegate_to="c1", check_mode=check)
        return one.run(task_vars={"a": 1}), asked

    return run


def test_the_owner_is_filled_in(call: Any) -> None:
    result, asked = call(None)
    assert (asked[0]["owner"]["run"], asked[0]["owner"]["what"]) == (HERE["run"], "site.yml")
    assert result == {"refused": None, "replaced": None, "held": True}


def test_what_was_taken_is_kept_and_what_is_given_back_is_not(call: Any, kept: list[str], let_go: list[str]) -> None:
    call(None)
    assert len(kept) == 1
    call(ELSEWHERE)
    call(None, check=True)
    assert (len(kept), let_go) == (1, [])
    call(None, state="released")
    assert let_go == kept[:1]


def test_the_lock_of_a_run_that_has_ended_is_replaced(call: Any) -> None:
    result, asked = call(DEAD)
    assert [one["replace"] for one in asked] == ["", "dead"]
    assert result["refused"] is None
    assert result["text"].endswith(f"process {DEAD['pid']}) since 1970-01-01 00:00:00 UTC, 5 minutes old")


@pytest.mark.parametrize("other", [ELSEWHERE, {**HERE, "run": "alive", "since": 0, "age_seconds": 1}])
def test_any_other_lock_stands(call: Any, other: dict[str, Any]) -> None:
    result, asked = call(other)
    assert len(asked) == 1
    assert result["refused"] == other
    assert result["text"].startswith(f"{HERE['who']}@{HERE['host']} (site.yml, process ")


def test_it_is_replaced_on_request(call: Any) -> None:
    result, asked = call(ELSEWHERE, replace="*")
    assert len(asked) == 1
    assert (result["refused"], result["replaced"]) == (None, ELSEWHERE)


def test_a_worker_that_has_outlived_its_run_takes_no_lock(call: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    """Of that lock nobody could tell whose it is, and no other run would replace it."""
    action = importlib.import_module("ansible_collections.kraftops.kafka.plugins.action.internal.kafka_cluster_lock")
    monkeypatch.setattr(action, "is_over", lambda: True)
    with pytest.raises(AnsibleActionFail, match="The run has ended in the meantime"):
        call(None)


def test_locks_that_are_released_at_the_same_time_do_not_disturb_each_other(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """The first that is done removes the run's temporary folder; the module of another one is being sent from its own."""
    action = importlib.import_module("ansible_collections.kraftops.kafka.plugins.action.internal.kafka_cluster_lock")
    run_folder, used = tmp_path / "ansible-local-1", []

    def execute(*_arguments: Any, **_named: Any) -> dict[str, Any]:
        shutil.rmtree(run_folder)
        used.append(Path(action.constants.DEFAULT_LOCAL_TMP))
        assert used[0].is_dir()
        return {}

    run_folder.mkdir()
    monkeypatch.setattr(action.constants, "DEFAULT_LOCAL_TMP", str(run_folder))
    monkeypatch.setattr(action.ActionModule, "_execute_module", execute)
    monkeypatch.setattr(action.ActionModule, "cleanup", lambda _self, force: None)
    one = object.__new__(action.ActionModule)
    one._connection = SimpleNamespace(_shell=SimpleNamespace(tmpdir="gone"))
    one._give_back({}, {})
    assert len(used) == 1
    assert list(tmp_path.iterdir()) == []
