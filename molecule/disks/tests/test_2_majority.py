"""Two of three combined nodes are lost, with their metadata and their messages."""

from __future__ import annotations

from tests.lab.accidents import wait_until_whole
from tests.lab.advice import follow_advice
from tests.lab.disks import BROKERS, renew_hosts
from tests.lab.live import figure
from tests.lab.power_failure import POWER_OFF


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
