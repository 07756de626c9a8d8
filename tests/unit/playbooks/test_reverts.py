"""Settings are taken out of the inventory. The steps come from real runs, and real modules carry them out in a folder."""

from __future__ import annotations

import copy
import json
import re
from pathlib import Path

import pytest
from ansible.module_utils.basic import AnsibleModule

from ansible_collections.kraftops.kafka.plugins.module_utils._steps import systemd_units as unit_step
from ansible_collections.kraftops.kafka.plugins.modules.internal import component_info, config_files, systemd_units
from tests.lab.answers import Record
from tests.unit.playbooks.steps import read_steps
from tests.unit.plugins.programs import answer_programs

SECRET = "Zq8vN2xLr7Tk"
SERVERS = ["node_exporter", "prometheus", "alertmanager", "grafana"]
# The example's Grafana cannot be installed here, so these variables make the steps assume that it is.
GRAFANA = {"__grafana_runs": True, "grafana_admin_password": "not-a-real-one"}


class Host:
    """A folder that stands for the root of a host. Its systemd knows the units that have a file."""

    def __init__(self, root, run_module, monkeypatch):
        self.root, self.run, self.warnings = root, run_module, []
        self.units = root / "etc/systemd/system"
        monkeypatch.setattr(AnsibleModule, "warn", lambda _module, text: self.warnings.append(text))
        monkeypatch.setattr(unit_step, "FOLDER", str(self.units))
        answer_programs(monkeypatch, self.answer)

    def answer(self, command):
        listed = self.units.glob(command[-1]) if "list-units" in command else ()
        return 0, "\n".join(path.name for path in listed), ""

    def write(self, path, text):
        file = Path(f"{self.root}{path}")
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)

    def apply(self, steps):
        """Write the files of the steps, and let the modules remove what is obsolete."""
        for step in steps:
            if given := step.get("config_files"):
                globs = [f"{self.root}{pattern}" for pattern in given.get("absent_globs", [])]
                assert not self.run(config_files.main, {"absent_globs": globs}).get("failed")
                for file in given.get("files", []):
                    self.write(file["path"], file["content"])
            if (given := step.get("systemd_units")) and not given["units"]:
                assert not self.run(systemd_units.main, given).get("failed")

    def compare(self, steps):
        """Return the warnings about leftovers."""
        self.warnings.clear()
        moved = copy.deepcopy([step for step in steps if "leftovers" in step])
        for step in moved:
            given = step["leftovers"]
            given["glob"] = f"{self.root}{given['glob']}"
            if "pattern" not in given:
                given["declared"] = [f"{self.root}{path}" for path in given.get("declared", [])]
        assert not self.run(component_info.main, {"components": {"all": moved}})["components"]["all"]["changed"]
        return [text.replace(str(self.root), "") for text in self.warnings]

    def find_secret(self):
        files = (path for path in self.root.rglob("*") if path.is_file() and SECRET in path.read_text())
        return sorted(f"/{path.relative_to(self.root)}" for path in files)


@pytest.fixture
def host(tmp_path, run_module, monkeypatch):
    return Host(tmp_path / "host", run_module, monkeypatch)


@pytest.fixture
def render(validate, tmp_path):
    def read(roles, *options, **variables):
        return read_steps(validate, tmp_path, roles, *options, "-e", json.dumps({**GRAFANA, **variables}))

    return read


def test_the_monitoring_servers_lose_their_secrets_and_name_their_old_data(host, render):
    declared = render(
        SERVERS,
        **{f"{name}_data_dir": f"/srv/{name}" for name in SERVERS[1:]},
        alertmanager_receivers=[{"name": "chat", "webhook_configs": [{"url": f"http://chat.example.com/{SECRET}"}]}],
        grafana_settings={"security": {"secret_key": SECRET}},
        grafana_prometheus_user="grafana",
        grafana_prometheus_password=SECRET,
        log_shipper_urls=["https://search.example.com:9200"],
        grafana_logs_user="grafana",
        grafana_logs_password=SECRET,
    )
    host.apply(declared)
    assert (host.compare(declared), len(host.find_secret())) == ([], 4)
    reverted = render(SERVERS)
    said = " ".join(host.compare(reverted))
    assert sorted(re.findall(r"stay in /srv/(\w+)\.", said)) == sorted(SERVERS[1:])
    assert ("no longer has security.secret_key" in said, SECRET in said) == (True, False)
    host.apply(reverted)
    assert (host.compare(reverted), host.find_secret()) == ([], [])
    host.write("/etc/systemd/system/prometheus.service", "RequiresMountsFor=/var/lib/prometheus/\n")
    assert host.compare(reverted) == []


