"""What the preflight says about systems, packages and hardening."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.system import NEVER_RUN, OPTIONAL

ROOT = Path(__file__).resolve().parents[5]
NAME = "broker-1"
ROCKY = {"id": "rocky", "version": "9.6", "name": "Rocky Linux 9.6"}
ANSWER = {
    "manager": "dnf",
    "wanted": {"procps-ng": "procps", "stunnel": "stunnel4"},
    "unknown": [],
    "error": "",
    "unasked": "",
}


def judge(fleet: Any, **report: Any) -> tuple[list[str], list[str]]:
    fleet.reports[NAME].update(report)
    lines = fleet.preflight()["lines"]
    return lines["problems"], lines["warnings"]


def test_a_system_that_has_never_run_gets_the_warning_of_the_readme(fleet: Any) -> None:
    fleet.settings[NAME] = {"mtail_enabled": False}
    problems, [warning] = judge(fleet, os=ROCKY)
    assert (problems, NEVER_RUN in warning) == ([], True)
    assert NEVER_RUN.removeprefix("the collection is ") in " ".join((ROOT / "README.md").read_text("utf-8").split())


def test_mtail_must_be_switched_off_or_named(fleet: Any) -> None:
    [problem], _warnings = judge(fleet, os=ROCKY)
    assert problem.startswith(f"{NAME}: mtail_enabled = true: Rocky Linux 9 has no package of mtail. Set it to false")
    assert "KafkaLogFatal" in problem
    assert judge(fleet, system={"packages": {"mtail": ["site-mtail"]}})[0] == []


def test_amazon_linux_cannot_ship_logs(fleet: Any) -> None:
    fleet.settings[NAME] = {"mtail_enabled": False, "log_shipper_enabled": True}
    [problem], _warnings = judge(fleet, os={"id": "amzn", "version": "2023", "name": ""})
    assert problem.startswith(f"{NAME}: log_shipper_enabled = true: the rsyslog of Amazon Linux 2023 is too old")


@pytest.mark.parametrize(("component", "file"), [("mtail", "log_events"), ("log_shipper", "log_shipping")])
def test_all_alerts_that_go_with_a_component_are_named(component: str, file: str) -> None:
    alerts = re.findall(r"alert: (\w+)", (ROOT / f"templates/rules/{file}.yml").read_text("utf-8"))
    assert re.findall(r"Kafka\w+", OPTIONAL[component][2]) == alerts


def test_a_relative_is_accepted_with_a_warning(fleet: Any) -> None:
    mint = {"id": "linuxmint", "version": "22", "name": "Linux Mint 22"}
    problems, [warning] = judge(fleet, os=mint, system={"like": "ubuntu 24.04"})
    assert (problems, "is treated like Ubuntu 24.04 because of host_system_like" in warning) == ([], True)


def test_a_package_that_no_repository_has_names_its_override(fleet: Any) -> None:
    assert judge(fleet, packages={**ANSWER, "unknown": ["stunnel"]})[0] == [
        f"{NAME}: package = stunnel: dnf cannot find it in any repository of this host. "
        "Enable the repository that has it, or set host_package_names[stunnel4] to its name on this system."
    ]


def test_an_error_of_the_package_manager_stops_the_run_and_its_silence_does_not(fleet: Any) -> None:
    [problem], _warnings = judge(fleet, packages={**ANSWER, "error": "Failed to download metadata."})
    assert (
        "packages = procps-ng, stunnel: dnf cannot install these packages: Failed to download metadata. Repair"
        in problem
    )
    problems, [warning] = judge(fleet, packages={**ANSWER, "unasked": "dnf hangs"})
    assert (problems, "not checked, because dnf hangs" in warning) == ([], True)
    assert judge(fleet, packages=ANSWER) == ([], [])


def test_noexec_stops_only_a_run_that_would_start_a_service_there(fleet: Any) -> None:
    problems, warnings = judge(fleet, hardening={"noexec": {"/opt": "/opt", "/var/cache/kafka": "/var"}})
    assert (problems, len(warnings)) == ([], 2)
    [problem], [warning] = judge(fleet, roles=["host", "node_exporter"])
    assert problem.startswith(f"{NAME}: directory = /opt: /opt is mounted noexec")
    assert "/var is mounted noexec, so Kafka cannot load its libraries" in warning


@pytest.mark.parametrize(("found", "words"), [("fapolicyd", "fapolicyd: is running"), ("fips", "FIPS mode: is on")])
def test_other_hardening_is_a_warning(fleet: Any, found: str, words: str) -> None:
    problems, [warning] = judge(fleet, hardening={found: True})
    assert (problems, warning.startswith(f"{NAME}: {words}")) == ([], True)
