"""A company's certificate authority, and its certificates in the formats that Kafka reads."""

from __future__ import annotations

import datetime
import hashlib
import ipaddress
import subprocess
import tempfile
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import pkcs12

PEM = serialization.Encoding.PEM
SIGNS_CERTIFICATES = x509.KeyUsage(
    digital_signature=False,
    content_commitment=False,
    key_encipherment=False,
    data_encipherment=False,
    key_agreement=False,
    key_cert_sign=True,
    crl_sign=True,
    encipher_only=False,
    decipher_only=False,
)


class Identity:
    """A key with its certificate. Without an issuer or with `is_intermediate`, it is a certificate authority.

    With `is_strict`, an authority has the extensions that clients on Python 3.13 and later insist on.
    """

    def __init__(self, subject, issuer=None, names=(), days=90, uses=(), *, is_intermediate=False, is_strict=False):
        self.key, self.issuer = ec.generate_private_key(ec.SECP256R1()), issuer
        name, now = x509.Name.from_rfc4514_string(subject), datetime.datetime.now(datetime.timezone.utc)
        builder = (
            x509.CertificateBuilder(issuer.certificate.subject if issuer else name, name, self.key.public_key())
            .serial_number(x509.random_serial_number())
            .not_valid_before(now - datetime.timedelta(days=10))
            .not_valid_after(now + datetime.timedelta(days=days))
            .add_extension(x509.BasicConstraints(ca=is_intermediate or not issuer, path_length=None), critical=True)
        )
        if names:
            builder = builder.add_extension(x509.SubjectAlternativeName(map(_make_name, names)), critical=False)
        if uses:
            builder = builder.add_extension(x509.ExtendedKeyUsage(uses), critical=False)
        if is_strict:
            builder = builder.add_extension(SIGNS_CERTIFICATES, critical=True)
            builder = builder.add_extension(x509.SubjectKeyIdentifier(self.key_identifier), critical=False)
            signer = x509.AuthorityKeyIdentifier((issuer or self).key_identifier, None, None)
            builder = builder.add_extension(signer, critical=False)
        self.certificate = builder.sign((issuer or self).key, hashes.SHA256())

    @property
    def key_identifier(self):
        """A truncated SHA-256 as in RFC 7093, and so not the SHA-1 that most libraries compute."""
        point = self.key.public_key().public_bytes(
            serialization.Encoding.X962, serialization.PublicFormat.UncompressedPoint
        )
        return hashlib.sha256(point).digest()[:20]

    @property
    def serial(self):
        return self.certificate.serial_number

    @property
    def chain(self):
        """The certificate and that of its issuer, as PEM."""
        return self.certificate.public_bytes(PEM).decode() + (self.issuer.chain if self.issuer else "")

    def format_key(self, password=""):
        protection = serialization.BestAvailableEncryption(password.encode()) if password else None
        return self.key.private_bytes(
            PEM, serialization.PrivateFormat.PKCS8, protection or serialization.NoEncryption()
        ).decode()

    def format_pkcs12(self, password):
        protection = serialization.BestAvailableEncryption(password.encode())
        return pkcs12.serialize_key_and_certificates(
            b"node", self.key, self.certificate, [self.issuer.certificate], protection
        )

    def format_jks(self, password, key_password):
        options = (
            "-srcstorepass",
            password,
            "-srcalias",
            "node",
            "-deststorepass",
            password,
            "-destkeypass",
            key_password,
        )
        command = "-importkeystore", "-srckeystore", "given", "-destkeystore", "made", "-deststoretype", "JKS", *options
        return _run_keytool(self.format_pkcs12(password), command)

    def format_trust_store(self, kind, password):
        command = (
            "-importcert",
            "-noprompt",
            "-file",
            "given",
            "-keystore",
            "made",
            "-storetype",
            kind,
            "-storepass",
            password,
        )
        return _run_keytool(self.chain.encode(), command)


def _make_name(name):
    try:
        return x509.IPAddress(ipaddress.ip_address(name))
    except ValueError:
        return x509.DNSName(name)


def _run_keytool(given, command):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "given").write_bytes(given)
        subprocess.run(["keytool", "-J-XX:TieredStopAtLevel=1", *command], cwd=folder, check=True, capture_output=True)
        return Path(folder, "made").read_bytes()
