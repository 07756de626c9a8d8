# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about replication throttles."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from .._admin.moves import FOLLOWER_RATE, FOLLOWER_REPLICAS, LEADER_RATE, LEADER_REPLICAS
from .._admin.topics import Partition
from .._base.next_step import NextStep
from .._base.text import shorten_names
from .._base.units import format_size
from .ask_hosts import BROKER
from .case import Case
from .case_state import State
from .rule import Finding, Stage, Subject, format_step, make_rule

# The default of kafka_balance_throttle.
USUAL_RATE = 50_000_000


class Throttle(NamedTuple):
    """One rate on one broker."""

    node_id: int
    config: str
    rate: int


def list_throttles(state: State, partition: Partition, follower: int) -> Iterator[Throttle]:
    """Yield the rates that limit a follower. Each applies only if the topic lists the replica of the broker that has the rate."""
    lists = state.throttled_replicas.get(partition.topic, {})
    for node_id, replicas, config in (
        (partition.leader, LEADER_REPLICAS, LEADER_RATE),
        (follower, FOLLOWER_REPLICAS, FOLLOWER_RATE),
    ):
        listed = {entry.strip() for entry in lists.get(replicas, "").split(",")}
        rate = state.throttle_rates.get(node_id, {}).get(config)
        if rate is not None and listed & {"*", f"{partition.number}:{node_id}"}:
            yield Throttle(node_id, config, rate)


def can_fetch(case: Case, state: State, follower: int, leader: int) -> bool:
    """Return whether nothing else is known to keep a broker from copying from another."""
    if follower not in state.serving or follower in state.failed_directories or follower in state.silent:
        return False
    host, [source] = case.hosts.get(case.name_nodes([follower])[0]), case.name_nodes([leader])
    if host is None or "answer" not in host.symptoms:
        return True
    routes = [route for route in host.routes if (route.host, route.kind) == (source, BROKER)]
    return host.follows and not any(host.symptoms.get("connections", {}).get(route.target) for route in routes)


def list_held_replicas(case: Case) -> list[tuple[Partition, int, Throttle]]:
    """Return each replica that is out of sync although its broker works, with a throttle that limits it."""
    state = case.state
    if state is None or state.stale:
        return []
    held = []
    for partition in state.partitions:
        if partition.leader < 0 or partition.topic not in state.throttled_topics:
            continue
        for follower in state.find_missing(partition):
            for throttle in list_throttles(state, partition, follower):
                if can_fetch(case, state, follower, partition.leader):
                    held.append((partition, follower, throttle))
    return held


def format_removal(case: Case) -> str:
    """Return the command that removes all throttles. Unlike executing a plan, it does not wait for replicas to be in sync."""
    return format_step(NextStep("", "balance", {"kafka_balance_cancel": case.name}))


def format_raise(throttles: list[Throttle]) -> str:
    """Return the command that raises some throttles, and lets moves go on."""
    configs: dict[int, list[str]] = {}
    for throttle in throttles:
        configs.setdefault(throttle.node_id, []).append(f"{throttle.config}={max(2 * throttle.rate, USUAL_RATE)}")
    return " && ".join(
        f"sudo kafka-configs --alter --entity-type brokers --entity-name {node_id} --add-config {','.join(values)}"
        for node_id, values in configs.items()
    )


@make_rule(Stage.PARTITION, "KafkaThrottleLeftOver")
def find_replica_throttled(case: Case) -> Iterator[Finding]:
    """Find throttles that keep replicas from catching up."""
    held = list_held_replicas(case)
    if not held or case.state is None:
        return
    throttles = sorted({throttle for _partition, _follower, throttle in held})
    owners: dict[tuple[int, str], list[int]] = {}
    for throttle in throttles:
        owners.setdefault((throttle.rate, throttle.config), []).append(throttle.node_id)
    evidence = [
        f"{config} is {format_size(rate)}/s on {shorten_names(case.name_nodes(ids))}"
        for (rate, config), ids in sorted(owners.items())
    ]
    names = sorted({partition.name for partition, _follower, _throttle in held})
    hosts = case.name_nodes(follower for _partition, follower, _throttle in held)
    if case.state.adding:
        advice = (
            "Raise the throttle. "
            "Partitions are being moved, and removing the throttle with kraftops.kafka.balance would revert the moves"
        )
        command = format_raise(throttles)
    else:
        advice, command = "Remove the throttle: no partition is being moved", format_removal(case)
    yield Finding(
        hosts,
        "a replication throttle keeps replicas out of sync",
        [*evidence, f"throttled and out of sync: {shorten_names(names)}"],
        advice,
        command,
        explains=frozenset(
            Subject("replica", f"{partition.name}:{follower}") for partition, follower, _throttle in held
        ),
    )


@make_rule(Stage.RISK, "KafkaThrottleLeftOver")
def find_throttle_left(case: Case) -> Iterator[Finding]:
    """Find throttles without a reassignment, which do no harm yet."""
    state = case.state
    if state is None or state.adding or state.stale or list_held_replicas(case):
        return
    if state.throttled_brokers or state.throttled_topics:
        topics = shorten_names(sorted(state.throttled_topics)) or "none"
        yield Finding(
            case.name_nodes(state.throttled_brokers),
            "a replication throttle was left on",
            [f"no partition is being moved; throttled topics: {topics}"],
            "Remove it: it slows down every replica that has to catch up",
            format_removal(case),
        )
