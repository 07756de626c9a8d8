"""The modules kafka_backup and kafka_metadata_restore: what one saves, the other brings back, and no one else can read it."""

from __future__ import annotations

import getpass
import json
import subprocess
import tarfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._connect import layout
from ansible_collections.kraftops.kafka.plugins.module_utils._host import storage as _storage
from ansible_collections.kraftops.kafka.plugins.module_utils._host.storage import meta_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._steps import kafka_storage as _kafka_storage
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_backup, kafka_metadata_restore

Run = Callable[..., dict[str, Any]]
IDENTITY = {"cluster_id": "c", "node_id": 2, "directory_id": "rzU-ZSraQ-2Ar5WdEZMbxA"}
SEGMENT = f"{0:020}.log"


class Host:
    """The folders of a host, below one of the test."""

    def __init__(self, root: Path, run: Run) -> None:
        self.root, self.run = root, run
        self.metadata, self.log = root / "metadata", root / "metadata/__cluster_metadata-0"
        self.log.mkdir(parents=True)
        (self.log / SEGMENT).write_text("records")
        (self.log / "quorum-state").write_text('{"leaderId":2,"leaderEpoch":4,"data_version":1}')
        (self.metadata / "meta.properties").write_text("node.id=2\ncluster.id=c\ndirectory.id=old\n")
        for name in ("server.properties", "tls/node.pem"):
            (root / "etc" / name).parent.mkdir(parents=True, exist_ok=True)
            (root / "etc" / name).write_text(name)
        self.manifest = root / "etc/manifest.json"
        keys = {"cluster_name": "orders", "initial_controllers": "", "started": True, "directories": {}}
        self.manifest.write_text(json.dumps({**IDENTITY, **keys}))

    def save(self, time: str = "20261224T103000Z", **more: Any) -> dict[str, Any]:
        """Make a backup."""
        arguments = {"path": str(self.root / "backup"), "time": time, "reason": "upgrade", "keep": 2}
        return self.run(kafka_backup.main, {**arguments, "directories": [str(self.metadata)]}, **more)

    def restore(self, **arguments: Any) -> dict[str, Any]:
        """Restore the metadata directory, or a part of it."""
        return self.run(kafka_metadata_restore.main, {"directory": str(self.metadata), **arguments})


@pytest.fixture
def host(tmp_path: Path, run_module: Run, monkeypatch: pytest.MonkeyPatch) -> Host:
    host = Host(tmp_path, run_module)
    monkeypatch.setattr(kafka_backup, "CONFIG", str(tmp_path / "etc"))
    monkeypatch.setattr(kafka_backup, "KEYS", (str(tmp_path / "etc/tls"),))
    for module in (kafka_metadata_restore, _kafka_storage):
        monkeypatch.setattr(module, "USER", getpass.getuser())
    monkeypatch.setattr(_kafka_storage, "MANIFEST", str(host.manifest))
    monkeypatch.setattr(_storage.read_manifest, "__defaults__", (str(host.manifest),))
    return host


def test_a_backup_has_everything_but_private_keys_and_only_its_owner_can_read_it(host: Host) -> None:
    result = host.save()
    folder = Path(result["folder"])
    assert (folder.name, result["files"]) == ("20261224T103000Z-upgrade", ["files.tar.gz", "metadata_log.tar.gz"])
    assert {oct(path.stat().st_mode & 0o777) for path in (folder, folder.parent)} == {"0o700"}
    assert {oct(path.stat().st_mode & 0o777) for path in folder.iterdir()} == {"0o600"}
    with tarfile.open(folder / "files.tar.gz") as archive:
        assert [Path(name).name for name in archive.getnames()] == [
            "manifest.json",
            "server.properties",
            "meta.properties",
        ]


