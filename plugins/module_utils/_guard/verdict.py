# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The one decider that every action asks before it takes a copy of data away. Pure; what could not be read counts as unsafe.

Each refusal names the partitions and the way out. The rules follow Kafka's elections (PartitionChangeBuilder): a partition without a leader
waits for its last in-sync replica or, with eligible leader replicas, in the end for its last known leader. Neither election looks at the
disk, and the followers then cut their logs to that of the leader.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import Any

from .._base.errors import InputError
from .._base.text import count_things, shorten_names
from .actions import (
    Action,
    Copies,
    ElectUnclean,
    Erase,
    Format,
    Known,
    Reassign,
    RemoveVoters,
    Restore,
    Stop,
    Unregister,
)

CONFIRM = "kafka_confirm_data_loss"
NAMED = 3


def judge_action(action: Action, known: Known) -> list[str]:
    """Return why an action could lose data; nothing if it is safe."""
    return list(_JUDGES[type(action)](action, known))


def require_safe(action: Action, known: Known) -> None:
    """Raise InputError with the refusals, if there are any."""
    refusals = judge_action(action, known)
    if refusals:
        raise InputError(". ".join(refusals))


def _list_partitions(partitions: Iterable[Copies]) -> str:
    return shorten_names((partition.name for partition in partitions), NAMED)


def _list_nodes(known: Known, ids: Iterable[int]) -> str:
    return shorten_names(known.name(node_id) for node_id in sorted(ids))


def _unread(known: Known) -> str:
    return f" ({known.reason})" if known.reason else ""


def _check_cluster_id(expected: str, known: Known) -> Iterator[str]:
    if expected and known.cluster_id and known.cluster_id != expected:
        yield (
            f"the nodes that answered belong to cluster {known.cluster_id}, but the disks to cluster {expected}. "
            "Correct the addresses in the inventory"
        )


def _judge_format(action: Format, known: Known) -> Iterator[str]:
    yield from _check_cluster_id(action.cluster_id, known)
    yield from _judge_empty_voters(action, known)
    for broker in sorted(action.brokers):
        why = (
            _explain_unread(action, known, broker)
            if known.partitions is None
            else _explain_empty(action, known, broker)
        )
        yield from (f"{known.name(broker)} must not start empty: {text}" for text in why)


def _explain_unread(action: Format, known: Known, broker: int) -> Iterator[str]:
    """Yield why a broker must wait. If every broker is empty, there is no other one to wait for."""
    others, name = known.brokers - action.brokers.keys(), known.name(broker)
    if others:
        yield (
            f"it may have had the last in-sync copy of a partition, and no broker could be asked{_unread(known)}. "
            f"Start Kafka on {_list_nodes(known, others)} (systemctl start kafka), then run again"
        )
    elif name not in action.confirmed:
        yield (
            "no broker has all its disks, so partitions come back empty. Bring a disk back. "
            f"If they are all lost, confirm with -e {CONFIRM}={','.join(map(known.name, sorted(action.brokers)))}"
        )


def _explain_empty(action: Format, known: Known, broker: int) -> Iterator[str]:
    """Yield why a broker must not start without the partitions that it has lost.

    A stopped broker joins no ISR. So once a partition has another leader and an ISR without it, it cannot be elected before it has
    caught up: when it registers without the mark of a clean shutdown, Kafka also takes it out of the eligible leader replicas.
    """
    name = known.name(broker)
    lost = [
        item for item in known.partitions or () if broker in item.replicas and item.name not in action.brokers[broker]
    ]
    # Below the minimum, it may be an eligible leader replica, and can be elected until it is fenced.
    may_lead = [
        item for item in lost if broker in item.isr or (broker in known.unfenced and len(item.isr) < item.min_isr)
    ]
    counted = [item for item in may_lead if item.leader >= 0]
    if counted:
        yield (
            f"Kafka still counts on its copy of {_list_partitions(counted)}. "
            f"Stop Kafka on {name}, wait ten seconds, and run again"
        )
    offline = [item for item in lost if item.leader < 0]
    served = [item for item in offline if _find_survivors(action, item) & known.serving(item)]
    if served:
        yield _describe_recovery(known, broker, served)
    unconfirmed = [
        item
        for item in offline
        if not _find_survivors(action, item) & known.serving(item) and not {name, item.topic} & action.confirmed
    ]
    waiting = [item for item in unconfirmed if _find_survivors(action, item)]
    if waiting:
        stopped = _list_nodes(known, {node for item in waiting for node in _find_survivors(action, item)})
        yield (
            f"there is no leader for {_list_partitions(waiting)}, and its empty disk could delete the copies on {stopped}. Start Kafka "
            f"there, and run again. If those copies are lost too, confirm with -e {CONFIRM}={name}"
        )
    gone = [item for item in unconfirmed if not _find_survivors(action, item)]
    if gone:
        yield (
            f"no other broker has a copy of {_list_partitions(gone)}, which would come back without messages. Bring its disk back. "
            f"If it is lost, confirm with -e {CONFIRM}={name}"
        )


