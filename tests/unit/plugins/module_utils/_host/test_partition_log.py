"""The start and the end of a copy, from segments in Kafka's format."""

from __future__ import annotations

import struct

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Copy
from ansible_collections.kraftops.kafka.plugins.module_utils._host import partition_log
from ansible_collections.kraftops.kafka.plugins.module_utils._host.partition_log import read_copies, read_log_end
from tests.unit.plugins.disks import batch, write_checkpoint, write_log, write_segment


@pytest.mark.parametrize("position", [None, 0, 71, 256, 7100])
def test_the_last_whole_batch_counts_whatever_the_index_says(tmp_path, position):
    index = b"" if position is None else struct.pack(">ii", 10, position) + bytes(800)
    write_segment(tmp_path, 0, batch(0, 100, 1))
    write_segment(tmp_path, 100, batch(100, 10, 1) + batch(110, 5, 4) + batch(115, 5, 5)[:65], index)
    assert read_log_end(str(tmp_path)) == (4, 115)


def test_an_empty_segment_has_the_epoch_of_the_one_before(tmp_path):
    write_segment(tmp_path, 0, batch(0, 100, 2))
    write_segment(tmp_path, 100, b"")
    assert read_log_end(str(tmp_path)) == (2, 100)


def test_after_retention_the_epoch_is_that_of_the_checkpoint(tmp_path):
    write_segment(tmp_path, 100, b"")
    assert read_log_end(str(tmp_path)) == (-1, 100)
    (tmp_path / "leader-epoch-checkpoint").write_text("0\n2\n3 90\n12 100\n")
    assert read_log_end(str(tmp_path)) == (12, 100)
    assert read_log_end(str(tmp_path / "none")) is None


def read(directory):
    return read_copies(str(directory), ["t-0"]).get("t-0")


@pytest.mark.parametrize(
    ("segments", "start", "expected"),
    [
        pytest.param((0, 100, 200), 0, (0, False), id="whole"),
        pytest.param((100, 200), 100, (100, False), id="after retention"),
        pytest.param((100, 200), 150, (150, False), id="after a deletion of records"),
        pytest.param((100, 200), 0, (100, True), id="oldest deleted by hand"),
        pytest.param((0, 200), 0, (200, True), id="middle deleted by hand"),
    ],
)
def test_segments_that_kafka_has_not_deleted_are_missed(tmp_path, segments, start, expected):
    write_log(tmp_path / "t-0", *segments, start=start)
    assert read(tmp_path) == Copy(1, 300, *expected)


def test_the_last_gap_counts_and_an_emptied_segment_is_one(tmp_path):
    folder = write_log(tmp_path / "t-0", 0, 200, 300, 400)
    (folder / f"{300:020}.log").write_bytes(b"")
    assert read(tmp_path) == Copy(1, 500, 400, True)


def test_compaction_leaves_gaps_but_keeps_the_first_segment(tmp_path):
    folder = write_log(tmp_path / "t-0", 0, 200)
    write_checkpoint(tmp_path / "cleaner-offset-checkpoint", "t 1 200")
    assert read(tmp_path).is_cut
    write_checkpoint(tmp_path / "cleaner-offset-checkpoint", "t 0 200")
    assert read(tmp_path) == Copy(1, 300)
    (folder / f"{0:020}.log").unlink()
    assert read(tmp_path) == Copy(1, 300, 200, True)


def test_the_high_watermark_is_that_of_the_checkpoint(tmp_path):
    write_log(tmp_path / "a-b-1", 0)
    write_log(tmp_path / "t-0", 0)
    write_checkpoint(tmp_path / "replication-offset-checkpoint", "a-b 1 250", "t 0", "t 1 7")
    copies = read_copies(str(tmp_path), ["a-b-1", "t-0", "gone-0"])
    assert {name: copy.committed for name, copy in copies.items()} == {"a-b-1": 250, "t-0": 0}


def test_a_folder_without_a_readable_segment_is_no_copy(tmp_path):
    folder = write_log(tmp_path / "t-0")
    assert read(tmp_path) is None
    (folder / f"{0:020}.log").mkdir()
    assert read(tmp_path) is None


def test_a_copy_is_not_missed_because_retention_runs_meanwhile(tmp_path, monkeypatch):
    folder, list_names, calls = write_log(tmp_path / "t-0", 0, 100, 200, start=100), partition_log.list_names, []

    def list_and_delete(path):
        calls.append(list_names(path))
        if len(calls) == 2:
            (folder / f"{0:020}.log").unlink()
        return calls[-1]

    monkeypatch.setattr(partition_log, "list_names", list_and_delete)
    assert read(tmp_path) == Copy(1, 300, 100)
