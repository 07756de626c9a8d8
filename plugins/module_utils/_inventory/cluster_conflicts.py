# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find values that are valid on one host but conflict with others: ids, addresses, ports, directories."""

from __future__ import annotations

from collections.abc import Sequence

from .._base.addresses import is_loopback, normalize_host
from .._base.problems import Findings
from .._config.listeners import list_declared
from .._model.external import ExternalNode
from .._model.model import UNKNOWN_ID, Model, Node
from .._model.service import Service

Claim = tuple[str, int]
# The role kafka manages these. Kafka treats every folder in a data directory as a partition, and would not start.
PROGRAMS = "/opt/kafka"
OWN_DIRECTORIES = (
    "/etc/kafka",
    PROGRAMS,
    "/opt/kraftops_kafka",
    "/var/cache/kafka",
    "/var/lib/kraftops",
    "/var/lib/kraftops_kafka",
)


def find_conflicts(model: Model, findings: Findings) -> None:
    """Report every conflict within and between hosts."""
    for cluster in model.clusters:
        _ids(model.nodes_of(cluster), findings)
        _loopback(model.nodes_of(cluster), findings)
        _listeners(model.brokers_of(cluster), findings)
    for external in model.external_clusters.values():
        _ids([model.external_nodes[host] for host in external.nodes], findings)
    _advertised(model, findings)
    claims = {host: _claims(services) for host, services in model.services.items()}
    for host, wanted in claims.items():
        _ports(host, wanted, findings)
    _addresses(model, claims, findings)
    for node in model.nodes.values():
        _directories(node, findings)


def _ids(nodes: Sequence[Node | ExternalNode], findings: Findings) -> None:
    owner: dict[int, str] = {}
    for node in nodes:
        if node.node_id != UNKNOWN_ID and node.node_id in owner:
            why = f"already the id of {owner[node.node_id]}"
            findings.problem((node.name, "kafka_node_id"), node.node_id, why, "Give each node its own id")
        owner.setdefault(node.node_id, node.name)


def _loopback(nodes: list[Node], findings: Findings) -> None:
    for node in nodes:
        if len(nodes) > 1 and is_loopback(node.address):
            why = "a loopback address, which means a different host on every node"
            findings.problem(
                (node.name, "kafka_address"), node.address, why, "Use the address that other hosts connect to"
            )


def _listeners(brokers: list[Node], findings: Findings) -> None:
    """Report a broker that lacks a listener that other brokers have: clients on that listener would not see its partitions."""
    all_names: dict[str, None] = {}
    for broker in brokers:
        all_names.update(dict.fromkeys(broker.listeners))
    for broker in brokers:
        for name in all_names.keys() - broker.listeners.keys():
            why = f"{name.lower()} is missing, but other brokers have it: clients on that listener would not see this broker"
            findings.problem(
                (broker.name, "kafka_listeners"), None, why, "Give every broker of the cluster the same listeners"
            )


def _advertised(model: Model, findings: Findings) -> None:
    """Report an address and port that several listeners advertise: a client must reach the one broker that leads a partition."""
    owner: dict[tuple[str, int], str] = {}
    for node in model.nodes.values():
        if node.listeners and model.clusters[node.cluster].security == "plaintext":
            why = "has no effect with kafka_security: plaintext, because these listeners always use TLS"
            fix = "Secure the cluster, or remove the variable"
            findings.warning("no_effect", (node.name, "kafka_listeners"), None, why, fix)
        for listener in list_declared(node):
            name, endpoint = listener.name, listener.advertised
            first = owner.setdefault((normalize_host(endpoint.host), endpoint.port), f"{name.lower()} of {node.name}")
            # A port that is bound on the host itself is checked elsewhere, against the host's other ports.
            is_bound = (endpoint.host, endpoint.port) == (node.address, listener.bound.port)
            if first != f"{name.lower()} of {node.name}" and not is_bound:
                why = f"already advertised by {first}, but clients must be able to reach each broker individually"
                fix = "Give each broker its own address or, behind one load balancer, its own advertised_port"
                findings.problem((node.name, f"kafka_listeners[{name.lower()}]"), str(endpoint), why, fix)


def _claims(services: list[Service]) -> list[Claim]:
    """Return the variables and ports that are open on a host. For existing services, only the scraped ports are known."""
    claims = []
    for service in services:
        if service.installed or service.scraped:
            claims += [(variable, port) for variable, port in service.ports.items() if variable not in service.closed]
    return claims


def _ports(host: str, claims: list[Claim], findings: Findings) -> None:
    owner: dict[int, str] = {}
    for variable, port in claims:
        if port and port in owner:
            why = f"already used by {owner[port]} on this host"
            findings.problem((host, variable), port, why, "Give each service on a host its own port")
        owner.setdefault(port, variable)


def _addresses(model: Model, claims: dict[str, list[Claim]], findings: Findings) -> None:
    """Report a host, once, if another host already uses one of its ports on the same address."""
    owner: dict[tuple[str, int], str] = {}
    for host, wanted in claims.items():
        place = next((service.address for service in model.services[host]), host)
        address = normalize_host(place)
        taken = [(port, owner[address, port]) for _purpose, port in wanted if (address, port) in owner]
        others = [(port, other) for port, other in taken if port and other != host]
        if others:
            port, other = others[0]
            why = f"port {port} on this address is already used by {other}"
            findings.problem((host, "kafka_address"), place, why, "Give each host its own address")
        for _purpose, port in wanted:
            owner.setdefault((address, port), host)


def _directories(node: Node, findings: Findings) -> None:
    wanted = [
        *(("kafka_log_dirs", path) for path in node.log_dirs),
        # An adopted node may have both in one directory, which is Kafka's default.
        *(("kafka_metadata_log_dir", path) for path in [node.metadata_log_dir] if path not in node.log_dirs),
        ("kafka_app_log_dir", node.app_log_dir),
    ]
    for index, (variable, path) in enumerate(wanted):
        for other_variable, other in wanted[:index]:
            relation = _overlap(path, other)
            if relation and path and other:
                fix = "Use separate directories for data, metadata and Kafka's own logs, none inside another"
                findings.problem((node.name, variable), path, f"{relation} {_label(other_variable)}", fix)
                break
        else:
            _own_directory(node.name, variable, path, findings)


def _own_directory(host: str, variable: str, path: str, findings: Findings) -> None:
    """Report a directory that the collection manages; other directories in /opt/kafka are fine."""
    own = next((directory for directory in OWN_DIRECTORIES if path and _overlap(path, directory)), "")
    if own and not (path.startswith(f"{PROGRAMS}/") and not path.startswith(f"{PROGRAMS}/kafka-")):
        why = f"{_overlap(path, own)} {own}, which the collection manages"
        findings.problem((host, variable), path, why, "Use a separate directory, such as /var/lib/kafka/data")


def _label(variable: str) -> str:
    return f"one of {variable}" if variable.endswith("_dirs") else variable


def _overlap(path: str, other: str) -> str:
    if path == other:
        return "the same directory as"
    if path.startswith(f"{other}/"):
        return "inside"
    return "a parent of" if other.startswith(f"{path}/") else ""
