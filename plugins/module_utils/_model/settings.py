# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The variables of the inventory that stay mappings in the model, as their parsers complete them."""

from __future__ import annotations

from typing import Any, TypedDict

# The values of kafka_tuning.
AUTO, FIT, UNTUNED = "auto", "fit", "none"
# The only chosen value that is no property.
HEAP = "kafka_heap"


class OAuthSettings(TypedDict, total=False):
    """The value of kafka_oauth. A `_file` is on the control node, and a `_path` is its copy on the hosts."""

    issuer: str
    audience: list[str]
    verify_audience: bool
    user_claim: str
    jwks_url: str
    jwks_file: str
    jwks_path: str
    ca_file: str
    ca_path: str


class ListenerSettings(TypedDict, total=False):
    """An entry of kafka_listeners."""

    port: int
    address: str
    advertised_port: int
    bind_address: str
    protocol: str
    mechanisms: list[str]
    oauth: OAuthSettings
    certificate: str
    key: str


class LocalLogin(TypedDict):
    """A listener on which a broker's own host can try SCRAM passwords."""

    mechanism: str
    address: str
    tls: bool


class Replication(TypedDict):
    """The declared topics that share a replication factor and a minimum of in-sync replicas. `topics` names the first ones."""

    factor: int
    min_isr: int
    topics: str


class Plugin(TypedDict):
    """An entry of kafka_plugins or kafka_connect_plugins, with what is needed to install it, except its password."""

    file: str
    source: str
    username: str
    beside: str
    tiered_storage: bool
    version: str
    folder: str
    plugin_path: str
    """On a worker, the entry of plugin.path that leads to the folder."""
    catalogue: dict[str, Any]


class FirewallSettings(TypedDict, total=False):
    """The variables kafka_firewall_<key> that a host sets; each list has networks."""

    enabled: bool
    clients: list[str]
    viewers: list[str]
    scrapers: list[str]
    nodes: list[str]


class ConsumerPolicy(TypedDict, total=False):
    """An entry of kafka_consumer_policies, with its pause in seconds."""

    group: str
    topic: str
    max_pause: int
    severity: str
    ignore: bool


class ChosenValue(TypedDict):
    """The heap or a property that the collection has chosen for a node."""

    name: str
    value: str
    reason: str
    gain: str
    """What it brings, compared with the default; empty if it is the default."""
