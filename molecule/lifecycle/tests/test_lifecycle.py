"""Nodes join, lose their disks, and leave, while messages flow."""

from __future__ import annotations

import json
import os
from functools import partial
from pathlib import Path

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import BrokerNode
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.voters import VoterNode
from tests.lab.change import Background, Processes, wait_until_whole, words
from tests.lab.elections import Elections
from tests.lab.live import ROOT, Live, Node, Play, figure, playbook, wait_for
from tests.lab.power_failure import POWER_OFF, POWER_ON, begin_move, read_partition, wait_for_model
from tests.lab.traffic import Traffic
from tests.lab.wire import Wire, library

MORE = {"ANSIBLE_INVENTORY": f"{os.environ['ANSIBLE_INVENTORY']},{ROOT}/molecule/lifecycle/more"}
JOIN = "Join | Make the controller a voter once it has caught up"
STOP = "Remove | Stop Kafka, and disable its unit"
TOPIC, DATA = "last-in-sync", "/var/lib/kafka/data"
WIPE = "systemctl kill --signal=KILL kafka.service; systemctl stop kafka.service; rm -rf /var/lib/kafka/*/*"


def run(book: str, *arguments: str) -> Play:
    """Run a playbook on the inventory with two nodes more; it must end well."""
    play = playbook(book, *arguments, env=MORE)
    assert play.code == 0, play.output
    return play


def kill_at(task: str, book: str, *arguments: str) -> None:
    """Start a playbook on the same inventory, and kill it when a task begins."""
    killed = Background(*arguments, book=book, tags="all", env=MORE)
    killed.until(task)
    killed.kill()


def recorded(live: Live) -> dict[int, set[str]]:
    """The hosts by which the nodes look for each voter."""
    with VoterNode(live.brokers[0].endpoint, library()) as node:
        found = node.quorum().listeners
        return {voter: {host for host, _port in listeners.values()} for voter, listeners in found.items()}


def voters(live: Live) -> dict[int, str]:
    """The directory of each voter."""
    with VoterNode(live.brokers[0].endpoint, library()) as node:
        return {voter.node_id: voter.directory_id for voter in node.quorum().voters.values()}


def registered(live: Live) -> set[int]:
    """The brokers that serve."""
    with Wire(live.brokers[0].endpoint) as wire:
        return set(wire.cluster().nodes)


def test_nodes_join_lose_their_disks_and_leave(live: Live, tmp_path: Path) -> None:
    """One test, because each step needs the members that the steps before it leave."""
    join_two_nodes_without_a_restart(live)
    replace_a_node_with_a_lost_disk(live)
    refuse_to_start_the_last_broker_in_sync_empty(live)
    elect_the_best_copy_when_the_last_one_in_sync_is_lost(live)
    remove_two_nodes(live)
    move_one_controller_at_a_time_to_another_address(live, tmp_path)
    add_a_removed_node_again(live, tmp_path)


def join_two_nodes_without_a_restart(live: Live) -> None:
    """The run is killed while the first one joins, and the next run goes on."""
    before = Processes(live)
    with Traffic(live, live.brokers[0].name) as traffic:
        kill_at(JOIN, "site.yml")
        play = run("site.yml")
    assert set(voters(live)) == {1, 2, 3, 4, 5}
    assert registered(live) == {1, 2, 3, 4, 5}
    assert before.restarted(Processes(live)) == {}
    traffic.check("two nodes join")
    figure(f"two nodes join, the rest of a killed run: {play.wall:.0f} s")
    assert run("site.yml", "--tags", "kafka").total("changed") == 0
    traffic.remove()


def replace_a_node_with_a_lost_disk(live: Live) -> None:
    lost, old = live.brokers[1], voters(live)
    with Traffic(live, live.brokers[0].name) as traffic:
        live.run(lost.name, WIPE)
        refused = playbook("site.yml", "--tags", "kafka", env=MORE)
        assert refused.code != 0
        assert f"{lost.name}: kafka_metadata_log_dir" in words(refused.output), refused.output
        kill_at(JOIN, "playbooks/replace.yml", "-e", f"kafka_replace={lost.name}")
        play = run("playbooks/replace.yml", "-e", f"kafka_replace={lost.name}")
    new = voters(live)
    assert {node_id for node_id in old if old[node_id] != new[node_id]} == {lost.node_id}
    assert registered(live) == {1, 2, 3, 4, 5}
    traffic.check("a lost disk is replaced")
    figure(f"a lost disk is replaced, the rest of a killed run: {play.wall:.0f} s")
    traffic.remove()


