# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What Connect's topics still say about a mirror whose connectors were deleted. The functions raise AdminError."""

from __future__ import annotations

import json
from collections.abc import Mapping

from .._admin.moves import Name
from . import layout
from .mirror_client import ClusterClient
from .mirror_config import TARGET, RunningMirror


def open_storage(mirror: RunningMirror, login: Mapping[str, str]) -> ClusterClient:
    """Connect to the target with the workers' login."""
    return ClusterClient({**login, "bootstrap.servers": mirror.config[f"{TARGET}bootstrap.servers"]})


def recall_config(storage: ClusterClient, mirror: RunningMirror) -> dict[str, str]:
    """Return the last config of the source connector, unless Kafka has compacted it away."""
    config: dict[str, str] = {}
    for key, value in storage.read_records(layout.CONFIGS):
        if value and key == f"connector-{mirror.config['name']}".encode():
            config = json.loads(value)["properties"]
    return config


def recall_positions(storage: ClusterClient, mirror: RunningMirror) -> dict[Name, int]:
    """Return the offsets after the last copied messages. They outlive the connector, but the REST API then no longer shows them."""
    positions, prefix = {}, f'["{mirror.config["name"]}",'.encode()
    for key, value in storage.read_records(layout.OFFSETS):
        place = json.loads(key)[1] if key.startswith(prefix) else {}
        if place.get("cluster") == mirror.alias and mirror.matches_topic(place["topic"]):
            positions[place["topic"], place["partition"]] = json.loads(value)["offset"] + 1 if value else 0
    return positions
