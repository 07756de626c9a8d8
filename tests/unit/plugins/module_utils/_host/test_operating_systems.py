"""The table of systems."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.host_system import FilterModule
from ansible_collections.kraftops.kafka.plugins.module_utils._base.versions import LINES
from ansible_collections.kraftops.kafka.plugins.module_utils._host.operating_systems import (
    SYSTEMS,
    find_system,
    supported_systems,
)

FOUND = [
    ("debian", "12", "bookworm"),
    ("Debian", "12.5", "bookworm"),
    ("Debian", "13", "trixie"),
    ("ubuntu", "22.04", "jammy"),
    ("ubuntu", "24.04", "noble"),
    ("ubuntu", "26.04", "resolute"),
    ("Debian", "1", ""),
    ("Debian", "120", ""),
    ("ubuntu", "22", ""),
    ("ubuntu", "24.10", ""),
    ("Linux Mint", "22", ""),
    ("", "", ""),
]


@pytest.mark.parametrize(("name", "version", "codename"), FOUND)
def test_find(name: str, version: str, codename: str) -> None:
    system = find_system(name, version)
    assert (system.codename if system else "") == codename


def test_all_in_words() -> None:
    assert supported_systems() == "Debian 12 and 13, Ubuntu 22.04, 24.04 and 26.04"


def test_every_java_is_in_range_for_every_line_of_kafka() -> None:
    for low, high in (line.java for line in LINES.values()):
        assert all(low <= system.java <= high for system in SYSTEMS)


REPORTS = [
    ("debian", "12.11", "x86_64", "openjdk-17-jre-headless", "/usr/lib/jvm/java-17-openjdk-amd64"),
    ("ubuntu", "24.04", "aarch64", "openjdk-21-jre-headless", "/usr/lib/jvm/java-21-openjdk-arm64"),
    ("ubuntu", "24.04", "riscv64", "openjdk-21-jre-headless", ""),
    ("fedora", "42", "x86_64", "", ""),
]


@pytest.mark.parametrize(("name", "version", "machine", "package", "home"), REPORTS)
def test_the_filter(name: str, version: str, machine: str, package: str, home: str) -> None:
    report = {"os": {"id": name, "version": version}, "machine": machine}
    found = FilterModule().filters()["host_system"](report)
    assert (found["java_packages"], found["java_home"]) == ([package] if package else [], home)
