#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Measure the balance of partitions over brokers, and plan and execute the moves that restore it."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_partition_balance
short_description: Measure and restore the balance of partitions over brokers
version_added: 0.1.0
description:
  - Reports the imbalance (replicas, leaders, bytes, racks, data directories, preferred leaders) and leftovers of earlier moves, and
    plans to restore the balance within a tolerance while moving as few bytes as possible.
  - With O(execute), executes the plan in batches and shows the progress. A throttle applies only to the moving replicas, and is
    removed after each batch. If other partitions fall behind, or the network is used too much, the module stops, reverts the batch
    and reports the reason.
  - The next run with O(execute) finishes the moves of an interrupted run; a report lists them.
  - Runs on any host that can reach the brokers.
extends_documentation_fragment: [kraftops.kafka.audience.public, kraftops.kafka.attributes, kraftops.kafka.connection.bootstrap]
options:
  cluster:
    description: "The cluster's name in the inventory, for the options that the report suggests."
    type: str
    default: ""
    version_added: 0.2.0
  names: {description: "Display names of the brokers, by id.", type: dict, default: {}}
  execute: {description: Execute the plan., type: bool, default: false}
  cancel: {description: "Revert running moves, and remove all their throttles.", type: bool, default: false}
  drain: {description: "Brokers to move all replicas off, by name or id.", type: list, elements: str, default: []}
  exclude_brokers: {description: "Brokers to leave unchanged, by name or id.", type: list, elements: str, default: []}
  exclude_topics: {description: "Topics to leave unchanged; names, or patterns with C(*).", type: list, elements: str, default: []}
  topics:
    description: Declared topics. The plan changes their replication factor if it differs from C(replication_factor).
    type: list
    elements: dict
    default: []
  replication_factor:
    version_added: 0.2.0
    description:
      - The plan raises the factor of the internal topics of Kafka, Connect and the canary to this one, and never lowers it.
      - A C(replication_factor) in O(topics) wins. V(0) raises none.
    type: int
    default: 0
  tolerance: {description: Maximum deviation of a broker from its fair share in percent., type: float, default: 10.0}
  traffic_seconds:
    version_added: 0.4.0
    description:
      - For how many seconds to measure what each partition receives. The plan then also evens out the traffic, by leaders before data.
      - With V(0), or in a nearly idle cluster, the plan ignores the traffic.
    type: int
    default: 0
  rates:
    version_added: 0.4.0
    description: Bytes per second by partition, in place of a measurement. The action plugin sets it, so that an execution measures once.
    type: dict
  throttle:
    description: Maximum bytes per second that each broker sends and receives for moves, such as C(50MB).
    type: str
    default: 50MB
  batch: {description: Number of partitions to move at the same time., type: int, default: 20}
  network: {description: Stop if a broker uses more than this percentage of its network link., type: int, default: 50}
  exporters:
    description: URLs of the brokers' node_exporters by name; the network of other brokers is not monitored.
    type: dict
    default: {}
  step:
    description: One step of an execution. Set by the action plugin.
    type: str
    choices: [look, begin, watch, finish, cancel]
    default: look
  work: {description: The batch of a step. Set by the action plugin., type: dict, default: {}}
  wait: {description: Seconds that a step waits for progress., type: float, default: 5.0}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Report the balance and plan the moves, without moving anything
  kraftops.kafka.kafka_partition_balance:
    bootstrap: ["SSL://broker-1:9096", "SSL://broker-2:9096"]
    names: {"11": broker-1, "12": broker-2, "13": broker-3}
    exclude_topics: [customers]
"""

RETURN = r"""
lines: {description: The report as text., returned: success, type: list, elements: str}
uneven: {description: The imbalance as text; empty if the cluster is balanced., returned: success, type: list, elements: str}
measures: {description: "All measures now (C(now)) and after the plan (C(planned)).", returned: success, type: dict}
plan:
  description: C(elections) and C(reorders), which move no data, C(moves), C(disk_moves), and the C(bytes) to copy.
  returned: success
  type: dict
