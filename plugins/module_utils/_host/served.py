# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the certificates that this host's node really uses. Kafka keeps those that it has loaded, whatever the files say."""

from __future__ import annotations

import os
import socket
import ssl
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Any, Optional

from .._admin.tls import find_identity, make_context
from .._base.identity import NODE_FILE
from .._config.listener import Listener, read_listeners
from .certificate import Certificate, make_describing_context, parse_certificate
from .info import read_text
from .process_state import FOLDER, STATE, parse_state

HANDSHAKE_SECONDS = 2.0


def list_secured(network: Mapping[str, str]) -> list[Listener]:
    """Return the listeners with TLS of one of the collection's own nodes, each with the file of its certificate."""
    secured = (listener for listener in read_listeners(network) if listener.has_tls)
    return [replace(listener, certificate=listener.certificate or NODE_FILE) for listener in secured]


def read_served(host: str, listeners: Iterable[Listener]) -> dict[str, Certificate]:
    """Return the certificate of each listener, by its name; without listeners that do not answer, or whose certificate is not valid."""
    found = {}
    for listener in listeners:
        place = (listener.bound.host or host, listener.bound.port)
        with suppress(OSError):
            context = make_context() if listener.certificate == NODE_FILE else _trust_served(place)
            found[listener.name] = parse_certificate(_ask(place, host, context, binary=False))
    return found


def _trust_served(place: tuple[str, int]) -> ssl.SSLContext:
    """Return a context for a listener with its own certificate, whose CA this host need not know."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    context.load_cert_chain(find_identity())
    context = make_describing_context(ssl.DER_cert_to_PEM_cert(_ask(place, place[0], context, binary=True)))
    context.load_cert_chain(find_identity())
    return context


def _ask(place: tuple[str, int], host: str, context: ssl.SSLContext, binary: bool) -> Any:
    plain = socket.create_connection(place, HANDSHAKE_SECONDS)
    with context.wrap_socket(plain, server_hostname=host) as connection:
        certificate = connection.getpeercert(binary)
        # Let Kafka finish its part of the handshake, or it may count a failed login.
        with suppress(OSError):
            connection.unwrap()
    return certificate


def read_loaded_expiry(path: str) -> Optional[float]:
    """Return when the certificate expires that a file had at the start of Kafka, in seconds since 1970; None if that is unknown.

    The node fetches the metadata log with that one until it restarts (KAFKA-20025).
    """
    words, _files = parse_state(read_text(os.path.join(FOLDER, STATE)))
    ends = words.get(f"expires:{path}")
    return ssl.cert_time_to_seconds(ends) if ends else None
