# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a host reports about the writes and connections that its node rejects."""

from __future__ import annotations

from typing import TypedDict

from .logs import Denial


class LoggedRejection(TypedDict):
    """Rejections of one `kind` for one topic or address. `count` is 0 if they all came before the doctor began to watch."""

    kind: str
    subject: str
    detail: str
    port: int
    count: int


class ListenerLoad(TypedDict):
    """The connections of a listener. `clients` counts the open ones by address, and `arrivals` the new ones."""

    name: str
    port: int
    security: str
    is_for_controllers: bool
    open: int
    waiting: int
    clients: dict[str, int]
    arrivals: dict[str, int]
    delay_ms: float
    address_delay_ms: float


class Rejections(TypedDict, total=False):
    """What a node has rejected in the `seconds` that the doctor watched it, and the settings that apply."""

    seconds: int
    errors: dict[str, int]
    """The errors of writes, by their code."""
    rejected_bytes: dict[str, int]
    failed_writes: dict[str, int]
    logged: list[LoggedRejection]
    denials: list[Denial]
    listeners: list[ListenerLoad]
    settings: dict[str, str]
    topics: dict[str, dict[str, str]]
    address_rates: dict[str, float]
    """The quota connection_creation_rate, by address; `*` is the default."""
