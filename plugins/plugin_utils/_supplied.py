# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read and check certificates from an external CA, which are kept in a folder on the control node.

Kafka starts with almost any faulty certificate, and then no other node accepts it. All faults are therefore detected here, before
a host is changed. Each finding is (file, why, what to do).
"""

from __future__ import annotations

import contextlib
import datetime
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypedDict

from ansible.errors import AnsibleError

from ..module_utils._base.addresses import ip_of, normalize_host
from ..module_utils._base.units import format_duration
from ..module_utils._files.atomic import replace_file
from ..module_utils._host.certificate import find_uncovered
from ..module_utils._results.host_report import CertificateFacts, CertificateQuestion, SuppliedCertificate
from ._authority import CERTIFICATE, KEY, NEXT_KEY, is_encrypted, is_key_of, read_authority
from ._chain import (
    describe_certificate,
    find_dates,
    find_extension,
    find_path,
    format_pem,
    format_public,
    format_subject,
    is_authority,
    is_root,
    parse_chain,
)
from ._chain_faults import check_issuers, check_leaf
from ._pem import VAULT, read_pem

if TYPE_CHECKING:
    from ..module_utils._steps.certificates import CertificatesOptions

# Ansible itself needs it, so that only ansible-test imports this file without it.
with contextlib.suppress(ImportError):
    from cryptography import x509
    from cryptography.exceptions import UnsupportedAlgorithm
    from cryptography.hazmat.primitives import serialization

FileFault = tuple[str, str, str]
Read = Callable[[str], str]
"""Returns the text of a file, decrypted if Ansible Vault encrypted it, or raises ValueError."""

# A certificate that expires sooner would have to be replaced again at once.
SHORTEST_TIME = datetime.timedelta(days=7)
# What to do with a file that has the right name but the wrong extension.
PKCS12 = "Convert it: `(umask 077; openssl pkcs12 -nodes -in {name}{end} -out {name}.pem)`"
OTHER_FORMATS = {
    ".p12": PKCS12,
    ".pfx": PKCS12,
    ".jks": "Run `keytool -importkeystore -srckeystore {name}.jks -destkeystore {name}.p12`, and run again",
    **dict.fromkeys((".cer", ".cert", ".der", ".p7b", ".pem"), "Rename {name}{end} to {name}.crt"),
}


class UnusableError(AnsibleError):
    """A file that cannot be used at all, with the finding."""

    def __init__(self, path: object, why: str, fix: str) -> None:
        """Keep the finding."""
        super().__init__(f"{path} {why}. {fix}.")
        self.finding = (str(path), why, fix)


class OwnerFiles(TypedDict):
    """Where the files of a certificate's owner are on the control node; `file` has no extension."""

    folder: str
    file: str
    mode: str


def find_files(owner: OwnerFiles) -> tuple[Path, Path]:
    """Return the files with the certificate and with its private key or, in mode csr, its request."""
    folder, name = Path(owner["folder"]), owner["file"]
    if owner["mode"] == "csr":
        return folder / f"{name}.crt", folder / f"{name}.csr"
    both, key = folder / f"{name}.pem", folder / f"{name}.key"
    if not both.exists():
        return folder / f"{name}.crt", key
    text = _read(both, read_pem)
    return both, key if key.exists() and "PRIVATE KEY" not in text and not text.startswith(VAULT) else both


def locate_owner(arguments: CertificatesOptions) -> OwnerFiles:
    """Return where the supplied files for a call of kafka_certificates are."""
    return {"folder": arguments["folder"], "file": arguments["owner"], "mode": arguments["mode"]}


def read_public(arguments: CertificatesOptions, read: Read) -> CertificatesOptions:
    """Return the arguments of kafka_certificates that only the control node knows, without any private key."""
    public: CertificatesOptions = {"authority": read_authority(arguments["folder"])}
    if arguments.get("mode", "own") == "own":
        return public
    return {**public, "supplied": read_chain(locate_owner(arguments), read)}


