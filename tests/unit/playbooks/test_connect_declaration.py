"""The lookup connect_declaration in a real run, where Ansible could take a text for a template or for data."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.plugin_utils._authority import create_authority, read_authority

INVENTORY = """
all: {vars: {kafka_cluster_name: orders}}
kafka:
  children: {kafka_controllers: {hosts: {node-1: {}}}, kafka_brokers: {hosts: {node-1: {}}}}
  vars:
    kafka_node_id: 1
    kafka_quorum_sizes: [1]
    kafka_replication_factor: 1
    kafka_min_insync_replicas: 1
    kafka_users: {cdc: {password: !unsafe "Zq81-xx{{1+1}}Tr0"}}
kafka_connect:
  hosts: {worker-1: {}}
  vars:
    kafka_connect_password: Zq81-xxTr0vW
    vault_db: !unsafe "a{{ 1 + 1 }}{#b#}"
    connectors:
      db:
        user: cdc
        config: {connector.class: Source, file.name: !unsafe "{{topic}}"}
        secrets: {password: "{{ vault_db }}", key: '{"a":1}'}
"""
PLAYBOOK = """
- hosts: worker-1
  gather_facts: false
  vars:
    declared: "{{ lookup('kraftops.kafka.connect_declaration', 'orders') }}"
  tasks:
    - set_fact: {checked: "{{ groups | kraftops.kafka.inventory_check(hostvars) }}"}
    - set_fact: {__kafka_model: "{{ checked.model }}"}
    - debug: {msg: {problems: "{{ checked.problems }}", declared: "{{ declared }}"}}
"""


@pytest.mark.parametrize("authorities", [0, 2], ids=["before the first run", "while the CA is replaced"])
def test_texts_and_trust(tmp_path: Path, environment: dict[str, str], authorities: int) -> None:
    trust, folder = "", tmp_path / ".kafka_tls/orders"
    for number in range(authorities):
        create_authority(f"{folder}{number}", "orders", 30)
        trust += read_authority(f"{folder}{number}")
        folder.mkdir(exist_ok=True)
        (folder / "ca.crt").write_text(f"A comment\n{trust}")
    (tmp_path / "hosts.yml").write_text(INVENTORY)
    (tmp_path / "play.yml").write_text(PLAYBOOK)
    # The broker sees this variable too, but cannot resolve it.
    extra = json.dumps({"kafka_connectors": "{{ connectors }}"})
    command = [sys.executable, "-m", "ansible", "playbook", "-i", "hosts.yml", "play.yml", "-e", extra]
    run = subprocess.run(command, cwd=tmp_path, env=environment, input="", capture_output=True, text=True, check=False)
    assert run.returncode == 0, run.stdout + run.stderr

    shown = json.JSONDecoder().raw_decode(run.stdout.partition(" => ")[2])[0]["msg"]
    declared = shown["declared"]
    assert shown["problems"] == []
    assert declared["connectors"][0]["config"]["file.name"] == "{{topic}}"
    assert declared["passwords"]["cdc"] == "Zq81-xx{{1+1}}Tr0"
    assert {"a{{ 1 + 1 }}{#b#}", '{"a":1}'} < set(declared["files"].values())
    assert declared["files"][declared["login"]["ssl.truststore.location"]] == trust
