# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A connection to one Kafka node, broker or controller, through kafka-python's wire classes.

kafka-python's public admin client cannot talk to controllers (it needs the Metadata API, which they do not serve), so
this opens its connection manager without the bootstrap step and sends requests to the given address only.
"""

from __future__ import annotations

import sys
import time
import uuid
from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field, replace
from types import TracebackType
from typing import Any, Optional, TypeVar

from .._base.endpoint import PLAINTEXT, Endpoint
from .._base.heartbeat import PINGS, watch_server
from .._base.majority import count_majority
from .._base.waiting import Wait
from .found_login import Login, read_logins
from .tls import explain_failure, make_context

LIBRARY = "/opt/kafka_python/kafka_python-3.0.12"
BOOTSTRAP_NODE = "bootstrap-0"
# DescribeClusterRequest.EndpointType (KIP-919)
BROKERS, CONTROLLERS = 1, 2
# ConfigResource.Type (KIP-412)
BROKER_LOGGER = 8
# LEADER_NOT_AVAILABLE, NOT_LEADER_OR_FOLLOWER, NOT_CONTROLLER: an election is in progress, or the node does not know the result yet.
ELECTING = (5, 6, 41)
METADATA_TOPIC = "__cluster_metadata"
# Host and port of a node, by the listener's name.
Listeners = Mapping[str, tuple[str, int]]
# kafka-python closes the connection if a response is longer, by default at 1 MB: the metadata of 20,000 partitions.
LONGEST_ANSWER = 100_000_000
# controller.quorum.fetch.timeout.ms: a voter that cannot fetch for this long starts an election.
FETCH_TIMEOUT_MS = 2000
# How often to ask whether a node has applied a change, and how long to wait without progress. Under load, a broker has
# taken half a minute to apply one batch of metadata.
POLL_SECONDS, STALL_SECONDS = 0.2, 60.0
# Number of nodes to query in parallel.
AT_ONCE = 32
# ListPartitionReassignments, DescribeQuorum: a broker passes these on, and without a quorum it holds them however well it is.
FORWARDED = (46, 55)

Node = TypeVar("Node", bound="AdminNode")
Place = TypeVar("Place")
Answer = TypeVar("Answer")
Key = TypeVar("Key", int, str)


class LibraryError(ModuleNotFoundError):
    """kafka-python is missing from the path where the role kafka installs it."""


class AdminError(Exception):
    """A node did not answer, or answered with an error; the text has the node and its message."""


class BehindError(AdminError):
    """A broker has not yet applied all metadata that the active controller had committed at the time of the request.

    `records` is how many are missing up to the offset `committed`; both are None if the committed offset is unknown.
    """

    def __init__(self, text: str, records: Optional[int] = None, committed: Optional[int] = None) -> None:
        """Keep the numbers along with the message."""
        super().__init__(text)
        self.records, self.committed = records, committed


@dataclass(frozen=True)
class Registration:
    """A node as registered in the cluster."""

    node_id: int
    endpoint: Endpoint
    rack: Optional[str]


@dataclass(frozen=True)
class ClusterView:
    """One answer of DescribeCluster: active brokers, or controllers; `controller_id` is reliable only from controllers."""

    cluster_id: str
    controller_id: int
    nodes: dict[int, Registration]


@dataclass(frozen=True)
class Replica:
    """A replica of the metadata log; offsets and times (ms) are -1 if the leader does not know them.

    In a static quorum, the id of a voter's directory is zero.
    """

    node_id: int
    directory_id: str
    log_end_offset: int
    last_fetch_ms: int
    last_caught_up_ms: int


@dataclass(frozen=True)
class QuorumView:
    """One answer of DescribeQuorum. All voters are listed, dead or alive."""

    leader_id: int
    leader_epoch: int
    high_watermark: int
    voters: dict[int, Replica]
    observers: dict[int, Replica]
    listeners: Mapping[int, Listeners] = field(default_factory=dict)  # of each voter, as recorded in the metadata log

    def lag(self, node_id: int) -> int:
        """Return how many records a voter is behind the leader; all of them if its log end is unknown."""
        leader = self.voters[self.leader_id].log_end_offset
        return leader - max(self.voters[node_id].log_end_offset, 0)

    def is_observing(self, node_id: int) -> bool:
        """Return whether a node's process is an observer. With a new disk it is one, while its id is still listed as a voter too."""
        observer, voter = self.observers.get(node_id), self.voters.get(node_id)
        return observer is not None and (voter is None or observer.last_fetch_ms > voter.last_fetch_ms)

    def is_followed(self) -> bool:
        """Return whether a majority of the voters has recently fetched from the leader; if not, there may be a new leader."""
        leader = self.voters.get(self.leader_id)
        if leader is None:
            return False
        others = (voter.last_fetch_ms for voter in self.voters.values() if voter.node_id != self.leader_id)
        following = 1 + sum(
            fetched >= 0 and leader.last_caught_up_ms - fetched < FETCH_TIMEOUT_MS for fetched in others
        )
        return following >= count_majority(len(self.voters))


