"""Each operation, off the path that its author pictured. It is done under the lock or refused, and never ends well without being done.

A cell takes some seconds. By default, each operation meets each broker once, and each circumstance meets each broker once;
KRAFTOPS_MATRIX=full runs all cells.
"""

from __future__ import annotations

import json
import os
from dataclasses import dataclass

import pytest

from tests.lab.answers import Record
from tests.unit.playbooks.conftest import NODES

BROKERS = {"broker-1": 11, "broker-2": 12, "broker-3": 13}
DATA, READS = (
    "/var/lib/kafka/data",
    ("Preflight | Read this host", "Reach | Read this host", "Recovery | Read this host"),
)
ELECT = "Recovery | Let the best copies lead"
DESTRUCTIVE = (
    "kafka_registration",
    "kafka_restart",
    "kafka_stop",
    "kafka_storage",
    "installed_files",
    "kafka_unclean_election",
)


def report(host, **found):
    return Record("host_info", [host], {"report": found})


def empty_disk(host):
    stopped = Record("kafka_process_info", [host], {"state": {"running": False, "pid": 0}})
    differs = Record(
        "component_info",
        [host],
        {"components": {"kafka": {"changed": True, "lines": ["format"], "steps": {}}}},
        {"task": "Compare | Compare the components of this host"},
    )
    return [
        report(host, directories={"1": {"meta": None, "entries": 0}}, kafka_active=False),
        stopped,
        differs,
        STARTED,
    ]


def partitions(**summary):
    return Record("kafka_cluster_info", ["*"], {"summary": {"partitions": summary}})


def offline(host):
    row = {"topic": "t", "number": 0, "leader": -1, "replicas": [11, 12, 13], "isr": [], "last_known": [BROKERS[host]]}
    serving = [node for name, node in BROKERS.items() if name != host]
    return [
        Record("kafka_offline_info", ["*"], {"partitions": [row], "names": ["t-0"], "unfenced": serving}),
        Record(
            "kafka_replica_info",
            [name for name in BROKERS if name != host],
            {"ends": {"t-0": {"epoch": 1, "offset": 5}}},
        ),
        Record("kafka_offline_info", ["*"], {"partitions": [], "names": []}, after=ELECT),
    ]


def served(kind):
    return lambda _host: [Record("kafka_process_info", ["*"], {"state": {"disk": {"served": {kind: 1.8e9}}}})]


def nothing(_host):
    return []


STARTED = Record("systemd_service", ["*"], {"changed": True})
FINALIZED = {"metadata.version": 30} | dict.fromkeys(
    ("eligible.leader.replicas.version", "group.version", "share.version", "streams.version", "transaction.version"), 2
)


@dataclass(frozen=True)
class Operation:
    """A playbook with its variables, in which {host} is the target. `task` does what was asked for, after the tasks in `after`.

    `before` and `done` return what the hosts answer before the first run, and before a second one. `refused` are the circumstances that
    stop it; in those of `incomplete`, it does its task and then fails.
    """

    variables: tuple[str, ...]
    task: str
    after: tuple[str, ...] = ()
    before: object = nothing
    done: object = nothing
    refused: tuple[str, ...] = ()
    incomplete: tuple[str, ...] = ()
    repeats: bool = False
    where: str = "target"


BACKUP, FORMAT = "Backup | Save this node", "Storage | Format new directories"
ASKED = "Start | Ask a broker which partitions wait for the others"
OPERATIONS = {
    "remove": Operation(
        ("kafka_remove={host}",),
        "Remove | Stop Kafka, and disable its unit",
        (
            BACKUP,
            "Balance | Report, and move partitions if requested",
            "Remove | Ask the guard whether the node may stop for good",
        ),
        before=lambda _host: [partitions(most_replicas=2)],
        done=lambda host: [partitions(most_replicas=2), report(host, manifest={"removed": True}, kafka_active=False)],
        refused=("limit without it", "down"),
        repeats=True,
    ),
    "replace": Operation(
        ("kafka_replace={host}",),
        FORMAT,
        (ASKED, BACKUP),
        empty_disk,
        refused=("limit", "limit without it", "down"),
        incomplete=("other down",),
    ),
    "kafka": Operation(
        (f"kafka_accept_new_disk={{host}}:{DATA}",),
        FORMAT,
        (ASKED,),
        empty_disk,
        refused=("down",),
        incomplete=("other down",),
    ),
    "rolling_restart": Operation(
        (),
        "Restart | Restart Kafka",
        ("Request | Note whether the restart is still open", "Gate | Wait until the cluster can spare the node"),
        done=served("restart"),
        refused=("down",),
        incomplete=("other down",),
    ),
    "uninstall": Operation(
        ("kafka_uninstall=orders", "kafka_uninstall_data=orders"),
        "Uninstall | Delete the data",
        ("Uninstall | Stop Kafka, and remove its unit",),
        done=lambda _host: [
            report("controller-*", directories={"0": {"meta": None, "entries": 0}}, manifest=None, kafka_active=False)
        ],
        refused=("limit", "limit without it", "down", "other down"),
        repeats=True,
    ),
    "recover_partitions": Operation(
        ("kafka_recover_without={host}",),
        ELECT,
        before=offline,
        refused=("limit", "other down"),
        where="any",
    ),
    "finalize": Operation(
        ("kafka_finalize=orders:4.3",),
        "Features | Finalize",
        (BACKUP,),
        done=lambda _host: [Record("kafka_feature_info", ["*"], {"finalized": FINALIZED})],
        refused=("limit", "limit without it", "down", "other down"),
        where="any",
    ),
    "topics": Operation(
        ("kafka_topics_allow_delete=orders:old",), "Topics | Manage the declared topics", repeats=True, where="any"
    ),
    "balance": Operation(
        ("kafka_balance_execute=orders",),
        "Balance | Report, and move partitions if requested",
        repeats=True,
        where="any",
    ),
}
CIRCUMSTANCES = (
    "plain",
    "limit",
    "limit without it",
    "check",
    "skip tags",
    "down",
    "other down",
    "two clusters",
    "second run",
)
# A second cluster, whose hosts answer like those of the first.
TWINS = {"staging-1": "controller-1", "staging-2": "broker-1"}
STAGING = {
    "kafka_cluster_name": "staging",
    "kafka_replication_factor": 1,
    "kafka_min_insync_replicas": 1,
    "kafka_quorum_sizes": [1],
}


