"""Every service comes back by itself, however long what it needs stays away."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

ROLES = Path(__file__).resolve().parents[3] / "roles"
SERVICES = [path for path in sorted(ROLES.glob("*/templates/*.service.j2")) if "Type=oneshot" not in path.read_text()]
# systemd-system.conf(5)
DEFAULTS = {"StartLimitIntervalSec": "10", "StartLimitBurst": "5"}


def read_settings(path):
    return {**DEFAULTS, **dict(re.findall(r"^(\w+)=(.*)$", path.read_text(), re.MULTILINE))}


@pytest.mark.parametrize("path", SERVICES, ids=lambda path: path.name)
def test_a_service_starts_at_boot_and_never_reaches_a_start_limit(path):
    unit = read_settings(path)
    assert unit["WantedBy"] == "multi-user.target"
    assert unit["Restart"] in ("always", "on-failure")
    assert int(unit["RestartSec"]) * int(unit["StartLimitBurst"]) > int(unit["StartLimitIntervalSec"])


def test_kafka_also_comes_back_after_status_zero():
    assert read_settings(ROLES / "kafka/templates/kafka.service.j2")["Restart"] == "always"
