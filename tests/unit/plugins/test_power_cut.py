"""A power cut leaves keys, inventories and copies for a rollback whole or absent, and undoes no finished step."""

from __future__ import annotations

import shutil
from pathlib import Path
from types import SimpleNamespace

import pytest

from ansible_collections.kraftops.kafka.plugins.action.internal import inventory_folder
from ansible_collections.kraftops.kafka.plugins.module_utils._host.cut_copies import set_aside
from ansible_collections.kraftops.kafka.plugins.module_utils._host.kafka_files import CLEAN_SHUTDOWN
from ansible_collections.kraftops.kafka.plugins.module_utils._run import digest_key
from ansible_collections.kraftops.kafka.plugins.module_utils._steps import certificate_files, config_files
from ansible_collections.kraftops.kafka.plugins.plugin_utils import _authority
from tests.unit.plugins.power_cut import Disk


@pytest.fixture
def disk(tmp_path, monkeypatch):
    return Disk(tmp_path, monkeypatch)


def test_the_authority_and_its_successor(disk, tmp_path):
    folder = tmp_path / "orders"
    _authority.create_authority(str(folder), "orders", 30)
    disk.check(folder)
    _authority.add_authority(str(folder), "orders", 30)
    disk.flushed = {
        entry for entry in disk.flushed if isinstance(entry[1], bytes)
    }  # the names are about to be the first ones again
    _authority.use_newest_authority(str(folder))
    assert (disk.torn, disk.list_unsafe(folder)) == ([], [])


def test_the_digest_key(disk, tmp_path):
    key = digest_key.run_key(str(tmp_path), [])
    assert (tmp_path / digest_key.NAME).read_text() == f"{key}\n"
    assert disk.torn == []


def test_the_inventory_of_an_adopted_cluster(disk, tmp_path):
    inventory_folder._create_folder(tmp_path / "new", {"group_vars/all.yml": "a: 1", "hosts.yml": "b: 2"}, check=False)
    disk.check(tmp_path / "new")


def test_the_copy_for_a_rollback(disk, tmp_path):
    (tmp_path / "file").write_text("old")
    entry = {"path": str(tmp_path / "file"), "sensitive": False, "secrets": []}
    disk.check(Path(config_files.keep_file(str(tmp_path / "kept"), entry)["copy_of"]))


@pytest.mark.parametrize("is_left_empty", [False, True])
def test_the_key_of_a_certificate_request(disk, tmp_path, is_left_empty):
    path = str(tmp_path / "node.pem")
    key = Path(certificate_files.find_new_key(path))
    if is_left_empty:
        key.touch()
    module = SimpleNamespace(get_bin_path=lambda name, **_options: shutil.which(name))
    assert "CERTIFICATE REQUEST" in certificate_files.request_certificate(module, path, "/CN=node")
    disk.check(key)


def test_the_mark_of_a_clean_shutdown_stays_away_from_every_disk(disk, tmp_path):
    directories = [tmp_path / "one", tmp_path / "two"]
    for directory in directories:
        directory.mkdir()
        (directory / CLEAN_SHUTDOWN).touch()
    (tmp_path / "one/orders-0").mkdir()
    set_aside([str(tmp_path / "one/orders-0")], [str(directory) for directory in directories])
    assert set(directories) & set(disk.list_unsafe(tmp_path)) == set()
