"""A fault outlasts its test for a while, and so does the slowness of a node that has just started."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.rules_processes import START_SECONDS
from tests.lab.live import wait_for
from tests.lab.strain import PID


@pytest.fixture(autouse=True)
def _no_connection_backs_off(live):
    """After dropped packets, TCP waits ever longer before it sends them again, and the doctor would name that first."""
    command = "ss --tcp --info state established | grep backoff: || true"
    wait_for("the end of all retransmissions", 120, lambda: not any(live.everywhere(command, live.nodes).values()))


@pytest.fixture
def warm(live):
    def is_warm():
        return min(map(int, live.everywhere(f"ps -o etimes= -p {PID}", live.nodes).values())) > START_SECONDS

    wait_for("nodes that are old enough to be judged", 2 * START_SECONDS, is_warm)