def test_a_server_that_is_no_longer_managed_is_named_until_it_is_removed(host, render):
    host.apply(render(SERVERS))
    unmanaged = render(SERVERS, **{f"{name}_install": False for name in SERVERS})
    units = re.findall(r"and delete (\S+)\.", " ".join(host.compare(unmanaged)))
    assert sorted(Path(unit).stem for unit in units) == sorted(SERVERS)
    for unit in units:
        host.write(unit, "ExecStart=/usr/bin/their-own\n")
    assert host.compare(unmanaged) == []


def test_lag_exporters_leave_a_host_that_is_no_longer_the_first(host, render, tmp_path):
    digests = {"digests": {"amd64": f"sha256:{'0' * 64}"}}
    catalogue = {"klag_exporter": {"versions": {"0.1.29": digests}}}
    first = render(
        ["kafka_exporter"], kafka_exporter_implementation="klag-exporter", kafka_artifacts_catalogue=catalogue
    )
    host.apply(first)
    for name in ("orders", "orders-trust", "gone"):
        host.write(f"/etc/kafka_exporter/{name}.pem", "")
    assert [text.rpartition("Delete ")[2] for text in host.compare(first)] == [
        "/etc/kafka_exporter/gone.pem. [left_behind]"
    ]
    host.write("/etc/systemd/system/kafka_exporter-theirs.service", "Description=Kafka exporter\n")
    (tmp_path / "more.yml").write_text("monitoring: {hosts: {monitor-0: {}}}")
    second = render(["kafka_exporter"], "--inventory=more.yml", "--limit=!monitor-0")
    host.apply(second)
    assert [path.name for path in host.units.iterdir()] == ["kafka_exporter-theirs.service"]
    assert "Delete /etc/kafka_exporter on monitor-1" in host.compare(second)[0]


def test_a_node_names_what_stays_and_loses_mtail(host, replay):
    def plan(**variables):
        machine = Record("host_info", ["broker-3"], {"report": {"container": "", "clock": {"synchronized": True}}})
        run = replay("playbooks/plan.yml", "--limit=broker-3", "-e", json.dumps(variables), changes=[machine])
        calls = [call for call in run.calls if call.module == "component_info"]
        assert calls, run.output
        return [step for steps in calls[0].arguments["components"].values() for step in steps]

    shipping = {"log_shipper_enabled": True, "log_shipper_urls": ["https://search.example.com:9200"]}
    declared = plan(host_sysctl={"vm.swappiness": 5, "fs.nr_open": 2000000}, kafka_app_log_dir="/srv/logs", **shipping)
    host.apply(declared)
    assert (host.compare(declared), (host.units / "kafka_mtail.service").exists()) == ([], True)
    reverted = plan(mtail_enabled=False)
    kernel, logs, shipped = sorted(host.compare(reverted))
    assert kernel.startswith("host_sysctl no longer has fs.nr_open. The kernel keeps")
    assert "older log files stay in /srv/logs." in logs
    assert "keeps the data streams logs-kafka.*-orders" in shipped
    assert (kernel.endswith(" [kernel_settings_stay]"), logs.endswith(" [left_behind]")) == (True, True)
    assert host.compare(plan(mtail_enabled=False, kafka_acknowledged_warnings=["left_behind"])) == [kernel]
    host.apply(reverted)
    assert (host.compare(reverted), (host.units / "kafka_mtail.service").exists()) == ([], False)


def test_a_canary_stays_until_a_broker_can_remove_its_topic(replay):
    canary = {"changed": True, "lines": ["remove /etc/kafka_canary/orders.json"], "steps": {}}
    left = [Record("component_info", ["monitor-1"], {"components": {"kafka_canary": canary}})]
    refused = replay("playbooks/monitoring.yml", "--limit=monitor-1", changes=left)
    assert (refused.code, refused.orders()) == (2, []), refused.output
    assert "The canary of orders stays" in refused.said
    answers = {"kafka_canary": {"lines": []}, "kafka_canary_password": {"passwords": {}}}
    added = [Record(module, ["*"], answer) for module, answer in answers.items()]
    done = replay("playbooks/monitoring.yml", changes=left, added=added)
    assert (done.code, [call.arguments["state"] for call in done.orders("kafka_canary")]) == (0, ["absent"])


