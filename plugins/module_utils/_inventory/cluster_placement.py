# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that controllers and brokers are spread so that the cluster survives the loss of a rack."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Container, Mapping, Sequence
from dataclasses import dataclass
from functools import partial

from .._base.problems import Findings, list_hosts
from .._config.handover import find_successors, is_between_steps
from .._model.model import Model

Report = Callable[[tuple[str, str], object, str, str], None]
WARN_LOPSIDED, REFUSE_LOPSIDED = 1, 2


@dataclass(frozen=True)
class Placement:
    """The hosts of one cluster with their racks, and its replication, from the model or from plain data."""

    racks: Mapping[str, str | None]
    """The rack of every controller and broker."""
    controllers: list[str]
    brokers: list[str]
    replication_factor: int
    min_insync_replicas: int
    policy: str
    name: str = ""
    successors: Sequence[str] = ()
    """During a move from combined nodes to dedicated controllers, the controllers that stay."""
    prefix: str = ""
    """How the names of settings begin in findings: variables of the inventory have a prefix, and options of a filter have none."""

    def locate(self, setting: str) -> tuple[str, str]:
        """Return the place of a finding about a setting."""
        return self.name, self.prefix + setting

    def count_racks(self, hosts: Sequence[str]) -> dict[str, int]:
        """Return how many of these hosts each rack has."""
        counts = Counter(rack for host in hosts if (rack := self.racks[host]))
        return dict(sorted(counts.items()))


def read_placement(model: Model, name: str) -> Placement:
    """Return the placement of one cluster of the model."""
    cluster = model.clusters[name]
    return Placement(
        racks={node.name: node.rack for node in model.nodes_of(name)},
        controllers=cluster.controllers,
        brokers=cluster.brokers,
        replication_factor=cluster.replication_factor,
        min_insync_replicas=cluster.min_insync_replicas,
        policy=cluster.placement_policy,
        name=name,
        successors=find_successors(cluster) if is_between_steps(cluster) else (),
        prefix="kafka_",
    )


def check_placement(model: Model, refused: Container[tuple[str, str]] = ()) -> Findings:
    """Return problems with the placement; kafka_placement_policy can turn findings about racks into warnings.

    `refused`: hosts and variables that could not be read. If a rack is among them, racks are not checked.
    """
    findings = Findings()
    for name in model.clusters:
        cluster = read_placement(model, name)
        check_replication(cluster, findings)
        warn_combined(cluster, findings)
        if not any((host, "kafka_rack") in refused for host in cluster.racks):
            check_racks(cluster, findings)
    return findings


def check_racks(cluster: Placement, findings: Findings) -> None:
    """Report missing and misspelt racks, and racks whose loss would stop the cluster."""
    report = partial(findings.warning, "rack_placement") if cluster.policy == "warn" else findings.problem
    without_rack = [host for host, rack in cluster.racks.items() if not rack]
    if len(without_rack) == len(cluster.racks):
        why = "no host has a rack, so the placement cannot be checked"
        findings.warning("no_racks", cluster.locate("rack"), None, why, "Set it on every host, or ignore this warning")
    elif without_rack:
        why = f"missing on {list_hosts(without_rack)}, but set on other hosts of the cluster"
        report(cluster.locate("rack"), None, why, "Set it on every host of the cluster, or on none")
    else:
        _similar_racks(cluster, report)
        _controller_racks(cluster, report)
        _broker_racks(cluster, report, findings)


def worst_share(racks: dict[str, int], factor: int) -> int:
    """Return the maximum number of replicas of a partition in one rack: Kafka assigns them rack by rack."""
    share = 0
    while share < factor and sum(min(size, share) for size in racks.values()) < factor:
        share += 1
    return share


def _similar_racks(cluster: Placement, report: Report) -> None:
    """Report racks that are probably the same: Kafka treats a and A, or 1 and 01, as two racks and spreads replicas over both."""
    spelt: dict[str, dict[str, str]] = {}
    for host, rack in cluster.racks.items():
        if rack:
            spelt.setdefault(_normalize_rack(rack), {}).setdefault(rack, host)
    for spellings in spelt.values():
        if len(spellings) > 1:
            variants = " and ".join(f"{rack} ({host})" for rack, host in spellings.items())
            why = f"{variants} differ only in case or leading zeros, but Kafka treats them as {len(spellings)} racks"
            report(
                cluster.locate("rack"),
                None,
                why,
                "Spell each rack the same everywhere, or use clearly different names",
            )


