"""No host is ever cut off while an authority is replaced, wherever a run is killed."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.authorities import (
    ADD,
    DROP,
    USE,
    check_authorities,
    choose_step,
    describe_certificates,
)

DAY = 86400
HOSTS = ("node-1", "node-2", "node-3")


def authority(number: int, waits: bool = False) -> dict[str, Any]:
    name = f"CN=ca {number}"
    return {"id": f"ca-{number}", "subject": name, "issuer": name, "waits": waits, "ends": 900.0 * DAY}


@dataclass
class Host:
    """What is in its files, and what its process has loaded: the root of its certificate, and whom it trusts."""

    root: str = "ca-1"
    trusted: frozenset[str] = frozenset({"ca-1"})
    loaded: tuple[str, frozenset[str]] = ("ca-1", frozenset({"ca-1"}))


@dataclass
class Cluster:
    """A cluster in which a run can be killed after any of its changes."""

    authorities: list[dict[str, Any]] = field(default_factory=lambda: [authority(1)])
    hosts: dict[str, Host] = field(default_factory=lambda: {name: Host() for name in HOSTS})
    mode: str = "own"

    def find(self) -> list[tuple[str, dict[str, Any]]]:
        """Return what host_info reports."""
        return [
            (
                name,
                {
                    "cluster": "orders",
                    "folder": "/pki",
                    "file": name,
                    "path": "cert",
                    "trust": "trust",
                    "mode": self.mode,
                    "authorities": self.authorities,
                    "root": self.authorities[0]["id"],
                    "installed": {"root": host.root, "ends": 9 * DAY},
                    "trusted": sorted(host.trusted),
                    "changed": [
                        *["cert"] * (host.root != host.loaded[0]),
                        *["trust"] * (host.trusted != host.loaded[1]),
                    ],
                },
            )
            for name, host in self.hosts.items()
        ]

    def problems(self) -> list[str]:
        return [f"{problem.host}: {problem.variable}: {problem.why}" for problem in check_authorities(self.find())]

    def step(self) -> str:
        """Take the next step on the control node."""
        step = str(choose_step("orders", self.find(), [])["step"])
        if step == ADD:
            self.authorities = [*self.authorities, authority(len(self.authorities) + 1, waits=True)]
        elif step == USE:
            self.authorities = [self.authorities[-1], *self.authorities[:-1]]
        elif step == DROP:
            self.authorities = self.authorities[:1]
        return step

    def site(self) -> Iterator[None]:
        """Do what site.yml does: first the files of all hosts, then one restart after the other."""
        assert self.problems() == []
        for host in self.hosts.values():
            host.trusted = frozenset(item["id"] for item in self.authorities)
            yield
            host.root = self.authorities[0]["id"]
            yield
        for host in self.hosts.values():
            host.loaded = (host.root, host.trusted)
            yield

    def run(self, until: int = 99) -> None:
        """Run site.yml, killed after some changes; all nodes accept each other at any time."""
        for number, _change in enumerate(self.site()):
            served = {host.loaded[0] for host in self.hosts.values()}
            assert [host for host in self.hosts.values() if not served <= host.loaded[1]] == []
            if number == until:
                return


@pytest.mark.parametrize("killed_at", [(step, change) for step in range(3) for change in range(9)])
def test_a_killed_run_is_continued(killed_at: tuple[int, int]) -> None:
    cluster, steps = Cluster(), []
    for number in range(3):
        steps.append(cluster.step())
        if killed_at[0] == number:
            cluster.run(until=killed_at[1])
            if killed_at[1] < 8 and cluster.problems() == []:
                assert cluster.step() == ""  # the present step is not finished
        cluster.run()
    assert steps == [ADD, USE, DROP]
    assert {(host.loaded, host.root) for host in cluster.hosts.values()} == {(("ca-2", frozenset({"ca-2"})), "ca-2")}


def test_a_host_that_restarts_by_itself_is_accepted() -> None:
    cluster = Cluster()
    for _step in range(3):
        cluster.step()
        cluster.run(until=5)
        host = cluster.hosts["node-2"]
        host.loaded = (host.root, host.trusted)
        cluster.run()


def test_nothing_is_dropped_that_is_needed() -> None:
    """As when someone edits ca.crt."""
    cluster = Cluster(authorities=[authority(1), authority(2)])
    cluster.run()
    cluster.authorities = [authority(2)]
    assert cluster.problems() == [
        f"{name}: /pki/ca.crt: no longer contains the authority that signed this host's certificate" for name in HOSTS
    ]


def test_no_certificate_of_an_authority_that_others_do_not_trust_yet() -> None:
    cluster = Cluster(authorities=[authority(2), authority(1)], mode="files")
    assert cluster.problems()[0] == (
        "node-1: /pki/node-1: belongs to an authority that node-1, node-2, node-3 will trust only after a restart"
    )


@pytest.mark.parametrize(
    ("change", "silent", "text"),
    [
        ({}, ["monitor-1"], "monitor-1 did not answer, and may need the previous authority."),
        ({"mode": "csr"}, [], "another authority signs its certificates."),
        ({"authorities": [{**authority(1), "issuer": "CN=company"}]}, [], "its authority is an intermediate one."),
    ],
)
def test_when_it_is_refused(change: dict[str, Any], silent: list[str], text: str) -> None:
    found = choose_step("orders", Cluster(**change).find(), silent)
    assert (found["step"], found["refused"]) == ("", True)
    assert found["text"].startswith(f"orders: {text}")


def test_when_certificates_expire() -> None:
    assert describe_certificates("orders", Cluster().find()[:1], 2.0 * DAY) == [
        "orders: 1 certificate, files in /pki",
        "  node-1: expires in 7 days, signed under CN=ca 1",
        "  authority CN=ca 1: expires in 898 days",
    ]
