"""The certificate of a single listener, as a public CA delivers it."""

from __future__ import annotations

import datetime

import pytest
from cryptography.x509.oid import ExtendedKeyUsageOID

from ansible_collections.kraftops.kafka.plugins.plugin_utils._listener_certificates import (
    inspect_listener,
    read_listener,
)
from ansible_collections.kraftops.kafka.plugins.plugin_utils._pem import read_pem
from tests.lab.stores import Identity

AUTHORITY, NAMES = Identity("CN=Public CA"), ["*.example.test"]
GOOD = Identity("CN=kafka", AUTHORITY, NAMES, uses=[ExtendedKeyUsageOID.SERVER_AUTH])


def write(folder, certificate, key, mode=0o600):
    (folder / "chain.pem").write_text(certificate, encoding="utf-8")
    (folder / "key.pem").write_text(key, encoding="utf-8")
    (folder / "key.pem").chmod(mode)
    return {"certificate": str(folder / "chain.pem"), "key": str(folder / "key.pem"), "name": "k1.example.test"}


def inspect(files):
    return [why for _path, why, _fix in inspect_listener(files, read_pem, datetime.datetime.now(datetime.timezone.utc))]


def test_a_certificate_only_for_servers_is_accepted_and_sorted(tmp_path):
    files = write(tmp_path, AUTHORITY.chain + GOOD.chain.removesuffix(AUTHORITY.chain), GOOD.format_key())
    assert (inspect(files), read_listener(files, read_pem)) == ([], GOOD.format_key() + GOOD.chain)


@pytest.mark.parametrize(
    ("identity", "expected"),
    [
        (Identity("CN=kafka", AUTHORITY, ["other.test"]), "does not cover k1.example.test"),
        (Identity("CN=kafka", AUTHORITY, NAMES, days=-1), "expired on"),
        (
            Identity("CN=kafka", AUTHORITY, NAMES, uses=[ExtendedKeyUsageOID.CLIENT_AUTH]),
            "is not valid for server authentication",
        ),
        (AUTHORITY, "contains only CA certificates"),
    ],
)
def test_faults_of_the_certificate(tmp_path, identity, expected):
    [why] = inspect(write(tmp_path, identity.chain, identity.format_key()))
    assert why.startswith(expected)


def test_faults_of_the_key(tmp_path):
    assert inspect(write(tmp_path, GOOD.chain, AUTHORITY.format_key())) == [
        "has the private key of another certificate"
    ]
    assert inspect(write(tmp_path, GOOD.chain, GOOD.format_key("secret"))) == ["has a private key with a pass phrase"]
    assert inspect(write(tmp_path, GOOD.chain, GOOD.format_key(), 0o644)) == [
        "other users of this machine can read this private key"
    ]
