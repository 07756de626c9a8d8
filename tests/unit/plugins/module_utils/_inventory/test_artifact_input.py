"""Every program that the inventory asks for can be had, or is refused before a host is contacted, with what to do."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import format_finding
from ansible_collections.kraftops.kafka.plugins.module_utils._base.versions import SUPPORTED
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory import host_artifacts as _artifact_input
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.check import inventory_check
from ansible_collections.kraftops.kafka.plugins.plugin_utils._artifact_components import components

SIX = "controller-1, controller-2, controller-3 and 3 more"
ADD = "To add it, set kafka_artifacts_catalogue: "
DIGEST = "sha256:" + "0" * 64


def problems(inventory: Any, defaults: dict[str, Any], **monitoring: Any) -> list[str]:
    """Return what is said of an inventory whose monitoring host has these variables, over the real defaults."""
    inventory.hostvars["monitor-1"].update(monitoring)
    found = inventory_check(inventory.groups, inventory.hostvars, defaults, (), components)
    return [format_finding(one) for one in found["problems"]]


@pytest.fixture
def versions(defaults: dict[str, Any]) -> dict[str, Any]:
    """The defaults of all roles, with their versions."""
    return {
        **defaults,
        "alertmanager_version": "0.34.1",
        "jmx_exporter_version": "1.6.0",
        "kafka_exporter_implementation": "danielqsj",
        "kafka_exporter_klag_version": "0.1.29",
        "kafka_exporter_version": "1.9.0",
        "kafka_version": "4.3.2",
        "node_exporter_version": "1.12.1",
        "prometheus_version": "3.13.4",
    }


@pytest.mark.parametrize("version", SUPPORTED)
def test_what_is_accepted_can_be_had(inventory: Any, versions: dict[str, Any], version: str) -> None:
    assert problems(inventory.set("all", kafka_version=version), versions) == []


def test_unknown_version_of_a_known_line(inventory: Any, versions: dict[str, Any]) -> None:
    said = problems(inventory.set("all", kafka_version="4.3.9"), versions)
    assert said == [
        f"{SIX}: kafka_version = 4.3.9: unknown version. Known: {', '.join(SUPPORTED)}. "
        f"{ADD}{{kafka: {{versions: {{'4.3.9': {{digests: {{any: 'sha512:…'}}}}}}}}}}."
    ]


def test_own_catalogue(inventory: Any, versions: dict[str, Any]) -> None:
    """What a user adds is known; for another line than those of this collection a digest does not help."""
    own = {"kafka": {"versions": {version: {"digests": {"any": DIGEST}} for version in ("4.3.9", "5.0.0")}}}
    inventory.set("all", kafka_artifacts_catalogue=own, kafka_version="4.3.9")
    assert problems(inventory, versions) == []
    said = problems(inventory.set("all", kafka_version="5.0.0"), versions)
    assert said == [
        f"{SIX}: kafka_version = 5.0.0: not a version that this collection supports. Use one of {', '.join(SUPPORTED)}."
    ]


@pytest.mark.parametrize("source", ["https://mirror.example/k", "file:///srv/k"])
def test_mirror_without_digest(inventory: Any, versions: dict[str, Any], source: str) -> None:
    """A mirror is not the publisher: its file is installed with the user's own digest only."""
    said = problems(inventory.set("all", kafka_artifacts=source, kafka_version="4.4.0"), versions)
    assert said == [
        f"{SIX}: kafka_version = 4.4.0: no known digest, so the file cannot be verified and is not installed "
        f"({source}/kafka_2.13-4.4.0.tgz). "
        f"{ADD}{{kafka: {{versions: {{'4.4.0': {{digests: {{any: 'sha512:…'}}}}}}}}}}, with the digest published at "
        "https://archive.apache.org/dist/kafka/4.4.0/kafka_2.13-4.4.0.tgz.sha512."
    ]
    own = {"kafka": {"versions": {"4.4.0": {"digests": {"any": DIGEST}}}}}
    assert problems(inventory.set("all", kafka_artifacts_catalogue=own), versions) == []


OTHERS = [
    ("controller-1", "jmx_exporter_version", "9.9.9", "1.0.1, 1.1.0, 1.5.0, 1.6.0", "jmx_exporter"),
    ("controller-1", "node_exporter_version", 1.0, "1.9.1, 1.11.1, 1.12.1", "node_exporter"),
    ("monitor-1", "node_exporter_version", "2", "1.9.1, 1.11.1, 1.12.1", "node_exporter"),
    ("monitor-1", "prometheus_version", "9", "3.13.2, 3.13.4, 3.14.0, 3.15.0", "prometheus"),
    ("monitor-1", "alertmanager_version", "9", "0.34.0, 0.34.1", "alertmanager"),
    ("monitor-1", "kafka_exporter_version", "9", "1.9.0", "kafka_exporter"),
]


