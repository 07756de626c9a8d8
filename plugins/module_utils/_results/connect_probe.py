# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the probe of a Connect worker keeps for its next run, and for the doctor."""

from __future__ import annotations

from typing import TypedDict

from .mirror import MirrorAudit, MirrorLag

# In the worker's state directory.
RECORD_FILE = "probe.json"


class Restarts(TypedDict):
    """How often a connector was restarted in a row, `since` when its pause runs, and when it was last seen `failed`."""

    count: int
    since: float
    failed: float
    cause: str


class ProbeRecord(TypedDict, total=False):
    """The `restarts` by connector; by mirror, the latest `lags` and `audits`, and since when the offsets of its groups are `stale`."""

    restarts: dict[str, Restarts]
    lags: dict[str, MirrorLag]
    audits: dict[str, MirrorAudit]
    stale: dict[str, float]
