# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read and change firewalld with firewall-cmd. It is never reloaded, because that drops what others have added at runtime."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from ipaddress import ip_network
from itertools import groupby

from .._base.programs import ProgramError, run_program
from .._host.hardening import is_active
from .._host.info import read_text
from .rules import LAST_PORT, PRIORITY, TIMEOUT, Entry, Firewall, Rule, Zone, parse_network, show_network

NAME = "firewalld"
# Each has its own rules: those in force, and those for the next start.
STORES = ((), ("--permanent",))
OWN = re.compile(
    rf'rule priority="{PRIORITY}" family="ipv[46]" source address="\S+" port port="\d+" protocol="(tcp|udp)" accept'
)
POLICIES = {"ACCEPT": "accept", "default": "default"}
SERVICES = ("/etc/firewalld/services", "/usr/lib/firewalld/services")
# Rich rules about these say nothing about a port, or only for sources that are unknown here.
UNRELATED = re.compile(r" (icmp-block|icmp-type|masquerade|forward-port|source-port|tcp-mss-clamp|ipset=|mac=)")

Ports = list[tuple[int, int, str]]


def run_firewall_cmd(*arguments: str) -> str:
    """Return what firewall-cmd prints. An error names only the first arguments, because there may be hundreds of rules."""
    done = run_program("firewall-cmd", *arguments, timeout=TIMEOUT)
    if done.code:
        raise ProgramError(f"firewall-cmd {' '.join(arguments[:3])}: {' '.join(done.text.split())}")
    return done.text


def is_running() -> bool:
    """Return whether firewalld runs."""
    return is_active("firewalld.service")


def read_rules(store: tuple[str, ...] = ()) -> Firewall:
    """Return the zones of one store. The permanent ones are read only for our own rules."""
    default = "" if store else run_firewall_cmd("--get-default-zone").strip()
    return Firewall(NAME, list(parse_zones(run_firewall_cmd(*store, "--list-all-zones"), read_service)), default)


def parse_ports(ports: str, protocol: str) -> Ports:
    """Return a port or a range as a list with one item; none for a name."""
    found = re.fullmatch(r"(\d+)(?:-(\d+))?", ports)
    return [(int(found[1]), int(found[2] or found[1]), protocol)] if found else []


def read_service(name: str, seen: tuple[str, ...] = ()) -> Ports:
    """Return the ports of a service and those that it includes; firewalld.service(5)."""
    text = next(filter(None, (read_text(f"{folder}/{name}.xml") for folder in SERVICES)), "")
    elements = [
        dict(re.findall(r"""(\w+)=["']([^"']*)""", item)) for item in re.findall(r"<(?:port|include)\s[^>]*", text)
    ]
    included = [item["service"] for item in elements if item.get("service", name) not in (*seen, name)]
    ports = []
    for item in elements:
        ports += parse_ports(item.get("port", ""), item.get("protocol", ""))
    for other in included:
        ports += read_service(other, (*seen, name))
    return ports


def parse_zones(text: str, find_service: Callable[[str], Ports]) -> Iterator[Zone]:
    """Yield the zones that --list-all-zones prints."""
    for block in re.findall(r"^\S.*\n(?:[ \t].*\n?)+", text, re.MULTILINE):
        words = {key: value.split() for key, value in re.findall(r"^  ([a-z-]+):(.*)$", block, re.MULTILINE)}
        ports = []
        for item in words.get("ports", ()):
            numbers, _slash, protocol = item.partition("/")
            ports += parse_ports(numbers, protocol)
        for name in words.get("services", ()):
            ports += find_service(name)
        ports += [(1, LAST_PORT, protocol) for protocol in words.get("protocols", ())]
        rules = [Rule(True, *found) for found in ports]
        for line in re.findall(r"^\s+(rule .*)", block, re.MULTILINE):
            rules += parse_rich(line, find_service)
        sources = [parse_network(item) for item in words.get("sources", ())]
        yield Zone(
            block.split()[0],
            POLICIES.get("".join(words.get("target", ())), "drop"),
            # At the same priority, refusals come first.
            sorted(rules, key=lambda rule: (rule.priority, rule.allows)),
            list(filter(None, sources)),
            words.get("interfaces", []),
            has_sets=not all(sources),
        )


def parse_rich(line: str, find_service: Callable[[str], Ports]) -> list[Rule]:
    """Return a rule for each port of a rich rule; firewalld.richlanguage(5)."""
    text = re.sub(r'prefix="[^"]*"', "", line.strip())

    def find(pattern: str) -> str:
        found = re.search(pattern, text)
        return found[1] if found else ""

    action = find(r" (accept|reject|drop)(?: |$)")
    if not action or UNRELATED.search(text):
        return []
    ports: Ports = [(1, LAST_PORT, find(r' protocol value="(\S+)"'))]
    if port := find(r' port port="(\S+)"'):
        ports = parse_ports(port, find(r' protocol="(\S+)"'))
    elif service := find(r' service name="(\S+)"'):
        ports = find_service(service)
    whole = {"ipv4": "0.0.0.0/0", "ipv6": "::/0"}.get(find(r'family="(\S+)"'), "")
    source = parse_network(find(r'(?i) source (?:not )?address="(\S+)"')) or whole
    negated, destination = bool(find("(?i) source (not) ")), find(r'(?i) destination (?:not )?address="(\S+)"')
    own, priority = bool(OWN.fullmatch(text)), int(find(r'priority="(-?\d+)"') or 0)
    return [Rule(action == "accept", *found, source, negated, "", destination, own, priority) for found in ports]


def format_rule(entry: Entry) -> str:
    """Return one of our rules as firewalld prints it."""
    return (
        f'rule priority="{PRIORITY}" family="ipv{ip_network(entry.source).version}" source address="{show_network(entry.source)}" '
        f'port port="{entry.port}" protocol="{entry.protocol}" accept'
    )


def change_rules(store: tuple[str, ...], entries: Iterable[Entry], add: bool) -> None:
    """Add or remove rules of ours in one store."""
    option = "--add-rich-rule" if add else "--remove-rich-rule"
    for zone, own in groupby(sorted(entries), key=lambda entry: entry.zone):
        run_firewall_cmd(*store, f"--zone={zone}", *(f"{option}={format_rule(entry)}" for entry in own))
