# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Determine which cluster the disks belong to, and what each node may do: start, resume, join, or nothing.

The rules keep a cluster's identity and its committed metadata (KIP-853, KIP-858):

- a new cluster id is created only if every node answered in this run and is blank;
- the initial controllers, with random directory ids, are recorded on every node before any of them is formatted;
- once any node has started, a blank controller is never formatted as the voter that it was: it would vote with an empty log;
- a directory that was formatted before and is now empty or on another file system is not used.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from typing import Optional

from .._base.addresses import normalize_host
from .._base.endpoint import Endpoint
from .._base.next_step import NextStep
from .._base.problems import Obstacle, Problem
from .._guard.start_refusals import advise_replacement
from .._host.storage import list_records
from .._model.model import Node
from .._model.settings import AUTO
from .._results.directories import DirectoryRecord, Manifest
from .._results.host_report import HostReport
from .._results.installations import OtherProcess
from .._results.preflight import Formatting, SpecialCases, StoragePlan
from .directories import (
    Disk,
    check_formatted,
    check_place,
    check_same,
    check_twice,
    check_unformatted,
    is_replaceable,
)
from .moved_directories import find_metadata, find_record
from .takeover import find_strangers

RECOVER = NextStep(
    "Mount the disks of the controllers. If they are lost, see what a recovery would do", "recover_quorum"
)


@dataclass(frozen=True)
class Member:
    """One node of the cluster as it answered; `in_run` is false outside the limit.

    `report` is None for one that did not answer, and for one that is skipped for the reason in `left_alone`.
    """

    node: Node
    report: Optional[HostReport]
    disks: list[Disk] = field(default_factory=list)
    in_run: bool = True
    left_alone: str = ""
    leaves: bool = False
    """Whether the run removes the node, so that its disks need not be usable."""

    @property
    def name(self) -> str:
        """The inventory name."""
        return self.node.name

    @property
    def manifest(self) -> Optional[Manifest]:
        """The manifest on this node, or None."""
        return self.report["manifest"] if self.report else None

    @property
    def is_controller(self) -> bool:
        """Whether the node votes."""
        return "controller" in self.node.roles

    @property
    def metadata_disk(self) -> Disk:
        """The directory of the metadata log."""
        return self.disks[0]

    @property
    def started(self) -> bool:
        """Whether Kafka has ever been started here: it runs now, or the manifest says so, or its disks were accepted with their data."""
        marked = bool(self.manifest and self.manifest["started"])
        return self.is_active or marked or any(disk.is_taken_over for disk in self.disks)

    @property
    def is_active(self) -> bool:
        """Whether kafka.service has a process."""
        return bool(self.report and self.report["kafka_active"])

    @property
    def strangers(self) -> list[OtherProcess]:
        """The Kafka processes that another installation runs here."""
        return find_strangers(self.report) if self.report else []

    @property
    def cluster_ids(self) -> set[str]:
        """The cluster ids on this node: the id in its manifest or, without a manifest, the ids in its directories."""
        if self.manifest:
            return {self.manifest["cluster_id"]}
        return {disk.meta["cluster_id"] for disk in self.disks if disk.meta}


def directories_of(node: Node) -> list[str]:
    """Return a node's directories, each once, with the metadata directory first."""
    return list(dict.fromkeys([node.metadata_log_dir, *node.log_dirs]))


def join_member(
    node: Node,
    report: Optional[HostReport],
    accepted: frozenset[str],
    in_run: bool = True,
    replaced: bool = False,
) -> Member:
    """Combine the model, the node's report and what the operator accepted, by directory or by naming the node as `replaced`."""
    if report is None:
        return Member(node, None, in_run=in_run)
    directories = {item["path"]: item for item in report["directories"]}
    directories[node.metadata_log_dir] = find_metadata(report, node.metadata_log_dir, node.log_dirs)
    records = {path: find_record(report, directories[path], directories_of(node)) for path in directories_of(node)}
    name = node.name
    if replaced:
        accepted |= {
            f"{name}:{path}" for path in directories_of(node) if is_replaceable(directories[path], records.get(path))
        }
    disks = []
    for path in directories_of(node):
        variable = "kafka_log_dirs" if path in node.log_dirs else "kafka_metadata_log_dir"
        disks.append(
            Disk(name, node.node_id, variable, directories[path], records.get(path), f"{name}:{path}" in accepted)
        )
    return Member(node, report, disks, in_run)


