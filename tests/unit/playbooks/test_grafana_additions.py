"""Dashboards, data sources and logins of the inventory, through validate and through the real steps of the role grafana."""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible.parsing.vault import VaultLib, VaultSecret

from tests.unit.playbooks.conftest import ROOT, Outcome
from tests.unit.playbooks.steps import read_files, read_steps

Validate = Callable[..., Outcome]
EXAMPLE = ROOT / "inventories/example"
PASSWORD = "hun$ter-7f3a"
LOKI = {"name": "Loki", "type": "loki", "url": "http://loki:3100", "secureJsonData": {"httpHeaderValue1": PASSWORD}}
SHARED = {
    "__inputs": [{"name": "DS_PROMETHEUS", "type": "datasource", "pluginId": "prometheus"}],
    "title": "Lag",
    "uid": "lag",
    "panels": [{"datasource": "${DS_PROMETHEUS}", "targets": [{"legendFormat": "{{instance}} {{ 1 + 1 }} {% if %}"}]}],
}
APPLY = """
- ansible.builtin.import_playbook: kraftops.kafka.validate
- hosts: monitoring
  gather_facts: false
  become: false
  tasks:
    - kraftops.kafka.component_info: {roles: [grafana]}
      register: plan
    - ansible.builtin.debug: {var: plan.components.grafana.lines}
    - kraftops.kafka.component: {role: grafana}
"""
# The example's Grafana cannot be installed here, so the steps are told that it is.
RUNNING = {"__grafana_runs": True, "grafana_admin_password": "not-a-real-one"}


def write_board(path: Path, **more: Any) -> str:
    path.parent.mkdir(exist_ok=True)
    path.write_text(json.dumps({**SHARED, **more}))
    return str(path)


def give(folder: Path, **variables: Any) -> tuple[str, str]:
    (folder / "given.json").write_text(json.dumps(variables))
    return "-e", f"@{folder / 'given.json'}"


@pytest.mark.skipif(os.geteuid() != 0, reason="the files belong to root")
def test_additions_come_and_go_and_show_no_password(validate: Validate, tmp_path: Path) -> None:
    host = tmp_path / "host"
    local = {"ansible_connection": "local", "ansible_become": False, "ansible_python_interpreter": sys.executable}
    # Only for the role, because validate refuses a temporary folder.
    folders = {"grafana_provisioning_dir": f"{host}/provisioning", "grafana_dashboards_dir": f"{host}/dashboards"}
    plays = yaml.safe_load(APPLY)
    plays[1]["tasks"] = [{"block": plays[1]["tasks"], "vars": folders}]
    (tmp_path / "apply.yml").write_text(json.dumps(plays))

    def run(**variables: Any) -> str:
        given = give(tmp_path, grafana_install=False, **local, **variables)
        outcome = validate(EXAMPLE, *given, "--diff", "-vvv", playbook=str(tmp_path / "apply.yml"))
        assert outcome.code == 0, outcome.output[-3000:]
        assert "ter-7f3a" not in outcome.output
        return outcome.output

    run()
    before = {path: path.read_bytes() for path in host.rglob("*.*")}
    write_board(tmp_path / "own" / "lag.json")
    added = {
        "grafana_dashboard_files": [f"{tmp_path}/own/*.json", f"{tmp_path}/**/own/lag.json"],
        "grafana_datasources": [LOKI],
        "grafana_prometheus_user": "reader",
        "grafana_prometheus_password": PASSWORD,
    }
    output = run(**added)
    assert f"write {host}/dashboards/lag.json" in output
    assert f"write {host}/provisioning/datasources/kraftops-loki-" in output
    (panel,) = json.loads((host / "dashboards/lag.json").read_text())["panels"]
    assert panel == {**SHARED["panels"][0], "datasource": "kraftops-prometheus"}
    secret = [path for path in host.rglob("*.*") if "hun$$ter-7f3a" in path.read_text()]
    assert [path.stat().st_mode & 0o777 for path in secret] == [0o640, 0o640]
    assert not (host / "provisioning/datasources/kafka.yml").exists()
    assert "changed=1" not in run(**added)
    assert f"remove {host}/provisioning/datasources/kraftops-loki-" in run()
    assert {path: path.read_bytes() for path in host.rglob("*.*")} == before


