"""Disks that are not what the manifest says are refused before anything is changed, by host, directory and id.

Each run finds another fault on every node, and names all of them.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

import pytest

from tests.lab.combined import DATA, MANIFEST, METADATA, NODES, Installed, Outcome, manifest, meta, on
from tests.lab.live import wait_for

META = f"{DATA}/meta.properties"
# Killed: the last of the controllers could not stop in an orderly way, since a broker asks them for leave.
STOP = "systemctl kill --signal=KILL kafka || true; systemctl stop kafka"


def state() -> list[str]:
    """Return what a refused run must leave alone: configuration, units and data of every node."""
    script = "find /etc/kafka /etc/systemd/system /opt/kafka -type f -printf '%p %T@ %s\\n' | sort | md5sum"
    return [on(node, script) for node in NODES]


def is_whole(node: str) -> bool:
    """Tell whether a node knows three brokers, and three replicas in sync of every partition."""
    listing = on(node, f"kcat -L -b {node}:9092 2>&1 || true")
    in_sync = re.findall(r"isrs: ([\d,]*)", listing)
    return "3 brokers:" in listing and all(len(re.findall(r"\d+", ids)) == 3 for ids in in_sync)


def start_cluster() -> None:
    """Start Kafka where it is stopped, and return once the cluster is whole."""
    for node in NODES:
        on(node, "systemctl start kafka")
    wait_for("three brokers in sync", 300, lambda: all(is_whole(node) for node in NODES))


@pytest.fixture(scope="module", autouse=True)
def started_again() -> Iterator[None]:
    """Other files find a cluster that runs."""
    yield
    start_cluster()


@pytest.fixture
def stopped() -> None:
    """Stop Kafka on all nodes, for as long as their disks are not right."""
    for node in NODES:
        on(node, STOP)


@contextmanager
def damaged(node: str, damage: str, repair: str) -> Iterator[None]:
    """Damage something on a node, and repair it whatever happens."""
    on(node, damage)
    try:
        yield
    finally:
        on(node, repair)


def refused(installed: Installed, *arguments: str) -> Outcome:
    """Run, and expect a refusal that changed nothing."""
    before = state()
    outcome = installed.run("kafka", *arguments)
    assert outcome.code != 0
    assert "Nothing was changed." in outcome.words
    assert "changed=0" in outcome.output and "changed=1" not in outcome.output
    assert state() == before
    return outcome


def test_lost_foreign_and_wiped_disks_are_refused(installed: Installed, stopped: None) -> None:
    """Below a lost mount lies an empty directory, and Kafka would fill the root file system. A disk was swapped with one of another
    cluster. A controller lost its disks and its manifest: the same voter with an empty log could lose committed metadata."""
    other = "AAAAAAAAAAAAAAAAAAAAAA"
    wipe = f"mkdir /root/aside /srv/aside; mv {METADATA} {MANIFEST} /root/aside; mv /srv/disk/* /srv/aside"
    restore = (
        f"mv /root/aside/metadata {METADATA}; mv /root/aside/manifest.json {MANIFEST}; mv /srv/aside/* /srv/disk; "
        "rmdir /root/aside /srv/aside"
    )
    with ExitStack() as faults:
        faults.enter_context(damaged("node-1", f"umount {DATA}", f"mount --bind /srv/disk {DATA}"))
        swap = f"cp -p {META} /root/meta; sed -i 's/^cluster.id=.*/cluster.id={other}/' {META}"
        faults.enter_context(damaged("node-2", swap, f"cp -p /root/meta {META}"))
        faults.enter_context(damaged("node-3", wipe, restore))
        outcome = refused(installed)
    assert f"node-1: kafka_log_dirs = {DATA}: was formatted before but is now empty (not mounted?)" in outcome.words
    assert f"-e kafka_accept_new_disk=node-1:{DATA}" in outcome.words
    assert f"node-2: kafka_log_dirs = {DATA}: belongs to another cluster: expected cluster id" in outcome.words
    assert other in outcome.words
    assert f"node-3: kafka_metadata_log_dir = {METADATA}: is a blank controller" in outcome.words


def test_swapped_and_unexpected_disks_two_clusters_and_a_changed_user_are_refused(
    installed: Installed, stopped: None
) -> None:
    """A disk of another node, a formatted disk on a node without a manifest, and a node that was made by another first start.

    A changed user is no reason to refuse on a host that is set up; a uid that is not the declared one is.
    """
    user = on("node-1", "getent passwd kafka")
    files = f"{MANIFEST} {METADATA}/meta.properties {META}"
    cluster_id = manifest("node-3")["cluster_id"]
    other = cluster_id[::-1]
    with ExitStack() as faults:
        swap = f"cp -p {META} /root/meta; sed -i 's/^node.id=.*/node.id=7/' {META}"
        faults.enter_context(damaged("node-1", swap, f"cp -p /root/meta {META}"))
        shell = "sed -i '/^kafka:/s#:[^:]*$#:{}#' /etc/passwd"
        faults.enter_context(damaged("node-1", shell.format("/bin/sh"), shell.format("/usr/sbin/nologin")))
        faults.enter_context(damaged("node-2", f"mv {MANIFEST} /root/kept.json", f"mv /root/kept.json {MANIFEST}"))
        move = f"mkdir /root/aside; cp -p --parents {files} /root/aside; sed -i 's/{cluster_id}/{other}/' {files}"
        faults.enter_context(damaged("node-3", move, "cp -rp /root/aside/* /; rm -r /root/aside"))
        outcome = refused(installed, "--extra-vars=host_kafka_uid=4321")
        assert on("node-1", "getent passwd kafka").endswith(":/bin/sh")
    assert f"node-1: kafka_log_dirs = {DATA}: belongs to another node: expected node.id 1, found 7" in outcome.words
    assert "user = kafka: already exists with settings that differ from this collection's: uid" in outcome.words
    assert "but host_kafka_uid is 4321, shell /bin/sh" in outcome.words
    assert f"node-2: kafka_log_dirs = {DATA}: is already formatted" in outcome.words
    assert "kafka_cluster_name = small: its nodes belong to 2 clusters" in outcome.words
    assert f"{other} on node-3" in outcome.words
    assert on("node-1", "getent passwd kafka") == user


def test_the_cluster_is_whole_again(installed: Installed, stopped: None) -> None:
    """Once the disks are right, Kafka starts, and the next run has nothing to do."""
    start_cluster()
    outcome = installed.run("kafka")
    assert outcome.code == 0
    assert len({meta(node, METADATA)["cluster.id"] for node in NODES}) == 1


def test_a_replaced_data_disk_is_formatted_once_confirmed(installed: Installed) -> None:
    """A broker's disk comes back empty; its replicas return by replication."""
    start_cluster()
    old = meta("node-1", DATA)["directory.id"]
    on(
        "node-1",
        f"systemctl stop kafka; umount {DATA}; rm -rf /srv/disk; mkdir /srv/disk; mount --bind /srv/disk {DATA}",
    )
    outcome = installed.run("kafka", f"--extra-vars=kafka_accept_new_disk=node-1:{DATA}")
    assert outcome.code == 0
    assert meta("node-1", DATA)["directory.id"] != old
    assert manifest("node-1")["directories"][DATA]["directory_id"] == meta("node-1", DATA)["directory.id"]
    assert installed.run("kafka").output.count("changed=0 ") == len(NODES)