def check_disks(members: list[Member]) -> list[Problem]:
    """Check every directory of every node that answered."""
    problems = []
    for item in members:
        for disk in item.disks:
            problems += check_formatted(disk, disk.meta, item.manifest) if disk.meta else check_unformatted(disk)
            problems += check_place(disk)
        problems += check_same(item.disks) + check_twice(item.disks)
    return problems


def check_one_cluster(name: str, members: list[Member]) -> list[Problem]:
    """Check that all nodes with a cluster id have the same one."""
    places: dict[str, list[str]] = {}
    for item in members:
        for cluster_id in item.cluster_ids:
            places.setdefault(cluster_id, []).append(item.name)
    if len(places) < 2:
        return []
    listed = "; ".join(f"{cluster_id} on {', '.join(hosts)}" for cluster_id, hosts in sorted(places.items()))
    fix = "Give the hosts of the other cluster their own kafka_cluster_name, or remove them from this inventory"
    return [Problem("", "kafka_cluster_name", name, f"its nodes belong to {len(places)} clusters: {listed}", fix)]


def check_complete(name: str, members: list[Member], state: str) -> list[Problem]:
    """Require every node until one has started: a node that did not answer could have another identity.

    A node outside the limit would neither record the identity nor be formatted, and would be rejected once the others have started.
    """
    silent = [item.name for item in members if item.report is None and not item.left_alone]
    alone = [f"{item.name} ({item.left_alone})" for item in members if item.left_alone]
    outside = [item.name for item in members if not item.in_run]
    problems = []
    if silent:
        why = f"{state}, and these nodes did not answer: {', '.join(silent)}"
        fix = "The first start needs every node. Make them reachable and run again"
        problems.append(Problem("", "kafka_cluster_name", name, why, fix))
    if alone:
        why = f"{state}, and these nodes are skipped: {', '.join(alone)}"
        fix = "The first start needs every node. Run again when they may be started"
        problems.append(Problem("", "kafka_cluster_name", name, why, fix))
    if outside:
        why = f"{state}, and these nodes are outside the limit of this run: {', '.join(outside)}"
        fix = "The first start needs every node. Run again without --limit"
        problems.append(Problem("", "kafka_cluster_name", name, why, fix))
    return problems


def check_strangers(members: list[Member]) -> list[Problem]:
    """Reject a node with a running Kafka that this collection did not set up: a second one would start beside it."""
    problems = []
    for item in members:
        for other in item.strangers:
            why = f"runs Kafka in {other['metadata_log_dir']}, and this collection has not set it up"
            fix = "Describe that node in the inventory, as kraftops.kafka.adopt does, so that a second Kafka does not start next to it"
            problems.append(Problem(item.name, other["unit"] or "process", "", why, fix))
    fix = "Stop and remove that Kafka, or remove the host from this inventory"
    why = "already runs but was not set up by this collection (no manifest), and these Kafka directories are not formatted: "
    for item in members:
        blank = [disk.path for disk in item.disks if not disk.meta]
        if item.is_active and not item.manifest and blank and not item.strangers:
            problems.append(Problem(item.name, "kafka.service", "", why + ", ".join(blank), fix))
    return problems


def check_lost(name: str, members: list[Member], cluster_id: str) -> list[Problem]:
    """Stop if no controller has the cluster's metadata any more: observers would wait for voters forever."""
    controllers = [item for item in members if item.is_controller]
    if not controllers or any(item.report is None or item.metadata_disk.meta for item in controllers):
        return []
    blank = ", ".join(item.name for item in controllers)
    why = f"the nodes belong to cluster {cluster_id}, but all of its controllers are blank: {blank}"
    fix = (
        "Mount the controllers' disks. If they are lost, run kraftops.kafka.recover_quorum. Only if you give up that cluster and all its "
        "data: stop Kafka, remove /etc/kafka/manifest.json and empty Kafka's directories on every node, and run again"
    )
    return [Obstacle("", "kafka_cluster_name", name, why, fix, RECOVER)]


def lead_to_recovery(members: list[Member], problems: list[Problem]) -> list[Problem]:
    """Return the problems with a recovery as their next step if no majority of the voters has a log left: replace.yml needs a quorum."""
    controllers = [item for item in members if item.is_controller]
    kept = [item for item in controllers if not item.report or item.metadata_disk.meta]
    lost = [item for item in controllers if item not in kept and _was_voter(item, members)]
    if not lost or len(kept) > len(lost):
        return problems
    return [replace(item, step=RECOVER) if isinstance(item, Obstacle) else item for item in problems]


