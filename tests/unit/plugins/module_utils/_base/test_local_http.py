"""A program of this host answers with and without TLS."""

from __future__ import annotations

import datetime
import ssl
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import NameOID

from ansible_collections.kraftops.kafka.plugins.module_utils._base.local_http import Answer, Login, get_answer
from tests.unit.plugins.https_server import serve_https


def certificate(folder: Path, name: str) -> Path:
    """Write a certificate that a host has made for its own name, and its key."""
    key = ec.generate_private_key(ec.SECP256R1())
    subject = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, name)])
    now = datetime.datetime.now(datetime.timezone.utc)
    built = x509.CertificateBuilder().subject_name(subject).issuer_name(subject).public_key(key.public_key())
    built = built.serial_number(1).not_valid_before(now).not_valid_after(now + datetime.timedelta(days=1))
    secret = key.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )
    path = folder / "cert.pem"
    path.write_bytes(built.sign(key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM) + secret)
    return path


@pytest.fixture
def port(tmp_path: Path) -> Iterator[int]:
    """Return the port of a running HTTPS server whose certificate names monitor-1."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate(tmp_path, "monitor-1"))
    with serve_https(context, "ok") as port:
        yield port


def test_https_with_the_certificate_of_another_name(port: int) -> None:
    assert get_answer(f"https://127.0.0.1:{port}/") == Answer(200, "ok")


def test_http_where_https_is_spoken(port: int) -> None:
    assert get_answer(f"http://127.0.0.1:{port}/") is None


class Redirecting(BaseHTTPRequestHandler):
    """Redirects /to/<host> to that name of this server; answers any other path with the login that it was sent."""

    def do_GET(self):
        host = self.path.partition("/to/")[2]
        self.send_response(302 if host else 200)
        self.send_header("Location", f"http://{host}:{self.server.server_port}/")
        self.end_headers()
        self.wfile.write(self.headers.get("Authorization", "none").encode())


@pytest.mark.parametrize(("host", "sent"), [("127.0.0.1", "Basic YTpi"), ("localhost", "none")])
def test_a_redirect_takes_the_login_only_to_the_same_server(host, sent):
    with HTTPServer(("127.0.0.1", 0), Redirecting) as server:
        threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.02}, daemon=True).start()
        answer = get_answer(f"http://127.0.0.1:{server.server_port}/to/{host}", login=Login("a", "b"))
        server.shutdown()
    assert answer == Answer(200, sent)