def read_chain(owner: OwnerFiles, read: Read) -> str:
    """Return the certificate and its issuers, in the order that Java requires, without unrelated ones; empty if there is none yet."""
    path = find_files(owner)[0]
    if not path.exists():
        return ""
    given = load_chain(path, read)
    chain = sort_chain(given, parse_chain(read_authority(owner["folder"])))
    while chain[-1] not in given:
        chain.pop()
    return "".join(map(format_pem, chain))


def sort_chain(given: list[x509.Certificate], trusted: list[x509.Certificate]) -> list[x509.Certificate]:
    """Return the chain from the host's certificate, which has signed none of the others, to its root."""
    issuers = {item.issuer for item in given if not is_root(item)}
    leaf = min(given, key=lambda item: (is_authority(item), item.subject in issuers))
    return find_path(leaf, given, trusted)


def read_key(owner: OwnerFiles, read: Read) -> str:
    """Return the private key in the only format that Kafka reads (PKCS#8)."""
    options = serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    return str(load_key(find_files(owner)[1], read).private_bytes(*options).decode())


def store_request(owner: OwnerFiles, request: str) -> None:
    """Write a request, and rename the certificate of an older one. Keep an identical request, which may already have been submitted."""
    certificate, path = find_files(owner)
    if path.exists() and _describe_request(path.read_text(encoding="utf-8")) == _describe_request(request):
        return
    path.parent.mkdir(parents=True, exist_ok=True)
    if certificate.exists():
        certificate.rename(f"{certificate}.old")
    replace_file(str(path), request)


def _describe_request(text: str) -> tuple[str, str, Any]:
    """Return key, subject and extensions; the signature differs each time."""
    request = x509.load_pem_x509_csr(text.encode())
    return format_public(request.public_key()), format_subject(request.subject), list(request.extensions)


def inspect_certificate(owner: CertificateQuestion, read: Read, now: datetime.datetime) -> SuppliedCertificate:
    """Return the `findings` about the files of an owner, and what its next certificate has.

    That is its `subject`, its public `key`, which must be unique, and the id of the `root` that it chains to; each is empty if there is
    none yet. `authorities` are the certificates in ca.crt.
    """
    supplied: SuppliedCertificate = {"findings": [], "key": "", "subject": "", "root": "", "authorities": []}
    try:
        if owner["mode"] == "own":
            return _inspect_authority(Path(owner["folder"]), owner.get("names", ()), read, now)
        trusted = _load_trusted(Path(owner["folder"]))
        supplied["authorities"] = [describe_certificate(item) for item in trusted]
        path, beside = find_files(owner)
        if path.exists() or owner["mode"] != "csr":
            chain = sort_chain(load_chain(path, read), trusted)
            root = describe_certificate(chain[-1])["id"]
            supplied |= {"key": format_public(chain[0].public_key()), "subject": format_subject(chain[0].subject)}
            supplied |= {"root": root}
            supplied["findings"] = [
                *_check_key(owner, beside, supplied["key"], read),
                *_check_ignored(path, chain[0], read),
                *((str(path), why, fix) for why, fix in _check_certificate(owner, chain, trusted, now)),
            ]
    except UnusableError as problem:
        supplied["findings"] = [problem.finding]
    except (
        ValueError,
        UnsupportedAlgorithm,
        x509.DuplicateExtension,
    ) as problem:  # parts are parsed only when they are read
        supplied["findings"] = [
            (owner["folder"], f"has a certificate that is not valid: {problem}", "Have it reissued")
        ]
    return supplied


def _inspect_authority(folder: Path, names: Iterable[str], read: Read, now: datetime.datetime) -> SuppliedCertificate:
    """Inspect the cluster's own CA, as inspect_certificate does. An authority with `waits` is trusted, but does not sign yet."""
    path = folder / CERTIFICATE
    chain = _load_trusted(folder) if path.exists() else []
    signers = find_path(chain[0], (), chain) if chain else []
    root = describe_certificate(signers[-1])["id"] if chain else ""
    next_key = _read(folder / NEXT_KEY, read) if (folder / NEXT_KEY).exists() else ""
    authorities: list[CertificateFacts] = [
        {**describe_certificate(item), "waits": bool(next_key) and is_key_of(next_key, format_pem(item))}
        for item in chain
    ]
    findings = [*check_access(folder / KEY), *check_access(folder / NEXT_KEY)]
    faults = [*_check_signers(signers, now), *check_issuers(signers, names)]
    if chain:
        faults += [
            *_check_root(signers[-1], chain),
            *_check_signing_key(folder, chain[0], authorities[0]["waits"], read),
        ]
    findings += [(str(path), why, fix) for why, fix in faults]
    return {"findings": findings, "key": "", "subject": "", "root": root, "authorities": authorities}


