# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The one decider that every action asks before it takes a copy of data away. Pure; what could not be read counts as unsafe.

Each refusal names the partitions and the way out. The rules for the start of a broker are in starts.py.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

from .._base.errors import InputError
from .._base.majority import count_majority
from .._base.next_step import AGAIN, NextStep, Refusal
from .._base.text import count_things, shorten_names
from .actions import (
    Action,
    Copies,
    Copy,
    Disks,
    ElectUnclean,
    Erase,
    Format,
    Known,
    Reassign,
    RemoveVoters,
    Restore,
    Start,
    Stop,
    Unregister,
    list_partitions,
)
from .start_refusals import WITHOUT, advise_confirmation, describe_losses
from .starts import find_losses

START_NODES = NextStep("Start the stopped nodes with kraftops.kafka.site, then run this again", "site")
RECOVER_QUORUM = NextStep(
    "Start Kafka on the other controllers. If a majority has lost its disks, run kraftops.kafka.recover_quorum",
    "recover_quorum",
)
LATER = NextStep("Run again when the quorum has a leader", AGAIN)
RESUME = NextStep("Run kraftops.kafka.remove again", AGAIN)


def judge_action(action: Action, known: Known) -> list[Refusal]:
    """Return why an action could lose data; nothing if it is safe."""
    return list(_JUDGES[type(action)](action, known))


def require_safe(action: Action, known: Known) -> None:
    """Raise InputError with the refusals, if there are any."""
    refusals = judge_action(action, known)
    if refusals:
        raise InputError(". ".join(map(str, refusals)))


def _check_cluster_id(expected: str, known: Known) -> Iterator[Refusal]:
    if expected and known.cluster_id and known.cluster_id != expected:
        reason = f"the nodes that answered belong to cluster {known.cluster_id}, but the disks to cluster {expected}"
        yield Refusal(reason, NextStep("Correct the addresses in the inventory", AGAIN))


def _judge_start(action: Start, known: Known) -> Iterator[Refusal]:
    if known.partitions is None:
        reason = f"{known.name(action.broker)} must not start: neither a broker nor a controller's disk could be asked{known.why_unread}"
        yield Refusal(reason, NextStep("Make the hosts of the controllers reachable, then run again", AGAIN))
    else:
        yield from describe_losses(action, known, find_losses(action, known))


def _judge_format(action: Format, known: Known) -> Iterator[Refusal]:
    """Judge empty brokers without reading a disk: what they have kept counts as whole, and all other copies as unread."""
    yield from _check_cluster_id(action.cluster_id, known)
    yield from _judge_empty_voters(action, known)
    disks = {node: Disks(dict.fromkeys(kept, Copy(0, 1))) for node, kept in action.brokers.items()}
    for broker in sorted(action.brokers):
        head = f"{known.name(broker)} must not start empty"
        if known.partitions is not None:
            yield from _judge_start(Start(broker, disks, action.confirmed), known)
        elif known.brokers - disks.keys():
            reason = (
                f"it may have had the last in-sync copy of a partition, and no broker could be asked{known.why_unread}"
            )
            yield Refusal(f"{head}: {reason}", START_NODES)
        elif known.name(broker) not in action.confirmed:
            reason = "no broker has all its disks, so partitions come back empty"
            yield Refusal(f"{head}: {reason}", advise_confirmation(known.join_nodes(disks)))


def _judge_empty_voters(action: Format, known: Known) -> Iterator[Refusal]:
    """Yield why controllers must not start empty: only a majority that keeps up is sure to have all committed metadata."""
    head = f"{known.list_nodes(action.controllers)} must not start empty"
    if action.controllers and known.voters is None:
        yield Refusal(f"{head}: no active controller could be asked{known.why_unread}", RECOVER_QUORUM)
    elif known.voters and action.controllers & known.voters.keys():
        healthy = [node for node, keeps_up in known.voters.items() if keeps_up and node not in action.controllers]
        needed = count_majority(len(known.voters))
        if len(healthy) < needed:
            yield Refusal(
                f"{head}: {needed} other voters must keep up with the quorum, and {len(healthy)} do", RECOVER_QUORUM
            )


def _judge_stop(action: Stop, known: Known) -> Iterator[Refusal]:
    yield from _check_cluster_id(action.cluster_id, known)
    yield from _check_drained(action.brokers, known, "stop for good")
    names = known.list_nodes(action.controllers)
    if action.controllers and known.voters is None:
        yield Refusal(f"{names} must not stop for good: no active controller could be asked{known.why_unread}", LATER)
    elif voting := action.controllers & set(known.voters or ()):
        yield Refusal(f"{known.list_nodes(voting)} must not stop for good: it is still a voter", RESUME)


def _check_drained(brokers: frozenset[int], known: Known, verb: str) -> Iterator[Refusal]:
    for broker in sorted(brokers):
        held = [partition for partition in known.partitions or () if broker in partition.replicas]
        head = f"{known.name(broker)} must not {verb}"
        if known.partitions is None:
            yield Refusal(f"{head}: no other broker could be asked{known.why_unread}", START_NODES)
        elif held:
            yield Refusal(f"{head}: it still has replicas of {list_partitions(held)}", RESUME)


