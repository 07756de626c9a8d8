"""Text with braces stays text, in each way in which Ansible lets people say so; a template that cannot be resolved is refused."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest
import yaml
from ansible.parsing.vault import VaultLib, VaultSecret

from tests.unit.playbooks.conftest import ROOT, Outcome
from tests.unit.playbooks.steps import read_files

TEXT = "Zq8{{vN2}}xLr7Tk🚀"
ENCRYPTED = VaultLib().encrypt(TEXT, VaultSecret(b"words")).decode().replace("\n", "\\n")
WAYS = {"unsafe": f'!unsafe "{TEXT}"', "raw": f'"{{% raw %}}{TEXT}{{% endraw %}}"', "vault": f'!vault "{ENCRYPTED}"'}
VARIABLES = """
kafka_users: {shop: {password: PASSWORD}}
alertmanager_receivers: [{name: team, slack_configs: [{api_url: "https://chat.example.test/x", title: VALUE}]}]
prometheus_external_labels: {team: VALUE}
"""


@pytest.mark.parametrize("way", WAYS)
def test_braces_stay_text(validate: Callable[..., Outcome], tmp_path: Path, way: str) -> None:
    password = WAYS["unsafe" if way == "vault" else way].replace("🚀", "")
    (tmp_path / "variables.yml").write_text(VARIABLES.replace("VALUE", WAYS[way]).replace("PASSWORD", password))
    (tmp_path / "password").write_text("words")
    options = ("-e", "@variables.yml", "--vault-password-file=password")
    files = read_files(validate, tmp_path, ["alertmanager", "prometheus"], *options)
    alertmanager, prometheus = (
        yaml.safe_load(files[f"/etc/{name}/{name}.yml"]) for name in ("alertmanager", "prometheus")
    )
    assert [
        receiver["slack_configs"][0]["title"] for receiver in alertmanager["receivers"] if receiver["name"] == "team"
    ] == [TEXT]
    assert prometheus["global"]["external_labels"] == {"team": TEXT}


def test_a_template_that_cannot_be_resolved(validate: Callable[..., Outcome], tmp_path: Path) -> None:
    (tmp_path / "variables.yml").write_text('kafka_users: {shop: {password: "{{ vault_shop_password }}"}}')
    outcome = validate(ROOT / "inventories/example", "-e", "@variables.yml")
    assert outcome.code != 0
    assert "kafka_users: refers to " in outcome.output
