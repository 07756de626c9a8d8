"""Nodes that another installation runs: a run takes them over, or says what is in the way. It never starts a second one beside them."""

from __future__ import annotations

from typing import Any

import pytest

from tests.unit.plugins.conftest import DATA, METADATA

UNIT = "message-bus.service"
BROKER = {"listeners": "PLAINTEXT://:9092"}
CONTROLLER = {"listeners": "CONTROLLER://:9093", "controller.listener.names": "CONTROLLER"}
NAMES = {"CLIENT": "PLAINTEXT"}


@pytest.fixture
def old(running: Any) -> Any:
    """Return a running cluster that this collection has not set up, described as adopt.yml does."""
    running.model["clusters"]["orders"]["listener_names"] = NAMES
    for name, report in running.reports.items():
        is_broker = name.startswith("broker")
        process = {
            "pid": 428,
            "user": "bus",
            "unit": UNIT,
            "version": "4.3.1",
            "metadata_log_dir": METADATA,
            "log_dirs": [DATA] if is_broker else [METADATA],
            "network": BROKER if is_broker else CONTROLLER,
            "is_packaged": False,
        }
        port = 9092 if is_broker else 9093
        listener = {"port": port, "user": "bus", "pid": 0, "command": "", "unit": ""}
        report.update(manifest=None, others=[process], network=process["network"], listeners=[listener])
    running.options = {"take_over": True}
    return running


def test_nodes_are_taken_over_with_their_data(old: Any) -> None:
    assert old.problems() == []
    decisions = old.decide()
    assert {decision["format"] for decision in decisions.values()} == {"none"}
    manifests = [decision["manifest"] for decision in decisions.values()]
    assert all(manifest["started"] and manifest["initial_controllers"] == "" for manifest in manifests)
    assert all(item["formatted"] for manifest in manifests for item in manifest["directories"].values())


def test_what_runs_a_node_until_its_turn_is_told(old: Any) -> None:
    assert {name: process["unit"] for name, process in old.preflight()["predecessors"].items()} == dict.fromkeys(
        old.reports, UNIT
    )


def test_a_run_that_was_killed_before_their_turn_goes_on(old: Any) -> None:
    old.decide()
    old.record()
    assert old.problems() == []


def test_other_playbooks_do_not_touch_them(old: Any) -> None:
    for old.options in ({}, {"take_over": True, "secure": True}):
        lines = old.problems()
        assert (
            len([line for line in lines if line.endswith("has not taken it over yet. Run kraftops.kafka.site first.")])
            == 1
        ), lines


def test_the_way_out_of_another_playbook_is_site(old: Any) -> None:
    old.options = {}
    assert [step["playbook"] for step in old.preflight()["next_steps"]] == ["site"]


def test_a_limit_needs_the_others_to_be_set_up(old: Any) -> None:
    old.limit = {"broker-1"}
    [line] = old.problems()
    assert line.startswith(f"broker-1: {UNIT}: cannot be replaced yet: the gate asks the other nodes")
    old.limit = None
    old.decide()
    old.record()
    old.limit = {"broker-1"}
    assert old.problems() == []


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"unit": ""}, "process 428: runs the node without a service, so it could not be started again."),
        (
            {"unit": "kafka.service", "is_packaged": True},
            "kafka.service: runs the node, and its unit belongs to a package.",
        ),
        ({"log_dirs": [DATA, "/more"]}, f"{UNIT}: stores data in {DATA}, /more."),
        ({"metadata_log_dir": DATA}, f"{UNIT}: has its metadata log in {DATA}."),
        (
            {"network": {"listeners": "PLAINTEXT://:9092,EXTERNAL://:9094"}},
            f"{UNIT}: listens as PLAINTEXT (9092) and EXTERNAL (9094), but the inventory says PLAINTEXT (9092).",
        ),
        (
            {"metadata_log_dir": "/elsewhere"},
            f"{UNIT}: runs Kafka in /elsewhere, and this collection has not set it up.",
        ),
    ],
)
def test_what_is_in_the_way(old: Any, changes: dict[str, Any], expected: str) -> None:
    old.reports["broker-2"]["others"][0].update(changes)
    assert [line for line in old.problems() if line.startswith(f"broker-2: {expected}")], old.problems()


def test_a_stranger_beside_a_node_of_ours_is_left_alone(running: Any) -> None:
    stranger = {"pid": 7, "user": "bus", "unit": "", "metadata_log_dir": "/test", "log_dirs": ["/test"]}
    running.reports["broker-1"]["others"] = [stranger]
    assert running.problems() == []


def test_a_static_quorum(old: Any) -> None:
    old.disk("controller-1")["static_quorum"] = True
    assert [line for line in old.problems() if "the quorum is static: the node would start without voters" in line]
    old.model["clusters"]["orders"]["quorum_voters"] = "1@controller-1:9093,2@controller-2:9093,3@controller-3:9093"
    assert old.problems() == []
    old.wipe("controller-2")
    assert [
        line
        for line in old.problems()
        if "is a blank controller, and no controller can be added to a static quorum" in line
    ]


@pytest.mark.parametrize(
    ("network", "expected"),
    [
        ({"listener.security.protocol.map": "PLAINTEXT:SASL_SSL"}, "a takeover would remove TLS and logins"),
        ({"controller.listener.names": "SSL"}, "a takeover would remove TLS and logins"),
        ({"authorizer.class.name": "acme.Guard"}, "a takeover would switch all ACLs off"),
        ({"advertised.listeners": "PLAINTEXT://broker-2:19092"}, "a takeover would advertise port 9092"),
        ({"advertised.listeners": "PLAINTEXT://203.0.113.2:9092"}, "Set kafka_address: 203.0.113.2"),
    ],
)
def test_clients_keep_protocol_address_and_authorizer(old: Any, network: dict[str, str], expected: str) -> None:
    old.reports["broker-2"]["others"][0]["network"] = {**BROKER, **network}
    [line] = old.problems()
    assert expected in line


def test_a_directory_with_a_slash_at_its_end(old: Any) -> None:
    old.reports["broker-2"]["others"][0].update(metadata_log_dir=f"{METADATA}/", log_dirs=[f"{DATA}/"])
    assert old.problems() == []


def test_nothing_is_installed_among_the_old_programs(old: Any) -> None:
    old.reports["broker-1"]["old_files"] = {"programs": "/opt/kafka_2.13-4.3.1"}
    [line] = old.problems()
    assert line.endswith("Set kafka_program_dir: /opt/kraftops_kafka/kafka.")
    old.model["nodes"]["broker-1"]["program_dir"] = "/opt/kraftops_kafka/kafka"
    assert old.problems() == []


def test_a_node_that_an_earlier_release_has_taken_over_gets_warnings(running: Any) -> None:
    running.reports["broker-1"]["old_files"] = {"programs": "/opt/kafka", "open_secrets": ["/etc/kafka/jaas.conf"]}
    assert running.problems() == []
    said = str(running.preflight()["warnings"])
    assert "Set kafka_program_dir: /opt/kraftops_kafka/kafka and run kraftops.kafka.site" in said
    assert "/etc/kafka/jaas.conf" in said


def test_the_refusal_of_a_node_exporter_names_its_variables(old: Any) -> None:
    old.reports["broker-1"]["listeners"].append({"port": 9100, "user": "nobody", "pid": 0, "command": "", "unit": ""})
    [line] = old.problems()
    assert "in node_exporter_port. If it is a node exporter, set node_exporter_install: false" in line
