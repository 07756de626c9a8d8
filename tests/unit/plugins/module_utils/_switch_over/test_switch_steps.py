"""The steps of a switch-over between two simulated clusters. A message is its timestamp, and None is a transaction marker."""

from __future__ import annotations

from contextlib import AbstractContextManager, nullcontext
from itertools import count
from types import SimpleNamespace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.access import AclEntry
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.batches import Batch
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.mirror_node import Group, Setting
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.module_utils._base.confirmations import select_confirmed
from ansible_collections.kraftops.kafka.plugins.module_utils._connect import layout
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.logins import SecretFiles, Secrets
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.mirror_client import ClusterClient
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.mirror_config import describe_mirror
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.rest import LiveConnector, Rest, Status
from ansible_collections.kraftops.kafka.plugins.module_utils._model.connect import ConnectGroup, Connection, Mirror
from ansible_collections.kraftops.kafka.plugins.module_utils._switch_over.acls import plan_denial, plan_lifting
from ansible_collections.kraftops.kafka.plugins.module_utils._switch_over.steps import Request, SwitchOver
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_switch_over, kafka_write_denial
from tests.unit.plugins.clock import Clock

ORIGINAL, COPY = ("orders", 0), ("east.orders", 0)


class KilledError(Exception):
    """The run ends here."""


class Cluster(AbstractContextManager):
    """One partition, in batches of one message."""

    cluster_id, list_partitions = "id", ClusterClient.list_partitions

    def __init__(self, partition, log, offset):
        self.topics, self.log = {partition[0]: 1}, log
        self.groups = {"billing": Group("Empty", {partition: offset})}
        self.retention, self.unstable, self.is_dead = "1000", 0, False

    def __enter__(self):
        if self.is_dead:
            raise AdminError("no answer")
        return self

    def __exit__(self, *_problem):
        return None

    def find_hidden(self, _topics):
        return []

    def read_configs(self, topics):
        return {
            topic: {"cleanup.policy": Setting("delete"), "retention.ms": Setting(self.retention)} for topic in topics
        }

    def read_earliest(self, names):
        return dict.fromkeys(names, 0)

    def read_latest(self, names):
        return dict.fromkeys(names, len(self.log))

    def read_stable(self, names):
        return dict.fromkeys(names, len(self.log) - self.unstable)

    def find_data(self, offsets):
        batches = [Batch(offset, offset + 1, message, True) for offset, message in enumerate(self.log) if message]
        return {name: batch for name in offsets for batch in reversed(batches) if batch.offset >= offsets[name]}

    def find_by_time(self, moments):
        return {
            name: next((offset for offset, message in enumerate(self.log) if message and message >= moment), -1)
            for name, moment in moments.items()
        }

    def read_groups(self, _matches):
        return dict(self.groups)

    def commit(self, group, offsets):
        self.groups[group] = Group("Empty", dict(offsets))


class Sites:
    """Both clusters, and the REST API of the worker. Ten messages are copied, and the group billing has read them."""

    def __init__(self):
        self.source, self.target = Cluster(ORIGINAL, [*range(1, 11), None], 10), Cluster(COPY, [*range(1, 11)], 1)
        west = Connection(["west-1:9092"])
        mirror = Mirror("old", "running", Connection(["east-1:9092"]), west, ["orders"], ["*"], prefix="east")
        declared = describe_mirror(ConnectGroup("west", [], west, 1), mirror, Secrets(), SecretFiles(Secrets()))
        self.configs = {connector["name"]: connector["config"] for connector in declared}
        self.states = dict.fromkeys(self.configs, "RUNNING")
        self.copied, self.writes, self.killed_at, self.traffic = 9, 0, -1, iter(())

    def call(self, method, path, body=None):
        name, action = path.split("/")[2:]
        if action == "offsets":
            if message := next(self.traffic, None):
                self.copy(message)
            return {
                "offsets": [
                    {
                        "partition": {"cluster": "east", "topic": "orders", "partition": 0},
                        "offset": {"offset": self.copied},
                    }
                ]
            }
        if method == "PUT":
            self.writes += 1
            if self.writes == self.killed_at:
                raise KilledError
            self.configs[name] = dict(body or self.configs[name])
            self.states[name] = {"stop": "STOPPED", "resume": "RUNNING"}.get(action, self.states[name])
        return dict(self.configs[name])

    def read_connectors(self):
        return {name: LiveConnector(self.configs[name], Status(state, ""), {}) for name, state in self.states.items()}

    def copy(self, message):
        self.copied = len(self.source.log)
        self.source.log.append(message)
        self.target.log.append(message)

    def run(self, steps="inspect stop commit", refused=None, **options):
        """Run steps until one refuses, with the first command that an earlier run has printed."""
        variables = refused["next_steps"][0]["variables"] if refused else {}
        confirmed = {name: select_confirmed(name, value, "west") for name, value in variables.items()}
        options.setdefault("source", {"acls": []})
        for step in steps.split():
            result = {**SwitchOver(self, Request("old", confirmed, **options)).run(step), "step": step}
            options.setdefault("inspected", result)
            if not result["passed"]:
                break
        return result

    def read(self, group="billing"):
        return self.target.log[self.target.groups[group].offsets[COPY] :]


