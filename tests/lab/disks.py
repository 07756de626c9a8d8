"""Break and look at the disks of real brokers."""

from __future__ import annotations

import subprocess

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import BrokerNode
from tests.lab.change import docker, name_container
from tests.lab.live import ROOT, wait_for
from tests.lab.wire import library

BROKERS, CONTROLLERS = ("node-1", "node-2", "node-3"), ("controller-1", "controller-2", "controller-3")
DATA, SECOND, METADATA = "/var/lib/kafka/data", "/var/lib/kafka/d2", "/var/lib/kafka/metadata"
# Each runs in the folder of the partition.
DAMAGES = {
    "folder": 'rm -r "$PWD"',
    "segments": "rm 00000000000000000000.*",
    "tail": 'last=$(ls *.log | tail -1); truncate --size=$(($(stat --format=%s "$last") / 2)) "$last"',
}


def fail_disk(live, host, path):
    """Let every access to a data directory fail, and wait until the broker has given it up."""
    live.run(host, f"chmod 000 {path}")

    def has_failed():
        with BrokerNode(live.nodes[host].endpoint, library()) as node:
            return any(directory.path == path and directory.error for directory in node.log_dirs())

    wait_for(f"{path} to go offline", 30, has_failed)


def list_replicas(live, host, path):
    return live.run(host, f"cd {path} && ls -d *-[0-9]*/ || true").split()


def find_directory(live, host, partition):
    """Return the data directory that has a partition. The folder of a new topic appears a moment after its creation."""
    command = f"find /var/lib/kafka -mindepth 2 -maxdepth 2 -name {partition} -printf '%h\\n' || true"
    (path,) = wait_for(f"{partition} on {host}", 30, lambda: live.run(host, command).split())
    return path


def damage_copy(live, host, partition, damage):
    """Do one of DAMAGES to the copy of a stopped broker."""
    live.run(host, f"cd {find_directory(live, host, partition)}/{partition} && {DAMAGES[damage]}")


def renew_hosts(live, *hosts):
    """Replace the containers of the scenario `disks` by new ones, which have nothing of Kafka."""
    docker("rm", "--force", "--volumes", *map(name_container, hosts))
    start = ["tools/containers", "up", "--inventory=molecule/disks/inventory", "--name=disks"]
    subprocess.run(start, cwd=ROOT, check=True, capture_output=True)
