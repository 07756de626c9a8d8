"""What was recorded of modules is what they answer today: names and keys, as documented. Else record anew (tests/lab/answers.py)."""

from __future__ import annotations

import ast
import importlib.util
from typing import Any

import pytest
import yaml

from tests.lab.answers import FOLDER, Record, read_recording
from tests.unit.playbooks.operations import ANSWERS
from tests.unit.plugins.files import find_plugins

MODULES = find_plugins("module")
RECORDINGS = sorted(path.stem for path in FOLDER.glob("*.json"))
MOST_BYTES = 300_000


def read_returns(module: str) -> dict[str, Any]:
    """Return the RETURN documentation of a module of this collection; of Ansible's own, which change without us, nothing."""
    if module not in MODULES:
        return {}
    for node in ast.parse(MODULES[module].read_text(encoding="utf-8")).body:
        if isinstance(node, ast.Assign) and ast.unparse(node.targets[0]) == "RETURN":
            return dict(yaml.safe_load(ast.literal_eval(node.value)) or {})
    return {}


def list_missing(documented: dict[str, Any], answer: dict[str, Any], where: str) -> list[str]:
    """Return the keys that are promised and not there."""
    missing = []
    for key, about in documented.items():
        if about.get("returned", "always") in ("always", "success") and key not in answer:
            missing.append(f"{where}.{key}")
        elif "contains" in about and isinstance(answer.get(key), dict):
            missing += list_missing(about["contains"], answer[key], f"{where}.{key}")
    return missing


def exists(record: Record) -> bool:
    """Return whether there is such a module, in this collection or in Ansible."""
    return bool(read_returns(record.module) or importlib.util.find_spec(f"ansible.modules.{record.module}"))


@pytest.mark.parametrize("name", RECORDINGS)
def test_a_recording_has_what_modules_promise(name: str) -> None:
    origin, records = read_recording(name)
    assert origin.keys() == {"kafka", "variables", "manifest"}
    assert [record.module for record in records if not exists(record)] == []
    assert [
        key
        for record in records
        if not record.answer.get("failed")
        for key in list_missing(read_returns(record.module), record.answer, record.module)
    ] == []


@pytest.mark.parametrize("name", RECORDINGS)
def test_a_recording_is_small(name: str) -> None:
    assert (FOLDER / f"{name}.json").stat().st_size <= MOST_BYTES


def test_so_have_the_answers_for_operations():
    assert [
        key for module, answer in ANSWERS.items() for key in list_missing(read_returns(module), answer, module)
    ] == []


def test_there_are_recordings() -> None:
    assert RECORDINGS
