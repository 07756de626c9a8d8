# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Say which of our ports a running firewall closes, and to whom."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain

from .._base.next_step import NextStep
from .._base.problems import Advice, Obstacle, Problem
from .._base.text import shorten_names
from .._config.listener import read_ports
from .._config.listeners import listener_ports
from .._firewall.openings import ROLE, Opening, find_openings, is_managed
from .._firewall.rules import PRIORITY, Entry, Firewall, is_open, list_own, place_rule, read_firewall, with_own
from .._firewall.ufw import COMMENT
from .._model.model import Model
from .._results.host_report import FirewallReport, HostReport

SWITCH = f"{ROLE}_enabled"
# An address for documentation (RFC 5737), which no rule names: what is open to it is open to everyone.
STRANGER = "203.0.113.113/32"
REMOVALS = {
    "ufw": f"those with the comment {COMMENT} (`ufw status numbered`, `ufw delete`)",
    "firewalld": f"the rich rules with the priority {PRIORITY} (`firewall-cmd --remove-rich-rule`, also with --permanent)",
}


class HostFirewall:
    """One firewall of a host, as it is after this run."""

    def __init__(self, firewall: Firewall, reported: FirewallReport, openings: Sequence[Opening], opens: bool) -> None:
        """Add the rules of the run, if it `opens` the ports."""
        self.routes, self.sources, self.openings = reported["routes"], reported["sources"], openings
        self.firewall = with_own(firewall, self._place_rules(firewall)) if opens else firewall

    def _place_rules(self, firewall: Firewall) -> Iterator[Entry]:
        for opening in self.openings:
            for source in opening.sources:
                for network in self.sources.get(source, ()):
                    yield from place_rule(firewall, self.routes, opening.port, opening.protocol, network)

    def find_closed(self) -> dict[tuple[str, ...], list[Opening]]:
        """Return the openings that do not work, by the sources that they keep out. One allowed address of a name is enough."""
        closed: dict[tuple[str, ...], list[Opening]] = {}
        for item in self.openings:
            known = {source: self.sources[source] for source in item.sources if self.sources.get(source)}
            if out := [
                source for source, own in known.items() if not any(self.lets_in(item, network) for network in own)
            ]:
                closed.setdefault(tuple(out), []).append(item)
        return closed

    def lets_in(self, opening: Opening, network: str) -> bool:
        """Return whether a network reaches a port."""
        return is_open(self.firewall, self.routes, opening.port, opening.protocol, network)

    def has_rule(self, opening: Opening) -> bool:
        """Return whether the administrator has opened a port to anyone."""
        if self.lets_in(opening, STRANGER):
            return True
        rules = chain.from_iterable(zone.rules for zone in self.firewall.zones)
        return any(rule.allows and not rule.own and rule.covers(opening.port, opening.protocol) for rule in rules)


def name_ports(openings: Sequence[Opening]) -> str:
    """Return the ports as readable text."""
    return ", ".join(f"{item.port}/{item.protocol}" for item in openings)


def check_firewalls(
    model: Model,
    steps: Mapping[str, int],
    nodes: Mapping[str, HostReport],
    monitors: Mapping[str, HostReport],
    outside: Collection[str],
) -> tuple[list[Problem], list[Advice]]:
    """Return problems and warnings of the hosts that were read; `steps` are those of the nodes after this run.

    The nodes `outside` the limit of the run are not restarted by it.
    """
    model = replace(
        model, nodes={name: replace(node, step=steps.get(name, node.step)) for name, node in model.nodes.items()}
    )
    joining = {
        model.nodes[name].address
        for name, report in nodes.items()
        if "kafka" in report.get("roles", ()) and not report["manifest"]
    }
    problems: list[Problem] = []
    warnings: list[Advice] = []
    for host, report in {**monitors, **nodes}.items():
        roles = [*report.get("roles", ()), *(monitors[host].get("roles", ()) if host in monitors else ())]
        moving = find_new_ports(model, host, report) if host in nodes and host not in outside else ()
        refused, warned = check_firewall(model, host, {**report, "roles": roles}, joining, moving)
        problems, warnings = problems + refused, warnings + warned
    return problems, warnings


def find_new_ports(model: Model, host: str, report: HostReport) -> set[int]:
    """Return the ports that a node, which has been set up, gets with its next restart."""
    present = set(read_ports(report.get("network") or {}).values())
    return _list_ports(model, host) - present if present else set()


def _list_ports(model: Model, host: str) -> set[int]:
    node = model.nodes[host]
    return set(listener_ports(model.clusters[node.cluster], node).values())


