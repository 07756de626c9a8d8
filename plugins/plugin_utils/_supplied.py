# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Certificates from another authority than the cluster's own, in a folder of the control node.

Kafka starts with nearly every wrong certificate, and then no other node accepts it. All that can be wrong is therefore found here, before
a host is changed. Each finding is (file, why, what to do).
"""

from __future__ import annotations

import contextlib
import datetime
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError

from ..module_utils._base.addresses import ip_of, normalize_host
from ..module_utils._base.units import format_duration
from ..module_utils._files.atomic import replace_file
from ..module_utils._host.certificate import find_uncovered
from ._authority import CERTIFICATE, KEY, NEXT_KEY, is_key_of, read_authority
from ._chain import describe_certificate, find_dates, find_last, format_pem, format_subject, is_root, parse_chain

# Ansible itself needs it, so that only ansible-test imports this file without it.
with contextlib.suppress(ImportError):
    from cryptography import x509
    from cryptography.exceptions import UnsupportedAlgorithm
    from cryptography.hazmat.primitives import serialization
    from cryptography.hazmat.primitives.asymmetric import ec, rsa
    from cryptography.x509.oid import ExtendedKeyUsageOID

Finding = tuple[str, str, str]
Read = Callable[[str], str]
"""Returns the text of a file, decrypted if Ansible Vault encrypted it, or raises ValueError."""

SHORTEST_KEY = 2048
# A certificate that ends sooner would have to be replaced again at once.
SHORTEST_TIME = datetime.timedelta(days=7)
VAULT = "$ANSIBLE_VAULT;"


class UnusableError(AnsibleError):
    """A file that cannot be used at all, with the finding."""

    def __init__(self, path: object, why: str, fix: str) -> None:
        """Keep the finding."""
        super().__init__(f"{path} {why}. {fix}.")
        self.finding = (str(path), why, fix)


def find_files(owner: Mapping[str, Any]) -> tuple[Path, Path]:
    """Return the files with the certificate and with its private key or, in mode csr, its request."""
    folder, name = Path(owner["folder"]), owner["file"]
    if owner["mode"] == "csr":
        return folder / f"{name}.crt", folder / f"{name}.csr"
    both = folder / f"{name}.pem"
    return (both, both) if both.exists() else (folder / f"{name}.crt", folder / f"{name}.key")


def read_public(arguments: Mapping[str, Any], read: Read) -> dict[str, str]:
    """Return the arguments of kafka_certificates that only the control node knows, without any private key."""
    found = {"authority": read_authority(arguments["folder"])}
    if arguments.get("mode", "own") == "own":
        return found
    return {**found, "supplied": read_chain({**arguments, "file": arguments["owner"]}, read)}


def read_chain(owner: Mapping[str, Any], read: Read) -> str:
    """Return the certificate and the intermediate ones without anything between them; empty if there is none yet."""
    path = find_files(owner)[0]
    return "".join(map(format_pem, _load_chain(path, read))) if path.exists() else ""


def read_key(owner: Mapping[str, Any], read: Read) -> str:
    """Return the private key in the only format that Kafka reads (PKCS#8)."""
    options = serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    return str(_load_key(find_files(owner)[1], read).private_bytes(*options).decode())


def store_request(owner: Mapping[str, Any], request: str) -> None:
    """Write a request, unless an equal one is there, which a person may have sent off already. A certificate for another one is renamed."""
    certificate, path = find_files(owner)
    if path.exists() and _describe_request(path.read_text(encoding="utf-8")) == _describe_request(request):
        return
    path.parent.mkdir(parents=True, exist_ok=True)
    if certificate.exists():
        certificate.rename(f"{certificate}.old")
    replace_file(str(path), request)


def _describe_request(text: str) -> tuple[str, str, Any]:
    """Return key, subject and extensions; the signature is another one each time."""
    request = x509.load_pem_x509_csr(text.encode())
    return _format_public(request.public_key()), format_subject(request.subject), list(request.extensions)


def inspect_certificate(owner: Mapping[str, Any], read: Read, now: datetime.datetime) -> dict[str, Any]:
    """Return the `findings` about the files of an owner, and what its next certificate has.

    That is its `subject`, its public `key`, which no other may have, and the id of the `root` that it belongs to; each is empty if there is
    none yet. `authorities` are the certificates in ca.crt.
    """
    found: dict[str, Any] = {"findings": [], "key": "", "subject": "", "root": "", "authorities": []}
    try:
        if owner["mode"] == "own":
            return {**found, **_inspect_authority(Path(owner["folder"]), read, now)}
        trusted = _load_chain(Path(owner["folder"], CERTIFICATE), read)
        found["authorities"] = [describe_certificate(item) for item in trusted]
        path, beside = find_files(owner)
        if path.exists() or owner["mode"] != "csr":
            chain = _load_chain(path, read)
            root = describe_certificate(find_last(chain[0], [*chain[1:], *trusted]))["id"]
            found |= {"key": _format_public(chain[0].public_key()), "subject": format_subject(chain[0].subject)}
            found |= {"root": root}
            found["findings"] = [
                *_check_key(owner, beside, found["key"], read),
                *((str(path), why, fix) for why, fix in _check_certificate(owner, chain, trusted, now)),
            ]
    except UnusableError as problem:
        found["findings"] = [problem.finding]
    return found


def _inspect_authority(folder: Path, read: Read, now: datetime.datetime) -> dict[str, Any]:
    """Return the same for a certificate that the cluster's own authority will issue. One that `waits` is trusted, and does not sign yet."""
    path = folder / CERTIFICATE
    chain = _load_chain(path, read) if path.exists() else []
    root = describe_certificate(find_last(chain[0], chain))["id"] if chain else ""
    next_key = _read(folder / NEXT_KEY, read) if (folder / NEXT_KEY).exists() else ""
    authorities = [
        {**describe_certificate(item), "waits": bool(next_key) and is_key_of(next_key, format_pem(item))}
        for item in chain
    ]
    findings = [finding for name in (KEY, NEXT_KEY) for finding in check_access(folder / name)]
    signers = [chain[0], find_last(chain[0], chain)] if chain else []
    findings += [(str(path), why, fix) for why, fix in _check_signers(signers, now)]
    return {"findings": findings, "root": root, "authorities": authorities}


def check_access(path: Path) -> Iterator[Finding]:
    """Yield that other users of the control node can read a private key."""
    if path.exists() and path.stat().st_mode & 0o077 and not path.read_text(errors="replace").startswith(VAULT):
        yield str(path), "other users of this machine can read this private key", f"Run `chmod 600 {path}`"


def _read(path: Path, read: Read) -> str:
    try:
        return read(str(path))
    except ValueError as problem:
        fix = "Use the PEM format, which is text, and give the password of Ansible Vault if it is encrypted"
        raise UnusableError(path, f"cannot be read: {problem}", fix) from problem


def _load_chain(path: Path, read: Read) -> list[x509.Certificate]:
    if not path.exists():
        what = "the certificates that nodes trust" if path.name == CERTIFICATE else "the certificate of this host"
        raise UnusableError(path, "is missing", f"Put {what} there")
    text = _read(path, read)
    try:
        chain = parse_chain(text)
    except ValueError as problem:
        raise UnusableError(path, f"is not a certificate in PEM format: {problem}", "Export it again") from problem
    if not chain:
        raise UnusableError(path, "has no certificate in PEM format", "Export it again, in text format")
    return chain


def _load_key(path: Path, read: Read) -> Any:
    if not path.exists():
        raise UnusableError(path, "is missing", "Put the private key there, or both into one .pem file")
    decrypt = f"Decrypt it with `openssl pkey -in {path.name} -out new.key`, and encrypt the result with Ansible Vault"
    text = _read(path, read).encode()
    try:
        return serialization.load_pem_private_key(text, None)
    except TypeError as problem:
        raise UnusableError(path, "has a private key with a pass phrase", decrypt) from problem
    except (ValueError, UnsupportedAlgorithm) as problem:
        raise UnusableError(path, "has no readable private key in PEM format", "Export it again") from problem


def _format_public(key: Any) -> str:
    options = serialization.Encoding.PEM, serialization.PublicFormat.SubjectPublicKeyInfo
    return str(key.public_bytes(*options).decode())


def _check_key(owner: Mapping[str, Any], path: Path, public: str, read: Read) -> Iterator[Finding]:
    """Yield whether the certificate belongs to the private key, or in mode csr to the request."""
    if owner["mode"] == "csr":
        if path.exists() and public != _format_public(x509.load_pem_x509_csr(_read(path, read).encode()).public_key()):
            yield str(find_files(owner)[0]), f"is not for the request in {path.name}", "Sign that request again"
        return
    yield from check_access(path)
    if _format_public(_load_key(path, read).public_key()) != public:
        yield str(path), "has the private key of another certificate", "Use the key with which this one was requested"


def _check_certificate(
    owner: Mapping[str, Any], chain: list[x509.Certificate], trusted: list[x509.Certificate], now: datetime.datetime
) -> Iterator[tuple[str, str]]:
    """Yield why other nodes would not accept a certificate, and what to do."""
    leaf, again = chain[0], "Delete it, run again, and sign the new request" if owner["mode"] == "csr" else "Replace it"
    if _is_authority(leaf):
        yield "begins with the certificate of an authority", "Put that of the host first, then the intermediate ones"
        return
    key = leaf.public_key()
    if not isinstance(key, (rsa.RSAPublicKey, ec.EllipticCurvePublicKey)):
        yield "has a kind of key that Kafka cannot load", "Use an elliptic curve (P-256) or RSA"
    elif isinstance(key, rsa.RSAPublicKey) and key.key_size < SHORTEST_KEY:
        yield f"has an RSA key of only {key.key_size} bits", f"Use {SHORTEST_KEY} or more"
    yield from _check_dates(leaf, now, again)
    yield from _check_issuers(chain, trusted)
    yield from _check_signers([*chain[1:], *{find_last(leaf, [*chain[1:], *trusted])} - {leaf}], now)
    missing = find_uncovered(_find_names(leaf), owner["names"])
    if missing:
        wanted = ", ".join(f"{'DNS' if ip_of(name) is None else 'IP'}:{name}" for name in missing)
        fix = again if owner["mode"] == "csr" else "Request a new one"
        yield f"does not cover {', '.join(missing)}", f"{fix}, with the subject alternative name {wanted}"
    if not _is_for_both_ends(leaf):
        yield "is only for servers or only for clients", "Issue it for both (serverAuth and clientAuth)"
    principal = format_subject(leaf.subject)
    if principal not in owner["principals"]:
        yield f"has the subject {principal}, which Kafka would not accept", _name_variable(owner, principal)


def _name_variable(owner: Mapping[str, Any], principal: str) -> str:
    if owner["file"] == "kafka_exporter":
        return f'Set kafka_monitor_principal: "{principal}", or issue it for {owner["principals"][0]}'
    return f'Add "{principal}" to kafka_super_users, or issue it for {owner["principals"][0]}'


def _check_dates(leaf: x509.Certificate, now: datetime.datetime, again: str) -> Iterator[tuple[str, str]]:
    begins, ends = find_dates(leaf)
    if ends <= now:
        yield f"expired on {ends:%Y-%m-%d}", again
    elif ends - now < SHORTEST_TIME:
        yield f"expires in {format_duration((ends - now).total_seconds())}", again
    if begins > now:
        yield f"is not valid before {begins:%Y-%m-%d %H:%M} UTC", "Wait until then, or correct the clock"


def _check_signers(signers: list[x509.Certificate], now: datetime.datetime) -> Iterator[tuple[str, str]]:
    """Yield which of the authorities above a certificate have expired."""
    for signer in dict.fromkeys(signers):
        ends = find_dates(signer)[1]
        if ends <= now:
            why = f"the authority {format_subject(signer.subject)} expired on {ends:%Y-%m-%d}"
            yield why, 'Follow "An authority that has expired" in docs/security.md'


def _check_issuers(chain: list[x509.Certificate], trusted: list[x509.Certificate]) -> Iterator[tuple[str, str]]:
    """Yield which certificate is missing between that of the host and one that nodes trust."""
    last = find_last(chain[0], [*chain[1:], *trusted])
    if not is_root(last):
        name = format_subject(last.issuer)
        fix = f"Append the certificate of {name} to this file, or to {CERTIFICATE} if it is a root"
        yield f"was signed by {name}, whose certificate is neither in this file nor in {CERTIFICATE}", fix
    elif last not in trusted:
        why = f"belongs to the root {format_subject(last.subject)}, which nodes do not trust"
        yield why, f"Add its certificate to {CERTIFICATE}"


def _is_authority(certificate: x509.Certificate) -> bool:
    try:
        return bool(certificate.extensions.get_extension_for_class(x509.BasicConstraints).value.ca)
    except x509.ExtensionNotFound:
        return False


def _is_for_both_ends(certificate: x509.Certificate) -> bool:
    try:
        purposes = set(certificate.extensions.get_extension_for_class(x509.ExtendedKeyUsage).value)
    except x509.ExtensionNotFound:
        return True
    return {ExtendedKeyUsageOID.SERVER_AUTH, ExtendedKeyUsageOID.CLIENT_AUTH} <= purposes


def _find_names(certificate: x509.Certificate) -> list[str]:
    """Return the names and addresses that a certificate covers. Peers look for an IP address only among those."""
    try:
        names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except x509.ExtensionNotFound:
        return []
    domains = [name for name in names.get_values_for_type(x509.DNSName) if ip_of(name) is None]
    return [normalize_host(str(name)) for name in (*domains, *names.get_values_for_type(x509.IPAddress))]
