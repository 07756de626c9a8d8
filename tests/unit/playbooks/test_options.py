"""What the modules, filters and lookups of the collection take is used: by a playbook, a role or an action plugin."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.unit.plugins.files import find_plugins

ROOT = Path(__file__).resolve().parents[3]
PREFIX = "kraftops.kafka."
MODULE_FILES, ACTION_FILES = find_plugins("module"), find_plugins("action")
LISTED = yaml.safe_load((ROOT / "meta/surface.yml").read_text(encoding="utf-8"))
SURFACE = [LISTED["public"], LISTED["internal"]]
MODULES = sorted(name for names in SURFACE for name in names["module"])
FILTERS = sorted(name for names in SURFACE for kind in ("filter", "lookup") for name in names.get(kind, []))
# Options that nothing passes, each for its reason.
LEFT = {
    # The steps of an execution, which the action plugin hands over by name from what it has looked at.
    "kafka_partition_balance": {"step", "wait", "work"},
    # The preflight passes it in `questions`.
    "host_info": {"java_options"},
    # The unit tests set them, to work in a folder of their own and not to wait.
    "kafka_cut_copies": {"config"},
    "kafka_directories": {"config"},
    "kafka_directory_drain": {"wait"},
    "kafka_start_info": {"folder", "unit", "user"},
    # Released, so they stay; the playbooks use the defaults.
    "alertmanager_silence": {"author"},
    "grafana_password": {"run_as", "timeout"},
    "jmx_rules": {
        "group",
        "mode",
        "owner",
        "timeout",
        "content",
        "rules",
    },  # the last two come from the step's template
    "kafka_configs": {"timeout"},
    "kafka_data_guard": {"confirmed", "kept"},
    "kafka_storage": {"user"},
    "kafka_topics": {"timeout"},
    "prometheus_reload": {"timeout"},
    "search_index_template": {"timeout"},
}
# For people's own playbooks, as docs/kraft.md says; the run uses the same code.
FOR_PEOPLE = {"placement", "quorum"}
# No role needs these, but a release has offered them.
RELEASED = {"logs_link", "stale_logins"}
RELEASED_MODULES = {"kafka_config_info"}


def tasks(value: Any, prefix: str) -> Iterator[tuple[str, Any]]:
    """Yield each call of a module of ours in a file: its name and its options."""
    if isinstance(value, dict):
        for key, item in value.items():
            if isinstance(key, str) and key.startswith(prefix) and key.removeprefix(prefix) in MODULES:
                yield key.removeprefix(prefix), item
            yield from tasks(item, prefix)
    elif isinstance(value, list):
        for item in value:
            yield from tasks(item, prefix)


@cache
def passed() -> dict[str, set[str]]:
    """Return the options that tasks pass, by module."""
    found: dict[str, set[str]] = {}
    for folder in ("playbooks", "roles"):
        for path in (ROOT / folder).rglob("*.yml"):
            # A step names its module without the collection.
            prefix = "" if path.name == "steps.yml" else PREFIX
            for name, options in tasks(yaml.safe_load(path.read_text(encoding="utf-8")), prefix):
                found.setdefault(name, set()).update(options or {})
    return found


def texts_of(path: Path) -> set[str]:
    """Return all texts and keywords in a Python file."""
    nodes = list(ast.walk(ast.parse(path.read_text(encoding="utf-8"))))
    texts = {node.value for node in nodes if isinstance(node, ast.Constant) and isinstance(node.value, str)}
    return texts | {node.arg for node in nodes if isinstance(node, ast.keyword) and node.arg}


def options_of(module: str) -> set[str]:
    """Return the options that a module documents; ansible-test holds them together with its argument_spec."""
    tree = ast.parse(MODULE_FILES[module].read_text(encoding="utf-8"))
    (text,) = (
        ast.literal_eval(node.value)
        for node in tree.body
        if isinstance(node, ast.Assign)
        and isinstance(node.targets[0], ast.Name)
        and node.targets[0].id == "DOCUMENTATION"
    )
    return set(yaml.safe_load(text).get("options", {}))


@pytest.mark.parametrize("module", sorted(set(MODULES) - RELEASED_MODULES))
def test_every_option_is_passed(module: str) -> None:
    known = passed()
    assert module in known, f"no playbook and no role calls {module}"
    given = known[module] | texts_of(ROOT / "plugins/plugin_utils/_supplied.py")
    if module in ACTION_FILES:
        given |= texts_of(ACTION_FILES[module])
    assert options_of(module) - given - LEFT.get(module, set()) == set()


@pytest.mark.parametrize("module", sorted(LEFT))
def test_what_nothing_passes_is_there_and_not_passed(module: str) -> None:
    assert LEFT[module] <= options_of(module)
    assert LEFT[module] & passed()[module] == set()


@cache
def sources() -> bytes:
    """Return all playbooks, roles and templates as one text."""
    folders = (ROOT / name for name in ("playbooks", "roles", "templates"))
    return b"\n".join(path.read_bytes() for folder in folders for path in folder.rglob("*") if path.is_file())


@pytest.mark.parametrize("name", FILTERS)
def test_every_filter_and_lookup_is_used(name: str) -> None:
    assert (f"{PREFIX}{name}".encode() in sources()) != (name in FOR_PEOPLE | RELEASED)
