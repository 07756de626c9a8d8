"""The filter preflight: where its reports come from, what it returns, how disks are confirmed."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.preflight_verdict import (
    FilterModule,
    confirmed,
    preflight,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import Findings
from ansible_collections.kraftops.kafka.plugins.module_utils._host.operating_systems import supported_systems
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.host_artifacts import check_artifacts
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.answers import (
    find_causes,
    find_reports,
    gather_answers,
)
from ansible_collections.kraftops.kafka.plugins.plugin_utils._artifact_components import components


def test_it_is_found_by_its_name() -> None:
    assert FilterModule().filters()["_preflight"].__wrapped__ is preflight


def test_shape_of_the_result(fleet: Any) -> None:
    fleet.reports["broker-1"]["os"]["id"] = "other"
    result = fleet.preflight()
    assert sorted(result) == [
        "certificates",
        "guard",
        "informants",
        "left_alone",
        "lines",
        "next_steps",
        "nodes",
        "predecessors",
        "problems",
        "security",
        "warnings",
    ]
    assert result["problems"] == [
        {
            "host": "broker-1",
            "variable": "operating system",
            "value": "Debian GNU/Linux 13 (trixie)",
            "why": f"not supported; use {supported_systems()}",
            "fix": "If it is compatible with one of them, name that system, as in host_system_like: rhel 9 (docs/systems.md)",
        }
    ]
    assert sorted(result["nodes"]) == sorted(fleet.model["nodes"])
    assert sorted(result["nodes"]["broker-1"]) == [
        "added",
        "cluster_id",
        "directories",
        "first_start",
        "format",
        "guard",
        "manifest",
        "started",
    ]


CONFIRMED: list[tuple[Any, set[str]]] = [
    ([], set()),
    ("", set()),
    ("a:/x", {"a:/x"}),
    ("a:/x, b:/y/", {"a:/x", "b:/y"}),
    (["a:/x", " b:/y/ "], {"a:/x", "b:/y"}),
]


@pytest.mark.parametrize(("value", "expected"), CONFIRMED)
def test_confirmed(value: Any, expected: set[str]) -> None:
    assert confirmed(value) == expected


def test_reports_come_from_the_run_and_from_the_others() -> None:
    model: dict[str, Any] = {"nodes": {"a": {}, "b": {}, "c": {}, "d": {}, "e": {}}}
    others = [{"item": "c", "report": 3}, {"item": "d", "unreachable": True}]
    hostvars = {
        "a": {"__kafka_report": {"report": 1}, "__kafka_other_reports": {"skipped": True}},
        "b": {"__kafka_report": {"unreachable": True}, "__kafka_other_reports": {"results": others}},
        "c": {},
        "d": {},
        "e": {"__kafka_report": {"skipped": True}},
    }
    answers, outside = gather_answers(read_results(hostvars, model["nodes"]))
    assert (sorted(answers), outside) == (["a", "b", "c", "d"], {"c", "d"})
    assert find_reports(answers) == {"a": 1, "c": 3}
    assert sorted(find_causes(answers)) == ["b", "d"]


def test_without_others_and_confirmations(running: Any) -> None:
    hostvars = {name: {"__kafka_report": {"report": report}} for name, report in running.reports.items()}
    result = preflight(running.whole_model(), hostvars)
    assert result["problems"] == []
    assert {item["format"] for item in result["nodes"].values()} == {"none"}


def test_a_running_node_outside_the_limit_can_tell_about_the_cluster(running: Any) -> None:
    running.limit = {"broker-1"}
    running.stop("broker-1")
    assert running.preflight()["informants"] == {"orders": "broker-2"}
    running.stop("broker-2", "broker-3")
    assert running.preflight()["informants"] == {"orders": "controller-1"}
    running.stop(*running.reports)
    assert running.preflight()["informants"] == {"orders": ""}


def test_a_cluster_outside_the_limit_is_not_judged(running: Any) -> None:
    """Not even one that does not answer."""
    running.add("payments-1", 1, "combined", "payments")
    running.limit, running.silent = {"payments-1"}, {"broker-1", "controller-1"}
    assert running.problems() == []
    assert set(running.preflight()["nodes"]) == {"payments-1"}


def test_a_cluster_that_nobody_asked_is_not_judged(fleet: Any) -> None:
    """A run that touches monitoring hosts only."""
    fleet.add_monitor()
    hostvars: dict[str, Any] = {name: {} for name in fleet.model["nodes"]} | {
        "monitor-1": {"__kafka_monitoring_report": fleet.monitors["monitor-1"]}
    }
    result = preflight(fleet.whole_model(), hostvars)
    assert (result["problems"], result["warnings"], result["nodes"]) == ([], [], {})


ALONE = [
    (
        "maintenance",
        "in maintenance",
        "broker-2: kafka_maintenance = true: skipped; safety checks treat it as unavailable. "
        "Remove kafka_maintenance when the node may be changed again. [node_skipped]",
    ),
    (
        "masked",
        "its unit is masked",
        "broker-2: kafka.service = masked: skipped; safety checks treat it as unavailable. "
        "Unmask it (systemctl unmask --runtime kafka.service) when the node may be changed again. [node_skipped]",
    ),
]


def leave_alone(fleet: Any, how: str, name: str = "broker-2") -> None:
    """Say in the inventory, or on the host, that a node is to be left alone."""
    if how == "maintenance":
        fleet.model["nodes"][name]["maintenance"] = True
    else:
        fleet.reports[name]["kafka_masked"] = True


@pytest.mark.parametrize(("how", "why", "said"), ALONE)
def test_a_node_that_is_left_alone_is_named_and_nothing_is_decided_for_it(
    running: Any, how: str, why: str, said: str
) -> None:
    leave_alone(running, how)
    running.wipe("broker-2")  # its disks are nobody's business now
    result = running.preflight()
    assert result["left_alone"] == {"broker-2": why}
    assert result["lines"] == {"problems": [], "warnings": [said]}
    assert sorted(result["nodes"]) == sorted(set(running.model["nodes"]) - {"broker-2"})


@pytest.mark.parametrize(("how", "why", "_said"), ALONE)
def test_a_first_start_leaves_nobody_alone(fleet: Any, how: str, why: str, _said: str) -> None:
    leave_alone(fleet, how)
    assert fleet.preflight()["lines"]["problems"] == [
        "kafka_cluster_name = orders: the cluster does not exist yet, and these nodes are skipped: "
        f"broker-2 ({why}). The first start needs every node. Run again when they may be started."
    ]


@pytest.mark.parametrize(("how", "way"), [("maintenance", "Remove kafka_maintenance"), ("masked", "systemctl unmask")])
@pytest.mark.parametrize(
    ("variable", "value"), [("kafka_replace", "broker-2"), ("kafka_accept_new_disk", "broker-2:/var/lib/kafka/data")]
)
def test_a_run_that_is_meant_for_a_skipped_node_is_refused(running, how, way, variable, value):
    leave_alone(running, how)
    running.wipe("broker-2")
    if variable == "kafka_replace":
        running.options["replace"] = value
    else:
        running.accepted = [value]
    result = running.preflight()
    assert [(item["host"], item["variable"], item["value"]) for item in result["problems"]] == [
        ("broker-2", variable, value)
    ]
    [step] = result["next_steps"]
    assert (step["playbook"], way in step["text"], "broker-2" in step["text"]) == ("again", True, True)


def test_a_skipped_node_is_found_among_several_that_are_replaced(running):
    leave_alone(running, "maintenance")
    running.options["replace"] = "broker-1,broker-2"
    assert [item["host"] for item in running.preflight()["problems"] if "skip" in item["why"]] == ["broker-2"]


def test_a_new_disk_of_a_removed_node_leads_to_its_replacement(running):
    running.reports["broker-2"]["manifest"]["removed"] = True
    running.accepted = ["broker-2:/var/lib/kafka/data"]
    [step] = running.preflight()["next_steps"]
    assert (step["playbook"], step["variables"]) == (
        "replace",
        {"kafka_replace": "broker-2", "kafka_accept_new_disk": "broker-2:/var/lib/kafka/data"},
    )


def test_a_silent_node_in_maintenance_is_no_surprise(running: Any) -> None:
    leave_alone(running, "maintenance")
    running.silent = {"broker-2"}
    assert running.preflight()["lines"]["warnings"] == [ALONE[0][2]]


def test_a_host_whose_architecture_has_no_digest(fleet: Any, defaults: Any) -> None:
    """The catalogue has programs for both; here the user's own version has a digest for one of them."""
    own = {"node_exporter": {"versions": {"9.9.9": {"digests": {"amd64": "sha256:" + "0" * 64}}}}}
    said = {"kafka_artifacts_catalogue": own, "node_exporter_version": "9.9.9"}
    groups = {"kafka_brokers": ["broker-1", "broker-2"]}
    missing = check_artifacts(
        groups, dict.fromkeys(groups["kafka_brokers"], said), defaults, components, (), Findings()
    )
    fleet.model["missing_programs"] = missing
    assert fleet.problems() == []
    fleet.reports["broker-2"]["machine"] = "aarch64"
    (line,) = fleet.problems()
    assert line.startswith(
        "broker-2: node_exporter_version = 9.9.9: no known digest for arm64 (known: amd64), so the file cannot "
    )
    assert "set kafka_artifacts_catalogue" in line


@pytest.mark.parametrize(
    ("host", "address", "is_own", "runs", "warned"),
    [
        ("controller-1", "192.0.2.1", False, False, True),
        ("controller-1", "2001:db8::1", False, False, True),
        ("controller-1", "192.0.2.1", False, True, False),
        ("controller-1", "192.0.2.1", True, False, False),
        ("controller-1", "c1.example.com", False, False, False),
        ("broker-1", "192.0.2.1", False, False, False),
    ],
)
def test_a_first_start_advises_names_for_controllers(fleet, host, address, is_own, runs, warned):
    if runs:
        fleet.run()
    fleet.model["nodes"][host].update(address=address, has_own_address=is_own)
    assert [item["host"] for item in fleet.preflight()["warnings"] if "DNS name" in item["fix"]] == [host] * warned