@pytest.fixture
def clock(monkeypatch):
    return Clock(monkeypatch)


@pytest.fixture
def sites(monkeypatch, clock):
    made = Sites()
    monkeypatch.setattr(ClusterClient, "open_source", lambda _running: made.source)
    monkeypatch.setattr(ClusterClient, "open_target", lambda _running: made.target)
    return made


def test_a_group_that_has_read_everything_repeats_nothing_and_a_second_run_changes_nothing(sites, clock):
    done = sites.run()
    assert (done["next_steps"], sites.read(), clock.now, {*sites.states.values()}) == ([], [], 3, {"STOPPED"})
    assert "west-1:9092" in done["lines"][-1]
    sites.target.log.append(11)
    assert (sites.run()["changed"], sites.run("cancel")["passed"], sites.read(), sites.writes) == (
        False,
        False,
        [11],
        5,
    )


@pytest.mark.parametrize("copies", [[*range(1, 11)], [*range(1, 10), *range(6, 11)], [1, 2, 7, 10], [*range(1, 15)]])
@pytest.mark.parametrize("translated", [{}, {COPY: 1}, {COPY: 10}, {COPY: 99}])
def test_a_lagging_or_rewound_group_skips_nothing(sites, copies, translated):
    name = "slow: a,b"
    sites.target.log = copies
    sites.source.commit(name, {ORIGINAL: 3})
    sites.target.commit(name, translated)
    refused = sites.run()
    assert (refused["step"], sites.run(refused=refused)["phase"]) == ("inspect", "done")
    assert {*copies} - {1, 2, 3} <= {*sites.read(name)}
    assert {*copies} - {*range(11)} <= {*sites.read()}
    assert translated != {COPY: 1} or len(copies) < 10 or sites.read(name) == copies[1:]


def test_all_obstacles_are_found_before_the_denial(sites):
    sites.source.unstable, sites.copied, sites.target.retention = 1, 5, "999"
    for cluster in (sites.source, sites.target):
        cluster.groups["billing"] = cluster.groups["billing"]._replace(state="Stable")
    allowed = {"acls": [["User:shop", "topic", "prefixed", "ord", "all", "allow", "*"]]}
    said = sites.run("inspect", source=allowed, target=allowed)["msg"]
    expected = [
        "open transactions",
        "uncopied",
        "retention.ms",
        "source: billing",
        "target: billing",
        "shop may not write topic east.orders",
    ]
    assert ([text for text in expected if text not in said], sites.writes) == ([], 0)


def test_the_drill_passes_while_applications_run(sites):
    sites.traffic, sites.source.groups["web"] = count(11), Group("Stable", {ORIGINAL: 2})
    assert (sites.run("inspect", is_drill=True)["passed"], sites.writes, len(sites.read()) > 9) == (True, 0, True)


@pytest.mark.parametrize(("source", "quiet"), [({}, 30), ({"acls": []}, 3)])
def test_the_mirror_stops_only_when_the_source_stands_still(sites, clock, source, quiet):
    sites.traffic, sites.source.groups = count(11), {}
    refused = sites.run(source=source)
    assert (refused["phase"], "still takes writes" in refused["msg"], clock.now <= 30) == ("copying", True, True)
    sites.traffic, clock.now = iter(()), 0
    assert (sites.run(source=source)["phase"], clock.now) == ("done", quiet)


