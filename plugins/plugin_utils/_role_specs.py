# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the variables of all roles of the collection, on the control node."""

from __future__ import annotations

from functools import lru_cache
from pathlib import Path
from typing import Any

from ._yaml import load_yaml

ROLES = Path(__file__).resolve().parents[2] / "roles"


@lru_cache(maxsize=1)
def read_role_specs() -> list[dict[str, Any]]:
    """Return what the meta/argument_specs.yml of each role says."""
    files = sorted(ROLES.glob("*/meta/argument_specs.yml"))
    return [load_yaml(path.read_text(encoding="utf-8")) for path in files]


def read_role_options() -> dict[str, Any]:
    """Return the specification of every variable by its name, from all entry points of all roles."""
    options: dict[str, Any] = {}
    for spec in read_role_specs():
        for entry in spec["argument_specs"].values():
            options.update(entry["options"])
    return options


def read_role_defaults() -> dict[str, Any]:
    """Return the defaults of all variables; a test holds them and the roles' defaults/main.yml together."""
    return {name: option["default"] for name, option in read_role_options().items() if "default" in option}
