# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read and check the certificate of a single listener, which any CA may have signed, on the control node."""

from __future__ import annotations

import contextlib
import datetime
from collections.abc import Iterator, Mapping
from pathlib import Path

from ..module_utils._host.certificate import find_uncovered
from ._chain import find_extension, format_pem, format_public, is_authority
from ._supplied import (
    FileFault,
    Read,
    UnusableError,
    check_access,
    check_dates,
    find_names,
    load_chain,
    load_key,
    sort_chain,
)

# Ansible itself needs it, so that only ansible-test imports this file without it.
with contextlib.suppress(ImportError):
    from cryptography import x509
    from cryptography.hazmat.primitives import serialization
    from cryptography.x509.oid import ExtendedKeyUsageOID

Files = Mapping[str, str]
"""An entry of list_own_certificates in module_utils/_config/certificate_owners.py."""


def read_listener(files: Files, read: Read) -> str:
    """Return the private key in the only format that Kafka reads (PKCS#8), followed by the sorted chain."""
    options = serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    key = load_key(Path(files["key"]), read).private_bytes(*options).decode()
    return str(key) + "".join(map(format_pem, sort_chain(load_chain(Path(files["certificate"]), read), [])))


def inspect_listener(files: Files, read: Read, now: datetime.datetime) -> list[FileFault]:
    """Return why Kafka or its clients would reject a certificate."""
    path, key = Path(files["certificate"]), Path(files["key"])
    try:
        leaf = sort_chain(load_chain(path, read), [])[0]
        findings = [*check_access(key), *((str(path), why, fix) for why, fix in _check_leaf(leaf, files["name"], now))]
        if format_public(load_key(key, read).public_key()) != format_public(leaf.public_key()):
            findings.append(
                (str(key), "has the private key of another certificate", "Use the key that matches this certificate")
            )
    except UnusableError as problem:
        return [problem.finding]
    except (ValueError, x509.DuplicateExtension) as problem:  # parts are parsed only when they are read
        return [(str(path), f"has a certificate that is not valid: {problem}", "Have it reissued")]
    return findings


def _check_leaf(leaf: x509.Certificate, name: str, now: datetime.datetime) -> Iterator[tuple[str, str]]:
    if is_authority(leaf) and not find_names(leaf):
        yield "contains only CA certificates", "Add the listener's certificate"
        return
    yield from check_dates(leaf, now, "Replace it")
    uses = find_extension(leaf, x509.ExtendedKeyUsage)
    if uses is not None and ExtendedKeyUsageOID.SERVER_AUTH not in uses:
        yield "is not valid for server authentication", "Request one with that extended key usage"
    if find_uncovered(find_names(leaf), [name]):
        yield (
            f"does not cover {name}, which the listener advertises",
            "Request one with that name, or correct the listener's address",
        )
