"""The share of the time in which a JVM pauses. The scenario slow freezes real ones."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._usage import stalls
from tests.unit.plugins.clock import Clock


@pytest.mark.parametrize(
    ("frozen", "running", "least", "most"),
    [
        (0, 1, 0, 0),
        (0.2, 0.2, 0, 0),
        (0.8, 0.05, 0.85, 0.95),
        (0.8, 0.35, 0.6, 0.75),
        (1, 60, 0.15, 0.25),
        (8, 1, 1, 1),
    ],
    ids=["healthy", "short pauses", "nearly always", "two thirds", "one pause", "longer than the watch"],
)
def test_the_share_follows_the_pauses(monkeypatch, frozen, running, least, most):
    clock = Clock(monkeypatch)

    def answer(_url, _timeout):
        clock.sleep(max(frozen - clock.now % (frozen + running), 0) + 0.003)

    monkeypatch.setattr(stalls, "is_alive", answer)
    assert least <= stalls.watch_stalls("http://127.0.0.1:9404", 5) <= most
    assert clock.now >= 5
