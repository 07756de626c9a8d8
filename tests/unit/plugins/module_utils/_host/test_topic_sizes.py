"""The space of each topic, from real directories."""

from __future__ import annotations

import os
from types import SimpleNamespace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._host.topic_sizes import read_short_disks, read_topic_sizes

MIB = 1 << 20


def write(path, size):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(os.urandom(size))


def test_all_copies_of_a_topic_add_up_and_the_largest_comes_first(tmp_path):
    write(tmp_path / "a/orders-0/0.log", MIB)
    write(tmp_path / "a/web.clicks-2-0/0.log", MIB)
    write(tmp_path / "b/web.clicks-2-11/0.log", MIB)
    write(tmp_path / f"b/web.clicks-2-0.{'0a' * 16}-future/0.log", MIB)
    sizes = read_topic_sizes([str(tmp_path / "a"), str(tmp_path / "b"), str(tmp_path / "missing")])
    assert list(sizes) == ["web.clicks-2", "orders"]
    assert sizes == pytest.approx({"web.clicks-2": 3 * MIB, "orders": MIB}, rel=0.1)


def test_sparse_indexes_and_other_files_do_not_count(tmp_path):
    write(tmp_path / "orders-0/0.index", 0)
    os.truncate(tmp_path / "orders-0/0.index", 10 * MIB)
    for other in ("kraftops-reserve", "backup-1", "remote-log-index-cache/0.index"):
        write(tmp_path / other, MIB)
    assert read_topic_sizes([str(tmp_path)]) == {"orders": pytest.approx(0, abs=MIB / 10)}


@pytest.mark.parametrize(("free", "expected"), [(19, [["orders"]]), (20, [])])
def test_only_a_short_disk_is_read(tmp_path, monkeypatch, free, expected):
    write(tmp_path / "a/orders-0/0.log", 1)
    write(tmp_path / "b/orders-1/0.log", 1)
    monkeypatch.setattr(os, "statvfs", lambda _path: SimpleNamespace(f_bavail=free, f_blocks=100))
    disks = read_short_disks([str(tmp_path / name) for name in ("a", "b", "missing")])
    assert [list(sizes) for sizes in disks.values()] == expected
