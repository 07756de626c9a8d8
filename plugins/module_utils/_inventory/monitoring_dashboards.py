# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read dashboards and runbooks on the control node."""

from __future__ import annotations

import glob
import os
from collections.abc import Iterable
from pathlib import Path

from .._monitoring.dashboards import DashboardFault

COLLECTION = Path(__file__).resolve().parents[3]
OURS = str(COLLECTION / "templates" / "dashboards")
VAULT = "$ANSIBLE_VAULT;"
EXAMPLE = "'{{ inventory_dir }}/../dashboards/*.json'"


def match_folder(folder: str) -> str:
    """Return the pattern for the dashboards in a folder."""
    return os.path.join(glob.escape(folder), "*.json")


def read_matches(patterns: Iterable[str]) -> tuple[dict[str, str], list[DashboardFault]]:
    """Return the text of each file that matches, by its path, and findings for the patterns and files that cannot be used."""
    paths: dict[str, str] = {}
    findings = []
    for pattern in patterns:
        expanded = os.path.expanduser(pattern)
        # A relative path would depend on the playbook's location, and the collection's playbooks are not next to the inventory.
        if not os.path.isabs(expanded):
            findings.append(DashboardFault(pattern, "a relative path", f"Use an absolute path, such as {EXAMPLE}"))
            continue
        matches = sorted(path for path in glob.glob(expanded, recursive=True) if not os.path.isdir(path))
        if not matches:
            fix = "Append /*.json to the path" if os.path.isdir(expanded) else "Correct the pattern, or remove it"
            findings.append(DashboardFault(pattern, "matches no file on the control node", fix))
        for path in matches:
            paths.setdefault(os.path.realpath(path), path)
    texts = {}
    for path in paths.values():
        try:
            texts[path] = Path(path).read_bytes().decode("utf-8-sig")
        except OSError as error:
            findings.append(
                DashboardFault(path, f"cannot be read: {error.strerror}", "Fix the file, or narrow the pattern")
            )
        except UnicodeDecodeError:
            findings.append(
                DashboardFault(
                    path, "not a dashboard, because it is not UTF-8", "Save it as UTF-8, or narrow the pattern"
                )
            )
    return texts, findings


def read_runbooks() -> dict[str, str]:
    """Return the Markdown of each runbook by the name of its alert."""
    return {path.stem: path.read_text(encoding="utf-8") for path in (COLLECTION / "docs" / "runbooks").glob("*.md")}
