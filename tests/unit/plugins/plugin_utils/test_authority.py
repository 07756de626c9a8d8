"""The certificate authority on the control node."""

from __future__ import annotations

import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.identity import find_certificates, list_certificates
from ansible_collections.kraftops.kafka.plugins.module_utils._host.certificate import read_certificate, read_subject
from ansible_collections.kraftops.kafka.plugins.plugin_utils._authority import (
    add_authority,
    create_authority,
    drop_previous_authorities,
    read_authority,
    use_newest_authority,
)
from tests.unit.plugins.authority import Authority


def test_several_processes_create_one(tmp_path: Path) -> None:
    """Ansible runs the task on several hosts at the same time."""
    folder = tmp_path / "inventory" / ".kafka_tls" / "orders"
    with ThreadPoolExecutor(8) as pool:
        created = list(pool.map(lambda _number: create_authority(str(folder), "orders", 397), range(8)))
    assert created.count(True) == 1
    assert sorted(path.name for path in folder.iterdir()) == ["ca.crt", "ca.key"]
    assert [path.name for path in folder.parent.iterdir()] == ["orders"]
    assert oct((folder / "ca.key").stat().st_mode & 0o777) == "0o600"


def test_none_is_empty(tmp_path: Path) -> None:
    assert read_authority(str(tmp_path)) == read_authority("") == ""


@pytest.mark.parametrize("identifier", ["hash", "none", "01:02:03:04:05:06:07:08"])
def test_an_authority_below_a_company_s_root(tmp_path: Path, identifier: str) -> None:
    """Clients may trust only the root, and the company may identify a key in any way."""
    root, folder = tmp_path / "root", tmp_path / "ca"
    folder.mkdir()
    (tmp_path / "extensions").write_text(
        f"basicConstraints=critical,CA:TRUE\nkeyUsage=keyCertSign\nsubjectKeyIdentifier={identifier}\n"
    )
    new_key = "-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes"
    for command in (
        f"openssl req -x509 {new_key} -subj /CN=root -days 9 -keyout {root}.key -out {root}.crt",
        f"openssl req -new {new_key} -subj /CN=kafka -keyout {folder}/ca.key -out {folder}/ca.csr",
        f"openssl x509 -req -in {folder}/ca.csr -CA {root}.crt -CAkey {root}.key -days 8 -out {folder}/ca.crt"
        f" -extfile {tmp_path}/extensions",
    ):
        subprocess.run(command.split(), check=True, capture_output=True)
    with (folder / "ca.crt").open("a") as stream:
        stream.write(Path(f"{root}.crt").read_text())
    authority = Authority(folder, days=7)
    path = authority.issue(tmp_path / "node.pem")
    assert len(find_certificates(path.read_text())) == 2
    for trust in (f"{root}.crt", f"{folder}/ca.crt"):
        assert read_certificate(str(path), trust, "broker-1").principal == "CN=kafka-node,O=orders"


def test_a_key_of_another_authority_signs_nothing(tmp_path: Path) -> None:
    first, second = Authority(tmp_path / "a"), Authority(tmp_path / "b")
    (first.folder / "ca.key").write_text((second.folder / "ca.key").read_text())
    with pytest.raises(ValueError, match="does not match its certificate"):
        first.issue(tmp_path / "node.pem")


def test_replaced_in_three_steps(tmp_path: Path) -> None:
    """The key that belongs to the first certificate signs, even if the second step was interrupted at its end."""
    authority = Authority(tmp_path / "ca")
    folder, first = str(authority.folder), authority.certificate
    add_authority(folder, "orders", 397)
    both = list_certificates(authority.certificate)
    assert first.startswith(both[0])
    assert (authority.folder / "next.key").stat().st_mode & 0o777 == 0o600
    old = authority.issue(tmp_path / "old.pem")
    before = (authority.folder / "ca.key").read_text()
    use_newest_authority(folder)
    assert list_certificates(authority.certificate) == both[::-1]
    (authority.folder / "ca.key").rename(authority.folder / "next.key")
    (authority.folder / "ca.key").write_text(before)
    new = authority.issue(tmp_path / "new.pem")
    trust = str(authority.folder / "ca.crt")
    issuers = [read_certificate(str(path), trust, "broker-1").issuer for path in (old, new)]
    assert issuers == [read_subject(text) for text in both]
    drop_previous_authorities(folder, lambda path: Path(path).read_text())
    assert list_certificates(authority.certificate) == both[1:]
    assert sorted(path.name for path in authority.folder.iterdir()) == ["ca.crt", "ca.key"]
    authority.issue(tmp_path / "newer.pem")
