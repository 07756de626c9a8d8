# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Describe found nodes with the variables of this collection."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any, Optional

from .._base.addresses import normalize_host
from .._base.endpoint import Endpoint
from .._base.values import BadValueError, parse_service_directory
from .._config.found import is_kept
from .._config.listener import EVERYWHERE
from .._config.listeners import STATIC
from .._config.property_types import split_list
from .._model.model import FOUND
from .found_node import FoundNode
from .found_security import describe_exporter, list_options
from .java_options import find_java_variables
from .neighbors import describe_neighbors
from .refusals import find_version, list_static_voters
from .sorted_properties import SortedProperties, simplify_value

Variables = dict[str, Any]
REPLICATION = "default.replication.factor"
# What Kafka's internal topics use, if the default for others is not set.
INTERNAL_REPLICATION = ("offsets.topic.replication.factor", "transaction.state.log.replication.factor")
USUAL_QUORUMS = (3, 5)
KAFKA_USER = "kafka"


def describe_cluster(name: str, nodes: Sequence[FoundNode]) -> Variables:
    """Return the variables that must be the same on all nodes."""
    controllers = sum(node.is_controller for node in nodes)
    return {
        "kafka_cluster_name": name,
        "kafka_version": find_version(nodes[0].process["version"]),
        **(
            {"kafka_security": FOUND}
            if nodes[0].keeps_security
            else {"kafka_security": "plaintext", **_describe_listeners(nodes)}
        ),
        **_describe_quorum(nodes),
        "kafka_replication_factor": _find_replication(nodes),
        "kafka_min_insync_replicas": _find_min_insync(nodes),
        # A running cluster is as it is: what its placement lacks is a warning.
        "kafka_placement_policy": "warn",
        **({} if controllers in USUAL_QUORUMS or controllers % 2 == 0 else {"kafka_quorum_sizes": [controllers]}),
    }


def _describe_listeners(nodes: Sequence[FoundNode]) -> Variables:
    """Return the names of the listeners, by which the nodes find each other."""
    first = {
        "client": next((node.for_brokers[0].name for node in nodes if node.for_brokers), "CLIENT"),
        "controller": next((node.for_controllers[0].name for node in nodes if node.for_controllers), "CONTROLLER"),
    }
    names = {role: name for role, name in first.items() if name != role.upper()}
    return {"kafka_listener_names": names} if names else {}


def _describe_quorum(nodes: Sequence[FoundNode]) -> Variables:
    """Return the voters of a static quorum as one of the nodes has them."""
    found = next((node.properties.get(STATIC) for node in nodes if node.process["static_quorum"]), None)
    return {"kafka_quorum_voters": ",".join(split_list(found))} if found else {}


def _find_min_insync(nodes: Sequence[FoundNode]) -> int:
    return int(_find_common(nodes, "min.insync.replicas") or 1)


def _find_replication(nodes: Sequence[FoundNode]) -> int:
    """Return the first factor of the nodes with which a broker can restart. Kafka's sample file has 1."""
    brokers, least = sum(node.is_broker for node in nodes), _find_min_insync(nodes) + 1
    found = (int(_find_common(nodes, key) or 0) for key in (REPLICATION, *INTERNAL_REPLICATION))
    return next((factor for factor in found if least <= factor <= brokers), min(max(3, least), brokers))


def _find_common(nodes: Sequence[FoundNode], key: str) -> Optional[str]:
    """Return the value that most nodes have for a number, or None if none has one."""
    found = Counter(node.properties[key] for node in nodes if node.properties.get(key, "").isdecimal())
    return found.most_common(1)[0][0] if found else None