def test_keys_that_another_installation_has_left_stay_on_the_host(host: Host) -> None:
    other = host.root / "etc/ssl"
    other.mkdir()
    for command in (
        "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=x -keyout key -out public.crt",
        "pkcs12 -export -inkey key -in public.crt -passout pass:x -out store",
        "pkey -in key -outform DER -out key.der",
        "pkcs8 -topk8 -in key -passout pass:x -out locked",
    ):
        subprocess.run(["openssl", *command.split()], cwd=other, check=True, capture_output=True)
    (other / "broker.jks").write_bytes(bytes.fromhex("feedfeed00000002"))
    (other / "broker.jceks").write_bytes(bytes.fromhex("cececece00000002"))
    (host.root / "etc/tls/old").mkdir()
    (host.root / "etc/tls/old/password").write_text("secret")
    with tarfile.open(Path(host.save()["folder"]) / "files.tar.gz") as archive:
        names = {Path(name).name for name in archive.getnames()}
    assert names == {"manifest.json", "server.properties", "meta.properties", "public.crt"}


def test_the_oldest_backups_are_deleted(host: Host) -> None:
    for day in (1, 2):
        host.save(f"2026100{day}T000000Z")
    shown = host.save(check=True)
    assert (shown["deleted"], shown["files"]) == (["20261001T000000Z-upgrade"], [])
    assert len(list((host.root / "backup").iterdir())) == 2
    assert host.save()["deleted"] == ["20261001T000000Z-upgrade"]
    assert len(list((host.root / "backup").iterdir())) == 2


def test_a_lost_controller_gets_its_log_and_then_its_identity(host: Host) -> None:
    archive = str(Path(host.save()["folder"], "metadata_log.tar.gz"))
    (host.log / SEGMENT).write_text("other records")
    host.restore(epoch=9, archive=archive)
    assert (host.log / SEGMENT).read_text() == "records"
    assert json.loads((host.log / "quorum-state").read_text())["leaderEpoch"] == 9
    # Without it, Kafka does not start.
    assert meta_properties(str(host.metadata)) is None
    host.restore(identity=IDENTITY)
    assert meta_properties(str(host.metadata)) == IDENTITY
    record = json.loads(host.manifest.read_text())["directories"][str(host.metadata)]
    assert (record["formatted"], record["directory_id"]) == (True, IDENTITY["directory_id"])


def test_a_new_host_gets_a_manifest(host: Host) -> None:
    host.manifest.unlink()
    host.restore(identity=IDENTITY, manifest={"cluster_id": "c", "cluster_name": "orders", "initial_controllers": ""})
    manifest = _storage.read_manifest()
    assert manifest is not None
    assert (manifest["node_id"], manifest["started"], list(manifest["directories"])) == (2, True, [str(host.metadata)])


def test_a_controller_with_its_log_only_forgets_the_leader(host: Host) -> None:
    host.restore(epoch=9)
    state = json.loads((host.log / "quorum-state").read_text())
    assert (state["leaderId"], state["leaderEpoch"], state["votedId"]) == (-1, 9, -1)
    assert (host.log / SEGMENT).read_text() == "records"
    assert meta_properties(str(host.metadata)) == {**IDENTITY, "directory_id": "old"}


def test_the_secrets_of_another_installation_stay_on_the_host(host: Host) -> None:
    for name in ("server.properties", "admin.properties", "old_jaas.conf"):
        (host.root / "etc" / name).write_text('a.B required password="s3same";')
    with tarfile.open(Path(host.save()["folder"]) / "files.tar.gz") as archive:
        names = {Path(name).name for name in archive.getnames()}
    assert names & {"server.properties", "admin.properties", "old_jaas.conf"} == {"server.properties"}


def test_the_secrets_of_a_worker_on_the_host_are_not_saved(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    own, secret = (Path(f"{tmp_path}{folder}/a.properties") for folder in (kafka_backup.CONFIG, layout.SECRETS))
    for path in (own, secret):
        path.parent.mkdir(parents=True)
        path.write_text("text")
    monkeypatch.setattr(kafka_backup, "CONFIG", str(own.parent))
    assert {str(own), str(secret)} & {*kafka_backup.find_config_files([])} == {str(own)}
