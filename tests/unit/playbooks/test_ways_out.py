"""The commands with which refused and incomplete runs end, and runs that must not end well because they left out a host."""

from __future__ import annotations

import shlex
from pathlib import Path

import pytest

from tests.lab.answers import Record
from tests.lab.next_steps import read_commands
from tests.unit.playbooks.conftest import NODES
from tests.unit.playbooks.test_matrix import TWINS, add_cluster, empty_disk, partitions, report
from tests.unit.playbooks.test_recorded_runs import LOCK, READ

MAINTENANCE = {"hosts": {"broker-2": {"kafka_maintenance": True}}}
MASKED = {"changes": [report("*", kafka_masked=True)]}
DOWN = {"dies": {"broker-2": READ}}
STOPPED = [
    report("broker-2", kafka_active=False),
    Record("kafka_process_info", ["broker-2"], {"state": {"running": False, "pid": 0}}),
]
CLOSED = Record("kafka_restart_gate", ["*"], {"failed": True, "allowed": False, "msg": "Not restarting"})
LOCKED = Record("kafka_cluster_lock", ["controller-[23]"], {"held": False, "refused": LOCK}, {"state": "held"})
UNINSTALL = "uninstall -e kafka_uninstall=orders"


def older(host):
    state = {"state": {"kafka": {"version": "4.2.2"}}}
    return [report(host, kafka_version="4.2.2"), Record("kafka_process_info", [host], state)]


def start(replay, command, *more, **circumstances):
    playbook, *arguments = shlex.split(command)
    return replay(f"playbooks/{playbook}.yml", *more, *arguments, **circumstances)


def read_steps(run):
    """Return each printed command without its inventories, and with the short name of its playbook."""
    found = []
    for words in read_commands(run.output):
        playbook, *rest = words[1 + 2 * words.count("-i") :]
        found.append(shlex.join([Path(playbook).name.removesuffix(".yml").removeprefix("kraftops.kafka."), *rest]))
    return found


# The run, what is wrong, and the commands that it prints.
CASES = [
    ("rolling_restart --limit broker-2", MAINTENANCE, ["rolling_restart --limit broker-2"]),
    ("site --limit broker-1,broker-2 --tags kafka", MAINTENANCE, ["site --limit broker-1,broker-2 --tags kafka"]),
    (
        "reboot --limit kafka_brokers",
        {"changes": [report("broker-*", kafka_masked=True)]},
        ["reboot --limit kafka_brokers"],
    ),
    (
        "rolling_restart --limit broker-2",
        {"changes": [report("broker-2", manifest={"removed": True})]},
        ["replace -e kafka_replace=broker-2"],
    ),
    ("reboot --limit broker-2", {"changes": STOPPED}, ["site --limit broker-2"]),
    ("rolling_restart --limit broker-1,broker-2", DOWN, ["rolling_restart --limit broker-2"]),
    (
        "rolling_restart --limit broker-1 -e kafka_roll_max_nodes=1",
        {"changes": [*STOPPED, CLOSED]},
        ["site --limit broker-2", "rolling_restart -e kafka_roll_max_nodes=1 --limit broker-1"],
    ),
    ("rolling_restart --limit broker-1", {"changes": [CLOSED]}, ["doctor", "rolling_restart --limit broker-1"]),
    (UNINSTALL, MASKED, [UNINSTALL]),
    (
        f"{UNINSTALL} --limit broker-3",
        {},
        [f"{UNINSTALL} --limit {','.join(NODES)}", "remove -e kafka_remove=broker-3"],
    ),
    (f"{UNINSTALL} --limit monitor-1", {}, []),
    ("finalize -e kafka_finalize=4.4", {}, ["finalize -e kafka_finalize=orders:4.3"]),
    ("finalize -e kafka_finalize=4.3 --limit broker-1", {}, ["finalize -e kafka_finalize=4.3"]),
    (
        "finalize -e kafka_finalize=4.3",
        {
            "changes": [
                Record("kafka_feature_info", ["*"], {"registered": {"brokers": [14]}}),
                Record("kafka_features", ["*"], {"failed": True, "msg": "Broker 14 does not support this feature"}),
            ]
        },
        ["remove -e kafka_remove=14", "finalize -e kafka_finalize=4.3"],
    ),
    (
        "remove -e kafka_remove=broker-3 --limit broker-1",
        {"changes": [partitions(most_replicas=2)]},
        ["remove -e kafka_remove=broker-3"],
    ),
    ("users --limit controller-1", {}, ["users"]),
    ("certificates", DOWN, ["certificates"]),
    ("security --limit broker-1,broker-2 --tags host", DOWN, ["site --limit broker-1,broker-2 --tags host"]),
    ("backup", {"dies": {"broker-2": "Listeners | Read this host"}}, ["backup --limit broker-2"]),
    ("topics", {"changes": [LOCKED]}, ["topics", "topics -e kafka_break_lock=orders"]),
    (
        "log_levels --limit broker-1,broker-2",
        {"changes": [*STOPPED, Record("kafka_log_levels", ["broker-2"], {"answered": False, "reason": "is down"})]},
        ["site --limit broker-2", "log_levels --limit broker-1,broker-2"],
    ),
]


@pytest.mark.parametrize(("command", "circumstances", "expected"), CASES, ids=[case[0] for case in CASES])
def test_a_run_fails_and_prints_its_way_out(replay, command, circumstances, expected):
    run = start(replay, command, **circumstances)
    assert (run.code != 0, read_steps(run)) == (True, expected), run.output


@pytest.mark.parametrize("limit", ["", "--limit kafka_brokers", f"--limit {','.join(NODES)}"])
def test_a_node_in_maintenance_is_skipped_among_others(replay, limit):
    run = start(replay, f"site --tags host {limit}", **MAINTENANCE)
    assert (run.code, read_steps(run)) == (0, []), run.output


def test_a_disk_that_is_lost_during_an_upgrade_is_replaced_by_the_printed_command(replay):
    changes = [*empty_disk("broker-2"), *older("broker-2")]
    refused = start(replay, "replace -e kafka_replace=broker-2", changes=changes)
    assert read_steps(refused) == ["upgrade -e kafka_replace=broker-2"], refused.output
    run = start(replay, *read_steps(refused), changes=changes)
    assert (run.code, run.hosts_told("Storage | Format new directories")) == (0, ["broker-2"]), run.output


def test_a_printed_confirmation_is_accepted_in_a_run_with_two_clusters(replay, tmp_path):
    more, changes = add_cluster(tmp_path)
    two = {"changes": changes, "twins": TWINS}
    lower = ("-e", "kafka_min_insync_replicas=1")
    (step,) = read_steps(start(replay, "plan", *more, *lower, **two))
    assert step.startswith("site -e kafka_confirm_data_loss=orders:min.insync.replicas")
    run = start(replay, step.replace("site", "plan"), *more, *lower, **two)
    assert (run.code, read_steps(run)) == (0, []), run.output


def test_a_task_for_a_cluster_outside_the_limit_is_refused(replay, tmp_path):
    more, changes = add_cluster(tmp_path)
    run = start(replay, "finalize -e kafka_finalize=orders:4.3 --limit staging-*", *more, changes=changes, twins=TWINS)
    assert (run.code, run.calls) == (2, []), run.output
    assert "--limit excludes its cluster" in run.said