def test_an_uninstall_leaves_no_secret_of_an_earlier_inventory(host, replay):
    kept = ["/etc/kafka/found/jaas.conf", "/etc/kafka/tls/company.pem", "/var/lib/kraftops/backup/1/files.tar.gz"]
    former = [
        "/etc/kafka/tls/listener-old.pem",
        "/etc/log_shipper/shipper.json",
        "/etc/systemd/system/log_shipper.service",
    ]
    copies = ["/var/lib/kraftops/previous/etc/kafka/server.properties", "/etc/kafka/.server.properties.k3_x9a0q"]
    for path in (*kept, *former, *copies):
        host.write(path, SECRET)
    run = replay("playbooks/uninstall.yml", "-e", "kafka_uninstall=orders")
    assert run.code == 0, run.output
    host.apply({call.module: call.arguments} for call in run.orders() if call.host == "broker-3")
    assert host.find_secret() == kept
    assert "The hosts keep their backups in /var/lib/kraftops/backup, which may contain passwords" in run.said


def test_a_retention_that_falls_back_to_its_default_is_named(host, render):
    declared = render(
        SERVERS, prometheus_retention_time="1y", prometheus_retention_size="1TB", alertmanager_retention="900h"
    )
    host.apply(declared)
    assert host.compare(declared) == []
    said = " ".join(host.compare(render(SERVERS)))
    assert dict(re.findall(r"changes from (\w+) to (\w+)", said)) == {"1y": "15d", "1TB": "10GB", "900h": "120h"}


@pytest.mark.parametrize(
    "names",
    [
        ["prometheus_rules_dir", "grafana_provisioning_dir"],
        ["prometheus_targets_dir", "grafana_dashboards_dir", "node_exporter_textfile_dir"],
    ],
)
def test_the_old_directories_of_rules_targets_and_dashboards_are_named(host, render, names):
    moved = {name: f"/srv/{name}" for name in names}
    declared = render(SERVERS, **moved)
    host.apply(declared)
    assert host.compare(declared) == []
    reverted = render(SERVERS)
    assert dict(re.findall(r"(\w+) is now .* stay in (\S+)\.", "\n".join(host.compare(reverted)))) == moved
    host.apply(reverted)
    assert host.compare(reverted) == []


def test_a_monitoring_host_that_leaves_the_inventory_is_named_with_its_logins(host, replay, tmp_path):
    def plan(*options):
        run = replay("playbooks/plan.yml", "--limit=broker-3", *options)
        call = next(call for call in run.calls if call.module == "component_info")
        return call.arguments["components"]["kafka"]

    (tmp_path / "more.yml").write_text("monitoring: {hosts: {monitor-0: {}}}")
    one, two = plan(), plan(f"--inventory={tmp_path}/more.yml")
    host.apply(one)
    assert host.compare(two) == []
    host.apply(two)
    [warning] = host.compare(one)
    assert warning.startswith("The group monitoring no longer has monitor-0.")
    assert "delete /etc/kafka_exporter, /etc/kafka_canary and, unless Kafka runs there, /etc/monitoring_tls" in warning
    host.apply(one)
    assert host.compare(one) == []


def test_timings_that_the_inventory_omits_keep_their_defaults(render):
    def read_timings(given):
        team = {
            "name": "team",
            "severities": ["critical", "warning", "info"],
            "webhook_configs": [{"url": "http://chat.example.com"}],
        }
        files = [
            file
            for step in render(["alertmanager"], alertmanager_timings=given, alertmanager_receivers=[team])
            for file in step.get("config_files", {}).get("files", [])
        ]
        [text] = [file["content"] for file in files if file["path"].endswith("/alertmanager.yml")]
        return sorted(re.findall(r"(?:group_wait|repeat_interval)\W+(\w+)", text))

    # The watchdog, critical with one timing changed, and warning.
    assert read_timings({"critical": {"repeat_interval": "7m"}, "info": {}}) == sorted(
        ["0s", "5m", "10s", "7m", "1m", "12h"]
    )
    assert read_timings({}) == []
