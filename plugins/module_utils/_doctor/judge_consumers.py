# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Judge how a consumer group reads a topic, by the same thresholds and policies as the alerts in templates/rules/consumers.yml."""

from __future__ import annotations

from typing import NamedTuple, Optional

from .._monitoring.consumer_policies import USUAL_PAUSE, Policy
from .case import Case
from .case_state import Group, Position, Reading
from .case_workers import is_copied
from .judge_positions import DAY, MINUTE, TRAILING, is_idle

ABANDONED, LOST, HELD, STALLED, STUCK, NEAR, LAGGING = (
    "abandoned",
    "lost",
    "held",
    "stalled",
    "stuck",
    "near",
    "lagging",
)
# A group that has moved in fewer steps was a look at the topic, not an application.
STEPS_OF_AN_APPLICATION = 3
# Kafka Streams deletes what it has read of these topics, so its position is always the oldest message.
PURGED = "-repartition"


class Verdict(NamedTuple):
    """The worst thing about a group in a topic, and the partitions that show it."""

    kind: str
    positions: list[Position]


def judge_reading(case: Case, reading: Reading, group: Group) -> Optional[Verdict]:
    """Return what is wrong with a group's position in a topic, if anything is."""
    policy, ignored = case.policy_of(reading.group, reading.topic), case.limits.lag_ignored
    behind = [position for position in reading.positions if position.lag > ignored]
    if policy.ignore or not behind or (not group.has_members and is_copied(case, reading.group, reading.topic)):
        return None
    pause = case.pace.scale_seconds(policy.max_pause or USUAL_PAUSE)
    waiting = [item for item in behind if item.find_wait(ignored) >= pause and is_idle(item.idle, pause)]
    retained = [] if reading.topic.endswith(PURGED) else behind
    # A group that commits rarely may have read what was deleted after its last commit.
    lost = [item for item in retained if item.lost and is_idle(item.idle, case.pace.scale_seconds(USUAL_PAUSE))]
    trailing = [item for item in retained if item.find_wait(ignored) >= case.pace.scale_seconds(TRAILING)]
    held = [position for position in waiting if position.unheld is not None and position.unheld <= ignored]
    own = [position for position in waiting if position not in held]
    late = case.pace.scale_seconds(policy.max_pause or MINUTE)
    is_high = sum(position.lag for position in behind) >= case.limits.lag_growing_messages
    found = {
        ABANDONED: (waiting or lost) if _is_abandoned(case, reading, group, policy) and not held else [],
        LOST: lost,
        (STALLED if is_idle(reading.idle, pause) else STUCK): own,
        HELD: held,
        NEAR: [position for position in trailing if position.headroom < case.limits.retention_headroom],
        LAGGING: behind if is_high and any(position.find_wait(ignored) >= late for position in behind) else [],
    }
    return next((Verdict(kind, positions) for kind, positions in found.items() if positions), None)


def _is_abandoned(case: Case, reading: Reading, group: Group, policy: Policy) -> bool:
    """Return whether nobody expects the group to read this topic: it stopped a day ago, or never really began."""
    if policy.severity == "critical" or reading.idle == 0:
        return False
    limit = case.pace.scale_seconds(DAY + policy.max_pause)
    if (reading.known if reading.idle is None else reading.idle) >= limit:
        return True
    if group.has_members or policy.max_pause:
        return False
    if reading.steps is not None:
        return reading.steps < STEPS_OF_AN_APPLICATION
    # Without its history, only the age of its messages tells.
    waits = max(position.find_wait(case.limits.lag_ignored) for position in reading.positions)
    return reading.idle is None and (waits >= limit or not waits)
