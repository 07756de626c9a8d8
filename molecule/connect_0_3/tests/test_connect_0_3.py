"""Today's site.yml on workers, connectors and mirrors of version 0.3.0, one of which that version has switched over."""

from __future__ import annotations

import re
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

import pytest

from tests.lab.advice import follow_advice
from tests.lab.change import words
from tests.lab.clients import write
from tests.lab.connect import ask_worker, read_pids, read_sink, run_book
from tests.lab.live import Live, figure, wait_for
from tests.lab.mirrors import check_group, connect, delete_records, wait_for_copy
from tests.lab.pages import ROOT, read_blocks
from tests.lab.releases import needs_release, run_release
from tools.record.releases import VERSIONS

testinfra_hosts = ["ansible://worker-1"]
RELEASE = VERSIONS["0.3.0"]
pytestmark = needs_release(RELEASE)
HEADER = "Zq7vK2pLx9TmW4sRb8Nc"
TRIMMED, FOREIGN = range(1, 501), range(9001, 9011)


@dataclass
class Upgrade:
    """What the runs have printed and restarted, and how far the topic orders has got."""

    plan: str
    output: str
    restarted_processes: set[str]
    restarted_tasks: set[str]
    last: int


@pytest.fixture(scope="module")
def live():
    return Live("west")


def read_processes(live):
    return read_pids(live) | live.everywhere("systemctl show --value --property=MainPID kafka", live.nodes)


def count_task_starts(live):
    logs = live.everywhere("cat /var/log/kafka_connect/connect.log*", live.workers)
    return Counter(re.findall(r"Creating task (\S+)-\d+", "".join(logs.values())))


def switch_over_a_damaged_copy(live):
    """Let version 0.3.0 move a group to a copy that has lost messages, and has some of another producer."""
    east, west = connect(live, "east", "payments"), connect(live, "west", "payments")
    assert east.send(1, 1000)
    east.consume("billing", "-c 300")
    wait_for_copy(west, 1000)
    delete_records(live, "west-1", "payments", len(TRIMMED))
    assert west.send(FOREIGN[0], FOREIGN[-1])
    options = "kafka_switch_over_mirror=payments kafka_confirm_repeats=west:payments-billing"
    run_release(RELEASE, "switch_over", "-e", options)


@pytest.fixture(scope="module")
def upgrade(live):
    switch_over_a_damaged_copy(live)
    east, last = connect(live, "east", "orders"), 100
    assert east.send(1, last)
    wait_for("both sinks", 60, lambda: all(last in read_sink(live, name) for name in ("archive", "tagged")))
    processes, starts = read_processes(live), count_task_starts(live)
    plan = run_book("plan", "--diff")
    assert (read_processes(live), count_task_starts(live)) == (processes, starts)
    with ThreadPoolExecutor() as pool:
        running = pool.submit(run_book, "site", "--diff")
        while not running.done():
            assert east.send(last + 1, last + 10)
            last += 10
            time.sleep(0.5)
    restarted = {host for host, pid in read_processes(live).items() if pid != processes[host]}
    tasks = set(count_task_starts(live) - starts)
    return Upgrade(words(plan.output), words(running.result().output), restarted, tasks, last)


def test_only_the_connectors_that_the_plan_names_restart(upgrade):
    assert upgrade.restarted_processes == set()
    assert upgrade.restarted_tasks - {"mirror-orders-checkpoint"} == {"mirror-orders-source", "tagged"}
    assert [name for name in upgrade.restarted_tasks if f"{name}: " not in upgrade.plan] == []
    assert "archive: " not in upgrade.plan
    assert HEADER not in upgrade.plan + upgrade.output


@pytest.mark.usefixtures("upgrade")
def test_a_second_run_changes_nothing():
    assert run_book("site", short=False).total("changed") == 0


def test_no_message_is_lost_in_the_upgrade_or_in_the_next_switch_over(live, upgrade):
    east, west = connect(live, "east", "orders"), connect(live, "west", "orders")
    wait_for_copy(west, upgrade.last)
    sent = set(range(1, upgrade.last + 1))
    wait_for("both sinks", 60, lambda: set(read_sink(live, "archive")) == set(read_sink(live, "tagged")) == sent)
    figure(f"from 0.3.0 to today: {len(sent)} messages mirrored, {len(west.read()) - len(sent)} repeated")

    seen = east.consume("billing", "-c 70")
    assert follow_advice("switch_over", "-e", "kafka_switch_over_mirror=orders").playbooks == ["switch_over"]
    assert not east.send(0, 0)
    assert west.send(upgrade.last + 1, upgrade.last + 10)
    check_group("a mirror of 0.3.0", west, "billing", seen, upgrade.last + 10)


@pytest.mark.usefixtures("upgrade")
def test_an_earlier_switch_over_stays_and_the_manual_finds_what_it_has_skipped(live):
    status = ask_worker(live, "worker-1", "/connectors/mirror-payments-source/status")
    assert status["connector"]["state"] == "STOPPED"
    assert not connect(live, "east", "payments").send(0, 0)
    assert set(range(301, 501)).isdisjoint(connect(live, "west", "payments").consume("billing", reset="latest"))

    section = (ROOT / "docs/upgrading.md").read_text("utf-8").partition("### Check a switch-over")[2]
    dump, compare = (block.text for block in read_blocks(section)[:2])
    for host, file in (("east-1", "source.txt"), ("west-1", "target.txt")):
        write(live, f"/root/{file}", live.run(host, f"cd /root\n{dump}cat messages.txt"))
    live.run("monitor-1", f"cd /root\n{compare}")
    for file, numbers in (("missing.txt", TRIMMED), ("foreign.txt", FOREIGN)):
        lines = live.run("monitor-1", f"cat /root/{file}").splitlines()
        assert sorted(int(line.split()[-1]) for line in lines) == list(numbers)
