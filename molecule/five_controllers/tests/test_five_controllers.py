"""Five controllers: the host of one is frozen, and then the only one that a broker knows moves or leaves."""

from __future__ import annotations

import json
import os
from collections.abc import Iterator

import pytest

from tests.lab.change import (
    Processes,
    active_controller,
    docker,
    leader_but,
    locks,
    name_container,
    properties,
    wait_until_whole,
    words,
)
from tests.lab.documents import SITE, agree, told
from tests.lab.live import SHORT, Live, figure, playbook, wait_for
from tests.lab.next_steps import read_commands
from tests.lab.power_failure import read_partition

CHANGE = properties(controller={"queued.max.requests": 600})
BROKER, KEY = "broker-3", "controller.quorum.bootstrap.servers"


@pytest.fixture
def frozen(live: Live) -> Iterator[str]:
    """The controller that led the quorum until it froze."""
    wait_until_whole(live)
    name = active_controller(live)
    docker("pause", name_container(name))
    yield name
    if docker("inspect", "--format={{.State.Paused}}", name_container(name)) == "true":
        docker("unpause", name_container(name))


def test_controllers_freeze_move_and_leave(live: Live, frozen: str, monkeypatch, tmp_path) -> None:
    """One test, because the first steps need five controllers, and the last one removes two of them."""
    roll_beside_the_frozen_controller(live, frozen)
    restart_only_the_controller_that_is_back(live, frozen)
    restart_the_broker_before_its_controller_moves_or_leaves(live, monkeypatch, tmp_path)


def roll_beside_the_frozen_controller(live: Live, frozen: str) -> None:
    """Its unit is active, on the wire it is dead. The other four are rolled all the same, and the run ends with an error."""
    active = wait_for("another leader", 180, lambda: leader_but(live, frozen))
    alive = [node.name for node in live.controllers if node.name != frozen]
    before = Processes(live, alive)
    run = told(*SITE, *CHANGE)
    assert run.play.code != 0, run.play.output
    agree(run)
    restarted = before.restarted(Processes(live, alive))
    assert restarted == dict.fromkeys(alive, 1)
    assert list(restarted)[-1] == active
    assert run.restarted(live.cluster) == list(restarted)
    assert run.results(live.cluster)[frozen] == "did not answer"
    assert run.report["undone"] == [f"{frozen}: did not answer; skipped"]
    notes = [text for name in alive for text in run.nodes(live.cluster)[name]["gate_notes"]]
    assert notes == [f"voter {live.nodes[frozen].node_id} is unavailable"] * len(alive)
    assert f"{frozen}: did not answer" in words(run.play.output), run.play.output
    figure(f"a roll of four controllers beside a dead one: {run.play.wall:.0f} s")


def restart_only_the_controller_that_is_back(live: Live, frozen: str) -> None:
    docker("unpause", name_container(frozen))
    wait_until_whole(live)
    before, run = Processes(live), told(*SITE, *CHANGE)
    assert run.play.code == 0, run.play.output
    agree(run)
    assert before.restarted(Processes(live)) == {frozen: 1}
    assert not any(locks(live).values())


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


def restart_the_broker_before_its_controller_moves_or_leaves(live, monkeypatch, tmp_path):
    """The broker was started before the other controllers joined, so it knows only one."""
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
