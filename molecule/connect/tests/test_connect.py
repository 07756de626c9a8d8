"""Numbered rows go from PostgreSQL through Debezium into a file, whatever happens to the workers."""

from __future__ import annotations

import hashlib
import json
import re
import shlex
import tarfile
import threading
import time
import zipfile
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import pytest

from tests.lab.advice import follow_advice
from tests.lab.change import Background, words
from tests.lab.clients import write
from tests.lab.connect import ask_worker, read_passwords, read_pids, run_book, wait_for_alert
from tests.lab.dashboards import Boards
from tests.lab.doctor import ask_doctor
from tests.lab.live import figure, wait_for

testinfra_hosts = ["ansible://worker-1"]
DATABASE, SINK, LOGGER = "monitor-1", "/srv/sink/numbers", "org.apache.kafka.connect.runtime.WorkerSinkTask"
ODD, MISTYPED = 'a"new"\\${env:HOME}secret', "mistyped-secret"
INSERT = "while echo 'insert into numbers default values;'; do sleep 0.2; done | psql -q shop"


def query(live, statement):
    return live.run(DATABASE, f"runuser -u postgres -- psql -At shop -c {shlex.quote(statement)}").split()


def read_sink(live):
    files = live.everywhere(f"""grep -so '"after":{{"id":[0-9]*}}' {SINK} || true""", live.workers)
    return re.findall(r"\d+", "".join(files.values()))


def find_longest_pause(live, done):
    longest, count, since = 0, 0, time.monotonic()
    while not done.wait(1):
        longest = max(longest, time.monotonic() - since)
        if (latest := len(read_sink(live))) > count:
            count, since = latest, time.monotonic()
    return longest


@contextmanager
def rows(live, what):
    """Insert rows while the block runs. Each row of the table must then be in the sink."""
    earlier, done = set(query(live, "select id from numbers")), threading.Event()
    unit = "--unit=rows --collect --uid=postgres -p Restart=always -p RestartSec=3"
    live.run(DATABASE, f"systemd-run {unit} sh -c {shlex.quote(INSERT)}")
    with ThreadPoolExecutor() as pool:
        try:
            wait_for("the first row", 20, lambda: set(read_sink(live)) - earlier)
            pause = pool.submit(find_longest_pause, live, done)
            yield
            live.run(DATABASE, "systemctl stop rows")
            query(live, "insert into numbers default values")
            written = set(query(live, "select id from numbers")) - earlier
            wait_for("every row", 30, lambda: written <= set(read_sink(live)))
        finally:
            done.set()
            live.run(DATABASE, "systemctl stop rows || true")
    repeated = sum(number in written for number in read_sink(live)) - len(written)
    figure(f"{what}: {len(written)} rows, none lost, {repeated} repeated; longest pause {pause.result():.0f} s")


@pytest.fixture
def reverted():
    yield
    run_book("connect")


def test_a_second_run_and_the_plan_change_nothing(live):
    before = read_pids(live)
    assert run_book("site", "--diff", short=False).total("changed") == 0
    plan = run_book("plan", "--diff", kafka_connect_heap="400m", changes={"archive": {"config": {"tasks.max": 2}}})
    assert "tasks.max" in plan.output
    assert "400m" in plan.output
    assert read_pids(live) == before
    assert "tasks.max" not in ask_worker(live, "worker-1", "/connectors/archive/config")


def test_only_workers_get_in_and_no_topic_has_a_secret(live):
    write(live, "/root/other.pem", live.run("node-1", "cat /etc/kafka/tls/admin.pem"), "worker-1")
    for certificate in ("", "/root/other.pem"):
        assert "error" in ask_worker(live, "worker-1", "/connectors", certificate=certificate)
    for host in live.workers:
        assert sorted(ask_worker(live, host, "/connectors")) == ["archive", "shop-db"]
    stored = live.run(
        "node-1", "find /var/lib/kafka -path '*/__connect_*' -name '*.log' | xargs cat | tr -cd '[:print:]'"
    )
    assert "database.password" in stored
    stored += "".join(live.everywhere("cat /var/log/kafka_connect/connect.log; ps axww", live.workers).values())
    assert [name for name, password in read_passwords().items() if password in stored] == []


def test_a_healthy_group_has_figures_and_no_problem(live, tmp_path):
    with rows(live, "undisturbed"):
        visit = ask_doctor("-e", f"kafka_doctor_bundle={tmp_path}/bundle.tar.gz")
        panels = Boards(live).now("kafka-connect")
    assert (visit.report["problems"], visit.report["unchecked"]) == ([], [])
    empty = [panel.title for panel in panels if not panel.series]
    assert [title for title in empty if not re.search("(?i)mirror|source retention|stale|copies", title)] == []
    with tarfile.open(tmp_path / "bundle.tar.gz") as archive:
        assert any("worker-1/" in name for name in archive.getnames())
        bundled = "".join(archive.extractfile(item).read().decode() for item in archive)
    assert [name for name, password in read_passwords().items() if password in bundled] == []


def test_a_level_is_set_and_taken_out_without_a_restart(live):
    before = read_pids(live)
    for levels, expected in (({LOGGER: "DEBUG"}, "DEBUG"), ({}, "INFO")):
        run_book("log_levels", kafka_connect_log_levels=levels)
        assert [ask_worker(live, host, f"/admin/loggers/{LOGGER}")["level"] for host in live.workers] == [expected] * 2
    assert read_pids(live) == before


