# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read kafka_mirrors, and find mirrors that conflict with each other."""

from __future__ import annotations

import re
from collections.abc import Iterable
from itertools import combinations

from .._access.declared import NAME
from .._base import values
from .._base.mechanisms import SCRAM_512
from .._base.problems import Findings
from .._connect.layout import name_mirror_user
from .._connect.mirror_config import find_config_problems
from .._model.connect import ABSENT, ConnectGroup, Connection, Mirror
from .._model.model import Cluster, Model
from .connect_variables import (
    MIRRORS,
    Entry,
    parse_groups,
    parse_new_password,
    parse_topics,
    read_connection,
    read_state,
)
from .security_authorities import CERTIFICATE
from .variable_parsers import text_matching

# Kafka takes the text before the first dot of a topic's name for the prefix.
_parse_prefix = text_matching(re.compile("[A-Za-z0-9][A-Za-z0-9_-]*"), "word of letters, digits, _ and -", "east")


def find_connection(cluster: Cluster, user: str) -> Connection:
    """Return how a user reaches a cluster whose listeners the collection manages."""
    if not cluster.secured:
        return Connection(cluster.client_servers)
    return Connection(cluster.login_servers, "SASL_SSL", SCRAM_512, user, f"{cluster.tls_dir}/{CERTIFICATE}")


def read_mirror(model: Model, group: ConnectGroup, name: str, entry: Entry) -> Mirror:
    """Return a mirror into the cluster of a group."""
    cluster, user = model.clusters[group.cluster], name_mirror_user(group.cluster, name)
    target = group.connection if cluster.is_found else find_connection(cluster, user)
    origin = model.clusters.get(str(entry.given.get("from")))
    source, source_cluster = Connection([]), ""
    if origin and not origin.is_found:
        source, source_cluster = find_connection(origin, user), origin.name
    if (state := read_state(entry, name)) == ABSENT:
        return Mirror(name, state, source, target, [], [], source_cluster)

    entry.allow("from", "topics", "groups", "password", "prefix", "config", "state")
    entry.require("topics", "List names or prefixes, as in [orders, shop-*]")
    if isinstance(entry.given.get("from"), dict):
        source = read_connection(entry.open("from"))
    elif not source_cluster:
        why = "names a found cluster, whose logins are unknown" if origin else "names no cluster of the group kafka"
        entry.refuse("from", why, "Name a cluster that the collection has set up, or use {bootstrap: [host:port], ...}")
    if set(source.servers) & {*target.servers, *cluster.client_servers}:
        why = f"is the workers' own cluster, {cluster.name}"
        entry.refuse("from", why, "Declare the mirror only for the workers of its target")
    if cluster.secured or (origin and origin.secured):
        entry.require("password", f"Set it from a vault; the user {user} is created with it")
        entry.read("password", parse_new_password)
        if not NAME.fullmatch(user):
            entry.refuse(
                "", f"{user} is not a valid name for its user", "Rename the mirror; a user has at most 64 characters"
            )

    settings = entry.open("config")
    config = settings.read_all(values.property_value)
    return Mirror(
        name,
        state,
        source,
        target,
        topics=entry.read("topics", parse_topics, []),
        groups=entry.read("groups", parse_groups, []),
        source_cluster=source_cluster,
        prefix=entry.read("prefix", _parse_prefix) if entry.given.get("prefix") else "",
        config=settings.drop(config, find_config_problems(config)),
    )


def check_mirrors(groups: Iterable[ConnectGroup], findings: Findings) -> None:
    """Report mirrors that share a topic or a user, and messages that would be copied in a circle."""
    mirrors: list[tuple[str, Mirror]] = []
    for group in groups:
        mirrors += [(group.cluster, mirror) for mirror in group.mirrors.values() if mirror.state != ABSENT]
    for (cluster, mirror), (other_cluster, other) in combinations(mirrors, 2):
        where = (other_cluster, f"{MIRRORS}[{other.name}]")
        if cluster == other_cluster and (shared := _intersect(_copy(mirror, ["*"]), _copy(other, ["*"]))):
            why = f"can write to the same topics as the mirror {mirror.name}: {shared[0]}"
            findings.problem(where, None, why, "Narrow their topics, or give each its own prefix")
        if name_mirror_user(cluster, mirror.name) == name_mirror_user(other_cluster, other.name):
            why = f"would have the same user as the mirror {mirror.name} of {cluster}"
            findings.problem(where, None, why, "Rename one of them")
    for cluster, mirror in mirrors:
        if mirror.source_cluster != cluster and _comes_back(mirrors, mirror, [cluster], _copy(mirror, ["*"])):
            why = f"its copies are mirrored back to {mirror.source_cluster}, where it would copy them again"
            fix = "Give the mirrors prefixes that their topics do not match, or set state: absent for one direction"
            findings.problem((cluster, f"{MIRRORS}[{mirror.name}]"), None, why, fix)


def _comes_back(mirrors: list[tuple[str, Mirror]], first: Mirror, path: list[str], topics: list[str]) -> bool:
    """Return whether topics on the last cluster of a path reach the first mirror again."""
    if path[-1] == first.source_cluster:
        return bool(_copy(first, topics))
    return bool(topics) and any(
        _comes_back(mirrors, first, [*path, cluster], _copy(mirror, topics))
        for cluster, mirror in mirrors
        if mirror.source_cluster == path[-1] and cluster not in path
    )


def _copy(mirror: Mirror, topics: list[str]) -> list[str]:
    """Return what a mirror makes of some topics, as patterns on its target."""
    return [f"{mirror.prefix}.{topic}" if mirror.prefix else topic for topic in _intersect(mirror.topics, topics)]


def _intersect(patterns: list[str], others: list[str]) -> list[str]:
    """Return patterns for the names that both lists match."""
    shared = set(patterns) & set(others)
    for wide, narrow in ((patterns, others), (others, patterns)):
        prefixes = tuple(pattern[:-1] for pattern in wide if pattern.endswith("*"))
        shared.update(pattern for pattern in narrow if pattern.startswith(prefixes))
    return sorted(shared)
