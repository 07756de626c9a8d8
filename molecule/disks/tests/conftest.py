"""An inventory that the tests edit as an operator would, and messages that flow through every test."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
import yaml

from tests.lab.accidents import run, wait_until_whole
from tests.lab.disks import BROKERS, CONTROLLERS, renew_hosts
from tests.lab.ledger import Ledger
from tests.lab.live import Live

FIRST = Path(__file__).parents[1] / "combined/hosts.yml"


class Inventory:
    """The file that takes the place of combined/hosts.yml. It lives as long as the containers, whose state it describes."""

    def __init__(self, path):
        self.path = path
        self.data = yaml.safe_load((path if path.exists() else FIRST).read_text(encoding="utf-8"))
        self._write()

    @property
    def controllers(self):
        return set(self.data["kafka"]["children"]["kafka_controllers"]["hosts"])

    def reset(self):
        """Undo all edits."""
        self.data = yaml.safe_load(FIRST.read_text(encoding="utf-8"))
        self._write()

    def set_host(self, host, **variables):
        """Give a host these variables, and no others."""
        self.data["kafka"].setdefault("hosts", {})[host] = variables
        self._write()

    def set_cluster(self, **variables):
        """Give all nodes these variables, and no others but their version."""
        self.data["kafka"]["vars"] = {"kafka_version": self.data["kafka"]["vars"]["kafka_version"], **variables}
        self._write()

    def set_controllers(self, *hosts):
        self.data["kafka"]["children"]["kafka_controllers"]["hosts"] = {host: {} for host in hosts}
        self._write()

    def _write(self):
        self.path.write_text(yaml.safe_dump(self.data), encoding="utf-8")


@pytest.fixture(scope="session", autouse=True)
def inventory():
    edited = Inventory(Path(os.environ["KRAFTOPS_RUN"]) / "disks/edited.yml")
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("ANSIBLE_INVENTORY", os.environ["ANSIBLE_INVENTORY"].replace(str(FIRST), str(edited.path)))
        yield edited


def begin_ledger(ledger):
    ledger.acknowledged.clear()
    ledger.create("ledger", "--partitions=6")
    ledger.write("ledger", 3000)


@pytest.fixture(scope="session")
def ledger(live):
    """The topic `ledger`, with partitions on all disks."""
    ledger = Ledger(live)
    begin_ledger(ledger)
    return ledger


@pytest.fixture(scope="module")
def combined(live, ledger, inventory):
    """Three combined nodes and three bare hosts. If the nodes have handed their votes over, all hosts are set up anew."""
    if inventory.controllers != set(BROKERS):
        renew_hosts(live, *BROKERS, *CONTROLLERS)
        inventory.reset()
        run("site")
        now = Live()
        live.names, live.nodes = now.names, now.nodes
        wait_until_whole(live, BROKERS)
        begin_ledger(ledger)


@pytest.fixture
def dedicated(live, inventory):
    """Dedicated controllers, which keep their quorum when all brokers die."""
    if inventory.controllers != set(CONTROLLERS):
        inventory.set_controllers(*BROKERS, *CONTROLLERS)
        run("site")
        inventory.set_controllers(*CONTROLLERS)
        run("site", "-e", f"kafka_change_roles={','.join(BROKERS)}")
    now = Live()
    live.hosts.update(now.hosts)
    live.ips.update(now.ips)
