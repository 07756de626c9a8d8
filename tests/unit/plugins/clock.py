"""A clock for tests of code that waits."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base import waiting


class Clock:
    """Time that passes only by sleeping. Every `Wait` uses it, and so do the given modules."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *modules: object) -> None:
        self.now = 0.0
        for module in (waiting, *modules):
            monkeypatch.setattr(module, "time", self)

    def monotonic(self) -> float:
        return self.now

    def sleep(self, seconds: float) -> None:
        self.now += seconds
