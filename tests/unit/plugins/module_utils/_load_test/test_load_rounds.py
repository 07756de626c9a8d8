"""A round on a host, with real processes and files. A dictionary stands in for Kafka, and a script for its tool."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import uuid
from contextlib import nullcontext
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import Metadata, Partition
from ansible_collections.kraftops.kafka.plugins.module_utils._load_test import producer, topics, unit, watch, worker
from ansible_collections.kraftops.kafka.plugins.module_utils._load_test.survey import time_flush
from ansible_collections.kraftops.kafka.plugins.plugin_utils._host_library import find_library
from tests.unit.plugins.clock import HANG
from tests.unit.plugins.load_results import make_job
from tests.unit.plugins.power_cut import Disk
from tests.unit.plugins.programs import answer_programs

PROGRESS = """\
600 records sent, 100.0 records/sec (0.10 MB/sec), 900.0 ms avg latency, 2000.0 ms max latency.
10000 records sent, 2000.0 records/sec (1.91 MB/sec), 4.0 ms avg latency, 30.0 ms max latency.
"""


class Cluster:
    def __init__(self):
        self.ids, self.isr = {"orders": "first"}, (11, 12)

    def find_topic_id(self, name):
        return self.ids.get(name, "")

    def create(self, wanted):
        assert wanted[0].name in topics.read_record()
        self.ids[wanted[0].name] = str(uuid.uuid4())

    def delete_by_id(self, topic_id):
        self.ids = {name: known for name, known in self.ids.items() if known != topic_id}

    def known_metadata(self):
        isr = self.isr if (unit.FOLDER / "pids").exists() else (11, 12)
        if isr is None:
            raise AdminError("no answer")
        return Metadata("", {}, tuple(Partition(name, 0, 11, (11, 12), isr) for name in self.ids))


@pytest.fixture
def cluster(monkeypatch, tmp_path):
    kafka = Cluster()
    monkeypatch.setattr(topics, "RECORD", tmp_path / "lib/record.json")
    monkeypatch.setattr(unit, "FOLDER", tmp_path)
    monkeypatch.setattr(unit, "START_SECONDS", HANG)
    monkeypatch.setattr(producer, "TOOL", str(tmp_path / "tool"))
    monkeypatch.setattr(worker, "TAIL_SECONDS", 0)
    monkeypatch.setattr(worker, "first_current", lambda *_arguments: nullcontext(kafka))
    monkeypatch.setattr(watch, "BrokerNode", lambda _endpoint: nullcontext(kafka))
    answer_programs(monkeypatch, lambda words: (0, f"MainPID={os.getpid()}" if words[0] == "systemctl" else "", ""))
    return kafka


def run_round(cluster, output, end=f"exec sleep {HANG}", reserve=0):
    """Return the outcome, after checking that the round has left nothing."""
    tool, pids = Path(producer.TOOL), unit.FOLDER / "pids"
    tool.write_text(f"#!/bin/sh\necho $$ >>'{pids}'\necho '{output}'\n{end}\n", encoding="utf-8")
    tool.chmod(0o755)
    job = make_job(seconds=5, broker_ids=[11], directories=[str(unit.FOLDER)], reserve_bytes=reserve)
    unit.start_round({"job": job, "round": "replicated", "brokers": ["broker-1:9092"], "link_speeds": {}})
    worker.run_round()
    assert (list(cluster.ids), topics.read_record()) == (["orders"], {})
    assert not pids.exists() or not any(Path("/proc", pid).exists() for pid in pids.read_text().split())
    return unit.read_outcome()


def test_the_warm_up_does_not_count(cluster):
    measured = run_round(cluster, PROGRESS)["rounds"]["replicated"]
    assert (measured["rate"], measured["mean_ms"], measured["worst_ms"]) == (4e6, 4, 30)


def test_a_round_ends_with_a_flush_of_its_directories(cluster, monkeypatch):
    disk = Disk(unit.FOLDER, monkeypatch)
    assert run_round(cluster, PROGRESS)["rounds"]["replicated"]["flush_ratio"] > 0
    assert disk.list_unsafe(unit.FOLDER / "payloads") == []


@pytest.mark.parametrize(
    ("isr", "words"), [((11,), "orders-0 has lost its in-sync replica on broker 12"), (None, "cannot be watched")]
)
def test_the_watch_stops_the_producers(cluster, isr, words):
    cluster.isr = isr
    assert words in run_round(cluster, "")["stopped"]


def test_a_cluster_that_stalls_is_measured_by_the_summary(cluster):
    summary = "263 records sent, 10.365758 records/sec (0.01 MB/sec), 12776.64 ms avg latency, 20233.00 ms max latency, 13666 ms 50th."
    assert run_round(cluster, summary, "exit 0")["rounds"]["replicated"]["worst_ms"] == 20233


def test_a_full_disk_stops_the_round(cluster):
    assert "are left in" in run_round(cluster, "", reserve=1 << 60)["stopped"]


def test_the_errors_of_the_tool_are_quoted(cluster):
    denied = "org.apache.kafka.common.errors.TopicAuthorizationException: Not authorized"
    assert denied in run_round(cluster, denied)["stopped"]
    assert "status 3: no memory" in run_round(cluster, "no memory\n\tat somewhere", "exit 3")["stopped"]


def test_only_recorded_topics_are_deleted(cluster):
    for name in ("own", "created-again", "killed-early"):
        topics.create_topic(cluster, name, [11], 2)
    with pytest.raises(AdminError, match="exists already"):
        topics.create_topic(cluster, "orders", [11], 2)
    topics.RECORD.write_text(json.dumps({**topics.read_record(), "killed-early": ""}))
    cluster.ids.update({"created-again": "second", "own-2": "third"})
    assert topics.delete_topics(cluster, check_mode=True) == topics.delete_topics(cluster) == ["own", "killed-early"]
    assert list(cluster.ids) == ["orders", "created-again", "own-2"]


def test_the_flushed_file_is_never_visible(monkeypatch, tmp_path):
    listings = set()
    monkeypatch.setattr(os, "fsync", lambda _file: listings.add(tuple(tmp_path.iterdir())))
    time_flush(str(tmp_path))
    assert listings == {()}


def test_the_program_needs_only_the_copied_files(tmp_path):
    for name, text in find_library([str(Path(__file__).parents[5] / "roles/kafka_load_test/files/round")]).items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text, encoding="utf-8")
    assert subprocess.call([sys.executable, "-ES", "-c", f"import {worker.__name__}"], cwd=tmp_path) == 0