def is_initial_voter(member: Member, members: Iterable[Member]) -> bool:
    """Return whether any node's manifest lists a node among the initial controllers."""
    node_ids: set[str] = set()
    for other in members:
        if other.manifest:
            node_ids.update(voter.partition("@")[0] for voter in other.manifest["initial_controllers"].split(","))
    return str(member.node.node_id) in node_ids


def _was_voter(member: Member, members: list[Member]) -> bool:
    return member.metadata_disk.was_formatted or is_initial_voter(member, members)


def check_blank_controllers(members: list[Member]) -> list[Problem]:
    """Reject controllers that were voters when the cluster started, and have no metadata log now. New ones join as observers."""
    problems: list[Problem] = []
    for item in members:
        if (
            item.report is None
            or item.leaves
            or not item.is_controller
            or item.metadata_disk.meta
            or item.metadata_disk.accepted
        ):
            continue
        if item.metadata_disk.was_formatted or not _was_voter(item, members):
            continue  # an emptied disk has its own message
        why = "is a blank controller, but the cluster has started without it: as a voter with an empty log it could lose committed metadata"
        fix = f"Mount its disk. If the disk or the host was replaced, run kraftops.kafka.replace with kafka_replace={item.name}"
        problems.append(
            Obstacle(
                item.name, "kafka_metadata_log_dir", item.metadata_disk.path, why, fix, advise_replacement(item.name)
            )
        )
    return problems


def initial_controllers(members: list[Member]) -> str:
    """Return the initial voters for `kafka-storage format --initial-controllers`, with new directory ids."""
    voters = sorted((item for item in members if item.is_controller), key=lambda item: item.node.node_id)
    return ",".join(
        format_voter(item.node) + ":" + item.report["proposal"]["directory_id"] for item in voters if item.report
    )


def format_voter(node: Node) -> str:
    """Return `id@host:port` of a controller; Kafka reads brackets around an IPv6 address (KIP-853, DynamicVoter)."""
    return f"{node.node_id}@{Endpoint.parse(node.controller)}"


def voter_meaning(text: str) -> str:
    """Return a voter's `id@host:port` in its canonical form."""
    node_id, _at, place = text.partition("@")
    endpoint = Endpoint.parse(place)
    return f"{node_id}@{Endpoint(normalize_host(endpoint.host), endpoint.port)}"


def recorded_voters(members: list[Member]) -> tuple[str, list[Problem]]:
    """Return the initial voters that an interrupted first run recorded, checked against the current inventory."""
    recorded = sorted({item.manifest["initial_controllers"] for item in members if item.manifest})
    name = members[0].node.cluster
    fix = (
        "Restore the previous inventory and run again, or remove /etc/kafka/manifest.json "
        "and Kafka's directories on every node of this cluster (nothing has started yet)"
    )
    if len(recorded) != 1:
        why = "the nodes recorded different initial controllers:  " + " and ".join(recorded)
        return "", [Problem("", "kafka_cluster_name", name, why, fix)]
    expected = {item.rsplit(":", 1)[0] for item in recorded[0].split(",")}
    declared = {format_voter(item.node) for item in members if item.is_controller}
    if set(map(voter_meaning, expected)) != set(map(voter_meaning, declared)):
        why = (
            f"the interrupted first run recorded the controllers {', '.join(sorted(expected))}, "
            f"but the inventory has {', '.join(sorted(declared))}"
        )
        return "", [Problem("", "kafka_controllers", name, why, fix)]
    return recorded[0], []


def format_mode(item: Member, first_start: bool) -> str:
    """Return how `kafka-storage format` must be called on a node: none, initial, observer or broker."""
    if item.report is None or item.is_active or all(disk.meta for disk in item.disks):
        return "none"
    if not item.is_controller:
        return "broker"
    return "initial" if first_start else "observer"


def planned_record(disk: Disk) -> DirectoryRecord:
    """Return a directory's entry in the manifest: unchanged once formatted, unless the operator accepted a change."""
    if disk.record and disk.was_formatted and not disk.accepted:
        return disk.record
    return {
        "mountpoint": disk.found["mountpoint"],
        "uuid": disk.found["uuid"],
        "fstype": disk.found["fstype"],
        "formatted": bool(disk.meta),
        "directory_id": disk.meta["directory_id"] if disk.meta else "",
    }


