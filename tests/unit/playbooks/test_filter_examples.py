"""The examples of the filters quorum and placement, word for word. test_validate.py runs the one that imports `validate`."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.kraftops.kafka.plugins.filter import placement, quorum

ROOT = Path(__file__).resolve().parents[3]
PLAY_AND_REFUSAL = re.compile(r"```yaml\n([^`]+)```\n[^`]+```text\n([^`]+)```")
TWO_CONTROLLERS = """
kafka:
  vars: {kafka_cluster_name: orders}
  children:
    kafka_controllers:
      hosts: {controller-1: {kafka_node_id: 1}, controller-2: {kafka_node_id: 2}}
"""
# For each example of the page, the edit that follows the advice of its refusal.
CORRECTIONS = [(", kafka-4", ""), ("b4: b", "b4: c"), ("2}}", "2}, controller-3: {kafka_node_id: 3}}")]


def test_examples_fail_as_printed_and_pass_once_corrected(validate: Any, tmp_path: Path) -> None:
    def run(play: str, hosts: str) -> Any:
        (tmp_path / "own.yml").write_text(play)
        (tmp_path / "hosts.yml").write_text(hosts)
        return validate(tmp_path / "hosts.yml" if "hostvars" in play else None, playbook=str(tmp_path / "own.yml"))

    examples = PLAY_AND_REFUSAL.findall((ROOT / "docs/kraft.md").read_text(encoding="utf-8"))
    for (play, refusal), correction in zip(examples, CORRECTIONS, strict=True):
        refused = run(play, TWO_CONTROLLERS)
        assert refused.code == 2, refused.output
        assert " ".join(refusal.split()) in " ".join(refused.output.split())
        corrected = run(play.replace(*correction), TWO_CONTROLLERS.replace(*correction))
        assert corrected.code == 0, corrected.output


def test_examples_of_ansible_doc_pass(validate: Any, tmp_path: Path) -> None:
    own = {"hosts": "broker-1", "gather_facts": False, "tasks": yaml.safe_load(quorum.EXAMPLES + placement.EXAMPLES)}
    (tmp_path / "own.yml").write_text(json.dumps([{"import_playbook": "kraftops.kafka.validate"}, own]))
    done = validate(ROOT / "inventories/five_controllers", playbook=str(tmp_path / "own.yml"))
    assert done.code == 0, done.output
    assert "DEPRECATION" not in done.output
