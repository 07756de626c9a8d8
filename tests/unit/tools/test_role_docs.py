"""Each role's README says what its argument_specs say."""

from __future__ import annotations

import pytest

from tools.generate import role_docs

ROLES = role_docs.list_roles()


@pytest.mark.parametrize("role", ROLES)
def test_up_to_date(role: str) -> None:
    page = role_docs.read_page(role_docs.ROLES / role / "README.md")
    assert page == role_docs.write_readme(role), "python -m tools.generate.role_docs"


def test_the_reference_is_up_to_date_and_has_every_variable_and_port():
    page = role_docs.read_page(role_docs.REFERENCE)
    assert page == role_docs.write_reference(), "python -m tools.generate.role_docs"
    names = [name for role in ROLES for name in role_docs.read_spec(role)["options"]]
    assert [name for name in names if f"\n| `{name}` |" not in page] == []
    ports = page.partition("## Ports")[2].partition("\n## ")[0]
    unlisted = [name for name in names if name.endswith("_port") and f"| `{name}` |" not in ports]
    assert unlisted == ["kafka_external_port"]  # the collection does not open it


def test_the_index_is_up_to_date_and_has_every_role_once():
    page = role_docs.read_page(role_docs.INDEX)
    assert page == role_docs.write_index(), "python -m tools.generate.role_docs"
    assert [role for role in ROLES if page.count(f"({role}/README.md)") != 1] == []


def test_text() -> None:
    text = "C(**) or\n  M(kraftops.kafka.config_files#module), a | b; see O(x)."
    assert role_docs.write_text(text) == "`**` or `config_files`, a \\| b; see `x`."


@pytest.mark.parametrize(
    ("option", "default"),
    [
        ({"default": "4.3.2"}, "`4.3.2`"),
        ({"default": ""}, '`""`'),
        ({"default": [3, 5]}, "`[3, 5]`"),
        ({"default": False}, "`false`"),
        ({"required": True}, "required"),
        ({}, ""),
    ],
)
def test_default(option: dict[str, object], default: str) -> None:
    assert role_docs.write_default(option) == default
