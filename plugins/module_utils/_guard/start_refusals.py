# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Say why a broker must not start, and what leads out."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from itertools import chain

from .._base.next_step import AGAIN, NO_LIMIT, NO_TAGS, NextStep, Refusal
from .actions import Copies, Copy, Known, Start, list_partitions
from .ranking import find_copies, find_cut
from .starts import Kind, Loss, group_losses

CONFIRM, WITHOUT = "kafka_confirm_data_loss", "kafka_recover_without"
# The playbook of a step that needs stopped brokers to start. The refused one may be a rolling restart, which starts none.
START = "site"


def advise_election(known: Known, without: Iterable[int], topics: Collection[str] = ()) -> NextStep:
    """Return the step that gives up the copies of some brokers. It repeats the `topics` whose loss is confirmed already."""
    text = (
        "Bring back what is missing on these brokers. "
        "If it is lost, run kraftops.kafka.recover_partitions, which elects the brokers with the best copies as leaders"
    )
    confirmed = {CONFIRM: ",".join(sorted(topics))} if topics else {}
    return NextStep(text, "recover_partitions", {WITHOUT: known.join_nodes(without), **confirmed})


def advise_confirmation(host: str, playbook: str = AGAIN) -> NextStep:
    """Return the step that gives up messages."""
    return NextStep(
        f"Bring the missing disks or hosts back. If they are lost, give up their messages with {CONFIRM}",
        playbook,
        {CONFIRM: host},
    )


def advise_replacement(hosts: str, disks: str = "") -> NextStep:
    """Return the step that starts nodes with new disks; `disks` are those that are not where the old ones were.

    It keeps what the refused run has named. Otherwise, two hosts would take turns in being refused.
    """
    text = (
        "Mount the disks that are missing. If they were replaced, run kraftops.kafka.replace. "
        "To continue without a dead data disk, take it out of kafka_log_dirs instead"
    )
    variables = {"kafka_replace": hosts, **({"kafka_accept_new_disk": disks} if disks else {})}
    return NextStep(text, "replace", variables, NO_LIMIT, NO_TAGS, instead=True)


def lead_to_replace(step: NextStep, blank: Collection[str]) -> NextStep:
    """Return a step for a cluster in which these hosts have blank directories: site.yml would only refuse them."""
    if step.playbook != START or not blank:
        return step
    mount = f"Mount the new disks of {', '.join(blank)}, or take dead ones out of kafka_log_dirs"
    return NextStep(f"{mount}. {step.text}", "replace", {"kafka_replace": ",".join(blank), **step.variables})


def advise_start(known: Known, brokers: Collection[int]) -> NextStep:
    """Return the step that lets brokers serve their copies.

    Those that run have them in a failed directory. A rolling restart does not help: it cannot end while other brokers are stopped.
    """
    if running := known.unfenced.intersection(brokers):
        return advise_stop(known, running, "Repair its failed directories, or take them out of kafka_log_dirs. ")
    text = f"Start Kafka on {known.list_nodes(brokers)} too. Its host must be reachable, in the run, and not in maintenance"
    return NextStep(text, START)


def advise_stop(known: Known, brokers: Collection[int], work: str = "") -> NextStep:
    """Return the step in which running brokers are stopped by hand, so that a run can choose the order of the starts."""
    stop = f"Stop Kafka on {known.list_nodes(brokers)} (sudo systemctl stop kafka). "
    if known.controllers.intersection(brokers):
        stop += (
            "That also stops its controller. Unless a majority of the controllers keeps running, the quorum is lost until the next steps "
            "restore it, so first bring back any controller that you can. "
        )
    return NextStep(f"{stop}{work}Then start Kafka again with the playbook", START)


def explain_cut(known: Known, node: int, copies: Mapping[Copies, Mapping[int, Copy]]) -> Refusal:
    """Return the way out if the best copies are on a broker whose old segments were deleted; `copies` are all of each partition."""
    folders, gaps = [], set()
    for partition, found in copies.items():
        older = (other for other, copy in found.items() if copy.start < min(found[node].start, copy.offset))
        source = min(older, key=lambda other: (other in find_cut(found), -found[other].offset))
        folders.append(f"{partition.name} from {known.name(source)}")
        gaps |= {partition.topic} if found[source].offset < found[node].start else set()
    reason = (
        f"old segments of {list_partitions(copies)} were deleted on {known.name(node)}, and the others may lack its newest messages. "
        f"As the leader, it would delete the old segments on the other brokers. To give those up, name the topics in {CONFIRM}"
    )
    work = f"Copy the deleted segments back to that broker, and keep their file ownership: {'; '.join(folders)}. "
    # No broker has what lies between the two parts, so the copy will still count as cut.
    work += f"The messages of {', '.join(sorted(gaps))} that no copy has are given up. " if gaps else ""
    step = advise_stop(known, [node], work)
    return Refusal(reason, NextStep(step.text, START, {CONFIRM: ",".join(sorted(gaps))} if gaps else {}))


