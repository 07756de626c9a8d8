# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One round of the canary: write through each broker, read the message back, and commit.

Every round connects anew. A connection that stays open would outlive a closed port, an expired certificate and a lost password.
"""

from __future__ import annotations

import os
import ssl
import time
from collections.abc import Callable, Iterable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from dataclasses import dataclass, field, replace
from typing import NamedTuple, Optional, TypeVar, Union

from .._admin.client import ClientConnection, RefusalError, TopicView
from .._admin.node import AT_ONCE
from .._admin.topics import Partition
from .._base.canary import GROUP, TOPIC, USER
from .._base.endpoint import Endpoint
from . import result
from .result import COORDINATOR_NAME, FAILED, NO_COORDINATOR, NOT_PROBED, OK, Probe, Round
from .settings import Broker, Settings

# Seconds for each stage, and for the brokers to learn of a new leader.
TIMEOUT, PAUSE = 5.0, 1.0
# LEADER_NOT_AVAILABLE, NOT_LEADER_OR_FOLLOWER, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR.
MOVING = (5, 6, 14, 15, 16)

Item = TypeVar("Item")
Answer = TypeVar("Answer")


class StageError(Exception):
    """A stage failed; `moving` is whether the broker said that a leader or a coordinator is changing."""

    def __init__(self, stage: str, text: str, moving: bool = False) -> None:
        """Keep the stage along with the message."""
        super().__init__(text)
        self.stage, self.moving = stage, moving


class Route(NamedTuple):
    """Where a broker sends clients; `coordinator` is an id, or why there is none."""

    view: TopicView
    coordinator: Union[int, StageError]

    def find_leaders(self) -> tuple[dict[int, int], Optional[int]]:
        """Return the leader of each partition, and the coordinator."""
        coordinator = self.coordinator if isinstance(self.coordinator, int) else None
        return {partition.number: partition.leader for partition in self.view.partitions}, coordinator


class Written(NamedTuple):
    """A message that was read back."""

    partition: int
    offset: int
    seconds: float


@dataclass
class Attempt:
    """One pass through all brokers, by id."""

    route: Optional[Route] = None
    written: dict[int, Written] = field(default_factory=dict)
    errors: dict[int, StageError] = field(default_factory=dict)


def choose_partitions(partitions: Iterable[Partition]) -> dict[int, Partition]:
    """Return a partition for each broker that leads any. One without a leader counts for the broker that should lead it."""
    ordered = sorted(partitions, key=lambda partition: (partition.leader >= 0, -partition.number))
    return {partition.leader if partition.leader >= 0 else partition.replicas[0]: partition for partition in ordered}


@contextmanager
def _in_stage(stage: str) -> Iterator[None]:
    """Turn what goes wrong with a broker into a StageError; bugs keep their own type."""
    try:
        yield
    except RefusalError as refusal:
        raise StageError(stage, str(refusal), refusal.code in MOVING) from refusal
    except ssl.SSLError as problem:
        # In TLS 1.3, a client learns only at its first request that its certificate is refused.
        raise StageError(result.TLS, getattr(problem, "verify_message", "") or str(problem)) from problem
    except OSError as problem:
        raise StageError(stage, problem.strerror or str(problem)) from problem


def _try_all(
    items: Mapping[int, Item], act: Callable[[Item], Answer]
) -> tuple[dict[int, Answer], dict[int, StageError]]:
    """Act on several brokers in parallel, so that one without an answer delays no other; return answers and errors by id."""
    answers, errors = {}, {}
    with ThreadPoolExecutor(max(min(len(items), AT_ONCE), 1)) as pool:
        for node_id, future in [(node_id, pool.submit(act, item)) for node_id, item in items.items()]:
            try:
                answers[node_id] = future.result()
            except StageError as error:
                errors[node_id] = error
    return answers, errors


class Canary:
    """A client of one cluster. kafka-python must be on the path."""

    def __init__(self, settings: Settings, password: str) -> None:
        """Prepare the rounds; raise OSError if a file for TLS cannot be used."""
        self._settings, self._password = settings, password
        self._context = _make_context(settings) if settings.trust else None
        self._informants = settings.brokers

    def run_round(self, visit: Optional[int] = None) -> Round:
        """Probe each leader. The broker `visit` must also let clients in if it leads nothing.

        Like any client, try once more if leaders have moved meanwhile.
        """
        attempt = self._attempt(visit)
        if attempt.errors and attempt.route:
            time.sleep(PAUSE)
            route, _errors = self._find_route()
            moved = route is not None and route.find_leaders() != attempt.route.find_leaders()
            if moved or any(error.moving for error in attempt.errors.values()):
                attempt = self._attempt(visit)
        addresses = {broker.node_id: broker.address for broker in self._settings.brokers}
        if attempt.route:
            addresses.update({node_id: str(endpoint) for node_id, endpoint in attempt.route.view.brokers.items()})
        ids = sorted({*addresses, *attempt.errors})
        probes = [self._describe(attempt, node_id, addresses.get(node_id, "")) for node_id in ids]
        return Round(self._settings.cluster, time.time(), probes)

    def _describe(self, attempt: Attempt, node_id: int, address: str) -> Probe:
        name = COORDINATOR_NAME if node_id == NO_COORDINATOR else self._settings.name_broker(node_id)
        probe = Probe(node_id, name, NOT_PROBED, address)
        if node_id in attempt.errors:
            return replace(probe, state=FAILED, stage=attempt.errors[node_id].stage, error=str(attempt.errors[node_id]))
        if node_id in attempt.written:
            return replace(probe, state=OK, seconds=attempt.written[node_id].seconds)
        return probe

    def _attempt(self, visit: Optional[int]) -> Attempt:
        route, errors = self._find_route()
        if route is None:
            return Attempt(errors=errors)
        partitions = choose_partitions(route.view.partitions)
        written, errors = _try_all(partitions, lambda partition: self._write(route.view, partition))
        if visit is not None and visit not in partitions:
            errors.update(_try_all({visit: visit}, lambda node_id: self._visit(route.view, node_id))[1])
        offsets = {item.partition: item.offset + 1 for item in written.values()}
        if isinstance(route.coordinator, StageError):
            errors[NO_COORDINATOR] = route.coordinator
        elif offsets and route.coordinator not in errors:
            coordinator = {route.coordinator: route.coordinator}
            errors.update(_try_all(coordinator, lambda node_id: self._commit(route.view, node_id, offsets))[1])
        return Attempt(route, written, errors)

    def _find_route(self) -> tuple[Optional[Route], dict[int, StageError]]:
        """Ask one broker, or else all the others; also return why they did not answer."""
        first, *others = self._informants
        routes, errors = _try_all({first.node_id: first}, self._ask_route)
        if not routes:
            routes, more = _try_all({broker.node_id: broker for broker in others}, self._ask_route)
            errors.update(more)
        # They take turns, because a broker that is cut off from the controllers still answers, with old leaders.
        self._informants = [*others, first]
        return next(iter(routes.values()), None), errors

    def _ask_route(self, broker: Broker) -> Route:
        with self._connect(Endpoint.parse(broker.address)) as connection:
            with _in_stage(result.METADATA):
                view = connection.describe_topic(TOPIC)
            try:
                with _in_stage(result.COMMIT):
                    return Route(view, connection.find_coordinator(GROUP))
            except StageError as error:
                return Route(view, error)

    def _write(self, view: TopicView, partition: Partition) -> Written:
        if partition.leader < 0:
            raise StageError(result.METADATA, f"{partition.name} has no leader", moving=True)
        value = os.urandom(16).hex().encode()
        with self._connect(_find_address(view, partition.leader)) as connection:
            started = time.monotonic()
            with _in_stage(result.PRODUCE):
                offset = connection.produce(TOPIC, partition.number, value)
            with _in_stage(result.FETCH):
                read = connection.fetch(TOPIC, partition.number, offset)
            if read.get(offset) != value:
                raise StageError(
                    result.FETCH, f"{partition.name} did not return the acknowledged message at offset {offset}"
                )
            return Written(partition.number, offset, time.monotonic() - started)

    def _visit(self, view: TopicView, node_id: int) -> None:
        with self._connect(_find_address(view, node_id)) as connection, _in_stage(result.METADATA):
            connection.describe_topic(TOPIC)

    def _commit(self, view: TopicView, node_id: int, offsets: Mapping[int, int]) -> None:
        with self._connect(_find_address(view, node_id)) as connection, _in_stage(result.COMMIT):
            connection.commit(GROUP, TOPIC, offsets)

    @contextmanager
    def _connect(self, endpoint: Endpoint) -> Iterator[ClientConnection]:
        with _in_stage(result.CONNECT):
            connection = ClientConnection(endpoint, TIMEOUT, USER)
        with closing(connection):
            if self._context:
                with _in_stage(result.TLS):
                    connection.start_tls(self._context)
            if self._settings.user:
                with _in_stage(result.LOGIN):
                    connection.log_in(self._settings.user, self._password, self._settings.mechanism)
            yield connection


def _find_address(view: TopicView, node_id: int) -> Endpoint:
    if node_id not in view.brokers:
        raise StageError(result.METADATA, "the cluster gives clients no address for it", moving=True)
    return view.brokers[node_id]


def _make_context(settings: Settings) -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.minimum_version = ssl.TLSVersion.TLSv1_2
    context.load_verify_locations(settings.trust)
    if settings.certificate:
        context.load_cert_chain(settings.certificate)
    return context
