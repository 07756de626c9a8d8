"""Mistakes in the layout of a role that Ansible accepts, and that only some runs would show."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
import yaml

ROLES = Path(__file__).resolve().parents[3] / "roles"
NAMES = sorted(path.name for path in ROLES.iterdir() if path.is_dir())
# The role `kafka` has steps too, but it runs them in stages, between tasks of its own.
COMPONENTS = [name for name in NAMES if (ROLES / name / "steps.yml").exists() and name != "kafka"]
COMMON = "kafka_common"


def load(role: str, name: str) -> Any:
    path = ROLES / role / name
    return yaml.safe_load(path.read_text(encoding="utf-8")) if path.exists() else {}


# The tasks of kafka_connect run on every worker, and compare the host themselves.
@pytest.mark.parametrize("role", [name for name in COMPONENTS if name != "kafka_connect"])
def test_only_the_steps_set_a_component_up(role: str) -> None:
    """Any other task would be skipped on hosts where no step differs."""
    text = "".join(
        path.read_text("utf-8") for path in ROLES.glob(f"{role}/tasks/*.yml") if path.stem in ("main", "set_up")
    )
    used = set(re.findall(r"^ +(?:kraftops.kafka|ansible.builtin)\.(\w+):", text, re.MULTILINE))
    harmless = {"debug", "import_role", "import_tasks", "include_tasks", "refuse", "role_check", "set_fact"}
    assert used - harmless - ({"systemd_service"} if role == "log_shipper" else set()) == {"component"}


@pytest.mark.parametrize("role", [name for name in NAMES if name != COMMON])
def test_a_role_that_uses_the_common_variables_depends_on_their_role(role: str) -> None:
    """Without the dependency, they are defined only in a play where another role has loaded them."""
    text = "".join(path.read_text("utf-8") for path in (ROLES / role).rglob("*") if path.suffix in (".yml", ".j2"))
    used = set(re.findall(r"__kafka_\w+", text)) & load(COMMON, "vars/main.yml").keys()
    assert not used or f"kraftops.kafka.{COMMON}" in load(role, "meta/main.yml")["dependencies"], used


@pytest.mark.parametrize("role", NAMES)
def test_private_variables_have_the_prefix_of_their_role(role: str) -> None:
    """A role's variables override those of the inventory, and are visible to the other roles of the play."""
    prefix = f"__{role}_" if role in COMPONENTS else "__kafka_"
    assert [
        name for name in load(role, "vars/main.yml") if not name.startswith(prefix) and name != "__kafka_worker"
    ] == []
