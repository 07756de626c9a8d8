"""The documentation that modules share, and that they all say what check mode and diff mode do."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.doc_fragments.attributes import ModuleDocFragment
from tests.unit.plugins.files import PLUGINS, find_plugins

MODULES = list(find_plugins("module").values())
FRAGMENTS = {
    "kraftops.kafka.attributes": ModuleDocFragment.DOCUMENTATION,
    "kraftops.kafka.attributes.diff": ModuleDocFragment.DIFF,
}


def attributes(path: Path) -> dict[str, Any]:
    """Return what a module says itself or takes from a fragment."""
    documented = yaml.safe_load(path.read_text().split('DOCUMENTATION = r"""')[1].split('"""')[0])
    named = documented.get("extends_documentation_fragment", [])
    found: dict[str, Any] = dict(documented.get("attributes", {}))
    for name in FRAGMENTS.keys() & set(named):
        found.update(yaml.safe_load(FRAGMENTS[name])["attributes"])
    return found


def shows_diff(path: Path) -> bool:
    """Return whether a module, the step that it runs, or its action plugin returns a diff."""
    others = (PLUGINS / folder / path.name for folder in ("module_utils/_steps", "action", "action/internal"))
    code = "".join(file.read_text() for file in (path, *others) if file.exists())
    return "diff=" in code or '"diff":' in code or '["diff"] =' in code


@pytest.mark.parametrize("path", MODULES, ids=lambda path: path.stem)
def test_check_mode_works_everywhere(path: Path) -> None:
    found = attributes(path)
    assert sorted(found) == ["check_mode", "diff_mode"]
    assert found["check_mode"]["support"] == "full"
    assert found["diff_mode"]["support"] == ("full" if shows_diff(path) else "none")
