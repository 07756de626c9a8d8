# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide which nodes are slow, by comparing each with its peers. Waiting for followers counts against them, and not the leader."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from statistics import median_low

from .._usage.requests import FOLLOW, PRODUCE, REMOTE, SEND
from .._usage.shortages import list_shortages, measure_cpu_limit, measure_link, measure_memory_pressure, measure_swap
from .case import Case, Host
from .rules_processes import START_SECONDS

# A time is slow from SLOW_MS on if it is FACTOR times that of the peers, and from VERY_SLOW_MS on whatever theirs is.
SLOW_MS, FACTOR, VERY_SLOW_MS = 50, 5, 500
# All requests together must have lost this much, or one short pause of a quiet broker would count.
LEAST_TOTAL_MS = 2000
EXHAUSTED, STALLED = 0.1, 0.5
NOUNS = {PRODUCE: "a write", FOLLOW: "a follower's fetch"}
# The shortages that slow a transfer down at either end, and that a busy but healthy cluster does not have.
TRANSFER_GAUGES = (measure_link, measure_cpu_limit, measure_swap, measure_memory_pressure)


def format_peers(values: Sequence[float], form: str) -> str:
    """Return the range of the peers' values, to follow a host's own value."""
    ends = dict.fromkeys(form.format(value) for value in (min(values), max(values))) if values else {}
    return f" (peers: {' to '.join(ends)})" if ends else ""


def is_link_full(host: Host) -> bool:
    """Return whether a host's own link delays all that it sends or receives."""
    link = measure_link(host.usage) if host.usage else None
    return bool(link and link.applies)


def _get_phases(host: Host, request: str) -> dict[str, float]:
    times = host.requests["times"].get(request) if host.requests else None
    return times["phases"] if times and times["count"] else {}


def _get_own_phases(host: Host, request: str, with_transfers: bool) -> dict[str, float]:
    left_out = (REMOTE, SEND) if request == FOLLOW and not with_transfers else (REMOTE,)
    return {phase: ms for phase, ms in _get_phases(host, request).items() if phase not in left_out}


def _is_slow(host: Host, request: str, ms: float, others: Sequence[float]) -> bool:
    if ms < SLOW_MS or not host.requests or ms * host.requests["times"][request]["count"] < LEAST_TOTAL_MS:
        return False
    return ms >= VERY_SLOW_MS or (bool(others) and ms >= FACTOR * median_low(others))


def _is_warm(host: Host) -> bool:
    """Return whether a node has run long enough to be judged. At first, the JVM compiles and the replicas catch up."""
    return (host.process.get("uptime") or 0) >= START_SECONDS


def _list_pause_signs(case: Case, host: Host) -> Iterator[str]:
    """Yield the sign of a process that keeps pausing. Kafka's own times miss how long a request waits in the socket."""
    share = host.metrics.get("stalled", 0)
    if share < STALLED:
        return
    others = [peer.metrics["stalled"] for peer in case.list_peers(host) if "stalled" in peer.metrics]
    if others and share >= FACTOR * median_low(others):
        yield f"its JVM is unresponsive {share:.0%} of the time{format_peers(others, '{:.0%}')}"


def _list_own_signs(case: Case, host: Host, with_transfers: bool = True) -> Iterator[str]:
    yield from _list_request_signs(case, host, with_transfers)
    yield from _list_pause_signs(case, host)


def _list_comparable_peers(case: Case, host: Host, request: str) -> list[Host]:
    """Kafka counts the quick fetches of the metadata log as followers' fetches, which lowers the active controller's mean."""
    active = {quorum.get("leader_id") for quorum in case.quorums} if request == FOLLOW else set()
    return [peer for peer in case.list_peers(host) if peer.node and peer.node.node_id not in active]


def _list_request_signs(case: Case, host: Host, with_transfers: bool) -> Iterator[str]:
    requests, peers = host.requests, case.list_peers(host)
    if not requests:
        return
    for request, noun in NOUNS.items():
        phases = _get_own_phases(host, request, with_transfers)
        ms = sum(phases.values())
        alike = _list_comparable_peers(case, host, request)
        others = [sum(theirs.values()) for peer in alike if (theirs := _get_own_phases(peer, request, with_transfers))]
        if _is_slow(host, request, ms, others):
            parts = ", ".join(
                f"{phase} {part:.0f} ms" for phase, part in sorted(phases.items(), key=lambda item: -item[1])
            )
            yield f"{noun} spends {ms:.0f} ms on this broker{format_peers(others, '{:.0f} ms')}: {parts}"
    for threads, idle in _get_idle_shares(host).items():
        if idle < EXHAUSTED:
            others = [shares[threads] for peer in peers if threads in (shares := _get_idle_shares(peer))]
            yield f"its {threads} are idle {idle:.0%} of the time{format_peers(others, '{:.0%}')}"
    # The first commits after an election wait for the followers, and stay in this mean for a minute.
    if (requests["commit_ms"] or 0) >= VERY_SLOW_MS and all(
        _is_warm(other) for other, node in case.nodes if node.is_controller
    ):
        yield f"a commit to the metadata log takes {requests['commit_ms']:.0f} ms"


