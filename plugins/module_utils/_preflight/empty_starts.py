# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which nodes would start without data that their cluster believes them to have, as questions for the guard."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from .._results.preflight import FormatQuestion, GuardedNode
from .cluster_identity import Member
from .directories import Disk


def is_emptied(member: Member, disk: Disk) -> bool:
    """Return whether a directory takes the place of another one: that of a replaced disk, or of a reinstalled host.

    A directory that is only added never had replicas. Nor is one asked about again after a run has recorded it as new: the guard has
    permitted that, and a node cannot get in sync before it starts.
    """
    if not disk.meta:
        return disk.accepted or not member.manifest
    recorded = disk.record.get("directory_id") if disk.record else None
    return bool(recorded) and recorded != disk.meta["directory_id"]


def find_emptied(members: Sequence[Member]) -> list[Member]:
    """Return the nodes of the run with such a directory."""
    brokers = [item for item in members if "broker" in item.node.roles]
    # After a first run that ended between controllers and brokers, no broker can be asked, and none has a copy to lose.
    is_unused = any(item.manifest for item in brokers) and all(item.report and not item.started for item in brokers)
    return [
        item for item in members if item.in_run and ((_loses_replicas(item) and not is_unused) or _loses_votes(item))
    ]


def _loses_replicas(member: Member) -> bool:
    data = (disk for disk in member.disks if disk.path in member.node.log_dirs)
    return "broker" in member.node.roles and any(is_emptied(member, disk) for disk in data)


def _loses_votes(member: Member) -> bool:
    return member.is_controller and bool(member.disks) and is_emptied(member, member.metadata_disk)


def ask_about(
    emptied: Sequence[Member], witnesses: Sequence[Member], cluster_id: str, confirmed: Collection[str]
) -> FormatQuestion:
    """Return the options of kafka_data_guard for these nodes; empty without any. `witnesses` are all nodes that it may ask."""
    if not emptied:
        return {}
    brokers = [item for item in emptied if _loses_replicas(item)]
    return {
        "nodes": [_describe_node(item) for item in witnesses],
        "action": "format",
        "brokers": [item.node.node_id for item in brokers],
        "controllers": [item.node.node_id for item in emptied if _loses_votes(item)],
        "cluster_id": cluster_id,
        "kept": {str(item.node.node_id): _list_kept(item) for item in brokers},
        "confirmed": sorted(confirmed),
    }


def _describe_node(member: Member) -> GuardedNode:
    node = member.node
    return {
        "name": node.name,
        "node_id": node.node_id,
        "broker": node.broker,
        "controller": node.controller,
        "available": member.report is not None,
    }


def _list_kept(member: Member) -> list[str]:
    partitions: list[str] = []
    for disk in member.disks:
        if disk.meta and not is_emptied(member, disk):
            partitions += disk.found.get("partitions", ())
    return partitions


def plan_questions(
    members: Sequence[Member], cluster_id: str, confirmed: Collection[str]
) -> tuple[FormatQuestion, dict[str, FormatQuestion]]:
    """Return the question about all nodes together, for the plan, and by node the one that it asks right before it is formatted."""
    emptied = find_emptied(members)
    others = [item for item in members if item not in emptied]
    own = {item.name: ask_about([item], [item, *others], cluster_id, confirmed) for item in emptied}
    return ask_about(emptied, members, cluster_id, confirmed), own
