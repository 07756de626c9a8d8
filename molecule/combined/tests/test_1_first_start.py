"""A first start that is killed again and again (conftest.py) ends in one healthy cluster with the ids of its first attempt."""

from __future__ import annotations

from tests.lab.combined import DATA, METADATA, NODES, Installed, manifest, meta, on


def test_the_cluster_is_the_one_that_the_first_attempt_began(identity: dict[str, str]) -> None:
    directories = dict(voter.rsplit(":", 1) for voter in identity["voters"].split(","))
    for number, node in enumerate(NODES, start=1):
        assert meta(node, METADATA)["cluster.id"] == meta(node, DATA)["cluster.id"] == identity["cluster_id"]
        assert meta(node, METADATA)["directory.id"] == directories[f"{number}@{node}:9093"]
        assert manifest(node)["initial_controllers"] == identity["voters"]
        assert manifest(node)["started"] is True


def test_one_healthy_cluster(identity: dict[str, str]) -> None:
    """Three voters, one leader, three unfenced brokers with their racks, and a message goes through all of them."""
    status = on("node-1", "kafka-metadata-quorum describe --status")
    assert identity["cluster_id"] in status
    assert [f'"id": {number}' in status for number in (1, 2, 3)] == [True, True, True]
    brokers = on("node-2", "kafka-broker-api-versions | grep -o '^node-[0-9]:9092 (id: [0-9]* rack: [a-z]'")
    assert sorted(brokers.splitlines()) == [
        "node-1:9092 (id: 1 rack: a",
        "node-2:9092 (id: 2 rack: b",
        "node-3:9092 (id: 3 rack: c",
    ]
    on("node-1", "kafka-topics --create --topic claim --partitions 6")
    sent = [f"message-{number}" for number in range(60)]
    on("node-2", "seq -f 'message-%g' 0 59 | kcat -P -b node-2:9092 -t claim -X acks=all")
    read = on("node-3", "kcat -C -b node-3:9092 -t claim -e -q")
    assert sorted(read.splitlines()) == sorted(sent)


def test_a_second_run_changes_nothing(installed: Installed) -> None:
    """The same processes, no change."""
    before = [on(node, "systemctl show -p MainPID,ActiveEnterTimestampMonotonic kafka") for node in NODES]
    outcome = installed.run("kafka")
    assert outcome.code == 0
    recap = [line for line in outcome.output.splitlines() if line.startswith(NODES)]
    assert [node for node in NODES if any(line.startswith(node) and "changed=0 " in line for line in recap)] == [*NODES]
    assert before == [on(node, "systemctl show -p MainPID,ActiveEnterTimestampMonotonic kafka") for node in NODES]
