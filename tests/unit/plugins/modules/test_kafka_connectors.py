"""Connectors and their secret files, against an HTTP server that plays a worker."""

from __future__ import annotations

import json
from urllib.parse import unquote

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._connect import layout
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_connect_secrets, kafka_connectors
from tests.unit.plugins.clock import Clock

MIRROR = "org.apache.kafka.connect.mirror.MirrorSourceConnector"
SECRET = "hunter${2}"
TRACE = f"Outer: wrapped\n\tat a\nCaused by: Inner: {SECRET} is wrong\n\tat b"


class Worker:
    """Runs a task as its config says. As in Connect, the old task stays if a new config generates none."""

    def __init__(self, clock):
        self.clock, self.configs, self.states, self.tasks, self.writes = clock, {}, {}, {}, []
        self.classes, self.healthy, self.rejected = ["a.FileConnector", MIRROR], True, None

    def describe(self, name):
        tasks = []
        if name in self.tasks:
            config, started = self.tasks[name]
            age = self.clock.now - started
            failed = age >= float(config.get("fails_after", "inf")) or age < float(config.get("stale_for", 0))
            tasks = [{"id": 0, "state": "FAILED" if failed else self.states[name], "worker_id": "w:1", "trace": TRACE}]
        return {
            "info": {"config": self.configs[name], "tasks": [{"task": 0}] * len(tasks)},
            "status": {"connector": {"state": self.states[name], "worker_id": "w:1"}, "tasks": tasks},
        }

    def answer(self, request):
        body = json.loads(request.rfile.read(int(request.headers.get("Content-Length", 0))) or "null")
        kind, name, verb = [*map(unquote, request.path.partition("?")[0].split("/")), "", ""][1:4]
        if request.path.startswith("/down") or (kind == "health" and not self.healthy):
            return 503, "{}"
        if kind == "connector-plugins" and body:
            value = {"name": "invalid", "value": SECRET, "errors": [f"{SECRET} is bad"] * ("invalid" in body)}
            return 200, json.dumps({"configs": [{"value": None}, {"value": value}]})
        if kind == "connector-plugins":
            return 200, json.dumps([{"class": plugin} for plugin in self.classes])
        if request.command == "GET":
            return 200, json.dumps({known: self.describe(known) for known in self.configs})
        if body and body == self.rejected:
            return 400, json.dumps({"message": f"{SECRET} has expired"})
        self.write(name or body["name"], verb or request.command, body)
        return 202, ""

    def write(self, name, verb, body):
        self.writes.append(verb)
        if verb == "DELETE":
            del self.configs[name]
            return
        if verb == "POST":
            self.configs[name], self.states[name] = body["config"], body["initial_state"]
        elif verb == "config":
            self.configs[name] = body
        elif verb != "restart":
            self.states[name] = {"stop": "STOPPED", "pause": "PAUSED", "resume": "RUNNING"}[verb]
        if verb in ("stop", "restart"):
            self.tasks.pop(name, None)
        if self.states[name] == "RUNNING" and "taskless" not in self.configs[name]:
            self.tasks.setdefault(name, (self.configs[name], self.clock.now))


@pytest.fixture
def worker(web, tmp_path, monkeypatch):
    (tmp_path / "secrets").mkdir()
    (tmp_path / "secrets/db").write_text(SECRET)
    (tmp_path / "worker.json").write_text(json.dumps({"name": "w1", "workers": {"w1": web.url}}))
    monkeypatch.setattr(layout, "SECRETS", str(tmp_path / "secrets"))
    monkeypatch.setattr(layout, "WORKER_FILE", str(tmp_path / "worker.json"))
    played = Worker(Clock(monkeypatch))
    played.clock.shortest_sleep = 5
    web.answer = played.answer
    handler = web.server.RequestHandlerClass
    handler.do_PUT = handler.do_DELETE = handler.do_GET
    return played


@pytest.fixture
def run(worker, web, run_module):
    def call(*connectors, check=False, **options):
        worker.writes.clear()
        workers = {"w1": web.url, "w2": web.url}
        files = {host: [f"{layout.SECRETS}/db"] for host in workers}
        result = run_module(
            kafka_connectors.main, {"connectors": connectors, "workers": workers, "files": files, **options}, check
        )
        assert SECRET not in str(result)
        return result

    return call


def declare(name="a", state="running", plugin="File", **config):
    return {"name": name, "state": state, "config": {"name": name, "connector.class": plugin, **config}}


def refer(name):
    return f"${{kraftops:{layout.SECRETS}:{name}}}"


def test_new_connectors_share_one_wait_and_unchanged_ones_cost_none(run, worker):
    for changed in (True, False):
        result = run(declare(), declare("b"))
        assert (result["changed"], result["problems"], worker.clock.now) == (changed, [], 15)
    assert worker.writes == []


@pytest.mark.parametrize("before", ["running", "paused", "stopped", "absent"])
@pytest.mark.parametrize("after", ["running", "paused", "stopped", "absent"])
@pytest.mark.parametrize("size", ["1", "2"])
def test_each_state_leads_to_each_other(run, worker, before, after, size):
    run(declare("a b", before, size="1"))
    assert run(declare("a b", after, size=size))["problems"] == []
    assert (worker.states["a b"].lower() if worker.configs else "absent") == after
    assert not run(declare("a b", after, size=size))["changed"]


