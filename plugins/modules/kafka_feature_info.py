#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report the finalized features of a cluster, and what another version or higher levels depend on."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_feature_info
short_description: Report what an upgrade of a Kafka cluster depends on
version_added: 0.1.0
description:
  - Reads the finalized features, the registered nodes, and the configs whose rules differ between versions of Kafka. Changes nothing.
  - Does not fail if no broker answers; RV(reason) has the reason.
extends_documentation_fragment: [kraftops.kafka.audience.public, kraftops.kafka.attributes, kraftops.kafka.connection.nodes]
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Read what an upgrade depends on
  kraftops.kafka.kafka_feature_info:
    nodes:
      - {name: broker-1, node_id: 11, broker: "SSL://broker-1:9096", controller: "SSL://broker-1:9095"}
      - {name: broker-2, node_id: 12, broker: "SSL://broker-2:9096", controller: "SSL://broker-2:9095"}
      - {name: broker-3, node_id: 13, broker: "SSL://broker-3:9096", controller: "SSL://broker-3:9095"}
"""

RETURN = r"""
finalized: {description: The finalized level of each feature; empty if the cluster did not answer., returned: always, type: dict}
registered:
  description: >-
    The ids of the registered C(brokers) and C(controllers). Before Kafka 4.0, brokers that are down are missing; controllers that were
    removed stay registered.
  returned: always
  type: dict
topic_configs:
  description: By topic, its own values of configs whose valid values differ between versions.
  returned: always
  type: dict
min_insync_replicas:
  description: By the id of each controller that answered, C(min.insync.replicas) in its file; empty if it is not there.
  returned: always
  type: dict
reason: {description: Why the cluster did not answer; empty if it did., returned: always, type: str}
"""


from ..module_utils._admin.configs import live_configs
from ..module_utils._admin.features import FeaturesNode, list_controllers
from ..module_utils._admin.module import NODES, KafkaModule
from ..module_utils._admin.node import AdminError, ask_all, first_current
from ..module_utils._base.endpoint import Endpoint
from ..module_utils._config.property_types import TOPIC, definitions_of
from ..module_utils._config.synonyms import FROM_FILE, find_override, live_properties
from ..module_utils._results.health import FeatureInfoResult, Registrations

MIN_ISR = "min.insync.replicas"
# Configs of topics whose rules have changed.
CHANGED = [name for name, definitions in definitions_of(TOPIC).items() if len(definitions) > 1]


def read_min_isr(node_id: int, endpoint: Endpoint) -> str:
    """Return the value in the file of a controller, or an empty string."""
    return find_override(MIN_ISR, live_properties(live_configs(endpoint, node_id, [MIN_ISR])), FROM_FILE) or ""


def read_features(module: KafkaModule) -> FeatureInfoResult:
    """Ask a broker, available ones first, and the controllers."""
    available = {node["node_id"] for node in module.params["nodes"] if node["available"]}
    brokers, controllers = (
        dict(sorted(module.read_listeners(role).items(), key=lambda item: item[0] not in available))
        for role in ("broker", "controller")
    )
    try:
        with first_current(FeaturesNode, brokers.values()) as node:
            registered = {*node.registered(), *node.known_metadata().brokers}
            from_broker: FeatureInfoResult = {
                "finalized": node.features(),
                "topic_configs": node.own_topic_configs(CHANGED),
            }
        ids: Registrations = {"brokers": sorted(registered), "controllers": list_controllers(controllers.values())}
    except AdminError as problem:
        nothing: FeatureInfoResult = {"finalized": {}, "topic_configs": {}, "min_insync_replicas": {}}
        return {"changed": False, **nothing, "registered": {"brokers": [], "controllers": []}, "reason": str(problem)}
    values, _silent = ask_all({key: controllers[key] for key in controllers if key in available}, read_min_isr)
    return {"changed": False, **from_broker, "registered": ids, "min_insync_replicas": values, "reason": ""}


def main() -> None:
    """Run the module."""
    KafkaModule(NODES).run_action(read_features)


if __name__ == "__main__":
    main()
