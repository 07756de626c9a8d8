"""What would work on a friendly host, and fail or restart Kafka on a hardened one, stays out of the source."""

from __future__ import annotations

import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
# These run on the control node, where the umask is the user's choice.
CONTROL_NODE = ("_artifact/wheel.py", "_artifact/published_digest.py")


def find(pattern: str, *globs: str) -> list[str]:
    paths = sorted(path for glob in globs for path in ROOT.glob(glob))
    assert paths
    return [str(path.relative_to(ROOT)) for path in paths if re.search(pattern, path.read_text(encoding="utf-8"))]


def test_packages_are_installed_with_system_packages() -> None:
    assert find(r"builtin\.(apt|package):", "roles/*/tasks/*.yml", "playbooks/**/*.yml") == []


def test_directories_are_created_with_make_directory() -> None:
    """No umask takes anything from 0700."""
    found = find(r"os\.makedirs\((?!.*0o700)", "plugins/module_utils/**/*.py", "plugins/modules/**/*.py")
    assert [path for path in found if not path.endswith(CONTROL_NODE)] == []