def add_cluster(folder):
    """Return the arguments and the answers for a run with two clusters."""
    own = {**STAGING, "kafka_exporter_port": 9309, "kafka_placement_policy": "warn"}
    groups = {
        "kafka_controllers": {"hosts": {"staging-1": {**own, "kafka_node_id": 1}}},
        "kafka_brokers": {"hosts": {"staging-2": {**own, "kafka_node_id": 11}}},
    }
    (folder / "staging.json").write_text(json.dumps({"kafka": {"children": groups}}))
    names = {name: {"addresses": [f"10.9.0.{name[-1]}"], "error": ""} for name in TWINS}
    changes = [
        report(name, identity={"boot_id": name, "machine_id": name}, names=names, manifest={"cluster_name": "staging"})
        for name in TWINS
    ]
    return ["-i", str(folder / "staging.json")], changes


def run_cell(replay, folder, name, host, circumstance):
    operation, other = OPERATIONS[name], next(broker for broker in BROKERS if broker != host)
    arguments = [word for variable in operation.variables for word in ("-e", variable.format(host=host))]
    changes = (operation.done if circumstance == "second run" else operation.before)(host)
    more, answers = add_cluster(folder) if circumstance == "two clusters" else ([], [])
    # Without a limit, six turns would be six times the same.
    few = f"{host},{other}" if name == "rolling_restart" else "all"
    limits = {"limit": f"{host},{other}", "limit without it": f"{few},!{host}"}
    only = ",".join(NODES) if more and name in ("kafka", "replace") and few == "all" else few
    arguments += ["--limit", limits.get(circumstance, only)] if circumstance in limits or only != "all" else []
    arguments += {"check": ["--check"], "skip tags": ["--skip-tags", "host,exporters,monitoring,log_shipper"]}.get(
        circumstance, []
    )
    down = {"down": host, "other down": other}.get(circumstance)
    dies = {down: READS[name in ("topics", "balance", "recover_partitions")]} if down else {}
    return replay(
        f"playbooks/{name}.yml", *more, *arguments, changes=[*changes, *answers], dies=dies, twins=TWINS if more else {}
    )


def list_cells():
    is_full = os.environ.get("KRAFTOPS_MATRIX") == "full"
    return [
        (name, host, circumstance)
        for row, name in enumerate(OPERATIONS)
        for column, circumstance in enumerate(CIRCUMSTANCES)
        for place, host in enumerate(BROKERS)
        if is_full or column == (row + place * len(BROKERS)) % len(CIRCUMSTANCES)
    ]


@pytest.mark.parametrize(("name", "host", "circumstance"), list_cells())
def test_an_operation_is_done_or_refused(replay, tmp_path, name, host, circumstance):
    operation, run = OPERATIONS[name], run_cell(replay, tmp_path, name, host, circumstance)
    assert [crash for crash in ("undefined", "filter plugin", "Traceback") if crash in run.output] == [], run.output
    acts = [
        call for call in run.orders() if call.task == operation.task and (operation.where == "any" or call.host == host)
    ]
    if circumstance in operation.refused:
        assert (run.code != 0, acts) == (True, []), run.output
        assert name in ("rolling_restart", "kafka") or run.orders(*DESTRUCTIVE) == []
        return
    assert (run.code != 0) == (circumstance in operation.incomplete), run.output
    if circumstance == "check":
        assert run.orders() == []
        return
    is_outside = circumstance == "limit without it" and operation.where == "target"
    assert bool(acts) != (is_outside or (circumstance == "second run" and not operation.repeats)), run.output
    assert [call for call in run.orders(*DESTRUCTIVE) if call.host in TWINS] == []
    assert run.locked == []
    if acts:
        earlier = run.calls[: run.calls.index(acts[0])]
        assert any(call.module == "kafka_cluster_lock" for call in earlier)
        assert [task for task in operation.after if task not in {call.task for call in earlier}] == []


