"""meta/surface.yml says whom every role and plugin is for, and their pages say the same."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

ROOT = Path(__file__).resolve().parents[3]
SURFACE = yaml.safe_load((ROOT / "meta/surface.yml").read_text(encoding="utf-8"))
RUNTIME = yaml.safe_load((ROOT / "meta/runtime.yml").read_text(encoding="utf-8"))
FOLDERS = {"module": "modules", "filter": "filter", "lookup": "lookup", "callback": "callback"}
PLUGINS = [
    (kind, name, audience) for audience in SURFACE for kind in FOLDERS for name in SURFACE[audience].get(kind, [])
]


def read_block(kind, name, block="DOCUMENTATION"):
    text = (ROOT / "plugins" / FOLDERS[kind] / f"{name}.py").read_text(encoding="utf-8")
    return text.split(f'{block} = r"""')[1].split('"""')[0]


def read_fragments(kind, name):
    return yaml.safe_load(read_block(kind, name)).get("extends_documentation_fragment", [])


@pytest.mark.parametrize("kind", ["role", *FOLDERS])
def test_every_name_is_listed_once(kind):
    paths = (ROOT / "roles").iterdir() if kind == "role" else (ROOT / "plugins" / FOLDERS[kind]).glob("*.py")
    deprecated = RUNTIME.get("plugin_routing", {}).get(FOLDERS.get(kind), {})
    listed = [name for names in SURFACE.values() for name in names.get(kind, [])]
    assert sorted(listed) == sorted(path.stem for path in paths if path.stem not in deprecated), "edit meta/surface.yml"


@pytest.mark.parametrize(("kind", "name", "audience"), PLUGINS)
def test_the_page_of_a_plugin_says_whom_it_is_for(kind, name, audience):
    named = [fragment for fragment in read_fragments(kind, name) if ".audience." in fragment]
    assert named == [f"kraftops.kafka.audience.{audience}"]