def describe_losses(
    action: Start, known: Known, losses: Iterable[Loss], refused: Collection[int] = ()
) -> Iterator[Refusal]:
    """Yield a refusal for each kind of loss. `refused` are the brokers that must not start either."""
    for kind, found in group_losses(sorted(losses, key=lambda loss: _rank_damage(action, loss))).items():
        is_empty = all(loss.partition.name not in action.disks[action.broker].copies for loss in found)
        head = f"{known.name(action.broker)} must not {'restart' if action.runs else 'start'}{' empty' * is_empty}"
        for reason, step in _explain(kind, action, known, found, refused):
            yield Refusal(f"{head}: {reason}", step)


def _rank_damage(action: Start, loss: Loss) -> int:
    """Put deleted files first. A refusal describes only one copy, and after a crash, many end a few messages early."""
    own = action.disks[action.broker].copies.get(loss.partition.name)
    return 0 if own is None or own.left_in else 1 if own.is_cut else 2


def _find_others(losses: list[Loss]) -> set[int]:
    return set(chain.from_iterable(loss.others for loss in losses))


def _explain(
    kind: Kind, action: Start, known: Known, losses: list[Loss], refused: Collection[int]
) -> Iterator[tuple[str, NextStep]]:
    name, partitions = known.name(action.broker), list_partitions(loss.partition for loss in losses)
    ids = _find_others(losses)
    others, confirm = known.list_nodes(ids), advise_confirmation(name)
    absent = known.find_absent(loss.partition for loss in losses)
    elect = advise_election(known, absent, action.confirmed & {loss.partition.topic for loss in losses})
    short = f"it has the last in-sync copy of {partitions}, but {_compare(action, known, losses[0])}"
    if kind == Kind.COUNTED:
        yield f"Kafka still counts on its copy of {partitions}", NextStep("Wait ten seconds, then run again", AGAIN)
    elif kind == Kind.BETTER_SERVES and action.runs and action.broker not in absent:
        yield short, advise_stop(known, [action.broker])
    elif kind == Kind.BETTER_SERVES:
        yield short, elect
    elif kind == Kind.BETTER_STOPPED:
        free = ids - set(refused)
        yield short, advise_start(known, free) if free else _advise_copy(action, known, losses)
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
        yield from _explain_cuts(action, known, losses)
    elif kind == Kind.WAITS:
        reason = f"there is no leader for {partitions}, and Kafka waits for {others or 'a replica in sync'}"
        serves = all(known.serving(loss.partition) - {action.broker} for loss in losses)
        yield reason, advise_start(known, ids) if ids and ids <= set(action.disks) else elect if serves else confirm
    else:
        yield (
            f"Kafka would then let {others} lead {partitions}, with fewer messages than the best copy has",
            advise_stop(known, ids),
        )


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
    return (
        f"{loss.partition.name} {state}, while {known.name(other)}{has}. "
        "As the leader, this broker would delete the messages on the other brokers"
    )


def _explain_cuts(action: Start, known: Known, losses: list[Loss]) -> Iterator[Refusal]:
    for node in sorted(_find_others(losses)):
        cut = (loss.partition for loss in losses if node in loss.others)
        yield explain_cut(known, node, {partition: find_copies(partition, action.disks) for partition in cut})


def _explain_left(action: Start, known: Known, losses: list[Loss]) -> Iterator[tuple[str, NextStep]]:
    places: dict[tuple[int, str], list[Loss]] = {}
    for loss in losses:
        (node,) = loss.others
        places.setdefault((node, action.disks[node].copies[loss.partition.name].left_in), []).append(loss)
    for (node, path), found in places.items():
        reason = (
            f"the best copy of {list_partitions(loss.partition for loss in found)} is in {path} on {known.name(node)}, "
            "which is no longer in kafka_log_dirs"
        )
        yield reason, advise_return(known.name(node), path)


def advise_return(host: str, path: str) -> NextStep:
    """Return the step that brings a directory back."""
    text = (
        f"Put {path} back into kafka_log_dirs of {host}. If a partition is then in two directories, move the shorter folder away. Once the "
        "broker runs, you can take the directory out again, and the run moves its replicas first. If the disk is broken, unmount it instead"
    )
    return NextStep(text, AGAIN, limit=NO_LIMIT)


def _advise_copy(action: Start, known: Known, losses: list[Loss]) -> NextStep:
    """Return the way out if brokers wait for each other: each lacks a partition that only another one of them has whole."""
    folders = "; ".join(f"{loss.partition.name} from {known.list_nodes(loss.others)}" for loss in losses)
    text = (
        f"Copy these folders, keeping their file ownership, into a data directory of {known.name(action.broker)}, "
        f"in place of its own: {folders}. "
        "Then run again"
    )
    return NextStep(text, AGAIN)