def _normalize_rack(rack: str) -> str:
    """Return a rack's name without differences in case and leading zeros."""
    return re.sub(r"(?<![0-9.])0+(?=[0-9])", "", rack.casefold())


def check_replication(cluster: Placement, findings: Findings) -> None:
    """Report a number of replicas that the brokers cannot hold, or that leaves none to spare."""
    brokers, factor, min_isr = len(cluster.brokers), cluster.replication_factor, cluster.min_insync_replicas
    where = cluster.locate("replication_factor")
    if brokers == 0:
        fix = f"Add hosts of this cluster to {cluster.prefix}brokers"
        findings.problem(cluster.locate("brokers"), None, "no brokers", fix)
    elif brokers < factor:
        why = f"more replicas than brokers ({brokers}), so no topic could be created"
        lower = f"{cluster.prefix}replication_factor and {cluster.prefix}min_insync_replicas"
        findings.problem(where, factor, why, f"Add brokers, or lower {lower} for this cluster")
    if factor == min_isr == 1 and brokers == 1:
        why = "only 1 replica: if the broker is lost, so is the data"
        findings.warning("one_replica", where, factor, why, "Use 3 brokers for anything but testing")
    elif min_isr >= factor:
        why = f"not less than {cluster.prefix}replication_factor ({factor}), so one restart stops acks=all writes"
        fix = (
            "Lower it"
            if factor > 1
            else f"Set {cluster.prefix}replication_factor to 2 or more: 1 is for a single broker"
        )
        findings.problem(cluster.locate("min_insync_replicas"), min_isr, why, fix)


def warn_combined(cluster: Placement, findings: Findings) -> None:
    """Warn about hosts that have both roles, unless they are about to give up their votes."""
    both = [host for host in cluster.controllers if host in cluster.brokers]
    if both and not cluster.successors:
        why = f"combined nodes ({list_hosts(both)}) are not recommended for production: both roles restart together"
        fix = "Use dedicated hosts for the controllers"
        findings.warning("combined_nodes", cluster.locate("controllers"), None, why, fix)


def _controller_racks(cluster: Placement, report: Report) -> None:
    controllers = cluster.successors or cluster.controllers
    voters = len(controllers)
    allowed = (voters - 1) // 2
    for rack, held in cluster.count_racks(controllers).items():
        if voters >= 3 and held > allowed:
            inside = list_hosts(host for host in controllers if cluster.racks[host] == rack)
            why = f"holds {held} of {voters} controllers ({inside}); if this rack fails, the quorum loses its majority"
            fix = f"Put at most {allowed} of the controllers in one rack"
            report(cluster.locate("rack"), rack, why, fix)


def _broker_racks(cluster: Placement, report: Report, findings: Findings) -> None:
    brokers = cluster.brokers
    racks = cluster.count_racks(brokers)
    if len(brokers) < 2:
        return
    factor, min_isr = cluster.replication_factor, cluster.min_insync_replicas
    left = factor - worst_share(racks, factor)
    if len(brokers) >= factor > min_isr > left:
        spread = "1 rack" if len(racks) == 1 else f"{len(racks)} racks"
        why = f"brokers in {spread}: losing a rack can leave {left} of {factor} replicas, but acks=all needs {min_isr}"
        report(cluster.locate("rack"), None, why, "Spread the brokers over more racks")
    largest, smallest = max(racks.values()), min(racks.values())
    counts = ", ".join(f"{rack}: {held}" for rack, held in racks.items())
    why = f"uneven number of brokers per rack ({counts}); brokers in the smaller racks hold more replicas each"
    fix = "Use the same number of brokers in each rack"
    if largest > REFUSE_LOPSIDED * smallest:
        report(cluster.locate("rack"), None, why, fix)
    elif largest > WARN_LOPSIDED * smallest:
        findings.warning("uneven_racks", cluster.locate("rack"), None, why, fix)
