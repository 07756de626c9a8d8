"""One allocated file on each file system, where there is room."""

from __future__ import annotations

import os

import pytest
from ansible.module_utils.basic import AnsibleModule

from ansible_collections.kraftops.kafka.plugins.module_utils._host.kafka_files import find_foreign, find_own
from ansible_collections.kraftops.kafka.plugins.module_utils._space.reserve import choose_size, count_missing
from ansible_collections.kraftops.kafka.plugins.modules.internal import disk_reserve

MIB, GIB = 1 << 20, 1 << 30


@pytest.fixture
def warnings(monkeypatch):
    given = []
    monkeypatch.setattr(AnsibleModule, "warn", lambda _module, text: given.append(text))
    return given


@pytest.fixture
def keep(run_module, tmp_path, monkeypatch):
    """Return a function that runs the module on two formatted directories and a blank one, on a disk of 100 MiB with 50 free."""
    for name in ("blank", "data", "metadata"):
        (tmp_path / name).mkdir()
    for name in ("data", "metadata"):
        (tmp_path / name / "meta.properties").touch()
    monkeypatch.setattr(os, "statvfs", lambda _path: os.statvfs_result((MIB, MIB, 100, 55, 50, 0, 0, 0, 0, 0)))

    def run(size, order=("blank", "data", "metadata"), check=False, **more):
        options = {"directories": [str(tmp_path / name) for name in order], "size": size, **more}
        return run_module(disk_reserve.main, options, check=check)

    return run


def list_reserves(folder):
    return {path.parent.name: path.stat().st_blocks * 512 // MIB for path in folder.glob("*/kraftops-reserve")}


def test_the_reserve_is_allocated_resized_and_removed(keep, tmp_path):
    assert keep("2MiB", check=True)["changed"]
    assert list_reserves(tmp_path) == {}
    for size, found in (("2MiB", {"data": 2}), ("3MiB", {"data": 3}), ("1MiB", {"data": 1}), ("0", {})):
        assert keep(size)["changed"]
        assert list_reserves(tmp_path) == found
        assert not keep(size)["changed"]
        assert not keep(size, order=("metadata", "data"))["changed"]


@pytest.mark.parametrize(("size", "left"), [("2MiB", {"data": 2}), ("4MiB", {"data": 4}), ("0", {})])
def test_a_second_reserve_on_the_same_file_system_is_removed(keep, tmp_path, size, left):
    keep("2MiB", order=["data"])
    keep("2MiB", order=["metadata"])
    assert keep(size)["changed"]
    assert list_reserves(tmp_path) == left
    assert not keep(size)["changed"]


def test_an_uninstall_erases_it_with_the_data(keep, tmp_path):
    keep("1MiB")
    assert find_foreign(str(tmp_path / "data")) == []
    assert str(tmp_path / "data/kraftops-reserve") in find_own(str(tmp_path / "data"))


def test_without_room_for_the_user_kafka_it_only_warns(keep, warnings, tmp_path):
    result = keep("41MiB")
    assert (result["changed"], list_reserves(tmp_path)) == (False, {})
    assert "Free 1 MiB there" in warnings[0]
    assert keep("41MiB", acknowledged=["no_reserve"])["acknowledged"] == 1
    assert keep("40MiB", check=True)["changed"]


def test_a_sparse_copy_is_named(keep, warnings, tmp_path):
    with open(tmp_path / "data/kraftops-reserve", "wb") as stream:
        stream.truncate(2 * MIB)
    keep("2MiB")
    assert "takes up no space" in warnings[0]


@pytest.mark.parametrize(("total", "size"), [(8 * GIB, 128 * MIB), (100 * GIB, GIB), (8000 * GIB, 4 * GIB)])
def test_the_default_is_a_hundredth_within_limits(total, size):
    assert choose_size(None, {"total_bytes": total}) == size


def test_a_reserve_that_exists_needs_no_room_again():
    space = {"total_bytes": 1000, "free_bytes": 100, "reserve_bytes": 50}
    assert (count_missing(space, 50), count_missing(space, 60)) == (0, 10)
