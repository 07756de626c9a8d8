# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster's own certificate authority, on the control node. ansible-core requires `cryptography`, so it is always there."""

from __future__ import annotations

import contextlib
import datetime
import ipaddress
import shutil
import tempfile
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleActionFail

from ..module_utils._base.identity import list_certificates
from ..module_utils._files.atomic import rename_durably, replace_file
from ..module_utils._files.lasting_folder import find_obstacle
from ._chain import find_extension, find_path, format_pem, format_public, is_root, parse_chain
from ._pem import VAULT, read_pem

# Ansible itself needs it, so that only ansible-test imports this file without it.
with contextlib.suppress(ImportError):
    from cryptography import x509
    from cryptography.hazmat.primitives import hashes, serialization
    from cryptography.hazmat.primitives.asymmetric import ec
    from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

CERTIFICATE, KEY = "ca.crt", "ca.key"
# The key of a new authority that hosts already trust, but that does not sign certificates yet.
NEXT_KEY = "next.key"
# The authority lives ten times as long as the certificates that it signs.
LIFETIMES = 10
# Clocks of other hosts may be behind, and would not accept a certificate that is not yet valid by their clock.
CLOCK_TOLERANCE = datetime.timedelta(hours=1)
NO_USES = {
    "content_commitment": False,
    "key_encipherment": False,
    "data_encipherment": False,
    "key_agreement": False,
    "encipher_only": False,
    "decipher_only": False,
}


def read_authority(folder: str) -> str:
    """Return the certificates in ca.crt, each once, and nothing else that it contains; empty without the file. Raise ValueError."""
    path = Path(folder, CERTIFICATE)
    if not folder or not path.exists():
        return ""
    text = read_pem(str(path))
    if text.startswith(VAULT):
        raise ValueError("it is encrypted with Ansible Vault, but it is a public certificate that clients need")
    return "".join(dict.fromkeys(map(format_pem, parse_chain(text))))


def is_encrypted(path: Path) -> bool:
    """Return whether a file exists and is encrypted with Ansible Vault."""
    return path.exists() and path.read_bytes().startswith(VAULT.encode())


def require_lasting(folder: str, variables: Mapping[str, Any] | None) -> None:
    """Fail before a key is written into a folder that will vanish, or cannot be written."""
    obstacle = find_obstacle(folder, variables or {})
    if obstacle:
        raise AnsibleActionFail(f"{folder} {obstacle.why}. {obstacle.fix}.")


def create_authority(folder: str, cluster: str, days: int) -> bool:
    """Create the authority of a cluster, with a key that only its owner can read; return false if another process was faster."""
    key, certificate = _make_authority(cluster, days)
    parent = Path(folder).parent
    parent.mkdir(parents=True, exist_ok=True)
    # Renaming the folder makes both files appear at once, under their final names.
    work = Path(tempfile.mkdtemp(dir=parent, prefix=f".{Path(folder).name}."))
    try:
        replace_file(str(work / KEY), key, 0o600)
        replace_file(str(work / CERTIFICATE), certificate)
        rename_durably(str(work), folder)
    except OSError:
        if not read_authority(folder):
            raise
        return False
    finally:
        shutil.rmtree(work, ignore_errors=True)
    return True


def _make_authority(cluster: str, days: int) -> tuple[bytes, bytes]:
    """Return the private key and the certificate of a new authority. Its name is unique among the cluster's authorities."""
    key = ec.generate_private_key(ec.SECP256R1())
    now = datetime.datetime.now(datetime.timezone.utc)
    name = _format_subject(cluster, f"kafka-ca {now.isoformat(timespec='seconds')}")
    builder = _begin_certificate(name, name, key.public_key(), days * LIFETIMES)
    builder = builder.add_extension(x509.BasicConstraints(ca=True, path_length=0), critical=True)
    uses = x509.KeyUsage(digital_signature=False, key_cert_sign=True, crl_sign=True, **NO_USES)
    certificate = builder.add_extension(uses, critical=True).sign(key, hashes.SHA256())
    return _format_key(key), certificate.public_bytes(serialization.Encoding.PEM)


def add_authority(folder: str, cluster: str, days: int) -> None:
    """Add a new authority for hosts to trust. The current authority still signs certificates."""
    key, certificate = _make_authority(cluster, days)
    replace_file(str(Path(folder, NEXT_KEY)), key, 0o600)
    replace_file(str(Path(folder, CERTIFICATE)), "\n".join([*_read_all(folder), certificate.decode()]))


