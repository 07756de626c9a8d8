"""A folder that was deleted to free space does not keep the longest copies of other partitions from leading."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Copies, Copy, Disks, Known
from ansible_collections.kraftops.kafka.plugins.module_utils._recovery.last_writes import choose_leaders, drop_given_up

WAITING = tuple(Copies(topic, number, -1, (1, 2), (2,)) for topic, number in (("flood", 0), ("flood", 1), ("pay", 0)))
DISKS = {
    1: Disks({"flood-1": Copy(0, 9), "pay-0": Copy(0, 9)}),
    2: Disks({"flood-1": Copy(0, 5), "pay-0": Copy(0, 5)}),
}


@pytest.mark.parametrize(("confirmed", "leaders"), [([], {}), (["pay"], {}), (["flood"], {"flood-1": 1, "pay-0": 1})])
def test_a_missing_folder_prevents_elections_unless_its_topic_is_confirmed(confirmed, leaders):
    known = Known(partitions=WAITING, unfenced=frozenset({1}))
    assert choose_leaders(drop_given_up(known, DISKS, confirmed), DISKS, [2]) == leaders
