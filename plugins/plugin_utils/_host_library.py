# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which files of the collection a program needs that runs on a host without Ansible."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path

PLUGINS = Path(__file__).resolve().parent.parent
PACKAGE = "ansible_collections.kraftops.kafka.plugins"
_IMPORT = re.compile(r"^\s*from (?P<module>[.\w]+) import (?P<names>\([^)]*\)|[^\n#]*)", re.MULTILINE)


def find_library(programs: Iterable[str]) -> dict[str, str]:
    """Return the text of every plugin file that the programs import, by its path below the folder of collections, sorted."""
    waiting: list[Path] = []
    for program in programs:
        waiting += _find_imports(Path(program))
    library: dict[Path, str] = {}
    while waiting:
        path = waiting.pop()
        if path not in library:
            library[path] = _read(path)
            waiting += _find_imports(path)
    root = Path(*PACKAGE.split("."))
    return {str(root / path.relative_to(PLUGINS)): library[path] for path in sorted(library)}


@cache
def _read(path: Path) -> str:
    return path.read_text(encoding="utf-8")


@cache
def _find_imports(path: Path) -> tuple[Path, ...]:
    return tuple(_imported_files(path))


def _imported_files(path: Path) -> Iterator[Path]:
    """Yield the plugin files that a file imports, by a relative name or by its full one."""
    for match in _IMPORT.finditer(_read(path)):
        module = match["module"]
        if module.startswith("."):
            dots = len(module) - len(module.lstrip("."))
            target = path.parents[dots - 1].joinpath(*filter(None, module.lstrip(".").split(".")))
        elif module.startswith(f"{PACKAGE}."):
            target = PLUGINS.joinpath(*module.removeprefix(f"{PACKAGE}.").split("."))
        else:
            continue
        if target.with_suffix(".py").is_file():
            yield target.with_suffix(".py")
        else:
            names = re.findall(r"(\w+)(?: as \w+)?", match["names"])
            yield from (target / f"{name}.py" for name in names if (target / f"{name}.py").is_file())