def refuse_to_start_the_last_broker_in_sync_empty(live: Live) -> None:
    """Its mates have stopped before it did, so their copies are older. With its data back, it serves again."""
    first, second, last = live.brokers
    live.run(first.name, f"kafka-topics --create --topic={TOPIC} --replica-assignment=1:2:3")
    wait_for("all copies", 60, partial(is_in_sync, last, {1, 2, 3}))
    for broker, left in ((first, {2, 3}), (second, {3})):
        live.run(broker.name, "systemctl stop kafka.service")
        wait_for(f"{broker.name} to leave the ISR", 60, partial(is_in_sync, last, left))
    live.run(last.name, f"systemctl stop kafka.service; mv {DATA} {DATA}-kept; mkdir {DATA}")
    for broker in (first, second):
        live.run(broker.name, "systemctl start kafka.service")
    wait_for("the others", 180, partial(is_in_sync, first, {3}))
    refused = playbook("playbooks/replace.yml", "-e", f"kafka_replace={last.name}", env=MORE)
    assert refused.code != 0
    assert f"must not start empty: it has the last in-sync copy of {TOPIC}-0" in words(refused.output), refused.output
    live.run(last.name, f"rmdir {DATA}; mv {DATA}-kept {DATA}; systemctl start kafka.service")
    wait_for("all copies again", 180, partial(is_in_sync, first, {1, 2, 3}))


def elect_the_best_copy_when_the_last_one_in_sync_is_lost(live):
    """Without eligible leader replicas. The best copy is not the first one, also in a move, and Kafka elects as the model says."""
    first, second, last = live.brokers
    live.run(
        first.name, "kafka-topics --create --topic=recovered --replica-assignment=1:2:3 --config=min.insync.replicas=1"
    )
    wait_for("the topic", 60, partial(read_partition, [last], "recovered"))
    live.run(first.name, "kafka-topics --create --topic=moving --replica-assignment=2:3 --config=min.insync.replicas=1")
    for broker in live.brokers:
        wait_for("the topic", 60, partial(read_partition, [broker], "moving"))
    live.run(last.name, f"seq 1000 | {live.kcat} -P -t moving -X acks=all")
    model, produce = Elections([1, 2, 3], 1, False, {1, 2, 3}), f"seq 1000 | {live.kcat} -P -t recovered -X acks=all"
    for broker in (first, second):
        live.run(last.name, produce)
        live.run(broker.name, POWER_OFF)
        model.fence(broker.node_id)
        wait_for_model([last], "recovered", model)
    begin_move(last, "moving", (1, 3))
    live.run(last.name, f"{POWER_OFF}; rm -rf {DATA}/*")
    model.fence(last.node_id)
    for broker in (first, second):
        live.run(broker.name, POWER_ON)
        model.register(broker.node_id, is_clean=False)
    wait_for_model([first, second], "recovered", model)
    run("playbooks/recover_partitions.yml", "-e", f"kafka_recover_without={last.name}")
    run("playbooks/replace.yml", "-e", f"kafka_replace={last.name}")
    wait_for("all copies", 180, lambda: (found := read_partition([first], "recovered")) and len(found.isr) == 3)
    assert len(live.run(last.name, f"{live.kcat} -C -q -e -t recovered").split()) == 2000
    wait_for("the end of the move", 60, lambda: getattr(read_partition([first], "moving"), "replicas", ()) == (1, 3))
    assert len(live.run(last.name, f"{live.kcat} -C -q -e -t moving").split()) == 1000
    live.run(first.name, "kafka-topics --delete --topic=moving")


def is_in_sync(asked: Node, expected: set[int]) -> bool:
    """Whether these brokers have the whole topic, as one of them knows it; not while it does not answer."""
    try:
        return in_sync(asked) == expected
    except AdminError:
        return False


def in_sync(asked: Node) -> set[int]:
    """The brokers that have the whole topic."""
    with BrokerNode(asked.endpoint, library()) as node:
        return {
            broker for partition in node.metadata().partitions if partition.topic == TOPIC for broker in partition.isr
        }


