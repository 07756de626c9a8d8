# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read kafka_mirrors, and find mirrors that conflict with each other."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from dataclasses import replace
from functools import partial
from itertools import combinations

from .._access.declared import NAME
from .._base import values
from .._base.mechanisms import SCRAM_512
from .._base.problems import Findings
from .._connect.layout import name_mirror_user
from .._connect.mirror_config import find_config_problems, intersect_patterns, map_copies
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
# A mirror with the name of its target.
Link = tuple[str, Mirror]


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


def list_links(groups: Iterable[ConnectGroup]) -> list[Link]:
    """Return the mirrors that are not absent."""
    return [(group.cluster, mirror) for group in groups for mirror in group.mirrors.values() if mirror.state != ABSENT]


def check_mirrors(groups: Iterable[ConnectGroup], findings: Findings) -> None:
    """Report mirrors that share a topic or a user, and messages that would be copied in a circle."""
    links = list_links(groups)
    for (cluster, mirror), (other_cluster, other) in combinations(links, 2):
        where = (other_cluster, f"{MIRRORS}[{other.name}]")
        if cluster == other_cluster and (shared := intersect_patterns(_copy(cluster, mirror), _copy(cluster, other))):
            why = f"can write to the same topics as the mirror {mirror.name}: {shared[0]}"
            findings.problem(where, None, why, "Narrow their topics, or give each its own prefix")
        if name_mirror_user(cluster, mirror.name) == name_mirror_user(other_cluster, other.name):
            why = f"would have the same user as the mirror {mirror.name} of {cluster}"
            findings.problem(where, None, why, "Rename one of them")
    _check_circles([link for link in links if _can_return(link, links)], findings)


def _check_circles(links: list[Link], findings: Findings) -> None:
    fix = "Give each mirror the name of its source cluster as its prefix, narrow their topics, or set state: absent for one direction"
    for first in links:
        circle = _find_circle(links, [first], _copy(*first))
        # Version 0.3.0 accepts a circle through a `from` with addresses, and a switch-over may have stopped one of its mirrors.
        is_named = all(mirror.source_cluster for _cluster, mirror in circle)
        report = findings.problem if is_named else partial(findings.warning, "mirror_circle")
        for (source, _before), (cluster, mirror) in zip([*circle[-1:], *circle], circle):
            why = f"its copies are mirrored back to {source}, where it would copy them again without end"
            report((cluster, f"{MIRRORS}[{mirror.name}]"), None, why, fix)


def _can_return(link: Link, links: list[Link]) -> bool:
    """Return whether a mirror, and one that writes to its source, let its copies pass. This spares a mesh the search of all paths."""
    copies = [f"{link[1].prefix}.*" if link[1].prefix else "*"]
    passing = [other for other in links if _copy(other[0], replace(other[1], topics=["*"]), copies)]
    return link in passing and any(_feeds(other, link) for other in passing)


def _find_circle(links: list[Link], path: list[Link], topics: list[str]) -> list[Link]:
    """Return the mirrors of an endless circle that topics enter after a path. A circle may pass a mirror twice."""
    for link in links:
        if _feeds(path[-1], link) and (copies := _copy(*link, topics)):
            circles = [path[start:] for start, earlier in enumerate(path) if earlier is link]
            if endless := next(filter(_is_endless, circles), None):
                return endless
            if len(circles) < 2 and (endless := _find_circle(links, [*path, link], copies)):
                return endless
    return []


def _is_endless(circle: list[Link]) -> bool:
    """Return whether any topic lasts three rounds. Only the second shows each mirror all the prefixes of the circle."""
    topics = ["*"]
    for link in circle * 3:
        topics = _copy(*link, topics)
    return bool(topics)


def _feeds(link: Link, following: Link) -> bool:
    """Return whether a mirror writes to the source of another cluster's mirror."""
    (cluster, mirror), (other_cluster, other) = link, following
    is_source = other.source_cluster == cluster or bool(set(other.source.servers) & set(mirror.target.servers))
    return is_source and cluster != other_cluster


def _copy(cluster: str, mirror: Mirror, topics: Collection[str] = ("*",)) -> list[str]:
    return list(map_copies(cluster, mirror, topics).values())
