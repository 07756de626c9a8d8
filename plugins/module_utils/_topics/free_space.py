# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plan the way out of full disks: which retention is shortened, and which nodes start again on their reserve."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass

from .._base.next_step import AGAIN, NO_LIMIT, NextStep, Refusal, list_steps
from .._base.text import shorten_names
from .._base.units import format_size
from .._model.model import Node
from .._planning.data_loss import CONFIRM, describe_danger
from .._preflight.space import LEAST_BYTES, describe_topics
from .._results.installations import RecordedTopic
from .._results.space import DataSpace, SpaceInfoResult, SpacePlan
from .._space.braking import MARGIN
from .._space.reserve import choose_size, count_missing
from .declared import ABSENT, POLICY, Declared
from .plan import DANGEROUS, INTERNAL

# The configs that decide what Kafka deletes, and how soon a segment can go.
LIMITS = ("retention.ms", "retention.bytes", "local.retention.ms", "local.retention.bytes", POLICY)
ROLL = "segment.ms"
# The run's own segment.ms ends in these digits, so that the run after an interrupted one tells it from the topic's own.
ROLL_MARK = "997"
REPLACES = "this replaces the cluster's default, and the messages that it does not keep would be deleted"
TAKEN = (*LIMITS, ROLL, "segment.bytes")


@dataclass(frozen=True)
class Host:
    """A node that was set up, and what it has said about its space."""

    node: Node
    info: SpaceInfoResult
    share: float
    """The share of each file system that must be free."""

    @property
    def short(self) -> list[DataSpace]:
        """The file systems with too little space beside the reserve, which an interrupted run may have deleted."""
        short = []
        for space in self.info["filesystems"]:
            reserve = choose_size(self.info["reserve"], space)
            if _is_full(space) or (self.share and count_missing(space, reserve, self.share)):
                short.append(space)
        return short

    @property
    def is_stuck(self) -> bool:
        """Whether it has to start again. A broker with several disks goes on running without the one that is full."""
        return not self.info["answers"] or any(map(_is_full, self.short))


def _is_full(space: DataSpace) -> bool:
    return space["free_bytes"] < LEAST_BYTES


def choose_share(share: float, brake: float) -> float:
    """Return the share that must be free: enough for brokers to let go of their own brake, unless the operator asks for none."""
    return max(share, 1 - brake + MARGIN) if share and brake else share


def find_losses(topic: Declared, own: Mapping[str, str]) -> list[str]:
    """Describe what the declared limits would delete. A default of the cluster may be anything, and no broker may be there to ask."""
    old = {DANGEROUS[key]: own.get(key) for key in LIMITS}
    new = {DANGEROUS[key]: topic.configs.get(key) or own.get(key) for key in LIMITS}
    losses = []
    for key in LIMITS:
        value = topic.configs.get(key)
        if value not in (None, "-1", own.get(key)):
            loss = describe_danger(DANGEROUS[key], old, new, None) if key in own else REPLACES
            losses += [f"{key}={value}: {loss}"] if loss else []
    return losses


