# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Certificates and who signed them, as data for people and for decisions. ansible-core requires `cryptography`, so it is always there."""

from __future__ import annotations

import contextlib
import datetime
import time
from collections.abc import Iterable
from typing import Any

from ..module_utils._base.subjects import format_part
from ..module_utils._results.host_report import CertificateFacts, InstalledCertificate

# Ansible itself needs it, so that only ansible-test imports this file without it.
with contextlib.suppress(ImportError):
    from cryptography import x509
    from cryptography.exceptions import InvalidSignature
    from cryptography.hazmat.primitives import hashes, serialization
    from cryptography.hazmat.primitives.asymmetric import ec, padding, rsa

BEGIN = "-----BEGIN CERTIFICATE-----"
# Its parameters are readable only in newer versions of the library. The host checks this signature in its handshake.
RSA_PSS = "1.2.840.113549.1.1.10"


def parse_chain(text: str) -> list[x509.Certificate]:
    """Return the certificates in a text, in their order; raise ValueError for one that is not valid.

    Older versions of the library have no function for several, and that of newer ones fails at text between them.
    """
    return [x509.load_pem_x509_certificate(f"{BEGIN}{block}".encode()) for block in text.split(BEGIN)[1:]]


def format_pem(certificate: x509.Certificate) -> str:
    """Return a certificate as text."""
    return str(certificate.public_bytes(serialization.Encoding.PEM).decode())


def describe_certificate(certificate: x509.Certificate) -> CertificateFacts:
    """Return its `id`, `subject`, `issuer`, and when it `begins` and `ends`, in seconds since 1970."""
    begins, ends = find_dates(certificate)
    return {
        "id": certificate.fingerprint(hashes.SHA256()).hex(),
        "subject": format_subject(certificate.subject),
        "issuer": format_subject(certificate.issuer),
        "begins": begins.timestamp(),
        "ends": ends.timestamp(),
    }


def find_dates(certificate: x509.Certificate) -> tuple[datetime.datetime, datetime.datetime]:
    """Return when a certificate begins and ends. Older versions of the library have only dates without a time zone."""
    utc = datetime.timezone.utc
    if hasattr(certificate, "not_valid_after_utc"):
        return certificate.not_valid_before_utc, certificate.not_valid_after_utc
    return certificate.not_valid_before.replace(tzinfo=utc), certificate.not_valid_after.replace(tzinfo=utc)


def find_path(
    certificate: x509.Certificate, others: Iterable[x509.Certificate], trusted: Iterable[x509.Certificate] = ()
) -> list[x509.Certificate]:
    """Return a certificate and its issuers up to a root, as far as they are known, in whatever order they are given.

    A CA may have several certificates: renewed ones, and ones that another root has signed. Peers take a way that ends at a root that they
    trust, and has not expired.
    """
    anchors = list(trusted)
    known = sorted(dict.fromkeys([*others, *anchors]), key=lambda item: find_dates(item)[1].timestamp() < time.time())
    paths, seen = [[certificate]], {certificate}
    for path in paths:  # grows: the shortest ways come first
        if is_root(path[-1]) and path[-1] in anchors:
            return path
        issuers = [item for item in known if item not in seen and _is_issuer(item, path[-1])]
        seen.update(issuers)
        paths += [[*path, item] for item in issuers]
    return next((path for path in paths if is_root(path[-1])), paths[-1])


def is_authority(certificate: x509.Certificate) -> bool:
    """Return whether a certificate says that it is that of a CA."""
    constraints = find_extension(certificate, x509.BasicConstraints)
    return bool(constraints and constraints.ca)


def find_extension(certificate: x509.Certificate, kind: Any) -> Any:
    """Return the value of an extension, or None."""
    return next((item.value for item in certificate.extensions if isinstance(item.value, kind)), None)


def format_public(key: Any) -> str:
    """Return a public key as text; before version 41 of the library, equal keys do not compare as equal."""
    options = serialization.Encoding.PEM, serialization.PublicFormat.SubjectPublicKeyInfo
    return str(key.public_bytes(*options).decode())


def is_root(certificate: x509.Certificate) -> bool:
    """Return whether a certificate has signed itself."""
    return bool(certificate.issuer == certificate.subject)


def _is_issuer(issuer: x509.Certificate, certificate: x509.Certificate) -> bool:
    if issuer.subject != certificate.issuer:
        return False
    key, signed = issuer.public_key(), (certificate.signature, certificate.tbs_certificate_bytes)
    method: Any = certificate.signature_hash_algorithm
    try:
        if isinstance(key, ec.EllipticCurvePublicKey):
            key.verify(*signed, ec.ECDSA(method))
        elif isinstance(key, rsa.RSAPublicKey) and certificate.signature_algorithm_oid.dotted_string != RSA_PSS:
            key.verify(*signed, padding.PKCS1v15(), method)
    except InvalidSignature:
        return False
    return True


def format_subject(name: x509.Name) -> str:
    """Return a subject as Kafka does: as Java writes it, with the last part first."""
    return ",".join("+".join(map(_format_part, relative)) for relative in reversed(name.rdns))


def _format_part(part: x509.NameAttribute[Any]) -> str:
    # The encoded name is a sequence of a set of a sequence, of the type and the value.
    data = x509.Name([part]).public_bytes()
    for _header in range(3):
        data = data[2 + (data[1] & 0x7F if data[1] & 0x80 else 0) :]
    return format_part(part.oid.dotted_string, str(part.value), data[2 + data[1] :])


def describe_installed(certificate: str, trusted: str) -> InstalledCertificate:
    """Return what a host has: its `installed` certificate with the `root` that it belongs to, and the ids of those that it trusts."""
    chain, authorities = parse_chain(certificate), parse_chain(trusted)
    installed: CertificateFacts = {}
    if chain:
        root = find_path(chain[0], chain[1:], authorities)[-1]
        installed = {**describe_certificate(chain[0]), "root": describe_certificate(root)["id"]}
    return {"installed": installed, "trusted": [describe_certificate(item)["id"] for item in authorities]}