class AdminNode:
    """One node, one connection. Use as a context manager."""

    def __init__(
        self, endpoint: Endpoint, library: str = LIBRARY, timeout_ms: int = 10000, longest_ms: int = 0
    ) -> None:
        """Prepare the connection; the first request opens it.

        With `longest_ms`, an answer may take that long, and `timeout_ms` limits only the silence of the node.
        Raise LibraryError if kafka-python is missing, and AdminError if the node is secured and this host has no certificate for it.
        """
        if library not in sys.path:
            sys.path.insert(0, library)
        try:
            from kafka.net.manager import KafkaConnectionManager
            from kafka.net.selector import NetworkSelector
        except ModuleNotFoundError as problem:
            # Any other failed import is a bug in this collection.
            if problem.name != "kafka":
                raise
            raise LibraryError(
                f"kafka-python is not installed in {library}. Run kraftops.kafka.site first.", name="kafka"
            ) from problem

        self.endpoint = endpoint
        self.timeout_ms = timeout_ms
        self._library, self._longest_ms, self._is_silent = library, longest_ms, False
        self._login = _find_login(endpoint)
        security = _prepare_security(endpoint, self._login)
        self._selector = NetworkSelector()
        self._manager = KafkaConnectionManager(
            self._selector,
            bootstrap_servers=[str(endpoint)],
            security_protocol=endpoint.security.protocol,
            request_timeout_ms=timeout_ms,
            socket_connection_setup_timeout_ms=timeout_ms,
            receive_message_max_bytes=LONGEST_ANSWER,
            client_id="kraftops.kafka",
            **security,
        )

    def __enter__(self: Node) -> Node:
        """Return the node itself."""
        return self

    def __exit__(
        self, kind: Optional[type[BaseException]], problem: Optional[BaseException], trace: Optional[TracebackType]
    ) -> None:
        """Close the connection."""
        self.close()

    def close(self) -> None:
        """Close the connection."""
        self._manager.close()
        self._selector.close()

    def _ask(self, request: Any) -> Any:
        """Send one request and return its response; raise AdminError if there is none.

        Only errors from the connection or the response become an AdminError; bugs in this collection keep their own type.
        """
        from kafka.errors import IllegalArgumentError, IllegalStateError, KafkaConfigurationError, KafkaError

        try:
            if self.endpoint.security != PLAINTEXT:
                self._limit_handshake()
            if self._longest_ms > self.timeout_ms and request.API_KEY not in FORWARDED:
                return self._send_patiently(request)
            return self._manager.run(self._manager.send, request, BOOTSTRAP_NODE)
        except (IllegalArgumentError, IllegalStateError, KafkaConfigurationError):
            raise
        except (KafkaError, OSError) as problem:
            identity = self._login.identity if self._login else ""
            reason = explain_failure(str(problem), identity) if self.endpoint.security.has_tls else ""
            reason = reason or f"{type(problem).__name__} {problem}".rstrip()
            raise AdminError(f"{self.endpoint} did not answer: {reason}") from problem

    def _send_patiently(self, request: Any) -> Any:
        """Wait for the response as long as the node sends data or answers pings. After a timeout, fail later requests at once."""
        from kafka.errors import KafkaTimeoutError, RequestTimedOutError

        silence = self.timeout_ms / 1000
        if self._is_silent:
            raise KafkaTimeoutError("an earlier request has timed out")
        connection = self._manager.get_connection(BOOTSTRAP_NODE)

        async def give_up(wait: Wait) -> None:
            while wait.idle < silence or (
                connection.transport and time.monotonic() - connection.transport.last_read < silence
            ):
                await self._selector.sleep(silence / PINGS)
            connection.close(KafkaTimeoutError(f"no sign of life for {silence:g} s"))

        with watch_server(self._ping, silence) as wait:
            watch = self._selector.call_soon(give_up(wait))
            try:
                return self._manager.run(connection.send_request, request, self._longest_ms)
            except (KafkaTimeoutError, RequestTimedOutError):
                self._is_silent = True
                raise
            finally:
                self._selector.cancel(watch)

    def _ping(self) -> bool:
        """Return whether the node answers on a new connection: Kafka serves the requests of one connection in turn."""
        try:
            with AdminNode(self.endpoint, self._library, self.timeout_ms) as other:
                other.applied()
        except AdminError:
            return False
        return True

    def _limit_handshake(self) -> None:
        """Give up a TLS handshake after the time for a request: kafka-python waits forever if a frozen host has accepted the connection."""
        from kafka.errors import KafkaTimeoutError

        connection = self._manager.get_connection(BOOTSTRAP_NODE)

        def give_up() -> None:
            if connection.initializing:
                connection.close(KafkaTimeoutError("the TLS handshake did not end"))

        if connection.initializing:
            self._selector.call_at(time.monotonic() + self.timeout_ms / 1000, give_up)

    def _check(self, code: int, message: Optional[str]) -> None:
        """Raise AdminError for a response's error code; BehindError during a controller election, which is temporary."""
        if code:
            from kafka.errors import for_code

            kind = BehindError if code in ELECTING else AdminError
            raise kind(f"{self.endpoint} answered: {message or for_code(code).__name__} (error {code})")

    def cluster(self, endpoint: int = BROKERS) -> ClusterView:
        """Return the nodes in the cluster. Kafka omits fenced brokers."""
        from kafka.protocol.admin import DescribeClusterRequest

        answer = self._ask(DescribeClusterRequest(endpoint_type=endpoint))
        self._check(answer.error_code, answer.error_message)
        nodes = {item.broker_id: self._registration(item.broker_id, item) for item in answer.brokers}
        return ClusterView(answer.cluster_id, answer.controller_id, nodes)

    def _registration(self, node_id: int, item: Any) -> Registration:
        """Convert a node of a response: Kafka returns the other nodes' addresses of the same listener, with the same security."""
        return Registration(node_id, replace(self.endpoint, host=item.host, port=item.port), item.rack)

    def quorum(self) -> QuorumView:
        """Return the metadata quorum; among controllers only the leader answers, while any broker forwards the request."""
        partition, nodes = self.describe_quorum()
        return QuorumView(
            partition.leader_id,
            partition.leader_epoch,
            partition.high_watermark,
            {item.replica_id: read_replica(item) for item in partition.current_voters},
            {item.replica_id: read_replica(item) for item in partition.observers},
            read_listeners(nodes),
        )

    def describe_quorum(self) -> tuple[Any, Any]:
        """Return Kafka's own description of the quorum and of its voters (KIP-853)."""
        from kafka.protocol.admin import DescribeQuorumRequest

        answer = self._ask(DescribeQuorumRequest(topics=[(METADATA_TOPIC, [(0,)])], min_version=2))
        self._check(answer.error_code, answer.error_message)
        partition = answer.topics[0].partitions[0]
        self._check(partition.error_code, partition.error_message)
        return partition, answer.nodes

    def _versions(self, highest: int) -> Any:
        """Return what the node supports, in at most this version of the response."""
        from kafka.protocol.metadata import ApiVersionsRequest

        answer = self._ask(
            ApiVersionsRequest(client_software_name="kraftops.kafka", client_software_version="1", max_version=highest)
        )
        self._check(answer.error_code, None)
        return answer

    def applied(self) -> int:
        """Return the offset of the last metadata record that the connected broker has applied.

        The broker reports it as the epoch of the finalized features: the end of the image that also answers Metadata,
        DescribeCluster and DescribeConfigs (KRaftMetadataCache.features, the same from 3.9 to 4.4). DescribeQuorum returns how
        far a broker has fetched, which under load is seconds ahead.
        """
        return int(self._versions(3).finalized_features_epoch)

    def check_current(self, quorum: QuorumView, committed: Optional[int] = None) -> None:
        """Raise BehindError unless this broker has applied everything that was committed in this view of the quorum.

        This proves that its later answers are current; equal answers from two brokers would not, since both are often equally behind.
        `committed` is the last relevant offset if the query began before this view: there is no need to wait for later commits.
        """
        if quorum.high_watermark < 0 or not quorum.is_followed():
            voters = ",".join(str(voter) for voter in sorted(quorum.voters))
            raise BehindError(
                f"{self.endpoint} cannot confirm the committed metadata: no majority of the voters {voters} follows controller "
                f"{quorum.leader_id}"
            )
        # The high watermark is the offset after the last committed record.
        wanted = quorum.high_watermark - 1 if committed is None else committed
        records = wanted - self.applied()
        if records > 0:
            raise BehindError(
                f"{self.endpoint} has not yet applied {records} records that active controller {quorum.leader_id} has committed",
                records,
                wanted,
            )

    def wait_current(self) -> None:
        """Wait until this broker has applied everything committed so far; raise BehindError if it makes no progress."""
        committed, wait = None, Wait(stall=STALL_SECONDS, pause=POLL_SECONDS)
        for _attempt in wait:
            try:
                return self.check_current(self.quorum(), committed)
            except BehindError as problem:
                late, committed = problem, problem.committed if committed is None else committed
                wait.note_remaining(problem.records)
        raise late

    def log_levels(self, node_id: int) -> dict[str, str]:
        """Return the effective level of every logger of the connected node (KIP-412)."""
        from kafka.protocol.admin import DescribeConfigsRequest

        answer = self._ask(DescribeConfigsRequest(resources=[(BROKER_LOGGER, str(node_id), None)]))
        result = answer.results[0]
        self._check(result.error_code, result.error_message)
        return {item.name: item.value for item in result.configs}


