# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Take snapshots of a cluster through a node that is not a target, over one persistent connection.

A snapshot is valid only if its broker had provably applied everything that the active controller had committed when the
check began. One broker is enough; where several can be asked, one that is behind is skipped.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from types import TracebackType
from typing import Optional

from .._admin.node import CONTROLLERS, LIBRARY, AdminError, AdminNode, BehindError, QuorumView
from .._admin.snapshot import FRESH_MS, Snapshot, is_caught_up, read_replication
from .._admin.topics import BrokerNode, measure_lag
from .._base.endpoint import Endpoint
from .._base.waiting import Wait
from . import gates as _gates
from . import gates_after as _gates_after
from .gates import Behind, Question, Verdict
from .gates_after import measure_delay

BEFORE, AFTER = "before", "after"


class NoViewError(Exception):
    """No node gave a reliable answer.

    `records` is how many committed records the most current broker still lacks, None when unknown.
    """

    def __init__(self, text: str, records: Optional[int] = None) -> None:
        """Store the number with the message."""
        super().__init__(text)
        self.records = records


@dataclass(frozen=True)
class Peers:
    """The nodes that can be asked, by id, and the connection settings."""

    brokers: Mapping[int, Endpoint]
    controllers: Mapping[int, Endpoint]
    timeout_ms: int = 10000
    library: str = LIBRARY


@dataclass(frozen=True)
class Sample:
    """A snapshot, and how far behind each target is in it."""

    snapshot: Snapshot
    behind: dict[int, Behind]


class Probe:
    """Samples one cluster for one question. Use as a context manager."""

    def __init__(
        self, peers: Peers, question: Question, connect: Optional[Callable[[Endpoint], BrokerNode]] = None
    ) -> None:
        """Store the nodes to ask; no connection is made yet."""
        self.peers, self.question = peers, question
        self._connect = connect or (lambda endpoint: BrokerNode(endpoint, peers.library, peers.timeout_ms))
        self.broker: Optional[BrokerNode] = None
        self.asked = -1

    def __enter__(self) -> Probe:
        """Return the probe itself."""
        return self

    def __exit__(
        self, kind: Optional[type[BaseException]], problem: Optional[BaseException], trace: Optional[TracebackType]
    ) -> None:
        """Close the connection."""
        self.close()

    def close(self) -> None:
        """Close the connection; the next sample chooses a broker again."""
        if self.broker:
            self.broker.__exit__(None, None, None)
        self.broker = None

    def order(self, endpoints: Mapping[int, Endpoint]) -> list[int]:
        """Return the nodes to ask, in order: a target only if there is no other node, unavailable ones last."""
        others = sorted(
            endpoints.keys() - self.question.ids, key=lambda node_id: (node_id in self.question.unavailable, node_id)
        )
        return others or sorted(endpoints)

    def sample(self) -> Sample:
        """Take one sample."""
        snapshot = self.look()
        return Sample(snapshot, {target.node_id: self._behind(snapshot, target) for target in self.question.targets})

    def look(self) -> Snapshot:
        """Take a snapshot, without asking the targets how far behind they are."""
        targets = self.question.targets
        with_brokers = not targets or any(target.is_broker for target in targets)
        return self._through_brokers() if with_brokers else self._through_controllers()

    def judge(self, gate: str, now: Sample, earlier: Optional[Sample]) -> Verdict:
        """Return a gate's verdict on a sample and an earlier one."""
        question = replace(self.question, now=now.behind, earlier=earlier.behind if earlier else {})
        if gate == BEFORE:
            return _gates.judge_before(now.snapshot, question)
        return _gates_after.judge_after(now.snapshot, question, earlier.snapshot.quorum if earlier else None)

    def needs_another(self, gate: str, now: Sample) -> bool:
        """Return whether a gate needs to compare two samples."""
        if gate == AFTER:
            return any(target.is_controller for target in self.question.targets)
        return gate == BEFORE and any(replica.is_behind for replica in now.behind.values())

    def _through_brokers(self) -> Snapshot:
        """Ask the broker that answered before, or the first one with a valid answer.

        If all that answer are behind, retry them for as long as one request may take.
        """
        order = self.order(self.peers.brokers)
        waiting = [self.asked, *(other for other in order if other != self.asked)] if self.broker else order
        failures: dict[int, str] = {}
        committed: Optional[int] = None
        for _attempt in Wait(self.peers.timeout_ms / 1000):
            late: dict[int, BehindError] = {}
            for node_id in waiting:
                try:
                    return self._read(node_id, committed)
                except BehindError as problem:
                    late[node_id] = problem
                    committed = problem.committed if committed is None else committed
                    failures[node_id] = str(problem)
                except (AdminError, NoViewError) as problem:
                    failures[node_id] = str(problem)
                self.close()
            waiting = list(late)
            if not late:
                break
        records = [view.records for view in late.values() if view.records is not None]
        raise NoViewError("; ".join(failures.values()) or "no broker to ask", min(records, default=None))

    def _read(self, node_id: int, committed: Optional[int]) -> Snapshot:
        """Ask one broker, over the persistent connection if it has one."""
        if self.broker is None:
            self.broker = self._connect(self.peers.brokers[node_id])
            self.asked = node_id
        return read_snapshot(self.broker, node_id, committed)

    def _through_controllers(self) -> Snapshot:
        """Ask a controller for the leader, and the leader for the quorum."""
        failures = []
        for node_id in self.order(self.peers.controllers):
            try:
                return read_quorum(self.peers.controllers[node_id], self.peers)
            except (AdminError, NoViewError) as problem:
                failures.append(str(problem))
        raise NoViewError("; ".join(failures) or "no controller to ask")

    def _behind(self, snapshot: Snapshot, target: _gates.Target) -> Behind:
        """Return how far behind a target is. Only the target knows the end of its own logs, so it is asked for that."""
        missing = snapshot.missing(target.node_id)
        endpoint = self.peers.brokers.get(target.node_id)
        records = None
        if missing and endpoint and self.broker and target.node_id in snapshot.unfenced:
            with self._connect(endpoint) as own:
                records = measure_lag(own, self.broker, missing)
        return measure_delay(snapshot, target, self.question, records)


