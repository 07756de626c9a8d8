"""doctor.yml and what_if.yml with bad options, and with hosts that do not answer."""

from __future__ import annotations

import json
import tarfile
from pathlib import Path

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
    [problem] = json.loads(file.read_text(encoding="utf-8"))["problems"]
    assert (done.code, problem["what"], len(problem["hosts"])) == (2, "the host cannot be read", 6)
    assert "the quorum of orders: no node could be asked" in done.output
    with tarfile.open(bundle) as archive:
        assert [Path(name).name for name in archive.getnames()] == ["findings.txt", "findings.json", "incomplete.txt"]


def test_what_if_guesses_nothing_without_a_broker(validate):
    done = validate(EXAMPLE, playbook=WHAT_IF)
    assert done.code == 2
    assert "No answer for orders, which has no current metadata: no broker answers" in done.output
