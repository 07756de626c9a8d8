# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Apply and lift the brake, and watch a broker's disks for it."""

from __future__ import annotations

import time
from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from typing import Optional

from .._admin.access import AccessNode
from .._admin.node import AdminError, first_current
from .._base.endpoint import Endpoint
from .._base.waiting import Wait
from .._host.node_file import HostNode
from .._results.space import DataSpace
from .brake import PLAYBOOK, RATE, Quotas, list_holders, plan_brake
from .reserve import read_filesystems

# A broker lets go of the brake this far below its threshold, so that it does not go on and off with every segment.
MARGIN = 0.05
# Long enough for a busy producer to send a request at each step of the brake.
STEP_SECONDS = 1
WATCH_SECONDS, LOOK_SECONDS, RETRY_SECONDS = 60, 1, 5


def read_holders(broker: Endpoint) -> Optional[list[str]]:
    """Return who holds the brake; None if the broker does not say. The login of a found cluster may lack the right to ask."""
    with suppress(AdminError), AccessNode(broker) as node:
        return list_holders(node.quotas())
    return None


def set_holders(node: AccessNode, stored: Quotas, holders: Collection[str]) -> bool:
    """Give the brake these holders, or lift it if there are none; return whether anything has changed."""
    requests = plan_brake(stored, holders)
    for number, rates in enumerate(requests):
        time.sleep(STEP_SECONDS if number else 0)
        node.set_quotas({entity: {RATE: rate} for entity, rate in rates.items()})
    return bool(requests)


def judge_space(filesystems: Sequence[DataSpace], threshold: float) -> Optional[bool]:
    """Return whether a broker must hold the brake; None between the two limits, where it stays as it is."""
    used = max((1 - space["free_bytes"] / space["total_bytes"] for space in filesystems), default=0)
    return True if used >= threshold else False if used < threshold - MARGIN else None


def follow_verdict(broker: HostNode, holds: Optional[bool]) -> Iterator[str]:
    """Take hold of the brake, or let go of it. In any case, complete what another broker has left unfinished."""
    with first_current(AccessNode, [broker.endpoint]) as node:
        stored, own = node.quotas(), {str(broker.node_id)}
        holders = {*list_holders(stored)}
        if holds is not None:
            holders = holders | own if holds else holders - own
        if set_holders(node, stored, holders):
            yield f"The brake is on, held by {', '.join(sorted(holders))}." if holders else "The brake is off."


def watch_disks(broker: HostNode, directories: Sequence[str], threshold: float) -> Iterator[str]:
    """Watch for a minute, and yield lines for the journal. Kafka is asked only at the start and when the verdict changes."""
    followed: list[Optional[bool]] = []
    for _attempt in Wait(WATCH_SECONDS, pause=LOOK_SECONDS):
        holds = judge_space(read_filesystems(directories), threshold)
        try:
            if followed != [holds]:
                yield from follow_verdict(broker, holds)
                followed = [holds]
        except AdminError as problem:
            if holds:
                yield f"A disk is too full, but the brake was not applied: {problem}"
            time.sleep(RETRY_SECONDS)


def drop_stale_holders(broker: Endpoint, watching: Collection[int]) -> Optional[list[str]]:
    """Take the brake from brokers that no longer watch their disks, and so could never let go; return the other holders."""
    valid, holders = {PLAYBOOK, *map(str, watching)}, read_holders(broker)
    if holders is None:
        return None
    if not valid.issuperset(holders):
        with suppress(AdminError), first_current(AccessNode, [broker]) as node:
            stored = node.quotas()
            set_holders(node, stored, valid.intersection(list_holders(stored)))
    return [name for name in holders if name in valid]
