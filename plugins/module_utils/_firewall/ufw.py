# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read and change ufw. Its files have the rules in a fixed form, which `ufw status` has not."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Iterator

from .._base.programs import run_program
from .._host.info import parse_assignments, read_text
from .rules import LAST_PORT, TIMEOUT, Entry, Firewall, Rule, Zone, parse_network, show_network

NAME = "ufw"
PROGRAM = "/usr/sbin/ufw"
STORES: tuple[tuple[str, ...], ...] = ((),)
COMMENT = "kraftops.kafka"
# Action, protocol, port, destination, source port, source, perhaps two applications, direction with interface, and comment.
TUPLE = re.compile(
    r"^### tuple ### (allow|limit|deny|reject)\S* (\S+) (\S+) (\S+) any (\S+) (?:\S+ \S+ )?in(?:_(\S+))?(?: comment=(\S*))?$",
    re.MULTILINE,
)


def run_ufw(*arguments: str) -> str:
    """Return what ufw prints."""
    return run_program(PROGRAM, *arguments, check=True, timeout=TIMEOUT).text


def is_running() -> bool:
    """Return whether ufw filters."""
    enabled = parse_assignments(read_text("/etc/ufw/ufw.conf")).get("ENABLED", "").lower() == "yes"
    return enabled and os.path.exists(PROGRAM) and "Status: active" in run_ufw("status")


def read_rules(_store: tuple[str, ...] = ()) -> Firewall:
    """Return the rules."""
    rules = read_text("/etc/ufw/user.rules") + read_text("/etc/ufw/user6.rules")
    return parse_firewall(rules, read_text("/etc/default/ufw"))


def parse_firewall(rules: str, defaults: str) -> Firewall:
    """Return the firewall of these files."""
    settings = parse_assignments(defaults)
    zone = Zone("", "accept" if settings.get("DEFAULT_INPUT_POLICY") == "ACCEPT" else "drop", list(parse_rules(rules)))
    return Firewall(NAME, [zone], ipv6=settings.get("IPV6", "").lower() == "yes", replaces=True)


def parse_rules(text: str) -> Iterator[Rule]:
    """Yield the rules for incoming connections from any port."""
    for action, protocol, ports, destination, source, interface, comment in TUPLE.findall(text):
        place = "" if destination.endswith("/0") else destination
        is_plain = action == "allow" and ports.isdecimal() and protocol != "any" and not place and not interface
        for span in ports.split(","):
            first, _colon, last = (f"1:{LAST_PORT}" if span == "any" else span).partition(":")
            yield Rule(
                action in ("allow", "limit"),
                int(first),
                int(last or first),
                "" if protocol == "any" else protocol,
                parse_network(source),
                interface=interface,
                destination=place,
                own=is_plain and comment == COMMENT.encode().hex(),
            )


def change_rules(_store: tuple[str, ...], entries: Iterable[Entry], add: bool) -> None:
    """Add rules of ours at the end, or remove them."""
    for entry in sorted(entries):
        rule = (
            "allow",
            "proto",
            entry.protocol,
            "from",
            show_network(entry.source),
            "to",
            "any",
            "port",
            str(entry.port),
        )
        run_ufw(*((*rule, "comment", COMMENT) if add else ("delete", *rule)))
