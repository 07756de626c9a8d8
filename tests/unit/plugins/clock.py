"""Clocks and limits with which a test passes however slow the machine is."""

from __future__ import annotations

import time
from collections.abc import Callable

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base import waiting

# Seconds. The limit for anything that should succeed: only a hang reaches it.
HANG = 300


def wait_until(check: Callable[[], object]) -> None:
    """Wait for something that another process or thread does."""
    limit = time.monotonic() + HANG
    while not check():
        assert time.monotonic() < limit, f"still waiting after {HANG} s"
        time.sleep(0.05)


def stop_clocks(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let no more time pass in this process, so that ages and durations are exact."""
    now, monotonic = time.time(), time.monotonic()
    monkeypatch.setattr(time, "time", lambda: now)
    monkeypatch.setattr(time, "monotonic", lambda: monotonic)
    monkeypatch.setattr(time, "clock_gettime", lambda _clock: monotonic)


class Clock:
    """Time that passes only by sleeping. Every `Wait` uses it, and so do the given modules."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *modules: object) -> None:
        self.now = 0.0
        self.shortest_sleep = 0.0
        for module in (waiting, *modules):
            monkeypatch.setattr(module, "time", self)

    def monotonic(self) -> float:
        return self.now

    def sleep(self, seconds: float) -> None:
        self.now += max(seconds, self.shortest_sleep)
