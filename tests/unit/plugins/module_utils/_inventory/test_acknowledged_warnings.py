"""Warnings that the inventory acknowledges are only counted."""

from __future__ import annotations

from typing import Any

import pytest

VARIABLE = "kafka_acknowledged_warnings"
ONE = f"1 warning acknowledged in {VARIABLE}."


def test_each_host_acknowledges_its_own_warning(inventory: Any) -> None:
    inventory.set("brokers", kafka_por=1)
    assert inventory.check()["lines"][1].endswith("or use another prefix. [unused_variable]")
    checked = inventory.set("broker-1", **{VARIABLE: ["unused_variable"]}).check()
    assert ([item["host"] for item in checked["warnings"]], checked["lines"][2]) == (["broker-2, broker-3"], ONE)
    checked = inventory.set("brokers", **{VARIABLE: ["unused_variable"]}).check()
    assert (checked["warnings"], checked["lines"][0]) == ([], ONE)


@pytest.mark.parametrize(("host", "left"), [("all", []), ("broker-2", []), ("monitor-1", ["no_racks"])])
def test_a_warning_about_a_cluster_needs_one_of_its_hosts(inventory: Any, host: str, left: list[str]) -> None:
    inventory.set("all", kafka_rack=None).set(host, **{VARIABLE: ["no_racks"]})
    assert [item["name"] for item in inventory.check()["warnings"]] == left


def test_hosts_that_are_otherwise_ignored_can_acknowledge_that(inventory: Any) -> None:
    inventory.groups["kafka_connect"], inventory.hostvars["other-1"] = ["other-1"], {}
    assert len(inventory.warnings()) == 1
    assert inventory.set("other-1", **{VARIABLE: ["connect_group_ignored"]}).warnings() == []


def test_a_refusal_cannot_be_acknowledged(inventory: Any) -> None:
    refused = inventory.set("all", kafka_rack="a").problems()
    assert refused
    assert inventory.set("all", **{VARIABLE: ["rack_placement"]}).problems() == refused
    inventory.set("all", kafka_placement_policy="warn")
    assert (inventory.problems(), inventory.warnings()) == ([], [])


@pytest.mark.parametrize("name", ["root_filesystem", "[root_file_system]"])
def test_an_unknown_name_gets_the_nearest_ones(inventory: Any, name: str) -> None:
    [problem] = inventory.set("broker-1", **{VARIABLE: ["no_racks", name]}).problems()
    assert problem.startswith(
        f"broker-1: {VARIABLE} = {name}: not a known name. The nearest names are root_file_system, "
    )


@pytest.mark.parametrize("value", ["no_racks", {"no_racks": True}, [["no_racks"]], [None], 3])
def test_anything_but_a_list_of_names_is_rejected(inventory: Any, value: Any) -> None:
    [problem] = inventory.set("broker-1", **{VARIABLE: value}).problems()
    assert problem.startswith(f"broker-1: {VARIABLE}")


def test_the_preflight_counts_them_and_still_refuses(fleet: Any) -> None:
    for name in ("broker-1", "broker-2"):
        fleet.reports[name]["cpus"] = 1
    fleet.model["acknowledged"] = {"few_cores": ["broker-1"], "small_page_cache": ["broker-1"]}
    shown, count = fleet.preflight()["lines"]["warnings"]
    assert (shown.partition(":")[0], count) == ("broker-2", ONE)
    fleet.reports["broker-1"]["memory_bytes"] = 1 << 30
    assert [problem["variable"] for problem in fleet.preflight()["problems"]] == ["kafka_heap"]
