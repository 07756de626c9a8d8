"""The table of systems."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run import FilterModule
from ansible_collections.kraftops.kafka.plugins.module_utils._base.versions import LINES
from ansible_collections.kraftops.kafka.plugins.module_utils._host.operating_systems import (
    SYSTEMS,
    find_system,
    supported_systems,
)

FOUND = [
    ("debian", "12", "Debian 12"),
    ("Debian", "12.5", "Debian 12"),
    ("Debian", "13", "Debian 13"),
    ("ubuntu", "22.04", "Ubuntu 22.04"),
    ("ubuntu", "24.04", "Ubuntu 24.04"),
    ("ubuntu", "26.04", "Ubuntu 26.04"),
    ("rhel", "9.6", "RHEL 9"),
    ("rocky", "10.0", "Rocky Linux 10"),
    ("almalinux", "9.4", "AlmaLinux 9"),
    ("amzn", "2023", "Amazon Linux 2023"),
    ("amzn", "2", ""),
    ("Debian", "1", ""),
    ("Debian", "120", ""),
    ("ubuntu", "22", ""),
    ("ubuntu", "24.10", ""),
    ("Linux Mint", "22", ""),
    ("", "", ""),
]


@pytest.mark.parametrize(("name", "version", "title"), FOUND)
def test_find(name: str, version: str, title: str) -> None:
    system = find_system(name, version)
    assert (f"{system.title} {system.version}" if system else "") == title


def test_all_in_words() -> None:
    assert supported_systems().startswith("Debian 12 and 13, Ubuntu 22.04, 24.04 and 26.04, RHEL 9 and 10, ")
    assert supported_systems().endswith(", Amazon Linux 2023")


def test_every_java_is_in_range_for_every_line_of_kafka() -> None:
    for low, high in (line.java for line in LINES.values()):
        assert all(low <= system.java <= high for system in SYSTEMS)


REPORTS = [
    ("debian", "12.11", "x86_64", "openjdk-17-jre-headless", "/usr/lib/jvm/java-17-openjdk-amd64"),
    ("ubuntu", "24.04", "aarch64", "openjdk-21-jre-headless", "/usr/lib/jvm/java-21-openjdk-arm64"),
    ("ubuntu", "24.04", "riscv64", "openjdk-21-jre-headless", ""),
    ("rocky", "9.6", "aarch64", "java-21-openjdk-headless", "/usr/lib/jvm/jre-21-openjdk"),
    ("rhel", "10.0", "x86_64", "java-21-openjdk-headless", "/usr/lib/jvm/java-21-openjdk"),
    ("amzn", "2023", "x86_64", "java-21-amazon-corretto-headless", "/usr/lib/jvm/java-21-amazon-corretto.x86_64"),
    ("amzn", "2023", "aarch64", "java-21-amazon-corretto-headless", "/usr/lib/jvm/java-21-amazon-corretto.aarch64"),
    ("fedora", "42", "x86_64", "", ""),
]


@pytest.mark.parametrize(("name", "version", "machine", "package", "home"), REPORTS)
def test_the_filter(name: str, version: str, machine: str, package: str, home: str) -> None:
    report = {"os": {"id": name, "version": version}, "machine": machine}
    found = FilterModule().filters()["_host_system"](report)
    assert (found["java_packages"], found["java_home"]) == ([package] if package else [], home)


def describe(name: str, version: str, **more: object) -> dict:
    return FilterModule().filters()["_host_system"](
        {"os": {"id": name, "version": version}, "machine": "x86_64", **more}
    )


def test_like_counts_only_for_a_system_that_is_not_listed() -> None:
    assert describe("ol", "9.4", system={"like": "rhel 9"})["manager"] == "dnf"
    assert describe("debian", "13", system={"like": "rhel 9"})["manager"] == "apt"


def test_the_inventory_overrides_single_names() -> None:
    found = describe(
        "rocky", "9", system={"packages": {"java": ["temurin-21-jre"]}, "programs": {"mtail": "/opt/mtail"}}
    )
    assert (found["java_packages"], found["programs"]["mtail"]) == (["temurin-21-jre"], "/opt/mtail")
    assert found["programs"]["stunnel"] == "/usr/bin/stunnel"
    assert describe("rocky", "9")["programs"]["mtail"] == "/usr/bin/mtail"


def test_selinux_counts_only_with_a_policy_that_the_roles_know() -> None:
    enabled = {"hardening": {"selinux": True}}
    found = [describe("rhel", "9", **enabled), describe("rhel", "9"), describe("debian", "13", **enabled)]
    assert [system["selinux"] for system in found] == [True, False, False]
