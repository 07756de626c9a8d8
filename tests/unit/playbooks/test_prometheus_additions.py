"""An inventory's own rules, jobs and remote write: from its YAML through the role's steps to promtool and a running Prometheus."""

from __future__ import annotations

import grp
import json
import os
import shlex
import textwrap
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible.parsing.vault import VaultLib, VaultSecret

from ansible_collections.kraftops.kafka.plugins.module_utils._base.local_http import get_answer
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.silences import Alertmanager, Wanted
from ansible_collections.kraftops.kafka.plugins.modules.internal import component_info, config_files
from tests.lab.live import wait_for
from tests.unit.playbooks.conftest import ROOT
from tests.unit.playbooks.steps import read_files, read_steps
from tests.unit.plugins.staged import CONFIG, free_address, serve, staged

SECRET = "Zq8vN2xLr7Tk"
TEXT = '{{ $labels.job }} has {{ $value | printf "%.0f" }} [[ lag ]] {{ if gt .Value 0.0 }}ä{{ end }}'
FILE = f"""\
# A comment stays.
groups:
  - name: shop
    rules:
      - alert: FromFile
        expr: rate(up[10m]) < 0
        for: 10m
        annotations:
          summary: '{TEXT}'
"""
EXISTING = "prometheus_install: false\nprometheus_existing_unit: prometheus.service\n"
JOB = "prometheus_scrape_configs: [{job_name: workers, static_configs: [{targets: ['127.0.0.1:1']}], MORE}]\n"


class Host:
    """A folder that stands for the monitoring host, to which the real module writes what the role's step says."""

    def __init__(self, folder: Path, validate: Any, run: Any) -> None:
        self.folder, self.validate, self.run = folder, validate, run
        self.config = folder / "host/etc/prometheus/prometheus.yml"
        self.rules = self.config.parent / "rules"

    def declare(self, variables: str) -> tuple[str, ...]:
        """Write variables of the group monitoring, and return the options of a run with them."""
        indented = textwrap.indent(textwrap.dedent(variables).strip() or "{}", "    ")
        (self.folder / "more.yml").write_text(f"monitoring:\n  vars:\n{indented}\n", encoding="utf-8")
        (self.folder / "password").write_text("words")
        return "--inventory=more.yml", "--vault-password-file=password"

    def check(self, variables: str) -> Any:
        return self.validate(ROOT / "inventories/example", *self.declare(variables))

    def read_steps(self, variables: str) -> list[dict[str, Any]]:
        return list(read_steps(self.validate, self.folder, ["prometheus"], *self.declare(variables)))

    def read_step(self, variables: str) -> dict[str, Any]:
        """Return the step that writes the files, with paths, owners and promtool of this machine."""
        [step] = [step["config_files"] for step in self.read_steps(variables) if "config_files" in step]
        step = json.loads(json.dumps(step).replace('"/etc/', f'"{self.folder}/host/etc/'))
        step["directories"] = [entry for entry in step["directories"] if entry["path"].startswith(str(self.folder))]
        step["files"] = [entry for entry in step["files"] if not entry["path"].endswith(".service")]
        for entry in (*step["directories"], *step["files"]):
            entry.update(owner=str(os.getuid()), group=grp.getgrgid(os.getgid()).gr_name)
            if entry.get("validate"):
                entry["validate"] = f"{staged('prometheus', 'promtool')} {entry['validate'].partition(' ')[2]}"
        return dict(step)

    def plan(self, step: dict[str, Any]) -> str:
        arguments = {"components": {"prometheus": [{"config_files": step}]}, "_ansible_diff": True}
        return "\n".join(self.run(component_info.main, arguments)["components"]["prometheus"]["lines"])

    def write(self, step: dict[str, Any]) -> dict[str, Any]:
        return dict(self.run(config_files.main, step))

    def read_all(self) -> dict[Path, bytes]:
        return {path: path.read_bytes() for path in (self.folder / "host").rglob("*") if path.is_file()}


@pytest.fixture
def host(tmp_path: Path, validate: Any, run_module: Any) -> Host:
    return Host(tmp_path, validate, run_module)


def ask(url: str, path: str) -> Any:
    answer = get_answer(f"{url}/api/v1/{path}")
    assert answer is not None
    return json.loads(answer.text)["data"]


