"""What a broker's directories have of some partitions."""

from __future__ import annotations

import json

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Copy, Disks
from ansible_collections.kraftops.kafka.plugins.module_utils._host import storage
from ansible_collections.kraftops.kafka.plugins.module_utils._host.replicas import parse_disks, read_replicas
from tests.unit.plugins.disks import enable_tiering, format_directory, write_layout, write_log, write_manifest


@pytest.fixture
def disks(tmp_path, monkeypatch):
    """Return two data directories that the manifest and server.properties list."""
    paths = [format_directory(tmp_path / name) for name in ("d1", "d2")]
    write_manifest(tmp_path / "manifest.json", *paths)
    write_layout(tmp_path / "server.properties", tmp_path / "metadata", *paths)
    monkeypatch.setattr(storage.read_manifest, "__defaults__", (str(tmp_path / "manifest.json"),))
    monkeypatch.setattr(storage.read_layout, "__defaults__", (str(tmp_path / "server.properties"),))
    monkeypatch.setattr(storage.has_tiered_storage, "__defaults__", storage.read_layout.__defaults__)
    return paths


def read(*directories):
    return json.loads(json.dumps(read_replicas(list(map(str, directories)), ["t-0", "t-1"], "c")))


def read_copies(*directories):
    return parse_disks(read(*directories)).copies


def test_the_copies_of_all_directories_reach_the_guard(disks):
    write_log(disks[0] / "t-0", 0)
    write_log(disks[1] / "t-1", 0, 100, epoch=4)
    write_log(disks[1] / "unasked-0", 0)
    assert parse_disks(read(*disks)) == Disks({"t-0": Copy(1, 100), "t-1": Copy(4, 200)})


def test_a_shutdown_was_clean_only_if_every_directory_says_so(disks):
    (disks[0] / ".kafka_cleanshutdown").touch()
    assert not parse_disks(read(*disks)).is_clean
    (disks[1] / ".kafka_cleanshutdown").touch()
    assert parse_disks(read(*disks)).is_clean


def test_a_directory_that_has_left_counts_only_where_it_has_more(disks):
    write_log(disks[0] / "t-0", 0)
    write_log(disks[1] / "t-0", 0)
    assert read_copies(disks[0]) == {"t-0": Copy(1, 100)}
    write_log(disks[1] / "t-0", 100)
    assert read_copies(disks[0]) == {"t-0": Copy(1, 200, left_in=str(disks[1]))}


def test_a_directory_of_another_cluster_is_blank(disks):
    write_log(format_directory(disks[1], cluster_id="other") / "t-0", 0)
    assert read(*disks) == {"ends": {}, "is_clean": False, "is_blank": True, "is_ready": False}


def test_a_broker_is_ready_only_if_kafka_would_start_with_these_directories(disks):
    assert [(answer["is_ready"], answer["is_blank"]) for answer in (read(*disks), read(disks[0]))] == [
        (True, False),
        (False, False),
    ]


@pytest.mark.parametrize("place", [0, 1])
def test_tiered_storage_deletes_the_oldest_segments_on_every_disk(disks, place):
    """Its cache proves nothing: it is only in the first directory, and stays when tiered storage is switched off."""
    (disks[0] / "remote-log-index-cache").mkdir()
    write_log(disks[place] / "t-0", 100, 200)
    assert read_copies(*disks)["t-0"].is_cut
    (disks[0] / "remote-log-index-cache").rmdir()
    enable_tiering(disks[0].parent / "server.properties")
    assert read_copies(*disks) == {"t-0": Copy(1, 300, 100)}


def test_tiered_storage_deletes_none_in_the_middle(disks):
    write_log(disks[0] / "t-0", 100, 300)
    enable_tiering(disks[0].parent / "server.properties")
    assert read_copies(*disks) == {"t-0": Copy(1, 400, 300, True)}
