"""The order of the tasks that hold a broker back, and that let directories leave."""

from __future__ import annotations

import pytest

from tests.lab.answers import Record
from tests.lab.next_steps import read_commands

DATA, CONFIG = "/var/lib/kafka/data", "/etc/kafka/server.properties"
HOLD, FILES, START = "Configure | Hold the broker back", "Configure | Write the files", "Service | Start Kafka"


def test_a_short_broker_is_held_before_its_files_are_written_and_is_not_started(replay):
    """Both are stopped. broker-2 was the last in sync, and only broker-1 still has the partition."""
    row = {"topic": "t", "number": 0, "leader": -1, "replicas": [11, 12], "isr": [12]}
    changes = [
        Record("host_info", ["broker-[12]"], {"report": {"kafka_active": False}}),
        Record("kafka_process_info", ["broker-[12]"], {"state": {"running": False, "pid": 0}}),
        Record("kafka_offline_info", ["*"], {"partitions": [row], "names": ["t-0"], "unfenced": [13]}),
        Record("kafka_offline_info", ["*"], {"unfenced": [11, 13]}, after=START),
        Record("kafka_replica_info", ["broker-1"], {"ends": {"t-0": {"epoch": 1, "offset": 5}}}),
    ]
    run = replay("playbooks/kafka.yml", "--limit", "broker-1,broker-2", changes=changes)
    assert (run.code, run.hosts_told(HOLD)) == (2, ["broker-2"]), run.output
    tasks = [call.task for call in run.orders() if call.host == "broker-2"]
    assert tasks.index(HOLD) < tasks.index(FILES)
    states = {call.host: call.arguments.get("state") for call in run.orders("systemd_service")}
    assert states == {"broker-1": "started", "broker-2": None}
    assert {call.arguments["state"] for call in run.orders("kafka_hold", "kafka_restart")} == {"stopped"}
    [command] = read_commands(run.output)
    assert "kafka_recover_without=broker-2" in command, run.output


def test_a_broker_that_keeps_restarting_is_stopped_between_its_new_files_and_its_start(replay):
    changes = [
        Record("host_info", ["broker-1"], {"report": {"kafka_active": False}}),
        Record("kafka_process_info", ["broker-1"], {"state": {"running": False, "pid": 0}}),
        Record("config_files", ["broker-1"], {"changed": True}),
        Record("systemd_service", ["broker-1"], {"changed": False}),
    ]
    run = replay("playbooks/kafka.yml", "--limit", "broker-1", changes=changes)
    assert run.code == 0, run.output
    [stop] = run.orders("kafka_stop")
    tasks = [call.task for call in run.orders()]
    assert stop.arguments == {"unless_running": True}
    assert tasks.index(FILES) < tasks.index(stop.task) < tasks.index(START)


def test_a_run_fails_if_a_broker_has_come_up_with_its_old_files(replay):
    changes = [
        Record("host_info", ["broker-1"], {"report": {"kafka_active": False}}),
        Record("kafka_process_info", ["broker-1"], {"state": {"running": False, "pid": 0}}),
        Record("config_files", ["broker-1"], {"changed": True}),
        Record("kafka_stop", ["broker-1"], {"changed": False, "spared": True}),
    ]
    run = replay("playbooks/kafka.yml", "--limit", "broker-1", changes=changes)
    assert (run.code, run.locked, run.orders("kafka_restart")) == (2, [], []), run.output
    assert "Kafka on broker-1 came up by itself during this run" in run.said
    [command] = read_commands(run.output)
    assert [word for word in command if "kafka.yml" in word or word == "broker-1"], command


@pytest.mark.parametrize(
    ("arguments", "is_refused"),
    [
        (["playbooks/kafka.yml"], True),
        (["playbooks/plan.yml"], False),
    ],
)
def test_no_start_is_tried_on_a_full_disk(replay, arguments, is_refused):
    disk = {"mountpoint": "/data", "size_bytes": 900 << 20, "free_bytes": 0}
    full = {"kafka_active": False, "directories": {"1": disk}, "topic_sizes": {"/data": {"clicks": 890 << 20}}}
    record = {"manifest": {"directories": {DATA: {"mountpoint": "/data"}}}}
    changes = [
        Record("host_info", ["broker-1"], {"report": {**full, **record}}),
        Record("kafka_process_info", ["broker-1"], {"state": {"running": False, "pid": 0}}),
    ]
    run = replay(*arguments, "--limit", "broker-1", changes=changes)
    assert (run.code, "the disk /data is full" in " ".join(run.output.split())) == (2 * is_refused, is_refused), (
        run.output
    )
    if is_refused:
        [command] = read_commands(run.output)
        assert "kafka_confirm_data_loss=orders:clicks" in command
        assert run.hosts_told(START) == []


ELECT, FENCE = "Start | Let the longest copies lead", "Start | Let the active controller fence the stopped brokers"