@pytest.mark.parametrize("host", BROKERS)
def test_a_broker_is_drained_through_another_one_without_new_replication_factors(replay, host):
    topics = json.dumps(
        {"kafka_topics": [{"name": "orders", "replication_factor": 1, "config": {"min.insync.replicas": 1}}]}
    )
    run = replay(
        "playbooks/remove.yml",
        "-e",
        f"kafka_remove={host}",
        "-e",
        topics,
        "--check",
        changes=[partitions(most_replicas=2)],
    )
    (drain,) = (call for call in run.calls if call.module == "kafka_partition_balance")
    assert (drain.host != host, drain.arguments["drain"], drain.arguments["topics"]) == (True, [str(BROKERS[host])], [])
    assert int(drain.arguments["replication_factor"]) == 0


def test_a_node_that_has_reached_its_start_limit_is_started_with_its_new_disk(replay):
    run = replay(
        "playbooks/kafka.yml",
        "--limit",
        "broker-1",
        "-e",
        f"kafka_accept_new_disk=broker-1:{DATA}",
        changes=empty_disk("broker-1"),
    )
    tasks = [call.task for call in run.orders("command", "systemd_service")]
    assert tasks == ["Service | Let systemd forget failed starts", "Service | Start Kafka"], run.output
    assert [call.arguments for call in run.orders("kafka_stop")] == [{"unless_running": True}]


def test_a_broker_that_still_has_replicas_is_not_stopped(replay):
    refusal = Record("kafka_data_guard", ["*"], {"failed": True, "msg": "it still has replicas"})
    run = replay("playbooks/remove.yml", "-e", "kafka_remove=broker-1", changes=[partitions(most_replicas=2), refusal])
    assert (run.code, run.orders("systemd_service", *DESTRUCTIVE)) == (2, [])


def test_a_failed_drain_lets_the_broker_take_replicas_again(replay):
    failure = Record("kafka_partition_balance", ["*"], {"failed": True, "msg": "stalled"}, {"execute": True})
    run = replay("playbooks/remove.yml", "-e", "kafka_remove=broker-1", changes=[partitions(most_replicas=2), failure])
    assert [call.arguments["operations"][0]["operation"] for call in run.orders("kafka_configs")] == [
        "set",
        "delete",
    ], run.output
    assert (run.code, run.orders(*DESTRUCTIVE)) == (2, [])


def test_kafka_is_started_again_if_the_upgrade_before_a_reboot_fails(replay):
    failure = Record("apt", ["*"], {"failed": True, "msg": "no mirror answers"})
    run = replay("playbooks/reboot.yml", "--limit", "broker-1", "-e", "kafka_reboot_upgrade=true", changes=[failure])
    assert (run.code, run.hosts_told("Rollback | Restart Kafka with them")) == (2, ["broker-1"]), run.output
    assert (
        "broker-1 was not rebooted (details above). Kafka had been stopped for the reboot, and is serving again."
        in run.said
    )


def test_a_reboot_continues_with_the_hosts_that_are_left(replay):
    run = replay("playbooks/reboot.yml", "--limit", "broker-1", changes=served("reboot")(""))
    assert (run.code, run.orders("systemd_service")) == (0, []), run.output
    assert [call.arguments["state"] for call in run.orders("kafka_restart_request")] == ["present", "absent"]


@pytest.mark.parametrize(("limit", "named"), [("broker-1", True), ("broker-1:!broker-2", True), ("broker-1*", False)])
def test_a_restart_tells_a_host_whether_it_is_named(replay, limit, named):
    run = replay("playbooks/rolling_restart.yml", "--limit", limit)
    calls = [call for call in run.calls if call.module in ("kafka_process_info", "kafka_restart_request")]
    assert {(call.module, call.arguments["named"]) for call in calls} == {
        ("kafka_process_info", named),
        ("kafka_restart_request", named),
    }, run.output


def test_a_backup_is_fetched_into_the_current_folder(replay, tmp_path):
    run = replay("playbooks/backup.yml", "--limit", "broker-1", "-e", "kafka_backup_dir=backups")
    assert (tmp_path / "backups/now/broker-1").is_dir(), run.output
    assert f"and on this machine in {tmp_path}/backups/now." in run.said


def test_a_host_of_another_cluster_that_is_down_does_not_end_the_recovery_of_a_quorum(replay, tmp_path):
    more, changes = add_cluster(tmp_path)
    for number in (1, 2, 3):
        changes.append(
            report(
                f"controller-{number}",
                directories={"0": {"meta": {"directory_id": f"directory-{number}"}}},
                kafka_active=False,
            )
        )
    run = replay(
        "playbooks/recover_quorum.yml",
        *more,
        "-e",
        "kafka_recover_from=controller-1",
        changes=changes,
        twins=TWINS,
        dies={"staging-2": READS[2]},
    )
    assert (run.code, run.hosts_told("Recovery | Start Kafka on all controllers")) == (0, NODES[:3]), run.output
    assert [call.task for call in run.calls if call.host == "staging-2"] == [READS[2]]
