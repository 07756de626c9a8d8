"""doctor.yml and what_if.yml with bad options, with hosts that do not answer, and with a copy that is missing."""

from __future__ import annotations

import json
import tarfile
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.case_state import write_state
from tests.lab.answers import Record
from tests.unit.plugins.patient import BROKERS, CONTROLLERS, Patient

ROOT = Path(__file__).resolve().parents[3]
EXAMPLE = ROOT / "inventories/example"
DOCTOR, WHAT_IF = (str(ROOT / "playbooks" / name) for name in ("doctor.yml", "what_if.yml"))


def test_bad_options_are_named_together_before_any_contact(validate, tmp_path):
    options = f"kafka_doctor_file={tmp_path} kafka_doctor_bundle=/proc/bundle.tar.gz"
    done = validate(EXAMPLE, "-e", options, playbook=DOCTOR)
    assert (done.code, done.connected) == (2, False)
    for words in ("is a folder", "cannot write in /proc"):
        assert words in done.output


def test_an_unknown_rack_or_host_is_refused(validate):
    done = validate(EXAMPLE, "-e", "kafka_what_if_rack=d kafka_what_if_hosts=broker-1,broker-9", playbook=WHAT_IF)
    assert (done.code, done.connected) == (2, False)
    assert "kafka_what_if_rack = d: the inventory has no such rack. Use one of a, b, c." in done.output
    assert "kafka_what_if_hosts = broker-9: the inventory has no such Kafka node" in done.output


def test_with_all_hosts_down_there_is_a_report_and_a_bundle(validate, tmp_path):
    file, bundle = tmp_path / "doctor.json", tmp_path / "bundle.tar.gz"
    done = validate(EXAMPLE, "-e", f"kafka_doctor_file={file} kafka_doctor_bundle={bundle}", playbook=DOCTOR)
    problem, monitor = json.loads(file.read_text(encoding="utf-8"))["problems"]
    assert (monitor["rule"], monitor["hosts"]) == ("host_unreadable", ["monitor-1"])
    assert (done.code, problem["what"], len(problem["hosts"])) == (2, "the host cannot be read", 6)
    assert "the quorum of orders: no node could be queried" in done.output
    with tarfile.open(bundle) as archive:
        assert [Path(name).name for name in archive.getnames()] == ["findings.txt", "findings.json", "incomplete.txt"]


def visit(replay, tmp_path, patient):
    """Run the doctor with the patient's answers; return the problems, and the hosts that were asked about copies, by module."""
    added = [
        *(Record("kafka_symptom_info", [name], {"symptoms": found}) for name, found in patient.hosts.items()),
        *(Record("kafka_replica_info", [name], found) for name, found in patient.copies.items()),
        Record("kafka_state_info", ["*"], {"state": write_state(patient.state), "reason": ""}),
        Record("kafka_offline_info", BROKERS, patient.waiting),
        Record("kafka_offline_info", CONTROLLERS, {**patient.waiting, "unfenced": [], "end": [1, 9]}),
    ]
    file = tmp_path / "doctor.json"
    run = replay("playbooks/doctor.yml", "-e", f"kafka_doctor_file={file}", added=added)
    modules = ("kafka_offline_info", "kafka_replica_info")
    asked = [sorted(call.host for call in run.calls if call.module == module) for module in modules]
    return json.loads(file.read_text(encoding="utf-8"))["problems"], asked


def test_no_disk_is_read_while_every_partition_has_a_leader(replay, tmp_path):
    patient = Patient()
    patient.stop("broker-3")
    problems, asked = visit(replay, tmp_path, patient)
    assert (problems[0]["rule"], asked) == ("kafka_stopped", [[], []])


@pytest.mark.parametrize(
    ("stopped", "askers", "command"),
    [
        (BROKERS[2:], BROKERS[:1], "recover_partitions -e kafka_recover_without=broker-3"),
        (BROKERS, CONTROLLERS, "site"),
    ],
)
def test_a_missing_copy_comes_first(replay, tmp_path, stopped, askers, command):
    patient = Patient()
    patient.stop(*stopped)
    patient.wait_for("broker-3", broker_1=120, broker_2=120, broker_3=None)
    problems, asked = visit(replay, tmp_path, patient)
    assert ([item["rule"] for item in problems[:2]], asked) == (["copy_short", "kafka_stopped"], [askers, BROKERS])
    assert problems[0]["command"].endswith(f" kraftops.kafka.{command}")


def test_a_silent_broker_fails_the_run_and_the_settings_reach_the_hosts(replay, tmp_path):
    patient = Patient()
    patient.change(silent={12: "timed out"})
    added = [Record("kafka_symptom_info", [name], {"symptoms": found}) for name, found in patient.hosts.items()]
    added.append(Record("kafka_state_info", ["*"], {"state": write_state(patient.state), "reason": ""}))
    options = f"kafka_doctor_file={tmp_path}/doctor.json kafka_doctor_timeout=700 prometheus_port=9191"
    run = replay("playbooks/doctor.yml", "-e", options, added=added)
    assert (run.code, "broker-2: the node has not answered" in run.output) == (2, True)
    asked = {(call.host, call.module): call.arguments for call in run.calls}
    monitor = asked["monitor-1", "kafka_symptom_info"]
    assert (monitor["prometheus_url"].partition("//")[2], int(monitor["sample_limit"])) == ("127.0.0.1:9191", 200000)
    assert int(asked["broker-1", "kafka_state_info"]["timeout"]) == 700


def test_what_if_guesses_nothing_without_a_broker(validate):
    done = validate(EXAMPLE, playbook=WHAT_IF)
    assert done.code == 2
    assert "No answer for orders, which has no current metadata: no broker answers" in done.output
