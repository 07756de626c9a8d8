"""Steady traffic, and limits on the resources of a node."""

from __future__ import annotations

import shlex
from contextlib import contextmanager

from tests.lab.live import wait_for
from tests.lab.wire import Wire

# Twenty times a second, so many lines of a thousand bytes.
# It follows the clock, so that a busy machine does not lower its rate.
LINES = """import time
while True:
    print(('x' * 999 + '\\n') * {count}, end='', flush=True)
    time.sleep({pause} - time.monotonic() % {pause})"""
PID = "$(systemctl show --value --property=MainPID kafka)"


@contextmanager
def running(live, host, unit, command):
    """Keep a shell command running on a host."""
    options = (
        "--collect -p RuntimeMaxSec=1800 -p KillSignal=KILL -p StandardOutput=null -p Restart=on-failure -E HOME=/root"
    )
    live.run(host, f"systemd-run --unit={unit} {options} sh -c {shlex.quote(command)}")
    try:
        yield
    finally:
        live.run(host, f"systemctl stop {unit} || true")


@contextmanager
def new_topic(live, name):
    """Create a topic in which each broker leads one partition; yield the partition of each broker."""
    with Wire(live.brokers[0].endpoint) as wire:
        wire.create_topic(name, len(live.brokers))
        places = wait_for(f"the topic {name}", 60, lambda: wire.replicas().get(name))
    leaders = [replicas[0] for replicas in places]
    try:
        yield {broker.name: leaders.index(broker.node_id) for broker in live.brokers}
    finally:
        with Wire(live.brokers[0].endpoint) as wire:
            wire.delete_topic(name)


def writing(live, topic, partition, kilobytes, bursts=20, linger_ms=5):
    """Write so many kilobytes a second with acks=all, in so many bursts."""
    source = f"python3 -c {shlex.quote(LINES.format(count=kilobytes // bursts, pause=1 / bursts))}"
    command = f"{source} | {live.kcat} -P -t {topic} -p {partition} -X acks=all -X linger.ms={linger_ms}"
    return running(live, live.monitors[0], f"write-{topic}-{partition}", command)


def limit(setting):
    """Return the commands that set a property of Kafka's unit, and that take it back."""
    command = "systemctl set-property --runtime kafka"
    return f"{command} {shlex.quote(setting)}", f"{command} {setting.partition('=')[0]}="


def limit_writes(operations):
    """Return the commands that limit Kafka's writes a second. Systemd cannot, because a container has no device nodes."""
    script = f"""device=$(mountpoint -d /var/lib/kafka)
if [ -e /sys/dev/block/$device/partition ]; then device=$(cat /sys/dev/block/$device/../dev); fi
if [ -d /sys/fs/cgroup/blkio ]; then
  systemctl set-property --runtime kafka BlockIOAccounting=yes; systemctl daemon-reload
  echo "$device {{}}" > /sys/fs/cgroup/blkio$(sed -n 's/.*:blkio://p' /proc/{PID}/cgroup)/blkio.throttle.write_iops_device
else
  systemctl set-property --runtime kafka IOAccounting=yes; systemctl daemon-reload
  echo "$device wiops={{}}" > /sys/fs/cgroup$(sed -n 's/^0:://p' /proc/{PID}/cgroup)/io.max
fi"""
    return script.format(operations, operations), script.format(0, "max")


def drop(match):
    """Return the commands that drop some of the packets that a host receives, and that stop it."""
    table = f"table inet fault {{ chain in {{ type filter hook input priority 0; {match} drop; }}; }}"
    return f"nft {shlex.quote(table)}", "nft delete table inet fault"