def _check_signing_key(folder: Path, signer: x509.Certificate, is_next: bool, read: Read) -> Iterator[tuple[str, str]]:
    """Report if the key of the cluster's own CA does not match the first certificate. A run that signs nothing needs no key."""
    try:
        read(str(folder / KEY))
    except (OSError, ValueError):
        return
    if not is_next and format_public(load_key(folder / KEY, read).public_key()) != format_public(signer.public_key()):
        yield (
            f"begins with {format_subject(signer.subject)}, which does not match {KEY}",
            f"Put the certificate that matches {KEY} first",
        )


def _check_ignored(path: Path, leaf: x509.Certificate, read: Read) -> Iterator[FileFault]:
    """Report a newer .crt file that is ignored because the .pem file takes precedence."""
    other = path.with_suffix(".crt")
    if other != path and other.exists() and find_dates(sort_chain(load_chain(other, read), [])[0]) > find_dates(leaf):
        yield str(other), f"is newer than {path.name}, but is ignored in favour of that file", "Remove one of them"


def check_access(path: Path) -> Iterator[FileFault]:
    """Report a private key that other users of the control node can read."""
    if path.exists() and path.stat().st_mode & 0o077 and not is_encrypted(path):
        yield str(path), "other users of this machine can read this private key", f"Run `chmod 600 {path}`"


def _read(path: Path, read: Read) -> str:
    try:
        return read(str(path))
    except ValueError as problem:
        fix = (
            "Provide the vault password if the file is encrypted with Ansible Vault, or use the PEM format; for PKCS#12: "
            f"`openssl pkcs12 -nodes -in {path.name}`"
        )
        raise UnusableError(path, f"cannot be read: {problem}", fix) from problem


def _load_trusted(folder: Path) -> list[x509.Certificate]:
    path = folder / CERTIFICATE
    if path.exists() and _read(path, read_pem).startswith(VAULT):
        raise UnusableError(
            path, "is encrypted, but it is a public certificate that clients need", "Run `ansible-vault decrypt` on it"
        )
    return list(dict.fromkeys(load_chain(path, read_pem)))


def load_chain(path: Path, read: Read) -> list[x509.Certificate]:
    """Return the certificates in a file; raise UnusableError if it has none."""
    if not path.exists():
        what = "the certificates that nodes trust" if path.name == CERTIFICATE else "the certificate of this host"
        fixes = (
            fix.format(name=path.stem, end=end) for end, fix in OTHER_FORMATS.items() if path.with_suffix(end).exists()
        )
        raise UnusableError(path, "is missing", next(fixes, f"Put {what} there"))
    text = _read(path, read)
    try:
        chain = parse_chain(text)
    except (ValueError, x509.InvalidVersion) as problem:
        raise UnusableError(path, f"is not a certificate in PEM format: {problem}", "Export it again") from problem
    if not chain:
        raise UnusableError(path, "has no certificate in PEM format", "Export it again, in text format")
    return chain


def load_key(path: Path, read: Read) -> Any:
    """Return the private key in a file; raise UnusableError if it has none."""
    if not path.exists():
        raise UnusableError(
            path, "is missing", "Put the private key there, or use one .pem file for key and certificate"
        )
    decrypt = f"Decrypt it with `openssl pkey -in {path.name} -out new.key`, and encrypt the result with Ansible Vault"
    text = _read(path, read).encode()
    try:
        return serialization.load_pem_private_key(text, None)
    except TypeError as problem:
        raise UnusableError(path, "has a private key with a pass phrase", decrypt) from problem
    except (ValueError, UnsupportedAlgorithm) as problem:
        raise UnusableError(path, "has no readable private key in PEM format", "Export it again") from problem


