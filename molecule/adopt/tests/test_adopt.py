"""A cluster that was set up by hand gets an inventory, and its nodes are taken over."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.voters import VoterNode
from ansible_collections.kraftops.kafka.plugins.module_utils._base.versions import SUPPORTED
from tests.lab.change import SECRET, Background, Processes, docker, name_container, wait_until_whole, words
from tests.lab.live import Live, figure, playbook
from tests.lab.lived_in import check_neighbors, delete_old_installation
from tests.lab.traffic import Traffic
from tests.lab.wire import library

# One of them has the name that ours has too.
UNITS = {"bus-1": "message-bus.service", "bus-2": "message-bus.service", "bus-3": "kafka.service"}
SHOW_PROCESS = "systemctl show --property=MainPID,ExecMainStartTimestampMonotonic"
ADOPT = ("playbooks/adopt.yml", "-e", "kafka_adopt_hosts=message_bus")
# What a person answers.
QUESTION, ANSWER = "acme.reporter.password: null", f"acme.reporter.password: {SECRET}"
TAGS = "host,exporters,kafka"
NEW = SUPPORTED[-2]


@contextmanager
def use_inventory(folder: Path) -> Iterator[None]:
    """Answer the question in a new inventory, and use it for all that follows."""
    for variables in folder.glob("group_vars/*.yml"):  # dedicated nodes have files of their own
        variables.write_text(variables.read_text(encoding="utf-8").replace(QUESTION, ANSWER), encoding="utf-8")
    connection = os.environ["ANSIBLE_INVENTORY"].split(",")[1]
    with pytest.MonkeyPatch.context() as patch:  # restores it after a failed test too
        patch.setenv("ANSIBLE_INVENTORY", f"{folder},{connection}")
        yield


def find_processes(live: Live) -> dict[str, str]:
    """Return what identifies the process of each old unit."""
    return live.at_once({name: f"{SHOW_PROCESS} {unit}" for name, unit in UNITS.items()})


@pytest.mark.parametrize(
    ("group", "hosts"),
    [("audit_log", ["audit-1"]), ("stock_feed", ["stock-1", "stock-2"])],
    ids=["4.x, one combined node, dynamic quorum", "3.9, dedicated nodes, static quorum"],
)
def test_small_clusters_of_other_kinds(tmp_path: Path, group: str, hosts: list[str]) -> None:
    folder = tmp_path / group
    written = playbook(
        "playbooks/adopt.yml", "-e", f"kafka_adopt_hosts={group}", "-e", f"kafka_adopt_inventory={folder}"
    )
    assert written.code == 0, written.output
    with use_inventory(folder):
        before, plan = show_processes(hosts), playbook("playbooks/plan.yml")
        assert (plan.code, plan.total("changed")) == (0, 0), plan.output
        assert show_processes(hosts) == before
        taken, again = (playbook("site.yml", "--tags", TAGS) for _run in range(2))
        assert taken.code == 0, taken.output
        assert (again.code, again.total("changed")) == (0, 0), again.output


def show_processes(hosts: list[str]) -> list[str]:
    """Return what identifies the old processes. Not through Live, because testinfra keeps the first inventory for all tests."""
    containers = [name_container(host) for host in hosts]
    return [docker("exec", name, *SHOW_PROCESS.split(), "message-bus.service") for name in containers]


def test_a_cluster_is_taken_over_and_its_quorum_becomes_dynamic(tmp_path: Path) -> None:
    """One test, because a takeover and an upgrade cannot be undone."""
    folder = tmp_path / "payments"
    write_the_inventory_without_the_password(folder)
    with use_inventory(folder):
        adopted = Live()
        plan_the_takeover_and_change_nothing(adopted)
        roll_back_nodes_that_do_not_start(adopted)
        take_the_nodes_over_while_messages_flow(adopted)
        check_that_the_next_run_changes_nothing()
        check_that_the_exported_topics_change_nothing()
        restart_without_the_old_installation(adopted)
        make_the_static_quorum_dynamic_while_messages_flow(adopted, folder)
        uninstall_and_come_back_with_all_messages(adopted)


def write_the_inventory_without_the_password(folder: Path) -> None:
    tool = "java -XX:TieredStopAtLevel=1 -cp /opt/kafka/libs/* org.apache.kafka.tools.TopicCommand --bootstrap-server bus-1:9092"
    topic = "--create --if-not-exists --topic invoices --partitions 2 --config retention.ms=86400000"
    docker("exec", name_container("bus-1"), *tool.split(), *topic.split())
    shown = playbook(*ADOPT, "-e", f"kafka_adopt_inventory={folder}", "--check", "--diff", "-vvv")
    assert (shown.code, folder.exists()) == (0, False), shown.output
    play = playbook(*ADOPT, "-e", f"kafka_adopt_inventory={folder}")
    figure(f"the inventory of {len(UNITS)} nodes: {play.wall:.0f} s")
    assert play.code == 0, play.output
    written = "".join(path.read_text(encoding="utf-8") for path in folder.rglob("*.yml"))
    assert [text for text in (shown.output, play.output, written) if SECRET in text] == []
    assert "bus-1, bus-2: unit: message-bus.service → kafka.service" in words(play.output)
    assert "node exporter: the one on port 9100 stays" in words(play.output)
    assert "{name: invoices, partitions: 2, replication_factor: 3, config: {retention.ms: 86400000}}" in written
    assert "already exists" in words(playbook(*ADOPT, "-e", f"kafka_adopt_inventory={folder}").output)


def plan_the_takeover_and_change_nothing(adopted: Live) -> None:
    before = find_processes(adopted)
    play = playbook("playbooks/plan.yml")
    assert (play.code, play.total("changed")) == (0, 0), play.output
    assert "this collection takes the node over from another installation" in words(play.output)
    assert "payments: 3 nodes to restart, one at a time" in words(play.output)
    refused = playbook("playbooks/rolling_restart.yml")
    assert "and this collection has not taken it over yet. Run kraftops.kafka.site first." in words(refused.output)
    assert find_processes(adopted) == before
    ours = "find /etc/kafka/*.json /etc/kafka/*.yml /opt/kraftops_kafka /var/lib/kraftops 2>/dev/null || true"
    assert set(adopted.everywhere(ours).values()) == {""}


def roll_back_nodes_that_do_not_start(adopted: Live) -> None:
    """First whichever has its turn, then the one whose old unit has the name of ours."""
    broken = json.dumps({"kafka_java_options": ["-javaagent:/etc/os-release"]})
    for limit in ((), ("--limit", "bus-3")):
        before = find_processes(adopted)
        play = playbook("site.yml", "--tags", TAGS, "-e", broken, *limit)
        assert play.code == 2
        [name] = set(
            re.findall(r"Rolled back (\S+) to its previous files; the node is serving again.", words(play.output))
        )
        after = find_processes(adopted)
        assert [host for host in UNITS if before[host] != after[host]] == [name]
        assert adopted.run(name, f"systemctl is-enabled {UNITS[name]}").strip() == "enabled"
        assert set(adopted.run(name, "stat --format=%U /srv/messages /srv/messages/*").split()) == {"bus"}
        assert "/srv/message-bus/logs" in adopted.run(name, "cat /etc/kafka/log4j.properties")
        wait_until_whole(adopted)
    assert name == "bus-3"


def take_the_nodes_over_while_messages_flow(adopted: Live) -> None:
    traffic = Traffic(adopted, "bus-1")
    with traffic:
        killed = Background(tags=TAGS)
        killed.until("Restart | Wait until the node is ready")
        killed.kill()
        done = playbook("site.yml", "--tags", TAGS)
        assert done.code == 0, done.output
        figure(f"the nodes that a killed run has left: {done.wall:.0f} s")
        wait_until_whole(adopted)
    traffic.check("a takeover")
    traffic.remove()
    assert set(adopted.everywhere("systemctl is-enabled kafka.service").values()) == {"enabled\n"}
    for processes in adopted.everywhere("ps -C java -o args=").values():
        [process] = processes.splitlines()
        assert "@/etc/kafka/jvm.options" in process
    assert adopted.run("bus-1", "systemctl is-enabled message-bus.service || true") == "disabled\n"


def check_that_the_next_run_changes_nothing() -> None:
    again = playbook("site.yml")
    assert (again.code, again.total("changed")) == (0, 0), again.output


def check_that_the_exported_topics_change_nothing() -> None:
    applied = playbook("playbooks/topics.yml")
    assert (applied.code, applied.total("changed")) == (0, 0), applied.output


def restart_without_the_old_installation(adopted: Live) -> None:
    check_neighbors(adopted)
    delete_old_installation(adopted, "/srv/message-bus")
    before = Processes(adopted)
    rolled = playbook("playbooks/rolling_restart.yml")
    assert rolled.code == 0, rolled.output
    assert set(before.restarted(Processes(adopted))) == set(UNITS)
    wait_until_whole(adopted)


def edit_variables(folder: Path, pattern: str, new: str) -> None:
    """Change one line of the inventory."""
    path = folder / "group_vars/kafka.yml"
    text, count = re.subn(rf"^{pattern}\n", new, path.read_text(encoding="utf-8"), flags=re.M)
    assert count == 1, text
    path.write_text(text, encoding="utf-8")


def find_directories(live: Live) -> set[str]:
    """Return the directory ids that the quorum knows of its voters."""
    with VoterNode(live.brokers[0].endpoint, library()) as node:
        return {voter.directory_id for voter in node.quorum().voters.values()}


def make_the_static_quorum_dynamic_while_messages_flow(adopted: Live, folder: Path) -> None:
    """Kafka can do that from 4.1 on, so the cluster is upgraded first."""
    early = playbook("playbooks/finalize.yml", "-e", "kafka_finalize=kraft.version")
    assert "Kafka 3.9.2 cannot make a static quorum dynamic. Upgrade to 4.1 or later first." in words(early.output)
    traffic = Traffic(adopted, "bus-1")
    with traffic:
        edit_variables(folder, "kafka_version: .*", f"kafka_version: {NEW}\n")
        upgraded = playbook("playbooks/upgrade.yml", "--tags", "kafka")
        assert upgraded.code == 0, upgraded.output
        assert len(find_directories(adopted)) == 1  # all zero, as in any static quorum
        done = playbook("playbooks/finalize.yml", "-e", "kafka_finalize=kraft.version")
        assert done.code == 0, done.output
        assert len(find_directories(adopted)) == len(UNITS)

        edit_variables(folder, "kafka_quorum_voters: .*", "")
        before = Processes(adopted)
        assert playbook("site.yml", "--tags", "kafka").code == 0
        assert before.restarted(Processes(adopted)) == {}
        rolled = playbook("playbooks/rolling_restart.yml")
        assert rolled.code == 0, rolled.output
        wait_until_whole(adopted)
    traffic.check("from a static quorum to a dynamic one")
    traffic.remove()
    assert set(
        adopted.everywhere("grep -c ^controller.quorum.voters /etc/kafka/server.properties || true").values()
    ) == {"0\n"}


def uninstall_and_come_back_with_all_messages(adopted: Live) -> None:
    traffic = Traffic(adopted, "bus-1")
    with traffic:
        wait_until_whole(adopted)
    removed = playbook("playbooks/uninstall.yml", "-e", "kafka_uninstall=payments")
    assert removed.code == 0, removed.output
    paths = "/etc/systemd/system/kafka* /opt/kafka /opt/kraftops_kafka/kafka /usr/local/bin/kafka-*"
    left = f"ls -d {paths} 2>/dev/null; ps -C java -o args= || true"
    assert set(adopted.everywhere(left).values()) == {""}
    back = playbook("site.yml", "--tags", "host,kafka")
    assert back.code == 0, back.output
    wait_until_whole(adopted)
    traffic.check("an uninstall and a new installation")
    traffic.remove()
