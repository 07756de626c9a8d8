"""One machine under two names, and copies of one disk."""

from __future__ import annotations

from typing import Any

import pytest

LINE = (
    "{}: ansible_host: is the same machine as broker-1: both have boot id boot of broker-1 and the same network. "
    "Remove one of the two names from the inventory, or fix its ansible_host."
)


def alias(fleet: Any, name: str) -> None:
    """Let a host be broker-1."""
    report = fleet.monitors[name]["report"] if name in fleet.monitors else fleet.reports[name]
    report["identity"] = dict(fleet.reports["broker-1"]["identity"])


def test_two_names_of_one_machine(fleet: Any) -> None:
    alias(fleet, "broker-2")
    assert fleet.problems() == [LINE.format("broker-2")]


def test_names_in_two_clusters_and_of_a_monitoring_host(fleet: Any) -> None:
    fleet.add("node-9", 9, "combined", "billing")
    fleet.add_monitor()
    alias(fleet, "node-9")
    alias(fleet, "monitor-1")
    assert LINE.format("monitor-1, node-9") in fleet.problems()


def test_a_host_that_does_both_is_one(fleet: Any) -> None:
    fleet.add_monitor("broker-1")
    alias(fleet, "broker-1")
    assert [line for line in fleet.problems() if "same machine" in line] == []


OTHERS: list[tuple[str, dict[str, Any]]] = [
    ("a container on the same kernel", {"namespaces": "net:[9] pid:[9] uts:[9]"}),
    ("containers of one image", {"namespaces": "net:[9] pid:[9] uts:[9]", "hardware": ["aa"]}),
    ("a machine that was copied while it ran", {"hardware": ["52:54:00:00:00:99"]}),
    ("another start", {"boot_id": "other"}),
]


@pytest.mark.parametrize("change", [item[1] for item in OTHERS], ids=[item[0] for item in OTHERS])
def test_what_is_another_machine(fleet: Any, change: dict[str, Any]) -> None:
    alias(fleet, "broker-2")
    fleet.reports["broker-2"]["identity"].update(change)
    assert fleet.problems() == []


def test_kernels_that_do_not_say_are_not_judged(fleet: Any) -> None:
    alias(fleet, "broker-2")
    for name in ("broker-1", "broker-2"):
        fleet.reports[name]["identity"]["boot_id"] = ""
    assert fleet.problems() == []


@pytest.mark.parametrize("container", ["", "lxc"])
def test_a_copy_of_a_disk_is_a_warning(fleet: Any, container: str) -> None:
    fleet.reports["broker-2"]["identity"]["machine_id"] = "id of broker-1"
    for name in ("broker-1", "broker-2"):
        fleet.reports[name]["container"] = container
    result = fleet.preflight()
    line = (
        "broker-2: machine id = id of broker-1: has the same machine id as broker-1, so one is a clone: DHCP may give both "
        "the same address. Empty /etc/machine-id, run systemd-machine-id-setup and restart the host. [cloned_machine]"
    )
    assert (result["problems"], result["lines"]["warnings"]) == ([], [] if container else [line])
