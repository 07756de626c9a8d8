# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about names and ports between hosts."""

from __future__ import annotations

import shlex
from collections import Counter
from collections.abc import Iterator
from itertools import chain
from typing import NamedTuple

from .._base.problems import list_hosts
from .._preflight.host_names import is_loopback
from .ask_hosts import CLIENTS, METRICS, Route
from .case import Case, Host
from .rule import Finding, Stage, make_rule
from .rules_processes import START_SECONDS


class Attempt(NamedTuple):
    """One connection to a port on which a process listens; `reason` is empty if it worked."""

    source: str
    route: Route
    reason: str


def find_wrong_names(case: Case, target: Host, address: str) -> tuple[dict[str, str], str]:
    """Return the hosts that resolve an address differently from the majority, with their answers, and the majority's answer."""
    answers = {}
    for name, host in case.hosts.items():
        if host.report and (resolved := host.report.get("names", {}).get(address)):
            answers[name] = resolved
    # On the host itself, Debian's 127.0.1.1 is fine.
    if target.name in answers and any(map(is_loopback, answers[target.name]["addresses"])):
        del answers[target.name]
    good = {
        name: found["addresses"] for name, found in answers.items() if not any(map(is_loopback, found["addresses"]))
    }
    votes = Counter(chain.from_iterable(good.values()))
    most = {item for item, count in votes.items() if count == max(votes.values())}
    right = most & set(good.get(target.name, ())) or most
    wrong = {name: found for name, found in answers.items() if not right & set(found["addresses"])}
    return {
        name: ", ".join(found["addresses"]) or f"nothing ({found['error']})" for name, found in wrong.items()
    }, ", ".join(sorted(right))


@make_rule(Stage.HOST, "KafkaNodeDown")
def find_name_wrong(case: Case) -> Iterator[Finding]:
    """Find names that do not resolve, or resolve to another host. The name of a host that is down may be gone with it."""
    for target, node in case.nodes:
        wrong, right = find_wrong_names(case, target, node.address) if not target.is_silent else ({}, "")
        for name, found in wrong.items():
            evidence = f"it resolves to {found}" + (f", but to {right} on the other nodes" if right else "")
            command = f"getent hosts {shlex.quote(node.address)}; cat /etc/hosts"
            yield Finding(
                [name],
                f"the name {node.address} does not resolve correctly",
                [evidence],
                "Correct /etc/hosts or DNS",
                command,
            )


def list_attempts(case: Case, *kinds: str) -> list[Attempt]:
    """Return the connections that should have worked: the name was right, and the port open on its host."""
    misled = set()
    for host, node in case.nodes:
        wrong, _right = find_wrong_names(case, host, node.address)
        misled |= {(name, host.name) for name in wrong}
    attempts = []
    for host in case.hosts.values():
        for route in host.routes:
            is_wanted = route.kind in kinds if kinds else route.kind not in (CLIENTS, METRICS)
            if not is_wanted or (host.name, route.host) in misled:
                continue
            reason = host.symptoms.get("connections", {}).get(route.target)
            if reason is not None and _should_accept(case.others[route.host], route.port):
                attempts.append(Attempt(host.name, route, reason))
    return attempts


def _should_accept(target: Host, port: int) -> bool:
    return (
        target.is_listening(port)
        # A frozen process accepts connections only until its backlog is full.
        and not target.process.get("suspended")
        # The ports of a process that keeps crashing open and close between the two readings.
        and not (target.last_end and target.last_end["seconds"] < START_SECONDS)
    )


def describe_blocks(attempts: list[Attempt], hosts: list[str], what: str) -> Finding:
    """Return one finding for some connections that failed."""
    sources: dict[tuple[str, str], list[str]] = {}
    for attempt in attempts:
        sources.setdefault((attempt.route.target, attempt.reason), []).append(attempt.source)
    evidence = [
        f"{target} is listening, but cannot be reached from {list_hosts(names)}: {reason}"
        for (target, reason), names in sources.items()
    ]
    advice = "Open the port in the firewalls on both hosts and between them, and check the routes"
    return Finding(hosts, what, evidence, advice, "sudo nft list ruleset; sudo iptables -S; ip route")


def find_blocks(attempts: list[Attempt]) -> Iterator[Finding]:
    """Group failed connections by their common cause: an isolated host, or a port that is closed to all hosts."""
    failed = [attempt for attempt in attempts if attempt.reason]
    for source in dict.fromkeys(attempt.source for attempt in failed):
        own = [attempt for attempt in attempts if attempt.source == source]
        targets = {attempt.route.host for attempt in own}
        if len(targets) > 1 and all(attempt.reason for attempt in own) and any(not item.reason for item in attempts):
            cut = [attempt for attempt in failed if source in (attempt.source, attempt.route.host)]
            failed = [attempt for attempt in failed if attempt not in cut]
            yield describe_blocks(cut, [source], "the host cannot reach any port on the other nodes")
    for route in dict.fromkeys(attempt.route for attempt in failed):
        blocked = [attempt for attempt in failed if attempt.route == route]
        sources, port = [attempt.source for attempt in blocked], f"the {route.kind} port {route.port} of {route.host}"
        if len(blocked) == sum(attempt.route == route for attempt in attempts) > 1:
            yield describe_blocks(blocked, [route.host], f"{port} is blocked")
        else:
            yield describe_blocks(blocked, [route.host, *sources], f"{port} is blocked for {list_hosts(sources)}")


def are_clients_apart(case: Case) -> bool:
    """Return whether a firewall admits only clients to the client port: no broker reaches it on another broker, but all else works."""
    attempts = list_attempts(case, CLIENTS)
    return (
        bool(attempts)
        and all(attempt.reason for attempt in attempts)
        and not any(item.reason for item in list_attempts(case))
    )


@make_rule(Stage.NETWORK, "KafkaNodeDown")
def find_port_blocked(case: Case) -> Iterator[Finding]:
    """Find ports that one node must reach on another, and cannot."""
    return find_blocks(list_attempts(case))


@make_rule(Stage.NETWORK, "KafkaNodeDown")
def find_clients_port_blocked(case: Case) -> Iterator[Finding]:
    """Find brokers whose client port is closed to hosts that reach their other port."""
    broken = {(attempt.source, attempt.route.host) for attempt in list_attempts(case) if attempt.reason}
    attempts = [
        attempt for attempt in list_attempts(case, CLIENTS) if (attempt.source, attempt.route.host) not in broken
    ]
    return find_blocks(attempts if any(not attempt.reason for attempt in attempts) else [])


@make_rule(Stage.RISK, "KafkaNodeExporterDown")
def find_scrape_blocked(case: Case) -> Iterator[Finding]:
    """Find exporters that Prometheus cannot reach."""
    return find_blocks(list_attempts(case, METRICS))
