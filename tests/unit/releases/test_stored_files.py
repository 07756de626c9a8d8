"""Today's code opens what each release has stored. `python -m tools.record.new_release <commit>` lets the release write it."""

from __future__ import annotations

import getpass
import json
import os
import shutil
import subprocess
import tarfile
import time

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.module_utils._host import restart_requests
from ansible_collections.kraftops.kafka.plugins.module_utils._host.process_state import read_dynamic_keys
from ansible_collections.kraftops.kafka.plugins.module_utils._host.storage import meta_properties, read_manifest
from ansible_collections.kraftops.kafka.plugins.module_utils._recovery.backups import find_expired, name_backup
from ansible_collections.kraftops.kafka.plugins.module_utils._run import digest_key, lock
from ansible_collections.kraftops.kafka.plugins.module_utils._run.owner import has_ended, this_run
from ansible_collections.kraftops.kafka.plugins.module_utils._topics.declared import parse_topics
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_metadata_restore
from ansible_collections.kraftops.kafka.plugins.plugin_utils._authority import read_authority, sign_request
from tests.unit.plugins.conftest import Fleet
from tools.record.releases import FIXTURES, RELEASES

every_release = pytest.mark.parametrize("stored", RELEASES, indirect=True)
# The first release had no TLS, no backups, and no key for its reports.
later_releases = pytest.mark.parametrize("stored", RELEASES[1:], indirect=True)


@pytest.fixture
def stored(request, tmp_path):
    return shutil.copytree(FIXTURES / request.param / "stored", tmp_path / "stored")


@every_release
def test_the_manifest_keeps_the_nodes_identity(stored):
    fleet = Fleet(controllers=0, brokers=0)
    fleet.add("node-1", 1, "combined")
    fleet.run()
    manifest = fleet.reports["node-1"]["manifest"] = read_manifest(str(stored / "manifest.json"))
    for path, record in manifest["directories"].items():
        place = {key: record[key] for key in ("mountpoint", "uuid", "fstype")}
        fleet.disk("node-1", path).update(place, meta=meta_properties(str(stored / os.path.basename(path))))
    result = fleet.preflight()
    decision = result["nodes"]["node-1"]
    assert (result["problems"], decision["format"], decision["cluster_id"]) == ([], "none", manifest["cluster_id"])
    assert decision["manifest"]["directories"] == manifest["directories"]


@every_release
def test_the_dynamic_keys(stored):
    assert "log.retention.ms" in read_dynamic_keys(str(stored))


@every_release
def test_the_lock_keeps_another_run_out_until_it_expires(stored, monkeypatch):
    path, owner = str(stored / "lock.json"), {**this_run(["site.yml"]), "boot": "of another control node"}
    monkeypatch.setattr(lock, "_boot", lambda: "not the one of the recording")
    os.utime(path)
    other = lock.take_lock(owner, "", path)["refused"]
    assert other["host"] in lock.describe_lock(other)
    assert not has_ended(other, owner)
    os.utime(path, (0, time.time() - lock.LEASE_SECONDS))
    assert lock.take_lock(owner, "", path)["replaced"]["run"] == other["run"]


@later_releases
def test_the_key_of_the_report_is_used_again(stored, tmp_path):
    (stored / "report" / digest_key.NAME).chmod(0o600)  # git does not keep that
    key = (stored / "report" / digest_key.NAME).read_text().strip()
    assert digest_key.run_key(str(tmp_path), [str(stored / "report/report.json")]) == key


@later_releases
def test_the_authority_signs(stored, tmp_path):
    folder = stored / "authority"
    new = "openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=x -keyout"
    request = subprocess.run([*new.split(), tmp_path / "key"], capture_output=True, text=True, check=True).stdout
    keys = [(folder / "ca.key").read_text()]
    signed = sign_request(read_authority(str(folder)), keys, request, ("orders", "node-2"), ["node-2"], 30)
    verify = ["openssl", "verify", "-no_check_time", "-CAfile", folder / "ca.crt"]
    assert subprocess.run(verify, input=signed, text=True, capture_output=True, check=False).returncode == 0


@later_releases
def test_the_backup(stored, tmp_path, monkeypatch):
    [folder] = {path.parent for path in (stored / "backup").rglob("files.tar.gz")}
    topics = parse_topics(yaml.safe_load((folder / "inventory.yml").read_text())["kafka_topics"])
    assert [(topic.name, topic.partitions) for topic in topics] == [("orders", 2)]
    with tarfile.open(folder / "files.tar.gz") as files:
        [member] = [member for member in files if member.name.endswith("etc/kafka/manifest.json")]
        assert json.load(files.extractfile(member)) == read_manifest(str(stored / "manifest.json"))
    monkeypatch.setattr(kafka_metadata_restore, "USER", getpass.getuser())
    (tmp_path / "log").mkdir()
    kafka_metadata_restore.unpack_log(str(folder / "metadata_log.tar.gz"), str(tmp_path / "log"))
    assert b"orders" in b"".join(path.read_bytes() for path in (tmp_path / "log").glob("*.log"))
    [name] = [part for part in folder.parts if part.endswith("-manual")]
    assert find_expired({name, name_backup("99991231T000000Z", "manual")}, 1) == [name]


@pytest.mark.parametrize("stored", RELEASES[RELEASES.index("7d460eab") :], indirect=True)
def test_a_requested_restart_is_served_by_the_next_start(stored, monkeypatch):
    monkeypatch.setattr(restart_requests, "FILE", str(stored / "requests.json"))
    note = json.loads((stored / "requests.json").read_text())["restart"]
    requests = restart_requests.read_requests(note["since"] + 60)
    served = [restart_requests.find_served(requests, {"restart": mark}) for mark in (note["mark"], "another start")]
    assert served == [{}, {"restart": note["since"]}]
