"""Two of three combined nodes are lost, with their metadata and often with their messages."""

from __future__ import annotations

import pytest

from tests.lab.accidents import wait_until_whole
from tests.lab.advice import follow_advice
from tests.lab.disks import BROKERS, damage_copy, renew_hosts
from tests.lab.live import figure
from tests.lab.power_failure import POWER_OFF

pytestmark = pytest.mark.usefixtures("combined")


def test_new_hosts_get_the_messages_of_the_survivor(live, ledger):
    with ledger.traffic("ledger"):
        ledger.write("ledger", 1000)
        renew_hosts(live, "node-1", "node-2")
        way = follow_advice("site")
        wait_until_whole(live, BROKERS)
    assert way.playbooks[:4] == ["site", "recover_quorum", "recover_quorum", "replace"]
    assert (way.confirms_loss, ledger.find_lost()) == (False, {})
    figure(f"two of three hosts are new: {' → '.join(way.playbooks)}; {ledger.count} messages acknowledged, 0 lost")


def test_new_disks_get_the_messages_of_the_survivor(live, ledger):
    with ledger.traffic("ledger"):
        ledger.write("ledger", 1000)
        live.everywhere(f"{POWER_OFF}; find /var/lib/kafka -mindepth 2 -delete", ["node-2", "node-3"])
        way = follow_advice("recover_quorum")
        wait_until_whole(live, BROKERS)
    assert (way.confirms_loss, ledger.find_lost()) == (False, {})
    assert set(live.everywhere("ls /etc/systemd/system/kafka.service.d 2>/dev/null; true").values()) == {""}
    figure(
        f"two of three nodes lose their disks: {' → '.join(way.playbooks)}; {ledger.count} messages acknowledged, 0 lost"
    )


def test_the_longest_copies_lead_if_only_the_metadata_is_lost(live, ledger):
    """Each node has one short copy, so it does not matter which of them the new quorum fences last."""
    topics = {host: f"short-on-{host}" for host in BROKERS}
    for topic in topics.values():
        ledger.create(topic, "--replica-assignment=11:12:13")
        ledger.write(topic, 20_000)
    with ledger.traffic("ledger"):
        live.everywhere(POWER_OFF, BROKERS)
        for host, topic in topics.items():
            damage_copy(live, host, f"{topic}-0", "tail")
        live.everywhere('find "$(dirname /var/lib/kafka/*/__cluster_metadata-0)" -mindepth 1 -delete', BROKERS[1:])
        way = follow_advice("recover_quorum")
        wait_until_whole(live, BROKERS)
    assert way.playbooks == ["recover_quorum", "recover_quorum"]
    assert "The best is on node-" in way.said or "because it has the longest copy" in way.said
    assert (way.confirms_loss, ledger.find_lost()) == (False, {})
