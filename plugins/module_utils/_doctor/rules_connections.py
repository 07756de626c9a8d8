# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about connections that a node rejects, closes or keeps waiting."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator

from .._admin.access import DEFAULT
from .._base.text import shorten_names
from .._config.listener import format_prefix
from .._logs.rejections import CONNECTION, LOGIN, REQUEST, normalize_address
from .._preflight.host_names import is_loopback
from .._results.rejections import ListenerLoad, LoggedRejection
from .case import Case, Host
from .rule import PLAYBOOK, Finding, Stage, Subject, make_rule

TOTAL, RATE = "max.connections", "max.connection.creation.rate"
PER_IP, OVERRIDES = "max.connections.per.ip", "max.connections.per.ip.overrides"
UNLIMITED = 2**31 - 1
# Kafka takes the first four bytes of any protocol for the size of a request.
OTHER_PROTOCOLS = {b"\x16\x03": "TLS", b"GET ": "HTTP", b"POST": "HTTP", b"HEAD": "HTTP", b"SSH-": "SSH"}
RAISE = "Make the clients reuse and close their connections, or raise the limit"
SOCKETS = "sudo ss -tn"


def is_address_of(hosts: Iterable[Host], address: str, observer: Host) -> bool:
    """Return whether an address belongs to one of some hosts, as an observer resolves their names."""
    resolved = observer.report.get("names", {}) if observer.report else {}
    names: set[str] = set()
    for host in hosts:
        names.update(service.address for service in host.services)
    return address in names or any(address in resolved[name]["addresses"] for name in names & resolved.keys())


def is_node_address(case: Case, host: Host, address: str) -> bool:
    """Return whether nodes, and with them the doctor, connect from an address."""
    return is_loopback(address) or is_address_of((other for other, _node in case.nodes), address, host)


def explain_monitoring(case: Case, host: Host, address: str) -> frozenset[Subject]:
    """Return the canary's probe of a host and the cluster's lag exporter, if they connect from an address."""
    monitors = [other for other in case.others.values() if other.symptoms.get("canaries") or other.scrapes]
    subjects = [Subject("canary", host.name), Subject("lag exporter", case.name)]
    return frozenset(subjects if is_address_of(monitors, address, host) else [])


def get_limit(host: Host, key: str) -> int:
    """Return the live value of a limit."""
    value = host.rejections.get("settings", {}).get(key, "").strip()
    return int(value) if value.isdecimal() else UNLIMITED


def list_logged(host: Host, kind: str) -> list[LoggedRejection]:
    """Return a host's logged rejections of one kind."""
    return [logged for logged in host.rejections.get("logged", []) if logged["kind"] == kind]


def describe_wait(host: Host, loads: list[ListenerLoad], keys: list[str], is_minor: bool) -> Finding:
    """Return the finding for listeners that have reached a limit."""
    clients: Counter[str] = Counter()
    evidence = [", ".join(f"{key}={get_limit(host, key)}" for key in keys)]
    for load in loads:
        clients.update(load["clients"])
        delay = f", delayed by {load['delay_ms']:.0f} ms each" if load["delay_ms"] else ""
        evidence.append("{name} on port {port}: {open} open, {waiting} waiting".format_map(load) + delay)
    if clients:
        evidence.append(shorten_names((f"{count} from {address}" for address, count in clients.most_common()), 3))
    what = f"new connections have to wait: {' or '.join(keys)} is reached"
    return Finding([host.name], what, evidence, RAISE, SOCKETS, is_minor=is_minor)


@make_rule(Stage.NETWORK, "KafkaAcceptorBlocked")
def find_connections_waiting(case: Case) -> Iterator[Finding]:
    """Find listeners at a limit. Kafka logs nothing then, and once the queue is full, the port seems to be blocked."""
    for host, _node in case.nodes:
        listeners = host.rejections.get("listeners", [])
        scopes = [(format_prefix(load["name"]) + TOTAL, [load]) for load in listeners]
        # The broker and the controller of a combined node count separately.
        scopes += [
            (TOTAL, [load for load in listeners if load["is_for_controllers"] == side]) for side in (False, True)
        ]
        for key, loads in scopes:
            # The first connection that waits has already been accepted.
            excess = sum(load["open"] for load in loads) - get_limit(host, key)
            if loads and excess >= 0:
                yield describe_wait(host, loads, [key], not excess and not any(load["waiting"] for load in loads))
        for load in listeners:
            keys = [key for key in (format_prefix(load["name"]) + RATE, RATE) if get_limit(host, key) < UNLIMITED]
            if keys and load["delay_ms"]:
                yield describe_wait(host, [load], keys, not load["waiting"])


def name_address_limit(host: Host, address: str, limit: int) -> str:
    """Return the setting that gives an address a limit; empty if none does any longer."""
    overrides = host.rejections.get("settings", {}).get(OVERRIDES, "")
    entries = (entry.rpartition(":") for entry in overrides.split(","))
    names = [normalize_address(name.strip()) for name, _colon, value in entries if value.strip() == str(limit)]
    if address not in names and get_limit(host, PER_IP) == limit:
        return f"{PER_IP}={limit}"
    # An override may also have the name of a host.
    return f"{OVERRIDES}={overrides}" if names else ""