def use_newest_authority(folder: str) -> None:
    """Switch signing to the newest authority, which all hosts trust. The previous authority's key is no longer needed."""
    *others, newest = _read_all(folder)
    replace_file(str(Path(folder, CERTIFICATE)), "\n".join([newest, *others, ""]))
    rename_durably(str(Path(folder, NEXT_KEY)), str(Path(folder, KEY)))


def drop_previous_authorities(folder: str, read: Callable[[str], str]) -> None:
    """Let hosts trust only the authority that signs. `read` returns the decrypted text of a file."""
    signer, path = _read_all(folder)[0], Path(folder, NEXT_KEY)
    if path.exists() and is_key_of(read(str(path)), signer):  # the previous step was interrupted at its end
        rename_durably(str(path), str(Path(folder, KEY)))
    replace_file(str(Path(folder, CERTIFICATE)), f"{signer}\n")


def is_key_of(key: str, certificate: str) -> bool:
    """Return whether a private key belongs to a certificate."""
    public: Any = serialization.load_pem_private_key(key.encode(), None).public_key()
    return format_public(public) == format_public(parse_chain(certificate)[0].public_key())


def _read_all(folder: str) -> list[str]:
    return list_certificates(read_authority(folder))


def sign_request(
    authority: str, keys: Iterable[str], request: str, subject: tuple[str, str], names: Iterable[str], days: int
) -> str:
    """Return a certificate for the public key in a request; `subject` is the cluster and the name of the owner.

    The first certificate of the authority signs. If it is not a root itself, it is added, for clients that trust only the root.
    """
    signer, *others = parse_chain(authority)
    found = (serialization.load_pem_private_key(key.encode(), None) for key in keys if is_key_of(key, authority))
    secret: Any = next(found, None)
    if secret is None:
        raise ValueError("the key of the certificate authority does not match its certificate")
    public = x509.load_pem_x509_csr(request.encode()).public_key()
    builder = _begin_certificate(_format_subject(*subject), signer.subject, public, days)
    uses = x509.KeyUsage(digital_signature=True, key_cert_sign=False, crl_sign=False, **NO_USES)
    # Nodes are servers for some connections and clients for others.
    purposes = x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH, ExtendedKeyUsageOID.CLIENT_AUTH])
    # A company's CA may identify its key in any way, and clients do not find an issuer whose identifier differs.
    identifier = find_extension(signer, x509.SubjectKeyIdentifier)
    identifier = identifier or x509.SubjectKeyIdentifier.from_public_key(secret.public_key())
    issuer = x509.AuthorityKeyIdentifier.from_issuer_subject_key_identifier(identifier)
    for extension, critical in (
        (x509.BasicConstraints(ca=False, path_length=None), True),
        (uses, True),
        (purposes, False),
        (issuer, False),
        (x509.SubjectAlternativeName([_general_name(name) for name in names]), False),
    ):
        builder = builder.add_extension(extension, critical)
    chain = [certificate for certificate in find_path(signer, (), [signer, *others]) if not is_root(certificate)]
    return "".join(
        certificate.public_bytes(serialization.Encoding.PEM).decode()
        for certificate in (builder.sign(secret, hashes.SHA256()), *chain)
    )


def _begin_certificate(subject: x509.Name, issuer: x509.Name, public: Any, days: int) -> x509.CertificateBuilder:
    begins = datetime.datetime.now(datetime.timezone.utc) - CLOCK_TOLERANCE
    return (
        x509.CertificateBuilder()
        .subject_name(subject)
        .issuer_name(issuer)
        .public_key(public)
        .serial_number(x509.random_serial_number())
        .not_valid_before(begins)
        .not_valid_after(begins + datetime.timedelta(days=days))
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(public), critical=False)
    )


def _format_subject(cluster: str, name: str) -> x509.Name:
    return x509.Name(
        [x509.NameAttribute(NameOID.ORGANIZATION_NAME, cluster), x509.NameAttribute(NameOID.COMMON_NAME, name)]
    )


def _general_name(name: str) -> x509.GeneralName:
    try:
        return x509.IPAddress(ipaddress.ip_address(name))
    except ValueError:
        return x509.DNSName(name)


def _format_key(key: ec.EllipticCurvePrivateKey) -> bytes:
    plain = serialization.NoEncryption()
    return key.private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, plain)