def depose_leader(live: Live) -> bool:
    """Freeze the leader until another one is elected, if it is one of the first three nodes; return whether it is none of them."""
    leader = read_leader(live.brokers[0])
    for node in (node for node in live.brokers if node.node_id == leader):
        other = next(other for other in live.brokers if other != node)
        live.run(node.name, "systemctl kill --signal=STOP kafka.service")
        try:
            wait_for("another leader", 60, lambda asked=other: read_leader(asked) not in (None, leader))
        finally:
            live.run(node.name, "systemctl kill --signal=CONT kafka.service")
    return leader in (4, 5) and registered(live) == {1, 2, 3, 4, 5}


def read_leader(asked: Node) -> int | None:
    """The id of the active controller; none during an election."""
    try:
        with VoterNode(asked.endpoint, library(), timeout_ms=1000) as node:
            return node.quorum().leader_id
    except AdminError:
        return None


def remove_two_nodes(live: Live) -> None:
    """One of them leads the quorum. The run is killed before it stops them, and the next run goes on."""
    refused = playbook("playbooks/remove.yml", "-e", "kafka_remove=node-5", env=MORE)
    assert refused.code != 0
    assert "node-5 cannot be removed: 4 controllers would stay. Keep an odd number: 3 or 5" in words(refused.output)
    wait_for("a leader among those that leave", 120, partial(depose_leader, live))
    before = Processes(live)
    with Traffic(live, live.brokers[0].name) as traffic:
        kill_at(STOP, "playbooks/remove.yml", "-e", "kafka_remove=node-4,node-5")
        play = run("playbooks/remove.yml", "-e", "kafka_remove=node-4,node-5")
    assert set(voters(live)) == {1, 2, 3}
    assert registered(live) == {1, 2, 3}
    assert before.restarted(Processes(live)) == {}
    traffic.check("two nodes leave")
    figure(f"two nodes leave, the rest of a killed run: {play.wall:.0f} s")
    again = run("site.yml", "--tags", "kafka")
    assert "node-5: kafka_replace: skipped" in words(again.output), again.output
    assert registered(live) == {1, 2, 3}
    wait_until_whole(live)
    traffic.remove()


def use_addresses(live: Live, folder: Path, *names: str) -> dict[str, str]:
    """Return the environment of a run in which these nodes are reached by their IP addresses."""
    hosts = {name: {"kafka_address": live.run(name, "hostname -I").split()[0]} for name in names}
    (folder / "moved.yml").write_text(json.dumps({"all": {"hosts": hosts}}))
    return {"ANSIBLE_INVENTORY": f"{os.environ['ANSIBLE_INVENTORY']},{folder}/moved.yml"}


def move_one_controller_at_a_time_to_another_address(live: Live, tmp_path: Path) -> None:
    """Kafka 3.9 does not record the new address by itself. If two moved at once, the quorum would be lost."""
    move = partial(use_addresses, live, tmp_path)
    refused = playbook("site.yml", "--tags", "kafka", env=move("node-2", "node-3"))
    assert refused.code != 0
    assert "several controllers changed their addresses at once (node-2, node-3)" in words(refused.output), (
        refused.output
    )
    before, env = recorded(live), move("node-2")
    with Traffic(live, live.brokers[0].name) as traffic:
        play = playbook("site.yml", "--tags", "kafka", env=env)
    assert play.code == 0, play.output
    assert recorded(live) == {**before, 2: {live.run("node-2", "hostname -I").split()[0]}}
    traffic.check("a controller with a new address")
    again = playbook("site.yml", "--tags", "kafka", env=env)
    assert (again.code, again.total("changed")) == (0, 0), again.output
    wait_until_whole(live)
    traffic.remove()


def add_a_removed_node_again(live: Live, tmp_path: Path) -> None:
    inventory = f"{use_addresses(live, tmp_path, 'node-2')['ANSIBLE_INVENTORY']},{ROOT}/molecule/lifecycle/more"
    before = Processes(live)
    with Traffic(live, live.brokers[0].name) as traffic:
        play = playbook("playbooks/replace.yml", "-e", "kafka_replace=node-4", env={"ANSIBLE_INVENTORY": inventory})
    assert play.code == 0, play.output
    assert set(voters(live)) == registered(live) == {1, 2, 3, 4}
    assert before.restarted(Processes(live)) == {}
    traffic.check("a removed node is added again")
    figure(f"a removed node is added again: {play.wall:.0f} s")
    traffic.remove()
