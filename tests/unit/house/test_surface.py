"""meta/surface.yml says whom every role and plugin is for, and their pages say the same."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

from tests.unit.plugins.files import FOLDERS, find_plugins
from tools.generate.role_docs import list_roles, write_role_lists

ROOT = Path(__file__).resolve().parents[3]
SURFACE = yaml.safe_load((ROOT / "meta/surface.yml").read_text(encoding="utf-8"))
RUNTIME = yaml.safe_load((ROOT / "meta/runtime.yml").read_text(encoding="utf-8"))
ROUTES = RUNTIME["plugin_routing"]
FILES = {kind: find_plugins(kind) for kind in FOLDERS}
PLUGINS = [
    (kind, name, audience)
    for audience in ("public", "internal")
    for kind in FOLDERS
    for name in SURFACE[audience].get(kind, [])
]


def read_page(path):
    text = path.read_text(encoding="utf-8")
    if path.suffix == ".yml":
        return yaml.safe_load(text)["DOCUMENTATION"]
    return yaml.safe_load(text.split('DOCUMENTATION = r"""')[1].split('"""')[0])


def read_fragments(kind, name):
    return read_page(FILES[kind][name]).get("extends_documentation_fragment", [])


@pytest.mark.parametrize("kind", ["role", "module", "filter", "lookup", "callback"])
def test_every_name_is_listed_once(kind):
    present = list_roles() if kind == "role" else FILES[kind]
    deprecated = {name for name, route in ROUTES.get(FOLDERS.get(kind), {}).items() if "deprecation" in route}
    listed = [name for names in SURFACE.values() for name in names.get(kind, [])]
    assert sorted(listed) == sorted(set(present) - deprecated), "edit meta/surface.yml"


@pytest.mark.parametrize("kind", ["module", "action", "filter"])
def test_an_internal_plugin_is_in_its_folder_and_has_its_redirect(kind):
    internal = FILES[kind].keys() & SURFACE["internal"]["module" if kind == "action" else kind]
    assert {name for name, path in FILES[kind].items() if path.parent.name == "internal"} == internal
    prefix = "kraftops.kafka.internal._" if kind == "filter" else "kraftops.kafka.internal."
    routes = {name: route for name, route in ROUTES[FOLDERS[kind]].items() if ".internal." in route.get("redirect", "")}
    assert routes == {name: {"redirect": prefix + name} for name in internal}, "edit meta/runtime.yml"


@pytest.mark.parametrize(("kind", "name", "audience"), PLUGINS)
def test_the_page_of_a_plugin_says_whom_it_is_for(kind, name, audience):
    named = [fragment for fragment in read_fragments(kind, name) if ".audience." in fragment]
    assert named == [f"kraftops.kafka.audience.{audience}"]


@pytest.mark.parametrize(("kind", "name"), [(kind, name) for kind, name, audience in PLUGINS if audience == "public"])
def test_a_public_page_needs_no_private_name(kind, name):
    text = FILES[kind][name].read_text(encoding="utf-8")
    assert "__kafka" not in text


@pytest.mark.parametrize("group", RUNTIME["action_groups"])
def test_an_action_group_has_the_modules_that_take_its_option(group):
    modules = [name for kind, name, _audience in PLUGINS if kind == "module"]
    takers = [name for name in modules if f"kraftops.kafka.connection.{group}" in read_fragments("module", name)]
    assert RUNTIME["action_groups"][group] == sorted(takers)


def test_an_old_name_reaches_the_action_plugin_of_its_successor():
    """Without it, the module would run alone: the lock without its owner, the moves of partitions without their supervision."""
    actions = {f"kraftops.kafka.{name}" for name in FILES["action"]}
    needed = {name: route["redirect"] for name, route in ROUTES["modules"].items() if route.get("redirect") in actions}
    assert {
        name: route["redirect"] for name, route in ROUTES["action"].items() if name not in FILES["action"]
    } == needed


def test_the_roles_are_listed_as_their_descriptions_declare():
    assert (ROOT / "meta/surface.yml").read_text(encoding="utf-8") == write_role_lists(), (
        "python -m tools.generate.role_docs"
    )
