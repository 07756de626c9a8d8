"""The probe of a worker: its metrics, its restarts, and what it keeps."""

from __future__ import annotations

import json
import time
from threading import Event
from unittest.mock import Mock

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._connect import layout, probe
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.mirror_config import SOURCE_CLASS
from tests.unit.plugins.clock import HANG
from tests.unit.plugins.probed_worker import serve_worker

pytestmark = pytest.mark.filterwarnings("error::pytest.PytestUnhandledThreadExceptionWarning")

MIRROR = {"name": "mirror-old-source", "kraftops.mirror": "old", "connector.class": SOURCE_CLASS}
TOPICS = {
    "orders": {"messages": 7, "seconds": 40, "retention_seconds": 3600},
    "users": {"messages": 0, "seconds": 0, "retention_seconds": None},
}


@pytest.fixture(name="worker")
def start_worker(tmp_path, monkeypatch):
    with serve_worker(tmp_path, monkeypatch) as worker:
        yield worker


@pytest.fixture(name="run")
def prepare_probe(tmp_path, monkeypatch):
    for limit in ("REQUEST_SECONDS", "RESTART_SECONDS", "LAG_SECONDS", "AUDIT_SECONDS"):
        monkeypatch.setattr(probe, limit, HANG)
    # These mirrors have no clusters. The tests in _switch_over compare copies.
    monkeypatch.setattr(probe.ClusterClient, "open_target", Mock(side_effect=probe.AdminError("no broker answered")))

    def run(now=0):
        monkeypatch.setattr(time, "time", lambda: now)
        probe.run_probe(str(tmp_path))
        lines = (tmp_path / "kafka_connect.prom").read_text().splitlines()
        return dict(line.rsplit(" ", 1) for line in lines if not line.startswith("#"))

    return run


def select(metrics, start):
    return {name.removeprefix(start): value for name, value in metrics.items() if name.startswith(start)}


def test_the_states_of_the_whole_group_are_written_despite_a_damaged_record(worker, run, tmp_path):
    (tmp_path / "probe.json").write_text("")
    worker.put("db", "PAUSED", "PAUSED", "FAILED", "FAILED", place="other:8083")
    assert select(run(5), "kafka_connect_") == {
        "worker_healthy": "1",
        "probe_timestamp_seconds": "5",
        'connector_state{connector="db",state="paused"}': "1",
        'tasks{connector="db",state="failed"}': "2",
        'tasks{connector="db",state="paused"}': "1",
        'tasks{connector="db",state="running"}': "0",
        'tasks{connector="db",state="unassigned"}': "0",
        'restarts{connector="db"}': "0",
    }


def test_an_unhealthy_worker_reports_no_states_and_restarts_nothing(worker, run):
    worker.put("db", "FAILED")
    run()
    worker.is_healthy = False
    assert select(run(60), "kafka_connect_") == {"worker_healthy": "0", "probe_timestamp_seconds": "60"}
    assert not worker.posted


def test_pauses_grow_to_a_limit_and_only_a_long_calm_resets_them(worker, run):
    worker.put("db", "RUNNING", "FAILED")
    moments = []
    for now in range(0, 2131, 30):
        run(now)
        moments += [now] * (len(worker.posted) - len(moments))
    assert moments == [30, 90, 210, 450, 930, 1530, 2130]
    worker.put("db", "RUNNING", "RUNNING")
    assert [run(now)['kafka_connect_restarts{connector="db"}'] for now in (2700, 2730)] == ["7", "0"]


def test_only_this_workers_failures_are_restarted_and_one_refusal_stops_no_other(worker, run, tmp_path):
    worker.put("deleted", "FAILED")
    worker.put("a b", "FAILED", "RUNNING", "FAILED")
    worker.put("elsewhere", "FAILED", "FAILED", place="other:8083")
    worker.put("stopped", "STOPPED", "FAILED")
    worker.put("switched", "FAILED", config={layout.SWITCHED_OVER: "1"})
    run()
    run(30)
    assert worker.posted == [f"/connectors/{part}/restart" for part in ("deleted", "a%20b", "a%20b/tasks/1")]
    assert "PLANTED" not in (tmp_path / "probe.json").read_text()


def test_a_failed_measurement_has_no_lag_and_keeps_the_last_good_one(worker, run, tmp_path, monkeypatch):
    worker.put("mirror-old-source", "RUNNING", config=MIRROR)
    lag = {"error": "", "topics": TOPICS, "stale_groups": ["shop"]}
    with monkeypatch.context() as patch:
        patch.setattr(probe, "measure_lag", lambda *_given: {"time": time.time(), **lag})
        run(10)
        metrics = run(40)
    assert metrics['kafka_mirror_lag_messages{mirror="old",topic="orders"}'] == "7"
    assert metrics['kafka_mirror_lag_seconds{mirror="old",topic="orders"}'] == "40"
    assert metrics['kafka_mirror_stale_groups{mirror="old"}'] == metrics['kafka_mirror_measured{mirror="old"}'] == "1"
    assert select(metrics, "kafka_mirror_source_retention_seconds") == {'{mirror="old",topic="orders"}': "3600"}
    assert json.loads((tmp_path / "probe.json").read_text())["stale"] == {"old": 10}
    assert select(run(70), "kafka_mirror_") == {'active{mirror="old"}': "1", 'measured{mirror="old"}': "0"}
    assert json.loads((tmp_path / "lag-old.json").read_text()) == {"time": 40, **lag}
    assert "cannot use ****" in (tmp_path / "probe.json").read_text()


def test_a_measurement_that_hangs_is_given_up(worker, run, monkeypatch):
    worker.put("mirror-old-source", "RUNNING", config=MIRROR)
    released = Event()
    monkeypatch.setattr(probe, "measure_lag", lambda *_given: released.wait(HANG))
    monkeypatch.setattr(probe, "LAG_SECONDS", 0)  # meant to expire
    assert run()['kafka_mirror_measured{mirror="old"}'] == "0"
    released.set()


@pytest.mark.parametrize(
    ("state", "marks", "place", "active"),
    [("STOPPED", {}, None, "0"), ("RUNNING", {layout.SWITCHED_OVER: "1"}, None, "0"), ("RUNNING", {}, "other:1", "1")],
)
def test_only_the_worker_of_an_active_mirror_measures_it(worker, run, state, marks, place, active):
    worker.put("mirror-old-source", state, config=MIRROR | marks, place=place)
    assert select(run(), "kafka_mirror_") == {'active{mirror="old"}': active}