def read_snapshot(broker: BrokerNode, node_id: int, committed: Optional[int] = None) -> Snapshot:
    """Read everything from a broker, after checking that it follows the active controller and is up to date.

    `committed` is the last offset that it must have applied, if the check began before this call.
    """
    quorum = broker.quorum()
    check_fresh(quorum, node_id, broker.endpoint)
    broker.check_current(quorum, committed)
    metadata = broker.known_metadata()
    return Snapshot(
        **vars(read_replication(broker, metadata.partitions)),
        asked=str(broker.endpoint),
        cluster_id=metadata.cluster_id,
        brokers={**broker.registered(), **metadata.brokers},
        unfenced=frozenset(metadata.brokers),
        quorum=quorum,
        degraded=metadata.degraded,
    )


def check_fresh(quorum: QuorumView, node_id: int, endpoint: Endpoint) -> None:
    """Raise NoViewError for a broker that has lost the controllers and answers from old metadata."""
    replica = quorum.observers.get(node_id) or quorum.voters.get(node_id)
    if replica is None or not is_caught_up(quorum, replica, FRESH_MS):
        raise NoViewError(f"{endpoint} does not follow the active controller {quorum.leader_id}")


def read_quorum(endpoint: Endpoint, peers: Peers) -> Snapshot:
    """Ask any controller for the leader, and the leader for the quorum, which only it knows."""
    with AdminNode(endpoint, peers.library, peers.timeout_ms) as node:
        view = node.cluster(CONTROLLERS)
    leader = view.nodes.get(view.controller_id)
    if leader is None:
        raise NoViewError(f"{endpoint} knows no active controller")
    with AdminNode(leader.endpoint, peers.library, peers.timeout_ms) as node:
        return Snapshot(asked=str(endpoint), cluster_id=view.cluster_id, quorum=node.quorum())
