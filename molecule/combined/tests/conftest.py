"""The collection as users have it, and the first start of the cluster, which every test needs and which can happen only once."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.lab.combined import DATA, MANIFEST, METADATA, NEW_NODE, NODES, ROOT, Installed, holds, manifest, on

# A second name for node-2, and a user kafka that another program has created.
ALIAS = (
    "kafka: {children: {kafka_brokers: {hosts: {node-2-vip: {kafka_node_id: 12, kafka_rack: b, ansible_host: %s}}}}}"
)
OTHER_USER = "groupadd -g 5555 shared; useradd -u 5555 -g shared -s /bin/bash kafka"


@pytest.fixture(scope="session")
def installed(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Installed]:
    """Build the tarball, install it, and give the inventory to a folder outside the checkout."""
    base = tmp_path_factory.mktemp("installed")
    galaxy = str(Path(sys.executable).parent / "ansible-galaxy")
    (base / "empty.cfg").touch()
    environment = {**os.environ, "ANSIBLE_CONFIG": str(base / "empty.cfg")}
    build = [galaxy, "collection", "build", str(ROOT), "--output-path", str(base)]
    subprocess.run(build, cwd=base, env=environment, check=True, capture_output=True, text=True)
    (tarball,) = base.glob("*.tar.gz")
    install = [galaxy, "collection", "install", str(tarball), "--force", "-p", str(base / "collections")]
    subprocess.run(install, cwd=base, env=environment, check=True, capture_output=True, text=True)
    folder = base / "site"
    folder.mkdir()
    shutil.copytree(ROOT / "inventories" / "combined", folder / "inventory")
    probe = ["unshare", "--mount", "mount", "-t", "tmpfs", "none", str(ROOT)]
    hide = subprocess.run(probe, check=False, capture_output=True).returncode == 0
    print(f"the checkout is {'hidden' if hide else 'not hidden: unshare is refused here'}")
    yield Installed(base / "collections", folder, hide)


@pytest.fixture(scope="session", autouse=True)
def identity(installed: Installed, tmp_path_factory: pytest.TempPathFactory) -> dict[str, str]:
    """Take blank hosts through runs that are refused or killed to a cluster. Return the ids that the first attempt wrote down."""
    run_every_front_door_on_blank_hosts(installed)
    mount_data_disks()
    refuse_to_start_with_a_silent_node(installed)
    refuse_a_machine_with_two_names_and_a_foreign_user(installed, tmp_path_factory.mktemp("alias"))
    first = kill_with_the_manifest_on_some_nodes(installed)
    kill_with_one_controller_formatted(installed, first)
    kill_between_formatting_and_the_first_start(installed)
    kill_with_one_node_started(installed)
    kill_while_brokers_are_unfenced(installed)
    assert installed.run("kafka").code == 0
    return first


def mount_data_disks() -> None:
    """Give every node a data disk of its own, so that it can be lost later."""
    for node in (*NODES, NEW_NODE):
        on(node, f"mkdir -p /srv/disk {DATA}; mountpoint -q {DATA} || mount --bind /srv/disk {DATA}")


def run_every_front_door_on_blank_hosts(installed: Installed) -> None:
    """Each says in words what it finds, and changes nothing; `kafka` is what the steps below start."""
    for name in ("validate", "plan", "status", "log_report", "log_levels", "topics", "balance", "rolling_restart"):
        outcome = installed.run(name)
        assert "is undefined" not in outcome.words, outcome.words
    assert not any(holds(node, "/etc/kafka") or holds(node, "/opt/kafka") for node in NODES)
    assert not any(holds(node, "/var/lib/kraftops/lock.json") for node in NODES)


def refuse_to_start_with_a_silent_node(installed: Installed) -> None:
    """No cluster id is made while one node could hold another."""
    subprocess.run(["docker", "pause", "kraftops-combined-node-3"], check=True, capture_output=True)
    try:
        outcome = installed.run("kafka")
    finally:
        subprocess.run(["docker", "unpause", "kraftops-combined-node-3"], check=True, capture_output=True)
    assert outcome.code != 0
    assert "the cluster does not exist yet, and these nodes did not answer: node-3" in outcome.words
    assert not any(holds(node, "/etc/kafka") or holds(node, "/opt/kafka") for node in NODES)


def refuse_a_machine_with_two_names_and_a_foreign_user(installed: Installed, tmp_path: Path) -> None:
    """Both in one run, and neither host is changed."""
    (tmp_path / "alias.yml").write_text(ALIAS % on("node-2", "hostname -i"), encoding="utf-8")
    on("node-1", OTHER_USER)
    try:
        outcome = installed.run("kafka", f"--inventory={tmp_path}/alias.yml")
        assert on("node-1", "getent passwd kafka").startswith("kafka:x:5555:5555:")
    finally:
        on("node-1", "userdel kafka; groupdel shared")
    assert outcome.code != 0
    assert "is the same machine as node-2" in outcome.words
    assert "node-1: user = kafka: already exists with settings that differ from this collection's" in outcome.words
    assert not any(holds(node, "/etc/kafka") or holds(node, "/opt/kafka") for node in NODES)


def kill_with_the_manifest_on_some_nodes(installed: Installed) -> dict[str, str]:
    """The identity is on some nodes and on none of the disks."""
    installed.kill_at("Configure | Write the manifest")
    written = [node for node in NODES if holds(node, MANIFEST)]
    assert 0 < len(written) < len(NODES)
    assert not any(holds(node, f"{METADATA}/meta.properties") for node in NODES)
    first = manifest(written[0])
    return {"cluster_id": first["cluster_id"], "voters": first["initial_controllers"]}


def kill_with_one_controller_formatted(installed: Installed, identity: dict[str, str]) -> None:
    """One disk carries the identity; the others follow it."""
    installed.kill_at("Storage | Format new directories", "--tags=kafka")
    formatted = [node for node in NODES if holds(node, f"{METADATA}/meta.properties")]
    assert 0 < len(formatted) < len(NODES)
    assert {manifest(node)["cluster_id"] for node in NODES} == {identity["cluster_id"]}


def kill_between_formatting_and_the_first_start(installed: Installed) -> None:
    """Everything is formatted, some nodes have noted that they are about to start."""
    installed.kill_at("Service | Record the first start", "--tags=kafka")
    assert all(holds(node, f"{directory}/meta.properties") for node in NODES for directory in (METADATA, DATA))
    assert {manifest(node)["started"] for node in NODES} == {True, False}


def kill_with_one_node_started(installed: Installed) -> None:
    """One voter of three runs and has no quorum."""
    installed.kill_at("Service | Start Kafka", "--tags=kafka")
    running = [node for node in NODES if on(node, "systemctl is-active kafka || true") == "active"]
    assert 0 < len(running) < len(NODES)


def kill_while_brokers_are_unfenced(installed: Installed) -> None:
    """Kill the run after it has started Kafka on every node, while it waits until they are ready."""
    process = installed.start("kafka", "--tags=kafka")
    assert process.stdout is not None
    for line in process.stdout:
        if "Service | Wait until the node is ready" in line:
            process.kill()
            break
    process.wait(timeout=60)
    assert {on(node, "systemctl is-active kafka || true") for node in NODES} == {"active"}
