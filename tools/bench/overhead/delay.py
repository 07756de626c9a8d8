"""Put a host at a distance, on a kernel without netem: python -m tools.bench.overhead.delay <seconds>, in the host's network namespace.

What the host sends to its peers is routed into a tun device, waits for a whole round trip, and is then forwarded. TCP notices only the
length of the round trip, so one direction is enough.
"""

from __future__ import annotations

import contextlib
import fcntl
import os
import select
import struct
import subprocess
import sys
import time
from collections import deque
from collections.abc import Iterator, Sequence

from tools.bench.overhead.clusters import find_address, find_init
from tools.hosts.docker_cli import RefusedError

DEVICE, TABLE = "far", 100
# From linux/if_tun.h. With the offloads, a packet holds many segments, as on the way to a network card. That keeps this program cheap.
TUNSETIFF, TUNSETOFFLOAD = 0x400454CA, 0x400454D0
IFF_TUN, IFF_NO_PI, IFF_VNET_HDR, TUN_F_CSUM, TUN_F_TSO4 = 0x1, 0x1000, 0x4000, 0x1, 0x2
LARGEST_PACKET = 1 << 17


@contextlib.contextmanager
def delay_packets(host: str, peers: Sequence[str], seconds: float) -> Iterator[None]:
    """Delay what a host sends to its peers. The routes disappear with the device, when the relay ends."""
    enter = ["nsenter", f"--target={find_init(host)}", "--net"]
    command = [*enter, "nice", "-n", "-20", sys.executable, "-m", __name__, str(seconds)]
    # The delayed packets arrive on the device with the host's own address as their source.
    script = f"""sysctl -qw net.ipv4.ip_forward=1 net.ipv4.conf.{DEVICE}.accept_local=1
        sysctl -qw net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.{DEVICE}.rp_filter=0 net.ipv4.conf.eth0.rp_filter=0
        ip link set {DEVICE} up txqueuelen 10000
        ip rule list | grep -q 'lookup {TABLE}' || ip rule add iif lo lookup {TABLE}
        for peer; do ip route add "$peer" dev {DEVICE} src {find_address(host)} table {TABLE}; done"""
    with subprocess.Popen(command, stdout=subprocess.PIPE) as relay:
        try:
            if not relay.stdout or not relay.stdout.readline():
                raise RefusedError("The delay needs a kernel with tun devices.")
            subprocess.run([*enter, "sh", "-ec", script, "sh", *map(find_address, peers)], check=True)
            yield
        finally:
            relay.kill()


def relay_packets(seconds: float) -> None:
    """Create the device, say so, and write each of its packets back after a delay."""
    device = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", DEVICE.encode(), IFF_TUN | IFF_NO_PI | IFF_VNET_HDR))
    fcntl.ioctl(device, TUNSETOFFLOAD, TUN_F_CSUM | TUN_F_TSO4)
    print("ready", flush=True)
    waiting: deque[tuple[float, bytes]] = deque()
    while True:
        timeout = max(waiting[0][0] - time.monotonic(), 0) if waiting else None
        if select.select([device], [], [], timeout)[0]:
            waiting.append((time.monotonic() + seconds, os.read(device, LARGEST_PACKET)))
        while waiting and waiting[0][0] <= time.monotonic():
            os.write(device, waiting.popleft()[1])


if __name__ == "__main__":
    relay_packets(float(sys.argv[1]))
