"""The doctor on a cluster with Connect: one worker has its own host, one a broker's, and one the monitoring host."""

from __future__ import annotations

import copy
from dataclasses import replace
from functools import cache

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._doctor import read_host
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.ask_hosts import list_questions
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.bundle_files import collect_files, list_sources
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.case_state import Group, Position, Reading
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.report import build_report, render_report
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.cluster_topology import build_model
from tests.unit.plugins.clock import HANG
from tests.unit.plugins.module_utils._doctor.faults import call, deny, put
from tests.unit.plugins.patient import BROKERS, CONTROLLERS, END, IDS, NOW, Patient
from tests.unit.plugins.probed_worker import SECRET, serve_worker
from tools.hosts.access import read_defaults

WORKERS = OWN, BROKER, MONITOR = "worker-1", "broker-2", "monitor-1"
SOURCE = "mirror-old-source"


@cache
def make_model():
    sink = {"config": {"connector.class": "FileStreamSink", "topics": "orders"}}
    shared = {
        "kafka_cluster_name": "orders",
        "kafka_connect_password": "a-long-password-for-connect",
        "kafka_users": {"shop": {"password": "a-long-password-for-shop"}},
        "kafka_connectors": {"db": {**sink, "user": "shop"}, "gone": {"state": "absent"}},
        "kafka_mirrors": {"old": {"from": {"bootstrap": ["old-1:9092"]}, "topics": ["ord*"], "groups": ["copied"]}},
    }
    variables = {name: {**shared, "kafka_node_id": node_id} for name, node_id in IDS.items()}
    groups = {"kafka_controllers": CONTROLLERS, "kafka_brokers": BROKERS, "monitoring": [MONITOR]}
    groups |= {"kafka": list(IDS), "kafka_connect": list(WORKERS)}
    return build_model(groups, {**variables, OWN: shared, MONITOR: shared}, read_defaults())[0]


def make_patient(*faults):
    patient, connectors = Patient(make_model()), {}
    for name, count in (("db", 1), (SOURCE, 1), ("mirror-old-checkpoint", 0)):
        status = {"name": "the connector", "state": "RUNNING", "worker": f"{OWN}:8083", "cause": ""}
        connectors[name] = {"status": status, "tasks": [{**status, "name": "task 0"}] * count, "switched_over": False}
    for name in WORKERS:
        patient.hosts[name]["worker"] = {"error": "", "connectors": connectors, "probe": {}}
        patient.hosts[name]["worker_metrics"] = {"seconds": 5, "rebalancing": False, "rebalances": 2, "skipped": {}}
    for fault in (measure(), *faults):
        fault(patient)
    return patient


def measure(seconds=9, kept=None, stale=0, host=OWN, **values):
    topics = {"orders": {"messages": 70, "seconds": seconds, "retention_seconds": kept}}
    lag = {"time": NOW, "error": "", "topics": topics, "stale_groups": ["copied"] if stale else [], **values}
    return put(host, "worker", "probe", lags={"old": lag}, stale={"old": NOW - stale})


def compare(lines=(), unchecked="", time=NOW):
    return put(OWN, "worker", "probe", audits={"old": {"time": time, "lines": list(lines), "unchecked": unchecked}})


def change(*path, **values):
    return put(OWN, "worker", "connectors", *path, **values)


def fail(name):
    return change(name, "tasks", 0, state="FAILED", cause="PSQLException: refused")


def stall(group, state="Empty", topic="orders"):
    reading = Reading(group, topic, (Position(0, 5000, older=((3600, 900),), idle=1000),), 1000)
    return call("change", groups={group: Group(state)}, readings=(reading,))


def stop(host, **values):
    return [put(host, "units", "kafka_connect", pid=0, **values), put(host, "worker", error="refused")]


def list_rules(report):
    return [finding["rule"] for finding in report["problems"]]


