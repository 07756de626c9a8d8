"""Ways out that concern the whole cluster: a higher minimum, and controllers that all have new addresses."""

from __future__ import annotations

import pytest

from tests.lab.accidents import refuse, run, wait_until_whole
from tests.lab.advice import follow_advice
from tests.lab.disks import BROKERS, CONTROLLERS
from tests.lab.doctor import ask_doctor
from tests.lab.power_failure import read_cluster

pytestmark = pytest.mark.long


def test_a_higher_minimum_waits_for_the_replicas_of_existing_topics(live, ledger, inventory):
    inventory.set_cluster(kafka_min_insync_replicas=1)
    # The minimum itself is set live. One restart for the other properties that follow it is enough here.
    run("site", "-e", "kafka_confirm_data_loss=min.insync.replicas", "-e", "kafka_roll_max_nodes=1")
    ledger.create("two", "--partitions=2 --replication-factor=2")
    inventory.set_cluster(
        kafka_topics=[{"name": "two", "partitions": 2, "replication_factor": 3}, {"name": "__share_group_state"}]
    )
    with ledger.traffic("two"):
        way = follow_advice("site")
        run("site")
    factors = {item.topic: len(item.replicas) for item in read_cluster(live.brokers).partitions}
    assert way.playbooks[:2] == ["site", "balance"]
    assert (factors["two"], "__share_group_state" in factors) == (3, False)
    assert ledger.find_lost() == {}
    inventory.set_cluster()


@pytest.mark.usefixtures("dedicated")
def test_controllers_with_new_names_are_told_the_recorded_ones(live, ledger, inventory):
    """The old names lead to a broker's host, where no controller runs."""
    everyone = [*BROKERS, *CONTROLLERS]
    names = "".join(f"{live.ips[host]} new-{host}\\n{live.ips['node-1']} {host}\\n" for host in CONTROLLERS)
    live.everywhere(
        f"cp /etc/hosts /root/hosts; {{ printf '{names}'; grep -v controller- /root/hosts; }} > /etc/hosts", everyone
    )
    for host in CONTROLLERS:
        inventory.set_host(host, kafka_address=f"new-{host}")
    live.everywhere("systemctl restart kafka", CONTROLLERS)
    said = refuse("recover_quorum")
    assert "set kafka_address: controller-1 for controller-1" in said, said
    assert any("address" in finding["what"] for finding in ask_doctor().report["problems"][:2])

    live.everywhere("cat /root/hosts > /etc/hosts", everyone)
    for host in CONTROLLERS:
        inventory.set_host(host)
    follow_advice("site")
    wait_until_whole(live, BROKERS)
    assert ledger.find_lost() == {}
