"""The action inventory_folder: a whole new folder or none, and never one that exists."""

from __future__ import annotations

import importlib
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import yaml
from ansible.plugins.action import ActionBase

FILES = {"hosts.yml": {"kafka": {"hosts": {"b-1": {}}}}, "group_vars/kafka.yml": {"kafka_version": "4.3.2"}}


@pytest.fixture
def write(monkeypatch: pytest.MonkeyPatch) -> Any:
    """Return a function that runs the action."""
    action = importlib.import_module("ansible_collections.kraftops.kafka.plugins.action.internal.inventory_folder")
    monkeypatch.setattr(ActionBase, "run", lambda *_arguments: {})

    def run(path: Path, check: bool = False) -> dict[str, Any]:
        task = object.__new__(action.ActionModule)
        task._task = SimpleNamespace(args={"path": f"{path}/", "files": FILES}, check_mode=check)
        result: dict[str, Any] = task.run()
        return result

    return run


def test_a_new_inventory(write: Any, tmp_path: Path) -> None:
    folder = tmp_path / "inventories/orders"
    shown = write(folder, check=True)
    assert list(tmp_path.iterdir()) == []
    assert write(folder) == shown
    assert shown["changed"]
    assert [item["after_header"] for item in shown["diff"]] == [str(folder / name) for name in FILES]
    texts = {name: (folder / name).read_text(encoding="utf-8") for name in FILES}
    assert [item["after"] for item in shown["diff"]] == list(texts.values())
    assert {name: yaml.safe_load(text) for name, text in texts.items()} == FILES
    assert list(folder.parent.iterdir()) == [folder]


@pytest.mark.parametrize("check", [False, True])
def test_what_exists_is_left_alone(write: Any, tmp_path: Path, check: bool) -> None:
    folder = tmp_path / "orders"
    folder.mkdir()
    message = f"Cannot write {folder} on the control node: it already exists"
    assert write(folder, check) == {"failed": True, "msg": message}
    assert list(folder.iterdir()) == []


def test_a_write_that_fails_leaves_nothing(write: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(*_arguments: Any, **_options: Any) -> None:
        raise OSError(28, "No space left on device")

    monkeypatch.setattr(Path, "write_text", fail)
    assert "No space left on device" in write(tmp_path / "orders")["msg"]
    assert list(tmp_path.iterdir()) == []
