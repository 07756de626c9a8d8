"""Brokers of a rack restart together while messages flow, and whatever goes wrong in a batch stops the run or splits the batch."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from tests.lab.change import (
    READ_ONLY,
    RESTART,
    STARTED,
    Background,
    Processes,
    docker,
    effective,
    locks,
    name_container,
    properties,
    site,
    wait_until_whole,
    words,
)
from tests.lab.live import ROOT, SHORT, Live, figure, playbook, wait_for
from tests.lab.traffic import Traffic

RACKS = [["a-2", "a-3"], ["b-1", "b-2", "b-3"], ["c-1", "c-2", "c-3"]]
# The first broker goes alone; then come a batch of three and one of two.
SOME = ("--limit", "a-1,b-1,b-2,b-3,c-1,c-2")
UPGRADED = {"kafka_version": "4.4.0"}
SECURED = {**UPGRADED, "kafka_security": "tls+scram"}
# When systemd last began to stop Kafka, and when Kafka then served again.
DOWNTIME = """
journalctl --quiet --unit=kafka.service --output=short-unix _PID=1 | awk '/Stopping kafka/ {last = $1} END {print last}'
date +%s -d "$(grep 'Kafka Server started' /var/log/kafka/server.log | tail -n 1 | cut -c2-20)"
"""


def change(live: Live) -> tuple[int, tuple[str, ...]]:
    """Return a value that no earlier test has set, and the arguments that set it. It needs a restart of the brokers.

    If a test has upgraded and secured the cluster, the arguments keep it that way.
    """
    value = 501 + int(time.time()) % 100_000
    kept = ("-e", json.dumps(SECURED)) if live.hosts["a-1"].file("/etc/kafka/tls").exists else ()
    return value, (*properties(broker={READ_ONLY: value}), *kept)


def find_changed(live: Live, value: int) -> set[str]:
    return {name for name, found in effective(live, READ_ONLY).items() if found == str(value)}


def find_turns(live: Live, names: list[str]) -> list[list[str]]:
    """Return the brokers by the turn of their last restart: a broker that stopped before another one was back shares its turn."""
    times = {name: [float(word) for word in text.split()] for name, text in live.everywhere(DOWNTIME, names).items()}
    turns: list[list[str]] = []
    for name in sorted(names, key=times.__getitem__):
        if turns and times[name][0] < max(times[other][1] for other in turns[-1]):
            turns[-1].append(name)
        else:
            turns.append([name])
    return [sorted(turn) for turn in turns]


@contextmanager
def keep_writing(live: Live, what: str) -> Iterator[None]:
    """Write with acks=all while the context lasts, and check that every message has arrived."""
    wait_until_whole(live)
    traffic = Traffic(live)
    try:
        with traffic:
            yield
        wait_until_whole(live)
        traffic.check(what)
        assert set(locks(live).values()) == {""}
    finally:
        traffic.remove()


@contextmanager
def stop_ssh(name: str) -> Iterator[None]:
    """Make a host unreachable for Ansible, while its broker goes on."""
    docker("exec", name_container(name), "sh", "-c", "systemctl stop ssh.service; pkill sshd; true")
    try:
        yield
    finally:
        docker("exec", name_container(name), "systemctl", "start", "ssh.service")


def test_nine_brokers_take_four_turns(live, tmp_path):
    value, arguments = change(live)
    brokers = [broker.name for broker in live.brokers]
    with keep_writing(live, "a rack at a time"):
        plan = tmp_path / "plan.json"
        done = playbook("site.yml", "--tags", "kafka", *arguments, "-e", f"kafka_plan_file={plan}", env=SHORT)
        assert done.code == 0, done.output
    assert "orders: 4 turns for 9 nodes (kafka_roll_batch_size: rack):" in done.output, done.output
    assert "Restart brokers in batches: b-1, b-2, b-3 (nodes 4 to 6 of 9)" in done.output, done.output
    assert [batch["hosts"] for batch in json.loads(plan.read_text())["batches"]] == RACKS
    assert find_turns(live, brokers) == [["a-1"], *RACKS]
    assert find_changed(live, value) == set(brokers)
    figure(f"9 brokers in batches: 4 turns, the whole run in {done.wall:.0f} s")


@pytest.mark.long
def test_without_batches_they_take_nine(live):
    brokers = [broker.name for broker in live.brokers]
    with keep_writing(live, "one at a time"):
        done = site(*change(live)[1], "-e", "kafka_roll_batch_size=1")
        assert done.code == 0, done.output
    assert find_turns(live, brokers) == [[name] for name in brokers]
    figure(f"9 brokers one at a time: 9 turns, the whole run in {done.wall:.0f} s")


def test_a_topic_inside_a_rack_splits_the_batch_even_after_the_plan(live):
    arguments = (*change(live)[1], "--limit", "a-1,b-1,b-2,b-3")
    with keep_writing(live, "a topic inside a rack"):
        run = Background(*arguments)
        run.until(RESTART)
        live.run(
            "c-1", "kafka-topics --create --topic in-rack --replica-assignment 21:22 --config min.insync.replicas=1"
        )
        try:
            assert run.end() == 0, run.output
            plan = playbook("playbooks/plan.yml", "-e", "kafka_restart_all=true", *arguments)
        finally:
            live.run("c-1", "kafka-topics --delete --topic in-rack")
    assert "b-1, b-2, b-3: together in rack b" in run.output
    assert "b-2: taken out of this batch to restart alone later, because b-2 shares in-rack-0 with b-1." in words(
        run.output
    )
    assert find_turns(live, ["a-1", *RACKS[1]]) == [["a-1"], ["b-1", "b-3"], ["b-2"]]
    assert "b-2: alone, because b-2 shares in-rack-0 with b-1" in plan.output, plan.output


@pytest.mark.parametrize("core", ["oldest", "middle", "newest"])
def test_only_a_broker_that_cannot_start_is_rolled_back(live, core):
    """The versions of ansible-core differ in which hosts they send into a rescue."""
    value, arguments = change(live)
    folder = subprocess.check_output(
        [sys.executable, "tools/checks/core_versions.py", "--path", core], cwd=ROOT, text=True
    )
    broken = {"kafka_jmx_agent": "{{ '-javaagent:/etc/os-release' if inventory_hostname == 'b-2' else '' }}"}
    with keep_writing(live, f"a broker that cannot start, {core} ansible-core"):
        before, path = Processes(live), {"PATH": f"{folder.strip()}:{os.environ['PATH']}"}
        done = playbook("site.yml", "--tags", "kafka", *arguments, *SOME, "-e", json.dumps(broken), env=path)
        restarted = before.restarted(Processes(live))
    assert done.code == 2, done.output
    assert "Rolled back b-2 to its previous files; the node is serving again. No further batch was started." in words(
        done.output
    )
    assert "Rolling restart stopped at b-2 (details above)" in done.output
    assert {name: count for name, count in restarted.items() if name != "b-2"} == {"a-1": 1, "b-1": 1, "b-3": 1}
    assert find_changed(live, value) == {"a-1", "b-1", "b-3"}


def test_a_broker_that_becomes_unreachable_stops_the_run(live):
    value, arguments = change(live)
    with keep_writing(live, "an unreachable broker"):
        run = Background(*arguments, *SOME)
        run.until("Batch | Note that the broker is ready")
        run.until("Restart | Write the files")
        with stop_ssh("b-2"):
            assert run.end() != 0, run.output
        assert "Rolling restart stopped at b-2 (details above)" in run.output, run.output
        wait_until_whole(live)
        assert find_changed(live, value) - {"b-2"} == {"a-1", "b-1", "b-3"}
        again = site(*arguments, "--limit", "b-1,b-2,b-3")
        assert again.code == 0, again.output
    assert find_changed(live, value) == {"a-1", *RACKS[1]}


def test_a_run_that_is_killed_inside_a_batch_is_finished_by_the_next(live):
    value, arguments = change(live)
    with keep_writing(live, "a killed run"):
        before, run = Processes(live), Background(*arguments, *SOME)
        run.until("Batch | Note that the broker is ready")
        run.until(STARTED)
        run.kill()
        wait_for("the release of the lock", 60, lambda: set(locks(live).values()) == {""})
        again = site(*arguments, *SOME)
        assert again.code == 0, again.output
        restarted = before.restarted(Processes(live))
    assert restarted == dict.fromkeys(SOME[1].split(","), 1)
    assert find_changed(live, value) == set(restarted)


@pytest.mark.long
def test_an_upgrade_and_the_way_to_tls_take_four_turns_too(live):
    """After the second step, the nodes talk to each other with TLS."""
    brokers = [broker.name for broker in live.brokers]
    with keep_writing(live, "an upgrade and two steps towards TLS"):
        for book, variables in (("upgrade", UPGRADED), ("security", SECURED), ("security", SECURED)):
            before = Processes(live)
            done = playbook(f"playbooks/{book}.yml", "-e", json.dumps(variables))
            assert done.code == 0, done.output
            assert before.restarted(Processes(live)) == dict.fromkeys(live.nodes, 1)
            assert find_turns(live, brokers) == [["a-1"], *RACKS]
