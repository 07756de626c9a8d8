# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How the canary reaches a cluster: derived from the model, and stored on the monitoring host."""

from __future__ import annotations

import json
from dataclasses import dataclass
from typing import Optional

from .._base.canary import PASSWORD_FILE, PASSWORD_VARIABLE, SETTINGS_FILE
from .._base.mechanisms import SCRAM_512
from .._files.compare import read_text


@dataclass(frozen=True)
class Broker:
    """A broker of the inventory; `address` is where clients first ask it, as host:port."""

    node_id: int
    name: str
    address: str


@dataclass(frozen=True)
class Settings:
    """The way to one cluster, without the password."""

    cluster: str
    brokers: list[Broker]
    trust: str = ""
    """The file with the authorities; empty without TLS."""
    user: str = ""
    """Who logs in with a password; empty if no one does."""
    certificate: str = ""
    """The file with key and certificate, where clients have no passwords."""
    mechanism: str = SCRAM_512

    def name_broker(self, node_id: int) -> str:
        """Return a broker's name; one that has joined since the settings were written has only its id."""
        return next((broker.name for broker in self.brokers if broker.node_id == node_id), f"broker {node_id}")


def read_settings(cluster: str) -> Optional[Settings]:
    """Return the settings on this host, or None if it has no canary for the cluster."""
    text = read_text(SETTINGS_FILE.format(cluster))
    if text is None:
        return None
    found = json.loads(text)
    return Settings(**{**found, "brokers": [Broker(**broker) for broker in found["brokers"]]})


def read_password(cluster: str) -> str:
    """Return the password on this host, or an empty string. Only root can read it; systemd hands it to the service."""
    return (read_text(PASSWORD_FILE.format(cluster)) or "").strip().removeprefix(f"{PASSWORD_VARIABLE}=")