def _judge_unregister(action: Unregister, known: Known) -> Iterator[Refusal]:
    for broker in sorted(action.brokers & known.unfenced):
        step = NextStep("Stop it first, and disable its unit", AGAIN)
        yield Refusal(f"{known.name(broker)} must not be unregistered: it still runs", step)
    yield from _check_drained(action.brokers, known, "be unregistered")


def _judge_voters(action: RemoveVoters, known: Known) -> Iterator[Refusal]:
    """Yield why the quorum cannot lose these voters. Kafka itself would remove even the last healthy one."""
    staying = {node: keeps_up for node, keeps_up in (known.voters or {}).items() if node not in action.controllers}
    needed, healthy = count_majority(len(staying)), sum(staying.values())
    if action.controllers and healthy < needed:
        reason = (
            f"{known.list_nodes(action.controllers)} cannot be removed: of the {count_things(len(staying), 'controller')} that stay, "
            f"{healthy} keep up with the quorum, and {needed} are needed"
        )
        yield Refusal(reason, NextStep("Bring the others back first", "site"))


def _judge_reassign(action: Reassign, known: Known) -> Iterator[Refusal]:
    if known.partitions is None:
        yield Refusal(f"no replica can be moved: no broker could be asked{known.why_unread}", START_NODES)
    refused: dict[str, tuple[NextStep, list[Copies]]] = {}
    for partition in known.partitions or ():
        for why, step in _explain_move(partition, action.replicas.get(partition.name, partition.replicas)):
            refused.setdefault(why, (step, []))[1].append(partition)
    yield from (Refusal(f"{list_partitions(partitions)}: {why}", step) for why, (step, partitions) in refused.items())


def _explain_move(partition: Copies, after: tuple[int, ...]) -> Iterator[Refusal]:
    """Yield why a partition must keep its replicas. Kafka drops an old one only when those that are added are in sync."""
    before = [node for node in partition.replicas if node not in partition.adding]
    if set(before) <= set(after):
        return
    if partition.leader < 0:
        step = NextStep(
            "Run kraftops.kafka.recover_partitions, which shows the copies and what to do", "recover_partitions"
        )
        yield Refusal("no leader to copy from", step)
    elif len(after) >= len(before):
        return
    elif partition.min_isr > len(after) or partition.min_isr == len(after) > 1:
        reason = f"{count_things(len(after), 'replica')} would be too few for min.insync.replicas {partition.min_isr}"
        yield Refusal(
            reason,
            NextStep("Raise replication_factor, or lower min.insync.replicas with kraftops.kafka.topics first", AGAIN),
        )
    elif any(node in before and node not in partition.isr for node in after):
        yield Refusal("a replica that would stay is not in sync", NextStep("Run again when it has caught up", AGAIN))


def _judge_election(action: ElectUnclean, known: Known) -> Iterator[Refusal]:
    if known.partitions is None:
        yield Refusal(f"no leader can be elected: no broker could be asked{known.why_unread}", START_NODES)
    chosen = [item for item in known.partitions or () if item.name in action.leaders and item.leader < 0]
    for node in sorted(known.find_absent(chosen) - action.confirmed):
        partitions = list_partitions(item for item in chosen if node in item.replicas)
        text = f"Start Kafka there with kraftops.kafka.site. If that is not possible, add it to {WITHOUT}"
        reason = f"{known.name(node)} does not serve its copy of {partitions}, which may be better"
        yield Refusal(reason, NextStep(text, AGAIN, {WITHOUT: known.join_nodes([node])}))
    stopped = [item for item in chosen if action.leaders[item.name] not in known.serving(item)]
    if stopped:
        yield Refusal(f"the broker with the best copy of {list_partitions(stopped)} does not run", START_NODES)


def _judge_erase(action: Erase, _known: Known) -> Iterator[Refusal]:
    if action.is_running:
        yield Refusal(
            "Kafka still runs on this host, so its data was not deleted", NextStep("Stop it, and run again", AGAIN)
        )
    if action.found != action.cluster_id:
        reason = f"this host belongs to cluster {action.found}, not {action.cluster_id or 'one that is known'}, so its data was not deleted"
        yield Refusal(reason, NextStep("Correct the inventory", AGAIN))


def _judge_restore(action: Restore, _known: Known) -> Iterator[Refusal]:
    if not action.cluster_id:
        places: dict[str, list[str]] = {}
        for host, found in action.found.items():
            places.setdefault(found, []).append(host)
        listed = "; ".join(f"{found} on {shorten_names(hosts)}" for found, hosts in places.items())
        step = NextStep("Empty the hosts that belong to another cluster", AGAIN)
        yield Refusal(f"the nodes do not agree on a cluster id ({listed or 'none has one'})", step)
    for host, found in action.found.items() if action.cluster_id else ():
        if found != action.cluster_id:
            reason = f"{host} has metadata of another cluster: expected cluster id {action.cluster_id}, found {found}"
            text = (
                "Mount the correct disk. If this one replaces a lost disk, empty it, and delete a manifest.json of the other cluster "
                "in /etc/kafka"
            )
            yield Refusal(reason, NextStep(text, AGAIN))


_JUDGES: dict[type, Callable[[Any, Known], Iterator[Refusal]]] = {
    Start: _judge_start,
    Format: _judge_format,
    Stop: _judge_stop,
    Unregister: _judge_unregister,
    RemoveVoters: _judge_voters,
    Reassign: _judge_reassign,
    ElectUnclean: _judge_election,
    Erase: _judge_erase,
    Restore: _judge_restore,
}