def test_all_bad_input_is_named_at_once_and_can_be_corrected(validate: Validate, tmp_path: Path) -> None:
    own = tmp_path / "own"
    write_board(own / "a.json", uid="kafka-overview")
    write_board(own / "b.json", title="Kafka hosts")
    write_board(own / "kafka-logs.json", uid="c", title="C")
    write_board(own / "d.json", uid="d", title="D", __inputs=[{**SHARED["__inputs"][0], "pluginId": "tempo"}])
    (own / "e.json").write_text("<html>")
    (own / "f.json").write_bytes("{}".encode("utf-16"))
    variables = {
        "grafana_dashboard_files": [f"{own}/*.json", f"{own}/*.jsno", str(own), "own/*.json"],
        "grafana_datasources": [{**LOKI, "name": "Kafka Prometheus"}],
        "grafana_prometheus_password": PASSWORD,
    }
    outcome = validate(EXAMPLE, *give(tmp_path, **variables))
    expected = [
        f"grafana_dashboard_files[{own}/a.json]: its uid kafka-overview is already used by a dashboard of the collection",
        "b.json]: its title Kafka hosts is already used by a dashboard of the collection",
        "kafka-logs.json]: its file name kafka-logs.json is already used by a dashboard of the collection",
        "d.json]: its input DS_PROMETHEUS needs a data source of type tempo. Add one to grafana_datasources",
        "e.json]: not a dashboard, because it is not JSON",
        "f.json]: not a dashboard, because it is not UTF-8",
        "*.jsno]: matches no file on the control node",
        "own]: matches no file on the control node. Append /*.json to the path",
        "[own/*.json]: a relative path",
        "monitor-1: grafana_datasources[Kafka Prometheus]: the collection's data source has name: Kafka Prometheus too",
        "grafana_prometheus_user: missing, but grafana_prometheus_password is set",
    ]
    assert [text for text in expected if text not in " ".join(outcome.lines)] == [], outcome.output
    assert (outcome.code, outcome.lines[0], outcome.connected) == (2, f"{len(expected)} problems:", False)
    assert "ter-7f3a" not in outcome.output
    corrected = {"grafana_dashboard_files": [f"{own}/d.json"], "grafana_datasources": [{"name": "T", "type": "tempo"}]}
    assert validate(EXAMPLE, *give(tmp_path, **corrected)).code == 0


@pytest.mark.parametrize("entries", [{"name": "Loki", "url": PASSWORD}, [PASSWORD], [{**LOKI, "url": [PASSWORD]}]])
def test_a_refused_data_source_shows_no_password(validate: Validate, tmp_path: Path, entries: Any) -> None:
    outcome = validate(EXAMPLE, *give(tmp_path, grafana_datasources=entries))
    assert (outcome.code, outcome.lines[0], "ter-7f3a" in outcome.output) == (2, "1 problem:", False)


def test_a_dollar_that_was_meant_for_grafana_gets_a_warning(validate: Validate, tmp_path: Path) -> None:
    outcome = validate(EXAMPLE, *give(tmp_path, grafana_datasources=[{**LOKI, "password": "$__file{/run/key}"}]))
    assert outcome.code == 0
    assert "grafana_datasources[Loki]: every $ reaches Grafana as a literal character" in " ".join(outcome.lines)


@pytest.mark.parametrize(("name", "is_source"), [("lag.json", True), ("kafka-overview.json", False)])
def test_the_folder_of_the_other_collection(validate: Validate, tmp_path: Path, name: str, is_source: bool) -> None:
    """With our own dashboards in it, the control node is the monitoring host."""
    write_board(tmp_path / "own" / name)
    lines = validate(EXAMPLE, *give(tmp_path, grafana_dashboards_dir=str(tmp_path / "own"))).lines
    assert (
        "Remove grafana_dashboards_dir, and list your dashboards in grafana_dashboard_files" in " ".join(lines)
    ) == is_source


