"""Text with braces stays text, in each way in which Ansible lets people say so; a template that cannot be resolved is refused."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml
from ansible.parsing.vault import VaultLib, VaultSecret

from tests.unit.playbooks.conftest import ROOT, Outcome

TEXT = "Zq8{{vN2}}xLr7Tk🚀"
ENCRYPTED = VaultLib().encrypt(TEXT, VaultSecret(b"words")).decode().replace("\n", "\\n")
WAYS = {"unsafe": f'!unsafe "{TEXT}"', "raw": f'"{{% raw %}}{TEXT}{{% endraw %}}"', "vault": f'!vault "{ENCRYPTED}"'}
VARIABLES = """
kafka_users: {shop: {password: PASSWORD}}
alertmanager_receivers: [{name: team, slack_configs: [{api_url: "https://chat.example.test/x", title: VALUE}]}]
prometheus_external_labels: {team: VALUE}
"""
SHOW = """
- ansible.builtin.import_playbook: kraftops.kafka.validate
- hosts: monitoring
  gather_facts: false
  tasks:
    - ansible.builtin.import_role: {name: kraftops.kafka.alertmanager, tasks_from: variables.yml}
    - ansible.builtin.import_role: {name: kraftops.kafka.prometheus, tasks_from: variables.yml}
    - kraftops.kafka.json_document:
        path: "{{ playbook_dir }}/files.json"
        content: {texts: ["{{ __alertmanager_files[0].content }}", "{{ __prometheus_files[0].content }}"]}
      vars: {role_path: ROLES/prometheus}
"""


@pytest.mark.parametrize("way", WAYS)
def test_braces_stay_text(validate: Callable[..., Outcome], tmp_path: Path, way: str) -> None:
    password = WAYS["unsafe" if way == "vault" else way].replace("🚀", "")
    (tmp_path / "variables.yml").write_text(VARIABLES.replace("VALUE", WAYS[way]).replace("PASSWORD", password))
    (tmp_path / "show.yml").write_text(SHOW.replace("ROLES", str(ROOT / "roles")))
    (tmp_path / "password").write_text("words")
    options = ("-e", "@variables.yml", "--vault-password-file=password")
    outcome = validate(ROOT / "inventories/example", *options, playbook=str(tmp_path / "show.yml"))
    assert outcome.code == 0, outcome.output
    alertmanager, prometheus = map(yaml.safe_load, json.loads((tmp_path / "files.json").read_text())["texts"])
    assert [
        receiver["slack_configs"][0]["title"] for receiver in alertmanager["receivers"] if receiver["name"] == "team"
    ] == [TEXT]
    assert prometheus["global"]["external_labels"] == {"team": TEXT}


def test_a_template_that_cannot_be_resolved(validate: Callable[..., Outcome], tmp_path: Path) -> None:
    (tmp_path / "variables.yml").write_text('kafka_users: {shop: {password: "{{ vault_shop_password }}"}}')
    outcome = validate(ROOT / "inventories/example", "-e", "@variables.yml")
    assert outcome.code != 0
    assert "kafka_users: refers to " in outcome.output