def choose_configs(topic: Declared, own: Mapping[str, str]) -> dict[str, str]:
    """Return a topic's new configs, with a segment.ms of about its retention unless it has its own.

    Kafka deletes a segment only when its newest message has expired, and so never one that a producer is still writing to.
    """
    configs = {key: value for key, value in topic.configs.items() if key in TAKEN and value is not None}
    retention = configs.get("local.retention.ms") or configs.get("retention.ms") or "-1"
    if int(retention) > 0 and (ROLL not in own or own[ROLL].endswith(ROLL_MARK)):
        configs.setdefault(ROLL, str(int(retention) // 1000 * 1000 + int(ROLL_MARK)))
    return configs


def find_obstacles(hosts: Sequence[Host], given_up: Collection[str]) -> Iterator[Refusal]:
    """Yield why a node could not start; `given_up` are the topics whose loss is confirmed."""
    for host in (host for host in hosts if host.is_stuck):
        node, unformatted = host.node, {host.node.metadata_log_dir, *host.node.log_dirs}
        sizes = host.info["topics"]
        largest = max((name for name in given_up if name in sizes), key=sizes.__getitem__, default="")
        for space in host.info["filesystems"]:
            unformatted -= {*space["directories"]}
            if space["free_bytes"] + space["reserve_bytes"] < LEAST_BYTES:
                step = "Enlarge that disk, or delete files from it that are not Kafka's"
                if node.is_broker and largest:
                    step += (
                        f". If you can do neither, stop Kafka there, and delete the whole folder of a partition of {largest}, "
                        "whose messages are lost unless another broker has them"
                    )
                reason = f"{node.name}: the disk of {space['directories'][0]} is full, and has no reserve"
                yield Refusal(reason, NextStep(f"{step}. Then run again", AGAIN))
        if unformatted:
            step = "Take new directories out of the inventory until Kafka runs again, and mount missing disks. Then run again"
            yield Refusal(f"{node.name}: {shorten_names(sorted(unformatted))} is not set up", NextStep(step, AGAIN))


def describe_space(hosts: Sequence[Host], sizes: Counter[str]) -> Iterator[str]:
    """Yield the disks that are short of space, and what takes it."""
    for host in hosts:
        for space in host.short:
            free, total, reserve = space["free_bytes"], space["total_bytes"], space["reserve_bytes"]
            yield (
                f"{host.node.name}: {space['directories'][0]} has {format_size(free)} of {format_size(total)} free, "
                f"and {f'a reserve of {format_size(reserve)}' if reserve else 'no reserve'}"
            )
    yield from describe_topics(sizes)


def plan_space(
    cluster: str, hosts: Sequence[Host], topics: Sequence[Declared], confirmed: Collection[str]
) -> SpacePlan:
    """Plan one cluster."""
    logs = {host.node.name: log for host in hosts if "end" in (log := host.info.get("recorded", {}))}
    controller = max(logs, key=lambda name: logs[name]["end"], default="")
    recorded: list[RecordedTopic] = logs[controller]["topics"] if logs else []
    own = {topic["name"]: topic["config"] for topic in recorded}
    crowded = [host for host in hosts if any(_has_data(host, space) for space in host.short)]
    sizes: Counter[str] = Counter()
    for host in crowded:
        sizes.update({name: size for name, size in host.info["topics"].items() if name in own})
    largest = max((name for name in sizes if not name.startswith(INTERNAL)), key=sizes.__getitem__, default="")
    lines, refusals = list(describe_space(hosts, sizes)), []
    configs: dict[str, dict[str, str]] = {}
    rolled = []
    for topic in (topic for topic in topics if topic.name in own and topic.state != ABSENT):
        losses = find_losses(topic, own[topic.name])
        if losses and topic.name not in confirmed:
            text = "Take these changes out of kafka_topics. Or, to accept the losses that are listed above"
            step = NextStep(text, AGAIN, {CONFIRM: f"{cluster}:{topic.name}"})
            refusals.append(Refusal(f"{topic.name}: {'; '.join(losses)}", step))
        # Without losses, an interrupted run may have set the limits already.
        elif topic.name in confirmed and any(topic.configs.get(key) for key in LIMITS):
            configs[topic.name] = choose_configs(topic, own[topic.name])
            lines += [f"{topic.name}: {loss}" for loss in losses]
        roll = configs.get(topic.name, {}).get(ROLL) or own[topic.name].get(ROLL, "")
        if roll.endswith(ROLL_MARK) and not topic.configs.get(ROLL):
            rolled.append(topic.name)
    if not logs:
        step = NextStep("Make a controller's host reachable, and run again with it", AGAIN, limit=NO_LIMIT)
        refusals.append(Refusal("no controller's metadata log could be read", step))
    elif largest and not configs and not refusals:
        text = f"Declare a shorter retention.ms in kafka_topics. If you do that for {largest}, accept the loss of its older messages"
        reason = "nothing would be freed, because kafka_topics shortens the retention of no topic"
        refusals.append(Refusal(reason, NextStep(text, AGAIN, {CONFIRM: f"{cluster}:{largest}"})))
    refusals += find_obstacles(hosts, configs)
    stuck = [host for host in hosts if host.is_stuck]
    if refusals:
        lines += [refusal.reason for refusal in refusals]
    else:
        lines += ["applications can hardly write until there is room again"] if crowded else []
        lines += [f"Kafka starts again on {shorten_names(host.node.name for host in stuck)}"] if stuck else []
    return {
        "lines": [f"{cluster}: {line}." for line in lines or ["no disk is short of space"]],
        "next_steps": list_steps(refusal.step for refusal in refusals),
        "controller": controller,
        "stopping": [host.node.name for host in stuck],
        "released": {host.node.name: _list_directories(host.short) for host in stuck},
        "brakes": bool(crowded),
        "share": max((host.share for host in hosts), default=0),
        "configs": configs,
        "restore": {name: {ROLL: None} for name in rolled},
    }


def _has_data(host: Host, space: DataSpace) -> bool:
    return host.node.is_broker and any(path in host.node.log_dirs for path in space["directories"])


def _list_directories(spaces: Sequence[DataSpace]) -> list[str]:
    paths = []
    for space in spaces:
        paths += space["directories"]
    return paths
