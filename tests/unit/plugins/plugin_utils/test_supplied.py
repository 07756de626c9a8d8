"""Certificates from another authority: everything that Kafka would accept, and no other node, is found before."""

from __future__ import annotations

import subprocess
from collections.abc import Callable
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa
from cryptography.x509.oid import ExtendedKeyUsageOID

from ansible_collections.kraftops.kafka.plugins.plugin_utils._authority import (
    add_authority,
    create_authority,
    use_newest_authority,
)
from ansible_collections.kraftops.kafka.plugins.plugin_utils._chain import format_subject
from ansible_collections.kraftops.kafka.plugins.plugin_utils._supplied import (
    inspect_certificate,
    read_chain,
    read_key,
    read_public,
    store_request,
)
from tests.unit.plugins.company import NOW, PEM, Company, new_key

SUBJECT = "CN=kafka-node,O=orders"
COMPANY = Company()


def read(path: str) -> str:
    return Path(path).read_text(encoding="utf-8")


def owner_in(folder: Path, mode: str = "files", **more: Any) -> dict[str, Any]:
    accepted = {"names": ["10.0.0.1"], "principals": [SUBJECT]}
    return {"folder": str(folder), "file": "broker-1", "mode": mode, **accepted, **more}


def inspect(folder: Path, **more: Any) -> list[str]:
    findings = inspect_certificate(owner_in(folder, **more), read, NOW)["findings"]
    return [f"{path.removeprefix(f'{folder}/')} {why}. {fix}." for path, why, fix in findings]


def test_a_good_one_is_handed_over_without_anything_between_the_blocks(tmp_path: Path) -> None:
    key = new_key()
    COMPANY.supply(tmp_path, "broker-1", key)
    path = tmp_path / "broker-1.crt"
    chain = path.read_text()
    path.write_text(f"subject=x\r\n{chain.replace('-----END', '-----END', 1)}\nBag Attributes\n")
    assert inspect(tmp_path) == []
    found = inspect_certificate(owner_in(tmp_path), read, NOW)
    assert found["subject"] == SUBJECT
    assert "PUBLIC KEY" in found["key"]
    assert read_chain(owner_in(tmp_path), read) == chain
    assert read_public({"mode": "files", "owner": "broker-1", "folder": str(tmp_path)}, read) == {
        "authority": COMPANY.root,
        "supplied": chain,
    }


@pytest.mark.parametrize(
    ("change", "finding"),
    [
        ({"days": (-9, -1)}, "expired on 2026-05-31. Replace it."),
        ({"days": (-9, 3)}, "expires in 3 days. Replace it."),
        ({"days": (1, 99)}, "is not valid before 2026-06-02 00:00 UTC. Wait until then, or correct the clock."),
        (
            {"names": ("broker-1",)},
            "does not cover 10.0.0.1. Request a new one, with the subject alternative name IP:10.0.0.1.",
        ),
        (
            {"purposes": (ExtendedKeyUsageOID.SERVER_AUTH,)},
            "is only for servers or only for clients. Issue it for both (serverAuth and clientAuth).",
        ),
        (
            {"subject": "CN=b1,O=example"},
            "has the subject CN=b1,O=example, which Kafka would not accept. "
            f'Add "CN=b1,O=example" to kafka_super_users, or issue it for {SUBJECT}.',
        ),
        (
            {"authority": True},
            "contains only CA certificates. Add the host's certificate.",
        ),
        (
            {"issuer": ("CN=other", new_key())},
            "was signed by CN=other, whose certificate is neither in this file nor in ca.crt. "
            "Append the certificate of CN=other to this file, or to ca.crt if it is a root.",
        ),
        ({"key": ed25519.Ed25519PrivateKey.generate()}, "has a key type that Kafka cannot load."),
        ({"key": rsa.generate_private_key(65537, 1024)}, "has an RSA key of only 1024 bits. Use 2048 bits or more."),  # noqa: S505 (refused)
    ],
)
def test_what_other_nodes_would_refuse(tmp_path: Path, change: dict[str, Any], finding: str) -> None:
    COMPANY.supply(tmp_path, "broker-1", **change)
    (line,) = inspect(tmp_path)
    assert line.startswith(f"broker-1.crt {finding}")


