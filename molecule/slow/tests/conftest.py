"""A node that has just started is slow by nature, so the tests that compare nodes wait for it."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.rules_processes import START_SECONDS
from tests.lab.live import wait_for
from tests.lab.strain import PID


@pytest.fixture
def warm(live):
    def is_warm():
        return min(map(int, live.everywhere(f"ps -o etimes= -p {PID}", live.nodes).values())) > START_SECONDS

    wait_for("nodes that are old enough to be judged", 2 * START_SECONDS, is_warm)
