"""What the plan, the status and the doctor read when Java changes under a running process."""

from __future__ import annotations

import os
import shutil
from types import SimpleNamespace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._doctor import read_host
from ansible_collections.kraftops.kafka.plugins.module_utils._host import process_report, process_state
from ansible_collections.kraftops.kafka.plugins.module_utils._host.java_update import find_java_update
from ansible_collections.kraftops.kafka.plugins.module_utils._run import node_status, status
from tests.unit.plugins.patient import make_model
from tests.unit.plugins.programs import answer_programs

UPDATE = {"running": "21.0.12+7", "installed": "21.0.13+2"}


def install(folder, version):
    (folder / "bin").mkdir(parents=True, exist_ok=True)
    (folder / "bin/java").touch()
    (folder / "release").write_text(f'JAVA_RUNTIME_VERSION="{version}"\nJAVA_VERSION="{version.partition("+")[0]}"\n')


@pytest.fixture
def loaded(tmp_path):
    install(tmp_path / "old", UPDATE["running"])
    (tmp_path / "jre").symlink_to("old")
    return {"path": str(tmp_path / "jre/bin/java"), "version": "21.0.12", "runtime_version": UPDATE["running"]}


def test_an_update_in_place(loaded, tmp_path):
    assert find_java_update(loaded) is None
    install(tmp_path / "old", UPDATE["installed"])
    assert find_java_update(loaded) == UPDATE


def test_an_update_in_another_folder(loaded, tmp_path):
    install(tmp_path / "new", UPDATE["installed"])
    (tmp_path / "jre").unlink()
    (tmp_path / "jre").symlink_to("new")
    assert find_java_update(loaded) == UPDATE


def test_an_unknown_version_is_no_update(loaded, tmp_path):
    assert find_java_update({**loaded, "version": "", "runtime_version": ""}) is None
    shutil.rmtree(tmp_path / "old")
    assert find_java_update(loaded) is None


@pytest.fixture
def updated(loaded, tmp_path, monkeypatch):
    (tmp_path / "state").write_text(
        f"invocation=this\njava={loaded['path']}\njava_runtime_version={UPDATE['running']}\n"
    )
    install(tmp_path / "old", UPDATE["installed"])
    monkeypatch.setattr(process_state, "FOLDER", str(tmp_path))
    answer_programs(monkeypatch, lambda _words: (0, f"MainPID={os.getpid()}\nInvocationID=this\n", ""))


@pytest.mark.usefixtures("updated")
def test_the_plan_reads_it(tmp_path):
    module = SimpleNamespace(params={"unit": "kafka.service"}, get_bin_path=lambda name: name)
    assert process_report.report_process(module, str(tmp_path), str(tmp_path))["java_update"] == UPDATE


@pytest.mark.usefixtures("updated")
def test_the_status_shows_it(tmp_path):
    model = make_model()
    statuses = {"broker-1": node_status.read_status([], str(tmp_path))}
    lines = status.render_status(status.Seen(model.clusters["orders"], model.nodes_of("orders"), statuses=statuses))
    assert any(line.startswith("broker-1: Kafka still runs Java 21.0.12+7, but 21.0.13+2") for line in lines)


@pytest.mark.usefixtures("updated")
def test_the_doctor_reads_it(tmp_path, monkeypatch):
    monkeypatch.setattr(read_host, "read_invocation", lambda: "this")
    monkeypatch.setattr(read_host, "_find_pid", os.getpid)
    options = {"node": {"log_dir": str(tmp_path), "role": "broker"}}
    assert read_host.read_process(options)["java_update"] == UPDATE
