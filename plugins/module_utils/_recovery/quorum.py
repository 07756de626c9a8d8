# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide whether and how a quorum that has lost its majority can be recovered.

The lost controllers get back what they were: their node id, their directory id, and the best copy of the metadata log that is left. Each
decision is made from what the disks and the controllers say now, so a run that was killed is resumed by the next one.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import asdict, dataclass, field
from typing import Any, Optional, TypedDict

from .._base.majority import count_majority
from .._base.next_step import AGAIN, NextStep, Refusal, merge_steps
from .._base.text import shorten_names
from .._config.voter_addresses import refuse_moves
from .._guard.actions import Known, Restore
from .._guard.start_refusals import advise_replacement
from .._guard.verdict import judge_action
from .._host.installation import find_predecessor
from .._host.metadata_log import Position
from .._model.model import Model, Node
from .._model.results import HostResults, RunResults
from .._results.directories import Directory
from .._results.host_report import HostReport
from .._results.node_status import MetadataInfoResult
from .._results.stored_logs import MetadataLog

VARIABLE = "kafka_recover_from"
LOOK = NextStep("Look at the copies of the metadata log", "recover_quorum")


class VoterIdentity(TypedDict):
    """What the meta.properties of a controller says."""

    cluster_id: str
    node_id: int
    directory_id: str


@dataclass(frozen=True)
class Member:
    """A node as it answered. It has a `report` only if it `has_answered`, and a `log` only if it `has_log`."""

    node: Node
    host_report: Optional[HostReport]
    metadata_log: Optional[MetadataLog]
    leader_id: int
    """The active controller according to this one; -1 if it knows none."""

    @property
    def name(self) -> str:
        """The inventory name."""
        return self.node.name

    @property
    def has_answered(self) -> bool:
        """Whether its host has sent a report."""
        return bool(self.host_report)

    @property
    def has_log(self) -> bool:
        """Whether it has a copy of the metadata log."""
        return bool(self.metadata_log)

    @property
    def is_running(self) -> bool:
        """Whether Kafka is known to run there."""
        return bool(self.host_report and self.host_report.get("kafka_active"))

    @property
    def report(self) -> HostReport:
        """The report of its host."""
        if not self.host_report:
            raise LookupError(f"{self.name} did not answer")
        return self.host_report

    @property
    def log(self) -> MetadataLog:
        """Its copy of the metadata log."""
        if not self.metadata_log:
            raise LookupError(f"{self.name} has no copy of the metadata log")
        return self.metadata_log

    @property
    def end(self) -> Position:
        """The end of its copy."""
        return Position(self.log["epoch"], self.log["offset"])

    @property
    def disk(self) -> Directory:
        """The directory of the metadata log."""
        return next(item for item in self.report["directories"] if item["path"] == self.node.metadata_log_dir)

    def is_voter(self, directory_id: str) -> bool:
        """Return whether its disk is that of the voter, with its log."""
        return bool(self.has_log and self.disk["meta"] and self.disk["meta"]["directory_id"] == directory_id)

    @property
    def empty_data(self) -> list[str]:
        """The data directories that have lost their content; one of them may have the metadata log too."""
        only_metadata = self.node.metadata_log_dir not in self.node.log_dirs
        disks = (item for item in self.report["directories"] if not (only_metadata and item is self.disk))
        return [item["path"] for item in disks if not item["meta"]]

    @property
    def is_prepared(self) -> bool:
        """Whether an interrupted recovery has placed the log, but not the identity, which comes last."""
        return bool(self.has_log and not self.disk["meta"])


