# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The topics, users and ACLs that a group of workers needs in its own cluster, and in the sources of its mirrors."""

from __future__ import annotations

from collections.abc import Mapping

from .._model.connect import ABSENT, ConnectGroup
from .._model.model import Cluster, Model
from .._results.connect_access import ClusterAccess, KeptAccess
from . import layout
from .connector_rights import EXACTLY_ONCE, OWN, list_needs
from .mirror_config import list_mirror_acls

# Connect demands one partition for configs. The others are its defaults.
PARTITIONS = {layout.CONFIGS: 1, layout.OFFSETS: 25, layout.STATUS: 5}
# The checks of mirrors read these topics in Python, which lacks some of Kafka's codecs.
CONFIG = {"cleanup.policy": "compact", "compression.type": "uncompressed"}
# A worker tries to create its topics at every start, and brokers would log each denial.
OPERATIONS = ("read", "write", "create", "describe_configs")


def describe_access(model: Model, target: str, passwords: Mapping[str, str]) -> list[ClusterAccess]:
    """Return what the workers of `target` need, their own cluster first. Sources that need nothing are left out."""
    connect, needs = model.connect[target], []
    sources = {mirror.source_cluster for mirror in connect.mirrors.values()} & model.clusters.keys()
    for name in (target, *sorted(sources)):
        cluster = model.clusters[name]
        brokers = [node.name for node in model.brokers_of(name) if not node.maintenance]
        access = ClusterAccess(cluster=name, brokers=brokers, topics=[], users={}, acls=[])
        if name == target:
            _add_group(access, cluster, connect, list_exactly_once(model, connect))
        if cluster.secured and not cluster.is_found:
            _add_users(access, connect, passwords)
        if access["topics"] or access["users"]:
            needs.append(access)
    return needs


def list_exactly_once(model: Model, connect: ConnectGroup) -> set[str]:
    """Return how far the workers support exactly-once sources: disabled, preparing or enabled."""
    return {model.workers[host].properties.get(EXACTLY_ONCE, "disabled").strip().lower() for host in connect.workers}


def _add_group(access: ClusterAccess, cluster: Cluster, connect: ConnectGroup, exactly_once: set[str]) -> None:
    shared = {"replication_factor": connect.replication_factor, "config": CONFIG}
    access["topics"] += [{"name": name, "partitions": count, **shared} for name, count in PARTITIONS.items()]
    # Where a resource without ACLs is open to everyone, the first ACL would close it to all others.
    if not cluster.has_users or cluster.acl_default != "deny":
        return
    acls = access["acls"]
    if exactly_once != {"disabled"} and not cluster.is_found:
        acls.append(
            {"principal": layout.USER, "operation": "write", "transactional_id": f"connect-cluster-{layout.GROUP}"}
        )
    for connector in connect.connectors.values():
        for need in list_needs(connector, connect.connection, "enabled" in exactly_once):
            if need.kind == OWN and connector.user and connector.state != ABSENT:
                acls += [
                    {"principal": connector.user, "operation": name, need.resource: need.name}
                    for name in need.operations
                ]


def _add_users(access: ClusterAccess, connect: ConnectGroup, passwords: Mapping[str, str]) -> None:
    users, acls, is_target = access["users"], access["acls"], access["cluster"] == connect.cluster
    if is_target:
        users[layout.USER] = {"password": passwords.get(layout.USER, "")}
        acls.append({"principal": layout.USER, "operation": "read", "group": layout.GROUP})
        for topic in layout.TOPICS:
            acls += [{"principal": layout.USER, "operation": operation, "topic": topic} for operation in OPERATIONS]
    for mirror in connect.mirrors.values():
        if not is_target and mirror.source_cluster != access["cluster"]:
            continue
        user = layout.name_mirror_user(connect.cluster, mirror.name)
        if mirror.state == ABSENT:
            users[user] = {"state": ABSENT}
        else:
            users[user] = {"password": passwords.get(user, "")}
            on_source, on_target = list_mirror_acls(mirror)
            acls += on_target if is_target else on_source


def list_kept_access(model: Model, cluster: str) -> KeptAccess:
    """Return what all groups of workers have in one cluster."""
    kept = KeptAccess(users=[], acls=[])
    for target, connect in model.connect.items():
        for access in describe_access(model, target, {}):
            if access["cluster"] == cluster:
                kept["users"] += access["users"]
                kept["acls"] += access["acls"]
        if target == cluster and model.clusters[cluster].is_found:
            kept["users"].append(connect.connection.user)
    return kept
