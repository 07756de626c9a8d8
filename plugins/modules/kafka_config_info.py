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

from ..module_utils._admin.module import ADDRESS, KafkaModule
from ..module_utils._admin.requested_configs import read_configs
from ..module_utils._deprecated.results import with_old_names


def ask_node(module: KafkaModule) -> dict[str, Any]:
    """Return the module's result."""
    live = read_configs(module.read_address(), *(module.params[name] for name in ("node_id", "keys", "secrets")))
    return with_old_names({"changed": False, **live})


def main() -> None:
    """Run the module."""
    texts = {"type": "list", "elements": "str", "default": [], "no_log": False}
    options = {**ADDRESS, "node_id": {"type": "int", "required": True}, "keys": texts, "secrets": texts}
    KafkaModule(options).run_action(ask_node)


if __name__ == "__main__":
    main()
