# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Derive the complete config of an entry of kafka_connectors, and find keys that the entry must not set."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace

from .._base.secrets import holds_secret
from .._base.values import property_value
from .._model.connect import ABSENT, ConnectGroup, Connection, Connector
from .._results.connect import DeclaredConnector
from . import layout
from .logins import SecretFiles, Secrets, list_files

CLASS = "connector.class"
_CLIENTS = ("producer.override.", "consumer.override.", "admin.override.")
# Debezium creates the clients of its schema history and its signals itself, without the overrides.
HISTORY = "schema.history.internal."
HISTORY_TOPIC, SIGNAL_TOPIC = f"{HISTORY}kafka.topic", "signal.kafka.topic"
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
        clients = [*_CLIENTS, *list_debezium_clients(config, connect.connection)]
        if HISTORY_TOPIC in config:
            config.setdefault(f"{HISTORY}kafka.bootstrap.servers", ",".join(connect.connection.servers))
        if "signal.consumer." in clients:
            config.setdefault("signal.kafka.bootstrap.servers", ",".join(connect.connection.servers))
        if connector.user and connect.connection.mechanism:
            connection = replace(connect.connection, user=connector.user)
            for key, value in files.describe_login(connection, secrets.users[connector.user]).items():
                config.update({client + key: value for client in clients})
    return {"name": connector.name, "state": connector.state, "config": config}


def list_debezium_clients(config: Mapping[str, str], connection: Connection) -> list[str]:
    """Return the prefixes of Debezium's own clients that get the login of the connector's user."""
    clients = []
    if HISTORY_TOPIC in config and f"{HISTORY}producer.security.protocol" not in config:
        clients += [f"{HISTORY}producer.", f"{HISTORY}consumer."]
    has_signals = config.get(SIGNAL_TOPIC, "").strip() and "kafka" in config.get("signal.enabled.channels", "")
    # Other servers may belong to a cluster without logins.
    servers = config.get("signal.kafka.bootstrap.servers", "").replace(",", " ").split()
    if has_signals and "signal.consumer.security.protocol" not in config and set(servers) <= set(connection.servers):
        clients.append("signal.consumer.")
    return clients


def select_secrets(config: Mapping[str, object]) -> dict[str, str]:
    """Return the entries of a valid config that become secret files. In a file, a reference to another would not be resolved."""
    texts = {key: property_value(value) for key, value in config.items()}
    return {key: text for key, text in texts.items() if holds_secret(key, text) and not list_files(text)}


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
