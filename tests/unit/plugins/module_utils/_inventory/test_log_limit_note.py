"""The inventory check states the total size of the logs before a heap is chosen."""

from __future__ import annotations

import pytest

from tests.unit.plugins.inventories import Inventory


@pytest.mark.parametrize(
    ("variables", "may_grow"), [({}, True), ({"kafka_heap": "2g"}, False), ({"kafka_tuning": "none"}, False)]
)
def test_the_total_says_whether_a_chosen_heap_can_add_to_it(variables, may_grow):
    notes = str(Inventory().set("all", **variables).check()["answers"])
    assert "a heap dump need at most" in notes
    assert ("A larger heap that is chosen" in notes) == may_grow