UNHEALTHY = [put(host, "worker", error="status 500") for host in WORKERS]
# The rule, its list and host, words of the finding, and the faults.
CASES = [
    ("worker_down", "problems", BROKER, "out of memory", stop(BROKER, end={**END, "out_of_memory": True})),
    ("worker_down", "problems", MONITOR, "not set up", stop(MONITOR, exists=False)),
    ("worker_down", "problems", BROKER, "status 500", [UNHEALTHY[1]]),
    ("tasks_failed", "problems", OWN, "task 0 failed: PSQLException", [fail("db")]),
    ("tasks_failed", "problems", OWN, "no tasks", [change("db", tasks=[])]),
    ("tasks_failed", "problems", OWN, "no healthy worker", [change("db", "status", state="UNASSIGNED")]),
    (
        "tasks_failed",
        "problems",
        BROKER,
        "db is missing",
        [lambda ill: ill.hosts[OWN]["worker"]["connectors"].pop("db")],
    ),
    (
        "tasks_failed",
        "risks",
        OWN,
        "3 times",
        [put(OWN, "worker", "probe", restarts={"db": {"count": 3, "cause": "x"}})],
    ),
    ("workers_rebalancing", "problems", OWN, "in progress", [put(OWN, "worker_metrics", rebalancing=True)]),
    ("workers_rebalancing", "problems", OWN, "3 rebalances", [put(OWN, "worker_metrics", rebalances=3)]),
    ("records_skipped", "problems", OWN, "2 of them", [put(OWN, "worker_metrics", skipped={"db": (9, 2)})]),
    ("records_skipped", "risks", OWN, "9 since", [put(OWN, "worker_metrics", skipped={"db": (9, 0)})]),
    ("mirror_behind", "problems", OWN, "70 messages", [measure(301)]),
    ("mirror_behind", "problems", OWN, "it is paused", [measure(301), change(SOURCE, "status", state="PAUSED")]),
    ("mirror_behind", "problems", OWN, "not authorized", [measure(error="not authorized")]),
    ("mirror_near_retention", "problems", OWN, "keeps them", [measure(200, 399)]),
    (
        "mirror_copy_differs",
        "problems",
        OWN,
        "offsets 3 to 9",
        [compare(["orders-0: offsets 3 to 9"]), change(SOURCE, "status", state="STOPPED")],
    ),
    ("mirror_offsets_stale", "risks", OWN, "orders: copied", [measure(stale=300)]),
    ("service_down", "risks", OWN, "node_exporter", [put(OWN, "units", "node_exporter", pid=0)]),
]


@pytest.mark.parametrize(("rule", "kind", "host", "words", "faults"), CASES, ids=[case[3] for case in CASES])
def test_a_fault_has_one_finding(rule, kind, host, words, faults):
    report = make_patient(*faults).examine()
    [finding] = report["problems"] + report["risks"]
    assert (finding["rule"], finding["hosts"], report[kind]) == (rule, [host], [finding])
    assert words in str(finding)


@pytest.mark.parametrize(
    "faults",
    [
        [],
        [stall("copied")],
        [compare()],
        [compare(["orders-0: offsets 3 to 9"], time=NOW - 900)],
        [measure(300, 600, stale=299)],
        [measure(900, host=MONITOR, time=NOW - 20)],
        [measure(900), change(SOURCE, switched_over=True)],
        [change("db", tasks=[]), change("db", "status", state="STOPPED")],
    ],
)
def test_no_finding(faults):
    assert render_report(make_patient(*faults).examine()) == ["orders: no problem and no risk found."]


@pytest.mark.parametrize(
    ("faults", "rules"),
    [
        ([call("lose", OWN)], ["worker_down", *["tasks_failed"] * 3]),
        ([fail(SOURCE), measure(900)], ["tasks_failed", "mirror_behind"]),
        ([fail("db"), stall("connect-db")], ["tasks_failed", "consumer_stalled"]),
        ([fail("db"), deny("Write", "Topic", "orders")], ["requests_denied", "tasks_failed"]),
        ([*UNHEALTHY, stall("connect-db")], ["worker_down", "consumer_stalled"]),
        (
            [put(OWN, "disks", "/var/log/kafka_connect", mountpoint="/var", free=0), fail("db")],
            ["disk_full", "tasks_failed"],
        ),
    ],
)
def test_a_cause_comes_before_its_effect_and_names_it(faults, rules):
    report = make_patient(*faults).examine()
    assert list_rules(report) == rules
    assert report["problems"][-1]["what"] in report["problems"][0]["effects"]