def list_limited_addresses(host: Host) -> Iterator[tuple[str, Finding]]:
    """Yield each address that has too many connections, or opens them too quickly."""
    listeners, rates = host.rejections.get("listeners", []), host.rejections.get("address_rates", {})
    for logged in list_logged(host, CONNECTION):
        address, limit = logged["subject"], int(logged["detail"])
        setting = name_address_limit(host, address, limit)
        count = sum(load["clients"].get(address, 0) for load in listeners)
        # A client may pause for longer than the doctor watches. It needs two connections: for metadata, and for its work.
        if logged["count"] or (setting and count + 2 > limit):
            evidence = [
                setting or f"{PER_IP} or its override was {limit}",
                f"{count} open; Kafka has logged the rejection of more",
            ]
            what = f"connections from {address} are rejected: the address has reached its limit"
            yield address, Finding([host.name], what, evidence, RAISE, SOCKETS)
    for load in listeners:
        quotas = {
            address: rate
            for address in load["arrivals"]
            if (rate := rates.get(address, rates.get(DEFAULT))) is not None
        }
        if quotas:
            _share, address = max(
                (load["arrivals"][address] / max(rate, 1), address) for address, rate in quotas.items()
            )
            evidence = [
                f"the quota connection_creation_rate={quotas[address]:g}",
                f"{load['name']} closes connections after {load['address_delay_ms']:.0f} ms",
                "this address uses the largest share of its quota",
            ]
            what = f"connections from {address} are rejected: it opens them too quickly"
            yield (
                address,
                Finding([host.name], what, evidence, RAISE, "sudo kafka-configs --describe --entity-type=ips"),
            )


@make_rule(Stage.NETWORK, "KafkaAcceptorBlocked")
def find_nodes_locked_out(case: Case) -> Iterator[Finding]:
    """Find limits that hit the address of a node. They can break the quorum, replication and the doctor's own requests."""
    for host, _node in case.nodes:
        for address, finding in list_limited_addresses(host):
            if is_node_address(case, host, address):
                peers = [other.name for other, _its_node in case.nodes if is_address_of([other], address, host)]
                yield finding._replace(
                    advice="This is the address of a node. Raise the limit, from a host that can still connect",
                    explains=frozenset(Subject("node", name) for name in peers),
                )


@make_rule(Stage.CLIENT, "KafkaAcceptorBlocked")
def find_connections_rejected(case: Case) -> Iterator[Finding]:
    """Find limits that hit the address of a client."""
    for host, _node in case.nodes:
        for address, finding in list_limited_addresses(host):
            if not is_node_address(case, host, address):
                yield finding._replace(explains=explain_monitoring(case, host, address))


def describe_attempts(host: Host, logged: LoggedRejection) -> list[str]:
    """Return what the listener expects, and how often a client has tried."""
    loads = [load for load in host.rejections.get("listeners", []) if load["port"] == logged["port"]]
    expected = ["{name} on port {port} uses {security}".format_map(load) for load in loads]
    return [*expected, f"{logged['count']} x in {host.rejections['seconds']} s"]


@make_rule(Stage.CLIENT, "KafkaRequestErrors")
def find_requests_too_large(case: Case) -> Iterator[Finding]:
    """Find connections that Kafka closes without reading the request. Another protocol may be a mere port scan."""
    for host, _node in case.nodes:
        for logged in (logged for logged in list_logged(host, REQUEST) if logged["count"]):
            size, limit = map(int, logged["detail"].split(" larger than "))
            other = next(
                (name for start, name in OTHER_PROTOCOLS.items() if size.to_bytes(4, "big").startswith(start)), ""
            )
            evidence = describe_attempts(host, logged)
            if other:
                why, advice = f"it speaks {other}", "Correct the client's port or security.protocol"
            else:
                why, advice = "a request is too large", "Lower the client's max.request.size, or raise the limit"
                evidence.insert(0, f"socket.request.max.bytes={limit}, but the request has {size} bytes")
            what = f"connections from {logged['subject']} are closed: {why}"
            client = frozenset([Subject("client", logged["subject"])])
            yield Finding([host.name], what, evidence, advice, f"{PLAYBOOK}logs", about=client, is_minor=bool(other))


@make_rule(Stage.CLIENT, "KafkaAuthenticationFailures")
def find_logins_rejected(case: Case) -> Iterator[Finding]:
    """Find logins that are failing now. A failed TLS handshake may be a mere port scan."""
    for host, _node in case.nodes:
        for logged in (logged for logged in list_logged(host, LOGIN) if logged["count"]):
            yield Finding(
                [host.name],
                f"logins from {logged['subject']} are rejected",
                [logged["detail"], *describe_attempts(host, logged)],
                "Correct the client's password, certificate or protocol",
                f"{PLAYBOOK}users --check",
                explains=explain_monitoring(case, host, logged["subject"]),
                is_minor="SSL handshake" in logged["detail"],
            )
