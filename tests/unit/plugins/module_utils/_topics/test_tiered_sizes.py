"""The brokers report only the local segments of a tiered topic, and a confirmation must say so."""

from __future__ import annotations

from dataclasses import replace

import pytest

from tests.unit.plugins.module_utils._topics.test_plan import ORDERS, SEEN, made


@pytest.mark.parametrize(
    "change",
    [
        {"config": {"retention.bytes": 5000}},
        {"config": {"retention.ms": 1000}},
        {"config": {"remote.storage.enable": False}},
        {"state": "absent"},
    ],
)
def test_the_remote_tier_is_named_and_nothing_is_called_safe(change):
    tiered = replace(ORDERS, configs={**ORDERS.configs, "remote.storage.enable": "true", "retention.bytes": "-1"})
    seen = replace(SEEN, topics={"orders": tiered}, bytes={"orders": 2048}, beyond={"orders": {"retention.bytes": 0}})
    (problem,) = made({"name": "orders", **change}, seen=seen).problems
    assert ("none" in problem, "on the brokers' disks; the remote tier is not counted" in problem) == (False, True)