@dataclass(frozen=True)
class Recovery:
    """What a recovery would do, or does if `confirmed`."""

    lines: list[str]
    problems: list[str] = field(default_factory=list)
    confirmed: bool = False
    source: str = ""
    """The host with the best copy of the metadata log; empty if no controller has lost its own."""
    epoch: int = 0
    """Higher than every epoch in which a node has taken part."""
    voters: list[str] = field(default_factory=list)
    """The hosts of all controllers that vote."""
    hosts: list[str] = field(default_factory=list)
    """The hosts of the cluster that answered."""
    lost: dict[str, VoterIdentity] = field(default_factory=dict)
    """The identity of each lost controller."""
    bare: list[str] = field(default_factory=list)
    """The controllers on new hosts, without Kafka."""
    manifest: dict[str, str] = field(default_factory=dict)
    """What their manifests have in common with the others."""
    starting: list[str] = field(default_factory=list)
    """The controllers that are stopped and have Kafka."""
    blank: list[str] = field(default_factory=list)
    """The controllers that are also brokers, and have lost a data directory."""
    next_steps: list[NextStep] = field(default_factory=list)
    """The ways out of the problems; without any, what follows this run."""

    def as_dict(self) -> dict[str, Any]:
        """Return it as plain data."""
        return asdict(self)


@dataclass(frozen=True)
class Quorum:
    """The members of a cluster, compared with the voters that the best copy of the log names."""

    name: str
    members: dict[str, Member]
    chosen: str

    @property
    def copies(self) -> list[Member]:
        """The members with a copy, the best first."""
        return sorted((item for item in self.members.values() if item.has_log), key=lambda item: item.end, reverse=True)

    @property
    def directory_ids(self) -> dict[int, str]:
        """The directory id of each voter, by its node id."""
        voters = self.copies[0].log["voters"] if self.copies else []
        return {voter["node_id"]: voter["directory_id"] for voter in voters}

    @property
    def voters(self) -> list[Member]:
        """The members that vote."""
        return [item for item in self.members.values() if item.node.node_id in self.directory_ids]

    @property
    def lost(self) -> list[Member]:
        """The voters that answered and do not have their log any more."""
        return [
            item
            for item in self.voters
            if item.has_answered and not item.is_voter(self.directory_ids[item.node.node_id])
        ]

    @property
    def kept(self) -> list[Member]:
        """The voters that have their log."""
        return [item for item in self.voters if item.has_answered and item not in self.lost]

    @property
    def has_majority(self) -> bool:
        """Whether the controllers that are left can elect a leader."""
        return len(self.kept) >= count_majority(len(self.directory_ids))

    @property
    def needs_restore(self) -> bool:
        """Whether the lost controllers get their logs back: there is no majority without them, or a recovery has begun."""
        return bool(self.lost) and (not self.has_majority or all(item.is_prepared for item in self.lost))

    @property
    def leader(self) -> Optional[Member]:
        """The active controller."""
        return next((item for item in self.members.values() if item.leader_id == item.node.node_id), None)

    @property
    def is_forgetful(self) -> bool:
        """Whether the leader has never seen what another node has: its quorum began with empty logs."""
        return bool(self.leader and self.leader.has_log and self.leader.end.epoch < self.copies[0].end.epoch)


def read_member(node: Node, results: Optional[HostResults]) -> Member:
    """Return a node with its answers."""
    report = results.report.get("report") if results else None
    answer: MetadataInfoResult = results.metadata if results and report else {}
    return Member(node, report, answer.get("log"), answer.get("leader_id", -1))


def plan_recovery(model: Model, results: RunResults, chosen: str) -> Recovery:
    """Plan the recovery of the cluster of the `chosen` host, or only look at all clusters if it is empty."""
    if chosen and chosen not in model.nodes:
        return Recovery([], [f"{VARIABLE} = {chosen}: no host in group kafka has this name."], next_steps=[LOOK])
    names = [model.nodes[chosen].cluster] if chosen else list(model.clusters)
    found = [judge_quorum(read_quorum(model, name, results, chosen)) for name in names]
    if chosen:
        return found[0]
    lines, problems, steps = [], [], []
    for recovery in found:
        lines += recovery.lines
        problems += recovery.problems
        steps += recovery.next_steps
    return Recovery(lines, problems, next_steps=steps)