def test_a_replacing_folder_keeps_the_runbooks_and_gets_a_warning(validate: Validate, tmp_path: Path) -> None:
    write_board(tmp_path / "own" / "lag.json")
    given = give(tmp_path, grafana_content_dir=str(tmp_path / "own"), **RUNNING)
    said = " ".join(validate(EXAMPLE, *given).lines)
    assert (
        "replace all of the collection's dashboards, except for the runbooks. To add them instead, set grafana_dashboard_files"
        in said
    )
    files = read_files(validate, tmp_path, ["grafana"], *given)
    assert [Path(path).name for path in files if path.endswith(".json")] == ["kafka-runbooks.json", "lag.json"]
    assert "DS_PROMETHEUS" not in files["/etc/grafana/dashboards/kafka/lag.json"]
    assert "default_home_dashboard_path" not in files["/etc/grafana/grafana.ini"]


def test_a_dashboard_in_a_vault(validate: Validate, tmp_path: Path) -> None:
    (tmp_path / "key").write_text("key")
    (tmp_path / "lag.json").write_bytes(VaultLib([("default", VaultSecret(b"key"))]).encrypt(json.dumps(SHARED)))
    given = give(tmp_path, grafana_install=False, grafana_dashboard_files=[f"{tmp_path}/lag.json"])
    files = read_files(validate, tmp_path, ["grafana"], *given, f"--vault-password-file={tmp_path}/key")
    assert (
        json.loads(files["/etc/grafana/dashboards/kafka/lag.json"])["panels"][0]["datasource"] == "kraftops-prometheus"
    )


@pytest.mark.parametrize(
    ("own", "login"), [({}, ("existing", "a$$b")), ({"user": "own", "password": "[1,2]"}, ("own", "[1,2]"))]
)
def test_the_login_at_prometheus(validate: Validate, tmp_path: Path, own: dict[str, str], login: Any) -> None:
    existing = {
        "prometheus_install": False,
        "prometheus_existing_user": "existing",
        "prometheus_existing_password": "a$b",
    }
    given = give(tmp_path, **existing, **RUNNING, **{f"grafana_prometheus_{key}": value for key, value in own.items()})
    files = read_files(validate, tmp_path, ["grafana"], *given)
    source = yaml.safe_load(files["/etc/grafana/provisioning/datasources/kafka-login.yml"])["datasources"][0]
    assert (source["basicAuth"], source["basicAuthUser"], source["secureJsonData"]["basicAuthPassword"]) == (
        True,
        *login,
    )


def test_single_sign_on_under_a_path(validate: Validate, tmp_path: Path) -> None:
    settings = {"server": {"serve_from_sub_path": True}, "auth.basic": {"enabled": False}}
    given = give(tmp_path, grafana_root_url="https://ops.example.com/grafana/", grafana_settings=settings, **RUNNING)
    said = " ".join(validate(EXAMPLE, *given).lines)
    assert (
        "with auth.basic.enabled: false, runs cannot check the administrator's password, or whether Grafana can query"
        in said
    )
    steps = {kind: step[kind] for step in read_steps(validate, tmp_path, ["grafana"], *given) for kind in step}
    assert "grafana_data_source_info" not in steps
    assert steps["grafana_password"]["record"] == "/etc/grafana/admin_password.applied"
    assert steps["grafana_password"]["record"] not in steps["config_files"]["absent_globs"]
    assert steps["systemd_units"]["units"][0]["ready_url"] == "http://127.0.0.1:3000/grafana/api/health"
    files = {Path(file["path"]).name: file["content"] for file in steps["config_files"]["files"]}
    assert "](/grafana/d/kafka-runbooks?viewPanel=" in files["kafka-runbooks.json"]
    assert "default_home_dashboard_path = /etc/grafana/dashboards/kafka/kafka-overview.json" in files["grafana.ini"]
