# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Bring the collection's own rules in each running firewall to the desired state. No other rule is touched."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple, TypedDict

from ansible.module_utils.basic import AnsibleModule

from .._base.programs import ProgramError
from .._base.text import shorten_names
from .._firewall.host import KINDS, read_routes, resolve_sources
from .._firewall.rules import Entry, Firewall, list_own, place_rule, show_network
from .._host.info import listening_sockets, user_name
from .step import ActionsResult

PORT = {
    "port": {"type": "int", "required": True},
    "protocol": {"type": "str", "choices": ["tcp", "udp"], "default": "tcp"},
    "sources": {"type": "list", "elements": "str", "default": []},
}
ARGUMENTS = {
    "ports": {"type": "list", "elements": "dict", "default": [], "options": PORT},
    "users": {"type": "list", "elements": "str", "default": []},
    "open": {"type": "bool", "default": True},
    "close": {"type": "bool", "default": True},
    "needs_successors": {"type": "bool", "default": False},
}
POSTPONED = (
    "{kind}: did not {line}, because the inventory has other rules for that port, which this run does not add. "
    "Run kraftops.kafka.site with --tags firewall,monitoring"
)
# Rules by the options that select where a firewall keeps them, such as firewalld's --permanent.
Stores = dict[tuple[str, ...], set[Entry]]


class PortEntry(TypedDict):
    """An entry of the option `ports`."""

    port: int
    protocol: str
    sources: list[str]


class WantedPorts(TypedDict):
    """The ports to open, and the users that the collection's services run as."""

    ports: list[PortEntry]
    users: list[str]


class FirewallOptions(WantedPorts):
    """The options of firewall_rules."""

    open: bool
    close: bool
    needs_successors: bool


class FirewallResult(ActionsResult, total=False):
    """The result of firewall_rules."""

    held: list[str]


class RuleChanges(NamedTuple):
    """The rules to add to each store, and those to remove from all."""

    missing: Stores
    closing: set[Entry]
    waiting: set[Entry]
    """Those to remove, now or once no service listens on their port."""
    postponed: set[Entry]
    """Those that stay until a run adds their replacements."""


def describe_entries(verb: str, entries: Iterable[Entry], names: Mapping[str, str]) -> list[str]:
    """Return a line for all ports with the same sources."""
    sources: dict[str, dict[str, None]] = {}
    for entry in sorted(entries, key=lambda entry: entry[1:]):
        sources.setdefault(f"{entry.port}/{entry.protocol}", {})[
            names.get(entry.source) or show_network(entry.source)
        ] = None
    ports: dict[str, list[str]] = {}
    for port, own in sources.items():
        ports.setdefault(shorten_names(own), []).append(port)
    return [f"{verb} {', '.join(own)} to {whom}" for whom, own in ports.items()]


def find_used(params: FirewallOptions) -> set[int]:
    """Return the ports that are no longer wanted, and that a service still listens on until its restart."""
    used = {port for port, user in listening_sockets(None).values() if user_name(user) in params["users"]}
    return used - {item["port"] for item in params["ports"]}


def list_wanted(firewall: Firewall, ports: list[PortEntry], networks: Mapping[str, list[str]]) -> set[Entry]:
    """Return the rules that open the ports; `networks` has those of each source."""
    routes = read_routes()
    wanted: set[Entry] = set()
    for item in ports:
        for source in item["sources"]:
            for network in networks[source]:
                wanted.update(place_rule(firewall, routes, item["port"], item["protocol"], network))
    return wanted


def plan_rules(
    params: FirewallOptions, wanted: set[Entry], stores: Stores, used: set[int], unsure: bool
) -> RuleChanges:
    """Compare our rules in each store with the wanted ones; `unsure` says that a source could not be resolved."""
    missing = {store: wanted - own if params["open"] else set() for store, own in stores.items()}
    stale = set().union(*stores.values()) - wanted
    # Any rule for a single address may be that of a name that cannot be resolved just now.
    kept = {entry for entry in stale if entry.port in used or (unsure and "/" not in show_network(entry.source))}
    # Until its replacement is added, an outdated rule is what lets the intended hosts in.
    lacking: set[int] = set()
    for store, own in stores.items():
        lacking.update(entry.port for entry in wanted - own - missing[store])
    postponed = {entry for entry in stale - kept if params["needs_successors"] and entry.port in lacking}
    closing = stale - kept - postponed if params["close"] else set()
    waiting = {entry for entry in stale if entry in closing or entry.port in used}
    return RuleChanges(missing, closing, waiting, postponed)


def settle_firewall(kind: Any, params: FirewallOptions, check_mode: bool) -> tuple[list[str], list[str], list[str]]:
    """Return what was done in one firewall, what is left to close, and warnings."""
    sources = resolve_sources(set().union(*(item["sources"] for item in params["ports"])))
    firewall = kind.read_rules()
    wanted = list_wanted(firewall, params["ports"], sources)
    stores = {store: list_own(kind.read_rules(store) if store else firewall) for store in kind.STORES}
    unsure = not all(sources.values())
    missing, closing, waiting, postponed = plan_rules(params, wanted, stores, find_used(params), unsure)
    if not check_mode:
        for store, entries in missing.items():
            kind.change_rules(store, entries, True)
        for store, own in stores.items():
            kind.change_rules(store, closing & own, False)
    names: dict[str, str] = {}
    for source, networks in sorted(sources.items()):
        names |= dict.fromkeys(networks, source)
    done = describe_entries("open", set().union(*missing.values()), names) + describe_entries("close", closing, names)
    warnings = [POSTPONED.format(kind=kind.NAME, line=line) for line in describe_entries("close", postponed, names)]
    return [f"{kind.NAME}: {line}" for line in done], describe_entries("close", waiting, names), warnings


def settle_rules(module: AnsibleModule) -> FirewallResult:
    """Add and remove our rules; nothing happens where no firewall runs."""
    try:
        results = [settle_firewall(kind, module.params, module.check_mode) for kind in KINDS if kind.is_running()]
    except (ProgramError, TimeoutError) as problem:
        module.fail_json(msg=f"{problem}. Repair the firewall, and run again.")
    actions, held = [], []
    for done, waiting, warnings in results:
        actions += done
        held += waiting
        for line in warnings:
            module.warn(line)
    return {
        "changed": bool(actions),
        "actions": actions,
        "held": held,
        "diff": {"prepared": "".join(f"{line}\n" for line in actions)},
    }
