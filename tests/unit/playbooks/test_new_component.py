"""An exporter is a role, a row and an entry in the catalogue. In a copy of the collection, everything else follows from these three."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.unit.playbooks.conftest import ROOT, Outcome

ROW = """    Component(
        "disk_exporter",
        (KAFKA,),
        ports=("disk_exporter_port",),
        job="disk",
        switch="disk_exporter_install",
        tags=("exporters",),
        fixed_options={"listen": "disk_exporter_port"},
    ),
"""
# It has a digest for only one architecture.
ENTRY = f"""
  disk_exporter:
    address: https://downloads.example.com/
    file: disk_exporter-{{version}}-{{arch}}.tar.gz
    kind: tar
    key_files: [disk_exporter]
    versions:
      "1.0.0": {{digests: {{amd64: "sha256:{"0" * 64}"}}}}
"""
DEFAULTS = {
    "disk_exporter_install": True,
    "disk_exporter_version": "1.0.0",
    "disk_exporter_port": 9633,
    "disk_exporter_bind_address": "0.0.0.0",
    "disk_exporter_arguments": [],
}
OPTIONS = {
    name: {"type": type(value).__name__, "default": value, "description": "A setting."}
    for name, value in DEFAULTS.items()
}
ROLE = {
    "defaults/main.yml": DEFAULTS,
    "meta/argument_specs.yml": {
        "argument_specs": {"main": {"short_description": "Disks", "description": ["Internal."], "options": OPTIONS}}
    },
    "steps.yml": [
        {
            "name": "Install",
            "artifact_install": {"component": "disk_exporter", "version": "{{ disk_exporter_version }}"},
        }
    ],
}
PLAY = """
- import_playbook: kraftops.kafka.validate
- hosts: broker-1
  gather_facts: false
  tasks:
    - kraftops.kafka.json_document:
        path: derived.json
        content:
          exporters: "{{ 'kafka' | kraftops.kafka.tagged_components(['exporters']) }}"
          targets: "{{ (kafka_model | kraftops.kafka.scrape_targets).jobs.disk }}"
          doctor: "{{ kafka_model | kraftops.kafka.doctor_questions('broker-1') }}"
          model: "{{ kafka_model }}"
      delegate_to: localhost
"""
# No filter returns these without a host's answer.
DECIDE = """
import json
from ansible_collections.kraftops.kafka.plugins.module_utils._firewall.openings import find_openings
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.system import check_noexec

model = from_plain(json.load(open("derived.json"))["model"])
report = {"roles": ["disk_exporter"], "hardening": {"noexec": {"/opt": "/opt"}}}
print(json.dumps({
    "openings": {item.port: item.sources for item in find_openings(model, "broker-1")},
    "noexec": [problem.why for problem in check_noexec("broker-1", report, model.services["broker-1"])[0]],
    "missing": model.missing_programs["broker-1"],
    "monitor": model.monitoring_nodes["monitor-1"].address,
}))
"""


@pytest.fixture
def collection(tmp_path: Path, environment: dict[str, str]) -> Path:
    """Return a copy of the collection with one more exporter; playbooks run in that copy."""
    root = tmp_path / "ansible_collections/kraftops/kafka"
    for name in ("meta", "packaging", "playbooks", "plugins", "roles", "templates", "tools"):
        shutil.copytree(ROOT / name, root / name)
    for name, content in ROLE.items():
        (root / "roles/disk_exporter" / name).parent.mkdir(parents=True, exist_ok=True)
        (root / "roles/disk_exporter" / name).write_text(yaml.safe_dump(content))
    table, following = root / "plugins/module_utils/_inventory/components.py", '    Component("kafka_tls"'
    table.write_text(table.read_text().replace(following, ROW + following))
    catalogue = root / "packaging/catalogue.yml"
    catalogue.write_text(catalogue.read_text().replace("\ncomponents:", f"\ncomponents:{ENTRY}"))
    environment["ANSIBLE_COLLECTIONS_PATH"] = str(tmp_path)
    return root


def run_python(tmp_path: Path, folder: Path, *arguments: str) -> str:
    variables = {**os.environ, "PYTHONPATH": str(tmp_path)}
    done = subprocess.run(
        [sys.executable, *arguments], cwd=folder, env=variables, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stderr
    return done.stdout


def test_its_variables_are_checked(collection: Path, validate: Callable[..., Outcome]) -> None:
    wrong = {
        "disk_exporter_version": ("9.9.9", "9.9.9: unknown version. Known: 1.0.0"),
        "disk_exporter_bind_address": ("not an address!", "not an address!: "),
        "disk_exporter_port": (9100, "9100: already used by node_exporter_port"),
        "disk_exporter_arguments": (["--listen=:1"], "--listen=:1: already set by the collection"),
    }
    given = {name: value for name, (value, _said) in wrong.items()} | {"disk_exporter_colour": "red"}
    playbook = str(collection / "playbooks/validate.yml")
    done = validate(ROOT / "inventories/example", "-e", json.dumps(given), playbook=playbook)
    assert (done.code, done.lines[0]) == (2, f"{len(wrong)} problems:"), done.output
    for name, (_value, said) in wrong.items():
        assert f"{name} = {said}" in str(done.lines)
    assert "disk_exporter_colour: this variable is not used" in str(done.lines)


@pytest.mark.usefixtures("collection")
def test_a_run_sets_it_up_checks_opens_scrapes_and_examines_it(
    validate: Callable[..., Outcome], tmp_path: Path
) -> None:
    (tmp_path / "play.yml").write_text(PLAY)
    done = validate(ROOT / "inventories/example", playbook=str(tmp_path / "play.yml"))
    assert done.code == 0, done.output
    found: dict[str, Any] = json.loads((tmp_path / "derived.json").read_text())
    found |= json.loads(run_python(tmp_path, tmp_path, "-c", DECIDE))
    assert "disk_exporter" in found["exporters"]
    assert [target["targets"][0].rpartition(":")[2] for target in found["targets"]] == ["9633"] * 6
    assert found["openings"]["9633"] == [found["monitor"]]
    assert ("disk_exporter" in found["doctor"]["units"], found["doctor"]["metrics"]["disk_exporter"]) == (True, 9633)
    assert [why.partition(",")[0] for why in found["noexec"]] == ["/opt is mounted noexec"]
    assert [problem["variable"] for problem in found["missing"]["arm64"]] == ["disk_exporter_version"]
    assert "amd64" not in found["missing"]


def test_the_generated_pages_list_it(collection: Path, tmp_path: Path) -> None:
    (collection / "docs").mkdir()
    run_python(tmp_path, collection, "-m", "tools.generate.role_docs")
    reference = (collection / "docs/reference.md").read_text()
    assert "| 9633 | TCP | `disk_exporter_port` | `kafka` | monitoring hosts |" in reference
    assert "| `disk_exporter_version` | str | `1.0.0` |" in reference
    assert "`disk_exporter`" in (collection / "roles/README.md").read_text().partition("## Internal roles")[2]
    assert "\nInternal." in (collection / "roles/disk_exporter/README.md").read_text()
