"""A change of a node's directories on real files: the move of the metadata log, killed at each step, and what is forgotten."""

from __future__ import annotations

import itertools
import json
import os
import shutil
import subprocess
import sys

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._host import storage
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.moved_directories import find_metadata
from ansible_collections.kraftops.kafka.plugins.module_utils._steps import kafka_directories as steps
from ansible_collections.kraftops.kafka.plugins.module_utils._steps import kafka_storage
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_directories
from tests.unit.plugins.disks import format_directory, read_files, write_layout, write_log, write_manifest

FOLDER, META, CLEAN = "__cluster_metadata-0", "meta.properties", ".kafka_cleanshutdown"
LOCKS = "import fcntl, sys; file = open(sys.argv[1], 'w'); fcntl.lockf(file, fcntl.LOCK_EX); print(flush=True); input()"


class Node:
    """A combined node with its metadata log in `old`, whose server.properties names `new` already."""

    def __init__(self, folder, run_module):
        self.folder, self.run_module = folder, run_module
        self.old, self.new, self.data = folder / "old", folder / "new", folder / "data"
        self.manifest, self.config = folder / "manifest.json", folder / "server.properties"
        self.reset()

    def reset(self):
        shutil.rmtree(self.folder, ignore_errors=True)
        write_log(format_directory(self.old) / FOLDER, 0)
        (self.old / FOLDER / "quorum-state").write_text('{"leaderEpoch": 3}')
        (self.old / "bootstrap.checkpoint").write_text("first records")
        write_log(format_directory(self.data) / "t-0", 0)
        write_manifest(self.manifest, self.old, self.data)
        self.log = read_files(self.old)
        self.use(self.new)

    def use(self, metadata, *data):
        write_layout(self.config, metadata, *data or [self.data])

    def run(self, stage="stopped", check=False, **options):
        return self.run_module(
            kafka_directories.main, {"stage": stage, "config": str(self.config), **options}, check=check
        )

    @property
    def records(self):
        return {
            os.path.basename(path): record["directory_id"]
            for path, record in json.loads(self.manifest.read_text())["directories"].items()
        }

    def inspect(self):
        """Return the new directory as the preflight sees it."""
        paths = [str(self.new), str(self.data)]
        report = {
            "directories": storage.describe_directories(paths, storage.read_mounts()),
            "metadata_logs": storage.find_metadata_logs(paths),
            "manifest": storage.read_manifest(),
        }
        return find_metadata(report, paths[0], paths[1:])

    def run_until(self, step):
        """Kill the module's process before its nth change of a name on the disk. Return whether it had that many."""
        if pid := os.fork():
            return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]) == 9
        count = itertools.count()

        def or_die(call):
            return lambda *arguments: os._exit(9) if next(count) == step else call(*arguments)

        try:
            for name in ("rename", "unlink", "rmdir", "mkdir"):
                setattr(os, name, or_die(getattr(os, name)))
            self.run()
        finally:
            os._exit(0)


@pytest.fixture
def node(tmp_path, run_module, monkeypatch):
    if os.getuid() != os.getgid():
        pytest.skip("Kafka's user and its group have one name")
    made = Node(tmp_path / "host", run_module)
    monkeypatch.setattr(kafka_storage, "MANIFEST", str(made.manifest))
    monkeypatch.setattr(storage.read_manifest, "__defaults__", (str(made.manifest),))
    monkeypatch.setattr(steps, "USER", str(os.getuid()))
    monkeypatch.setattr(os, "fsync", lambda _descriptor: None)
    return made


def test_the_log_moves_with_its_identity(node):
    (node.old / "notes.txt").write_text("not Kafka's")
    assert node.inspect()["moved_from"] == str(node.old)
    result = node.run()
    assert (result["changed"], result["moved_from"]) == (True, str(node.old))
    assert (read_files(node.new), os.listdir(node.old)) == (node.log, ["notes.txt"])
    assert node.records == {"new": "old", "data": "data"}
    assert {(node.new / name).stat().st_mode & 0o777 for name in node.log} == {0o640}
    assert not node.run()["changed"]


@pytest.mark.parametrize("goes_on", [True, False], ids=["finished", "rolled back"])
def test_a_move_may_be_killed_at_any_step(node, goes_on):
    target, other = (node.new, node.old) if goes_on else (node.old, node.new)
    for step in itertools.count():
        node.reset()
        if not node.run_until(step):
            break
        # Kafka starts with any directory that has an identity.
        assert [read_files(path) == node.log for path in (node.old, node.new) if (path / META).exists()] in (
            [True],
            [True, True],
        ), step
        assert node.inspect()["meta"]["directory_id"] == "old", step
        node.use(target)
        assert "failed" not in node.run(), step
        node.run("started")
        assert (read_files(target), node.records) == (node.log, {target.name: "old", "data": "data"}), step
        assert not goes_on or os.listdir(other) == [], step
    assert step > 2 * len(node.log)


def test_a_rollback_brings_back_what_the_node_has_written_meanwhile(node):
    node.run()
    write_log(node.new / FOLDER, 100)
    log = read_files(node.new)
    node.use(node.old)
    assert node.run()["moved_from"] == str(node.new)
    assert (read_files(node.old), os.listdir(node.new), node.records) == (log, [], {"old": "old", "data": "data"})