def test_an_outage_of_kafka_comes_before_its_workers():
    report = make_patient(call("stop", "broker-1", "broker-3"), *UNHEALTHY).examine()
    assert list_rules(report) == ["kafka_stopped", "partitions_under_minimum", "worker_down"]
    assert report["problems"][1]["effects"] == ["the Connect worker runs but cannot serve"]
    assert "the connectors and mirrors of orders: no healthy worker was read" in report["unchecked"]


def test_a_denial_on_the_source_explains_the_mirror():
    source, target = Patient(), copy.deepcopy(make_patient(measure(error="denied")).open_cases()[0])
    deny("Read", "Topic", "orders")(source)
    mirror = target.connect.mirrors["old"]
    target.connect.mirrors["old"] = replace(mirror, source_cluster="west", source=replace(mirror.source, user="shop"))
    for name, rules in (("west", ["requests_denied", "mirror_behind"]), ("east", ["mirror_behind"])):
        assert list_rules(build_report([target, replace(source.open_cases()[0], name=name)], "", "")) == rules


@pytest.mark.parametrize(
    "faults",
    [
        [stall("copied", "Stable")],
        [stall("copied", topic="own")],
        [stall("copied"), change(SOURCE, switched_over=True)],
    ],
)
def test_a_copied_group_is_judged_once_it_is_in_use(faults):
    assert list_rules(make_patient(*faults).examine()) == ["consumer_stalled"]


@pytest.mark.parametrize(
    ("faults", "limit", "words"),
    [
        ([measure(time=NOW - 180)], None, "the lag of the mirror old"),
        ([put(OWN, "unread", worker_metrics="no answer")], None, "skipped records on worker-1: no answer"),
        ([], list(IDS), "everything on worker-1: outside --limit"),
        ([], [OWN], "the quorum of orders"),
    ],
)
def test_what_was_not_read_is_not_called_healthy(faults, limit, words):
    report = make_patient(*faults).examine(limit)
    assert report["status"] == "incomplete"
    assert words in str(report["unchecked"])


def test_a_worker_is_read_without_its_secrets(tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", "")  # none of this machine's journal
    page = "kafka_connect_worker_rebalancing {0}\nkafka_connect_worker_rebalances_total {0}\n" + "".join(
        f'kafka_connect_task_records_skipped_total{{{{connector="db",task="{task}"}}}} {{1}}\n' for task in (0, 1)
    )
    options = {**list_questions(make_model(), OWN), "timeout": HANG, "seconds": 60, "certificates": []}
    with serve_worker(tmp_path, monkeypatch) as worker:
        worker.put("db", "RUNNING", "FAILED", config={"pin": "PLANTED by hand"})
        worker.scrapes += [page.format(0, 4), page.format(1, 5), f"label {SECRET}"]
        symptoms = read_host.read_host({**options, "worker": {"address": "127.0.0.1", "jmx_port": worker.server_port}})
        files = collect_files({**options, "metrics": {"kafka_connect": worker.server_port}}, 100_000)[0]
    assert symptoms["worker"]["connectors"]["db"]["tasks"][0]["cause"] == "PSQLException: ******** was refused"
    assert symptoms["worker_metrics"] == {
        "seconds": 0,
        "rebalancing": False,
        "rebalances": 1,
        "skipped": {"db": (10, 2)},
    }
    assert files["metrics/kafka_connect.txt"] == "label (hidden)"
    assert "PLANTED" not in str([symptoms, files])
    sources = [name for name, _read in list_sources(options, 0) if "connect" in name]
    assert sources == ["units/kafka_connect.service", "metrics/kafka_connect.txt"]
