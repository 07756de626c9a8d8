# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Say why a broker must not start, and what leads out."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator

from .._base.next_step import AGAIN, NO_LIMIT, NextStep, Refusal
from .actions import Known, Start, list_partitions
from .ranking import find_copies
from .starts import Kind, Loss, group_losses

CONFIRM, WITHOUT = "kafka_confirm_data_loss", "kafka_recover_without"


def advise_election(known: Known, without: Iterable[int]) -> NextStep:
    """Return the step that gives up the copies of some brokers."""
    text = "Bring back what is missing on these brokers. If it is lost, run recover_partitions.yml, which lets the best copies lead"
    return NextStep(text, "recover_partitions", {WITHOUT: known.join_nodes(without)})


def advise_confirmation(host: str, playbook: str = AGAIN) -> NextStep:
    """Return the step that gives up messages."""
    return NextStep(
        f"Bring the missing disks or hosts back. If they are lost, give up their messages with {CONFIRM}",
        playbook,
        {CONFIRM: host},
    )


def advise_replacement(hosts: str, disks: str = "") -> NextStep:
    """Return the step that starts nodes with new disks; `disks` are those that are not where the old ones were."""
    text = (
        "Mount the disks that are missing. If they were replaced, run replace.yml. To go on without a dead data disk, take it out of "
        "kafka_log_dirs instead"
    )
    return NextStep(text, "replace", {"kafka_replace": hosts, **({"kafka_accept_new_disk": disks} if disks else {})})


def advise_start(known: Known, brokers: Collection[int]) -> NextStep:
    """Return the step that lets brokers serve their copies."""
    if known.unfenced.issuperset(brokers):
        text = f"Repair the failed directories of {known.list_nodes(brokers)}, then restart Kafka there"
        return NextStep(text, "rolling_restart", limit=known.join_nodes(brokers))
    text = f"Start Kafka on {known.list_nodes(brokers)} too. Its host must be reachable, in the run, and not in maintenance"
    return NextStep(text, AGAIN, limit=NO_LIMIT)


def describe_losses(
    action: Start, known: Known, losses: Iterable[Loss], refused: Collection[int] = ()
) -> Iterator[Refusal]:
    """Yield a refusal for each kind of loss. `refused` are the brokers that must not start either."""
    for kind, found in group_losses(losses).items():
        is_empty = all(loss.partition.name not in action.disks[action.broker].copies for loss in found)
        head = f"{known.name(action.broker)} must not {'restart' if action.runs else 'start'}{' empty' * is_empty}"
        for reason, step in _explain(kind, action, known, found, refused):
            yield Refusal(f"{head}: {reason}", step)


def _explain(
    kind: Kind, action: Start, known: Known, losses: list[Loss], refused: Collection[int]
) -> Iterator[tuple[str, NextStep]]:
    name, partitions = known.name(action.broker), list_partitions(loss.partition for loss in losses)
    ids = {node for loss in losses for node in loss.others}
    others, confirm = known.list_nodes(ids), advise_confirmation(name)
    absent = {node for loss in losses for node in set(loss.partition.replicas) - known.serving(loss.partition)}
    elect = advise_election(known, absent)
    short = f"it has the last in-sync copy of {partitions}, but {_compare(action, known, losses[0])}"
    if kind == Kind.COUNTED:
        yield f"Kafka still counts on its copy of {partitions}", NextStep("Wait ten seconds, then run again", AGAIN)
    elif kind == Kind.BETTER_SERVES and action.runs and action.broker not in absent:
        yield short, NextStep(f"Stop Kafka on {name} (sudo systemctl stop kafka), then run again", AGAIN)
    elif kind == Kind.BETTER_SERVES:
        yield short, elect
    elif kind == Kind.BETTER_STOPPED:
        yield short, advise_start(known, free) if (free := ids - set(refused)) else _advise_copy(action, known, losses)
    elif kind == Kind.LEFT:
        yield from _explain_left(action, known, losses)
    elif kind == Kind.UNREAD:
        yield (
            f"there is no leader for {partitions}, and it could delete the copies on {others}, which were not read",
            confirm,
        )
    elif kind == Kind.GONE:
        yield f"no other broker has a copy of {partitions}, which would come back without messages", confirm
    elif kind == Kind.CUT:
        text = f"Copy the deleted segments back from {others}. To keep only the newer messages, confirm with {CONFIRM}"
        reason = f"old segments of {partitions} were deleted there, and {others} may lack its newest messages"
        yield reason, NextStep(text, AGAIN, {CONFIRM: name})
    elif kind == Kind.WAITS:
        reason = f"there is no leader for {partitions}, and Kafka waits for {others or 'a replica in sync'}"
        serves = all(known.serving(loss.partition) - {action.broker} for loss in losses)
        yield reason, advise_start(known, ids) if ids and ids <= set(action.disks) else elect if serves else confirm
    else:
        step = NextStep(
            f"Stop Kafka on {others} (sudo systemctl stop kafka), then run again without --limit", AGAIN, limit=NO_LIMIT
        )
        yield f"Kafka would then let {others} lead {partitions}, with less than the best copy has", step


def _compare(action: Start, known: Known, loss: Loss) -> str:
    """Return what is wrong with the broker's copy of one partition."""
    copies, (other, *_more) = find_copies(loss.partition, action.disks), [*sorted(loss.others), action.broker]
    own, better = copies.get(action.broker), copies.get(other)
    has = f" ends at offset {better.offset}" if better else " may have it"
    if own is None or own.left_in:
        state = "is missing there"
    else:
        state = (
            f"lacks the segments before offset {own.start} there"
            if own.is_cut
            else f"ends at offset {own.offset} there"
        )
    return f"{loss.partition.name} {state}, while {known.name(other)}{has}. As the leader, it would delete the messages on the others"


def _explain_left(action: Start, known: Known, losses: list[Loss]) -> Iterator[tuple[str, NextStep]]:
    places: dict[tuple[int, str], list[Loss]] = {}
    for loss in losses:
        (node,) = loss.others
        places.setdefault((node, action.disks[node].copies[loss.partition.name].left_in), []).append(loss)
    for (node, path), found in places.items():
        reason = (
            f"the best copy of {list_partitions(loss.partition for loss in found)} is in {path} on {known.name(node)}, which has left "
            "kafka_log_dirs"
        )
        yield reason, advise_return(known.name(node), path)


def advise_return(host: str, path: str) -> NextStep:
    """Return the step that brings a directory back."""
    text = (
        f"Put {path} back into kafka_log_dirs of {host}. Once the broker runs, you can take it out again, and the run moves its replicas "
        "first. If the disk is broken, unmount it instead"
    )
    return NextStep(text, AGAIN, limit=NO_LIMIT)


def _advise_copy(action: Start, known: Known, losses: list[Loss]) -> NextStep:
    """Return the way out if brokers wait for each other: each lacks a partition that only another one of them has whole."""
    folders = "; ".join(f"{loss.partition.name} from {known.list_nodes(loss.others)}" for loss in losses)
    text = (
        f"Copy these folders, with their owner, into a data directory of {known.name(action.broker)}, in place of its own: {folders}. "
        "Then run again"
    )
    return NextStep(text, AGAIN)
