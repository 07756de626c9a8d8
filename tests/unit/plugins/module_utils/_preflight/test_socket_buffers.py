"""The warning about buffers that the kernel would cut down, and both of its ways out."""

from __future__ import annotations

import pytest

LIMITS = {"net.core.rmem_max": 212992, "net.core.wmem_max": 4194304}
RECEIVE, SEND = "replica.socket.receive.buffer.bytes", "socket.send.buffer.bytes"


@pytest.mark.parametrize(
    ("properties", "sysctl", "container", "expected"),
    [
        ({RECEIVE: "1048576", SEND: "1048576"}, {}, "", "or set net.core.rmem_max: 1048576 in host_sysctl"),
        ({SEND: "16777216"}, {}, "", "cuts it down to net.core.wmem_max, which is 4194304. Use -1"),
        ({SEND: "16777216"}, {"net.core.wmem_max": "16777216"}, "", None),
        ({SEND: "16777216"}, {"net.core.wmem_max": "16777216"}, "lxc", "on the container's machine"),
        ({SEND: "1048576"}, {"net.core.wmem_max": "4096"}, "", "which is 4096"),
        ({RECEIVE: "-1", SEND: "${file:/etc/sizes:send}"}, {}, "", None),
    ],
)
def test_a_buffer_above_the_limit_is_named(fleet, properties, sysctl, container, expected):
    fleet.model["nodes"]["broker-2"].update(properties=properties, network_sysctl=sysctl)
    fleet.reports["broker-2"].update(buffer_limits=LIMITS, container=container)
    warnings = [line for line in fleet.preflight()["lines"]["warnings"] if "[socket_buffer_limit]" in line]
    assert [line.startswith("broker-2: ") and expected in line for line in warnings] == [True] * bool(expected)
