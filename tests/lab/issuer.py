"""An OAuth issuer on the monitoring host, with a private CA, and logins with its tokens."""

from __future__ import annotations

import base64
import json
import ssl
import sys
import time
from contextlib import closing
from pathlib import Path

from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding, rsa

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.client import ClientConnection
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from tests.lab.clients import Client, write
from tests.lab.live import wait_for
from tests.lab.stores import Identity
from tests.lab.wire import library

NAME, AUDIENCE = "https://sso.example.test", "kafka"


def encode(data):
    raw = data if isinstance(data, bytes) else json.dumps(data).encode()
    return base64.urlsafe_b64encode(raw).decode().rstrip("=")


def make_key():
    return rsa.generate_private_key(65537, 2048)


class Issuer:
    """It hands tokens of one user to every client that asks."""

    def __init__(self, live, user):
        self.live, self.host, self.user = live, live.monitors[0], user
        self.keys, self.authority = {"first": make_key()}, Identity("CN=Issuer CA")
        self.url = f"https://{self.host}:8443/keys"

    @property
    def key_set(self):
        numbers = {name: key.public_key().public_numbers() for name, key in self.keys.items()}
        keys = [
            {
                "kty": "RSA",
                "use": "sig",
                "alg": "RS256",
                "kid": name,
                "e": "AQAB",
                "n": encode(key.n.to_bytes(256, "big")),
            }
            for name, key in numbers.items()
        ]
        return json.dumps({"keys": keys})

    def sign(self, name="first", key=None, algorithm="RS256", **claims):
        now = int(time.time())
        payload = {"iss": NAME, "aud": AUDIENCE, "sub": self.user, "iat": now - 7200, "exp": now + 86400, **claims}
        payload = {claim: value for claim, value in payload.items() if value is not None}
        text = f"{encode({'alg': algorithm, 'kid': name})}.{encode(payload)}"
        signature = (key or self.keys[name]).sign(text.encode(), padding.PKCS1v15(), hashes.SHA256())
        return f"{text}.{'' if algorithm == 'none' else encode(signature)}"

    def publish(self):
        write(self.live, "/root/issuer/keys", self.key_set)

    def start(self):
        server = Identity("CN=sso", self.authority, [self.host])
        self.live.run(self.host, "mkdir -p /root/issuer; systemctl stop issuer || true")
        write(self.live, "/root/issuer/server.pem", server.format_key() + server.chain)
        write(self.live, "/root/issuer/token", json.dumps({"access_token": self.sign(), "token_type": "Bearer"}))
        write(
            self.live,
            "/root/issuer/issuer.py",
            (Path(__file__).with_name("programs") / "issuer.py").read_text(encoding="utf-8"),
        )
        self.publish()
        self.live.run(self.host, "systemd-run --collect --unit=issuer python3 /root/issuer/issuer.py")
        wait_for("the issuer", 10, lambda: self.live.run(self.host, "curl --silent http://localhost:8080/keys || true"))

    def stop(self):
        self.live.run(self.host, "systemctl stop issuer")

    def make_client(self):
        oidc = {
            "method": "oidc",
            "client.id": self.user,
            "client.secret": "any",
            "token.endpoint.url": f"http://{self.host}:8080/token",
        }
        settings = {f"sasl.oauthbearer.{key}": value for key, value in oidc.items()}
        return Client(
            self.live, settings={"security.protocol": "SASL_SSL", "sasl.mechanism": "OAUTHBEARER", **settings}
        )


def accepts_token(ip, port, token):
    """Return whether a listener lets a client in with a token. A rejection is a challenge with an error (RFC 7628)."""
    answer = send_token(ip, port, token)
    return answer.error_code == 0 and not answer.auth_bytes


def send_token(ip, port, token):
    """Return a listener's answer to a login with a token."""
    sys.path.insert(0, library())
    from kafka.protocol.sasl import SaslAuthenticateRequest, SaslHandshakeRequest

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    with closing(ClientConnection(Endpoint(ip, port), 60)) as connection:
        connection.start_tls(context)
        assert connection._ask(SaslHandshakeRequest[1](mechanism="OAUTHBEARER")).error_code == 0
        return connection._ask(SaslAuthenticateRequest[1](auth_bytes=f"n,,\x01auth=Bearer {token}\x01\x01".encode()))
