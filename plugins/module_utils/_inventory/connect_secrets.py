# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the secrets of a group of workers from an inventory that has been checked."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from .._access.declared import list_passwords
from .._base.values import parse_mapping
from .._connect.connector_config import select_secrets
from .._connect.logins import Secrets
from .._model.connect import ABSENT, ConnectGroup, Connection
from .._model.model import Model
from .variable_sharing import SharedValues


def list_connections(group: ConnectGroup) -> list[Connection]:
    """Return the workers' connection to their own cluster, and those to the sources of their mirrors."""
    return [group.connection, *(mirror.source for mirror in group.mirrors.values() if mirror.state != ABSENT)]


def read_secrets(model: Model, cluster: str, hostvars: Mapping[str, Any], read_pem: Callable[[str], str]) -> Secrets:
    """Return the secrets that the workers of a cluster need, and no others."""
    group, is_found = model.connect[cluster], model.clusters[cluster].is_found
    variables = hostvars[group.workers[0]]
    secrets = Secrets(_read(variables, "kafka_connect_password") or "")

    if users := sorted({connector.user for connector in group.connectors.values() if connector.user}):
        passwords = list_passwords(_read(hostvars[model.clusters[cluster].brokers[0]], "kafka_users"))
        secrets.users.update({user: passwords[user] for user in users})
    if user := group.connection.user:
        secrets.users[user] = _read(variables, "kafka_connect_connection")["password"] if is_found else secrets.password

    entries = parse_mapping(_read(variables, "kafka_connectors"))
    for name, connector in group.connectors.items():
        entry = {} if connector.state == ABSENT else entries[name]
        secrets.connectors[name] = select_secrets(parse_mapping(entry.get("config"))) | parse_mapping(
            entry.get("secrets")
        )
    for host in group.workers:
        secrets.properties.extend(
            select_secrets(parse_mapping(_read(hostvars[host], "kafka_connect_properties"))).items()
        )

    entries = parse_mapping(_read(variables, "kafka_mirrors"))
    for name, mirror in group.mirrors.items():
        if mirror.state != ABSENT:
            login = entries[name] if mirror.source_cluster else entries[name]["from"]
            secrets.sources[name] = login["password"] if mirror.source.user else ""
            if mirror.source_cluster and mirror.source.user:
                secrets.users[mirror.source.user] = secrets.sources[name]
            if mirror.target.user and not is_found:
                secrets.users[mirror.target.user] = entries[name]["password"]

    for connection in list_connections(group):
        secrets.pem.update({path: read_pem(path) for path in (connection.ca_file, connection.certificate_file) if path})
    return secrets


def _read(variables: Mapping[str, Any], name: str) -> Any:
    return SharedValues().read(name, variables)[0] if name in variables else None