def test_additions_come_work_and_go(host: Host, tmp_path: Path) -> None:
    """One Prometheus evaluates the added rule on the added job, and another one receives the samples."""
    (tmp_path / "shop.rules").write_text(FILE, encoding="utf-8")
    (tmp_path / "receiver.yml").write_text("global: {}\n")
    # Without the collection's targets and Alertmanager, which are on other hosts.
    without = "alertmanager_install: false\nprometheus_time_scale: 0.1\n"
    host.write(plain := host.read_step(without))
    before = host.read_all()
    with serve("prometheus", tmp_path / "receiver.yml", "--web.enable-remote-write-receiver") as receiver:
        step = host.read_step(
            without
            + textwrap.dedent(f"""
            prometheus_alert_rules:
              - {{alert: Inline, expr: 'up{{job="workers"}} == 1', annotations: {{summary: '{TEXT}'}}}}
            prometheus_alert_rules_files: ["{tmp_path}/*.rules", "{tmp_path}/shop.*"]
            prometheus_scrape_configs:
              - {{job_name: workers, static_configs: [{{targets: ["{receiver.removeprefix("http://")}"]}}]}}
            prometheus_remote_write:
              - url: {receiver}/api/v1/write
                basic_auth: {{username: kafka, password: {SECRET}}}
                queue_config: {{batch_send_deadline: 1s}}
            """)
        )
        planned = host.plan(step)
        for line in (f"write {host.rules}/added.yml", f"write {host.rules}/added-shop.yml", 'job_name: "workers"'):
            assert line in planned
        results = [host.write(step), host.write(step)]
        assert [result["changed"] for result in results] == [True, False]
        assert (host.rules / "added-shop.yml").read_text(encoding="utf-8") == FILE
        assert all(path.read_bytes() == text for path, text in before.items() if path != host.config)
        assert [path for path, text in host.read_all().items() if SECRET.encode() in text] == [host.config]
        assert host.config.stat().st_mode & 0o777 == 0o640
        for path in (host.config.parent / "targets").iterdir():
            path.unlink()
        with serve("prometheus", host.config) as url:
            [alert] = wait_for(
                "the alert",
                30,
                lambda: [alert for alert in ask(url, "alerts")["alerts"] if alert["labels"]["alertname"] == "Inline"],
            )
            assert alert["annotations"] == {"summary": "workers has 1 [[ lag ]] ä"}
            [sample] = wait_for("the sample", 30, lambda: ask(receiver, "query?query=up")["result"])
            assert sample["metric"]["job"] == "workers"
    leaving = host.plan(plain)
    assert f"remove {host.rules}/added.yml" in leaving and "-remote_write:" in leaving
    results.append(host.write(plain))
    assert {path: text for path, text in host.read_all().items() if ".data" not in str(path)} == before
    assert SECRET not in planned + leaving + json.dumps(results)


ENCRYPTED = VaultLib().encrypt(TEXT, VaultSecret(b"words")).decode().replace("\n", "\\n")


def test_templates_of_prometheus_stay_text(host: Host) -> None:
    step = host.read_step(f"""
        team: shop
        shared_rules: [{{alert: Shared, expr: up, annotations: {{plain: '{TEXT}'}}}}]
        own_rules:
          - alert: Own
            expr: up > {{{{ 2 * 3 }}}}
            annotations:
              plain: '{TEXT}'
              unsafe: !unsafe '{TEXT}'
              raw: '{{% raw %}}{TEXT}{{% endraw %}}'
              vault: !vault "{ENCRYPTED}"
              mixed: '{{{{ team | upper }}}}: {TEXT}'
              escaped: "{{{{ '{{{{' }}}} $value {{{{ '}}}}' }}}}"
        prometheus_alert_rules: "{{{{ own_rules + shared_rules }}}}"
        """)
    assert "failed" not in host.write(step)
    own, shared = yaml.safe_load((host.rules / "added.yml").read_text())["groups"][0]["rules"]
    same = dict.fromkeys(("plain", "unsafe", "raw", "vault"), TEXT)
    assert own["annotations"] == {**same, "mixed": f"SHOP: {TEXT}", "escaped": "{{ $value }}"}
    assert (own["expr"], shared["annotations"]) == ("up > 6", {"plain": TEXT})


def test_braces_that_may_be_either(host: Host) -> None:
    rules = "prometheus_alert_rules: [{alert: A, expr: up, annotations: {at: MARK'{{ now }}{{ externalURL }}'}}]"
    refused = host.check(rules.replace("MARK", ""))
    assert refused.code != 0 and "write !unsafe before the text" in " ".join(refused.lines)
    assert host.check(rules.replace("MARK", "!unsafe ")).code == 0