def _find_login(endpoint: Endpoint) -> Optional[Login]:
    """Return the node's own login for an endpoint of a found cluster; raise AdminError if this host has none."""
    role = endpoint.security.login
    if role and role not in read_logins():
        raise AdminError(
            f"{endpoint} needs a login for {role}s, which this host does not have. Run kraftops.kafka.site, or use a broker"
        )
    return read_logins()[role] if role else None


def _prepare_security(endpoint: Endpoint, login: Optional[Login]) -> dict[str, Any]:
    """Return the options of kafka-python for TLS and SASL; raise AdminError if this host's certificate cannot be used."""
    try:
        context = (login.make_context() if login else make_context()) if endpoint.security.has_tls else None
    except OSError as problem:  # ssl.SSLError is one too
        raise AdminError(
            f"{endpoint} needs a certificate, and this host's cannot be used: {problem}. Run kraftops.kafka.site"
        ) from problem
    if not (login and login.mechanism):
        return {"ssl_context": context}
    return {
        "ssl_context": context,
        "sasl_mechanism": login.mechanism,
        "sasl_plain_username": login.user,
        "sasl_plain_password": login.password,
    }


def read_listeners(nodes: Iterable[Any]) -> dict[int, Listeners]:
    """Convert the voters' addresses of DescribeQuorum."""
    return {node.node_id: {item.name: (item.host, item.port) for item in node.listeners} for node in nodes}


