# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the live values of some properties of a node, with every dynamic value that it has."""

from __future__ import annotations

from collections.abc import Collection

from .._base.endpoint import Endpoint
from .._results.live_configs import ConfigEntry, LiveConfigs, Synonym
from .configs import live_configs
from .node import AdminError

# DescribeConfigsResponse.ConfigSource: set on this broker, set for the cluster.
DYNAMIC = (2, 3)


def is_interesting(name: str, entry: ConfigEntry, keys: Collection[str]) -> bool:
    """Return whether a property is requested, set dynamically, or a synonym of a requested one."""
    if entry["source"] in DYNAMIC or name in keys:
        return True
    return any(synonym["name"] in keys for synonym in entry["synonyms"])


def without_value(entry: ConfigEntry) -> ConfigEntry:
    """Return a property in the form that Kafka uses for passwords."""
    synonyms: list[Synonym] = [{**synonym, "value": None} for synonym in entry["synonyms"]]
    return {**entry, "value": None, "sensitive": True, "synonyms": synonyms}


def read_configs(address: Endpoint, node_id: int, keys: Collection[str], secrets: Collection[str]) -> LiveConfigs:
    """Ask the node, and return its `configs`, or the `reason` why it has not answered."""
    try:
        answer = live_configs(address, node_id)
    except AdminError as problem:
        return {"configs": None, "reason": str(problem)}
    # Synonyms with different time units (hours, minutes) do not list each other, so match them by their common prefix.
    stems = {key.rsplit(".", 1)[0] for key in keys if key.rsplit(".", 1)[-1] in ("ms", "minutes", "hours")}
    configs = {
        name: without_value(entry) if name in secrets else entry
        for name, entry in answer.items()
        if is_interesting(name, entry, keys) or name.rsplit(".", 1)[0] in stems
    }
    return {"configs": configs, "reason": ""}
