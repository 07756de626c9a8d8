# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Warn about socket buffers that the kernel would cut down without a word; see SO_RCVBUF and SO_SNDBUF in socket(7)."""

from __future__ import annotations

from collections.abc import Iterator

from .._base.problems import Advice
from .._config.property_types import whole_number
from .._model.model import Node
from .._results.host_report import HostReport

LIMITS = {
    "replica.socket.receive.buffer.bytes": "net.core.rmem_max",
    "socket.receive.buffer.bytes": "net.core.rmem_max",
    "socket.send.buffer.bytes": "net.core.wmem_max",
}


def check_buffers(node: Node, report: HostReport) -> Iterator[Advice]:
    """Yield a warning for each declared buffer above the limit that the host has after this run."""
    live = report.get("buffer_limits", {})
    for name, setting in LIMITS.items():
        size = whole_number(node.properties.get(name))
        # A container cannot change these settings.
        declared = None if report["container"] else whole_number(node.network_sysctl.get(setting))
        limit = declared or live.get(setting)
        if size and limit and size > limit:
            where = "on the container's machine" if report["container"] else "in host_sysctl"
            why = f"the kernel cuts it down to {setting}, which is {limit}"
            fix = f"Use -1, with which the kernel fits the buffer to each connection, or set {setting}: {size} {where}"
            yield Advice(node.name, name, str(size), why, fix, "socket_buffer_limit")
