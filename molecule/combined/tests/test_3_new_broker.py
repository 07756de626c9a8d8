"""A new broker joins a cluster that runs already, also when the run is limited to it."""

from __future__ import annotations

import shutil

from tests.lab.combined import DATA, METADATA, NEW_NODE, NODES, ROOT, Installed, meta, on


def test_a_new_broker_joins_and_is_reported_once_the_inventory_forgets_it(installed: Installed) -> None:
    join_by_a_limited_run(installed)
    report_a_live_node_that_the_inventory_lacks(installed)
    # Other tests count three brokers.
    on(NEW_NODE, "systemctl stop kafka")
    on("node-1", "kafka-cluster unregister --bootstrap-server node-1:9092 --id 14")


def join_by_a_limited_run(installed: Installed) -> None:
    """The run is limited to one new broker, learns the cluster id from the others, and touches only the new one."""
    shutil.copy(
        ROOT / "molecule" / "combined" / "inventory" / "node-4.yml", installed.folder / "inventory" / "node-4.yml"
    )
    before = [on(node, "systemctl show -p MainPID kafka; stat -c %Y /etc/kafka/*") for node in NODES]
    outcome = installed.run("kafka", f"--limit={NEW_NODE}")
    assert outcome.code == 0
    assert meta(NEW_NODE, DATA)["cluster.id"] == meta("node-1", METADATA)["cluster.id"]
    assert "(id: 14 rack: a" in on("node-1", "kafka-broker-api-versions | grep '^node-4'")
    assert before == [on(node, "systemctl show -p MainPID kafka; stat -c %Y /etc/kafka/*") for node in NODES]


def report_a_live_node_that_the_inventory_lacks(installed: Installed) -> None:
    """The new broker is taken out of the inventory again, and goes on."""
    (installed.folder / "inventory" / "node-4.yml").unlink()
    outcome = installed.run("kafka")
    assert outcome.code == 0
    assert (
        "cluster small: broker 14 is not in the inventory; to remove it, run kraftops.kafka.remove with kafka_remove=14"
        in outcome.words
    )
    assert on(NEW_NODE, "systemctl is-active kafka") == "active"
