# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read certificates and keys in the forms that CAs and Windows deliver them in, and return them as PEM text."""

from __future__ import annotations

import codecs
import contextlib
import re

from ..module_utils._base.units import format_size

# Ansible itself needs it, so that only ansible-test imports this file without it.
with contextlib.suppress(ImportError):
    from cryptography import x509
    from cryptography.exceptions import UnsupportedAlgorithm
    from cryptography.hazmat.primitives import serialization
    from cryptography.hazmat.primitives.serialization import pkcs7

# Five times the size of a bundle of all public root certificates.
LARGEST_FILE = 1 << 20
VAULT = "$ANSIBLE_VAULT;"
DER_SEQUENCE, JAVA_KEY_STORE = b"\x30", b"\xfe\xed\xfe\xed"
_PKCS7 = re.compile("-----BEGIN PKCS7-----.+?-----END PKCS7-----", re.DOTALL)


def read_pem(path: str) -> str:
    """Return a file as PEM text, or unchanged if Ansible Vault encrypted it; raise ValueError with the reason."""
    try:
        with open(path, "rb") as stream:
            data = stream.read(LARGEST_FILE + 1)
    except OSError as problem:
        raise ValueError(problem.strerror) from problem
    if len(data) > LARGEST_FILE:
        raise ValueError(f"it is larger than {format_size(LARGEST_FILE)}")
    return convert_to_pem(data)


def convert_to_pem(data: bytes) -> str:
    """Return PEM in UTF-8 or UTF-16, DER or PKCS#7 as PEM text; raise ValueError for other binary data."""
    if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        text = data.decode("utf-16", "replace")
    elif b"-\0-\0" in data:
        text = data.decode("utf-16-be" if data.startswith(b"\0") else "utf-16-le", "replace")
    elif b"-----BEGIN" not in data and data.startswith((DER_SEQUENCE, JAVA_KEY_STORE)):
        return _convert_der(data)
    else:
        text = data.decode("utf-8-sig", "replace")
    return _PKCS7.sub(lambda found: _format_all(pkcs7.load_pem_pkcs7_certificates(found.group().encode())), text)


def _convert_der(data: bytes) -> str:
    with contextlib.suppress(ValueError):
        return _format_all([x509.load_der_x509_certificate(data)])
    with contextlib.suppress(ValueError, UnsupportedAlgorithm):
        return _format_all(pkcs7.load_der_pkcs7_certificates(data))
    with contextlib.suppress(ValueError, TypeError, UnsupportedAlgorithm):
        options = serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
        return str(serialization.load_der_private_key(data, None).private_bytes(*options).decode())
    raise ValueError("it is a binary file that is neither a certificate nor an unencrypted key")


def _format_all(certificates: list[x509.Certificate]) -> str:
    return "".join(item.public_bytes(serialization.Encoding.PEM).decode() for item in certificates)
