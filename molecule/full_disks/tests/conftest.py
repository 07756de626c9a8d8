"""The messages that must survive, the topic that fills the disks, and changes of the inventory."""

from __future__ import annotations

import json
import os

import pytest

from tests.lab.accidents import wait_until_whole
from tests.lab.flood import TOPIC, read_free
from tests.lab.ledger import Ledger
from tests.lab.live import wait_for


@pytest.fixture(scope="session")
def ledger(live):
    """The topic `ledger`, with messages on all brokers."""
    ledger = Ledger(live)
    ledger.create("ledger", "--partitions=6")
    ledger.write("ledger", 5000)
    return ledger


@pytest.fixture(autouse=True)
def empty_topic(live):
    """Begin with a whole cluster, and with a new topic that keeps everything for a week."""
    wait_until_whole(live, live.nodes)
    live.run("node-1", f"kafka-topics --delete --if-exists --topic={TOPIC}")
    wait_for("empty disks", 120, lambda: min(read_free(live, "/srv/first").values()) > 300)
    live.run("node-1", f"kafka-topics --create --topic={TOPIC} --partitions=3")


@pytest.fixture
def declare(tmp_path, monkeypatch):
    """Return a function that adds variables, and variables of hosts, to the inventory; each call replaces the last."""
    path = tmp_path / "additions.yml"
    monkeypatch.setenv("ANSIBLE_INVENTORY", f"{os.environ['ANSIBLE_INVENTORY']},{path}")

    def write(hosts=None, **variables):
        path.write_text(json.dumps({"kafka": {"vars": variables, "hosts": hosts or {}}}), encoding="utf-8")

    write()
    return write
