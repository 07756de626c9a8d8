"""The messages of this scenario: all tests add to them, and read all of them back."""

from __future__ import annotations

import pytest

from tests.lab.accidents import DISKS, run, wait_until_whole
from tests.lab.ledger import Ledger


@pytest.fixture(scope="session")
def ledger(live):
    """The messages that the present cluster has acknowledged."""
    return Ledger(live)


@pytest.fixture(autouse=True)
def cluster(live, ledger):
    """Provide a cluster with the topic `ledger` on all brokers. If a test has erased the cluster, set up a new one."""
    if "kafka.service" not in live.run(live.controllers[0].name, "ls /etc/systemd/system").split():
        live.everywhere(f"rm -rf {' '.join(DISKS)} /etc/kafka/manifest.json", live.nodes)
        run("site")
        wait_until_whole(live, [node.name for node in live.brokers])
        ledger.acknowledged.clear()
    if "ledger" not in ledger.acknowledged:
        ledger.create("ledger", "--partitions=8")
