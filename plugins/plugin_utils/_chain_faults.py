# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Why Java or OpenSSL would refuse a chain in a handshake (RFC 5280, section 6), found without its private key."""

from __future__ import annotations

import contextlib
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from ..module_utils._base.addresses import ip_of
from ._chain import find_extension, format_subject, is_authority, is_root

# Ansible itself needs it, so that only ansible-test imports this file without it.
with contextlib.suppress(ImportError):
    from cryptography import x509
    from cryptography.hazmat.primitives.asymmetric import ec, rsa
    from cryptography.x509.oid import ExtendedKeyUsageOID

SHORTEST_KEY = 2048
CURVES = ("secp256r1", "secp384r1", "secp521r1")
WEAK_HASHES = ("md5", "sha1")
OTHER_CA = "Have the certificate issued by another CA"
Faults = Iterator[tuple[str, str]]


def check_leaf(leaf: x509.Certificate) -> Faults:
    """Yield what is wrong with the key and the key usages of a host's certificate, and what to do."""
    key = leaf.public_key()
    if not isinstance(key, rsa.RSAPublicKey) and not (
        isinstance(key, ec.EllipticCurvePublicKey) and key.curve.name in CURVES
    ):
        yield "has a key type that Kafka cannot load", "Use an elliptic curve (P-256) or RSA key"
    elif _is_short(key):
        yield f"has an RSA key of only {key.key_size} bits", f"Use {SHORTEST_KEY} bits or more"
    if not _is_for_both_ends(leaf):
        yield "is only for servers or only for clients", "Issue it for both (serverAuth and clientAuth)"
    uses = find_extension(leaf, x509.KeyUsage)
    if uses and not uses.digital_signature:
        yield "may not be used to sign a handshake", "Issue it with the key usage digitalSignature"
    yield from ((why, "Have the certificate reissued with this corrected") for why in _check_any(leaf))


def check_issuers(issuers: Sequence[x509.Certificate], names: Iterable[str]) -> Faults:
    """Yield why the issuers of a certificate, given nearest first, are not allowed to sign for a host with these names."""
    for below, issuer in enumerate(issuers):
        for why in (*_check_issuer(issuer, below), *_check_any(issuer), *_check_names(issuer, names)):
            yield f"its CA {format_subject(issuer.subject)} {why}", OTHER_CA


def _check_issuer(issuer: x509.Certificate, below: int) -> Iterator[str]:
    constraints, uses = find_extension(issuer, x509.BasicConstraints), find_extension(issuer, x509.KeyUsage)
    # A root of X.509 version 1 has no extensions.
    if not (is_authority(issuer) or (is_root(issuer) and not constraints)) or (uses and not uses.key_cert_sign):
        yield "may not sign certificates"
    elif constraints and constraints.path_length is not None and constraints.path_length < below:
        yield f"allows {constraints.path_length} intermediate CAs below it, but the chain has {below}"
    if not _is_for_both_ends(issuer):
        yield "may sign only for servers or only for clients"
    if _is_short(issuer.public_key()):
        yield f"has an RSA key of fewer than {SHORTEST_KEY} bits"


def _check_any(certificate: x509.Certificate) -> Iterator[str]:
    method = certificate.signature_hash_algorithm
    # TLS does not check the signature of a root.
    if method and method.name in WEAK_HASHES and not is_root(certificate):
        yield f"is signed with {method.name.upper()}"
    for extension in certificate.extensions:
        if extension.critical and isinstance(extension.value, x509.UnrecognizedExtension):
            yield f"has the unknown critical extension {extension.oid.dotted_string}"


def _check_names(issuer: x509.Certificate, names: Iterable[str]) -> Iterator[str]:
    constraints = find_extension(issuer, x509.NameConstraints)
    for name in names if constraints else ():
        kind = x509.DNSName if ip_of(name) is None else x509.IPAddress
        permitted, excluded = (
            [_is_within(name, tree.value) for tree in trees or () if isinstance(tree, kind)]
            for trees in (constraints.permitted_subtrees, constraints.excluded_subtrees)
        )
        if any(excluded) or (permitted and not any(permitted)):
            yield f"may not sign for {name}"


def _is_within(name: str, tree: Any) -> bool:
    if not isinstance(tree, str):
        return ip_of(name) in tree
    return not tree or f".{name}".lower().endswith(f".{tree.lstrip('.')}".lower())


def _is_short(key: Any) -> bool:
    return isinstance(key, rsa.RSAPublicKey) and key.key_size < SHORTEST_KEY


def _is_for_both_ends(certificate: x509.Certificate) -> bool:
    purposes = find_extension(certificate, x509.ExtendedKeyUsage)
    return purposes is None or {ExtendedKeyUsageOID.SERVER_AUTH, ExtendedKeyUsageOID.CLIENT_AUTH} <= set(purposes)