def read_quorum(model: Model, name: str, results: RunResults, chosen: str) -> Quorum:
    """Return the quorum of a cluster."""
    members = {node.name: read_member(node, results.get(node.name)) for node in model.nodes_of(name)}
    return Quorum(name, members, chosen)


def judge_quorum(quorum: Quorum) -> Recovery:
    """Decide for one cluster."""
    name, lost = quorum.name, quorum.lost
    foreign = judge_action(describe_restore(quorum), Known()) if quorum.copies else []
    if foreign:
        return refuse_recovery(name, [], foreign)
    is_healthy = bool(quorum.leader) and not lost and not quorum.is_forgetful
    if quorum.leader and is_healthy:
        lines = [f"{name}: {quorum.leader.name} leads the quorum, and no controller has lost its metadata log."]
        silent = shorten_names(item.name for item in quorum.members.values() if not item.has_answered)
        lines += [f"{name}: {silent} did not answer. The quorum needs no recovery for that."] if silent else []
    else:
        lines = [f"{name}: {text}" for text in describe_quorum(quorum)]
    obstacles = [] if is_healthy else list(find_obstacles(quorum))
    if obstacles or not quorum.copies:
        return refuse_recovery(name, lines, obstacles)
    # With a majority of intact logs, the quorum only has to start. replace.yml then deals with the others.
    lost = lost if quorum.needs_restore else []
    voters = quorum.voters if lost else quorum.kept
    epochs = [max(item.log["epoch"], item.log["state_epoch"]) for item in quorum.copies]
    return Recovery(
        lines,
        confirmed=bool(quorum.chosen),
        source=(quorum.chosen or quorum.copies[0].name) if lost else "",
        epoch=max(epochs) + 1,
        voters=[item.name for item in voters],
        hosts=[item.name for item in quorum.members.values() if item.has_answered],
        lost={item.name: find_identity(quorum, item) for item in lost},
        bare=[item.name for item in voters if not item.report["kafka_version"]],
        manifest=find_manifest(quorum),
        starting=[item.name for item in voters if item.report["kafka_version"] and not item.report["kafka_active"]],
        blank=[item.name for item in quorum.voters if item.has_answered and item.empty_data],
        next_steps=[] if is_healthy else list(find_next(quorum)),
    )


def refuse_recovery(name: str, lines: list[str], refusals: list[Refusal]) -> Recovery:
    """Return a recovery that does nothing."""
    problems = [f"{name}: {refusal}." for refusal in refusals]
    return Recovery(lines, problems, next_steps=merge_steps(refusal.step for refusal in refusals))


def find_next(quorum: Quorum) -> Iterator[NextStep]:
    """Yield what follows a run that only looks, or one that has recovered the quorum."""
    stopped = [item for item in quorum.kept if not item.report["kafka_active"]]
    bare = [item for item in quorum.voters if not item.report["kafka_version"]]
    blank = [
        item.name for item in quorum.voters if item.empty_data or (item in quorum.lost and not quorum.needs_restore)
    ]
    if not quorum.chosen and (quorum.needs_restore or stopped):
        text = "If the disks are lost for good, recover the quorum" if quorum.needs_restore else "Start the controllers"
        yield NextStep(text, "recover_quorum", {VARIABLE: quorum.copies[0].name})
    elif not quorum.chosen:
        yield NextStep("Find out why the controllers do not reach each other", "doctor")
    elif blank:
        yield advise_replacement(",".join(blank))
    elif bare:
        yield NextStep("Set up the new hosts", "site")


