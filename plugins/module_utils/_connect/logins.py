# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Secrets and logins in a config. Their values are files on the workers, and Kafka stores only references to them."""

from __future__ import annotations

import hmac
import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import Path

from .._admin.found_login import Login
from .._base.endpoint import Endpoint, Security
from .._base.mechanisms import LOGIN_MODULES
from .._base.secrets import EMBEDDED_SECRET
from .._config import jaas
from .._model.connect import Connection
from . import layout

MASK = "********"


@dataclass(frozen=True, repr=False)
class Secrets:
    """What the inventory has for a group of workers, and the model lacks."""

    password: str = ""
    """The value of kafka_connect_password."""
    users: dict[str, str] = field(default_factory=dict)
    """The passwords on the workers' own cluster by user: of the workers, the connectors and the mirrors."""
    sources: dict[str, str] = field(default_factory=dict)
    """The password on its source, by mirror."""
    connectors: dict[str, dict[str, str]] = field(default_factory=dict)
    pem: dict[str, str] = field(default_factory=dict)
    """The text of each ca_file and certificate_file."""
    properties: list[tuple[str, str]] = field(default_factory=list)
    """The secrets among the properties of all workers, each after its key."""


class SecretFiles:
    """Collects files that are named after their content, so that a new secret is an ordinary change of a config."""

    def __init__(self, secrets: Secrets) -> None:
        """Begin without files."""
        self._secrets = secrets
        self.contents: dict[str, str] = {}

    def store(self, label: str, content: str) -> str:
        """Add a file, and return its path. The digest has a key, so that no one can try passwords against it."""
        digest = hmac.new(self._secrets.password.encode(), f"{label}\0{content}".encode(), "sha256").hexdigest()
        path = f"{layout.SECRETS}/{re.sub('[^A-Za-z0-9_-]', '_', label)[:100]}-{digest[:16]}"
        self.contents[path] = content
        return path

    def refer(self, label: str, content: str) -> str:
        """Add a file, and return the reference that Connect replaces with its content."""
        return f"${{{layout.PROVIDER}:{layout.SECRETS}:{Path(self.store(label, content)).name}}}"

    def describe_login(self, connection: Connection, password: str) -> dict[str, str]:
        """Return the properties with which a Java client connects, except bootstrap.servers."""
        properties = {"security.protocol": connection.protocol}
        if connection.user:
            entry = jaas.format_entry(
                LOGIN_MODULES[connection.mechanism], {"username": connection.user, "password": password}
            )
            properties |= {
                "sasl.mechanism": connection.mechanism,
                jaas.PROPERTY: self.refer(f"login-{connection.user}", entry),
            }
        for store, file in (("truststore", connection.ca_file), ("keystore", connection.certificate_file)):
            if file:
                properties |= {
                    f"ssl.{store}.type": "PEM",
                    f"ssl.{store}.location": self.store(store, self._secrets.pem[file]),
                }
        return properties


def list_files(text: str) -> list[str]:
    """Return the paths of the secret files that a text names or refers to."""
    return [f"{layout.SECRETS}/{name}" for name in re.findall(rf"{re.escape(layout.SECRETS)}[:/]([\w-]+)", text)]


def read_login(config: Mapping[str, str], prefix: str) -> tuple[list[Endpoint], Login]:
    """Return the servers and the login of the client whose keys have a prefix. Runs on a worker; raises OSError if a file is missing."""
    own = {key.removeprefix(prefix): value for key, value in config.items() if key.startswith(prefix)}
    security = Security(own.get("security.protocol", "PLAINTEXT"))
    servers = [replace(Endpoint.parse(server), security=security) for server in own["bootstrap.servers"].split(",")]
    entries = jaas.parse_entries(
        "".join(Path(path).read_text("utf-8") for path in list_files(own.get(jaas.PROPERTY, "")))
    )
    return servers, Login(
        mechanism=own.get("sasl.mechanism", ""),
        user=jaas.find_option(entries, "username"),
        password=jaas.find_option(entries, "password"),
        trust=own.get("ssl.truststore.location", ""),
        identity=own.get("ssl.keystore.location", ""),
    )


def read_worker_secrets() -> set[str]:
    """Return the secrets of this host's worker, if it has one."""
    secrets = set()
    for path in Path(layout.SECRETS).glob("*"):
        # A run may remove an unused file at any time.
        with suppress(FileNotFoundError):
            content = path.read_text("utf-8", "replace").strip()
            secrets |= {content, jaas.find_option(jaas.parse_entries(content), "password")}
    return secrets - {""}


def hide_secrets(text: str) -> str:
    """Return a text of Connect without any secret of this worker: errors quote the values that references stand for."""
    for secret in sorted(read_worker_secrets(), key=len, reverse=True):
        text = text.replace(secret, MASK)
    # An error may quote only a part of a secret, or the config of a connector that was made by hand.
    return EMBEDDED_SECRET.sub(MASK, text)