def _get_idle_shares(host: Host) -> dict[str, float]:
    if not host.requests:
        return {}
    shares = {"request handlers": host.requests["handlers_idle"], "network threads": host.requests["network_idle"]}
    return {threads: idle for threads, idle in shares.items() if idle is not None}


def _get_lag(host: Host) -> float:
    return (host.requests["follower_lag"] or 0) if host.requests else 0


def _list_followers(case: Case) -> dict[str, set[str]]:
    """Return the brokers that follow each leader. Those that have just left an ISR count too, since it waited for them."""
    names = {node.node_id: host.name for host, node in case.nodes}
    followers: dict[str, set[str]] = {}
    for partition in case.state.partitions if case.state else ():
        if partition.leader in names:
            others = (
                names[replica] for replica in partition.replicas if replica != partition.leader and replica in names
            )
            followers.setdefault(names[partition.leader], set()).update(others)
    return followers


def _delays_transfers(case: Case, host: Host) -> bool:
    """Return whether a node has trouble of its own that explains a slow transfer from it or to it."""
    shortages = [gauge(host.usage) for gauge in TRANSFER_GAUGES] if host.usage else []
    is_short = any(shortage and shortage.applies for shortage in shortages)
    return is_short or any(_list_own_signs(case, host, with_transfers=False))


def _find_slow_receivers(case: Case, slow: Sequence[str]) -> Iterator[tuple[str, str]]:
    """Yield each leader that only seems slow because a follower receives its responses slowly, with that follower."""
    leaders = [name for name in slow if not _delays_transfers(case, case.hosts[name])]
    if not leaders:
        return
    followers = _list_followers(case)
    troubled = {host.name for host, _node in case.nodes if _delays_transfers(case, host)}
    for leader in leaders:
        for follower in sorted(troubled.intersection(followers.get(leader, ()))):
            yield leader, follower


def _blame_followers(case: Case, slow: set[str]) -> Iterator[tuple[str, str]]:
    """Yield the followers that leaders wait for, with the evidence."""
    waits = {
        host.name: phases[REMOTE] for host, _node in case.nodes if REMOTE in (phases := _get_phases(host, PRODUCE))
    }
    waiting = [
        name
        for name, ms in waits.items()
        if name not in slow and _is_slow(case.hosts[name], PRODUCE, ms, [waits[peer] for peer in waits if peer != name])
    ]
    followers = _list_followers(case) if waiting else {}
    out_of_sync: set[int] = set()
    for partition in case.state.partitions if waiting and case.state else ():
        out_of_sync.update(set(partition.replicas) - set(partition.isr))

    def rank(name: str) -> tuple[bool, bool, bool, int, int]:
        host = case.hosts[name]
        shortages = len(list_shortages(host.usage)) if host.usage else 0
        is_unwell = name in slow or (host.asked and (not host.answers or not _is_warm(host)))
        # The slowest followers cannot even report how far behind they are.
        is_far_behind = bool(shortages and not host.requests) or bool(host.node and host.node.node_id in out_of_sync)
        is_behind = _get_lag(host) > FACTOR * max(1, *map(_get_lag, case.list_peers(host)))
        # A slow follower delays every leader that it follows, and a leader that does not wait speaks for its followers.
        votes = sum(1 if leader in waiting else -1 for leader in waits if name in followers.get(leader, ()))
        return is_unwell, is_far_behind, is_behind, votes, shortages

    ranks = {name: rank(name) for name in set().union(*followers.values())}
    for leader in waiting:
        if is_link_full(case.hosts[leader]):
            yield leader, f"a write waits {waits[leader]:.0f} ms until it has reached the followers"
            continue
        worst = max((ranks[name] for name in followers.get(leader, ())), default=None)
        suspects = sorted(name for name in followers.get(leader, ()) if ranks[name] == worst)
        whom = "this follower" if len(suspects) == 1 else "this follower or another"
        for name in suspects:
            yield name, f"a write to {leader} waits {waits[leader]:.0f} ms for {whom}"


def find_slow_nodes(case: Case) -> dict[str, list[str]]:
    """Return the hosts whose nodes are slow, each with where the time goes."""
    slow = {host.name: signs for host, _node in case.nodes if (signs := list(_list_own_signs(case, host)))}
    for leader, follower in _find_slow_receivers(case, list(slow)):
        slow.pop(leader, None)
        ms = _get_phases(case.hosts[leader], FOLLOW).get(SEND, 0)
        slow.setdefault(follower, []).append(
            f"it follows {leader}, whose responses to followers take {ms:.0f} ms to send"
        )
    for name, sign in _blame_followers(case, set(slow)):
        slow.setdefault(name, []).append(sign)
    for name, signs in slow.items():
        if lag := _get_lag(case.hosts[name]):
            others = [_get_lag(peer) for peer in case.list_peers(case.hosts[name]) if peer.requests]
            signs.append(f"as a follower, it is up to {lag:.0f} messages behind{format_peers(others, '{:.0f}')}")
    return {name: signs for name, signs in slow.items() if _is_warm(case.hosts[name]) or not case.hosts[name].asked}
