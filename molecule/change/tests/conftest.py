"""The cluster is whole before anything is changed, and is brought back to the inventory when a test has failed.

A roll takes minutes, so no test takes its properties back. Each says what it needs, and nodes restart only if they differ from that.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator

import pytest

from tests.lab.change import CONFIRMED, LOCK, READ_ONLY, properties, site, wait_until_whole
from tests.lab.live import Live
from tests.lab.traffic import Traffic

# What tests do to nodes and would take back themselves, had they not failed.
MEND = f"systemctl unmask --runtime kafka; systemctl kill --signal=CONT kafka; rm -f {LOCK}; systemctl start kafka"


@pytest.fixture(scope="session", autouse=True)
def whole(live: Live, request: pytest.FixtureRequest) -> Iterator[None]:
    """Every claim asserts its own starting health."""
    wait_until_whole(live)
    yield
    if request.session.testsfailed:
        live.everywhere(MEND, live.nodes)
        site(*CONFIRMED)


def find_changed(live: Live) -> set[str]:
    """Return the nodes that have the read-only property of the tests, which the inventory does not have."""
    found = live.everywhere(f"grep '^{READ_ONLY}=' /etc/kafka/server.properties || true", live.nodes)
    return {name for name, line in found.items() if line}


@pytest.fixture
def as_declared(live: Live) -> None:
    """No node has a read-only property that the inventory does not have."""
    if find_changed(live):
        assert site().code == 0
        wait_until_whole(live)


@pytest.fixture
def ensure_changed(live: Live) -> Callable[[Iterable[str]], None]:
    """Return a function that gives nodes the read-only property, so that a run of the inventory has to restart them."""

    def ensure(names: Iterable[str]) -> None:
        if missing := set(names) - find_changed(live):
            assert site(*properties(all={READ_ONLY: 600}), "--limit", ",".join(sorted(missing))).code == 0

    return ensure


@pytest.fixture
def traffic(live: Live) -> Iterator[Traffic]:
    """A topic that every broker leads, with messages as long as the test wants."""
    traffic = Traffic(live)
    yield traffic
    traffic.remove()


@pytest.fixture
def replicated(live: Live) -> Iterator[None]:
    """A topic with messages and replicas on every broker. A new cluster has none, so any of its brokers can be spared."""
    with Traffic(live) as writer:
        wait_until_whole(live)
    yield
    writer.remove()