def describe_restore(quorum: Quorum) -> Restore:
    """Return the recovery as an action for the guard. The cluster's id is the one in the manifests with its name."""
    members = [item for item in quorum.members.values() if item.has_answered]
    manifests = {item.name: item.report["manifest"] for item in members if item.report["manifest"]}
    disks = {item.name: item.disk["meta"]["cluster_id"] for item in members if item.disk["meta"]}
    ids = {manifest["cluster_id"] for manifest in manifests.values() if manifest["cluster_name"] == quorum.name}
    ids = ids or {manifest["cluster_id"] for manifest in manifests.values()} or set(disks.values())
    expected = ids.pop() if len(ids) == 1 else ""
    foreign = {
        host: manifest["cluster_id"] for host, manifest in manifests.items() if manifest["cluster_id"] != expected
    }
    return Restore(expected, {**disks, **foreign})


def find_manifest(quorum: Quorum) -> dict[str, str]:
    """Return what all manifests of the cluster have in common."""
    manifests = (item.report["manifest"] for item in quorum.members.values() if item.has_answered)
    manifest = next(filter(None, manifests), None)
    if manifest is None:
        return {}
    return {
        key: manifest[key] for key in ("cluster_id", "cluster_name", "initial_controllers", "tuning") if key in manifest
    }


def find_identity(quorum: Quorum, member: Member) -> VoterIdentity:
    """Return what the metadata directory of a lost controller must say."""
    cluster_id = next(item.disk["meta"]["cluster_id"] for item in quorum.copies if item.disk["meta"])
    node_id = member.node.node_id
    return {"cluster_id": cluster_id, "node_id": node_id, "directory_id": quorum.directory_ids[node_id]}


def describe_quorum(quorum: Quorum) -> Iterator[str]:
    """Yield what is lost, which copies are left, and what a recovery does."""
    lost, copies = [item.name for item in quorum.lost], quorum.copies
    if not lost and not quorum.leader:
        stopped = [item.name for item in quorum.voters if not item.is_running]
        hint = f" Kafka is stopped on {shorten_names(stopped)}." if stopped else ""
        yield f"no controller leads the quorum, but none that answered has lost its metadata log.{hint}"
    elif lost:
        yield f"{len(lost)} of {len(quorum.directory_ids)} controllers have lost their metadata log: {shorten_names(lost)}."
    if lost and not quorum.needs_restore and not quorum.leader:
        yield f"a majority can still come back: {shorten_names(item.name for item in quorum.kept)} have their metadata logs."
    for item in copies:
        yield f"copy on {item.name}: epoch {item.end.epoch}, {item.end.offset} records."
    if quorum.needs_restore and copies and not quorum.chosen:
        yield (
            f"a recovery uses the copy on {copies[0].name}. Changes of metadata that no copy has are lost: normally those of the last "
            "second before the loss, such as a new topic. Messages are not affected."
        )
        yield from describe_way(quorum)


def describe_way(quorum: Quorum) -> Iterator[str]:
    """Yield what happens to the nodes, and how to go on."""
    combined = [item.name for item in quorum.voters if item.node.is_broker and item.is_running]
    if combined:
        yield f"controllers that will restart although they are also brokers: {shorten_names(combined)}."
    blank = [item.name for item in quorum.lost if item.empty_data]
    if blank:
        yield f"nodes that have lost messages too, and will run as controllers only until they are replaced: {shorten_names(blank)}."
    yield f"until then, restart no broker. To recover: -e {VARIABLE}={quorum.copies[0].name}"


def by_hand(reason: str, work: str) -> Refusal:
    """Return a refusal after which the operator does something, and runs again."""
    return Refusal(reason, NextStep(work, AGAIN))