def test_a_plan_shows_keys_but_no_secret_of_a_connector_made_by_hand(run, worker):
    run(declare(size="1", dsn="literal", gone="x"), declare("other"))
    assert run(declare(size="2", dsn=refer("db")), check=True)["lines"] == [
        "a: dsn: (hidden) -> (hidden)",
        "a: gone: x -> (not set)",
        "a: size: 1 -> 2",
        "Not in the inventory, and left unchanged: other.",
    ]
    assert worker.writes == []


def test_all_are_validated_before_any_is_applied(run, worker):
    result = run(declare(), declare("b", invalid="1"), declare("c", invalid="1"))
    assert result["problems"][1:] == ["b: invalid: ******** is bad", "c: invalid: ******** is bad"]
    assert (result["changed"], worker.writes) == (False, [])


@pytest.mark.parametrize("state", ["running", "paused"])
@pytest.mark.parametrize(
    ("key", "cause"), [("fails_after", "w:1: Inner: ******** is wrong"), ("taskless", "without tasks")]
)
def test_a_config_that_does_not_run_is_rolled_back(run, worker, state, key, cause):
    run(declare(state=state))
    (problem,) = run(declare(**{key: "10"}))["problems"]
    assert problem.endswith(f"{cause}. It is {state} with its previous config again")
    assert (worker.configs["a"], worker.states["a"]) == (declare()["config"], state.upper())


def test_a_rejected_rollback_is_reported_and_leaves_nothing_stopped(run, worker):
    run(declare())
    worker.rejected = declare()["config"]
    assert "previous config failed too" in run(declare(fails_after="0"))["problems"][0]
    assert worker.states["a"] == "RUNNING"


def test_an_old_failure_does_not_count_against_a_slow_new_task(run):
    run(declare(fails_after="0"))
    assert run(declare(stale_for="60"))["problems"] == []


def test_a_failed_connector_is_restarted_and_must_run_unless_it_is_stopped(run, worker):
    run(declare(fails_after="100"), declare("b", fails_after="0"))
    worker.clock.now += 100
    result = run(declare(fails_after="100"), declare("b", fails_after="0"))
    assert result["problems"] == ["b: it failed on w:1: Inner: ******** is wrong"]
    assert run(declare("b", "stopped", fails_after="0"))["problems"] == []


def test_a_mirror_needs_no_tasks(run):
    assert run(declare(plugin=MIRROR, taskless="1"))["problems"] == []


def test_a_held_connector_is_skipped(run, worker):
    run(declare())
    assert run(declare(invalid="1"), declare("b"), held=["a"])["lines"] == ["b: create File, running"]
    assert worker.writes == ["POST"]


def test_marks_stay_and_a_switched_over_connector_can_only_be_deleted(run, worker):
    run(declare(), marks={"a": {f"{layout.MARK}id": "1"}})
    assert run(declare(size="2"))["lines"] == ["a: size: (not set) -> 2"]
    assert worker.configs["a"][f"{layout.MARK}id"] == "1"
    run(declare(state="stopped"), marks={"a": {layout.SWITCHED_OVER: "now"}})
    assert "switch-over" in run(declare(size="3"))["lines"][0]
    assert worker.writes == []
    run(declare(state="absent"))
    assert worker.configs == {}


@pytest.mark.parametrize(
    "reason", ["w2 lacks the secret for dsn", "list the secrets on w1", "lacks the plug-in b.Cut$Key"]
)
def test_what_a_worker_lacks_is_noted_in_a_plan_and_refused_in_a_run(run, worker, reason):
    connector = declare(dsn=refer("db"), transforms="x, y", **{"transforms.y.type": "b.Cut$Key"})
    plan = run(connector, check=True, files={"w2": []})
    assert plan["problems"] == []
    assert plan["lines"][-1].startswith("a: not validated")
    assert reason in run(declare("b"), connector, files={"w2": []})["problems"][1]
    assert worker.writes == []
    worker.classes.append("b.Cut$Key")
    assert run(connector)["problems"] == []


def test_a_worker_that_is_down_blocks_a_new_config_but_no_pause(run, web):
    run(declare())
    workers = {"w1": web.url, "w2": f"{web.url}/down"}
    assert "w2 is not available" in run(declare(size="2"), workers=workers)["problems"][1]
    assert run(declare(state="paused"), workers=workers)["problems"] == []


def test_a_plan_on_a_bare_host_is_short(run, tmp_path):
    (tmp_path / "worker.json").unlink()
    lines = run(*(declare(str(number)) for number in range(1000)), check=True)["lines"]
    assert "not validated" in lines[0]
    assert lines[40:] == ["and 960 more"]
    assert "could not be read" in run(declare())["problems"][0]


@pytest.mark.parametrize(("healthy", "check"), [(True, False), (True, True), (False, False)])
def test_only_files_that_nothing_refers_to_are_pruned(run, worker, run_module, tmp_path, healthy, check):
    run(declare(state="stopped", dsn=refer("db")))
    for name in ("declared", "previous", "unused"):
        (tmp_path / "secrets" / name).write_text("x")
    (tmp_path / "kept/etc").mkdir(parents=True)
    (tmp_path / "kept/etc/connect.properties").write_text(f"sasl.jaas.config={refer('previous')}")
    worker.healthy = healthy
    assert len(run_module(kafka_connect_secrets.main, {})["files"]) == 4
    options = {"declared": [f"{layout.SECRETS}/declared"], "folders": [str(tmp_path), str(tmp_path / "missing")]}
    assert run_module(kafka_connect_secrets.main, options, check)["changed"] is healthy
    left = sorted(path.name for path in (tmp_path / "secrets").iterdir())
    assert left == ["db", "declared", "previous"] + ["unused"] * (check or not healthy)
