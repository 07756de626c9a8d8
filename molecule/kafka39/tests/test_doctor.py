"""The doctor and what-if on the oldest Kafka, without TLS, racks or a monitoring host."""

from __future__ import annotations

from tests.lab.doctor import ask_doctor, run_with_file

testinfra_hosts = ["ansible://broker-1"]


def test_the_doctor_reads_everything_and_knows_a_group(live):
    live.run("broker-1", "kafka-topics --create --topic=examined")
    live.run("broker-1", f"seq 3 | {live.kcat} -P -t examined; kcat -e -G examiner -o beginning examined")
    try:
        visit = ask_doctor()
        _play, document = run_with_file("what_if")
    finally:
        live.run("broker-1", "kafka-topics --delete --topic=examined")
    assert (visit.report["problems"], visit.report["unchecked"]) == ([], [])
    controller, broker = document["clusters"]["legacy"]
    assert (controller["quorum"]["survives"], controller["offline"]) == (False, [])
    assert (broker["groups"]["cannot_read"], "examined-0" in broker["offline"]) == (["examiner"], True)
