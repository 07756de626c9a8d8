"""The end of a copy, from segments in Kafka's format."""

from __future__ import annotations

import struct

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._host.partition_log import read_log_end


def batch(offset, count, epoch):
    return struct.pack(">qiibIhi", offset, 59, epoch, 2, 0, 0, count - 1).ljust(71, b"\0")


def write(folder, begin, content, index=b""):
    (folder / f"{begin:020}.log").write_bytes(content)
    (folder / f"{begin:020}.index").write_bytes(index)


@pytest.mark.parametrize("position", [None, 0, 71, 256, 7100])
def test_the_last_whole_batch_counts_whatever_the_index_says(tmp_path, position):
    index = b"" if position is None else struct.pack(">ii", 10, position) + bytes(800)
    write(tmp_path, 0, batch(0, 100, 1))
    write(tmp_path, 100, batch(100, 10, 1) + batch(110, 5, 4) + batch(115, 5, 5)[:65], index)
    assert read_log_end(str(tmp_path)) == (4, 115)


def test_an_empty_segment_has_the_epoch_of_the_one_before(tmp_path):
    write(tmp_path, 0, batch(0, 100, 2))
    write(tmp_path, 100, b"")
    assert read_log_end(str(tmp_path)) == (2, 100)


def test_after_retention_the_epoch_is_that_of_the_checkpoint(tmp_path):
    write(tmp_path, 100, b"")
    assert read_log_end(str(tmp_path)) == (-1, 100)
    (tmp_path / "leader-epoch-checkpoint").write_text("0\n2\n3 90\n12 100\n")
    assert read_log_end(str(tmp_path)) == (12, 100)
    assert read_log_end(str(tmp_path / "none")) is None