def read_replica(item: Any) -> Replica:
    """Convert one replica of DescribeQuorum."""
    return Replica(
        item.replica_id,
        # kafka-python has None for zero.
        str(item.replica_directory_id or uuid.UUID(int=0)),
        item.log_end_offset,
        item.last_fetch_timestamp,
        item.last_caught_up_timestamp,
    )


def first_current(kind: type[Node], bootstrap: Iterable[Endpoint]) -> Node:
    """Return a connection to the first broker that has applied everything committed at the time of the call.

    If all brokers that answer are behind, poll them as long as one makes progress. Raise AdminError with the error of each
    broker if none is current.
    """
    waiting, dead = list(bootstrap), dict[Endpoint, AdminError]()
    committed, wait = None, Wait(stall=STALL_SECONDS, pause=POLL_SECONDS)
    for _attempt in wait:
        late: dict[Endpoint, BehindError] = {}
        for endpoint in waiting:
            node = kind(endpoint)
            try:
                node.check_current(node.quorum(), committed)
                return node
            except BehindError as problem:
                late[endpoint] = problem
                committed = problem.committed if committed is None else committed
            except AdminError as problem:
                dead[endpoint] = problem
            node.close()
        waiting = list(late)
        if not waiting:
            break
        wait.note_remaining(min((view.records for view in late.values() if view.records is not None), default=None))
    what = "no broker has applied all committed metadata" if late else "no broker answered"
    raise AdminError(f"{what}: " + "; ".join(map(str, [*dead.values(), *late.values()])))


def ask_all(
    places: Mapping[Key, Place], ask: Callable[[Key, Place], Answer]
) -> tuple[dict[Key, Answer], dict[Key, str]]:
    """Query several nodes in parallel, so that one without an answer delays no other; `ask` receives a key and its value of `places`.

    Return the answers by key, and the errors of the others. Any exception other than AdminError is raised.
    """
    found: dict[Key, Answer] = {}
    silent: dict[Key, str] = {}
    with ThreadPoolExecutor(max(min(len(places), AT_ONCE), 1)) as pool:
        asked = {node_id: pool.submit(ask, node_id, places[node_id]) for node_id in sorted(places)}
        for node_id, answer in asked.items():
            try:
                found[node_id] = answer.result()
            except AdminError as problem:
                silent[node_id] = str(problem)
    return found, silent
