# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Metrics of a secured node that Kafka does not have: which certificates it uses, and who still connects without TLS."""

from __future__ import annotations

import os
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Optional

from .._admin.found_login import read_stored
from .._base.identity import NODE_FILE, TRUST_FILE
from .._config.found import MARK
from .._config.listener import CONTROLLER_TLS, Listener, read_listeners
from .._files.textfile import Gauge
from .certificate import Certificate, find_expiry, read_certificate, read_listener_certificate
from .info import find_clients
from .process_state import read_network
from .served import list_secured, read_loaded_expiry, read_served


@dataclass(frozen=True)
class Security:
    """A node at one moment; times are seconds since 1970."""

    expiry: Mapping[str, float] = field(default_factory=dict)
    """Of the files, by path."""
    loaded_expiry: Optional[float] = None
    """Of the certificate that the process was started with."""
    installed: Optional[Certificate] = None
    served: Mapping[str, Certificate] = field(default_factory=dict)
    plaintext: Mapping[str, int] = field(default_factory=dict)
    """Connections by listener, once the node itself has moved to TLS."""
    of_listeners: Mapping[str, Optional[Certificate]] = field(default_factory=dict)
    """What is installed for the listeners that have their own certificate."""


def read_security(host: str, running: bool) -> Security:
    """Read the node of this host, which others reach as `host`. A node that went back to plaintext still has files, but uses none."""
    network = read_network(running)
    if MARK in network:
        return Security(read_stored().get("expiry", {}))
    secured = list_secured(network)
    if not secured or not os.path.exists(TRUST_FILE):
        return Security()
    own = read_listener_certificates(secured)
    expiry = find_expiry(NODE_FILE, TRUST_FILE, host) | {path: item.ends if item else 0 for path, item in own.items()}
    if not running:
        return Security(expiry)
    installed, served = None, {}
    with suppress(OSError):  # the expiry of a file that is not valid is 0
        installed, served = read_certificate(NODE_FILE, TRUST_FILE, host), read_served(host, secured)
    moved = network.get("controller.listener.names", "").startswith(CONTROLLER_TLS)
    still_open = [listener for listener in read_listeners(network) if moved and not listener.has_tls]
    plaintext = {listener.name: sum(find_clients(listener.bound.port).values()) for listener in still_open}
    of_listeners = {listener.name: own[listener.certificate] for listener in secured if listener.certificate in own}
    return Security(expiry, read_loaded_expiry(NODE_FILE), installed, served, plaintext, of_listeners)


def read_listener_certificates(listeners: Iterable[Listener]) -> dict[str, Optional[Certificate]]:
    """Return the certificates of the listeners that have their own, by path; None for a file that is not valid."""
    found: dict[str, Optional[Certificate]] = {}
    for path in (listener.certificate for listener in listeners if listener.certificate != NODE_FILE):
        found[path] = None
        with suppress(OSError):
            found[path] = read_listener_certificate(path)
    return found


def read_other_expiry() -> dict[str, float]:
    """Return when the certificates expire that the collection does not issue: those of a found node, or of single listeners."""
    network = read_network(running=False)
    if MARK in network:
        return dict(read_stored().get("expiry", {}))
    return {path: item.ends for path, item in read_listener_certificates(list_secured(network)).items() if item}


def security_metrics(found: Security) -> list[Gauge]:
    """Return the metrics of a node. A renewed file does not end the alerts while the process still uses the previous certificate."""
    files = Gauge("kafka_tls_certificate_expiry_timestamp_seconds", "When a certificate on this host expires.")
    for path, ends in found.expiry.items():
        files.add(int(min(ends, found.loaded_expiry or ends) if path == NODE_FILE else ends), path=path)
    served = Gauge(
        "kafka_tls_listener_expiry_timestamp_seconds", "When the certificate that a listener serves expires."
    )
    outdated = Gauge("kafka_tls_listener_outdated", "1 if a listener serves another certificate than the file has.")
    for listener, certificate in found.served.items():
        served.add(int(certificate.ends), listener=listener)
        outdated.add(certificate != found.of_listeners.get(listener, found.installed), listener=listener)
    plaintext = Gauge("kafka_plaintext_connections", "Connections without TLS to a node that has moved to TLS.")
    for listener, count in found.plaintext.items():
        plaintext.add(count, listener=listener)
    return [files, served, outdated, plaintext]
