# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Derive the complete config of an entry of kafka_connectors, and find keys that the entry must not set."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace

from .._model.connect import ABSENT, ConnectGroup, Connector
from .._results.connect import DeclaredConnector
from . import layout
from .logins import SecretFiles, Secrets

CLASS = "connector.class"
_CLIENTS = ("producer.override.", "consumer.override.", "admin.override.")
# Debezium creates the clients of its schema history itself, without the overrides.
_HISTORY = "schema.history.internal."
_LOGIN_KEY = re.compile(
    r"(producer|consumer|admin)\.override\.(security\.protocol|sasl\.(mechanism|jaas\.config)|ssl\.(trust|key)store\..+)"
)
# Only the end of a key counts: token.endpoint.url is no secret.
_SECRET_KEY = re.compile(
    r"(passw(or)?d|passphrase|secret|token|credentials(\.json)?|jaas\.config|auth\.user\.info"
    r"|(api|private|keystore|account|secret([._-]?access)?)[._-]?key)$",
    re.IGNORECASE,
)
_PASSWORD_IN_URL = re.compile(r"://[^/@:\s]*:[^/@\s]+@|[?&;](password|pwd)=[^&;]", re.IGNORECASE)
_REFERENCE = re.compile(r"\$\{[\w.-]+:[^}]*\}")


def describe_connector(
    connect: ConnectGroup, connector: Connector, secrets: Secrets, files: SecretFiles
) -> DeclaredConnector:
    """Return the connector as Connect stores it, and add its secrets to `files`."""
    config = {**connector.config, "name": connector.name}
    if connector.state != ABSENT:
        for key, value in secrets.connectors.get(connector.name, {}).items():
            config[key] = files.refer(f"{connector.name}-{key}", value)
        clients = list(_CLIENTS)
        if f"{_HISTORY}kafka.topic" in config:
            config.setdefault(f"{_HISTORY}kafka.bootstrap.servers", ",".join(connect.connection.servers))
            if f"{_HISTORY}producer.security.protocol" not in config:
                clients += [f"{_HISTORY}producer.", f"{_HISTORY}consumer."]
        if connector.user and connect.connection.mechanism:
            connection = replace(connect.connection, user=connector.user)
            for key, value in files.describe_login(connection, secrets.users[connector.user]).items():
                config.update({client + key: value for client in clients})
    return {"name": connector.name, "state": connector.state, "config": config}


def is_sink(connector: Connector) -> bool:
    """Tell whether a connector reads from Kafka. Connect demands one of these keys of every sink."""
    return bool(connector.config.get("topics") or connector.config.get("topics.regex"))


def is_literal_secret(key: str, value: str) -> bool:
    """Tell whether a value looks like a password, or like a URL with one."""
    literal = _REFERENCE.sub("", value)
    return literal.lower() not in ("", "true", "false") and bool(
        _SECRET_KEY.search(key) or _PASSWORD_IN_URL.search(literal)
    )


def find_config_problems(config: Mapping[str, str], has_user: bool) -> Iterator[tuple[str, str, str]]:
    """Yield each key that an entry's `config` must not have, with the reason and the remedy, and without its value."""
    for key, value in config.items():
        if key == "name" or key.startswith(layout.MARK):
            yield key, "is set by the collection", "Remove the key"
        elif key.startswith("config.providers"):
            yield key, "would make Connect expand ${...} inside secrets", "Remove the key, and use `secrets`"
        elif has_user and _LOGIN_KEY.fullmatch(key):
            yield key, "follows from the connector's `user`", "Remove either the key or `user`"
        elif is_literal_secret(key, value):
            yield key, "holds a secret, which Connect would store in a topic", "Move the key from `config` to `secrets`"