def find_obstacles(quorum: Quorum) -> Iterator[Refusal]:
    """Yield every reason not to recover."""
    silent = [item.name for item in quorum.members.values() if not item.has_answered]
    if silent:
        yield by_hand(
            f"{shorten_names(silent)} did not answer, and may have a better copy",
            "Make every host reachable: a lost one with its new, empty disk; remove brokers that are gone forever from the inventory",
        )
    for item in quorum.members.values():
        other = find_predecessor(item.report) if item.has_answered else None
        if other:
            reason = (
                f"{item.name} runs as {other['unit'] or 'a process without a unit'}, which this playbook cannot stop"
            )
            yield Refusal(reason, NextStep("Run kraftops.kafka.site first", "site"))
    if not quorum.copies:
        yield by_hand(
            "no host that answered has a copy of the metadata log", "Mount the disk of any controller or broker"
        )
        return
    yield from find_strangers(quorum)
    if not quorum.leader:
        nodes, logs = (item.node for item in quorum.voters), (item.log for item in quorum.copies)
        yield from refuse_moves(nodes, logs, bool(quorum.lost))
    if quorum.leader and quorum.is_forgetful:
        yield describe_forgetful(quorum.leader, quorum.copies[0])
    elif quorum.leader and quorum.lost:
        lost = [item.name for item in quorum.lost]
        reason = f"{quorum.leader.name} leads the quorum. There is nothing to recover for {shorten_names(lost)}"
        yield Refusal(reason, advise_replacement(",".join(lost)))
    elif quorum.needs_restore:
        yield from check_disks(quorum)
        yield from check_choice(quorum)


def describe_forgetful(leader: Member, best: Member) -> Refusal:
    """Describe a quorum of controllers that were formatted as on a first start, and what to do about it.

    An election between two answers looks the same, so ask for a second look.
    """
    return by_hand(
        f"{leader.name} leads in epoch {leader.end.epoch}, but {best.name} has records of epoch {best.end.epoch}",
        "Run this again. If the message is the same, controllers were formatted after a loss, and their quorum began with an empty log. "
        "As soon as that quorum reaches the higher epoch, the brokers stop and set all topics aside. Stop Kafka on these controllers at "
        "once, move away what is in their kafka_metadata_log_dir, and run this again",
    )


def find_strangers(quorum: Quorum) -> Iterator[Refusal]:
    """Yield why the voters of the log are not those of the inventory."""
    if not quorum.directory_ids:
        step = NextStep("Bring back the disks of a majority of the controllers, and start them", "site")
        yield Refusal("the quorum is static (kraft.version 0), and this playbook recovers only dynamic ones", step)
    known = {item.node.node_id for item in quorum.members.values() if item.node.is_controller}
    missing = [str(node_id) for node_id in quorum.directory_ids if node_id not in known]
    if missing:
        yield by_hand(
            f"controller {', '.join(missing)} votes, but is not in the inventory", "Add it to kafka_controllers"
        )


def check_disks(quorum: Quorum) -> Iterator[Refusal]:
    """Yield which lost controllers cannot get their log back yet."""
    for item in quorum.lost:
        path, place = item.node.metadata_log_dir, item.disk["mountpoint"]
        manifest = item.report["manifest"]
        record = manifest.get("directories", {}).get(path) if manifest else None
        if record and record.get("mountpoint", place) != place:
            yield by_hand(
                f"{item.name}: {path} was on {record['mountpoint']}, and is now on {place}",
                "Mount the old disk or a new one there",
            )


def check_choice(quorum: Quorum) -> Iterator[Refusal]:
    """Yield why the copy that the operator chose is not taken."""
    if not quorum.chosen:
        return
    chosen, best = quorum.members[quorum.chosen], quorum.copies[0]
    step = NextStep(f"Take that of {best.name}", "recover_quorum", {VARIABLE: best.name})
    if not chosen.has_log:
        yield Refusal(f"{VARIABLE} = {chosen.name}: it has no copy of the metadata log", step)
    elif chosen.end < best.end:
        reason = (
            f"{VARIABLE} = {chosen.name}: its copy ends in epoch {chosen.end.epoch} after {chosen.end.offset} records, that of "
            f"{best.name} in epoch {best.end.epoch} after {best.end.offset}"
        )
        yield Refusal(reason, step)
