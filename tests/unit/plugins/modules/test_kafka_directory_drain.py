"""The action and the module together, with a broker that copies one replica at a time while the clock runs."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible.plugins.action import ActionBase

from ansible_collections.kraftops.kafka.plugins.action.internal import kafka_directory_drain as action
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.moves import DISK_RATE, Stored
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.module_utils._base import waiting
from ansible_collections.kraftops.kafka.plugins.module_utils._base.versions import release_features
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.directory_drain import CORDON
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_directory_drain as module
from tests.unit.plugins.running_kafka import describe

MB = 1_000_000
A, B = ("a", 0), ("b", 0)


class Kafka:
    """A broker and its clock."""

    def __init__(self):
        self.log_dirs, self.failed, self.own = ["/d1", "/d2"], set(), {}
        self.replicas = {A: ["/d2", 600 * MB], B: ["/d2", 100 * MB]}
        self.version = "4.3.2"
        self.future, self.events, self.said = {}, {}, []
        self.now, self.written, self.free, self.killed, self.rejects = 0.0, 0, 9000 * MB, False, False

    def __enter__(self):
        return self

    def __exit__(self, *_problem):
        return None

    def monotonic(self):
        return self.now

    def sleep(self, seconds):
        self.now += seconds
        assert self.now < 1000
        self.events.pop(self.now, lambda: None)()
        for name in list(self.future)[:1]:
            self.replicas[name][1] += int(self.written * seconds)
            self.future[name][1] += int(int(self.own[DISK_RATE]) * seconds)
            if self.future[name][1] >= self.replicas[name][1]:
                self.replicas[name][0] = self.future.pop(name)[0]

    def is_valid(self, own):
        return set(own.get(CORDON, "*").split(",")) <= {"*", *self.log_dirs}

    def configs(self, name, keys):
        assert name == "11"
        found = describe({"log.dirs": ",".join(self.log_dirs)}, own=self.own)
        if not self.is_valid(self.own):
            found[CORDON]["value"] = ""
            found.pop(DISK_RATE, None)
        return {key: found[key] for key in keys if key in found}

    def alter(self, _name, operations, validate_only):
        own = {key: value for key, value in {**self.own, **dict(operations)}.items() if value is not None}
        if validate_only or not self.is_valid(own):
            raise AdminError("All entries in cordoned.log.dirs must be present in log.dirs")
        self.own = own

    def stored(self):
        def inside(logs, path):
            return {name: size for name, (where, size) in logs.items() if where == path}

        healthy = [path for path in self.log_dirs if path not in self.failed]
        return [
            Stored(path, 10000 * MB, self.free, inside(self.replicas, path), inside(self.future, path))
            for path in healthy
        ]

    def choose_directories(self, wanted):
        rejected = {}
        for path, names in wanted.items():
            for name in names:
                if self.rejects or path in self.own.get(CORDON, "").split(","):
                    rejected[name] = "InvalidReplicationAssignmentError"
                elif path == self.replicas[name][0]:
                    del self.future[name]
                else:
                    self.future[name] = [path, 0]
        return rejected

    def supported_features(self):
        return release_features(self.version)

    def places(self):
        return {where for where, _size in self.replicas.values()}


@pytest.fixture
def kafka():
    return Kafka()


@pytest.fixture
def drain(monkeypatch, run_module, kafka):
    for name in ("MovesNode", "ConfigsNode"):
        monkeypatch.setattr(module, name, lambda _endpoint: kafka)
    monkeypatch.setattr(waiting, "time", kafka)
    monkeypatch.setattr(action, "time", kafka)
    monkeypatch.setattr(action, "is_over", lambda: kafka.killed)
    monkeypatch.setattr(ActionBase, "run", lambda *_arguments: {})

    def run(check=False, **arguments):
        made = object.__new__(action.ActionModule)
        given = {"address": "b1:9092", "node_id": 11, "directories": ["/d2"], **arguments}
        made._task = SimpleNamespace(args=given, check_mode=check)
        made._display = SimpleNamespace(display=kafka.said.append)
        made._execute_module = lambda module_args, **_others: run_module(module.main, module_args, check)
        return made.run(task_vars={"inventory_hostname": "b1"})

    return run


def test_a_directory_is_emptied_and_a_second_call_changes_nothing(drain, kafka):
    kafka.own = {CORDON: "/d2", "num.io.threads": "12"}
    assert drain(directories=["/d2/"]) == {"changed": True, "moved": 2, "bytes": 700 * MB, "emptied": ["/d2"]}
    assert (kafka.places(), kafka.own, kafka.now) == ({"/d1"}, {"num.io.threads": "12"}, 14)
    assert kafka.said[1] == (
        "  b1, emptying data directories: 0 of 2 partitions, 476.8 MiB of 667.6 MiB, 47.7 MiB/s, about 4 seconds left"
    )
    assert drain() == {"changed": False, "moved": 0, "bytes": 0, "emptied": ["/d2"]}
    assert kafka.now == 14


def test_check_mode_tells_what_would_move(drain, kafka):
    kafka.own = {CORDON: "/d2,/gone"}
    assert drain(check=True) == {"changed": True, "moved": 2, "bytes": 700 * MB, "emptied": ["/d2"]}
    assert (kafka.future, kafka.own, kafka.said) == ({}, {CORDON: "/d2,/gone"}, [])


def test_new_replicas_move_too_and_those_on_their_way_in_stay_out(drain, kafka):
    kafka.replicas["in", 0], kafka.future["in", 0] = ["/d1", 900 * MB], ["/d2", 0]
    kafka.events[7] = lambda: kafka.replicas.update({("new", 0): ["/d2", MB]})
    assert (drain()["moved"], kafka.places(), kafka.future) == (3, {"/d1"}, {})


@pytest.mark.parametrize(("meanwhile", "moved"), [(0, 2), (2, 0)])
def test_the_next_call_finishes_a_killed_run(drain, kafka, meanwhile, moved):
    kafka.events[3] = lambda: setattr(kafka, "killed", True)
    assert drain(throttle="20M")["failed"]
    assert (kafka.own, set(kafka.future)) == ({DISK_RATE: "20000000"}, {A, B})
    kafka.killed = False
    for _replica in range(meanwhile):
        kafka.sleep(60)
    result = drain()
    assert (result["changed"], result["moved"], kafka.own, kafka.places()) == (True, moved, {}, {"/d1"})


def test_failed_and_unknown_directories_only_lose_their_cordon(drain, kafka):
    kafka.failed, kafka.own = {"/d2"}, {CORDON: "/d1,/d2"}
    assert drain(directories=["/d2", "/d9"]) == {"changed": True, "moved": 0, "bytes": 0, "emptied": []}
    assert kafka.own == {CORDON: "/d1"}


def test_without_directories_only_a_left_over_cordon_goes(drain, kafka):
    kafka.own = {CORDON: "/gone,/d2", DISK_RATE: "5"}
    assert [drain(directories=[])["changed"] for _call in range(2)] == [True, False]
    assert (kafka.own, kafka.places()) == ({CORDON: "/d2", DISK_RATE: "5"}, {"/d2"})


def test_a_left_over_cordon_does_not_block_the_throttle(drain, kafka):
    kafka.own = {CORDON: "/gone"}
    assert (drain()["moved"], kafka.own) == (2, {})


def test_a_throttle_that_a_left_over_cordon_hides_is_removed(drain, kafka):
    kafka.replicas, kafka.own = {}, {CORDON: "/gone", DISK_RATE: "5"}
    assert (drain().get("msg"), kafka.own) == (None, {})


def test_nothing_moves_if_not_all_fits(drain, kafka):
    kafka.free = 1650 * MB
    result = drain()
    assert result["msg"].startswith("b1: 2 replicas with 667.6 MiB must leave /d2, but there is room for 619.9 MiB")
    assert result["next_steps"][0]["text"].startswith("Free some space")
    assert (result["failed"], result["changed"], kafka.future, kafka.own) == (True, False, {}, {})


def test_a_move_that_never_catches_up_is_cancelled(drain, kafka):
    kafka.written = 51 * MB
    assert "no move has made progress for 35 seconds" in drain(stall_timeout=30)["msg"]
    assert (kafka.future, kafka.own) == ({}, {})


def test_a_slow_move_is_not_stalled(drain, kafka):
    kafka.written = 45 * MB
    assert drain(stall_timeout=6)["moved"] == 2


def test_moves_out_of_a_cordoned_directory_cannot_be_cancelled(drain, kafka):
    kafka.written, kafka.own = 51 * MB, {CORDON: "/d2"}
    assert "continue without a throttle: a-0" in drain(stall_timeout=30)["msg"]
    assert kafka.own == {CORDON: "/d2"}


def test_a_rejected_move_leaves_no_throttle(drain, kafka):
    kafka.rejects = True
    assert "Kafka refused to move a-0 (InvalidReplicationAssignmentError)" in drain()["msg"]
    assert kafka.own == {}


@pytest.mark.parametrize("second", [2, 7])
def test_a_disk_that_fails_meanwhile_does_not_count_as_emptied(drain, kafka, second):
    kafka.events[second] = lambda: kafka.failed.add("/d2")
    assert drain()["msg"].startswith("b1: /d2 failed while it was being emptied")
    assert kafka.own == {}


@pytest.mark.parametrize(
    ("option", "value"), [("throttle", "0"), ("throttle", "fast"), ("stall_timeout", 0), ("directories", "d2")]
)
def test_invalid_options(drain, kafka, option, value):
    assert drain(**{option: value})["msg"].startswith(f"b1: {option} {value}: must be")
    assert (kafka.future, kafka.own) == ({}, {})


@pytest.mark.parametrize(("version", "paused"), [("3.9.2", True), ("4.1.2", True), ("4.2.1", False)])
def test_an_older_broker_needs_a_restart_after_a_cancelled_move(drain, kafka, version, paused):
    kafka.written, kafka.version = 51 * MB, version
    assert ("until a restart of b1" in drain(stall_timeout=30)["msg"]) is paused
    kafka.rejects = True
    assert "restart" not in drain()["msg"]
