"""Each role's public variables: defaults/main.yml and meta/argument_specs.yml say the same, and people can read both."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.log_levels import DEFAULTS

ROOT = Path(__file__).resolve().parents[3]
ROLES = sorted(path.name for path in (ROOT / "roles").iterdir() if path.is_dir())
# The inventory must set these variables, or no literal value could stand for "not set".
WITHOUT_DEFAULT = {
    "grafana": {"grafana_admin_password"},
    "kafka": {"kafka_address", "kafka_cluster_name", "kafka_node_id", "kafka_rack"},
    "kafka_connect": {"kafka_connect_password"},
    "kafka_external": {"kafka_external_data_dirs", "kafka_external_password", "kafka_external_roles"},
    # Unset is not the same as empty: an empty dict ends the temporary levels.
    "kafka_log_levels": {"kafka_log_level_override", "kafka_log_report_file"},
    "prometheus": {"prometheus_existing_password"},
}
TYPES = {"str": str, "path": str, "int": int, "float": float, "bool": bool, "list": list, "dict": dict, "raw": object}
KEY = re.compile(r"([a-z]\w*):")
HEADING = re.compile(r"# --- .* ---$")


def defaults(role: str) -> dict[str, Any]:
    return dict(yaml.safe_load((ROOT / "roles" / role / "defaults/main.yml").read_text(encoding="utf-8")))


def options(role: str) -> dict[str, dict[str, Any]]:
    text = (ROOT / "roles" / role / "meta/argument_specs.yml").read_text(encoding="utf-8")
    [entry] = yaml.safe_load(text)["argument_specs"].values()
    return dict(entry["options"])


def is_a(value: Any, kind: str) -> bool:
    """Return whether a literal has a type of the argument specifications. A boolean does not count as a number."""
    return isinstance(value, TYPES[kind]) and (kind in ("bool", "raw") or not isinstance(value, bool))


def uncommented(text: str) -> list[str]:
    """Return the variables without a comment above them; one comment may stand above a block of lines."""
    found = []
    commented = False
    for line in text.splitlines():
        if not line:
            commented = False
        elif line.startswith("# ") and not HEADING.match(line):
            commented = True
        elif (key := KEY.match(line)) and not commented:
            found.append(key[1])
    return found


@pytest.mark.parametrize("role", ROLES)
def test_same_variables(role: str) -> None:
    assert set(options(role)) - set(defaults(role)) == WITHOUT_DEFAULT.get(role, set())
    assert set(defaults(role)) - set(options(role)) == set()


@pytest.mark.parametrize("role", ROLES)
def test_same_values(role: str) -> None:
    """The specification has `default` for exactly the variables that have a default, even an empty one."""
    said = {name: option["default"] for name, option in options(role).items() if "default" in option}
    assert said == defaults(role)
    assert {name: type(value) for name, value in said.items()} == {
        name: type(value) for name, value in defaults(role).items()
    }


@pytest.mark.parametrize("role", ROLES)
def test_types(role: str) -> None:
    for name, option in options(role).items():
        kind = option["type"]
        if "default" in option:
            assert is_a(option["default"], kind), f"{name}: {option['default']!r} is no {kind}"
            chosen = option["default"] if kind == "list" else [option["default"]]
            assert [item for item in chosen if item not in option.get("choices", chosen)] == [], name
        if kind == "list":
            assert all(is_a(item, option["elements"]) for item in option.get("default", [])), name
        assert not (option.get("required") and "default" in option), name


@pytest.mark.parametrize("role", ROLES)
def test_literal_and_named_after_the_role(role: str) -> None:
    """All roles' defaults are merged and read without a host, so no default may be a template or belong to two roles."""
    for name, value in defaults(role).items():
        assert "{{" not in str(value), name
        assert name.startswith("kafka_" if role.startswith("kafka") else f"{role}_"), name


@pytest.mark.parametrize("role", ROLES)
def test_described(role: str) -> None:
    text = (ROOT / "roles" / role / "defaults/main.yml").read_text(encoding="utf-8")
    assert uncommented(text) == []
    assert [name for name, option in options(role).items() if not option["description"]] == []
    comments = "\n".join(line for line in text.splitlines() if line.startswith("#"))
    assert [name for name in WITHOUT_DEFAULT.get(role, set()) if name not in comments] == []


def test_a_run_of_log_levels_has_these_defaults() -> None:
    assert defaults("kafka_log_levels") == DEFAULTS


def test_no_variable_in_two_roles() -> None:
    names = [name for role in ROLES for name in options(role)]
    assert sorted(names) == sorted(set(names))


def test_variables_of_playbooks_are_known() -> None:
    """For any other variable with one of our prefixes, the inventory check warns that nothing reads it."""
    known = {name for role in ROLES for name in options(role)}
    texts = [path.read_text(encoding="utf-8") for path in (ROOT / "playbooks").rglob("*.yml")]
    read = {name for text in texts for name in re.findall(r"[ (]([a-z]\w+) (?:\| default|is defined)", text)}
    ours = {name for name in read if name.startswith(tuple(f"{role}_" for role in ROLES))}
    assert "kafka_log_report_file" in ours
    assert ours <= known


def test_uncommented() -> None:
    """A heading is not a comment, an empty line ends a comment, and one comment may cover a block of variables."""
    text = "---\n# --- Logs. ---\na: 1\n\n# Both.\nb: 1\nc:\n  - 2\n\nd: 3\n"
    assert uncommented(text) == ["a", "d"]
