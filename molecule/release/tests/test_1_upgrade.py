"""Today's playbooks on a cluster that the last release has set up."""

from __future__ import annotations

import json
import time

from ansible_collections.kraftops.kafka.plugins.module_utils._canary.result import RESULT_FILE
from tests.lab.change import Processes, wait_until_whole, words
from tests.lab.live import playbook, wait_for
from tests.lab.releases import check_upgrade, needs_release, run_release

RELEASE = "7d460eab"
pytestmark = needs_release(RELEASE)
STORED = {
    "broker-1": "kafka-topics --describe --topic __kraftops_canary | grep -o 'TopicId: [^[:space:]]*'",
    "broker-2": "(firewall-cmd --list-rich-rules; firewall-cmd --permanent --list-rich-rules) | sort | grep 19092",
    "broker-3": "ufw status | sort | grep kraftops.kafka",
    "monitor-1": "sha256sum /etc/kafka_canary/orders.env",
}


def continue_a_restart_that_the_release_has_begun(live):
    wait_until_whole(live)
    before = Processes(live)
    run_release(RELEASE, "rolling_restart", "-e", "kafka_roll_max_nodes=1")
    [first] = before.restarted(Processes(live))
    done = playbook("playbooks/rolling_restart.yml")
    assert done.code == 0, done.output
    assert f"nodes already done: {first}" in words(done.output)
    assert before.restarted(Processes(live)) == dict.fromkeys(live.nodes, 1)


def check_that_nothing_is_lost_and_only_what_the_plan_names_restarts(live, tmp_path):
    """The canary keeps its topic and its password, and the firewalls keep their rules."""
    before = live.at_once(STORED)
    check_upgrade(live, tmp_path, RELEASE)
    assert live.at_once(STORED) == before
    since = time.time()

    def is_served():
        result = json.loads(live.run("monitor-1", f"cat {RESULT_FILE.format(live.cluster)}"))
        return result["time"] > since and [probe["state"] for probe in result["probes"]] == ["ok"] * 3

    wait_for("a new round of the canary without a failure", 120, is_served)


def test_a_begun_restart_is_continued_and_the_upgrade_loses_nothing(live, tmp_path):
    """The release can begin a restart only before the upgrade."""
    continue_a_restart_that_the_release_has_begun(live)
    check_that_nothing_is_lost_and_only_what_the_plan_names_restarts(live, tmp_path)
