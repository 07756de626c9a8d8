# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare the controllers' addresses in a copy of the metadata log with the inventory, for a cluster that has no quorum to ask.

Nodes connect to the addresses in the log, only a quorum can change them (KIP-853), and with TLS the certificate must contain the address
in use. So the remedy is to make the recorded addresses work again, and then to move one controller at a time.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Optional

from .._base.addresses import ip_of, is_loopback, normalize_host
from .._base.endpoint import Endpoint
from .._base.next_step import AGAIN, NextStep, Refusal
from .._base.problems import Advice
from .._model.model import Node
from .._results.stored_logs import MetadataLog, VoterEndpoint
from .listeners import OPENED_BY_CONTROLLERS, PORTS

ADDRESS, PAGE = "kafka_address", "docs/addresses.md"


@dataclass(frozen=True)
class Move:
    """A controller whose recorded address or port differs from the inventory. `recorded` and `declared` have the variables that differ."""

    host: str
    recorded: Mapping[str, str]
    declared: Mapping[str, str]

    def __str__(self) -> str:
        """Return the difference as readable text."""
        values = (
            f"{name} is {self.declared[name]}, but the metadata log has {value}"
            for name, value in self.recorded.items()
        )
        return f"{self.host}: {', and '.join(values)}"


def compare_voter(node: Node, endpoints: Iterable[VoterEndpoint]) -> Move:
    """Return how the recorded endpoints of a controller differ from the inventory."""
    recorded, declared, address = {}, {}, Endpoint.parse(node.controller).host
    ports = {name: node.ports[name] for name in OPENED_BY_CONTROLLERS[node.step] if not node.found_properties}
    for endpoint in endpoints:
        name = endpoint["name"]
        if normalize_host(endpoint["host"]) != normalize_host(address):
            recorded[ADDRESS], declared[ADDRESS] = endpoint["host"], address
        if ports.get(name, endpoint["port"]) != endpoint["port"]:
            variable = PORTS["controller"][name]
            recorded[variable], declared[variable] = str(endpoint["port"]), str(ports[name])
    return Move(node.name, recorded, declared)


def find_moves(nodes: Iterable[Node], logs: Iterable[Optional[MetadataLog]]) -> list[Move]:
    """Return the voters that have other addresses in the best copy of the log; none if the remaining voters still form a majority."""
    best = max(filter(None, logs), key=lambda log: (log["epoch"], log["offset"]), default=None)
    voters = {voter["node_id"]: voter["endpoints"] for voter in best["voters"]} if best else {}
    compared = (compare_voter(node, voters[node.node_id]) for node in nodes if node.node_id in voters)
    moves = [move for move in compared if move.recorded]
    return moves if 2 * len(moves) >= len(voters) else []


def plan_return(moves: Sequence[Move], has_lost_logs: bool = False) -> NextStep:
    """Return the step that reconnects the controllers. If logs are lost, a recovery starts them, and site.yml cannot have changed them."""
    settings = []
    for move in moves:
        settings += [f"{name}: {value} for {move.host}" for name, value in move.recorded.items()]
    sentences = [*describe_detours(moves), f"In the inventory, set {', '.join(settings)}"]
    if not has_lost_logs:
        # Without a quorum, no gate lets them restart with the certificates and listeners that they had.
        sentences.append(
            "If a run has given these controllers certificates or files for the new addresses, stop Kafka on them. Also stop it on "
            "brokers whose old address is gone"
        )
    sentences.append(f"Once the quorum is back, move one controller at a time ({PAGE})")
    if has_lost_logs:
        return NextStep(". ".join([*sentences, "With the recorded addresses in place, run this again"]), AGAIN)
    return NextStep(". ".join([*sentences, "With the recorded addresses in place, bring the quorum back"]), "site")


def describe_detours(moves: Sequence[Move]) -> Iterator[str]:
    """Yield the instructions that make the recorded names and IP addresses reach their hosts again."""
    places = {move.host: move.recorded[ADDRESS] for move in moves if ADDRESS in move.recorded}
    ips = {host: found for host, place in places.items() if (found := ip_of(place))}
    if names := [f"the name {place} to the host {host}" for host, place in places.items() if host not in ips]:
        yield f"In DNS, or in /etc/hosts of every node and monitoring host, point {', '.join(names)}"
    if ips:
        program = "ip6tables" if any(found.version == 6 for found in ips.values()) else "iptables"
        yield (
            f"Give {', '.join(f'{found} back to {host}' for host, found in ips.items())}. If you cannot, redirect each address on "
            f"every node and monitoring host: sudo {program} -t nat -A OUTPUT -d <recorded> -j DNAT --to-destination <present>; "
            "with kafka_firewall_enabled, also add the present addresses to kafka_firewall_nodes"
        )


def refuse_moves(
    nodes: Iterable[Node], logs: Iterable[Optional[MetadataLog]], has_lost_logs: bool
) -> Iterator[Refusal]:
    """Yield a refusal if the controllers cannot find each other, whatever a recovery does to their disks."""
    if moves := find_moves(nodes, logs):
        why = "nodes find the controllers only at the addresses in the metadata log, and those addresses cannot change without a quorum"
        yield Refusal(f"{why} ({'; '.join(map(str, moves))})", plan_return(moves, has_lost_logs))


def advise_names(controllers: Iterable[Node]) -> Iterator[Advice]:
    """Yield a warning for each controller of a new cluster whose IP address was only meant for Ansible."""
    why = (
        "is not set, so the metadata log will record the IP address by which Ansible reaches this controller; if most controllers get "
        "new addresses at the same time, the quorum is lost"
    )
    fix = f"Set it to a DNS name before the first start, or to that address if it never changes ({PAGE})"
    for node in controllers:
        if not node.has_own_address and ip_of(node.address) and not is_loopback(node.address):
            yield Advice(node.name, ADDRESS, "", why, fix, "controller_ip_address")
