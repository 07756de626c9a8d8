"""The declarations of docs/neighbors.md give each program what it needs."""

from __future__ import annotations

import pytest
import yaml

from tests.lab.applications import PROGRAMS, describe_java
from tests.lab.clients import AUTHORITY, log_in, write
from tests.lab.company import JAVA
from tests.lab.connect import find_private_folder, run_book
from tests.lab.live import wait_for
from tests.lab.pages import ROOT, read_blocks

testinfra_hosts = ["ansible://node-1"]
NODE, PASSWORD = "node-1", "k4Tq-8mZr-2vXw"
REGISTRY, STREAMS, CONSOLE = (block.text for block in read_blocks((ROOT / "docs/neighbors.md").read_text("utf-8")))


def declare(live, block, user):
    """Apply a block of the page, and return the path of the user's client properties."""
    variables = {**yaml.safe_load(block), f"vault_{user}": PASSWORD}
    # The connectors' users are not in the block.
    for book in ("topics", "users"):
        assert "[topic_of_another_program]" not in run_book(book, kafka_connectors={}, **variables).output
    write(live, AUTHORITY, (find_private_folder() / "orders/ca.crt").read_text("utf-8"), NODE)
    write(live, f"/root/{user}.properties", describe_java(log_in(live, user, PASSWORD)), NODE)
    return f"/root/{user}.properties"


def list_denials(live, user):
    return live.run(NODE, f"grep -h 'User:{user} is Denied' /var/log/kafka/*.log; true").splitlines()


@pytest.mark.parametrize("protocol", ["classic", "streams"])
def test_a_streams_application_counts_and_restores_its_state(live, protocol):
    settings = declare(live, STREAMS, "counts")
    write(live, "/root/Counts.java", (PROGRAMS / "Counts.java").read_text("utf-8"), NODE)
    read = "kafka-console-consumer --topic totals --from-beginning --isolation-level read_committed --timeout-ms 5000"
    try:
        # Its store is in memory, so the second start must read the changelog.
        for total in (3, 6):
            live.run(NODE, f"yes {protocol} | head -3 | kafka-console-producer --topic clicks")
            live.run(NODE, f"systemd-run --collect --unit=counts {JAVA} /root/Counts.java {settings} {protocol}")
            wait_for("the total", 60, lambda total=total: f"{protocol}={total}" in live.run(NODE, f"{read}; true"))
            live.run(NODE, "systemctl stop counts")
    finally:
        print(live.run(NODE, "systemctl stop counts; journalctl --unit=counts --lines=60 --output=cat"))
    assert list_denials(live, "counts") == []


def test_a_console_sees_topics_groups_and_configs_and_changes_nothing(live):
    login = f"--command-config {declare(live, CONSOLE, 'console')}"
    assert "shop.shop.numbers" in live.run(NODE, f"kafka-topics {login} --describe")
    assert "shop.shop.numbers" in live.run(NODE, f"kafka-consumer-groups {login} --describe --group connect-archive")
    assert "log.dirs=" in live.run(NODE, f"kafka-configs {login} --describe --all --broker 1")
    refused = live.hosts[NODE].run(f"kafka-topics {login} --delete --topic shop")
    assert "TopicAuthorizationException" in refused.stdout + refused.stderr
    assert "DELETE" in list_denials(live, "console")[-1].upper()


def test_a_registry_gets_a_compacted_topic_with_one_partition(live):
    login = f"--command-config {declare(live, REGISTRY, 'registry')}"
    described = live.run(NODE, f"kafka-topics {login} --describe --topic _schemas")
    assert "PartitionCount: 1" in described
    assert "cleanup.policy=compact" in described
