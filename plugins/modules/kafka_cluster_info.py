#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report a cluster's brokers, partitions and metadata quorum."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_cluster_info
short_description: Report a Kafka cluster's brokers, partitions and quorum
version_added: 0.1.0
description:
  - Asks the first broker that has provably applied everything that the active controller has committed. Changes nothing, and starts
    no JVM.
  - Does not fail if no broker answers; RV(reason) has the reason.
extends_documentation_fragment: [kraftops.kafka.audience.public, kraftops.kafka.attributes, kraftops.kafka.connection.nodes]
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Read the cluster
  kraftops.kafka.kafka_cluster_info:
    nodes:
      - {name: broker-1, node_id: 11, broker: "SSL://broker-1:9096"}
      - {name: broker-2, node_id: 12, broker: "SSL://broker-2:9096"}
      - {name: broker-3, node_id: 13, broker: "SSL://broker-3:9096"}
"""

RETURN = r"""
summary:
  description:
    - The state of C(quorum), C(brokers) and C(partitions); empty if no broker answered.
    - C(tiered) has the C(topics) with tiered storage, and the C(metadata_partitions) of the topic C(__remote_log_metadata).
    - C(brake) has the holders of the brake on writes, if it is on. These are ids of brokers, or V(free_space).
    - From metadata.version 33 (Kafka 4.4) on, C(controllers) has the ids of the registered controllers, if one of them answered.
  returned: always
  type: dict
features: {description: Finalized features with their levels; empty if no broker answered., returned: always, type: dict}
reason: {description: Why no broker answered; empty if one did., returned: always, type: str}
"""

from contextlib import suppress

from ..module_utils._admin.features import list_controllers
from ..module_utils._admin.module import NODES, KafkaModule
from ..module_utils._admin.node import AdminError
from ..module_utils._admin.registration import UNREGISTERS_CONTROLLERS
from ..module_utils._admin.tiered import read_tiered_use
from ..module_utils._base.versions import METADATA
from ..module_utils._results.health import ClusterInfoResult, ClusterSummary
from ..module_utils._rolling.collect import NoViewError, Peers, Probe
from ..module_utils._rolling.gates import Question
from ..module_utils._rolling.summary import summarize_snapshot
from ..module_utils._space.braking import read_holders


def read_cluster(module: KafkaModule) -> ClusterInfoResult:
    """Ask a broker about the cluster, unavailable ones last."""
    unavailable = frozenset(node["node_id"] for node in module.params["nodes"] if not node["available"])
    try:
        with Probe(Peers(module.read_listeners("broker"), {}), Question(unavailable=unavailable)) as probe:
            snapshot = probe.sample().snapshot
            features = probe.broker.features() if probe.broker else {}
            tiered = read_tiered_use(probe.broker, snapshot.partitions) if probe.broker else None
    except (AdminError, NoViewError) as problem:
        return {"changed": False, "summary": {}, "features": {}, "reason": str(problem)}
    summary: ClusterSummary = {**summarize_snapshot(snapshot), "tiered": tiered}
    if holders := read_holders(module.read_listeners("broker")[probe.asked]):
        summary["brake"] = holders
    if features.get(METADATA, 0) >= UNREGISTERS_CONTROLLERS:  # before that, nothing can be done about a registration
        controllers = module.read_listeners("controller")
        with suppress(AdminError):
            summary["controllers"] = list_controllers(controllers[key] for key in controllers if key not in unavailable)
    return {"changed": False, "summary": summary, "features": features, "reason": ""}


def main() -> None:
    """Run the module."""
    KafkaModule(NODES).run_action(read_cluster)


if __name__ == "__main__":
    main()
