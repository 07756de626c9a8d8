"""Changing dynamic configs: every server is asked first, the order of the changes, reading back, and every refusal."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterable
from typing import Any, Optional

import pytest
from ansible.module_utils.basic import AnsibleModule

from ansible_collections.kraftops.kafka.plugins.module_utils._admin import configs as _admin_configs
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.configs import CLUSTER, RefusedError
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import (
    BROKERS,
    AdminError,
    BehindError,
    ClusterView,
    Registration,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._base.secrets import digest_secret
from ansible_collections.kraftops.kafka.plugins.module_utils._base.text import shorten_names
from ansible_collections.kraftops.kafka.plugins.module_utils._planning import apply_operations
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_configs
from tests.unit.plugins.clock import HANG

Run = Callable[..., dict[str, Any]]
THREADS, RETENTION, PASSWORD = "num.io.threads", "log.retention.ms", "listener.name.client.ssl.keystore.password"
FETCHERS = "num.replica.fetchers"
TYPES = {
    THREADS: "int",
    FETCHERS: "int",
    RETENTION: "long",
    "log.dirs": "string",
    "log.segment.bytes": "int",
    PASSWORD: "password",
}
DEFAULTS = {THREADS: "8", FETCHERS: "1", RETENTION: "604800000", "log.dirs": "/data", "log.segment.bytes": "1000"}


class Cluster:
    """Brokers 11 and 12, controllers 1 and 2 (active); stands in for ConfigsNode."""

    def __init__(self) -> None:
        self.nodes = {f"b-{node}:9092": node for node in (11, 12)} | {f"c-{node}:9093": node for node in (1, 2)}
        self.stored: dict[str, dict[str, str]] = {CLUSTER: {}}
        self.dead: set[str] = set()
        self.deaf: set[int] = set()
        """Nodes that do not apply what is stored."""
        self.late: set[int] = set()
        """Nodes that have yet to read what is stored for the cluster."""
        self.behind: set[str] = set()
        self.falls_silent: set[str] = set()
        """Those that answer until something is stored."""
        self.together: Optional[threading.Barrier] = None
        self.log: list[tuple[str, str, list[tuple[str, Optional[str]]]]] = []
        self.questions: list[tuple[str, str, list[str]]] = []
        self.per_controller = True
        self.leader = 2
        self.late_no = ""
        self.late_no_to: tuple[str, ...] = ("", "11", "12")
        """Resources of which a change is refused with that, though it was not when the server was only asked."""
        self.files: dict[int, dict[str, str]] = {}

    def __call__(self, endpoint: Endpoint) -> Node:
        return Node(self, endpoint)

    def properties(self, node: int) -> Any:
        own, file = self.stored.get(str(node), {}), self.files.get(node, {})
        wide = {} if node in self.late else self.stored[CLUSTER]
        found = {}
        for key in sorted({*DEFAULTS, *own, *wide}):
            said = [(own.get(key), 2), (wide.get(key), 3), (file.get(key), 4), (DEFAULTS.get(key), 5)]
            known = [(value, source) for value, source in said if value is not None]
            lived_by = DEFAULTS.get(key) if node in self.deaf else known[0][0]
            hidden = "password" in key
            found[key] = {
                "value": None if hidden else lived_by,
                "read_only": False,
                "source": known[0][1],
                "sensitive": hidden,
                "type": TYPES.get(key, "unknown"),
                "synonyms": [
                    {"name": key, "value": None if hidden else value, "source": source} for value, source in known
                ],
            }
        return found


class Node:
    """One connection."""

    def __init__(self, cluster: Cluster, endpoint: Endpoint) -> None:
        self.all, self.endpoint, self.address = cluster, endpoint, str(endpoint)

    def __enter__(self) -> Node:
        if self.address in self.all.dead or self.address not in self.all.nodes:
            raise AdminError(f"{self.address} did not answer: refused")
        return self

    def __exit__(self, *_arguments: Any) -> None:
        """Close nothing."""

    def close(self) -> None:
        """Close nothing."""

    def quorum(self) -> None:
        """Answer."""
        self.__enter__()

    def check_current(self, _quorum: None, _committed: None) -> None:
        if self.address in self.all.behind:
            raise BehindError(f"{self.address} has yet to apply 7 records", 7)

    def cluster(self, endpoint: int) -> ClusterView:
        letter, port = ("b", 9092) if endpoint == BROKERS else ("c", 9093)
        mine = [node for address, node in self.all.nodes.items() if address.startswith(letter)]
        return ClusterView(
            "x", self.all.leader, {node: Registration(node, Endpoint(f"{letter}-{node}", port), None) for node in mine}
        )

    def configs(self, name: str, _keys: Optional[Iterable[str]] = None) -> Any:
        if name != CLUSTER:
            if self.all.together:
                self.all.together.wait()
            return self.all.properties(self.all.nodes[self.address])
        wide = self.all.properties(0)
        return {key: wide[key] | {"synonyms": wide[key]["synonyms"][:1]} for key in self.all.stored[CLUSTER]}

    def alter(self, name: str, operations: Iterable[tuple[str, Optional[str]]], validate_only: bool) -> None:
        given = list(operations)
        if validate_only:
            self.all.questions.append((self.address, name, [key for key, _value in given]))
        for key, value in given:
            self._judge(name, key, value)
        if self.all.late_no and not validate_only and name in self.all.late_no_to:
            raise RefusedError(self.endpoint, f"not now: {self.all.late_no}", 41)
        if not validate_only:
            self.all.log.append((self.address, name, given))
            self.all.dead |= self.all.falls_silent
            values = self.all.stored.setdefault(name, {})
            for key, value in given:
                values.pop(key, None)
                if value is not None:
                    values[key] = value

    def _judge(self, name: str, key: str, value: Optional[str]) -> None:
        if self.address.startswith("c-"):
            if not self.all.per_controller:
                raise RefusedError(self.endpoint, "No node with id 1 found.", 102)
            return
        if key == "log.dirs":
            raise RefusedError(self.endpoint, f"Cannot update these configs dynamically: [{key}]", 42)
        if key in (THREADS, RETENTION) and value and not value.isdigit():
            raise RefusedError(self.endpoint, f"Invalid value {value} for configuration {key}: Not a number", 42)


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> Cluster:
    made = Cluster()
    monkeypatch.setattr(apply_operations, "ConfigsNode", made)
    monkeypatch.setattr(_admin_configs, "ConfigsNode", made)
    monkeypatch.setattr(apply_operations, "POLL_SECONDS", 0.01)
    return made


CONTROLLERS = [{"name": f"c-{node}", "node_id": node, "controller": f"c-{node}:9093"} for node in (1, 2)]


def broker(address: str, node_id: int = 11) -> dict[str, Any]:
    return {"name": address, "node_id": node_id, "broker": address}


@pytest.fixture
def configs(cluster: Cluster, run_module: Run) -> Run:
    def run(*operations: dict[str, Any], check: bool = False, **arguments: Any) -> dict[str, Any]:
        given = {"nodes": [broker("b-11:9092")], "operations": list(operations), "timeout": 0, **arguments}
        return run_module(kafka_configs.main, given, check)

    return run


def to(scope: str, key: str, value: Any = None) -> dict[str, Any]:
    """Return an operation on `cluster`, `broker 11` or `controller 1`; without a value it deletes."""
    name, _space, node_id = scope.partition(" ")
    operation = "delete" if value is None else "set"
    return {"scope": name, "id": int(node_id) if node_id else None, "key": key, "operation": operation, "value": value}


def changed(resource: str, key: str, before: Optional[str], after: Optional[str]) -> dict[str, Optional[str]]:
    return {"resource": resource, "key": key, "from": before, "to": after}


def test_a_cluster_wide_value(configs: Run, cluster: Cluster) -> None:
    cluster.stored[CLUSTER] = {THREADS: "8"}
    operations = [to("cluster", RETENTION, 864000000), to("cluster", THREADS, 8)]
    result = configs(*operations)
    assert result["changed"] is True
    assert result["changes"] == [changed("cluster", RETENTION, None, "864000000")]
    assert result["diff"]["after"] == "cluster: log.retention.ms=864000000\n"
    assert cluster.log == [("b-11:9092", "", [(RETENTION, "864000000")])]
    assert sorted(cluster.questions) == [("b-11:9092", "", [RETENTION]), ("b-12:9092", "", [RETENTION])]
    assert (result["silent"], result["notes"]) == ({}, [])
    again = configs(*operations)
    assert (again["changed"], again["changes"], len(cluster.log)) == (False, [], 1)


def test_check_mode_asks_and_changes_nothing(configs: Run, cluster: Cluster) -> None:
    result = configs(to("cluster", RETENTION, 864000000), check=True)
    assert result["changes"] == [changed("cluster", RETENTION, None, "864000000")]
    assert len(cluster.questions) == 2
    assert cluster.log == []


def test_operations_are_done_in_their_order(configs: Run, cluster: Cluster) -> None:
    """Neighbours of one resource go in one request."""
    cluster.stored = {CLUSTER: {THREADS: "9"}, "11": {RETENTION: "1"}, "12": {}}
    result = configs(
        to("broker 12", THREADS, 12),
        to("broker 12", RETENTION, 4),
        to("cluster", RETENTION, 5),
        to("cluster", THREADS),
        to("broker 11", RETENTION),
    )
    assert cluster.log == [
        ("b-12:9092", "12", [(THREADS, "12"), (RETENTION, "4")]),
        ("b-11:9092", "", [(RETENTION, "5"), (THREADS, None)]),
        ("b-11:9092", "11", [(RETENTION, None)]),
    ]
    assert changed("broker 11", RETENTION, "1", None) in result["changes"]


def test_nothing_but_the_operations_is_done(configs: Run, cluster: Cluster) -> None:
    """Not even where a node's own value keeps it from using the cluster's."""
    cluster.stored = {CLUSTER: {"log.segment.bytes": "5"}, "12": {THREADS: "9"}}
    assert configs(to("cluster", THREADS, 10))["changes"] == [changed("cluster", THREADS, None, "10")]
    assert cluster.stored == {CLUSTER: {"log.segment.bytes": "5", THREADS: "10"}, "12": {THREADS: "9"}}


@pytest.mark.parametrize(("given", "sent"), [("09", "9"), ("+9", "9"), (9, "9"), (" 9 ", "9")])
def test_the_canonical_form_is_sent(configs: Run, cluster: Cluster, given: Any, sent: str) -> None:
    """Kafka reads all of them alike, and shows what was sent for ever."""
    assert configs(to("cluster", THREADS, given))["changes"] == [changed("cluster", THREADS, None, sent)]
    assert cluster.stored[CLUSTER] == {THREADS: sent}


def test_refusals_are_listed_by_key_and_nothing_is_changed(configs: Run, cluster: Cluster) -> None:
    result = configs(
        to("cluster", "log.dirs", "/x"),
        to("cluster", RETENTION, "abc"),
        to("cluster", THREADS, 9),
        to("broker 11", "log.dirs", "/y"),
        to("broker 12", "log.nonsense", 1),
    )
    assert result["refused"] == [
        "broker 12: log.nonsense=1 would have no effect: this version of Kafka has no such key",
        "broker 11, broker 12: refused cluster-wide log.dirs=/x: Cannot update these configs dynamically: [log.dirs]",
        "broker 11, broker 12: refused cluster-wide log.retention.ms=abc: Invalid value abc for configuration log.retention.ms: Not a "
        "number",
        "broker 11: refused log.dirs=/y: Cannot update these configs dynamically: [log.dirs]",
    ]
    assert result["msg"].startswith("nothing was changed: broker 12: log.nonsense=1 would")
    assert cluster.log == []


def test_a_single_controller(configs: Run, cluster: Cluster) -> None:
    operation = to("controller 1", THREADS, 10)
    result = configs(operation, nodes=[broker("b-11:9092"), *CONTROLLERS])
    assert result["changes"] == [changed("controller 1", THREADS, None, "10")]
    assert cluster.log == [("c-2:9093", "1", [(THREADS, "10")])]
    assert configs(operation, nodes=[broker("b-11:9092"), *CONTROLLERS])["changed"] is False


@pytest.mark.parametrize(
    ("value", "why"),
    [
        ("abc", "must be a whole number"),
        (17, "a thread pool can at most double or halve in one step, and has 8 threads now"),
    ],
)
def test_what_a_controller_would_take_and_not_apply(configs: Run, cluster: Cluster, value: Any, why: str) -> None:
    result = configs(to("controller 1", THREADS, value), nodes=[broker("b-11:9092"), *CONTROLLERS])
    assert result["refused"] == [f"controller 1: num.io.threads={value} would have no effect: {why}"]
    wide = configs(to("cluster", THREADS, value), nodes=[broker("b-11:9092"), *CONTROLLERS])
    told = f"cluster-wide num.io.threads={value} would have no effect: {why}"
    assert wide["refused"] == [f"controller 1, controller 2: {told}"]
    assert cluster.log == []


def test_controllers_have_no_say_in_what_only_brokers_use(configs: Run, cluster: Cluster) -> None:
    """For a controller, from 1 to 8 would be too far in one step."""
    cluster.files = {node: {FETCHERS: "4"} for node in (11, 12)}
    assert configs(to("cluster", FETCHERS, 8), nodes=[broker("b-11:9092"), *CONTROLLERS])["changed"] is True


def test_a_single_controller_of_an_older_version(configs: Run, cluster: Cluster) -> None:
    cluster.per_controller = False
    result = configs(to("controller 1", THREADS, 10), nodes=[broker("b-11:9092"), *CONTROLLERS])
    assert result["refused"] == [
        "controller 1: refused num.io.threads=10: dynamic values of a single controller need Kafka 4.3 or later and a dynamic quorum; "
        "otherwise change its file and restart it. Kafka said: No node with id 1 found."
    ]


def test_no_active_controller(configs: Run, cluster: Cluster) -> None:
    cluster.leader = -1
    result = configs(to("controller 1", THREADS, 10), nodes=[broker("b-11:9092"), *CONTROLLERS[:1]])
    assert result["msg"] == "no active controller found: c-1:9093 knows no active controller"


def test_a_secret_is_never_shown(configs: Run, cluster: Cluster) -> None:
    operation = to("broker 11", PASSWORD, "planted")
    result = configs(operation)
    assert result["changes"][0]["to"].startswith("digest ")
    assert cluster.stored["11"] == {PASSWORD: "planted"}
    # Kafka does not tell whether it is still the same, so it is sent again.
    again = configs(operation)
    assert again["changes"][0]["from"] == "(not shown by Kafka)"
    assert len(cluster.log) == 2
    removed = configs(to("broker 11", PASSWORD))
    assert removed["changes"] == [changed("broker 11", PASSWORD, "(not shown by Kafka)", None)]
    cluster.late_no = "planted"
    refused = configs(operation)
    assert ": not now: digest " in refused["msg"]
    for one in (result, again, removed, refused):
        assert "planted" not in str({**one, "invocation": {}})


def test_what_the_inventory_knows_as_a_secret_is_a_digest(configs: Run, cluster: Cluster) -> None:
    cluster.stored = {CLUSTER: {}, "12": {THREADS: "4711"}}
    cluster.deaf = {12}
    result = configs(to("broker 12", THREADS), secrets=[THREADS])
    assert [one["from"] for one in result["changes"]] == [digest_secret(THREADS, "4711")]
    deaf = configs(to("broker 12", THREADS, 9), secrets=[THREADS])
    assert (
        deaf["msg"]
        == f"the changes were stored, but after 0 s: broker 12: still uses {THREADS}={digest_secret(THREADS, '8')}"
    )
    assert "4711" not in str(result)


def test_silent_brokers_are_left_out(configs: Run, cluster: Cluster) -> None:
    cluster.dead.add("b-12:9092")
    result = configs(to("cluster", RETENTION, 5), to("broker 12", THREADS, 9), to("broker 13", THREADS, 9))
    assert result["silent"] == {"12": "b-12:9092 did not answer: refused", "13": "not serving"}
    assert [address for address, _name, _keys in cluster.questions] == ["b-11:9092"]
    assert [one["resource"] for one in result["changes"]] == ["cluster"]


def test_a_controller_that_is_a_broker_too_is_asked_as_one(configs: Run, cluster: Cluster) -> None:
    combined = [*CONTROLLERS, {**broker("b-11:9092"), "controller": "b-11:9093"}]
    assert configs(to("broker 11", THREADS, 9), nodes=combined)["silent"] == {}
    assert cluster.log == [("b-11:9092", "11", [(THREADS, "9")])]
    result = configs(to("controllers 11", THREADS, 9), nodes=combined)
    assert (
        result["msg"]
        == "value of scope must be one of: cluster, broker, controller, got: controllers found in operations"
    )


@pytest.mark.parametrize(
    ("operation", "problem"),
    [
        ({**to("broker 11", THREADS, 9), "id": None}, "id is missing; scope broker needs the node's id"),
        ({**to("cluster", THREADS, 9), "value": None}, "value must be a string, a number, a boolean or a list"),
        ({**to("cluster", THREADS, 9), "value": {"a": 1}}, "value must be a string, a number, a boolean or a list"),
    ],
)
def test_what_is_no_operation(configs: Run, cluster: Cluster, operation: dict[str, Any], problem: str) -> None:
    assert configs(to("cluster", RETENTION, 5), operation)["msg"] == f"operations[1], {THREADS}: {problem}"
    assert cluster.questions == []


def test_sixty_brokers_are_read_at_the_same_time(configs: Run, cluster: Cluster) -> None:
    """Nobody answers before all are asked, thirty at a time."""
    cluster.nodes = {f"b-{node}:9092": node for node in range(11, 71)}
    cluster.together = threading.Barrier(30, timeout=HANG)
    result = configs(to("cluster", THREADS, 9))
    assert (result["changed"], result["silent"]) == (True, {})


def test_brokers_that_fall_silent_do_not_undo_what_the_others_use(configs: Run, cluster: Cluster) -> None:
    cluster.nodes = {f"b-{node}:9092": node for node in (11, 12, 13, 14)}
    cluster.falls_silent = {"b-12:9092", "b-14:9092"}
    result = configs(to("cluster", THREADS, 9))
    assert not result.get("failed")
    assert result["silent"] == {str(node): f"b-{node}:9092 did not answer: refused" for node in (12, 14)}
    assert result["notes"][0] == (
        "broker 12 did not answer: b-12:9092 did not answer: refused. It applies the stored values once it follows the controllers "
        "again"
    )


def test_a_broker_that_falls_silent_with_its_own_value(configs: Run, cluster: Cluster) -> None:
    cluster.falls_silent = {"b-12:9092"}
    result = configs(to("broker 12", THREADS, 9))
    assert result["msg"] == (
        "the changes were stored, but after 0 s: broker 12 cannot be read: b-12:9092 did not answer: refused"
    )


def test_who_serves_is_told_by_a_broker_that_is_current(configs: Run, cluster: Cluster) -> None:
    cluster.behind = {"b-11:9092"}
    assert configs(to("cluster", THREADS, 9), nodes=[broker("b-11:9092"), broker("b-12:9092", 12)])["changed"] is True


def test_a_server_that_does_not_say_whether_it_would_take_a_change(
    configs: Run, cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    def nobody(*_arguments: Any) -> Any:
        raise AdminError("b-11:9092 did not answer: refused")

    monkeypatch.setattr(apply_operations, "_ask", nobody)
    result = configs(to("cluster", THREADS, 9))
    assert result["msg"] == (
        "nothing was changed: b-11:9092 did not answer: refused; b-11:9092 did not answer: refused"
    )
    assert cluster.log == []


def test_the_next_address_is_tried(configs: Run, cluster: Cluster) -> None:
    assert configs(nodes=[broker("nobody:1"), broker("b-12:9092", 12)])["changed"] is False
    result = configs(nodes=[broker("nobody:1"), broker("no-one:2", 12)])
    assert result["msg"] == ("no broker answered: nobody:1 did not answer: refused; no-one:2 did not answer: refused")


def test_a_node_that_stores_and_does_not_apply(configs: Run, cluster: Cluster) -> None:
    cluster.deaf = {1, 12}
    result = configs(to("cluster", THREADS, 9), nodes=[broker("b-11:9092"), *CONTROLLERS])
    assert (
        result["msg"] == "the changes were stored, but after 0 s: controller 1, broker 12: still uses num.io.threads=8"
    )
    assert result["changes"] == [changed("cluster", THREADS, None, "9")]


def test_every_node_is_waited_for(configs: Run, cluster: Cluster) -> None:
    cluster.late = {2, 12}
    result = configs(to("cluster", THREADS, 9), nodes=[broker("b-11:9092"), *CONTROLLERS])
    assert result["msg"] == (
        "the changes were stored, but after 0 s: controller 2, broker 12: cluster-wide num.io.threads=9 is not live yet"
    )


def test_a_no_after_a_yes(configs: Run, cluster: Cluster) -> None:
    cluster.late_no = "not a leader"
    result = configs(to("cluster", THREADS, 9))
    assert result["msg"] == "broker 11: refused cluster-wide num.io.threads=9: not now: not a leader"
    assert (result["changed"], result["changes"]) == (False, [])


def test_what_was_stored_before_a_no_is_reported(configs: Run, cluster: Cluster) -> None:
    cluster.late_no, cluster.late_no_to = "not a leader", ("12",)
    result = configs(to("cluster", THREADS, 9), to("broker 12", THREADS, 10), to("broker 11", THREADS, 10))
    assert result["msg"] == (
        "stopped after 1 of 3 changes: broker 12: refused num.io.threads=10: not now: not a leader"
    )
    assert (result["changed"], result["changes"]) == (True, [changed("cluster", THREADS, None, "9")])
    assert cluster.stored == {CLUSTER: {THREADS: "9"}}


def test_many_nodes_are_not_all_named() -> None:
    names = [f"broker {number}" for number in range(11, 19)]
    assert shorten_names(names) == "broker 11, broker 12, broker 13, broker 14, broker 15, broker 16 and 2 more"


@pytest.fixture
def declare(cluster, run_module):
    """The deprecated form, which declares values."""
    return lambda check=False, **given: run_module(kafka_configs.main, {"bootstrap": ["b-11:9092"], **given}, check)


def test_declared_values_are_stored_once_and_only_where_needed(cluster, declare, monkeypatch):
    warned = []
    monkeypatch.setattr(AnsibleModule, "deprecate", lambda _module, text, **_more: warned.append(text))
    given = {
        "cluster": {RETENTION: 864000000, FETCHERS: 1},
        "brokers": {11: {THREADS: 16}, 12: {THREADS: 8}, 13: {THREADS: 9}},
        "controllers": {1: {"address": "c-1:9093", "values": {THREADS: 12}}, 2: {"address": "c-2:9093"}},
    }
    assert (declare(check=True, **given)["changed"], cluster.log) == (True, [])
    result = declare(**given)
    assert [(item["resource"], item["key"], item["to"]) for item in result["changes"]] == [
        ("cluster", RETENTION, "864000000"),
        ("controller 1", THREADS, "12"),
        ("broker 11", THREADS, "16"),
    ]
    assert cluster.stored == {CLUSTER: {RETENTION: "864000000"}, "1": {THREADS: "12"}, "11": {THREADS: "16"}}
    assert list(result["silent"]) == ["13"]
    assert "Use nodes and operations" in warned[0]
    assert declare(**given)["changed"] is False
    assert declare(resend=[RETENTION], **given)["changed"] is True


def test_managed_and_foreign_values(cluster, declare):
    throttle = {"leader.replication.throttled.rate": "1"}
    cluster.stored.update({CLUSTER: {RETENTION: "999999999"}, "11": {THREADS: "16", **throttle}})
    result = declare(managed=[THREADS])
    assert result["foreign"] == [{"resource": "cluster", "key": RETENTION, "value": "999999999"}]
    assert cluster.stored == {CLUSTER: {RETENTION: "999999999"}, "11": throttle}
    declare(foreign_overrides="remove")
    assert cluster.stored == {CLUSTER: {}, "11": throttle}


def test_declared_secrets_are_set_once_and_never_shown(cluster, declare):
    result = declare(secrets={11: {PASSWORD: "correct horse"}})
    assert cluster.stored["11"] == {PASSWORD: "correct horse"}
    assert "correct horse" not in str(result)
    assert declare(secrets={11: {PASSWORD: "correct horse"}})["changed"] is False


def test_the_two_forms_do_not_mix(cluster, configs):
    assert "mutually exclusive" in configs(to("cluster", THREADS, 9), cluster={THREADS: 10})["msg"]
    assert cluster.log == []