@pytest.mark.parametrize(("host", "variable", "value", "known", "component"), OTHERS)
def test_other_programs(
    inventory: Any, versions: dict[str, Any], host: str, variable: str, value: Any, known: str, component: str
) -> None:
    inventory.hostvars[host][variable] = value
    assert problems(inventory, versions) == [
        f"{host}: {variable} = {value}: unknown version. Known: {known}. "
        f"{ADD}{{{component}: {{versions: {{'{value}': {{digests: {{any: 'sha256:…'}}}}}}}}}}."
    ]


def test_what_is_not_installed_is_not_looked_for(inventory: Any, versions: dict[str, Any]) -> None:
    off = {
        "prometheus_install": False,
        "prometheus_version": "9",
        "alertmanager_install": False,
        "alertmanager_version": "9",
    }
    other = {"kafka_exporter_klag_version": "9", "grafana_version": "9"}
    assert problems(inventory, versions, **off, **other) == []
    assert problems(inventory, versions, kafka_exporter_implementation="klag-exporter") == [
        "monitor-1: kafka_exporter_klag_version = 9: unknown version. Known: 0.1.29. "
        f"{ADD}{{klag_exporter: {{versions: {{'9': {{digests: {{any: 'sha256:…'}}}}}}}}}}."
    ]


def test_folder(inventory: Any, versions: dict[str, Any], tmp_path: Path) -> None:
    """What a folder lacks is named, each under the variable that asks for it; what its manifest lists is found."""
    groups, hosts = inventory.groups, inventory.hostvars
    groups.update(kafka=["broker-1"], kafka_brokers=["broker-1"], kafka_controllers=[], monitoring=[])
    hosts["broker-1"].update(kafka_artifacts=str(tmp_path), kafka_version="4.4.0")
    wanted = {
        "node_exporter_version": "node_exporter-1.12.1.linux-amd64.tar.gz",
        "jmx_exporter_version": "jmx_prometheus_javaagent-1.6.0.jar",
        "kafka_version": "kafka_2.13-4.4.0.tgz",
        "kafka_artifacts": f"kafka_python-{_artifact_input.KAFKA_PYTHON}-py3-none-any.whl",
    }
    said = [one for one in problems(inventory, versions) if "but there is no such file" in one]
    assert [one.split(": ")[1].split(" = ")[0] for one in said] == list(wanted)
    for one, file in zip(said, wanted.values()):
        assert f"expected {tmp_path}/{file}" in one
        assert one.endswith("Add the program to that source, or point kafka_artifacts to a source that has it.")
    for file in wanted.values():
        (tmp_path / file).touch()
    digestless = [one for one in problems(inventory, versions) if "kafka_version" in one]
    assert [f"{tmp_path}/kafka_2.13-4.4.0.tgz). {ADD}" in one for one in digestless] == [True]
    item = {"name": "kafka", "version": "4.4.0", "arch": "any", "file": wanted["kafka_version"], "digest": DIGEST}
    manifest = {"artifacts": [{**item, "origin": "Maven"}], "missing": []}
    (tmp_path / "manifest.json").write_text(json.dumps(manifest))
    assert [one for one in problems(inventory, versions) if "kafka_artifacts" in one] == []


def test_source(inventory: Any, versions: dict[str, Any]) -> None:
    inventory.set("all", kafka_artifacts="mirror.example")
    assert problems(inventory, versions) == [
        f"{SIX}: kafka_artifacts = mirror.example: not a source of artifacts. "
        "Use official, an https:// mirror, file:/// with a directory on each host, or a directory on the control node."
    ]


def test_what_a_folder_cannot_have(inventory: Any, versions: dict[str, Any], tmp_path: Path) -> None:
    """`make artifacts` says what it could not get; that is a refusal too, but of Grafana, which is left out then."""
    missing = [
        {"name": name, "version": "1.9.0", "reason": "it is in no registry"} for name in ("kafka_exporter", "grafana")
    ]
    (tmp_path / "manifest.json").write_text(json.dumps({"artifacts": [], "missing": missing}))
    said = problems(inventory, versions, kafka_artifacts=str(tmp_path))
    assert [one for one in said if "no registry" in one] == [
        f"monitor-1: kafka_exporter_version = 1.9.0: is not in {tmp_path}: it is in no registry. "
        "Add the program to that source, or point kafka_artifacts to a source that has it."
    ]


def test_the_built_in_lag_exporter_needs_no_other(inventory, versions):
    assert problems(inventory, versions, kafka_exporter_implementation="builtin", kafka_exporter_version="9") == []
