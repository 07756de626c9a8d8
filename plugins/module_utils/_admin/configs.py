# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the live configs of nodes with their sources, and change the dynamic ones.

A node describes only itself, a broker accepts per-broker changes only for itself, and the active controller accepts those
of controllers (Kafka 4.3 and later) without checking the value.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, Optional

from .._base.endpoint import Endpoint
from .._results.live_configs import ConfigEntry
from .node import AdminError, AdminNode, ask_all

# ConfigResource.Type
BROKER = 4
# The name of the resource that holds the cluster-wide dynamic values.
CLUSTER = ""
# IncrementalAlterConfigs (KIP-339)
SET, DELETE = 0, 1
# DescribeConfigsResponse.ConfigType
TYPES = {1: "boolean", 2: "string", 3: "int", 4: "short", 5: "long", 6: "double", 7: "list", 8: "class", 9: "password"}

Configs = dict[str, ConfigEntry]
# (key, value); no value removes the key
Operation = tuple[str, Optional[str]]


class RefusedError(AdminError):
    """The server rejected a change; `said` is its message, `code` its error code."""

    def __init__(self, endpoint: Endpoint, message: str, code: int) -> None:
        """Keep the parts for callers that format their own message."""
        super().__init__(f"{endpoint} answered: {message} (error {code})")
        self.said = message
        self.code = code


class ConfigsNode(AdminNode):
    """A connection that reads and changes configs."""

    def configs(self, name: str, keys: Optional[Iterable[str]] = None) -> Configs:
        """Return the properties of the connected node (its id as a string), or the stored cluster-wide ones (CLUSTER)."""
        from kafka.protocol.admin import DescribeConfigsRequest

        wanted = None if keys is None else list(keys)
        answer = self._ask(DescribeConfigsRequest(resources=[(BROKER, name, wanted)], include_synonyms=True))
        result = answer.results[0]
        self._check(result.error_code, result.error_message)
        return {item.name: _entry(item) for item in result.configs}

    def alter(self, name: str, operations: Iterable[Operation], validate_only: bool) -> None:
        """Set and remove dynamic values of one resource, or only validate the change; raise RefusedError."""
        from kafka.errors import for_code
        from kafka.protocol.admin import IncrementalAlterConfigsRequest

        entries = [(key, DELETE if value is None else SET, value) for key, value in operations]
        request = IncrementalAlterConfigsRequest(resources=[(BROKER, name, entries)], validate_only=validate_only)
        result = self._ask(request).responses[0]
        if result.error_code:
            message = result.error_message or for_code(result.error_code).__name__
            raise RefusedError(self.endpoint, message, result.error_code)


def live_configs(endpoint: Endpoint, node_id: int, keys: Optional[Iterable[str]] = None) -> Configs:
    """Return all properties (or some) of a broker, through its client listener, or a controller, through its own."""
    with ConfigsNode(endpoint) as node:
        return node.configs(str(node_id), keys)


def live_configs_of(endpoints: Mapping[int, Endpoint]) -> tuple[dict[int, Configs], dict[int, str]]:
    """Return {id: properties} of the nodes that answered, and {id: error} of the others."""
    return ask_all(endpoints, lambda node_id, endpoint: live_configs(endpoint, node_id))


def _entry(item: Any) -> ConfigEntry:
    return {
        "value": item.value,
        "read_only": item.read_only,
        "source": item.config_source,
        "sensitive": item.is_sensitive,
        "type": TYPES.get(item.config_type, "unknown"),
        "synonyms": [
            {"name": synonym.name, "value": synonym.value, "source": synonym.source} for synonym in item.synonyms
        ],
    }