def check_firewall(
    model: Model, host: str, report: HostReport, joining: Collection[str] = (), moving: Collection[int] = ()
) -> tuple[list[Problem], list[Advice]]:
    """Return problems and warnings of one host; `joining` are the addresses of the new nodes that this run starts.

    Rules can be too involved to judge, so a run stops only if our own rules would block a new node or a port that is `moving`.
    """
    reported, managed = report.get("firewall") or {}, is_managed(model, host)
    opens = managed and ROLE in report.get("roles", ())
    if "running" not in reported:
        return _check_silent(host, reported.get("error", ""), opens)
    openings = find_openings(model, host)
    kafka = _list_ports(model, host) if host in model.nodes else set()
    problems: list[Problem] = []
    warnings = list(_warn_unresolved(host, reported["sources"])) if managed else []
    for plain in reported["running"]:
        view = HostFirewall(read_firewall(plain), reported, openings, opens)
        for sources, closed in view.find_closed().items():
            why = f"closes {name_ports(closed)} to {shorten_names(sources)}"
            needed = kafka if set(sources) & set(joining) else moving
            stops = managed and not opens and any(item.port in needed for item in closed)
            finding = (host, plain["name"], "", why, _advise(managed, opens))
            if stops:
                problems.append(
                    Obstacle(*finding, NextStep("Open the ports first", "site", tags="firewall,monitoring"))
                )
            else:
                warnings.append(Advice(*finding, "closed_ports"))
        warnings += _warn_public(host, view, managed)
        if not managed:
            warnings += _warn_left(host, view.firewall)
    return problems, warnings


def _warn_left(host: str, firewall: Firewall) -> Iterator[Advice]:
    """Yield the rules of earlier runs. Removing them would cut the nodes off from each other."""
    if ports := sorted({entry.port for entry in list_own(firewall)}):
        why = f"{firewall.name} keeps the rules of earlier runs for the ports {shorten_names(map(str, ports))}, and no run updates them"
        fix = f"Set it to true, or add your own rules and then delete {REMOVALS[firewall.name]}"
        yield Advice(host, SWITCH, "false", why, fix, "old_firewall_rules")


def _advise(managed: bool, opens: bool) -> str:
    if opens:
        return "An administrator's rule or zone causes this, and the run leaves it unchanged. Change it, unless this is intended"
    if managed:
        return (
            "This run does not open ports on this host. "
            "Run kraftops.kafka.site with --tags firewall,monitoring and without --limit first"
        )
    return f"Open these ports, or set {SWITCH}: true to have the run do it (docs/systems.md)"


def _check_silent(host: str, error: str, opens: bool) -> tuple[list[Problem], list[Advice]]:
    if error:
        finding = (host, "firewall", "", f"runs, but its rules cannot be read: {error.rstrip('.')}", "Repair it")
        return ([Problem(*finding)], []) if opens else ([], [Advice(*finding, "firewall_not_read")])
    why = "neither firewalld nor ufw runs, so no port is opened or closed"
    fix = "Start one of them with SSH allowed, and run again immediately"
    return [], [Advice(host, SWITCH, "true", why, fix, "no_firewall")] if opens else []


def _warn_unresolved(host: str, sources: Mapping[str, list[str]]) -> Iterator[Advice]:
    if unknown := [source for source, networks in sources.items() if not networks]:
        why = f"this host cannot resolve {shorten_names(unknown)}, so no rule is added for that name, and no per-host rule is removed"
        fix = "Make the name resolve here, or set that host's kafka_address to an IP address"
        yield Advice(host, SWITCH, "true", why, fix, "firewall_name_unresolved")


def _warn_public(host: str, view: HostFirewall, managed: bool) -> Iterator[Advice]:
    """Yield the ports that no application or person can reach, and those that everyone can but should not."""
    name, declared = view.firewall.name, "" if managed else f"{SWITCH}: true and "
    lonely = [item for item in view.openings if item.public and not item.declared and not view.has_rule(item)]
    for key in sorted({item.public for item in lonely}):
        why = f"closes {name_ports([item for item in lonely if item.public == key])} to all {key}"
        fix = f"Open these ports to their networks, or set {declared}{ROLE}_{key}"
        yield Advice(host, name, "", why, fix, "closed_public_ports")
    exposed = [
        item
        for item in view.openings
        if not item.public and view.lets_in(item, STRANGER) and "0.0.0.0/0" not in item.networks
    ]
    if managed and exposed:
        why = f"leaves {name_ports(exposed)} open to everyone, by a rule or policy that is not the collection's"
        fix = "Remove it unless it is intended; firewalld's cockpit service opens 9090"
        yield Advice(host, name, "", why, fix, "exposed_ports")