def test_all_findings_at_once(tmp_path: Path) -> None:
    COMPANY.supply(tmp_path, "broker-1", days=(-9, -1), names=("x",), subject="CN=b1")
    assert len(inspect(tmp_path)) == 3


def test_a_wildcard_covers_one_part_of_a_name(tmp_path: Path) -> None:
    COMPANY.supply(tmp_path, "broker-1", names=("*.example.com",))
    assert inspect(tmp_path, names=["b1.example.com"]) == []
    assert len(inspect(tmp_path, names=["b1.lab.example.com"])) == 1


def test_a_chain_that_does_not_end_at_what_nodes_trust(tmp_path: Path) -> None:
    COMPANY.supply(tmp_path, "broker-1")
    (tmp_path / "ca.crt").write_text(Company("other").root)
    assert "was signed by CN=root, whose certificate is neither" in inspect(tmp_path)[0]
    with (tmp_path / "broker-1.crt").open("a") as stream:
        stream.write(COMPANY.root)
    assert (
        "chains to the root CN=root, which nodes do not trust. Add that root certificate to ca.crt."
        in inspect(tmp_path)[0]
    )
    (tmp_path / "ca.crt").write_text(Company().root)  # the same name, another key
    assert "chains to the root CN=root, which nodes do not trust" in inspect(tmp_path)[0]


def use_key_of_another(folder: Path) -> None:
    COMPANY.supply(folder, "other")
    (folder / "other.key").rename(folder / "broker-1.key")


def lock(path: Path) -> None:
    key = serialization.load_pem_private_key(path.read_bytes(), None)
    path.write_bytes(
        key.private_bytes(PEM, serialization.PrivateFormat.PKCS8, serialization.BestAvailableEncryption(b"x"))
    )


@pytest.mark.parametrize(
    ("damage", "finding"),
    [
        (lambda folder: (folder / "broker-1.key").unlink(), "broker-1.key is missing. Put the private key there"),
        (
            lambda folder: (folder / "broker-1.crt").unlink(),
            "broker-1.crt is missing. Put the certificate of this host",
        ),
        (
            lambda folder: (folder / "ca.crt").unlink(),
            "ca.crt is missing. Put the certificates that nodes trust there.",
        ),
        (lambda folder: (folder / "broker-1.crt").write_text("x"), "broker-1.crt has no certificate in PEM format."),
        (lambda folder: (folder / "broker-1.key").write_text("x"), "broker-1.key has no readable private key"),
        (
            lambda folder: (folder / "broker-1.key").chmod(0o644),
            "broker-1.key other users of this machine can read this private key. Run `chmod 600 ",
        ),
        (
            use_key_of_another,
            "broker-1.key has the private key of another certificate. Use the key that matches this certificate.",
        ),
        (
            lambda folder: lock(folder / "broker-1.key"),
            "broker-1.key has a private key with a pass phrase. Decrypt it with `openssl pkey -in broker-1.key",
        ),
    ],
)
def test_files_that_cannot_be_used(tmp_path: Path, damage: Callable[[Path], Any], finding: str) -> None:
    COMPANY.supply(tmp_path, "broker-1")
    damage(tmp_path)
    (line,) = inspect(tmp_path)
    assert line.startswith(finding)


def test_a_key_in_another_format_is_converted_and_its_file_left_alone(tmp_path: Path) -> None:
    key = new_key()
    COMPANY.supply(tmp_path, "broker-1", key)
    old = key.private_bytes(PEM, serialization.PrivateFormat.TraditionalOpenSSL, serialization.NoEncryption()).decode()
    both = tmp_path / "broker-1.pem"
    both.write_text(old + (tmp_path / "broker-1.crt").read_text())
    both.chmod(0o600)
    (tmp_path / "broker-1.key").unlink()
    assert inspect(tmp_path) == []
    assert read_key(owner_in(tmp_path), read).startswith("-----BEGIN PRIVATE KEY-----")
    assert both.read_text().startswith("-----BEGIN EC PRIVATE KEY-----")


