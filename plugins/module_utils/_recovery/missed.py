# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Let the controller look again at the partitions that wait for a broker which runs already."""

from __future__ import annotations

import time

from .._admin.topics import BrokerNode, Partition
from .._base.waiting import Wait
from .._guard.known import read_known

# An election only succeeds once the broker has reported its directories, which it does after it has created the replicas.
PATIENCE_SECONDS, PAUSE_SECONDS = 20, 1


def read_missed(node: BrokerNode, broker: int) -> list[Partition]:
    """Return the partitions without a leader for which Kafka's own rules would choose this broker."""
    node.wait_current()
    return [
        Partition(*item[:5])
        for item in read_known(node, {}).partitions or ()
        if item.leader < 0 and broker in (item.isr or item.elr or item.last_known)
    ]


def repeat_elections(node: BrokerNode, broker: int, missed: list[Partition]) -> list[Partition]:
    """Ask for their elections until they have leaders or the time is up; return those that have none."""
    # The pause comes between an election and the check, so that each election is based on a fresh answer.
    for _attempt in Wait(PATIENCE_SECONDS, pause=0):
        if not missed:
            break
        node.elect_preferred(missed)
        time.sleep(PAUSE_SECONDS)
        missed = read_missed(node, broker)
    return missed
