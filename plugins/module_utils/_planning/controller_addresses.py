# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controllers whose address changes.

Nodes find the voters by the addresses in the metadata log, not by those in their files (KIP-853). If a majority of the controllers moves at
once, they no longer find each other, and the quorum is lost. So one moves at a time, and its new address is recorded before the next moves.
"""

from __future__ import annotations

from collections.abc import Iterator

from .._admin.node import Listeners
from .._admin.voters import has_moved
from .._base.endpoint import Endpoint
from .._base.next_step import NextStep
from .._base.text import shorten_names
from .._config.listeners import controller_endpoints
from .._model.model import Cluster, Model, Node
from .._model.results import RunResults, find_health
from .._rolling.summary import list_voters
from .bootstrap_servers import THEN_AGAIN, advise_restart, find_stranded
from .difference import FORBIDDEN, Difference

TOGETHER = "the quorum would be lost if several controllers changed their addresses at once ({}). Move one at a time"


def find_moved(model: Model, name: str, results: RunResults) -> dict[str, str]:
    """Return the recorded address of each controller of this run whose address in the inventory differs, as `host:port`.

    A static quorum records none, and the controllers of a found cluster keep their addresses.
    """
    cluster = model.clusters[name]
    if cluster.quorum_voters or cluster.is_found:
        return {}
    recorded = _read_recorded(cluster, results)
    moved = {}
    for node in model.controllers_of(name):
        places = recorded.get(node.node_id, {})
        if node.name in results and has_moved(places, find_listeners(cluster, node)):
            moved[node.name] = str(Endpoint(*next(iter(places.values()))))
    return moved


def _read_recorded(cluster: Cluster, results: RunResults) -> dict[int, Listeners]:
    """Return the listeners that the metadata log has for each voter."""
    recorded: dict[int, Listeners] = {}
    for voter in list_voters(find_health(results, cluster.nodes).get("summary", {})):
        listeners = voter.get("listeners", {})
        recorded[voter["node_id"]] = {name: (host, port) for name, (host, port) in listeners.items()}
    return recorded


def list_recorded(cluster: Cluster, results: RunResults, without: int = -1) -> list[str]:
    """Return the hosts that the metadata log records for the voters, except for the voter `without`."""
    hosts = []
    for voter, listeners in _read_recorded(cluster, results).items():
        if voter != without:
            hosts += [host for host, _port in listeners.values()]
    return hosts


def find_unsafe_moves(model: Model, name: str, results: RunResults) -> Iterator[Difference]:
    """Yield a refusal for each controller that would move together with another one, or that is the last one a broker knows."""
    moved = find_moved(model, name, results)
    if all(_has_arrived(model, host, results) for host in moved):
        return
    if len(moved) == 1:
        yield from _check_brokers(model, *moved.popitem(), results)
        return
    step = plan_first_move(model, name, moved, results)
    for host, place in moved.items():
        why = TOGETHER.format(", ".join(moved))
        yield Difference(
            host, "kafka_address", place, model.nodes[host].address, FORBIDDEN, why, refused=True, step=step
        )


def _check_brokers(model: Model, host: str, place: str, results: RunResults) -> Iterator[Difference]:
    node = model.nodes[host]
    others = list_recorded(model.clusters[node.cluster], results, without=node.node_id)
    if others and (brokers := find_stranded(model.nodes_of(node.cluster), results, [node.address, *others])):
        why = f"Kafka on {shorten_names(brokers)} was started with no other controller's address, and would not find the quorum"
        step = advise_restart(brokers)
        yield Difference(
            host, "kafka_address", place, node.address, FORBIDDEN, why, refused=True, step=step, later=(THEN_AGAIN,)
        )


def plan_first_move(model: Model, name: str, moved: dict[str, str], results: RunResults) -> NextStep:
    """Return the run that moves one of the controllers: one that has left its recorded address already, if there is one."""
    first, *others = sorted(moved, key=lambda host: not _has_arrived(model, host, results))
    if not model.clusters[name].secured:
        return NextStep(
            f"Move only {first} now. Afterwards, do the same for {', then '.join(others)}", "site", limit=first
        )
    # The gate connects to the other controllers at their inventory addresses, which their certificates do not contain yet.
    back = ", ".join(f"kafka_address: {Endpoint.parse(moved[host]).host} for {host}" for host in others)
    return NextStep(
        f"In the inventory, restore {back}, so that only {first} moves now. Then change one address per run", "site"
    )


def find_arrived(model: Model, name: str, results: RunResults) -> list[str]:
    """Return the controllers that already serve at their new addresses, because this run or an earlier one has restarted them."""

    def was_restarted(host: str) -> bool:
        node = results[host]
        return any(result.get("changed") for result in (node.restart, node.rebooted, node.started))

    moved = find_moved(model, name, results)
    return [host for host in moved if was_restarted(host) or _has_arrived(model, host, results)]


def describe_moved(model: Model, name: str, results: RunResults) -> list[str]:
    """Return a line for each controller whose new address the run records in the quorum."""
    return [f"{host}: the quorum records its new address" for host in find_moved(model, name, results)]


def find_listeners(cluster: Cluster, node: Node) -> Listeners:
    """Return the address of each listener that a controller opens for the quorum."""
    return {item["name"]: (item["host"], item["port"]) for item in controller_endpoints(cluster, node)}


def _has_arrived(model: Model, host: str, results: RunResults) -> bool:
    """Return whether a controller already advertises the address of the inventory."""
    node = model.nodes[host]
    places = find_listeners(model.clusters[node.cluster], node)
    loaded = results[host].loaded.get("state", {}).get("properties") or {}
    advertised = loaded.get("advertised.listeners", "").split(",")
    return all(f"{name}://{Endpoint(*place)}" in advertised for name, place in places.items())
