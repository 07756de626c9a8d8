"""Hosts with a past: old programs in /opt/kafka, old secrets in /etc/kafka, and a node exporter."""

from __future__ import annotations

import os

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.plans import check_inventory
from ansible_collections.kraftops.kafka.plugins.module_utils._adoption.plan import plan_adoption
from ansible_collections.kraftops.kafka.plugins.module_utils._host.installation import find_homes
from ansible_collections.kraftops.kafka.plugins.module_utils._host.node_exporter import find_node_exporters
from ansible_collections.kraftops.kafka.plugins.module_utils._host.old_files import (
    MARKER,
    find_old_programs,
    find_open_secrets,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._run.tools import tool_files
from ansible_collections.kraftops.kafka.plugins.module_utils._steps import config_files as steps
from ansible_collections.kraftops.kafka.plugins.modules.internal import config_files
from tests.unit.plugins.kafka_process import run_as
from tests.unit.plugins.module_utils._adoption.found import make_combined, read_security
from tests.unit.plugins.module_utils._adoption.test_found import check
from tests.unit.plugins.module_utils._adoption.test_plan import render

OLD, APART = "/opt/kafka_2.13-3.9.2", "/opt/kraftops_kafka/kafka"


def adopt(process=None, **answer):
    """Return the common variables, which must be valid, and the printed text."""
    found = {
        host: {"processes": [read_security({**usual, **(process or {})})], **answer}
        for host, usual in make_combined().items()
    }
    plan = plan_adoption("payments", found, {host: {} for host in found}, check_inventory)
    assert render(plan.files)
    return plan.files["group_vars/kafka.yml"], " ".join(plan.lines)


def unpack(home):
    (home / "libs").mkdir(parents=True)
    (home / "libs/kafka-clients-3.9.2.jar").touch()


@pytest.mark.parametrize("place", ["kafka", "kafka/kafka-3.9.2", "kafka_2.13-3.9.2"])
def test_old_programs_are_found_in_a_folder_and_behind_a_link(tmp_path, place):
    unpack(tmp_path / place)
    if not (tmp_path / "kafka").exists():
        (tmp_path / "kafka").symlink_to(place)
        assert find_homes("kafka/libs/../libs/*", str(tmp_path)) == [f"{tmp_path}/{place}", f"{tmp_path}/kafka"]
    assert find_old_programs(f"{tmp_path}/kafka") == f"{tmp_path}/{place}"


def test_our_own_programs_on_another_disk_are_not_old(tmp_path):
    unpack(tmp_path / "disk/kafka-3.9.2")
    (tmp_path / "disk/kafka-3.9.2" / MARKER).touch()
    (tmp_path / "kafka").symlink_to("disk")
    assert find_old_programs(f"{tmp_path}/kafka") == ""
    assert "kafka_program_dir" not in adopt()[0]


def test_neither_programs_nor_logs_go_into_the_old_folder():
    process = {"homes": [OLD], "user": "kafka", "jvm_options": ["-Dkafka.logs.dir=/opt/kafka/logs"]}
    variables, said = adopt(process, old_programs=OLD)
    assert (variables["kafka_program_dir"], variables.get("kafka_app_log_dir")) == (APART, None)
    assert f"{OLD}: has the old programs, which you can delete" in said


def test_a_folder_with_data_is_not_offered_for_deletion():
    _variables, said = adopt({"homes": [OLD], "log_dirs": ["/opt/kafka/data", "/opt/kafka-data"]}, old_programs=OLD)
    assert "because the node still needs /opt/kafka/data." in said
    assert "you can delete" not in said


def test_the_tools_and_the_plugins_follow_the_programs():
    plugin = {"file": "a.jar", "digest": f"sha256:{'0' * 64}", "source": "file:///srv"}
    model = check(make_combined(), kafka_program_dir=APART, kafka_plugins=[plugin])["model"]
    assert model["nodes"]["bus-1"]["plugins"][0]["folder"].startswith(f"{APART}/plugin/plugin-a.jar")
    scripts = str(tool_files(from_plain(model).nodes["bus-1"], from_plain(model).clusters["payments"], "/usr/bin/java"))
    assert (f"{APART}/kafka-3.9.2/libs" in scripts, "/opt/kafka/" in scripts) == (True, False)


@pytest.mark.parametrize(
    ("command", "port", "folder", "advice"),
    [
        ("/srv/node_exporter", 9100, None, "start it with --collector.textfile.directory="),
        ("/usr/bin/prometheus-node-exporter", 9100, "/var/lib/prometheus/node-exporter", "on port 9100 stays"),
        (
            "node_exporter --web.listen-address [::1]:9200 --collector.textfile.directory=/srv/m/",
            9200,
            "/srv/m",
            "only on ::1",
        ),
        ("node_exporter --web.config.file=web.yml", 9100, None, "may require TLS"),
    ],
)
def test_a_node_exporter_stays(command, port, folder, advice):
    with run_as(*command.split()) as pid:
        variables, said = adopt(node_exporters=[item for item in find_node_exporters() if item["pid"] == pid])
    assert [variables.get(f"node_exporter_{name}") for name in ("install", "port", "textfile_dir")] == [
        False,
        port,
        folder,
    ]
    assert advice in said


@pytest.mark.parametrize(
    ("before", "file", "inner", "exposed"),
    [(0o750, 0o640, 0o750, 0), (0o700, 0o600, 0o700, 0), (0o755, 0o644, 0o755, 2)],
)
def test_opening_the_folder_opens_no_old_file(run_module, monkeypatch, tmp_path, before, file, inner, exposed):
    folder = tmp_path / "kafka"
    monkeypatch.setattr(steps, "CONFIG", str(folder))
    (folder / "ssl").mkdir(parents=True)
    for name, text in {
        "jaas.conf": 'password="x"',
        "ssl/node.jks": "",
        "ssl/trust.jks": "",
        "jmx_exporter.yml": "",
    }.items():
        (folder / name).write_text(text)
        (folder / name).chmod(0o644)
    (folder / "ssl").chmod(0o755)
    folder.chmod(before)
    arguments = {"directories": [{"path": str(folder), "owner": str(os.getuid()), "group": str(os.getgid())}]}
    for is_check, expected in ((True, [before, 0o644, 0o755, 0o644]), (False, [0o755, file, inner, 0o644])):
        run_module(config_files.main, arguments, check=is_check)
        assert [
            (folder / name).stat().st_mode & 0o777 for name in ("", "jaas.conf", "ssl", "jmx_exporter.yml")
        ] == expected
        assert len(find_open_secrets(str(folder))) == exposed


@pytest.mark.parametrize(("count", "warns"), [(3000, False), (70_000, True)])
def test_a_node_that_comes_near_the_units_limit_of_open_files_is_named(count, warns):
    assert ("LimitNOFILE" in adopt({"open_files": count})[1]) == warns
