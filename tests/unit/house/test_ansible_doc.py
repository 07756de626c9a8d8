"""ansible-doc shows the page of every plugin without a warning."""

from __future__ import annotations

import ast
from pathlib import Path

PLUGINS = Path(__file__).parents[3] / "plugins"


def test_no_plugin_assigns_several_names_at_once() -> None:
    """ansible-doc searches the top-level assignments for DOCUMENTATION, and warns about each one that assigns to a tuple."""
    places = [
        f"{path.relative_to(PLUGINS)}:{node.lineno}"
        for path in sorted(PLUGINS.glob("[a-l]*/**/*.py")) + sorted((PLUGINS / "modules").rglob("*.py"))
        for node in ast.parse(path.read_text(encoding="utf-8")).body
        if isinstance(node, ast.Assign) and isinstance(node.targets[0], ast.Tuple)
    ]
    assert places == []
