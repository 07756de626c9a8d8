"""Which of two copies is the better one, and when a copy is short."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Copies, Copy, Disks
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.ranking import find_cut, is_short, rank_copies

PARTITION = Copies("orders", 0, -1, (11, 12), (11,), 2)
WHOLE, SHORT = Copy(3, 100), Copy(3, 60)
CUT = WHOLE._replace(start=50, is_cut=True)


@pytest.mark.parametrize(
    ("better", "worse", "min_isr"),
    [
        pytest.param(WHOLE, SHORT, 2, id="longer"),
        pytest.param(Copy(4, 60), WHOLE, 2, id="higher epoch"),
        pytest.param(Copy(0, 1), Copy(9, 0), 2, id="an epoch without messages"),
        pytest.param(WHOLE, WHOLE._replace(left_in="/old"), 2, id="listed"),
        pytest.param(WHOLE._replace(left_in="/old"), SHORT, 2, id="longer, though not listed"),
        pytest.param(WHOLE, CUT, 1, id="with its old segments"),
        pytest.param(SHORT, CUT, 2, id="has all that was acknowledged"),
        pytest.param(CUT, SHORT, 1, id="may alone have acknowledged messages"),
        pytest.param(CUT._replace(committed=90), SHORT, 2, id="alone has committed messages"),
    ],
)
def test_the_better_copy(better, worse, min_isr):
    ranks = rank_copies(PARTITION._replace(min_isr=min_isr), {11: worse, 12: better})
    assert ranks[12] > ranks[11]


@pytest.mark.parametrize(
    ("own", "other", "is_cut"),
    [
        pytest.param(CUT, WHOLE, True, id="deleted by hand"),
        pytest.param(WHOLE._replace(start=50), WHOLE, False, id="deleted by retention"),
        pytest.param(CUT, WHOLE._replace(start=50), False, id="the other has no more"),
        pytest.param(CUT, Copy(-1, 0), False, id="the other is empty"),
    ],
)
def test_a_cut_copy(own, other, is_cut):
    assert find_cut({11: own, 12: other}) == ({11} if is_cut else set())


@pytest.mark.parametrize(
    ("own", "is_clean", "committed", "expected"),
    [
        (WHOLE, False, 100, False),
        (None, True, 0, True),
        (CUT, True, 0, True),
        (WHOLE._replace(left_in="/old"), True, 0, True),
        (SHORT, False, 60, True),
        (SHORT, True, 60, False),
        (SHORT, True, 61, True),
    ],
)
def test_a_short_copy(own, is_clean, committed, expected):
    disks = {
        11: Disks({"orders-0": own} if own else {}, is_clean),
        12: Disks({"orders-0": WHOLE._replace(committed=committed)}),
    }
    assert is_short(PARTITION, 11, disks) is expected