def describe_node(node: FoundNode, voters: Mapping[int, str]) -> Variables:
    """Return the variables of one node, without its properties; `voters` are those of a static quorum."""
    rack, is_own_user = node.properties.get("broker.rack"), node.process["user"] == KAFKA_USER
    # Another user goes on writing to its own folder until the node is taken over.
    logs = _find_logs(node) if is_own_user else ""
    return {
        **node.connection,
        "kafka_node_id": node.node_id,
        **({"kafka_rack": rack} if rack else {}),
        **_describe_address(node, voters),
        **(describe_exporter(node) if node.keeps_security else _describe_ports(node)),
        **({"kafka_log_dirs": node.process["log_dirs"]} if node.is_broker else {}),
        "kafka_metadata_log_dir": node.metadata_log_dir,
        **({"kafka_app_log_dir": logs} if logs else {}),
        **({"kafka_java_home": node.process["java_home"]} if node.process["java_home"] else {}),
        **find_java_variables(list_options(node)),
        **({"host_keep_kafka_user": True} if is_own_user else {}),
        **describe_neighbors(node),
    }


def _find_logs(node: FoundNode) -> str:
    """Return the folder of the logs if it can stay. Without LOG_DIR it is bin/../logs, in the installation that is replaced."""
    try:
        logs = parse_service_directory(node.find_option("-Dkafka.logs.dir="))
    except BadValueError:
        return ""
    return "" if node.is_in_home(logs) else logs


def _describe_address(node: FoundNode, voters: Mapping[int, str]) -> Variables:
    """Return kafka_address if others reach the node at another address than the one that Ansible uses."""
    first = [listener.name for listener in node.for_brokers[:1]]
    named = [node.advertised_hosts[name] for name in (*first, *node.advertised_hosts) if name in node.advertised_hosts]
    if node.node_id in voters:
        named.append(Endpoint.parse(voters[node.node_id]).host)
    address = next((host for host in named if host not in EVERYWHERE), "")
    known = str(node.connection.get("ansible_host", node.host))
    return {} if not address or normalize_host(address) == normalize_host(known) else {"kafka_address": address}


def _describe_ports(node: FoundNode) -> Variables:
    """Return the ports of the listeners that the collection has too: one for all clients and brokers."""
    names = {"kafka_port": node.for_brokers, "kafka_controller_port": node.for_controllers}
    return {name: listeners[0].bound.port for name, listeners in names.items() if listeners}


def find_voters(nodes: Sequence[FoundNode]) -> dict[int, str]:
    """Return `host:port` of each voter of a static quorum by id; none if the quorum is dynamic."""
    voters: dict[int, str] = {}
    for node in nodes:
        voters.update(list_static_voters(node))
    return voters


def split_properties(nodes: Sequence[FoundNode], found: Mapping[str, SortedProperties]) -> dict[str, Variables]:
    """Return the variables with the properties of each node: those that all nodes have, and the others by role."""
    kept = {node.host: set(found[node.host].kept.items()) for node in nodes}
    common, variables = set.intersection(*kept.values()), {}
    for node in nodes:
        of_role = set.intersection(*(kept[other.host] for other in nodes if other.is_broker == node.is_broker))
        # Addresses and stores differ on every host. In a variable of their own, they leave the others free for group_vars.
        of_host = {item for item in kept[node.host] - of_role if node.keeps_security and is_kept(item[0])}
        variables[node.host] = _by_role(node, found[node.host], common, of_host)
    return variables


def _by_role(
    node: FoundNode, found: SortedProperties, common: set[tuple[str, str]], of_host: set[tuple[str, str]]
) -> Variables:
    role = "broker" if node.is_broker else "controller"
    own: Variables = {key: simplify_value(value) for key, value in found.kept.items() - common - of_host}
    shared = {key: simplify_value(value) for key, value in sorted(common)}
    # A key without a value is refused by validate.yml until a person sets one.
    own |= dict.fromkeys(found.secret)
    return {
        **({"kafka_properties": shared} if shared else {}),
        **({f"kafka_{role}_properties": dict(sorted(own.items()))} if own else {}),
        **(
            {"kafka_host_properties": {key: simplify_value(value) for key, value in sorted(of_host)}} if of_host else {}
        ),
        **({"kafka_extra_properties_allowed": found.extra} if found.extra else {}),
    }
