"""Tasks and Python meet in the names of registered results: what Python reads, some task registers."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import PREFIX, HostResults, Registered
from ansible_collections.kraftops.kafka.plugins.module_utils._run.report import BESIDE

ROOT = Path(__file__).resolve().parents[3]
TASKS = [*ROOT.glob("roles/*/tasks/*.yml"), *ROOT.glob("playbooks/**/*.yml")]
RESULTS = {name for name, value in vars(HostResults).items() if isinstance(value, Registered)}


def find_names(node: Any) -> Iterator[str]:
    """Yield the names that tasks register or set, in blocks too."""
    if isinstance(node, list):
        for item in node:
            yield from find_names(item)
    elif isinstance(node, dict):
        yield from filter(None, [node.get("register")])
        yield from node.get("ansible.builtin.set_fact", {})
        for key, value in node.items():
            if key not in ("vars", "ansible.builtin.set_fact"):
                yield from find_names(value)


NAMES = {name for path in TASKS for name in find_names(yaml.safe_load(path.read_text(encoding="utf-8")))}


def test_what_is_read_is_registered() -> None:
    assert {name for name in RESULTS if PREFIX + name not in NAMES} == set()


def test_what_failed_beside_kafka_is_reported() -> None:
    undone = {name.removeprefix(PREFIX).removesuffix("_undone") for name in NAMES if name.endswith("_undone")}
    assert undone == {*BESIDE, "levels"}


def test_a_part_of_a_result_is_read_without_the_rest() -> None:
    """Each host has the decisions about all hosts, so copying them for each would take quadratic time."""
    others = iter(["untouched"])
    results = HostResults({"__kafka_preflight": {"nodes": {"a": {"started": False}, "b": others}}})
    assert results.read_part("preflight", "nodes", "a", "started") is False
    assert results.read_part("preflight", "nodes", "c", "started") is None
    assert results.read_part("plan", "changed") is None
    assert list(others) == ["untouched"]


def reads_hostvars(path: Path) -> bool:
    """Tell whether code looks into `hostvars`, and does not only hand it on."""
    nodes = ast.walk(ast.parse(path.read_text(encoding="utf-8")))
    values = [node.value for node in nodes if isinstance(node, (ast.Attribute, ast.Subscript))]
    return any(isinstance(value, ast.Name) and value.id == "hostvars" for value in values)


def test_hostvars_are_read_in_one_place() -> None:
    """After validation; the packages that read the inventory do nothing else with them."""
    plugins = ROOT / "plugins"
    places = {str(path.relative_to(plugins)) for path in plugins.rglob("*.py") if reads_hostvars(path)}
    assert {place for place in places if not place.startswith("module_utils/_inventory/")} == {
        "module_utils/_model/results.py",
        "plugin_utils/_confirmations.py",  # reads the inventory, to tell it from the command line
        "plugin_utils/_deprecated_calls.py",  # adds to them what an old call passes beside them
    }