@pytest.mark.parametrize("write", range(1, 6))
@pytest.mark.parametrize("cancels", [False, True])
def test_a_killed_run_is_resumed_or_cancelled(sites, write, cancels):
    sites.killed_at, before = write, dict(sites.configs)
    with pytest.raises(KilledError):
        sites.run()
    if cancels:
        assert (sites.run("cancel")["phase"], sites.configs, {*sites.states.values()}) == (
            "copying",
            before,
            {"RUNNING"},
        )
    assert (sites.run()["phase"], sites.read()) == ("done", [])


def test_a_resumed_run_moves_no_offset_of_applications_that_have_moved(sites):
    sites.run("inspect stop")
    sites.target.log += [11, 12]
    sites.target.commit("billing", {COPY: 11})
    assert (sites.run()["phase"], sites.read()) == ("done", [12])


def test_a_late_write_is_found_and_copied_after_a_cancellation(sites):
    sites.source.groups = {}
    inspected = sites.run("inspect stop")
    sites.source.log.append(11)
    refused = sites.run("commit", inspected=inspected)
    assert (refused["phase"], refused["next_steps"][-1]["variables"]) == (
        "halted",
        {"kafka_switch_over_cancel": "west"},
    )
    sites.run("cancel")
    sites.copy(sites.source.log.pop())
    assert sites.run()["phase"] == "done"


def test_offsets_are_read_back(sites):
    sites.target.commit = lambda *_offsets: None
    assert "does not have the offsets" in sites.run()["msg"]


def test_a_dead_source_needs_one_confirmation(sites):
    sites.source.is_dead = True
    lags = [
        {"time": moment, "topics": {"orders": {"messages": moment, "seconds": 4}}, "stale_groups": ["late"]}
        for moment in (2, 7, 5)
    ]
    refused = sites.run(source={}, secured=True, lags=lags)
    assert "no offsets on the target: late." in refused["msg"]
    assert ("7 messages and 4 s" in refused["msg"], sites.writes) == (True, 0)
    assert (sites.run(refused=refused, source={}, secured=True)["phase"], sites.read()[0]) == ("done", 2)


@pytest.mark.parametrize("created", range(5))
def test_only_its_own_denials_are_lifted_wherever_the_run_was_killed(created):
    others = {AclEntry("User:*", "topic", "literal", "a", "write", "deny", "*"), *plan_denial([], ["b"], "User:other")}
    acls = others | {*plan_denial(others, list("abcd"), "User:own")[:created]}
    assert acls - {*plan_lifting(acls, "User:own")} == others
    acls |= {*plan_denial(acls, list("abcd"), "User:own")}
    assert {acl.name for acl in acls if acl.principal == "User:*"} == {*"abcd"}


@pytest.mark.parametrize(("check", "phase"), [(True, "copying"), (False, "done")])
def test_the_module_hands_its_result_on_and_obeys_check_mode(sites, run_module, monkeypatch, check, phase):
    monkeypatch.setattr(Rest, "local", lambda: sites)
    monkeypatch.setattr(layout, "WORKER_FILE", __file__)
    result = {}
    for step in ("inspect", "stop", "commit"):
        result = run_module(kafka_switch_over.main, {"step": step, "mirror": "old", "inspected": result}, check)
    assert (result["passed"], result["phase"], sites.writes == 0) == (True, phase, check)


def test_the_denial_is_made_once_and_lifted(run_module, monkeypatch):
    acls = set()
    node = SimpleNamespace(acls=acls.copy, create_acls=acls.update, delete_acls=acls.difference_update)
    monkeypatch.setattr(kafka_write_denial, "first_current", lambda *_where: nullcontext(node))
    options, seen = {"bootstrap": ["east-1:9092"], "mirror": "west:old", "topics": ["orders"]}, []
    for state, check in (("present", True), ("present", False), ("present", False), ("absent", False)):
        seen.append((run_module(kafka_write_denial.main, {**options, "state": state}, check)["changed"], len(acls)))
    assert seen == [(True, 0), (True, 2), (False, 2), (True, 0)]
