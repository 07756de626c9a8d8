"""Who knows one role finds his way in all of them: the same files, and steps.yml for what a component sets up."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
import yaml

ROLES = Path(__file__).resolve().parents[3] / "roles"
NAMES = sorted(path.name for path in ROLES.iterdir() if path.is_dir())
ALWAYS = {"README.md", "defaults/main.yml", "meta/argument_specs.yml", "meta/main.yml"}
SET_UP = {"steps.yml", "tasks/main.yml", "vars/main.yml"}
# What their variables derive from the model is said once, in a role that sets up nothing.
COMMON = "kafka_common"
# The stages of Kafka, in the order in which they run.
STAGES = ["install.yml", "configure.yml", "storage.yml", "service.yml"]


def load(role: str, path: str) -> Any:
    return yaml.safe_load((ROLES / role / path).read_text(encoding="utf-8"))


# Roles that act on a running cluster: each task file is a step that playbooks call.
RUNNING = {name for name in NAMES if name.startswith("kafka_")} - {
    COMMON,
    "kafka_canary",
    "kafka_exporter",
    "kafka_firewall",
    "kafka_tls",
}
COMMANDS = {f"files/{name}" for name in load("kafka", "vars/main.yml")["__kafka_commands"]}
BESIDES = {
    # A node's turn in a roll, and what a plan needs.
    "kafka": {
        "files/kafka-loaded",
        *COMMANDS,
        *(f"tasks/{stage}" for stage in STAGES),
        *(f"tasks/{name}.yml" for name in ("join", "reboot", "restart", "rollback", "stage_properties")),
        # Entry points of the first release.
        *(f"{folder}/{name}.yml" for folder in ("defaults", "tasks") for name in ("balance", "logs", "topics")),
    },
    "grafana": {"tasks/set_up.yml"},
    "host": {"tasks/set_up.yml"},
    "jmx_exporter": {"tasks/show_line.yml"},
    "kafka_canary": {"files/kafka-canary", "tasks/prepare.yml", "tasks/remove.yml"},
    "kafka_firewall": {"tasks/close.yml"},
    "kafka_tls": {"tasks/renew.yml"},
    "log_shipper": {"files/log-shipper", "tasks/remove.yml"},
    "prometheus": {"tasks/validate.yml"},
}


def files(role: str) -> set[str]:
    return {str(path.relative_to(ROLES / role)) for path in (ROLES / role).rglob("*") if path.is_file()}


@pytest.mark.parametrize("role", NAMES)
def test_files(role: str) -> None:
    always = ALWAYS if role in {*RUNNING, COMMON} else ALWAYS | SET_UP
    assert always - files(role) == set()
    other = {path for path in files(role) - always if not (path.startswith("templates/") and path.endswith(".j2"))}
    if role == COMMON:
        assert other == {"vars/main.yml", "tasks/compare.yml", "tasks/compare_again.yml", "tasks/create_topics.yml"}
    elif role in RUNNING:
        assert "tasks/main.yml" in other
        assert {path for path in other if not path.startswith("tasks/")} <= {"vars/main.yml"}
    else:
        assert other <= BESIDES.get(role, set())


@pytest.mark.parametrize("role", sorted(set(NAMES) - RUNNING - {COMMON, "kafka"}))
def test_only_the_steps_set_a_component_up(role: str) -> None:
    """A task beside them would be skipped on hosts where no step differs."""
    text = "".join(
        path.read_text("utf-8") for path in ROLES.glob(f"{role}/tasks/*.yml") if path.stem in ("main", "set_up")
    )
    used = set(re.findall(r"^ +(?:kraftops.kafka|ansible.builtin)\.(\w+):", text, re.MULTILINE))
    harmless = {"debug", "import_role", "import_tasks", "include_tasks", "role_check", "set_fact"}
    assert used - harmless - ({"systemd_service"} if role == "log_shipper" else set()) == {"component"}


@pytest.mark.parametrize("role", NAMES)
def test_meta(role: str) -> None:
    meta = load(role, "meta/main.yml")
    assert meta["galaxy_info"].pop("description")
    assert meta == {
        "galaxy_info": {
            "author": "The kraftops.kafka maintainers",
            "license": "GPL-3.0-or-later",
            "min_ansible_version": "2.16",
            "platforms": [
                {"name": "Debian", "versions": ["bookworm", "trixie"]},
                # Galaxy's list of releases, and so the check of it, does not have Ubuntu 26.04 yet.
                {"name": "Ubuntu", "versions": ["jammy", "noble"]},
            ],
        },
        "dependencies": [f"kraftops.kafka.{COMMON}"] if role in {*RUNNING, "kafka", "kafka_tls"} else [],
    }


@pytest.mark.parametrize("role", NAMES)
def test_own_variables_are_marked(role: str) -> None:
    prefix = "__kafka_" if role in {*RUNNING, COMMON, "kafka"} else f"__{role}_"
    variables = load(role, "vars/main.yml") if "vars/main.yml" in files(role) else {}
    assert [name for name in variables if not name.startswith(prefix)] == []
