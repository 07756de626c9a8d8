# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the certificates that this host's node really uses. Kafka keeps those that it has loaded, whatever the files say."""

from __future__ import annotations

import os
import socket
import ssl
from collections.abc import Mapping
from contextlib import suppress
from typing import Optional

from .certificate import Certificate, parse_certificate
from .info import read_text
from .process_state import FOLDER, STATE, parse_state

HANDSHAKE_SECONDS = 2.0


def read_served(host: str, ports: Mapping[str, int], context: ssl.SSLContext) -> dict[str, Certificate]:
    """Return the certificate of each listener, by its name; without listeners that do not answer, or whose certificate is not valid."""
    found = {}
    for listener, port in ports.items():
        with suppress(OSError):
            found[listener] = _ask(host, port, context)
    return found


def _ask(host: str, port: int, context: ssl.SSLContext) -> Certificate:
    plain = socket.create_connection((host, port), HANDSHAKE_SECONDS)
    with context.wrap_socket(plain, server_hostname=host) as connection:
        certificate = parse_certificate(connection.getpeercert())
        # Let Kafka finish its part of the handshake, or it may count a failed login.
        with suppress(OSError):
            connection.unwrap()
    return certificate


def read_loaded_expiry(path: str, folder: str = FOLDER) -> Optional[float]:
    """Return when the certificate expires that a file had at the start of Kafka, in seconds since 1970; None if that is unknown.

    The node fetches the metadata log with that one until it restarts (KAFKA-20025).
    """
    words, _files = parse_state(read_text(os.path.join(folder, STATE)))
    ends = words.get(f"expires:{path}")
    return ssl.cert_time_to_seconds(ends) if ends else None
