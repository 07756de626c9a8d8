# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that controllers and brokers are spread so that the cluster survives the loss of a rack."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Container

from .._base.problems import Findings, list_hosts
from .._config.handover import find_combined, find_successors, is_between_steps
from .._model.model import Cluster, Model, Node

Report = Callable[[tuple[str, str], object, str, str], None]
WARN_LOPSIDED, REFUSE_LOPSIDED = 1, 2


def check_placement(model: Model, refused: Container[tuple[str, str]] = ()) -> Findings:
    """Return problems with the placement; kafka_placement_policy can turn findings about racks into warnings.

    `refused`: hosts and variables that could not be read. If a rack is among them, racks are not checked.
    """
    findings = Findings()
    for cluster in model.clusters.values():
        _replication(cluster, findings)
        _combined(cluster, findings)
        nodes = model.nodes_of(cluster.name)
        if any((node.name, "kafka_rack") in refused for node in nodes):
            continue
        report = findings.warning if cluster.placement_policy == "warn" else findings.problem
        without = [node.name for node in nodes if not node.rack]
        if len(without) == len(nodes):
            why = "no host has a rack, so the placement cannot be checked"
            findings.warning((cluster.name, "kafka_rack"), None, why, "Set it on every host, or ignore this warning")
        elif without:
            why = f"missing on {list_hosts(without)}, but set on other hosts of the cluster"
            report((cluster.name, "kafka_rack"), None, why, "Set it on every host of the cluster, or on none")
        else:
            _similar_racks(cluster, nodes, report)
            staying = find_successors(cluster) if is_between_steps(cluster) else cluster.controllers
            _controller_racks(cluster, [model.nodes[host] for host in staying], report)
            _broker_racks(cluster, model.brokers_of(cluster.name), findings)
    return findings


def racks_of(nodes: list[Node]) -> dict[str, int]:
    """Return the number of nodes in each rack."""
    return dict(sorted(Counter(node.rack for node in nodes if node.rack).items()))


def worst_share(racks: dict[str, int], factor: int) -> int:
    """Return the maximum number of replicas of a partition in one rack: Kafka assigns them rack by rack."""
    share = 0
    while share < factor and sum(min(size, share) for size in racks.values()) < factor:
        share += 1
    return share


def _similar_racks(cluster: Cluster, nodes: list[Node], report: Report) -> None:
    """Report racks that are probably the same: Kafka treats a and A, or 1 and 01, as two racks and spreads replicas over both."""
    spelt: dict[str, dict[str, str]] = {}
    for node in nodes:
        if node.rack:
            spelt.setdefault(_sound(node.rack), {}).setdefault(node.rack, node.name)
    for spellings in spelt.values():
        if len(spellings) > 1:
            variants = " and ".join(f"{rack} ({host})" for rack, host in spellings.items())
            why = f"{variants} differ only in case or leading zeros, but Kafka treats them as {len(spellings)} racks"
            report(
                (cluster.name, "kafka_rack"),
                None,
                why,
                "Spell each rack the same everywhere, or use clearly different names",
            )


def _sound(rack: str) -> str:
    """Return a rack's name without differences in case and leading zeros."""
    return re.sub(r"(?<![0-9.])0+(?=[0-9])", "", rack.casefold())


def _replication(cluster: Cluster, findings: Findings) -> None:
    brokers, factor, min_isr = len(cluster.brokers), cluster.replication_factor, cluster.min_insync_replicas
    where = (cluster.name, "kafka_replication_factor")
    if brokers == 0:
        fix = "Add hosts of this cluster to kafka_brokers"
        findings.problem((cluster.name, "kafka_brokers"), None, "no brokers", fix)
    elif brokers < factor:
        why = f"more replicas than brokers ({brokers}), so no topic could be created"
        lower = "kafka_replication_factor and kafka_min_insync_replicas"
        findings.problem(where, factor, why, f"Add brokers, or lower {lower} for this cluster")
    if factor == min_isr == 1 and brokers == 1:
        why = "only 1 replica: if the broker is lost, so is the data"
        findings.warning(where, factor, why, "Use 3 brokers for anything but testing")
    elif min_isr >= factor:
        why = f"not less than kafka_replication_factor ({factor}), so one restart stops acks=all writes"
        least = "Lower it" if factor > 1 else "Set kafka_replication_factor to 2 or more: 1 is for a single broker"
        findings.problem((cluster.name, "kafka_min_insync_replicas"), min_isr, why, least)


def _combined(cluster: Cluster, findings: Findings) -> None:
    both = find_combined(cluster)
    if both and not is_between_steps(cluster):
        why = f"combined nodes ({list_hosts(both)}) are not recommended for production: both roles restart together"
        findings.warning((cluster.name, "kafka_controllers"), None, why, "Use dedicated hosts for the controllers")


def _controller_racks(cluster: Cluster, controllers: list[Node], report: Report) -> None:
    voters = len(controllers)
    allowed = (voters - 1) // 2
    for rack, held in racks_of(controllers).items():
        if voters >= 3 and held > allowed:
            inside = list_hosts(node.name for node in controllers if node.rack == rack)
            why = f"holds {held} of {voters} controllers ({inside}); if this rack fails, the quorum loses its majority"
            fix = f"Put at most {allowed} of the controllers in one rack"
            report((cluster.name, "kafka_rack"), rack, why, fix)


def _broker_racks(cluster: Cluster, brokers: list[Node], findings: Findings) -> None:
    racks = racks_of(brokers)
    if len(brokers) < 2:
        return
    report = findings.warning if cluster.placement_policy == "warn" else findings.problem
    factor, min_isr = cluster.replication_factor, cluster.min_insync_replicas
    left = factor - worst_share(racks, factor)
    if len(brokers) >= factor > min_isr > left:
        spread = "1 rack" if len(racks) == 1 else f"{len(racks)} racks"
        why = f"brokers in {spread}: losing a rack can leave {left} of {factor} replicas, but acks=all needs {min_isr}"
        report((cluster.name, "kafka_rack"), None, why, "Spread the brokers over more racks")
    largest, smallest = max(racks.values()), min(racks.values())
    counts = ", ".join(f"{rack}: {held}" for rack, held in racks.items())
    why = f"uneven number of brokers per rack ({counts}); brokers in the smaller racks hold more replicas each"
    fix = "Use the same number of brokers in each rack"
    if largest > REFUSE_LOPSIDED * smallest:
        report((cluster.name, "kafka_rack"), None, why, fix)
    elif largest > WARN_LOPSIDED * smallest:
        findings.warning((cluster.name, "kafka_rack"), None, why, fix)
