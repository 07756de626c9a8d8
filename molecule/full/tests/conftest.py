"""Every test of this scenario finds the cluster filled."""

from __future__ import annotations

import pytest

from tests.lab.full import COMMITS, STALLED, commit_offsets, is_complete, wait_for_page, write_messages


@pytest.fixture(scope="session", autouse=True)
def _filled(live):
    write_messages(live)
    commit_offsets(live, {**COMMITS, STALLED: {("topic-999", 0): 0}})
    wait_for_page(live, "the lag of all groups", is_complete)
