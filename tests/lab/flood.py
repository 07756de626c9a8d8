"""A producer that fills the disks and never gives up, and what it leaves on the nodes."""

from __future__ import annotations

from contextlib import contextmanager

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.access import AccessNode
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import first_current
from tests.lab.ledger import CLIENT
from tests.lab.wire import library

TOPIC = "flood"
PRODUCE = (
    f"yes $(head -c 750 /dev/urandom | base64 -w0) | kcat -P -E -t {TOPIC} -X client.id=flood -X acks=all"
    " -X queue.buffering.max.kbytes=16384 -X reconnect.backoff.max.ms=1000"
)


@contextmanager
def flood(live):
    """Write as fast as the cluster accepts while the context lasts."""
    live.run(CLIENT, f"echo 'while true; do {PRODUCE}; sleep 1; done' >/run/flood")
    live.run(CLIENT, "systemd-run --collect --unit=flood --uid=root --property=KillSignal=KILL sh /run/flood")
    try:
        yield
    finally:
        live.run(CLIENT, "systemctl stop flood")


def read_free(live, disk):
    """Return the free MiB of a disk, by node."""
    found = live.everywhere(f"df --block-size=1M --output=avail {disk} | tail -n 1", live.nodes)
    return {name: int(text) for name, text in found.items()}


def read_reserves(live, disk):
    """Return the MiB that are allocated to the reserve of a disk, by node."""
    found = live.everywhere(f"du -cm {disk}/*/kraftops-reserve 2>/dev/null | tail -n 1 | cut -f1", live.nodes)
    return {name: int(text) for name, text in found.items()}


def count_flood(live):
    """Return how many messages, of 1,000 bytes each, the topic has ever accepted."""
    ends = live.run(CLIENT, f"kcat -Q {' '.join(f'-t {TOPIC}:{number}:-1' for number in range(3))}")
    return sum(int(line.split()[-1]) for line in ends.splitlines())


def read_rules(live):
    """Return the cluster's quotas and ACLs."""
    with first_current(lambda place: AccessNode(place, library()), [node.endpoint for node in live.brokers]) as node:
        return node.quotas(), node.acls()
