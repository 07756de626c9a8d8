# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Watch the TCP connections from this host to other nodes for lost packets. Runs on hosts; changes nothing."""

from __future__ import annotations

import fcntl
import re
import socket
import struct
import termios
import time
from collections.abc import Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

from .._admin.node import AT_ONCE
from .._base.endpoint import Endpoint
from .._base.programs import run_program
from .._base.waiting import Wait
from .._results.usage import PathUsage

ACK_SECONDS, TRIES, STUCK_TIMEOUTS = 1.5, 3, 2
# The size of a TLS record or a request that is announced and never completed. Kafka discards it without logging anything.
ANNOUNCED = 16384
TLS_HEADER, REQUEST_HEADER = b"\x16\x03\x03" + struct.pack(">H", ANNOUNCED), struct.pack(">I", ANNOUNCED)


class Connection(NamedTuple):
    """The counters of a TCP connection to an address."""

    address: str
    sent: int = 0
    lost: int = 0
    is_stuck: bool = False


def parse_connections(text: str) -> dict[tuple[str, str], Connection]:
    """Return the connections in the output of `ss -tinH`, by their two ends."""
    connections = {}
    # The line of details is blank for a connection that is half open or half closed.
    for local, peer, details in re.findall(r"^\S+ +\d+ +\d+ +(\S+) +(\S+).*\n[ \t]+(.*)", text, re.MULTILINE):
        figures = {key: int(value) for key, value in re.findall(r"(\w+):(?:\d+/)?(\d+)(?= |$)", details)}
        address = peer.rpartition(":")[0].strip("[]").removeprefix("::ffff:")
        # A segment that arrived twice was late and not lost.
        lost = figures.get("retrans", 0) - figures.get("dsack_dups", 0)
        # A peer that does not read also causes a backoff, but it has acknowledged everything.
        is_stuck = figures.get("backoff", 0) >= STUCK_TIMEOUTS and "unacked" in figures and "data_segs_out" in figures
        connections[local, peer] = Connection(address, figures.get("data_segs_out", 0), lost, is_stuck)
    return connections


def _read_connections(addresses: Iterable[str]) -> dict[tuple[str, str], Connection]:
    wanted = " or ".join(f"dst [{address}]" if ":" in address else f"dst {address}" for address in addresses)
    return parse_connections(run_program("ss", "-tinH", *wanted.split(), check=True, timeout=20).out)


def _resolve(endpoint: Endpoint) -> list[str]:
    try:
        return [str(place[4][0]) for place in socket.getaddrinfo(endpoint.host, None, type=socket.SOCK_STREAM)]
    except OSError:
        return []


def watch_paths(peers: Mapping[str, Endpoint], seconds: float) -> dict[str, PathUsage]:
    """Return what this host sends to each of its peers in the next seconds."""
    hosts: dict[str, str] = {}
    with ThreadPoolExecutor(AT_ONCE) as pool:
        for host, addresses in zip(peers, pool.map(_resolve, peers.values())):
            hosts.update(dict.fromkeys(addresses, host))
        if not hosts:
            return {}
        before = _read_connections(hosts)
        time.sleep(seconds)
        paths = measure_paths(before, _read_connections(hosts), hosts)
        # Only a path that is already stuck is probed. Random loss would not hit all tries.
        stuck = [host for host, path in paths.items() if path["stuck"]]
        probes = {host: pool.map(find_dropped_size, [peers[host]] * TRIES) for host in stuck}
        for host, sizes in probes.items():
            paths[host]["dropped_size"] = min(sizes)
    return paths


def measure_paths(
    before: Mapping[tuple[str, str], Connection], after: Mapping[tuple[str, str], Connection], hosts: Mapping[str, str]
) -> dict[str, PathUsage]:
    """Add up the connections to each host; `hosts` has the host of each address."""
    paths: dict[str, PathUsage] = {}
    for ends, now in after.items():
        if now.address in hosts:
            then = before.get(ends, Connection(now.address))
            path = paths.setdefault(hosts[now.address], {"sent": 0, "lost": 0, "stuck": 0, "dropped_size": 0})
            path["sent"] += max(now.sent - then.sent, 0)
            path["lost"] += max(now.lost - then.lost, 0)
            path["stuck"] += now.is_stuck
    return paths


def find_dropped_size(endpoint: Endpoint) -> int:
    """Return the size of a full segment if it does not reach a port that a small one reaches; otherwise 0.

    The peer's kernel acknowledges both, so this needs neither ICMP nor an answer from Kafka.
    """
    try:
        with socket.create_connection((endpoint.host, endpoint.port), ACK_SECONDS) as connection:
            # A reset at the end keeps the kernel from sending the segment again for minutes.
            connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            if not _arrives(connection, TLS_HEADER if endpoint.security.has_tls else REQUEST_HEADER):
                return 0
            size = min(connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG), ANNOUNCED - 1)
            return 0 if _arrives(connection, bytes(size)) else size
    except OSError:
        return 0


def _arrives(connection: socket.socket, data: bytes) -> bool:
    connection.sendall(data)
    for _attempt in Wait(ACK_SECONDS, pause=0.05):
        if connection.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR):
            raise ConnectionResetError("the peer has closed the connection")
        if fcntl.ioctl(connection, termios.TIOCOUTQ, bytes(4)) == bytes(4):
            return True
    return False
