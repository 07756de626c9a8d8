"""Stores in every format become PEM files that Python's ssl module loads."""

from __future__ import annotations

import ssl

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._host.certificate import read_listener_certificate
from ansible_collections.kraftops.kafka.plugins.module_utils._host.found_settings import read_settings
from ansible_collections.kraftops.kafka.plugins.module_utils._host.key_stores import (
    Store,
    StoreError,
    read_identity,
    read_trusted,
)
from tests.lab.stores import Identity
from tests.unit.plugins.module_utils._adoption.found import JAVA_HOME, KEYTOOL

OF_STORE, OF_KEY = "store $ecret", "key secret"
AUTHORITY = Identity("CN=CA")
NODE = Identity("CN=node", AUTHORITY)

pytestmark = pytest.mark.skipif(not KEYTOOL, reason="needs Java's keytool")


def make_store(kind, folder):
    path = folder / "store"
    if kind == "PEM in a property":
        return Store("", True, " ".join((NODE.format_key() + NODE.chain).split()))
    if kind == "encrypted PEM":
        path.write_text(NODE.format_key(OF_KEY) + NODE.chain, encoding="utf-8")
        return Store(str(path), True, key_password=OF_KEY)
    path.write_bytes(NODE.format_jks(OF_STORE, OF_KEY) if kind == "JKS" else NODE.format_pkcs12(OF_STORE))
    return Store(str(path), password=OF_STORE, key_password=OF_KEY if kind == "JKS" else "")


@pytest.mark.parametrize("kind", ["JKS", "PKCS12", "encrypted PEM", "PEM in a property"])
def test_a_key_store(tmp_path, kind):
    text = read_identity(make_store(kind, tmp_path), JAVA_HOME)
    assert text == NODE.format_key() + NODE.chain
    (tmp_path / "node.pem").write_text(text, encoding="utf-8")
    ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_cert_chain(tmp_path / "node.pem")


@pytest.mark.parametrize(("kind", "password"), [("JKS", OF_STORE), ("JKS", ""), ("PKCS12", OF_STORE)])
def test_a_trust_store(tmp_path, kind, password):
    (tmp_path / "trust").write_bytes(AUTHORITY.format_trust_store(kind, OF_STORE))
    assert read_trusted(Store(str(tmp_path / "trust"), password=password), JAVA_HOME) == [AUTHORITY.chain.strip()]


def test_without_a_trust_store_the_cas_of_java_apply():
    assert len(read_trusted(read_settings({}, [], JAVA_HOME, {}, "/").default_trust, JAVA_HOME)) > 10


@pytest.mark.parametrize("kind", ["JKS", "encrypted PEM"])
def test_a_wrong_password_is_not_shown(tmp_path, kind):
    store = Store(**{**vars(make_store(kind, tmp_path)), "key_password": "wrong secret"})
    with pytest.raises(StoreError, match="failed") as raised:
        read_identity(store, JAVA_HOME)
    assert "ecret" not in str(raised.value)


def test_stores_with_the_same_name_get_different_copies(tmp_path):
    properties = {}
    for name in ("a", "b"):
        (tmp_path / name).mkdir()
        (tmp_path / name / "jaas.conf").touch()
        properties[f"listener.name.{name}.ssl.keystore.location"] = f"{name}/jaas.conf"
    public = read_settings(properties, [], JAVA_HOME, {}, str(tmp_path)).list_public()
    assert list(public.values()) == ["/etc/kafka/found/2-jaas.conf", "/etc/kafka/found/3-jaas.conf"]


def test_the_certificate_of_a_listener_is_described_even_after_its_end(tmp_path):
    expired = Identity("CN=public", AUTHORITY, ["k.example.test"], days=-1)
    (tmp_path / "own.pem").write_text(expired.format_key() + expired.chain, encoding="utf-8")
    found = read_listener_certificate(str(tmp_path / "own.pem"))
    assert (int(found.serial, 16), found.names) == (expired.serial, {"k.example.test"})