def test_validate_names_all_bad_input_at_once(host: Host, tmp_path: Path) -> None:
    files = {
        "a/shop.yml": FILE,
        "b/shop.yaml": FILE,
        "a/ours.yml": "groups: [{name: kafka_replication, rules: [{alert: A}]}]",
        "a/list.yml": "- {alert: A, expr: up}",
        "a/broken.yml": "groups: [\n",
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text, encoding="utf-8")
    outcome = host.check(f"""
        prometheus_alert_rules:
          - {{alert: A, expr: up, for: 5 minutes, label: {{}}}}
          - {{name: group, rules: []}}
          - {{record: b, expr: up}}
          - {{record: b, expr: up}}
        prometheus_alert_rules_files: ["{tmp_path}/[ab]/*", "{tmp_path}/none/*.yml", rules/*.yml]
        prometheus_scrape_configs:
          - {{job_name: node}}
          - {{job_name: twice}}
          - {{job_name: twice, file_sd_configs: [{{files: [targets/own.json]}}]}}
          - {{basic_auth: {{password: {SECRET}}}}}
          - https://kafka:{SECRET}@workers
        prometheus_remote_write: [{{url: "https://kafka:{SECRET}@a"}}, {{url: "https://kafka:{SECRET}@a"}}, {{url: {SECRET}}}]
        prometheus_external_url: https://ops.example.test/prometheus
        prometheus_arguments: [--web.external-url, "https://ops.example.test/p"]
        alertmanager_arguments: [--web.route-prefix=/alerts]
        prometheus_web_external_url: https://ops.example.test/prometheus
        prometheus_content_dir: {ROOT}/templates/rules
        """)
    said = "\n".join(outcome.lines).replace(f"{tmp_path}/", "")
    expected = [
        "monitor-1: prometheus_alert_rules: rule 1 (A) has unknown keys: label.",
        "rule 1 (A) has `for: 5 minutes`, which is not a duration.",
        "rule 2 is a group of rules.",
        "rule 4 (b) is the same as rule 3.",
        "none/*.yml matches no file on the control node.",
        "prometheus_alert_rules_files = rules/*.yml: a relative path.",
        "a/broken.yml is not a rule file: it is not valid YAML (line 2).",
        "a/list.yml is not a rule file: it has no list `groups`.",
        "a/ours.yml: the group kafka_replication has the same name as one of the collection's groups.",
        "a/ours.yml: group kafka_replication: rule 1 (A) has no `expr`.",
        "b/shop.yaml and a/shop.yml would both become added-shop.yml on the host.",
        "b/shop.yaml: the group shop has the same name as a group in a/shop.yml.",
        "prometheus_scrape_configs = node: the name of one of the collection's jobs.",
        "prometheus_scrape_configs = twice: two jobs have this name.",
        "reads targets/own.json, but each run removes other *.json files",
        "job 4 has no `job_name`.",
        "prometheus_scrape_configs = (hidden): not a mapping.",
        "prometheus_remote_write: entry 2 is the same as entry 1.",
        "entry 3 has no `url`",
        "prometheus_arguments = --web.external-url: already set by prometheus_external_url.",
        "alertmanager_arguments = --web.route-prefix=/alerts: moves all endpoints under that path",
        "Did you mean prometheus_external_url?",
        "To keep them and add your own rules, use prometheus_alert_rules_files or prometheus_alert_rules instead.",
    ]
    assert [text for text in expected if text not in said] == [], said
    assert (outcome.code != 0, outcome.connected, SECRET[:6] in outcome.output) == (True, False, False)


@pytest.mark.parametrize(
    ("variables", "said"),
    [
        ("prometheus_alert_rules: [{alert: A, expr: 'sum(up'}]", "unclosed left parenthesis"),
        (EXISTING + "prometheus_alert_rules: [{alert: A, expr: 'sum(up'}]", "kraftops-added.yml"),
        (JOB.replace("MORE", "scrape_timeout: 1h"), "scrape timeout greater than scrape interval"),
        (EXISTING + JOB.replace("MORE", f"basic_auth: {SECRET}"), "cannot unmarshal"),
        (f"prometheus_remote_write: [{{url: 'https://kafka:{SECRET}/x@a'}}]", "not a valid URL"),
        # promtool accepts it, but Prometheus would not start.
        (
            "prometheus_remote_write: [{url: 'https://a', tls_config: {ca_file: /none/ca.pem}}]",
            "refers to /none/ca.pem",
        ),
    ],
)
def test_what_the_host_rejects_changes_no_file(host: Host, variables: str, said: str) -> None:
    step = host.read_step(variables)
    planned, result = host.plan(step), host.write(step)
    assert said in planned and said in result["msg"] and "nothing was written" in result["msg"]
    assert SECRET[:6] not in planned + json.dumps(result)
    assert host.read_all() == {}


