# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read a certificate as its peers do: by a TLS handshake with itself, in memory.

Kafka starts with a certificate that is expired, signed by another authority or made for another address, and then cannot connect to any
other node. The handshake fails on all of them before Kafka sees the file.
"""

from __future__ import annotations

import ssl
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from itertools import chain
from typing import Any

from .._admin.found_login import PARTIAL_CHAIN
from .._base.addresses import ip_of, normalize_host
from .._base.identity import list_certificates
from .._base.units import format_duration
from .info import read_text

# Each end needs two or three rounds to read what the other has written.
ROUNDS = 10
# X509_V_FLAG_NO_CHECK_TIME, for which Python has no name.
NO_CHECK_TIME = 0x200000
# The parts of a subject (RFC 4519) that the collection uses.
PARTS = {"commonName": "CN", "organizationName": "O"}


@dataclass(frozen=True)
class Certificate:
    """A valid certificate; times are seconds since 1970."""

    principal: str
    """The name that Kafka gives to its owner."""
    names: frozenset[str]
    begins: float
    ends: float
    issuer: str = ""
    serial: str = ""
    """Hexadecimal, as openssl shows it."""


def read_certificate(path: str, trust: str, host: str) -> Certificate:
    """Return the certificate in a file with its key, if peers that trust `trust` accept it for `host`; else raise OSError or SSLError."""
    client, server = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    server.verify_mode = ssl.CERT_REQUIRED
    for context in (client, server):
        context.load_verify_locations(trust)
        context.load_cert_chain(path)
    return parse_certificate(_shake_hands(client, server, host))


def make_describing_context(certificate: str) -> ssl.SSLContext:
    """Return a context that accepts exactly this certificate, even an expired one. Python describes only what it has verified."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_flags |= PARTIAL_CHAIN | NO_CHECK_TIME
    context.load_verify_locations(cadata=certificate)
    return context


def read_listener_certificate(path: str) -> Certificate:
    """Return the certificate in the file of a listener that has its own, whichever CA has signed it; raise OSError."""
    server = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    server.load_cert_chain(path)
    client = make_describing_context(list_certificates(read_text(path))[0])
    return parse_certificate(_shake_hands(client, server, "localhost"))


def _shake_hands(client: ssl.SSLContext, server: ssl.SSLContext, host: str) -> Any:
    """Return the server's certificate as the client sees it, after both have accepted each other."""
    to_client, to_server = ssl.MemoryBIO(), ssl.MemoryBIO()
    caller = client.wrap_bio(to_client, to_server, server_hostname=host)
    answering = server.wrap_bio(to_server, to_client, server_side=True)
    waiting = [caller, answering]
    for _round in range(ROUNDS):
        waiting = [end for end in waiting if not _continue_handshake(end)]
    if waiting:
        raise ssl.SSLError("the TLS handshake does not complete")
    return caller.getpeercert()


def _continue_handshake(end: ssl.SSLObject) -> bool:
    try:
        end.do_handshake()
    except ssl.SSLWantReadError:
        return False
    return True


def find_expiry(path: str, trust: str, host: str) -> dict[str, float]:
    """Return by path when the first certificate of a chain expires, and the last trusted one; 0 if peers do not accept the chain."""
    authorities = _read_authorities(trust)
    try:
        certificate = read_certificate(path, trust, host)
    except ssl.SSLError:
        ends = 0.0
    else:
        # Of several certificates of one authority, peers use one that is valid.
        by_subject = {
            item.principal: item for item in sorted(_read_authorities(path, trust), key=lambda item: item.ends)
        }
        ends = certificate.ends
        while certificate.issuer in by_subject:
            certificate = by_subject.pop(certificate.issuer)
            ends = min(ends, certificate.ends)
    return {path: ends, trust: max((item.ends for item in authorities), default=0)}


def _read_authorities(*paths: str) -> list[Certificate]:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    for path in paths:
        context.load_verify_locations(path)
    return [parse_certificate(found) for found in context.get_ca_certs()]


def parse_certificate(found: Any) -> Certificate:
    """Return a certificate from the answer of SSLSocket.getpeercert()."""
    return Certificate(
        _format_name(found["subject"]),
        frozenset(normalize_host(str(value).strip()) for _kind, value in found.get("subjectAltName", ())),
        ssl.cert_time_to_seconds(found["notBefore"]),
        ssl.cert_time_to_seconds(found["notAfter"]),
        _format_name(found["issuer"]),
        found["serialNumber"],
    )


def read_subject(certificate: str) -> str:
    """Return the subject of an authority's certificate."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(cadata=certificate)
    return _format_name(context.get_ca_certs()[0]["subject"])


def _format_name(name: Any) -> str:
    parts = [f"{PARTS.get(kind, kind)}={value}" for kind, value in chain.from_iterable(name)]
    return ",".join(reversed(parts))


def find_uncovered(covered: Collection[str], names: Iterable[str]) -> list[str]:
    """Return the names that a certificate does not cover. A wildcard stands for the first part of a name (RFC 6125)."""
    return [name for name in names if not {normalize_host(name), _find_wildcard(name)} & set(covered)]


def _find_wildcard(name: str) -> str:
    return f"*.{normalize_host(name).partition('.')[2]}" if ip_of(name) is None else ""


def find_flaw(certificate: Certificate, principal: str, names: Iterable[str], now: float) -> str:
    """Return why a certificate has to be renewed, or an empty string."""
    if certificate.principal != principal:
        return f"its subject is {certificate.principal}, not {principal}"
    missing = find_uncovered(certificate.names, names)
    if missing:
        return f"does not cover {', '.join(missing)}"
    left = certificate.ends - now
    if left < (certificate.ends - certificate.begins) / 3:
        return f"expires in {format_duration(left)}" if left > 0 else "has expired"
    return ""


def find_reload_obstacle(served: Certificate, new: Certificate) -> str:
    """Return why a listener cannot change from one certificate to the other while it runs (KIP-226), or an empty string."""
    if served.principal != new.principal:
        return f"its subject changes from {served.principal} to {new.principal}"
    if served.issuer != new.issuer:
        return f"it is signed by a different authority: {new.issuer}"
    dropped = sorted(served.names - new.names)
    return f"it no longer covers {', '.join(dropped)}" if dropped else ""
