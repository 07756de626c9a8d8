"""When rules are removed, and when they stay. A firewall in memory stands in; the scenario `systems` has the real ones."""

from __future__ import annotations

import getpass
import socket
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.programs import ProgramError
from ansible_collections.kraftops.kafka.plugins.module_utils._firewall import host
from ansible_collections.kraftops.kafka.plugins.module_utils._firewall.rules import (
    Entry,
    Firewall,
    Zone,
    with_own,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._steps import firewall_rules as step
from ansible_collections.kraftops.kafka.plugins.modules.internal import firewall_rules

LIVE, PERMANENT = (), ("--permanent",)
NAMES = {"node-2": ["10.0.0.2"], "node-3": ["10.0.0.3"]}


class Memory:
    NAME, STORES = "firewalld", (LIVE, PERMANENT)

    def __init__(self) -> None:
        self.running = True
        self.stores: dict[Any, set[Entry]] = {LIVE: set(), PERMANENT: set()}

    def is_running(self) -> bool:
        return self.running

    def read_rules(self, store: Any = LIVE) -> Firewall:
        return with_own(Firewall(self.NAME, [Zone("public", "default", [])], "public"), self.stores[store])

    def change_rules(self, store: Any, entries: set[Entry], add: bool) -> None:
        self.stores[store] = self.stores[store] | entries if add else self.stores[store] - entries


@pytest.fixture
def firewall(monkeypatch: pytest.MonkeyPatch) -> Memory:
    memory = Memory()
    monkeypatch.setattr(step, "KINDS", [memory])
    monkeypatch.setattr(host, "resolve_name", lambda name: {"addresses": NAMES.get(name, [])})
    return memory


@pytest.fixture
def settle(run_module: Any, firewall: Memory) -> Any:
    def run(*sources: str, port: int = 9095, check: bool = False, **options: Any) -> list[str]:
        result = run_module(firewall_rules.main, {"ports": [{"port": port, "sources": sources}], **options}, check)
        assert result["changed"] == bool(result["actions"])
        return [line.removeprefix(f"{firewall.NAME}: ") for line in result["actions"]]

    return run


def test_check_mode_then_a_run_then_nothing(settle: Any) -> None:
    runs = [settle("node-2", "10.5.0.0/16", check=check) for check in (True, False, False)]
    assert runs == [["open 9095/tcp to node-2, 10.5.0.0/16"]] * 2 + [[]]


@pytest.mark.parametrize("lost", [LIVE, PERMANENT])
def test_a_run_that_was_killed_between_the_stores_is_finished(settle: Any, firewall: Memory, lost: Any) -> None:
    settle("node-2")
    firewall.stores[lost].clear()
    assert settle("node-2") == ["open 9095/tcp to node-2"]
    firewall.stores[lost].clear()
    assert (settle(), firewall.stores) == (["close 9095/tcp to 10.0.0.2"], {LIVE: set(), PERMANENT: set()})


def test_opening_and_closing_can_be_done_apart(settle: Any) -> None:
    settle("node-2")
    assert settle("node-3", check=True, open=False) == ["close 9095/tcp to 10.0.0.2"]
    assert settle("node-3", close=False) == ["open 9095/tcp to node-3"]


@pytest.mark.parametrize("check", [False, True])
def test_a_port_that_lacks_a_rule_loses_none_in_a_run_that_opens_nothing(run_module, firewall, check, monkeypatch):
    warnings = []
    monkeypatch.setattr(step.AnsibleModule, "warn", lambda _module, text: warnings.append(text))

    def run(peers, clients, **options):
        ports = [{"port": 9094, "sources": [*peers, clients]}, {"port": 9095, "sources": peers}]
        return run_module(firewall_rules.main, {"ports": ports, **options}, check and bool(options))

    run(["node-2", "node-3"], "10.213.0.0/16")
    result = run(["node-2"], "10.0.0.0/8", open=False, needs_successors=True)
    assert result["actions"] == ["firewalld: close 9095/tcp to 10.0.0.3"]
    assert Entry("public", 9094, "tcp", "10.213.0.0/16") in firewall.stores[LIVE]
    [warning] = warnings
    assert "did not close 9094/tcp to 10.0.0.3, 10.213.0.0/16" in warning
    assert "kraftops.kafka.site" in warning


def test_a_name_that_does_not_resolve_loses_no_rule(settle: Any) -> None:
    settle("node-2", "10.5.0.0/16")
    assert settle("gone", "node-3") == ["open 9095/tcp to node-3", "close 9095/tcp to 10.5.0.0/16"]


def test_an_old_port_stays_open_while_our_service_listens(settle: Any, run_module: Any) -> None:
    with socket.create_server(("127.0.0.1", 0)) as server:
        port, users = server.getsockname()[1], [getpass.getuser()]
        settle("node-2", port=port)
        result = run_module(firewall_rules.main, {"users": users})
        assert (result["changed"], result["held"]) == (False, [f"close {port}/tcp to 10.0.0.2"])
        assert settle(users=["kafka"], check=True) == settle(port=port, users=users, check=True) == result["held"]
    assert settle(users=users) == result["held"]


def test_nothing_happens_where_no_firewall_runs(settle: Any, firewall: Memory) -> None:
    firewall.running = False
    assert (settle("node-2"), firewall.stores[PERMANENT]) == ([], set())


def test_an_error_of_the_firewall_is_passed_on(run_module: Any, firewall: Memory) -> None:
    def refuse() -> None:
        raise ProgramError("firewall-cmd: DBUS_ERROR")

    firewall.read_rules = refuse
    assert run_module(firewall_rules.main, {})["msg"] == "firewall-cmd: DBUS_ERROR. Repair the firewall, and run again."
