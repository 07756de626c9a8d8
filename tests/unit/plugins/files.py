"""Find the files of plugins, public and internal."""

from __future__ import annotations

from pathlib import Path

PLUGINS = Path(__file__).resolve().parents[3] / "plugins"
FOLDERS = {"module": "modules", "action": "action", "filter": "filter", "lookup": "lookup", "callback": "callback"}


def find_plugins(kind: str) -> dict[str, Path]:
    """Return the files of one kind of plugin, by the names that playbooks use. Internal filters share files, so each has its page."""
    folder = PLUGINS / FOLDERS[kind]
    paths = [*folder.glob("*.py"), *folder.glob("internal/_*.yml")] if kind == "filter" else folder.rglob("*.py")
    return {path.stem.removeprefix("_"): path for path in sorted(paths)}