def _find_survivors(action: Format, partition: Copies) -> set[int]:
    """Return the replicas that keep their copy."""
    return {node for node in partition.replicas if node not in action.brokers or partition.name in action.brokers[node]}


def _describe_recovery(known: Known, broker: int, partitions: list[Copies]) -> str:
    last = [item for item in partitions if broker in item.awaited]
    if last:
        return (
            f"it has the last in-sync copy of {_list_partitions(last)}, and its empty disk would delete the other copies. "
            "Bring its disk back. If it is lost, run recover_partitions.yml, which lets the best of the other copies lead"
        )
    awaited = _list_nodes(known, {node for item in partitions for node in item.awaited})
    return (
        f"there is no leader for {_list_partitions(partitions)}, and Kafka waits for {awaited or 'a replica in sync'}. "
        "Start Kafka there. If that disk is lost too, run recover_partitions.yml"
    )


def _judge_empty_voters(action: Format, known: Known) -> Iterator[str]:
    """Yield why controllers must not start empty: only a majority that keeps up is sure to have all committed metadata."""
    names = _list_nodes(known, action.controllers)
    way_out = "Start Kafka on the other controllers. If a majority has lost its disks, run recover_quorum.yml"
    if action.controllers and known.voters is None:
        yield f"{names} must not start empty: no active controller could be asked{_unread(known)}. {way_out}"
    elif known.voters and action.controllers & known.voters.keys():
        healthy = [node for node, keeps_up in known.voters.items() if keeps_up and node not in action.controllers]
        needed = len(known.voters) // 2 + 1
        if len(healthy) < needed:
            yield f"{names} must not start empty: {needed} other voters must keep up with the quorum, and {len(healthy)} do. {way_out}"


def _judge_stop(action: Stop, known: Known) -> Iterator[str]:
    yield from _check_cluster_id(action.cluster_id, known)
    yield from _check_drained(action.brokers, known, "stop for good")
    names = _list_nodes(known, action.controllers)
    if action.controllers and known.voters is None:
        yield f"{names} must not stop for good: no active controller could be asked{_unread(known)}. Run again when there is one"
    elif voting := action.controllers & set(known.voters or ()):
        yield f"{_list_nodes(known, voting)} must not stop for good: it is still a voter. Run remove.yml again"


def _check_drained(brokers: frozenset[int], known: Known, verb: str) -> Iterator[str]:
    for broker in sorted(brokers):
        held = [partition for partition in known.partitions or () if broker in partition.replicas]
        if known.partitions is None:
            yield f"{known.name(broker)} must not {verb}: no other broker could be asked{_unread(known)}. Start one, and run again"
        elif held:
            why = f"it still has replicas of {_list_partitions(held)}"
            yield f"{known.name(broker)} must not {verb}: {why}. Run remove.yml again to move them"


def _judge_unregister(action: Unregister, known: Known) -> Iterator[str]:
    for broker in sorted(action.brokers & known.unfenced):
        yield f"{known.name(broker)} must not be unregistered: it still runs. Stop it first, and disable its unit"
    yield from _check_drained(action.brokers, known, "be unregistered")


