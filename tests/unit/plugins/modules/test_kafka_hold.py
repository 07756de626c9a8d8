"""The drop-in that holds a broker back, with a systemctl that only takes notes."""

from __future__ import annotations

import os
import shlex
from types import SimpleNamespace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._host import hold
from ansible_collections.kraftops.kafka.plugins.modules.internal import host_info, kafka_hold, kafka_process_info

START = 'ExecStart="/opt/my java/bin/java" @/etc/kafka/jvm.options kafka.Kafka /etc/kafka/server.properties'
UNIT = f"[Service]\nExecStartPre=-/usr/bin/timeout 5 other\n{START}\nReadWritePaths=/meta /d1 /var/log/kafka\n"
PROPERTIES = """\
process.roles=broker,controller
controller.listener.names=controller_tls,CONTROLLER
listeners=CLIENT://:9092,CONTROLLER://:9093,CONTROLLER_TLS://:9095
advertised.listeners=CLIENT://[::1]:9092,CONTROLLER://[::1]:9093,CONTROLLER_TLS://[::1]:9095
metadata.log.dir=/meta
log.dirs=/d1
"""
SYSTEMCTL = """\
#!/bin/sh
echo "$@" >> {folder}/asked
printf 'MainPID={pid}\\nLoadState=loaded\\nActiveState=active\\n'
test "$1" != stop
"""


@pytest.fixture
def host(tmp_path, monkeypatch, run_module):
    """Return a combined node on which `systemctl stop` fails, as it does on a host without the unit."""
    file, unit, config = tmp_path / "kafka.service.d/hold.conf", tmp_path / "kafka.service", tmp_path / "config"
    unit.write_text(UNIT)
    config.write_text(PROPERTIES)
    (tmp_path / "systemctl").write_text(SYSTEMCTL.format(folder=tmp_path, pid=os.getpid()))
    (tmp_path / "systemctl").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    for name, path in {"HOLD_FILE": file, "UNIT_FILE": unit, "CONFIG": config}.items():
        monkeypatch.setattr(kafka_hold, name, str(path))
    monkeypatch.setattr(hold.read_hold, "__defaults__", (str(file),))

    def run(state, check=False):
        (tmp_path / "asked").write_text("")
        result = run_module(kafka_hold.main, {"state": state}, check=check)
        return result["changed"], result["held"], (tmp_path / "asked").read_text().splitlines()

    return SimpleNamespace(file=file, unit=unit, run=run)


def test_a_held_broker_is_stopped_and_cannot_start(host):
    assert host.run("stopped") == (True, True, ["daemon-reload", "stop kafka.service"])
    assert host.file.read_text().endswith(f"[Unit]\nAssertPathExists=!{hold.HOLD_FILE}\n")
    assert hold.read_hold() == "stopped"
    # The first call may have been killed after it wrote the file.
    assert host.run("stopped") == (False, True, ["daemon-reload", "stop kafka.service"])


def test_a_combined_node_starts_without_its_broker(host):
    host.run("stopped")
    assert host.run("controller") == (True, True, ["daemon-reload"])
    reset, command = (line for line in host.file.read_text().splitlines() if line.startswith("ExecStart"))
    assert (reset, hold.read_hold()) == ("ExecStart=", "controller")
    assert command.startswith(f"{START} ")
    words = shlex.split(command.removeprefix(START))
    assert set(words[::2]) == {"--override"}
    assert words[1::2] == [
        "process.roles=controller",
        "listeners=CONTROLLER://:9093,CONTROLLER_TLS://:9095",
        "advertised.listeners=CONTROLLER://[::1]:9093,CONTROLLER_TLS://[::1]:9095",
        "log.dirs=/meta",
    ]
    assert "Assert" not in host.file.read_text()


def test_it_starts_although_a_new_disk_lacks_its_data_directory(host):
    """systemd fails a unit whose ReadWritePaths names what does not exist."""
    host.run("controller")
    assert "\nReadWritePaths=\nReadWritePaths=-/meta -/d1 -/var/log/kafka\n" in host.file.read_text()


def test_the_quorum_keeps_a_node_that_is_held_as_a_controller(host):
    host.run("controller")
    assert (host.run("stopped"), hold.read_hold()) == ((False, True, ["daemon-reload"]), "controller")


def test_a_node_without_a_unit_is_held_all_the_same(host):
    host.unit.unlink()
    assert (host.run("controller")[:2], hold.read_hold()) == ((True, True), "stopped")


@pytest.mark.parametrize("state", ["stopped", "controller"])
def test_a_release_starts_nothing(host, state):
    host.run(state)
    assert (host.run("released"), host.file.exists()) == ((True, False, ["daemon-reload"]), False)
    assert host.run("released")[:2] == (False, False)


def test_check_mode_changes_nothing(host):
    assert (host.run("stopped", check=True), host.file.exists()) == ((True, True, []), False)
    host.run("stopped")
    assert (host.run("released", check=True), host.file.exists()) == ((True, False, []), True)


def test_a_node_that_runs_as_a_controller_only_is_reported_as_stopped(host, run_module):
    def read():
        report, state = run_module(host_info.main, {})["report"], run_module(kafka_process_info.main, {})["state"]
        return report.get("kafka_held"), report["kafka_active"], state["running"]

    assert read() == (None, True, True)
    host.run("controller")
    assert read() == ("controller", False, False)
