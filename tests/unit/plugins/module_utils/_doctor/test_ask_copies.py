"""The doctor and brokers that must not simply be started."""

from __future__ import annotations

import socket
import sysconfig

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._doctor import read_host
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.case import choose_readers
from tests.unit.plugins.clock import HANG
from tests.unit.plugins.patient import BROKERS, Patient

B1, B2, B3 = BROKERS


def examine(stopped, **offsets):
    patient = Patient()
    patient.stop(*stopped)
    patient.wait_for(B3, **offsets)
    return patient.examine()


@pytest.mark.parametrize(
    ("stopped", "others", "words", "command"),
    [
        ([B3], 120, "pinned-0 is missing there", "recover_partitions -e kafka_recover_without=broker-3"),
        ([B1, B2, B3], 120, "starts only the nodes that can start without data loss", "site"),
        ([B3], None, "This command discards no data", "site"),
    ],
)
def test_a_missing_copy_leads_to_the_step_of_the_guard(stopped, others, words, command):
    first, second = examine(stopped, broker_1=others, broker_2=others, broker_3=None)["problems"][:2]
    assert (first["rule"], first["hosts"], second["rule"]) == ("copy_short", [B3], "kafka_stopped")
    assert (words in str(first), first["command"].partition("kraftops.kafka.")[2]) == (True, command)


@pytest.mark.parametrize("stopped", [[B3], [B1, B2, B3]])
def test_missing_last_writes_are_no_loss_and_lead_to_site(stopped):
    first = examine(stopped, broker_1=120, broker_2=120, broker_3=115)["problems"][0]
    assert first["what"] == "partitions are waiting for a broker whose copy only lacks the last writes"
    assert first["command"].endswith(" kraftops.kafka.site")


def test_a_whole_copy_only_needs_its_broker():
    report = examine([B3], broker_1=100, broker_2=120, broker_3=120)
    assert (report["problems"][0]["rule"], report["unchecked"]) == ("kafka_stopped", [])


def test_a_disk_that_was_not_read_is_not_called_empty():
    report = examine([B3], broker_1=100, broker_2=120)
    assert report["problems"][0]["rule"] == "kafka_stopped"
    assert [text.partition(":")[0] for text in report["unchecked"]] == [
        "the copies of the offline partitions on broker-3"
    ]


def test_it_is_said_when_the_partitions_were_not_read():
    patient = Patient()
    patient.stop(*BROKERS)
    patient.waiting = {"reason": "no such folder"}
    assert patient.examine()["unchecked"] == [
        "whether the stopped brokers of orders have complete copies: no such folder"
    ]


def test_a_broker_that_is_held_back_is_not_called_stopped():
    patient = Patient()
    patient.stop(B3)
    patient.hold(B3)
    assert [item["rule"] for item in patient.examine()["problems"]] == ["broker_held", "partitions_under_replicated"]


def test_a_node_that_runs_as_a_controller_only_is_no_broker():
    patient = Patient()
    patient.fence(B1)
    patient.hold(B1, "controller")
    problems = patient.examine()["problems"]
    assert [item["rule"] for item in problems] == ["broker_held", "partitions_under_replicated"]
    assert "the node runs as a controller only" in problems[0]["evidence"]
    assert choose_readers(patient.open_cases()) == {B2: [B1]}


@pytest.mark.parametrize(("held", "asked"), [("", "broker"), ("controller", "controller")])
def test_such_a_node_is_asked_at_its_controller(monkeypatch, held, asked):
    """Both ports are bound here and refuse, so the error names the one that was asked."""
    monkeypatch.setattr(read_host, "read_hold", lambda: held)
    monkeypatch.setattr(read_host, "LIBRARY", sysconfig.get_path("purelib"))
    monkeypatch.setattr(read_host, "TIMEOUT_MS", HANG * 1000)
    monkeypatch.setattr(read_host, "_ask_quorum", lambda _node: (None, ""))
    with socket.socket() as broker, socket.socket() as controller:
        node = {"node_id": 1}
        for name, closed in (("broker", broker), ("controller", controller)):
            closed.bind(("127.0.0.1", 0))
            node[name] = f"127.0.0.1:{closed.getsockname()[1]}"
        assert node[asked] in read_host.ask_node({"node": node, "timeout": HANG})["error"]
