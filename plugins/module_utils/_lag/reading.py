# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the offsets of a whole cluster, from all brokers at once."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass, field
from typing import NamedTuple, Optional

from .._admin.client_node import ClientNode
from .._admin.groups import EARLIEST, SHARE, Share
from .._admin.moves import Name
from .._admin.node import AdminError, ask_all
from .._admin.resources import split_batches
from .._admin.topics import BATCH, LATEST, Metadata, Partition
from .._base import canary
from .._base.endpoint import Endpoint
from .._monitoring.lag_filters import Filters

EMPTY = "Empty"


class Group(NamedTuple):
    """A group of any kind. A share group has `shares` instead of `commits`."""

    members: Optional[int]
    commits: Mapping[Name, int]
    shares: Mapping[Name, Share]


@dataclass
class Reading:
    """What the brokers have answered. The groups and offsets of a broker that has not answered are missing."""

    timestamp: float
    brokers: Mapping[int, Endpoint]
    partitions: Sequence[Partition]
    groups: dict[str, Group] = field(default_factory=dict)
    heads: dict[Name, int] = field(default_factory=dict)
    oldest: dict[Name, int] = field(default_factory=dict)
    failures: dict[int, str] = field(default_factory=dict)
    share_failures: dict[int, str] = field(default_factory=dict)
    """The errors of brokers that have answered everything but the request about share groups."""


class _Coordinated(NamedTuple):
    """The groups of one coordinator. Of its share groups, only the numbers of members are known yet."""

    groups: dict[str, Group]
    share_members: dict[str, Optional[int]]


class _Connections:
    """The connections of one reading. Each address is tried only once."""

    def __init__(self, connect: Callable[[Endpoint], ClientNode]) -> None:
        self._connect = connect
        self._nodes: dict[Endpoint, ClientNode] = {}
        self.failures: dict[Endpoint, str] = {}

    def open_all(self, endpoints: Mapping[int, Endpoint]) -> tuple[dict[int, ClientNode], dict[int, str]]:
        """Return the brokers that answer, and the errors of the others."""
        nodes, failures = ask_all(endpoints, self._open)
        self._nodes.update({endpoints[key]: node for key, node in nodes.items()})
        self.failures.update({endpoints[key]: failure for key, failure in failures.items()})
        return nodes, failures

    def _open(self, _key: int, endpoint: Endpoint) -> ClientNode:
        if endpoint in self.failures:
            raise AdminError(self.failures[endpoint])
        return self._nodes.get(endpoint) or self._connect(endpoint)

    def close(self) -> None:
        """Close all connections."""
        for node in self._nodes.values():
            node.close()


class Reader:
    """Reads one cluster again and again. Each reading connects anew, so that it notices a login that has ended."""

    def __init__(
        self, bootstrap: Sequence[Endpoint], filters: Filters, connect: Callable[[Endpoint], ClientNode]
    ) -> None:
        """Keep the settings; nothing is connected yet."""
        self._bootstrap, self._filters, self._connect = bootstrap, filters, connect
        self._active: Sequence[Endpoint] = ()

    def read(self) -> Reading:
        """Return a new reading; raise AdminError if no broker answers."""
        with closing(_Connections(self._connect)) as connections:
            metadata = self._read_metadata(connections)
            self._active = list(metadata.endpoints.values())
            # Silent brokers are waited for here. Between commits and heads, that wait would count as lag of every group.
            nodes, failures = connections.open_all(metadata.endpoints)
            topics = {item.topic for item in metadata.partitions} - {canary.TOPIC}
            topics = set(filter(self._filters.covers_topic, topics))
            partitions = [item for item in metadata.partitions if item.topic in topics]
            reading = Reading(time.time(), metadata.endpoints, partitions, failures=failures)
            self._add_answers(reading, nodes)
        if len(reading.failures) == len(reading.brokers) and not reading.heads:
            raise AdminError("; ".join(reading.failures.values()) or "the cluster has no active broker")
        return reading

    def _read_metadata(self, connections: _Connections) -> Metadata:
        """Ask the brokers that were active last time, or else the bootstrap servers."""
        for endpoints in (self._active, self._bootstrap):
            nodes, _failures = connections.open_all(dict(enumerate(endpoints)))
            # A broker that is cut off from the controllers would name former leaders for ever.
            for node in sorted(nodes.values(), key=lambda node: -node.metadata_offset):
                try:
                    return node.known_metadata()
                except AdminError as problem:
                    connections.failures[node.endpoint] = str(problem)
        raise AdminError("; ".join(sorted(connections.failures.values())))

    def _add_answers(self, reading: Reading, nodes: Mapping[int, ClientNode]) -> None:
        """Read the oldest offsets, then the commits, then the heads: in any other order, a healthy group could seem outside the log."""
        oldest, without_oldest = ask_all(nodes, lambda node_id, node: _read_ends(node_id, node, reading, EARLIEST))
        groups, without_groups = ask_all(nodes, lambda _node_id, node: self._read_groups(node))
        heads, without_heads = ask_all(nodes, lambda node_id, node: _read_ends(node_id, node, reading, LATEST))
        for node_id in nodes:
            reading.oldest.update(oldest.get(node_id, {}))
            reading.groups.update(groups[node_id].groups if node_id in groups else {})
            reading.heads.update(heads.get(node_id, {}))
        # A broker's first error names the cause.
        reading.failures.update({**without_heads, **without_groups, **without_oldest})
        # Last, because the coordinator must ask other brokers, and a late answer closes the connection.
        asked = {node_id: found.share_members for node_id, found in groups.items() if node_id in heads}
        shares, reading.share_failures = ask_all(asked, lambda node_id, names: nodes[node_id].read_shares(names))
        for node_id, answer in shares.items():
            reading.groups.update({name: Group(asked[node_id][name], {}, found) for name, found in answer.items()})

    def _read_groups(self, node: ClientNode) -> _Coordinated:
        listed = {name: group for name, group in node.list_groups().items() if self._filters.covers(name)}
        listed.pop(canary.GROUP, None)
        members = node.find_members({name: group for name, group in listed.items() if group.state != EMPTY})
        counts = {name: len(found) for name, found in members.items()}
        counts.update({name: 0 for name, group in listed.items() if group.state == EMPTY})
        commits = node.read_commits(name for name, group in listed.items() if group.protocol != SHARE)
        return _Coordinated(
            {name: Group(counts.get(name), offsets, {}) for name, offsets in commits.items()},
            {name: counts.get(name) for name, group in listed.items() if group.protocol == SHARE},
        )


def _read_ends(node_id: int, node: ClientNode, reading: Reading, end: int) -> dict[Name, int]:
    """Return one end of the partitions that a broker leads."""
    led = [(item.topic, item.number) for item in reading.partitions if item.leader == node_id]
    offsets: dict[Name, int] = {}
    for batch in split_batches(led, BATCH):
        offsets.update(node.find_offsets(dict.fromkeys(batch, end)))
    return {name: offset for name, offset in offsets.items() if offset >= 0}
