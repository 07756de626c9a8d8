"""Every file that a playbook or a role includes is there. Ansible looks for a dynamic one only when a run gets that far."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml

ROOT = Path(__file__).parents[3]
COLLECTION = "kraftops.kafka."
FILES = [ROOT / "site.yml", *sorted(ROOT.glob("playbooks/**/*.yml")), *sorted(ROOT.glob("roles/*/*/*.yml"))]
INCLUDES = ("import_playbook", "import_tasks", "include_tasks", "include_vars")
NESTED = ("pre_tasks", "tasks", "post_tasks", "handlers", "block", "rescue", "always")


def find_role(given):
    options = given if isinstance(given, dict) else {"name": given}
    folder = ROOT / "roles" / options.get("role", options.get("name")).removeprefix(COLLECTION)
    yield folder
    for kind in ("tasks", "defaults", "vars", "handlers"):
        if name := options.get(f"{kind}_from"):
            yield folder / kind / f"{name.removesuffix('.yml')}.yml"


def find_files(folder, given):
    """Of a template, all files that it names count. One that names none is returned as it is, and is then missing."""
    text = given["file"] if isinstance(given, dict) else given
    if text.startswith(COLLECTION):
        return [ROOT / "playbooks" / f"{text.removeprefix(COLLECTION)}.yml"]
    return [folder / name for name in re.findall(r"'([\w/]+\.yml)'", text) or [text]]


def find_targets(folder, entries):
    for entry in entries:
        for key, value in entry.items():
            action = key.removeprefix("ansible.builtin.")
            if action in NESTED:
                yield from find_targets(folder, value)
            elif action in INCLUDES:
                yield from find_files(folder, value)
            elif action == "vars_files":
                yield from (path for name in value for path in find_files(folder, name))
            elif action in ("import_role", "include_role"):
                yield from find_role(value)
            elif action in ("roles", "dependencies"):
                yield from (path for role in value for path in find_role(role))


def list_targets(path):
    if path.parent.name in ("defaults", "vars"):
        return []
    found = yaml.load(path.read_text(encoding="utf-8"), yaml.CSafeLoader)
    return list(find_targets(path.parent, found if isinstance(found, list) else [found]))


def test_every_included_file_exists():
    targets = [(path, target) for path in FILES for target in list_targets(path)]
    assert [f"{path.relative_to(ROOT)}: {target}" for path, target in targets if not target.exists()] == []


@pytest.mark.parametrize("word", ["tasks_from", "import_playbook", "import_tasks", "include_tasks", "include_role"])
def test_no_file_with_an_include_is_overlooked(word):
    having = [path for path in FILES if re.search(rf"^[^#]*\b{word}:", path.read_text(encoding="utf-8"), re.MULTILINE)]
    assert having
    assert [path for path in having if not list_targets(path)] == []
