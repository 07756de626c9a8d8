# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The workers of Kafka Connect, and the connectors and mirrors that they run. Workers are clients, and not nodes. No secret is here."""

from __future__ import annotations

from dataclasses import dataclass, field

from .settings import Plugin

STATES = RUNNING, PAUSED, STOPPED, ABSENT = "running", "paused", "stopped", "absent"


@dataclass(frozen=True)
class Connection:
    """How a client reaches a cluster."""

    servers: list[str]
    protocol: str = "PLAINTEXT"
    mechanism: str = ""
    user: str = ""
    """Empty without SASL."""
    ca_file: str = ""
    """On the control node; empty for the authorities that the worker trusts."""
    certificate_file: str = ""
    """On the control node, with the private key; empty if the listener asks for none."""


@dataclass(frozen=True)
class Worker:
    """One host of the group kafka_connect."""

    name: str
    cluster: str
    address: str
    url: str
    """Of its REST API, without a slash at the end."""
    port: int
    jmx_port: int
    heap: str
    program_dir: str
    properties: dict[str, str] = field(default_factory=dict)
    log_levels: dict[str, str] = field(default_factory=dict)
    plugins: list[Plugin] = field(default_factory=list)
    """Each has its `folder`, and the entry of plugin.path that leads to it."""
    plugin_dirs: list[str] = field(default_factory=list)
    authority: str = ""
    """The folder of the REST API's certificate authority on the control node."""


@dataclass(frozen=True)
class Connector:
    """An entry of kafka_connectors."""

    name: str
    state: str
    config: dict[str, str]
    user: str = ""


@dataclass(frozen=True)
class Mirror:
    """An entry of kafka_mirrors. It belongs to its target."""

    name: str
    state: str
    source: Connection
    target: Connection
    topics: list[str]
    groups: list[str]
    source_cluster: str = ""
    """Empty if `from` is a connection, and not a cluster of the inventory."""
    prefix: str = ""
    """If set, the topic `orders` becomes `<prefix>.orders`."""
    config: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class ConnectGroup:
    """The workers of one cluster."""

    cluster: str
    workers: list[str]
    connection: Connection
    replication_factor: int
    connectors: dict[str, Connector] = field(default_factory=dict)
    mirrors: dict[str, Mirror] = field(default_factory=dict)
