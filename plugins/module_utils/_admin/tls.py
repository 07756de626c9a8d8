# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Connect to secured nodes with this host's certificate, and explain why that fails."""

from __future__ import annotations

import os
import re
import ssl
from functools import cache

from .._base.identity import ADMIN_FILE, NODE_FILE, TRUST_FILE

# Why a secured connection ends, in the words of Python's ssl module (OpenSSL's reason codes) and of kafka-python.
REASONS = (
    (r"CERTIFICATE_VERIFY_FAILED.*?: (.+?)(?: \(_ssl|\)?$)", "its certificate is not valid for us: {0}"),
    (r"ALERT_(BAD_CERTIFICATE|CERTIFICATE_\w+|UNKNOWN_CA|HANDSHAKE_FAILURE)", "it rejects our certificate in {1}"),
    (r"Handshake failed.*(UNEXPECTED_EOF|WRONG_VERSION_NUMBER|EOF occurred)", "it does not use TLS on this port"),
    # In TLS 1.3 a client learns only afterwards that its certificate is refused, and may miss the reason.
    (r"(UNEXPECTED_EOF|EOF occurred)", "it closed the connection; it may not accept our certificate in {1}"),
)


@cache
def make_context() -> ssl.SSLContext:
    """Return the context for all connections of this process; raise OSError if a file is missing, unreadable or invalid.

    The group kafka-admins connects as the administrator. The periodic probes, which run as the user kafka, connect as the node.
    """
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.minimum_version = ssl.TLSVersion.TLSv1_2
    context.load_verify_locations(TRUST_FILE)
    context.load_cert_chain(find_identity())
    return context


def find_identity() -> str:
    """Return the file with the certificate that this process may use."""
    return ADMIN_FILE if os.access(ADMIN_FILE, os.R_OK) else NODE_FILE


def explain_failure(message: str, identity: str = "") -> str:
    """Return why a secured connection failed, or an empty string if the message does not say; `identity` is the file that was used."""
    for pattern, reason in REASONS:
        match = re.search(pattern, message)
        if match:
            return reason.format(match.group(1) if match.groups() else "", identity or find_identity())
    return ""
