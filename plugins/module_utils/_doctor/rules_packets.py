# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about packets that are lost between nodes."""

from __future__ import annotations

import shlex
from collections import Counter
from collections.abc import Iterator, Mapping

from .._results.usage import PathUsage
from .case import Case
from .judge_slowness import format_peers, is_link_full
from .rule import Finding, Stage, Subject, make_rule

LOSS, HEAVY_LOSS, LEAST_LOST = 0.01, 0.03, 10
# A sender and a receiver.
Path = tuple[str, str]


def list_paths(case: Case) -> dict[Path, PathUsage]:
    """Return the paths between nodes, except those that lose packets for a reason that has its own finding."""
    blocked: set[frozenset[str]] = set()
    for host, _node in case.nodes:
        reasons = host.symptoms.get("connections", {})
        reached = {route.host for route in host.routes if not reasons.get(route.target)}
        blocked.update(frozenset((host.name, route.host)) for route in host.routes if route.host not in reached)
    explained = {host.name for host, _node in case.nodes if host.is_silent or is_link_full(host)}
    paths = {}
    for host, _node in case.nodes:
        for peer, path in host.symptoms.get("paths", {}).items():
            if not explained & {host.name, peer} and frozenset((host.name, peer)) not in blocked:
                paths[host.name, peer] = path
    return paths


def _locate(evidence: Mapping[Path, str]) -> Iterator[tuple[list[str], list[Path]]]:
    """Yield the places of bad paths: a host that has several bad peers, or else the two ends."""
    left = list(evidence)
    while left:
        counts: Counter[str] = Counter()
        for pair in sorted({tuple(sorted(path)) for path in left}):
            counts.update(pair)
        [(worst, count)] = counts.most_common(1)
        own = [path for path in left if worst in path]
        left = [path for path in left if worst not in path]
        yield [worst] if count > 1 else sorted(own[0]), own


def _name_place(hosts: list[str]) -> str:
    return f"between {hosts[0]} and {hosts[1] if len(hosts) > 1 else 'other nodes'}"


def _list_ends(paths: list[Path]) -> frozenset[Subject]:
    return frozenset(Subject("node", host) for host in set().union(*paths))


@make_rule(Stage.NETWORK, "KafkaHostNetworkErrors")
def find_large_packets_dropped(case: Case) -> Iterator[Finding]:
    """Find paths that pass small packets only, as with a wrong MTU and no ICMP."""
    paths = list_paths(case)
    evidence = {
        (
            sender,
            receiver,
        ): f"from {sender} to {receiver}, a small TCP segment arrives, but one of {size} bytes does not"
        for (sender, receiver), path in paths.items()
        if (size := path["dropped_size"])
    }
    for hosts, own in _locate(evidence):
        [other] = (node for host, node in case.nodes if host.name in own[0] and host.name != hosts[0])
        yield Finding(
            hosts,
            f"large packets are dropped {_name_place(hosts)}",
            [evidence[path] for path in own],
            "Give the hosts and every device between them the same MTU, and let ICMP through",
            f"ip link; ping -c 3 -M do -s {paths[own[0]]['dropped_size']} {shlex.quote(other.address)}",
            explains=_list_ends(own),
        )


@make_rule(Stage.NETWORK, "KafkaHostNetworkErrors")
def find_packets_lost(case: Case) -> Iterator[Finding]:
    """Find paths on which TCP has to send many segments again."""
    paths = list_paths(case)
    shares = {
        ends: path["lost"] / path["sent"] for ends, path in paths.items() if path["sent"] and not path["dropped_size"]
    }
    lossy = {ends: share for ends, share in shares.items() if share >= LOSS and paths[ends]["lost"] >= LEAST_LOST}
    evidence = {
        ends: f"from {ends[0]} to {ends[1]}, {paths[ends]['lost']} of {paths[ends]['sent']} segments were lost, or {share:.1%}"
        for ends, share in lossy.items()
    }
    for hosts, own in _locate(evidence):
        peers = format_peers([share for ends, share in shares.items() if not set(ends) & set(hosts)], "{:.1%}")
        yield Finding(
            hosts,
            f"packets are lost {_name_place(hosts)}",
            [evidence[path] + peers for path in own],
            "Look for errors and drops on the network devices, in the firewalls and on the switch ports",
            "ip -s link; tc -s qdisc; sudo nft list ruleset",
            explains=_list_ends(own),
            is_minor=max(lossy[path] for path in own) < HEAVY_LOSS,
        )
