"""Combined nodes become brokers with dedicated controllers, while messages flow."""

from __future__ import annotations

import re

import pytest

from tests.lab.accidents import refuse, run, wait_until_whole
from tests.lab.advice import follow_advice
from tests.lab.change import Background, docker, name_container
from tests.lab.disks import BROKERS, CONTROLLERS
from tests.lab.live import figure

pytestmark = pytest.mark.long


def list_voters(live):
    listed = live.run("node-1", "kafka-metadata-quorum describe --status | grep CurrentVoters")
    return sorted(map(int, re.findall(r'"id": (\d+)', listed)))


@pytest.mark.usefixtures("combined")
def test_combined_nodes_hand_their_votes_over(live, ledger, inventory):
    with ledger.traffic("ledger"):
        inventory.set_controllers(*CONTROLLERS)
        said = refuse("site")
        assert "must join the quorum before the old controllers leave it" in said, said
        assert "recover_quorum" not in said

        inventory.set_controllers(*BROKERS, *CONTROLLERS)
        run("site")
        assert list_voters(live) == [1, 2, 3, 11, 12, 13]

        inventory.set_controllers(*CONTROLLERS)
        killed = Background("-e", f"kafka_change_roles={','.join(BROKERS)}")
        killed.until("Leave | Wait until the node follows the active controller")
        killed.kill()
        assert follow_advice("site").playbooks == ["site", "site"]
        assert list_voters(live) == [1, 2, 3]

        # The brokers must find the next active controller by themselves.
        leader = live.run("node-1", "kafka-metadata-quorum describe --status | awk '/LeaderId/ {print $2}'").strip()
        docker("exec", name_container(f"controller-{leader}"), "systemctl", "restart", "kafka")
        wait_until_whole(live, BROKERS)
        assert run("site").total("changed") == 0
    assert ledger.find_lost() == {}
    figure(f"from combined nodes to dedicated controllers: {ledger.count} messages acknowledged so far, 0 lost")