def test_a_roll_with_a_new_password_and_its_killed_revert(live, tmp_path):
    (tmp_path / "new.json").write_text(json.dumps({"kafka_connect_heap": "400m", "kafka_connect_password": ODD}))
    before = read_pids(live)
    with rows(live, "a roll"):
        way = follow_advice("connect", "--limit", "worker-1", "-e", f"@{tmp_path}/new.json")
    assert way.playbooks == ["connect", "connect"]
    assert "worker-2 would not get it" in way.said
    assert ODD not in way.said
    assert [name for name, password in read_passwords().items() if password in way.said] == []
    assert not read_pids(live).items() & before.items()
    with rows(live, "a killed roll"):
        killed = Background(book="kraftops.kafka.connect", tags="all")
        killed.until("Connect | Restart the worker")
        killed.kill()
        run_book("connect")
    assert run_book("connect", short=False).total("changed") == 0


def test_a_killed_worker_is_named_and_its_tasks_move(live):
    host = ask_worker(live, "worker-1", "/connectors/shop-db/status")["tasks"][0]["worker_id"].partition(":")[0]
    try:
        with rows(live, "a killed worker"):
            live.run(host, "systemctl kill --signal=KILL kafka_connect; systemctl stop kafka_connect")
        wait_for_alert(live, "KafkaConnectWorkerDown")
        assert ask_doctor().first == ("worker_down", [host])
    finally:
        run_book("connect", "--limit", host)
    assert ask_worker(live, host, "/health")["status"] == "healthy"


def test_a_database_outage_and_a_new_password(live, reverted):
    try:
        with rows(live, "a database outage and a new password"):
            query(live, f"alter user debezium password '{ODD}'")
            live.run(DATABASE, "systemctl restart postgresql@17-main")
            refused = run_book("connect", "--diff", code=2, database_password=MISTYPED).output
            assert "password authentication failed" in words(refused)
            assert MISTYPED not in refused
            run_book("connect", database_password=ODD)
    finally:
        query(live, f"alter user debezium password '{read_passwords()['database']}'")


def test_a_config_whose_task_fails_is_restored(live):
    with rows(live, "a bad config"):
        failed = run_book("connect", code=2, changes={"archive": {"config": {"file": "/nowhere/numbers"}}})
    assert "NoSuchFileException" in failed.output
    assert ask_worker(live, "worker-2", "/connectors/archive/config")["file"] == SINK


def test_a_failed_task_is_named_and_restarts_by_itself(live):
    with rows(live, "a failed task"):
        try:
            live.everywhere("chmod 0 /srv/sink", live.workers)
            ask_worker(live, "worker-1", "/connectors/archive/tasks/0/restart", "POST")
            wait_for_alert(live, "KafkaConnectTasksFailed")
            assert "AccessDeniedException" in str(ask_doctor().find("tasks_failed"))
        finally:
            live.everywhere("chmod 0750 /srv/sink", live.workers)


def test_a_worker_that_does_not_start_is_rolled_back(live):
    before = read_pids(live)
    with rows(live, "a rollback"):
        failed = run_book("connect", code=2, kafka_connect_properties={"header.converter": "no.such.Converter"})
    assert "Rolled back worker-" in words(failed.output)
    assert len(read_pids(live).items() & before.items()) == 1


def test_what_leaves_the_inventory_keeps_its_offsets(live):
    with rows(live, "a removed connector and worker"):
        before = read_pids(live)
        assert "archive" in run_book("connect", kafka_connectors={}).output
        assert "archive" in run_book("connect", code=2, kafka_connect_plugins="{{ plugins[:1] }}").output
        assert read_pids(live) == before
        first = min(read_sink(live), key=int)
        copies = read_sink(live).count(first)
        run_book("connect", changes={"archive": {"state": "absent"}})
        assert ask_worker(live, "worker-1", "/connectors") == ["shop-db"]
        run_book("connect")
    assert read_sink(live).count(first) == copies


@pytest.mark.long
def test_a_broken_plugin_is_rolled_back(live, tmp_path):
    jar, before = tmp_path / "connect-file-broken.jar", read_pids(live)
    with zipfile.ZipFile(jar, "w") as archive:
        archive.writestr("org/apache/kafka/connect/file/FileStreamSinkConnector.class", "not a class")
    broken = {
        "file": jar.name,
        "digest": f"sha256:{hashlib.sha256(jar.read_bytes()).hexdigest()}",
        "source": str(tmp_path),
    }
    with rows(live, "a broken plug-in"):
        failed = run_book("connect", code=2, kafka_connect_plugins=["{{ plugins[0] }}", broken])
    assert "Rolled back worker-" in words(failed.output)
    run_book("connect")
    assert len(read_pids(live).items() & before.items()) == 1


@pytest.mark.long
def test_fifty_connectors_are_applied_and_rolled(live):
    sink = "{{ connectors.archive | combine({'config': {'file': '/dev/null'}}, recursive=true) }}"
    many = {f"sink-{number}": sink for number in range(50)}
    absent = {name: {"state": "absent"} for name in many}
    try:
        figure(f"50 connectors were created in {run_book('connect', changes=many).wall:.0f} s")
        # A restarted worker forgets the statuses of some tasks whose connectors have once been deleted.
        run_book("connect", changes=absent)
        run_book("connect", changes=many)
        with rows(live, "a roll with 52 connectors"):
            run_book("connect", changes=many, kafka_connect_heap="400m")
        running = set()
        for host in live.workers:
            for name, found in ask_worker(live, host, "/connectors?expand=status").items():
                running.update(name for task in found["status"]["tasks"] if task["state"] == "RUNNING")
        assert running >= set(many)
    finally:
        run_book("connect", changes=absent)
        # A deleted connector keeps its offsets, and the doctor would report its group as stalled.
        live.run("node-1", "kafka-consumer-groups --delete " + " ".join(f"--group connect-{name}" for name in many))
