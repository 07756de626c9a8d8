# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What systemd and the journal say about a service."""

from __future__ import annotations

from typing import Optional, TypedDict


class ServiceState(TypedDict):
    """A unit, with the `seconds` since its state changed."""

    exists: bool
    masked: bool
    state: str
    result: str
    pid: int
    restarts: int
    seconds: Optional[int]
    memory_limit: int


class ProcessEnd(TypedDict):
    """How a unit's process last failed, and the last lines that it printed."""

    time: float
    seconds: int
    how: str
    status: str
    out_of_memory: bool
    printed: list[str]