def cut_power(hosts, awaited, ends, last_task):
    """Return that brokers are stopped, and that each topic waits for one of them until a task has run. `ends` are by host and topic."""
    rows = [
        {"topic": topic, "number": 0, "leader": -1, "replicas": [11, 12], "isr": [node]}
        for topic, node in awaited.items()
    ]
    serving = [11, 13] if hosts == "broker-2" else [13]
    changes = [
        Record("host_info", [hosts], {"report": {"kafka_active": False}}),
        Record("kafka_process_info", [hosts], {"state": {"running": False, "pid": 0}}),
        Record(
            "kafka_offline_info",
            ["*"],
            {"partitions": rows, "names": [f"{topic}-0" for topic in awaited], "unfenced": serving},
        ),
        Record("kafka_offline_info", ["*"], {"partitions": [], "names": []}, after=last_task),
    ]
    for host, offsets in ends.items():
        copies = {f"{topic}-0": {"epoch": 1, "offset": offset} for topic, offset in offsets.items()}
        changes.append(Record("kafka_replica_info", [host], {"ends": copies}))
    return changes


SHORT_TAIL = ("broker-2", {"a": 12}, {"broker-1": {"a": 9}, "broker-2": {"a": 5}}, ELECT)
CIRCLE = ("broker-[12]", {"a": 12, "b": 11}, {"broker-1": {"a": 9, "b": 5}, "broker-2": {"a": 5, "b": 9}})


def test_the_longest_copy_is_elected_and_then_the_short_broker_starts(replay):
    run = replay("playbooks/kafka.yml", "--limit", "broker-2", changes=cut_power(*SHORT_TAIL))
    assert run.code == 0, run.output
    election, start = run.orders("kafka_unclean_election", "kafka_restart")
    assert (election.arguments["leaders"], start.host) == ({"a-0": 11}, "broker-2")
    assert "Electing broker-1 as the leader of a-0, because it has the longest copy." in run.said


def test_a_check_announces_the_election_and_holds_none(replay):
    run = replay("playbooks/kafka.yml", "--limit", "broker-2", "--check", changes=cut_power(*SHORT_TAIL))
    assert (run.code, run.orders()) == (0, []), run.output
    assert "if it only lacks the last writes, the longest copy is elected" in run.said


def test_a_circle_is_opened_by_electing_a_stopped_broker(replay):
    run = replay("playbooks/kafka.yml", "--limit", "broker-1,broker-2", changes=cut_power(*CIRCLE, FENCE))
    assert run.code == 0, run.output
    fencing, *starts = run.orders("kafka_fencing", "kafka_restart")
    assert (fencing.host, fencing.arguments["brokers"], fencing.arguments["partitions"]) == ("broker-3", [11], ["a-0"])
    assert sorted(call.host for call in starts) == ["broker-1", "broker-2"]


def test_the_rounds_end_if_kafka_elects_neither(replay):
    run = replay("playbooks/kafka.yml", "--limit", "broker-1,broker-2", changes=cut_power(*CIRCLE, "never"))
    assert [call.arguments.get("brokers") for call in run.orders("kafka_fencing", "kafka_restart")] == [[11], [12]]
    assert (run.code, "Copy these folders" in run.said) == (2, True), run.output


def describe_order(call):
    """Return what a task of a turn does to the directories."""
    if call.module == "config_files":
        [text] = (file["content"] for file in call.arguments["files"] if file["path"] == CONFIG)
        return next(line for line in text.splitlines() if line.startswith("log.dirs="))
    if call.module == "kafka_directories":
        is_unclean = str(call.arguments.get("unclean")) == "True"
        return " ".join([call.arguments["stage"], *call.arguments.get("emptied", ()), *["unclean"] * is_unclean])
    return " ".join([call.module.removeprefix("kafka_"), *call.arguments.get("directories", ())])


def test_a_directory_is_emptied_at_the_turn_and_a_move_to_a_new_path_takes_two(replay):
    """broker-1 runs with /old beside its declared directory, and broker-2 with /old alone."""
    changes = [
        Record(
            "host_info", ["broker-[12]"], {"report": {"manifest": {"directories": {"/old": {"directory_id": "old"}}}}}
        ),
        Record("kafka_retention_info", ["*"], {"replicas": {"/old": 3}}),
        Record("kafka_directory_drain", ["*"], {"healthy": ["/old"], "emptied": ["/old"]}),
    ]
    for host, used in {"broker-1": f"{DATA},/old", "broker-2": "/old"}.items():
        loaded = {"properties": {"log.dirs": used}}
        changes.append(Record("kafka_process_info", [host], {"state": {**loaded, "disk": loaded}}))
        changes.append(Record("kafka_config_info", [host], {"configs": {"log.dirs": {"value": used}}}))
    run = replay("playbooks/kafka.yml", "--limit", "broker-1,broker-2", changes=changes)
    assert run.code == 0, run.output
    orders = run.orders("config_files", "kafka_directories", "kafka_directory_drain", "kafka_stop", "kafka_restart")
    turns = {
        host: [describe_order(call) for call in orders if call.host == host and call.task != FILES]
        for host in ("broker-1", "broker-2")
    }
    last = [*["directory_drain /old"] * 2, f"log.dirs={DATA}", "stop", "stopped /old", "restart", "started"]
    first = [f"log.dirs={DATA},/old", "stop", "stopped", "restart", "started"]
    # Until its turn, the file of a broker keeps the directories that it runs with.
    assert turns == {"broker-1": [f"log.dirs={DATA},/old", *last], "broker-2": ["log.dirs=/old", *first, *last]}
