#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report the partitions that have no leader."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_offline_info
short_description: Report the Kafka partitions that have no leader
version_added: 0.1.0
description:
  - Asks the first broker that has applied everything that the active controller has committed. Changes nothing.
  - Does not fail if no broker answers; RV(reason) has the reason.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.connection.bootstrap]
options:
  starting:
    description: Ids of stopped brokers. With these or O(restarting), returns the partitions that their start could endanger.
    type: list
    elements: int
    default: []
  restarting: {description: Ids of running brokers., type: list, elements: int, default: []}
  metadata_log_dir: {description: Read the metadata log in this directory instead of asking a broker., type: path}
  timeout:
    description: Seconds to wait for an answer, and until the active controller has noticed that the brokers of O(starting) are stopped.
    type: int
    default: 0
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Find the offline partitions
  kraftops.kafka.kafka_offline_info:
    bootstrap: ["SSL://broker-1:9096", "SSL://broker-2:9096"]
"""

RETURN = r"""
partitions:
  description: Each with C(topic), C(number), C(replicas), C(isr), C(elr), C(last_known) and C(min_isr).
  returned: always
  type: list
  elements: dict
names: {description: The names of their directories., returned: always, type: list, elements: str}
unfenced: {description: Ids of the brokers that serve., returned: always, type: list, elements: int}
cluster_id: {description: The id of the cluster; empty if no broker answered., returned: always, type: str}
reason: {description: Why no broker answered; empty if one did., returned: always, type: str}
holders: {description: Ids of the brokers that have replicas., returned: always, type: list, elements: int}
end: {description: The epoch and the offset at which the log ends., returned: if a log was read, type: list, elements: int}
"""


from ...module_utils._admin.module import BOOTSTRAP, KafkaModule
from ...module_utils._admin.node import AdminError, LibraryError, first_current
from ...module_utils._admin.topics import BrokerNode
from ...module_utils._base.waiting import Wait
from ...module_utils._guard.actions import Known
from ...module_utils._guard.known import describe_known, read_known
from ...module_utils._guard.starts import is_noticed, select_exposed
from ...module_utils._host.recorded_partitions import read_recorded
from ...module_utils._host.storage import meta_properties
from ...module_utils._results.starts import OfflineInfoResult

IDS = {"type": "list", "elements": "int", "default": []}
OPTIONS = {
    **BOOTSTRAP,
    "starting": IDS,
    "restarting": IDS,
    "metadata_log_dir": {"type": "path"},
    "timeout": {"type": "int", "default": 0},
}


def read_log(directory: str) -> tuple[Known, OfflineInfoResult]:
    """Return what a copy of the metadata log says. A blank disk does not say that there are no partitions."""
    if not meta_properties(directory):
        return Known(reason=f"{directory} is not formatted", is_recorded=True), {}
    try:
        end, partitions = read_recorded(directory)
    except (KeyError, ValueError):
        return Known(reason=f"the metadata log in {directory} is damaged", is_recorded=True), {}
    return Known(partitions=partitions, is_recorded=True), {"end": list(end)}


def look_once(module: KafkaModule) -> tuple[Known, OfflineInfoResult]:
    """Return what is known, and further values for the result."""
    try:
        if module.params["metadata_log_dir"]:
            return read_log(module.params["metadata_log_dir"])
        with first_current(BrokerNode, module.read_bootstrap()) as node:
            return read_known(node, {}), {}
    except (AdminError, LibraryError, OSError) as problem:
        return Known(reason=str(problem)), {}


def read_offline(module: KafkaModule) -> OfflineInfoResult:
    """Ask a broker, or read the log."""
    starting, restarting = module.params["starting"], module.params["restarting"]
    for _attempt in Wait(module.params["timeout"], pause=1):
        known, more = look_once(module)
        # Waiting does not help if the metadata log is empty or damaged.
        if (known.is_recorded and known.reason) or is_noticed(known, starting):
            break
    exposed = set()
    for node in (*starting, *restarting):
        exposed.update(select_exposed(known, node, node in restarting))
    chosen = [
        item for item in known.partitions or () if (item in exposed if starting or restarting else item.leader < 0)
    ]
    return {"changed": False, **describe_known(known, chosen), **more}


def main() -> None:
    """Run the module."""
    KafkaModule(OPTIONS).run_action(read_offline)


if __name__ == "__main__":
    main()
