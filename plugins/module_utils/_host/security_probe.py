# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Metrics of a secured node that Kafka does not have: which certificates it uses, and who still connects without TLS."""

from __future__ import annotations

import os
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Optional

from .._admin.tls import make_context
from .._base.identity import NODE_FILE, TRUST_FILE
from .._config.listeners import CONTROLLER_TLS, parse_ports
from .._files.textfile import Gauge
from .certificate import Certificate, find_expiry, read_certificate
from .info import find_clients
from .process_state import read_network
from .served import read_loaded_expiry, read_served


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


def read_security(host: str, running: bool) -> Security:
    """Read the node of this host, which others reach as `host`. A node that went back to plaintext still has files, but uses none."""
    network = read_network(running)
    ports = parse_ports(network, with_tls=True)
    if not ports or not os.path.exists(TRUST_FILE):
        return Security()
    expiry = find_expiry(NODE_FILE, TRUST_FILE, host)
    if not running:
        return Security(expiry)
    installed, served = None, {}
    with suppress(OSError):  # the expiry of a file that is not valid is 0
        installed, served = read_certificate(NODE_FILE, TRUST_FILE, host), read_served(host, ports, make_context())
    moved = network.get("controller.listener.names", "").startswith(CONTROLLER_TLS)
    still_open = parse_ports(network, with_tls=False) if moved else {}
    plaintext = {listener: sum(find_clients(port).values()) for listener, port in still_open.items()}
    return Security(expiry, read_loaded_expiry(NODE_FILE), installed, served, plaintext)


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
        outdated.add(certificate != found.installed, listener=listener)
    plaintext = Gauge("kafka_plaintext_connections", "Connections without TLS to a node that has moved to TLS.")
    for listener, count in found.plaintext.items():
        plaintext.add(count, listener=listener)
    return [files, served, outdated, plaintext]