def planned_manifest(item: Member, cluster_id: str, voters: str) -> Manifest:
    """Return the manifest that a node must have before anything else on it changes."""
    manifest: Manifest = {
        "cluster_id": cluster_id,
        "cluster_name": item.node.cluster,
        "node_id": item.node.node_id,
        "initial_controllers": item.manifest.get("initial_controllers", voters) if item.manifest else voters,
        "started": item.started,
        "directories": {**list_records(item.manifest), **{disk.path: planned_record(disk) for disk in item.disks}},
    }
    if item.node.tuning != AUTO:
        manifest["tuning"] = item.node.tuning
    return manifest


@dataclass(frozen=True)
class Decision:
    """The cluster's identity, and what each node that answered may do."""

    cluster_id: str
    problems: list[Problem]
    nodes: dict[str, StoragePlan]
    first_start: bool = False


def judge_cluster(name: str, members: list[Member]) -> Decision:
    """Decide for one cluster. If there are problems, none of its nodes may be changed."""
    # The disks of another installation are in use. Do not ask the operator to accept them as new.
    problems = (
        check_disks([item for item in members if not item.strangers and not item.leaves])
        + check_strangers(members)
        + check_one_cluster(name, members)
    )
    cluster_id, voters, first_start = "", "", False
    known = sorted(set().union(*(item.cluster_ids for item in members)))
    written_down = any(item.manifest for item in members)
    if all(item.leaves for item in members):
        cluster_id = next(iter(known), "")
    elif not known:
        problems += check_complete(name, members, "the cluster does not exist yet")
        cluster_id, voters, first_start = new_cluster_id(members), initial_controllers(members), True
    elif written_down and not any(item.started for item in members):
        problems += check_complete(name, members, "its first start was interrupted")
        voters, mismatches = recorded_voters(members)
        problems += mismatches
        cluster_id, first_start = known[0], True
    else:
        cluster_id = known[0]
        problems += check_lost(name, members, cluster_id) or check_blank_controllers(members)
        problems = lead_to_recovery(members, problems)
        voters = next((item.manifest["initial_controllers"] for item in members if item.manifest), "")
    nodes = {item.name: plan_node(item, cluster_id, voters, first_start) for item in members if item.report is not None}
    return Decision(cluster_id, problems, nodes, first_start)


def new_cluster_id(members: list[Member]) -> str:
    """Return the new id that the first node of the cluster proposed."""
    return next((str(item.report["proposal"]["cluster_id"]) for item in members if item.report), "")


def added_directories(item: Member) -> Formatting:
    """Return the blank directories added to a running node, and how to format them while it is stopped."""
    blank = [disk.path for disk in item.disks if not disk.meta]
    if not blank or not item.report or not item.report["kafka_active"]:
        return {"format": "none", "directories": []}
    return {"format": "observer" if item.is_controller else "broker", "directories": blank}


def plan_node(item: Member, cluster_id: str, voters: str, first_start: bool) -> StoragePlan:
    """Return the plan for a node: its manifest, how to format it, and which directories to format."""
    mode = format_mode(item, first_start)
    return {
        "cluster_id": cluster_id,
        "format": mode,
        "directories": [disk.path for disk in item.disks if not disk.meta] if mode != "none" else [],
        "added": added_directories(item),
        "manifest": planned_manifest(item, cluster_id, voters),
        "started": item.started,
        **describe_special(item, first_start),
    }


def describe_special(item: Member, first_start: bool) -> SpecialCases:
    """Return the facts that apply to only a few nodes."""
    is_named = any(disk.accepted for disk in item.disks)
    has_other_log = bool(item.report and item.report.get("metadata_logs"))
    special: SpecialCases = {}
    if first_start:
        special["first_start"] = True
    if not item.manifest and not is_named and not first_start:
        special["is_unknown"] = True
    if set(list_records(item.manifest)) - {disk.path for disk in item.disks}:
        special["has_former"] = True
    if source := item.metadata_disk.found.get("moved_from"):
        special["metadata_from"] = source
    if not item.is_active and not has_other_log and not first_start:
        special["metadata_is_new"] = True
    return special
