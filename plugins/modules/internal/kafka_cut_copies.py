#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Let a broker fetch partitions again whose oldest segments were deleted."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_cut_copies
short_description: Set aside the copies of a Kafka broker that have lost their oldest segments
version_added: 0.2.0
description:
  - Kafka counts such a copy as in sync, and the other brokers delete their old messages when it leads.
  - Call it right before a start or restart. If it finds such a copy, it stops Kafka. Otherwise it contacts no node.
  - If the leader still has the old messages, the folder is renamed, so that the broker fetches the whole partition. No message is deleted.
  - Only warns about a copy whose leader cannot be asked, because the partition may be waiting for this broker.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.connection.bootstrap]
options:
  node_id: {description: The broker on this host., type: int, required: true}
  config: {description: The node's C(server.properties)., type: path, default: /etc/kafka/server.properties}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Prepare the start of broker 11
  kraftops.kafka.kafka_cut_copies:
    node_id: 11
    bootstrap: ["SSL://broker-2:9096", "SSL://broker-3:9096"]
"""

RETURN = r"""
set_aside: {description: The new paths of the renamed folders., returned: success, type: list, elements: str}
"""

from collections.abc import Collection
from typing import TypedDict

from ...module_utils._admin.groups import EARLIEST, GroupsNode
from ...module_utils._admin.module import BOOTSTRAP, KafkaModule
from ...module_utils._admin.node import AdminError, ask_all, first_current
from ...module_utils._admin.topics import Partition
from ...module_utils._base.endpoint import Endpoint
from ...module_utils._base.programs import run_program
from ...module_utils._base.text import shorten_names
from ...module_utils._base.waiting import Wait
from ...module_utils._guard.starts import must_fetch_again
from ...module_utils._host.cut_copies import find_cut_copies, set_aside
from ...module_utils._host.storage import CONFIG, has_tiered_storage, read_layout
from ...module_utils._steps.step import report_errors

OPTIONS = {
    **BOOTSTRAP,
    "node_id": {"type": "int", "required": True},
    "config": {"type": "path", "default": CONFIG},
}
# A broker that was killed stays in sync until it is fenced, after 9 s by default.
WAIT_SECONDS = 40


def read_leaders(module: KafkaModule, names: Collection[str]) -> dict[Partition, int]:
    """Return the named partitions that another broker leads while this one is out of sync, each with the leader's oldest offset."""
    broker, wait = module.params["node_id"], Wait(WAIT_SECONDS, pause=1)
    with first_current(GroupsNode, module.read_bootstrap()) as node:
        for _attempt in wait:
            metadata = node.metadata()
            led = [item for item in metadata.partitions if item.name in names and item.leader >= 0]
            if all(broker not in item.isr for item in led):
                break

    def ask(leader: int, endpoint: Endpoint) -> dict[Partition, int]:
        own = {item[:2]: item for item in led if item.leader == leader and broker not in item.isr}
        with GroupsNode(endpoint) as other:
            return {own[name]: start for name, start in other.find_offsets(dict.fromkeys(own, EARLIEST)).items()}

    leaders = {item.leader for item in led} - {broker}
    answers, _silent = ask_all({key: place for key, place in metadata.endpoints.items() if key in leaders}, ask)
    starts: dict[Partition, int] = {}
    for answer in answers.values():
        starts.update(answer)
    return starts


class CutCopiesResult(TypedDict):
    """The module's result."""

    changed: bool
    set_aside: list[str]


def renew_copies(module: KafkaModule) -> CutCopiesResult:
    """Set the copies aside. The only broker of a cluster has nothing to fetch."""
    broker, (_metadata, directories) = module.params["node_id"], read_layout(module.params["config"])
    is_tiered = has_tiered_storage(module.params["config"])
    is_cut = bool(module.params["bootstrap"] and not is_tiered and find_cut_copies(directories))
    if module.check_mode or not is_cut:
        return {"changed": is_cut, "set_aside": []}
    with report_errors(module):
        run_program("systemctl", "stop", "kafka.service", check=True)
    # Search again, because a running broker may have been deleting a segment itself.
    cut = find_cut_copies(directories)
    try:
        leaders = read_leaders(module, cut) if cut else {}
    except AdminError:
        leaders = {}
    names = [
        item.name for item, start in leaders.items() if must_fetch_again(item, broker, cut[item.name].start, start)
    ]
    paths = set_aside([cut[name].folder for name in names], directories)
    if paths:
        module.warn(
            f"Broker {broker} had lost the oldest segments of {shorten_names(names)}, and is fetching all their messages again. "
            f"When the broker is in sync, delete the old copies: {shorten_names(paths)}."
        )
    if unknown := sorted(cut.keys() - {item.name for item in leaders}):
        module.warn(
            f"Broker {broker} has lost the oldest segments of {shorten_names(unknown)}, and no other broker leads these partitions. "
            "If another broker still has those messages, it will delete them when this broker becomes the leader. To prevent that, "
            "wait for another leader, stop Kafka here, move these partitions' folders out of the data directory, "
            "and run kraftops.kafka.site."
        )
    return {"changed": True, "set_aside": paths}


def main() -> None:
    """Run the module."""
    KafkaModule(OPTIONS).run_action(renew_copies)


if __name__ == "__main__":
    main()
