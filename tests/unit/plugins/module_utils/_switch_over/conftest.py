from __future__ import annotations

import pytest

from tests.unit.plugins.module_utils._switch_over.sites import ORDERS, Sites


@pytest.fixture
def sites(monkeypatch):
    """A mirror that has copied 100 messages, of which the group billing has read 30."""
    made = Sites(monkeypatch)
    made.produce(100)
    made.source.move("billing", {ORDERS: 30})
    assert made.play("connect").is_green
    made.probe()
    made.now, made.writes = 0, 0
    return made
