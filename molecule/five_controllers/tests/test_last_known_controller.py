"""A broker that was started before the other controllers joined, and the one controller that it knows moves or leaves."""

from __future__ import annotations

import json
import os

from tests.lab.change import Processes, leader_but, wait_until_whole, words
from tests.lab.live import SHORT, playbook, wait_for
from tests.lab.next_steps import read_commands
from tests.lab.power_failure import read_partition

BROKER, KEY = "broker-3", "controller.quorum.bootstrap.servers"


def start_with(live, controller):
    live.run(
        BROKER, f"sed -i 's/^{KEY}=.*/{KEY}={controller}:9093/' /etc/kafka/server.properties; systemctl restart kafka"
    )
    wait_until_whole(live)


def follow_refusal(live, *command):
    """Run all commands that a refused run prints. Return what it said, and the nodes that the first of them restarts."""
    refused, before = playbook(*command, env=SHORT), Processes(live)
    assert refused.code != 0, refused.output
    first, again = read_commands(refused.output)
    play = playbook(*first[1:], artifacts=False)
    assert play.code == 0, play.output
    restarted = before.restarted(Processes(live))
    play = playbook(*again[1:], artifacts=False)
    assert play.code == 0, play.output
    return words(refused.output), restarted


def wait_for_next_election(live, topic):
    """Return once the broker has learnt of a topic that another active controller has created."""
    active = wait_for("a leader", 60, lambda: leader_but(live, ""))
    live.run(active, "systemctl stop kafka")
    wait_for("another leader", 60, lambda: leader_but(live, active))
    live.run("broker-1", f"kafka-topics --create --topic={topic} --replica-assignment=11")
    wait_for("the new topic on the broker", 60, lambda: read_partition([live.nodes[BROKER]], topic))
    live.run(active, "systemctl start kafka")


def test_the_broker_restarts_before_its_controller_moves_or_leaves(live, monkeypatch, tmp_path):
    start_with(live, "controller-1")
    hosts = {"controller-1": {"kafka_address": live.ips["controller-1"]}}
    (tmp_path / "moved.yml").write_text(json.dumps({"all": {"hosts": hosts}}))
    monkeypatch.setenv("ANSIBLE_INVENTORY", f"{os.environ['ANSIBLE_INVENTORY']},{tmp_path}/moved.yml")
    said, restarted = follow_refusal(live, "kraftops.kafka.kafka", "--limit=controller-1")
    assert f"Kafka on {BROKER} was started with no other controller's address" in said
    assert restarted == {BROKER: 1}

    start_with(live, "controller-4")
    said, restarted = follow_refusal(live, "kraftops.kafka.remove", "-e", "kafka_remove=controller-4,controller-5")
    assert f"Kafka on {BROKER} was started without the address of any remaining controller" in said
    assert restarted == {BROKER: 1}
    wait_for_next_election(live, "after-the-removal")
