# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How the doctor connects to a broker, and how long it waits."""

from __future__ import annotations

from typing import NamedTuple

from .._admin.node import Node
from .._base.endpoint import Endpoint
from .._base.heartbeat import SILENT_SECONDS

# The default of kafka_doctor_timeout.
LONGEST_SECONDS = 60


class Broker(NamedTuple):
    """A broker, and the seconds that one of its answers may take while it is alive."""

    endpoint: Endpoint
    longest: int

    def connect(self, kind: type[Node]) -> Node:
        """Return a connection for one kind of requests."""
        return kind(self.endpoint, timeout_ms=1000 * SILENT_SECONDS, longest_ms=1000 * self.longest)