rates: {description: "The bytes per second of each partition that has received data, such as C(orders-3).", returned: success, type: dict}
traffic:
  description: The traffic of each broker now and after the plan, as text; empty if the plan ignores the traffic.
  returned: success
  type: list
  elements: str
leftovers: {description: Leftovers of earlier moves., returned: success, type: list, elements: str}
done:
  description: The completed actions as text.
  returned: with O(execute) or O(cancel)
  type: list
  elements: str
planned: {description: Whether the plan has any actions., returned: success, type: bool}
impossible: {description: Requests that cannot be fulfilled., returned: success, type: list, elements: str}
next_steps:
  description: The way out, each step with a C(text), and a C(playbook) if a run follows.
  returned: on failure, with something in RV(impossible), or if a broker needs a restart after a cancellation
  type: list
  elements: dict
"""


from typing import Optional, TypedDict

from ..module_utils._admin.failures import add_next_steps
from ..module_utils._admin.module import BOOTSTRAP, KafkaModule
from ..module_utils._balance import execute as steps
from ..module_utils._balance.cluster import Layout, Wishes
from ..module_utils._balance.collect import ClusterState, connect_cluster, read_cluster
from ..module_utils._balance.execute import Batch, Crew
from ..module_utils._balance.factors import add_factors, describe_pauses
from ..module_utils._balance.metrics import measure_layout
from ..module_utils._balance.network import Links
from ..module_utils._balance.next_steps import PLAN_AGAIN, RAISE_THROTTLE, find_next_steps
from ..module_utils._balance.plan import apply_plan, plan_moves
from ..module_utils._balance.rates import measure_rates
from ..module_utils._balance.report import batch_of, describe_leftovers, describe_limits, plain_plan, under_way
from ..module_utils._balance.text import describe_imbalance, describe_plan, describe_refusals, describe_remainder
from ..module_utils._balance.traffic import add_rates
from ..module_utils._balance.traffic_text import Traffic, describe_traffic
from ..module_utils._base.errors import InputError
from ..module_utils._base.next_step import DIAGNOSE, NextStep, list_steps
from ..module_utils._base.units import read_throttle
from ..module_utils._guard.verdict import judge_action
from ..module_utils._results.balance import BalanceResult, PlainBatch
from ..module_utils._topics.declared import TopicEntry


class BalanceOptions(TypedDict):
    """The options that the steps read; see DOCUMENTATION."""

    cluster: str
    names: dict[str, str]
    execute: bool
    drain: list[str]
    exclude_brokers: list[str]
    exclude_topics: list[str]
    topics: list[TopicEntry]
    replication_factor: int
    tolerance: float
    traffic_seconds: int
    rates: Optional[dict[str, int]]
    throttle: str
    exporters: dict[str, str]
    step: str
    work: PlainBatch
    wait: float


def node_ids(option: str, given: list[str], layout: Layout) -> frozenset[int]:
    """Return the ids of brokers given by name or id."""
    known = {broker.name: node for node, broker in layout.brokers.items()}
    known.update({str(node): node for node in layout.brokers})
    wrong = [name for name in given if name not in known]
    if wrong:
        names = ", ".join(broker.name for broker in layout.brokers.values())
        raise InputError(f"{option}: unknown broker: {', '.join(wrong)}. Brokers of this cluster: {names}")
    return frozenset(known[name] for name in given)


def wishes_of(params: BalanceOptions, layout: Layout) -> Wishes:
    """Return the requested goals, without the replication factors."""
    if not 0 <= params["tolerance"] <= 100:
        raise InputError(f"tolerance {params['tolerance']:g}: must be a percentage between 0 and 100")
    return Wishes(
        params["tolerance"] / 100,
        node_ids("kafka_balance_drain", params["drain"], layout),
        node_ids("kafka_balance_exclude_brokers", params["exclude_brokers"], layout),
        tuple(params["exclude_topics"]),
    )


def report(params: BalanceOptions, state: ClusterState, throttle: int, rates: dict[str, int]) -> BalanceResult:
    """Return the measures and the plan."""
    layout = add_rates(state.layout, rates)
    declared = {
        str(topic.get("name")): count
        for topic in params["topics"]
        if (count := int(topic.get("replication_factor") or 0))
    }
    wishes, short = add_factors(wishes_of(params, layout), layout, declared, params["replication_factor"])
    plan = plan_moves(layout, wishes)
    planned = apply_plan(layout, plan)
    now, then = measure_layout(layout, wishes), measure_layout(planned, wishes)
    traffic_now = Traffic(layout, wishes)
    traffic = describe_traffic(traffic_now, Traffic(planned, wishes), wishes)
    faults, doing = [*traffic_now.list_excesses(), *describe_imbalance(now)], describe_plan(plan, layout, throttle)
    left = describe_leftovers(state, params["cluster"])
    lines = [*left, *describe_limits(state, layout, wishes), *short]
    lines += faults or ["the cluster is balanced"]
    lines += ["the plan:", *doing] if doing else ["nothing to do"]
    unsafe = judge_action(steps.describe_moves(plan.moves), state.known)
    lines += [
        *describe_pauses(plan.moves, state.known),
        *traffic,
        *describe_remainder(then, has_traffic=bool(traffic)),
        *(f"refused: {refusal}" for refusal in unsafe),
    ]
    ways_out = list_steps(find_next_steps(plan, unsafe))
    advice: BalanceResult = {"next_steps": ways_out} if ways_out else {}
    return {
        **advice,
        "changed": params["execute"] and not plan.empty,
        "planned": not plan.empty,
        "lines": lines,
        "uneven": faults,
        "measures": {"now": now, "planned": then},
        "plan": plain_plan(plan),
        "leftovers": left,
        "impossible": [*describe_refusals(plan), *map(str, unsafe)],
        "under_way": under_way(state),
        "throttled": bool(state.rates or state.throttled),
        "throttle": throttle,
        "rates": rates,
        "traffic": traffic,
    }


def elsewhere(state: ClusterState, params: BalanceOptions, batch: Batch) -> list[str]:
    """Return the partitions outside a batch that are not in sync, ignoring replicas on drained brokers."""
    drained = node_ids("kafka_balance_drain", params["drain"], state.layout)
    return sorted(
        f"{name[0]}-{name[1]}"
        for name, missing in state.behind.items()
        if name not in batch.names and not set(missing) <= drained
    )


def away(state: ClusterState, params: BalanceOptions, batch: Batch) -> list[str]:
    """Return the brokers of a batch that are down, except drained ones, which may be gone permanently."""
    drained = node_ids("kafka_balance_drain", params["drain"], state.layout)
    return [state.layout.name(node) for node in sorted(batch.brokers - drained - set(state.endpoints))]


def take_step(module: KafkaModule) -> BalanceResult:
    """Do one step of an execution."""
    params: BalanceOptions = module.params
    bootstrap = module.read_bootstrap()
    names = {int(node): str(name) for node, name in params["names"].items()}
    batch = batch_of(params["work"])
    state = read_cluster(bootstrap, names, whole=params["step"] != "watch")
    with connect_cluster(bootstrap) as node:
        crew = Crew(node, state.endpoints, names)
        if params["step"] == "begin":
            return begin(params, crew, batch, state)
        if params["step"] == "watch":
            links = Links(params["exporters"])
            progress = steps.watch_moves(crew, batch, params["wait"])
            return {
                **progress,
                "behind": elsewhere(state, params, batch),
                "away": away(state, params, batch),
                "network": links.used(),
            }
        back, problems, paused = put_back(crew, batch, state) if params["step"] == "cancel" else (0, [], [])
        problems += steps.clear_throttles(crew, state.throttled, state.rates)
        result: BalanceResult = {"problems": problems, "back": back}
        if paused:
            result["paused"] = paused
        return result


def put_back(crew: Crew, batch: Batch, state: ClusterState) -> tuple[int, list[str], list[str]]:
    """Revert running moves, all or those of a batch; return their number, the errors, and the brokers that need a restart."""
    moving = [name for name in state.moving if not batch.names or name in batch.names]
    shifting = {name: paths for name, paths in state.shifting.items() if not batch.names or name[:2] in batch.names}
    problems = steps.cancel_moves(crew, moving) + steps.shift_back(crew, shifting)
    return len(moving) + len(shifting), problems, steps.find_paused(crew, {name[2] for name in shifting})


def begin(params: BalanceOptions, crew: Crew, batch: Batch, state: ClusterState) -> BalanceResult:
    """Start a batch, unless there is an objection."""
    throttle = read_throttle(params["throttle"])
    behind = elsewhere(state, params, batch)
    if behind:
        return refuse_batch(f"{len(behind)} partitions are not in sync: {', '.join(behind[: steps.NAMED])}", DIAGNOSE)
    changed = {(partition.topic, partition.number): partition.replicas for partition in state.layout.partitions}
    stale = [move.name for move in batch.moves if changed.get((move.topic, move.number)) != move.before]
    if stale and not params["work"].get("adopted"):
        return refuse_batch(
            f"{', '.join(stale[: steps.NAMED])}: changed since the plan was made; run the playbook again", PLAN_AGAIN
        )
    refused = steps.find_refusal(crew, batch, throttle)
    if refused:
        return refuse_batch(refused, RAISE_THROTTLE)
    return {"refused": "", "problems": steps.start_moves(crew, batch, throttle, state.known)}


def refuse_batch(why: str, step: NextStep) -> BalanceResult:
    """Return the result for a batch that is not started."""
    return {"refused": why, "problems": [], "next_steps": list_steps([step])}


def read_rates(module: KafkaModule) -> dict[str, int]:
    """Return the bytes per second by partition, as given or as measured now."""
    params: BalanceOptions = module.params
    seconds, given = params["traffic_seconds"], params["rates"]
    if seconds < 0:
        raise InputError(f"traffic_seconds {seconds}: must be 0 or more")
    if given is None:
        return measure_rates(module.read_bootstrap(), seconds) if seconds else {}
    for name, rate in given.items():
        if not str(rate).isdecimal():
            raise InputError(f"rates: {name} has {rate}, but must have a whole number of bytes per second")
    return {name: int(rate) for name, rate in given.items()}


def balance(module: KafkaModule) -> BalanceResult:
    """Report and plan, or do the requested step."""
    params: BalanceOptions = module.params
    throttle = read_throttle(params["throttle"])
    if params["step"] != "look" and not module.check_mode:
        return {"changed": True, **take_step(module)}
    names = {int(node): str(name) for node, name in params["names"].items()}
    # The placement is read after the measurement, so that the plan starts from the current one.
    rates = read_rates(module)
    return report(params, read_cluster(module.read_bootstrap(), names), throttle, rates)


def main() -> None:
    """Run the module."""
    texts = {"type": "list", "elements": "str", "default": []}
    options = {
        **BOOTSTRAP,
        "cluster": {"type": "str", "default": ""},
        "names": {"type": "dict", "default": {}},
        "execute": {"type": "bool", "default": False},
        "cancel": {"type": "bool", "default": False},
        "drain": texts,
        "exclude_brokers": texts,
        "exclude_topics": texts,
        "topics": {"type": "list", "elements": "dict", "default": []},
        "replication_factor": {"type": "int", "default": 0},
        "tolerance": {"type": "float", "default": 10.0},
        "traffic_seconds": {"type": "int", "default": 0},
        "rates": {"type": "dict"},
        "throttle": {"type": "str", "default": "50MB"},
        "batch": {"type": "int", "default": 20},
        "network": {"type": "int", "default": 50},
        "exporters": {"type": "dict", "default": {}},
        "step": {"type": "str", "choices": ["look", "begin", "watch", "finish", "cancel"], "default": "look"},
        "work": {"type": "dict", "default": {}},
        "wait": {"type": "float", "default": 5.0},
    }
    KafkaModule(options).run_action(add_next_steps(balance))


if __name__ == "__main__":
    main()