@pytest.mark.parametrize("ahead", ["old", "new"])
def test_of_two_copies_the_longer_one_is_kept(node, ahead):
    """Kafka has run with one of them after a move was killed."""
    shutil.copytree(node.old, node.new)
    write_log(node.folder / ahead / FOLDER, 100)
    log = read_files(node.folder / ahead)
    node.run()
    assert (read_files(node.new), os.listdir(node.old)) == (log, [])


@pytest.mark.parametrize("link", ["old", "new"])
def test_two_paths_of_one_directory_keep_their_log(node, link):
    if link == "old":
        node.old.rename(node.new)
    (node.folder / link).symlink_to(node.new if link == "old" else node.old)
    node.run()
    node.run("started")
    assert (read_files(node.new), node.records) == (node.log, {"new": "old", "data": "data"})


def test_replicas_in_the_new_directory_are_not_deleted(node):
    write_log(node.new / "t-1", 0)
    before = read_files(node.folder)
    assert f"{node.new} has replicas of t-1" in node.run().get("msg", "")
    assert read_files(node.folder) == before


@pytest.mark.parametrize(
    "change",
    [
        pytest.param(lambda node: format_directory(node.old, cluster_id="other"), id="of another cluster"),
        pytest.param(lambda node: format_directory(node.old, node_id=12), id="of another node"),
        pytest.param(lambda node: format_directory(node.new), id="to another identity"),
        pytest.param(lambda node: write_log(node.old / "t-1", 0), id="beside replicas"),
        pytest.param(lambda node: node.use(node.new, node.old), id="out of a data directory"),
        pytest.param(lambda node: node.use(node.new, node.new), id="into a data directory"),
    ],
)
def test_a_log_that_is_not_moved(node, change):
    change(node)
    before = read_files(node.folder)
    assert (node.run()["changed"], read_files(node.folder)) == (False, before)


def test_the_log_of_a_running_node_is_not_moved(node):
    command = [sys.executable, "-c", LOCKS, str(node.old / ".lock")]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as kafka:
        kafka.stdout.readline()
        result = node.run()
        kafka.communicate(b"\n")
    assert (result["msg"].startswith(f"Kafka is still using {node.old}"), node.new.exists()) == (True, False)


def test_check_mode_changes_nothing(node):
    (node.data / CLEAN).touch()
    write_manifest(node.manifest, node.old, node.data, format_directory(node.folder / "d2"))
    before = read_files(node.folder)
    assert [node.run(check=True, unclean=True)["changed"], node.run("started", check=True)["changed"]] == [True, True]
    assert read_files(node.folder) == before


def test_the_mark_of_a_clean_shutdown_goes_only_on_request(node):
    node.use(node.old)
    (node.data / CLEAN).touch()
    assert [node.run(unclean=value)["changed"] for value in ("False", "True", True)] == [False, True, False]
    assert not (node.data / CLEAN).exists()


def test_a_directory_that_has_got_a_replica_since_it_was_emptied_does_not_leave(node):
    leaving = format_directory(node.folder / "d2")
    write_log(leaving / "t-0.0123456789abcdef-delete", 0)
    node.use(node.old)
    assert "failed" not in node.run(emptied=[str(leaving)])
    write_log(leaving / "late-0", 0)
    assert node.run(emptied=[str(leaving)])["msg"].startswith(
        f"{leaving} has received new replicas since it was emptied: late-0."
    )


def test_an_emptied_directory_may_keep_the_metadata_log(node):
    node.use(node.old)
    assert "failed" not in node.run(emptied=[str(node.old)])


def test_of_the_directories_that_have_left_only_an_empty_one_becomes_blank(node):
    empty, full, swapped = (format_directory(node.folder / name) for name in ("empty", "full", "swapped"))
    write_log(empty / "t-0.0123456789abcdef-delete", 0)
    write_log(full / "t-1", 0)
    format_directory(swapped, "another")
    (node.folder / "link").symlink_to(format_directory(node.folder / "d2", "link"))
    former = [empty, full, swapped, node.folder / "dead", node.folder / "link"]
    write_manifest(node.manifest, node.old, node.data, *former)
    node.use(node.old, node.data, node.folder / "d2")
    kept = {path: read_files(path) for path in (full, swapped, node.folder / "d2")}
    assert node.run("started")["forgotten"] == list(map(str, former))
    assert (os.listdir(empty), {path: read_files(path) for path in kept}) == ([], kept)
    assert (list(node.records), node.run("started")["changed"]) == (["data", "old"], False)


def test_the_old_log_stays_if_the_copy_cannot_be_read_back(node, monkeypatch):
    def lose_identity(path, mounts):
        (node.new / META).unlink()
        return storage.describe_directory(path, mounts)

    with monkeypatch.context() as patch:
        patch.setattr(steps, "describe_directory", lose_identity)
        assert f"{node.new}/{META} can no longer be read" in node.run()["msg"]
    assert read_files(node.old) == node.log
    assert node.run()["moved_from"] == str(node.old)
    assert read_files(node.new) == node.log
