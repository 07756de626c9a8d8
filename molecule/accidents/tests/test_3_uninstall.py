"""The cluster is uninstalled, with its data beside Kafka's programs."""

from __future__ import annotations

from tests.lab.accidents import DISKS, refuse, run, wait_until_whole
from tests.lab.change import words

UNINSTALL = ("uninstall", "-e", "kafka_uninstall=unlucky")


def test_the_data_outlasts_an_uninstall(live, ledger):
    ledger.write("ledger", 1000)
    live.run("broker-1", "echo mine > /opt/kafka/notes.txt")
    assert "kafka_uninstall_data = true: must be unlucky" in refuse(*UNINSTALL, "-e", "kafka_uninstall_data=true")
    said = words(run(*UNINSTALL).output)
    kept = "/var/lib/kafka/metadata, /opt/kafka/data, /var/lib/kafka/d2"
    assert f"broker-1: uninstalled Kafka, and kept its data in {kept}." in said, said
    assert live.run("broker-1", "ls /opt /opt/kafka").split() == ["/opt:", "kafka", "/opt/kafka:", "data", "notes.txt"]
    assert live.run("broker-1", "find /etc/kafka /var/lib -name server.properties").split() == []
    run("site")
    wait_until_whole(live, [node.name for node in live.brokers])
    assert ledger.find_lost() == {}


def test_an_interrupted_erase_is_finished_and_keeps_other_files(live):
    """The controllers are erased already, as after a run in which the brokers dropped out."""
    live.run("broker-1", "cd /var/lib/kafka/metadata; mkdir backup-2024; touch dump.sql backup-2024/dump.sql")
    run(*UNINSTALL)
    live.everywhere(
        "rm -r /var/lib/kafka/metadata/* /etc/kafka/manifest.json", [node.name for node in live.controllers]
    )
    said = words(run(*UNINSTALL, "-e", "kafka_uninstall_data=unlucky").output)
    assert "kept: /var/lib/kafka/metadata/backup-2024, /var/lib/kafka/metadata/dump.sql." in said, said
    left = live.everywhere(f"find {' '.join(DISKS)} -type f", [node.name for node in live.brokers])
    assert sorted("".join(left.values()).split()) == [
        f"/var/lib/kafka/metadata/{name}dump.sql" for name in ("backup-2024/", "")
    ]
