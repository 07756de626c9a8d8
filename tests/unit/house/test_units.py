"""Sizes and durations are read and printed by _base/units.py alone: no other file has a table of units, or divides by one in a text."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

PLUGINS = Path(__file__).resolve().parents[3] / "plugins"
FILES = sorted(path for path in PLUGINS.rglob("*.py") if path != PLUGINS / "module_utils/_base/units.py")
SIZES = r"B|[kKMGTPE]i?B?"
TIMES = r"ms|s|sec|m|min|h|d|w|y|(?:milli)?seconds?|minutes?|hours?|days?|weeks?"
UNIT = re.compile(rf"{SIZES}|{TIMES}")
AFTER = re.compile(rf" ?(?:{UNIT.pattern}|bytes?)\b")
SCALES = {60, 1000, 1024, 3600, 3_600_000, 60_000, 86_400, 86_400_000, 604_800, 604_800_000, 10**6, 10**9}
SCALES |= {1 << shift for shift in (20, 30, 40, 50)}
# The ends of Kafka's property names, which nothing is computed with.
NAMES = ("module_utils/_admin/requested_configs.py", "('ms', 'minutes', 'hours')")


def value(node: ast.AST) -> object:
    """Return the value of a constant, also of one such as 1 << 20 or 1024**3."""
    if isinstance(node, ast.BinOp) and all(isinstance(one, ast.Constant) for one in (node.left, node.right)):
        return eval(compile(ast.Expression(node), "", "eval"))  # noqa: S307 - numbers of our own source
    return node.value if isinstance(node, ast.Constant) else None


def literals(node: ast.AST) -> Iterator[ast.AST]:
    """Yield what stands in a literal itself, not in a call or a condition inside it."""
    if isinstance(node, (ast.Constant, ast.BinOp)):
        yield node
    elif isinstance(node, (ast.Dict, ast.Tuple, ast.List, ast.Set)):
        for one in ast.iter_child_nodes(node):
            yield from literals(one)


def is_table(node: ast.AST) -> bool:
    """Tell whether a literal pairs names of units with their sizes, or lists the units of a scale."""
    if not isinstance(node, (ast.Dict, ast.Tuple, ast.List, ast.Set)):
        return False
    found = [value(one) for one in literals(node)]
    words = [one for one in found if isinstance(one, str)]
    units = {one for one in words if UNIT.fullmatch(one)}
    if len(units) >= 3 and len(units) == len(set(words)):
        return True
    return bool(units) and any(isinstance(one, int) and not isinstance(one, bool) and one in SCALES for one in found)


def is_division_in_a_text(node: ast.AST) -> bool:
    """Tell whether a text says a number that it divides, with a unit behind it."""
    if not isinstance(node, ast.JoinedStr):
        return False
    pairs = zip(node.values, node.values[1:])
    return any(
        isinstance(one, ast.FormattedValue)
        and isinstance(one.value, ast.BinOp)
        and isinstance(one.value.op, (ast.Div, ast.FloorDiv))
        and isinstance(after, ast.Constant)
        and AFTER.match(str(after.value)) is not None
        for one, after in pairs
    )


def hand_made(text: str) -> Iterator[str]:
    """Yield what of a file handles units by itself, with its line."""
    for node in ast.walk(ast.parse(text)):
        if is_table(node) or is_division_in_a_text(node):
            yield f"{node.lineno}: {ast.unparse(node)[:100]}"  # type: ignore[attr-defined]


@pytest.mark.parametrize("path", FILES, ids=lambda path: str(path.relative_to(PLUGINS)))
def test_no_units_elsewhere(path: Path) -> None:
    place, text = NAMES
    found = [
        one for one in hand_made(path.read_text(encoding="utf-8")) if not (str(path).endswith(place) and text in one)
    ]
    assert found == []


@pytest.mark.parametrize(
    ("text", "count"),
    [
        ('UNITS = {"ms": 1, "s": 1000, "m": 60_000}', 1),
        ('for size, word in ((86400, "d"), (3600, "h"), (60, "min")): pass', 1),
        ('UNITS = ("B", "KB", "MB", "GB", "TB")', 1),
        ('UNITS = {"K": 1 << 10, "M": 1024**2}', 1),
        ('text = f"{memory / GIB:.1f} GiB of memory"', 1),
        ('text = f"{left // 60} min left"', 1),
        ('text = f"{done / whole:.0%} of it"', 0),
        ('names = ("broker", "controller")', 0),
        ('keys = ("ms", "minutes", "hours", "retention")', 0),
    ],
)
def test_the_eye(text: str, count: int) -> None:
    assert bool(list(hand_made(text))) is bool(count)
