# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Describe which failures a cluster survives."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace

from .._base.majority import count_majority
from .._base.text import count_things
from .._model.model import Model
from .._model.settings import Replication
from .cluster_placement import Placement, read_placement, worst_share


def describe_tolerance(model: Model, name: str) -> list[str]:
    """Return sentences about one cluster."""
    cluster = read_placement(model, name)
    if not cluster.controllers or not cluster.brokers:
        return [f"{name}: incomplete, because controllers or brokers are missing."]
    return [f"{name}: {sentence}" for sentence in list_answers(cluster, model.replications.get(name, []))]


def list_answers(cluster: Placement, topics: Sequence[Replication] = ()) -> list[str]:
    """Return sentences about the roles that have hosts, with the topics for which they do not hold."""
    lines = []
    weaker = _name_topics(cluster, topics, lambda topic: _count_spare(topic) < _count_spare(cluster))
    weaker = weaker and f" These topics tolerate less: {weaker}."
    if cluster.controllers:
        lines.append(_controllers_alone(cluster.controllers))
    if cluster.brokers:
        lines.append(_brokers_alone(cluster) + weaker)
    lines += _describe_rack_loss(cluster, topics, "survives the loss of any one rack", down=0)
    if cluster.controllers and cluster.brokers:
        lines.append(f"with one node down for a restart: {_restart(cluster, len(cluster.controllers))}{weaker}")
    lines += _describe_rack_loss(
        cluster, topics, "with one node down for a restart, survives the loss of a rack", down=1
    )
    return lines


def _name_topics(cluster: Placement, topics: Sequence[Replication], differs: Callable[[Placement], bool]) -> str:
    named = []
    for item in topics:
        own = replace(cluster, replication_factor=item["factor"], min_insync_replicas=item["min_isr"])
        if differs(own):
            named.append(f"{item['topics']} {_describe_rule(own)}")
    return "; ".join(named)


def _describe_rack_loss(cluster: Placement, topics: Sequence[Replication], question: str, down: int) -> Iterator[str]:
    if cluster.controllers:
        yield f"{question}, controllers: {_controller_rack(cluster, down)}"
    if cluster.brokers:
        yield f"{question}, acks=all writes: {_write_rack(cluster, topics, down)}"


def _controllers_alone(controllers: list[str]) -> str:
    voters = len(controllers)
    tolerated = voters - count_majority(voters)
    return f"tolerates the loss of {tolerated} of {voters} controllers (majority {count_majority(voters)})."


def _brokers_alone(cluster: Placement) -> str:
    spare, rule = _count_spare(cluster), _describe_rule(cluster)
    return f"acks=all writes continue with {spare} of {len(cluster.brokers)} brokers lost {rule}."


def _count_spare(cluster: Placement) -> int:
    return max(min(cluster.replication_factor, len(cluster.brokers)) - cluster.min_insync_replicas, 0)


def _describe_rule(cluster: Placement) -> str:
    return f"({count_things(cluster.replication_factor, 'replica')}, {cluster.min_insync_replicas} must be in sync)"


def _without_racks(cluster: Placement, hosts: list[str]) -> bool:
    return any(not cluster.racks[host] for host in hosts)


def _controller_rack(cluster: Placement, down: int) -> str:
    controllers = cluster.controllers
    if _without_racks(cluster, controllers):
        return "unknown, because not every controller has a rack."
    voters, needed = len(controllers), count_majority(len(controllers))
    rack, held = max(cluster.count_racks(controllers).items(), key=lambda item: item[1])
    # The worst case: the node that is down is in another rack, if there is one.
    left = max(voters - held - down, 0)
    answer = "yes" if left >= needed else "no"
    return f"{answer}, because the loss of rack {rack} leaves {left} of {voters}, and {needed} are needed."


def _write_rack(cluster: Placement, topics: Sequence[Replication], down: int) -> str:
    if _without_racks(cluster, cluster.brokers):
        return "unknown, because not every broker has a rack."
    factor, needed = cluster.replication_factor, cluster.min_insync_replicas
    if len(cluster.brokers) < factor:
        return f"no, because there are fewer brokers than replicas ({factor})."
    left = _count_left(cluster, down)
    others = _name_topics(
        cluster, topics, lambda topic: (_count_left(topic, down) >= topic.min_insync_replicas) != (left >= needed)
    )
    answer = "yes" if left >= needed else "no"
    reason = f"except for {others}. For other topics," if others else "because"
    return f"{answer}, {reason} at worst {left} of {factor} replicas are left, and {needed} must be in sync."


def _count_left(cluster: Placement, down: int) -> int:
    factor = cluster.replication_factor
    return max(factor - worst_share(cluster.count_racks(cluster.brokers), factor) - down, 0)


def _restart(cluster: Placement, voters: int) -> str:
    left, needed = voters - 1, count_majority(voters)
    in_sync = cluster.replication_factor - 1
    return f"{_further('controller', left, needed)}; {_further('broker', in_sync, cluster.min_insync_replicas)}."


def _further(what: str, left: int, needed: int) -> str:
    """Describe how many more nodes may be lost; for brokers, replicas decide."""
    counted = "replicas" if what == "broker" else "voters"
    if left < needed:
        stops = "acks=all writes stop" if what == "broker" else "no metadata can change"
        return f"{stops} until the {what} is back ({left} {counted} left, {needed} needed)"
    more = f"{left - needed} further {what}" if left - needed else f"no further {what}"
    plural = "s" if left - needed > 1 else ""
    return f"{more}{plural} may be lost ({left} {counted} left, {needed} needed)"