def request(key: ec.EllipticCurvePrivateKey, folder: Path, name: str = "DNS:a") -> str:
    (folder / "k").write_bytes(key.private_bytes(PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()))
    command = [
        "openssl",
        "req",
        "-new",
        "-key",
        str(folder / "k"),
        "-subj",
        "/CN=a",
        "-addext",
        f"subjectAltName={name}",
    ]
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout


def test_an_equal_request_is_not_written_again(tmp_path: Path) -> None:
    """A person may have sent it off already. A certificate that belongs to an older one is out of the way."""
    owner, key = owner_in(tmp_path / "pki", "csr"), new_key()
    first, second, other = request(key, tmp_path), request(key, tmp_path), request(key, tmp_path, "DNS:b")
    path = tmp_path / "pki/broker-1.csr"
    store_request(owner, first)
    store_request(owner, second)
    assert first != second
    assert path.read_text() == first
    (tmp_path / "pki/broker-1.crt").write_text("old")
    store_request(owner, other)
    assert path.read_text() == other
    assert sorted(item.name for item in path.parent.iterdir()) == ["broker-1.crt.old", "broker-1.csr"]


def test_a_signed_request(tmp_path: Path) -> None:
    """No private key is on the control node."""
    key = new_key()
    COMPANY.supply(tmp_path, "broker-1", key)
    (tmp_path / "broker-1.key").unlink()
    (tmp_path / "broker-1.csr").write_text(request(key, tmp_path))
    assert inspect(tmp_path, mode="csr") == []
    (tmp_path / "broker-1.csr").write_text(request(new_key(), tmp_path))
    assert inspect(tmp_path, mode="csr") == [
        "broker-1.crt does not match the request in broker-1.csr. Sign that request again."
    ]
    (tmp_path / "broker-1.crt").unlink()
    assert inspect(tmp_path, mode="csr") == []


@pytest.mark.parametrize(
    ("subject", "name"),
    [
        (
            "/C=DE/ST=Bavaria/O=ACME, Inc./CN=node=1#x/emailAddress=a@b.c",
            "1.2.840.113549.1.9.1=#16056140622e63,CN=node\\=1\\#x,O=ACME\\, Inc.,ST=Bavaria,C=DE",
        ),
        ("/DC=com/UID=u/street=S 1/title=T/CN= a\\+b", "CN=\\ a\\+b,2.5.4.12=#0c0154,STREET=S 1,UID=u,DC=com"),
    ],
)
def test_a_subject_as_java_17_writes_it(tmp_path: Path, subject: str, name: str) -> None:
    command = ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", str(tmp_path / "k"), "-utf8"]
    text = subprocess.run([*command, "-subj", subject], capture_output=True, check=True).stdout
    assert format_subject(x509.load_pem_x509_certificate(text).subject) == name


def test_an_authority_that_does_not_sign_yet(tmp_path: Path) -> None:
    """Whatever the dates say: that of a company may be younger than its successor, which begins an hour before it is made."""
    own = {"folder": str(tmp_path / "ca"), "mode": "own"}

    def waiting() -> list[bool]:
        return [authority["waits"] for authority in inspect_certificate(own, read, NOW)["authorities"]]

    create_authority(own["folder"], "orders", 397)
    assert waiting() == [False]
    add_authority(own["folder"], "orders", 397)
    assert waiting() == [False, True]
    use_newest_authority(own["folder"])
    assert waiting() == [False, False]
    (tmp_path / "ca/ca.key").chmod(0o644)
    (finding,) = inspect_certificate(own, read, NOW)["findings"]
    assert finding[1] == "other users of this machine can read this private key"


@pytest.mark.parametrize("mode", ["own", "files"])
def test_an_expired_authority_is_refused(tmp_path: Path, mode: str) -> None:
    folder = tmp_path / "orders"
    create_authority(str(folder), "orders", 397)
    if mode == "files":
        COMPANY.supply(folder, "broker-1", new_key())
    assert inspect(folder, mode=mode) == []
    _path, why, fix = inspect_certificate(owner_in(folder, mode), read, NOW + timedelta(days=9999))["findings"][-1]
    assert why.startswith("the authority CN=")
    assert fix == 'Follow "An authority that has expired" in docs/certificates.md'
