"""Packages of module_utils stand on floors: an import goes to its own package or to a floor below, never up."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from pathlib import Path

import pytest

UTILS = Path(__file__).resolve().parents[3] / "plugins" / "module_utils"
FLOORS = (
    ("_results",),
    ("_base",),
    ("_admin", "_files", "_model"),
    ("_canary", "_guard"),
    ("_artifact", "_balance", "_config", "_log_shipping", "_logs", "_monitoring", "_rolling"),
    ("_host", "_lag"),
    ("_connect", "_firewall", "_space", "_usage"),
    ("_logging", "_preflight", "_recovery", "_run"),
    ("_doctor", "_load_test", "_steps", "_switch_over", "_tuning"),
    ("_planning",),
    ("_access", "_topics"),
    ("_inventory",),
    ("_adoption", "_deprecated"),
)
FLOOR = {package: number for number, packages in enumerate(FLOORS) for package in packages}
FILES = sorted(UTILS.rglob("*.py"))


def find_imports(path: Path) -> Iterator[Path]:
    """Yield the files of module_utils that a file imports."""
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if not isinstance(node, ast.ImportFrom) or not node.level:
            continue
        folder = path.parents[node.level - 1].joinpath(*(node.module or "").split("."))
        file = folder.with_suffix(".py")
        yield from [file] if file.is_file() else [folder / f"{alias.name}.py" for alias in node.names]


def find_cycle(graph: dict[str, set[str]], name: str, path: tuple[str, ...] = ()) -> tuple[str, ...]:
    """Return the names on a way from `name` back to itself, none where there is no such way."""
    if name in path:
        return (*path[path.index(name) :], name)
    return next(filter(None, (find_cycle(graph, other, (*path, name)) for other in sorted(graph[name]))), ())


def test_every_file_is_in_a_package_that_has_a_floor() -> None:
    assert {path.relative_to(UTILS).parts[0] for path in FILES} == set(FLOOR)


@pytest.mark.parametrize("path", FILES, ids=lambda path: str(path.relative_to(UTILS)))
def test_imports_go_down(path: Path) -> None:
    package = path.parent.name
    others = {target.parent.name for target in find_imports(path)} - {package}
    assert [other for other in others if FLOOR[other] >= FLOOR[package]] == []


@pytest.mark.parametrize("package", sorted(FLOOR))
def test_no_import_cycle_in_a_package(package: str) -> None:
    files = sorted((UTILS / package).glob("*.py"))
    graph = {path.stem: {one.stem for one in find_imports(path) if one.parent == path.parent} for path in files}
    assert [cycle for name in graph if (cycle := find_cycle(graph, name))] == []


def test_our_own_imports_are_relative_except_in_internal_filters() -> None:
    """Relative imports are short, and tools can follow them.

    But `ansible-doc -l` of ansible-core 2.16 loads a filter as if it were in no subfolder, and warns if its imports then fail.
    """
    wrong = []
    for path in UTILS.parent.rglob("*.py"):
        forbidden = "." if path.match("filter/internal/*") else "ansible_collections.kraftops.kafka"
        if f"\nfrom {forbidden}" in path.read_text(encoding="utf-8"):
            wrong.append(str(path))
    assert wrong == []