def _judge_voters(action: RemoveVoters, known: Known) -> Iterator[str]:
    """Yield why the quorum cannot lose these voters. Kafka itself would remove even the last healthy one."""
    staying = {node: keeps_up for node, keeps_up in (known.voters or {}).items() if node not in action.controllers}
    needed, healthy = len(staying) // 2 + 1, sum(staying.values())
    if action.controllers and healthy < needed:
        yield (
            f"{_list_nodes(known, action.controllers)} cannot be removed: of the {count_things(len(staying), 'controller')} that stay, "
            f"{healthy} keep up with the quorum, and {needed} are needed. Bring the others back first"
        )


def _judge_reassign(action: Reassign, known: Known) -> Iterator[str]:
    if known.partitions is None:
        yield f"no replica can be moved: no broker could be asked{_unread(known)}. Start one, and run again"
    refused: dict[str, list[Copies]] = {}
    for partition in known.partitions or ():
        why = _explain_move(partition, action.replicas.get(partition.name, partition.replicas))
        if why:
            refused.setdefault(why, []).append(partition)
    yield from (f"{_list_partitions(partitions)}: {why}" for why, partitions in refused.items())


def _explain_move(partition: Copies, after: tuple[int, ...]) -> str:
    """Return why a partition must keep its replicas. Kafka drops an old one only when those that are added are in sync."""
    before = [node for node in partition.replicas if node not in partition.adding]
    if set(before) <= set(after):
        return ""
    if partition.leader < 0:
        return "no leader to copy from. Start the broker that has the data. If its disk is lost, run recover_partitions.yml or replace.yml"
    if len(after) >= len(before):
        return ""
    if partition.min_isr > len(after) or partition.min_isr == len(after) > 1:
        return (
            f"{count_things(len(after), 'replica')} would be too few for min.insync.replicas {partition.min_isr}. "
            "Raise replication_factor, or lower min.insync.replicas with topics.yml first"
        )
    if any(node in before and node not in partition.isr for node in after):
        return "a replica that would stay is not in sync. Run again when it has caught up"
    return ""


def _judge_election(action: ElectUnclean, known: Known) -> Iterator[str]:
    if known.partitions is None:
        yield f"no leader can be elected: no broker could be asked{_unread(known)}. Start one, and run again"
    chosen = [item for item in known.partitions or () if item.name in action.leaders and item.leader < 0]
    for node in sorted(
        {node for item in chosen for node in set(item.replicas) - known.serving(item)} - action.confirmed
    ):
        partitions = _list_partitions(item for item in chosen if node in item.replicas)
        yield (
            f"{known.name(node)} does not serve its copy of {partitions}, which may be better. Start Kafka there. "
            "If its disk is lost too, add it to kafka_recover_without"
        )
    stopped = [item for item in chosen if action.leaders[item.name] not in known.serving(item)]
    if stopped:
        yield f"the broker with the best copy of {_list_partitions(stopped)} does not run. Start Kafka there, and run again"


def _judge_erase(action: Erase, _known: Known) -> Iterator[str]:
    if action.is_running:
        yield "Kafka still runs on this host, so its data was not deleted. Stop it, and run again"
    if action.found != action.cluster_id:
        yield (
            f"this host belongs to cluster {action.found}, not {action.cluster_id or 'one that is known'}, so its data was not deleted. "
            "Correct the inventory"
        )


def _judge_restore(action: Restore, _known: Known) -> Iterator[str]:
    if not action.cluster_id:
        places: dict[str, list[str]] = {}
        for host, found in action.found.items():
            places.setdefault(found, []).append(host)
        listed = "; ".join(f"{found} on {shorten_names(hosts)}" for found, hosts in places.items())
        yield f"the nodes do not agree on a cluster id ({listed or 'none has one'}). Empty the hosts that belong to another cluster"
    for host, found in action.found.items() if action.cluster_id else ():
        if found != action.cluster_id:
            yield (
                f"{host} has metadata of another cluster: expected cluster id {action.cluster_id}, found {found}. Mount the correct "
                "disk. If this one replaces a lost disk, empty it, and delete a manifest.json of the other cluster in /etc/kafka"
            )


_JUDGES: dict[type, Callable[[Any, Known], Iterator[str]]] = {
    Format: _judge_format,
    Stop: _judge_stop,
    Unregister: _judge_unregister,
    RemoveVoters: _judge_voters,
    Reassign: _judge_reassign,
    ElectUnclean: _judge_election,
    Erase: _judge_erase,
    Restore: _judge_restore,
}
