"""What the addresses of hosts mean on the others."""

from __future__ import annotations

from typing import Any

import pytest

NAME = "broker-1"
OTHERS = "controller-1, controller-2, controller-3 and 2 more"


def answer(fleet: Any, host: str, *addresses: str, error: str = "") -> None:
    fleet.reports[host]["names"][NAME] = {"addresses": list(addresses), "error": error}


def refused(fleet: Any, what: str) -> None:
    assert fleet.problems() == [f"{NAME}: kafka_address = {NAME}: {what}"]


@pytest.mark.parametrize("host", ["broker-2", NAME])
def test_a_name_that_does_not_resolve(fleet: Any, host: str) -> None:
    answer(fleet, host, error="Name or service not known")
    fix = "Add the name there (DNS or /etc/hosts), or set kafka_address to a name that every node can resolve."
    refused(fleet, f"does not resolve on {host}: Name or service not known. {fix}")


def test_a_name_that_resolves_differently(fleet: Any) -> None:
    answer(fleet, "broker-2", "10.9.9.9", "fe80::1%eth0")
    seen = "10.0.0.11 on controller-1, controller-2, controller-3, broker-3; 10.9.9.9, fe80::1%eth0 on broker-2"
    refused(fleet, f"resolves differently: {seen}. Make the name resolve to one address on every node.")


@pytest.mark.parametrize("address", ["127.0.1.1", "::1"])
def test_a_name_that_means_every_host_itself(fleet: Any, address: str) -> None:
    for host in fleet.reports:
        answer(fleet, host, address)
    fix = "Fix /etc/hosts there, or set kafka_address to an address that every node can reach."
    refused(
        fleet,
        f"resolves to the loopback address {address} on {OTHERS}, which points each of those hosts to itself. {fix}",
    )


OWN = [
    ["127.0.1.1"],
    ["10.0.0.11", "127.0.1.1"],
    ["::1"],
    ["127.0.0.2", "fe80::1%eth0"],
    ["10.0.0.11", "172.17.0.1", "fe80::1%eth0"],
]


@pytest.mark.parametrize("addresses", OWN)
def test_what_a_host_takes_its_own_name_for(fleet: Any, addresses: list[str]) -> None:
    """Debian's installer writes 127.0.1.1; nss-myhostname gives every address of the host."""
    answer(fleet, NAME, *addresses)
    assert fleet.problems() == []


def test_every_host_may_be_as_debian_s_installer_made_it(fleet: Any) -> None:
    for host, report in fleet.reports.items():
        report["names"][host]["addresses"] = ["127.0.1.1"]
    assert fleet.problems() == []


def test_a_host_that_takes_its_own_name_for_another_host(fleet: Any) -> None:
    answer(fleet, NAME, "10.9.9.9")
    refused(
        fleet,
        "resolves to 10.9.9.9 on this host itself, but to 10.0.0.11 on the others. Make this host's name resolve to its own address "
        "there (Debian's 127.0.1.1 is fine), or set kafka_address.",
    )


def test_a_node_alone_may_be_local(make_fleet: Any) -> None:
    fleet = make_fleet(0, 0, 1)
    fleet.reports["node-1"]["names"]["node-1"]["addresses"] = ["127.0.1.1"]
    assert fleet.problems() == []


def test_prometheus_must_find_the_nodes(fleet: Any) -> None:
    report = fleet.add_monitor()
    report["names"][NAME] = {"addresses": [], "error": "Name or service not known"}
    fix = "Add the name there (DNS or /etc/hosts), or set kafka_address to a name that every node can resolve."
    refused(fleet, f"does not resolve on monitor-1: Name or service not known. {fix}")