def test_an_existing_prometheus(host: Host, tmp_path: Path) -> None:
    (tmp_path / "shop.json").write_text(text := json.dumps(yaml.safe_load(FILE)))
    added = JOB.replace("MORE", "scheme: http") + f"prometheus_alert_rules_files: [{tmp_path}/shop.json]\n"
    remote = f"prometheus_remote_write: [{{url: 'https://kafka:{SECRET}@a'}}]\n"
    host.rules.mkdir(parents=True)
    (host.rules / "added-theirs.yml").write_text(FILE, encoding="utf-8")
    host.write(host.read_step(EXISTING + added + remote))
    scrape = host.config.parent / "targets/kraftops-scrape.yml"
    assert yaml.safe_load(scrape.read_text())["scrape_configs"][-1]["job_name"] == "workers"
    assert (scrape.stat().st_mode & 0o777, (host.rules / "kraftops-added-shop.yml").read_text()) == (0o644, text)
    assert host.write(host.read_step(EXISTING))["removed_files"] == [f"{host.rules}/kraftops-added-shop.yml"]
    lines = " ".join(host.check(f"{EXISTING}{remote}prometheus_existing_user: ops").lines)
    assert "prometheus_remote_write: has no effect with prometheus_install: false" in lines
    assert "prometheus_existing_password: missing, but prometheus_existing_user is set" in lines


def test_secrets_for_an_existing_prometheus(host: Host) -> None:
    login = f"prometheus_existing_user: ops\nprometheus_existing_password: {SECRET}\n"
    job = JOB.replace("MORE", f"authorization: {{credentials: {SECRET}}}")
    group, files, reload = host.read_steps(EXISTING + login + job)
    assert group["group_info"] == {"name": "prometheus"}
    [private] = [file for file in files["config_files"]["files"] if SECRET in file["content"]]
    assert (private["group"], private["mode"]) == ("prometheus", "0640")
    assert (reload["prometheus_reload"]["user"], reload["prometheus_reload"]["password"]) == ("ops", SECRET)
    assert private["path"] in reload["prometheus_reload"]["paths"]
    missing = host.read_steps(EXISTING + job + "__prometheus_group: {exists: false}")
    assert "name files instead of the secrets" in missing[1]["fail"]["msg"]
    # The way out needs no group.
    way_out = host.read_steps(EXISTING + JOB.replace("MORE", "authorization: {credentials_file: /etc/token}"))
    assert [next(iter(step)) for step in way_out] == ["config_files", "prometheus_reload"]


@pytest.mark.parametrize(
    "variables",
    [
        "prometheus_external_url: URL/prometheus/\nalertmanager_external_url: URL/alertmanager",
        "prometheus_arguments: [--web.external-url=URL/prometheus]\nalertmanager_external_url: URL/alertmanager\n"
        "alertmanager_arguments: [--web.route-prefix=/]",
    ],
)
def test_programs_below_a_path_answer_their_own_clients(host: Host, tmp_path: Path, variables: str) -> None:
    outside = f"http://{free_address()}"
    grafana = "\ngrafana_root_url: '%(protocol)s://%(domain)s/grafana/'\ngrafana_settings: {server: {domain: ops.test}}"
    options = host.declare(variables.replace("URL", outside) + grafana)
    files = read_files(host.validate, tmp_path, ["prometheus", "alertmanager"], *options)
    assert "dashboard: http://ops.test/grafana/d/" in files["/etc/prometheus/rules/replication.yml"]

    def list_options(program: str) -> list[str]:
        words = shlex.split(files[f"/etc/systemd/system/{program}.service"].replace("\\\n", " "), comments=True)
        return [word for word in words if word.startswith(("--web.external-url", "--web.route-prefix"))]

    (tmp_path / "alertmanager.yml").write_text(CONFIG)
    (tmp_path / "rule.yml").write_text("groups: [{name: a, interval: 1s, rules: [{alert: A, expr: vector(1)}]}]")
    with serve("alertmanager", tmp_path / "alertmanager.yml", *list_options("alertmanager")) as alertmanager:
        receivers = [{"static_configs": [{"targets": [alertmanager.removeprefix("http://")]}]}]
        config = {"rule_files": ["rule.yml"], "alerting": {"alertmanagers": receivers}}
        (tmp_path / "prometheus.yml").write_text(json.dumps(config))
        with serve("prometheus", tmp_path / "prometheus.yml", *list_options("prometheus")) as prometheus:
            answers = [
                get_answer(url + path) for url in (prometheus, alertmanager) for path in ("/-/ready", "/metrics")
            ]
            assert [answer and answer.status for answer in answers] == [200] * 4
            assert Alertmanager([alertmanager]).put(Wanted(("B",), {"instance": "b"}, "test"), "why", 60, None)
            read = f"{alertmanager}/api/v2/alerts"
            [alert] = wait_for("the alert", 60, lambda: (answer := get_answer(read)) and json.loads(answer.text))
            assert alert["generatorURL"].startswith(f"{outside}/prometheus/")
