#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report the live properties of a running Kafka node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_config_info
short_description: Report the live properties of a running Kafka node
version_added: 0.1.0
description:
  - Asks the node itself, a broker or a controller, through the admin API. Changes nothing.
  - Does not fail if the node does not answer; RV(reason) has the reason.
extends_documentation_fragment: [kraftops.kafka.audience.public, kraftops.kafka.attributes, kraftops.kafka.connection.address]
options:
  node_id: {description: The node's id., type: int, required: true}
  keys:
    description: The properties to return. Dynamic properties are always returned.
    type: list
    elements: str
    default: []
  secrets:
    description:
      - Properties with secret values that their names do not reveal, as returned by the filter
        P(kraftops.kafka.server_properties#filter).
      - They are returned like Kafka's own passwords, without a value and as C(sensitive).
    type: list
    elements: str
    default: []
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Read a live property of broker 11
  kraftops.kafka.kafka_config_info:
    address: SSL://broker-1:9096
    node_id: 11
    keys: [log.retention.ms]
"""

RETURN = r"""
configs:
  description: C(value), C(read_only), C(source), C(sensitive), C(type) and C(synonyms) by property; null if unknown.
  returned: always
  type: dict
reason: {description: Why the node did not answer; empty if it did., returned: always, type: str}
why: {description: Deprecated name of RV(reason)., returned: with RV(reason), type: str}
"""

from typing import Any

from ..module_utils._admin.configs import live_configs
from ..module_utils._admin.module import ADDRESS, KafkaModule
from ..module_utils._admin.node import AdminError
from ..module_utils._deprecated.results import with_old_names

# DescribeConfigsResponse.ConfigSource: set on this broker, set for the cluster.
DYNAMIC = (2, 3)


def interesting(name: str, entry: dict[str, Any], keys: list[str]) -> bool:
    """Return whether a property is requested, set dynamically, or a synonym of a requested one."""
    if entry["source"] in DYNAMIC or name in keys:
        return True
    return any(synonym["name"] in keys for synonym in entry["synonyms"])


def without_value(entry: dict[str, Any]) -> dict[str, Any]:
    """Return a property in the form that Kafka uses for passwords."""
    synonyms = [{**synonym, "value": None} for synonym in entry["synonyms"]]
    return {**entry, "value": None, "sensitive": True, "synonyms": synonyms}


def read_configs(module: KafkaModule) -> dict[str, Any]:
    """Ask the node, and return the requested properties."""
    keys, secrets = module.params["keys"], module.params["secrets"]
    try:
        answer = live_configs(module.read_address(), module.params["node_id"])
    except AdminError as problem:
        return {"changed": False, "configs": None, "reason": str(problem)}
    # Synonyms with different time units (hours, minutes) do not list each other, so match them by their common prefix.
    stems = {key.rsplit(".", 1)[0] for key in keys if key.rsplit(".", 1)[-1] in ("ms", "minutes", "hours")}
    configs = {
        name: without_value(dict(entry)) if name in secrets else dict(entry)
        for name, entry in answer.items()
        if interesting(name, dict(entry), keys) or name.rsplit(".", 1)[0] in stems
    }
    return {"changed": False, "configs": configs, "reason": ""}


def main() -> None:
    """Run the module."""
    texts = {"type": "list", "elements": "str", "default": [], "no_log": False}
    options = {**ADDRESS, "node_id": {"type": "int", "required": True}, "keys": texts, "secrets": texts}
    KafkaModule(options).run_action(lambda module: with_old_names(read_configs(module)))


if __name__ == "__main__":
    main()
