"""The check before a stop, against a real HTTPS server."""

from __future__ import annotations

import ssl

import pytest

from ansible_collections.kraftops.kafka.plugins.modules.internal.kafka_oauth_check import main
from tests.lab.stores import Identity
from tests.unit.plugins.https_server import serve_https

KEYS = '{"keys": [{"kty": "RSA"}]}'
AUTHORITY = Identity("CN=Issuer CA")


@pytest.fixture
def context(tmp_path):
    server = Identity("CN=sso", AUTHORITY, ["127.0.0.1"])
    (tmp_path / "server.pem").write_text(server.format_key() + server.chain, encoding="utf-8")
    (tmp_path / "ca.pem").write_text(AUTHORITY.chain, encoding="utf-8")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "server.pem")
    return context


def test_a_private_ca_must_be_named(run_module, context, tmp_path):
    with serve_https(context, KEYS) as port:
        source = {"url": f"https://127.0.0.1:{port}/keys"}
        assert "CERTIFICATE_VERIFY_FAILED" in run_module(main, {"sources": [source]})["msg"]
        for more in ({"ca_file": str(tmp_path / "ca.pem")}, {"verify": False}):
            assert "failed" not in run_module(main, {"sources": [{**source, **more}]})
    assert "refused" in run_module(main, {"sources": [source]})["problems"][0]


@pytest.mark.parametrize("text", ["<html>Log in</html>", '{"keys": []}', "[]"])
def test_another_document_is_no_key_set(run_module, context, text):
    with serve_https(context, text) as port:
        result = run_module(main, {"sources": [{"url": f"https://127.0.0.1:{port}/", "verify": False}]})
    assert "is not a JSON Web Key Set" in result["msg"]


def test_keys_in_a_file(run_module, tmp_path):
    sources = [{"url": f"file:{tmp_path}/keys.json"}]
    assert "No such file" in run_module(main, {"sources": sources})["msg"]
    (tmp_path / "keys.json").write_text(KEYS, encoding="utf-8")
    assert "failed" not in run_module(main, {"sources": sources})
