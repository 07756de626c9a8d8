#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Describe a cluster for a backup."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_description_info
short_description: Describe a Kafka cluster for a backup
version_added: 0.1.0
description:
  - Reads the voters, features, topics, dynamic configs, users, ACLs and quotas. Changes nothing, and reads no password.
  - Does not fail if no broker answers; RV(reason) has the reason.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.connection.nodes]
options:
  name: {description: The cluster's name., type: str, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Backup | Describe the cluster
  kraftops.kafka.kafka_description_info:
    name: orders
    nodes: "{{ __kafka_model | kraftops.kafka.cluster_nodes('orders') }}"
"""

RETURN = r"""
texts:
  description:
    - C(inventory.yml), the topics, users and ACLs as variables of an inventory, and C(cluster.json), everything else.
    - Empty if no broker answered.
  returned: always
  type: dict
reason: {description: Why no broker answered; empty if one did., returned: always, type: str}
"""

import json
from typing import Any, Optional, TypedDict

from ...module_utils._admin.access import AccessNode
from ...module_utils._admin.configs import CLUSTER, Configs, ConfigsNode, live_configs_of
from ...module_utils._admin.module import NODES, KafkaModule
from ...module_utils._admin.node import AdminError, LibraryError, first_current
from ...module_utils._admin.resources import ResourcesNode
from ...module_utils._admin.voters import VoterNode, format_directory
from ...module_utils._base.endpoint import Endpoint
from ...module_utils._config.synonyms import FROM_CLUSTER, FROM_NODE
from ...module_utils._recovery.description import Access, format_inventory, list_assignments
from ...module_utils._space.brake import remove_brake

# SECURITY_DISABLED: a cluster without an authorizer has no ACLs.
NO_AUTHORIZER = "(error 54)"


def read_access(endpoint: Endpoint) -> Access:
    """Return users, ACLs and quotas."""
    with AccessNode(endpoint) as node:
        try:
            acls = node.acls()
        except AdminError as problem:
            if NO_AUTHORIZER not in str(problem):
                raise
            acls = set()
        return Access(node.scram_users(), acls, remove_brake(node.quotas()))


def read_voters(endpoint: Endpoint) -> list[dict[str, Any]]:
    """Return the controllers with their directory ids and listeners."""
    with VoterNode(endpoint) as node:
        quorum = node.quorum()
        return [
            {
                "node_id": node_id,
                "directory_id": format_directory(voter.directory_id),
                "listeners": quorum.listeners.get(node_id, {}),
            }
            for node_id, voter in quorum.voters.items()
        ]


def select_dynamic(configs: Configs, source: int) -> dict[str, Optional[str]]:
    """Return the dynamic values of one level; Kafka returns null for secrets."""
    return {key: entry["value"] for key, entry in sorted(configs.items()) if entry["source"] == source}


def read_dynamic(brokers: dict[int, Endpoint], endpoint: Endpoint) -> dict[str, Any]:
    """Return the dynamic configs of the cluster and of the brokers that answered."""
    with ConfigsNode(endpoint) as node:
        shared = select_dynamic(node.configs(CLUSTER), FROM_CLUSTER)
    found, _silent = live_configs_of(brokers)
    own = {str(node_id): select_dynamic(configs, FROM_NODE) for node_id, configs in found.items()}
    return {"cluster": shared, "brokers": {node_id: values for node_id, values in own.items() if values}}


def read_texts(name: str, brokers: dict[int, Endpoint]) -> dict[str, str]:
    """Read the cluster through the first broker that is up to date."""
    with first_current(ResourcesNode, brokers.values()) as node:
        metadata, features = node.known_metadata(), node.features()
        configs = {
            topic: {key: entry.value for key, entry in entries.items() if entry.own}
            for topic, entries in node.topic_configs({item.topic for item in metadata.partitions}).items()
        }
    access = read_access(node.endpoint)
    cluster = {
        "cluster_id": metadata.cluster_id,
        "voters": read_voters(node.endpoint),
        "features": features,
        "dynamic_configs": read_dynamic(brokers, node.endpoint),
        "quotas": {str(entity): values for entity, values in access.quotas.items()},
        "replicas": list_assignments(metadata.partitions),
    }
    return {
        "inventory.yml": format_inventory(name, metadata.partitions, configs, access),
        "cluster.json": json.dumps(cluster, indent=2) + "\n",
    }


class DescriptionResult(TypedDict):
    """The module's result."""

    changed: bool
    texts: dict[str, str]
    reason: str


def describe_cluster(module: KafkaModule) -> DescriptionResult:
    """Return the files, or why there are none."""
    try:
        texts = read_texts(module.params["name"], module.read_listeners("broker"))
    except (AdminError, LibraryError) as problem:  # if no node runs, this may be a new host
        return {"changed": False, "texts": {}, "reason": str(problem)}
    return {"changed": False, "texts": texts, "reason": ""}


def main() -> None:
    """Run the module."""
    KafkaModule({**NODES, "name": {"type": "str", "required": True}}).run_action(describe_cluster)


if __name__ == "__main__":
    main()