def _check_key(owner: OwnerFiles, path: Path, public: str, read: Read) -> Iterator[FileFault]:
    """Report a certificate that does not match the private key or, in mode csr, the request."""
    if owner["mode"] == "csr":
        if path.exists() and public != format_public(x509.load_pem_x509_csr(_read(path, read).encode()).public_key()):
            yield str(find_files(owner)[0]), f"does not match the request in {path.name}", "Sign that request again"
        return
    yield from check_access(path)
    if format_public(load_key(path, read).public_key()) != public:
        yield (str(path), "has the private key of another certificate", "Use the key that matches this certificate")


def _check_certificate(
    owner: CertificateQuestion, chain: list[x509.Certificate], trusted: list[x509.Certificate], now: datetime.datetime
) -> Iterator[tuple[str, str]]:
    """Yield why other nodes would not accept a certificate, and what to do."""
    leaf, again = chain[0], "Delete it, run again, and sign the new request" if owner["mode"] == "csr" else "Replace it"
    if is_authority(leaf):
        yield "contains only CA certificates", "Add the host's certificate"
        return
    yield from check_leaf(leaf)
    yield from check_dates(leaf, now, again)
    yield from _check_root(chain[-1], trusted)
    yield from _check_signers(chain[1:], now)
    yield from check_issuers(chain[1:], find_names(leaf))
    # A root that expires soon is not reported, because replacing it requires runs with the current certificates.
    for issuer in (item for item in chain[1:] if not is_root(item) and now < find_dates(item)[1]):
        faults = check_dates(issuer, now, "Request a certificate from the CA that replaces it")
        yield from ((f"its CA {format_subject(issuer.subject)} {why}", fix) for why, fix in faults)
    missing = find_uncovered(find_names(leaf), owner["names"])
    if missing:
        wanted = ", ".join(f"{'DNS' if ip_of(name) is None else 'IP'}:{name}" for name in missing)
        fix = again if owner["mode"] == "csr" else "Request a new one"
        yield f"does not cover {', '.join(missing)}", f"{fix}, with the subject alternative name {wanted}"
    principal = format_subject(leaf.subject)
    if principal not in owner["principals"]:
        yield f"has the subject {principal}, which Kafka would not accept", _name_variable(owner, principal)


def _name_variable(owner: CertificateQuestion, principal: str) -> str:
    if owner["file"] == "kafka_exporter":
        return f'Set kafka_monitor_principal: "{principal}", or issue it for {owner["principals"][0]}'
    return f'Add "{principal}" to kafka_super_users, or issue it for {owner["principals"][0]}'


def check_dates(leaf: x509.Certificate, now: datetime.datetime, again: str) -> Iterator[tuple[str, str]]:
    """Yield why a certificate is not valid now, or not for long; `again` is the advice for renewing it."""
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
            yield why, 'Follow "An authority that has expired" in docs/certificates.md'


def _check_root(last: x509.Certificate, trusted: list[x509.Certificate]) -> Iterator[tuple[str, str]]:
    """Yield which certificate is missing between the last one of a chain and one that nodes trust."""
    if not is_root(last):
        name = format_subject(last.issuer)
        fix = f"Append the certificate of {name} to this file, or to {CERTIFICATE} if it is a root"
        yield f"was signed by {name}, whose certificate is neither in this file nor in {CERTIFICATE}", fix
    elif last not in trusted:
        why = f"chains to the root {format_subject(last.subject)}, which nodes do not trust"
        yield why, f"Add that root certificate to {CERTIFICATE}"


def find_names(certificate: x509.Certificate) -> list[str]:
    """Return the names and addresses that a certificate covers. Peers match an IP address only against the IP entries."""
    names = find_extension(certificate, x509.SubjectAlternativeName)
    if names is None:
        return []
    domains = [name for name in names.get_values_for_type(x509.DNSName) if ip_of(name) is None]
    return [normalize_host(str(name)) for name in (*domains, *names.get_values_for_type(x509.IPAddress))]
