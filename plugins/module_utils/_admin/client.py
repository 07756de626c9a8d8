# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A connection to one broker as an application makes it, one step at a time, so that a failure belongs to one step.

kafka-python's producer and consumer would retry at another leader and hide the fault, and its login reports a wrong password as a lost
connection: the broker closes it right after its answer, which is then dropped. All versions of requests here exist from Kafka 3.9 on.
kafka-python must be on the path.
"""

from __future__ import annotations

import hashlib
import socket
import ssl
import time
from collections.abc import Mapping
from functools import lru_cache
from itertools import chain
from typing import Any, NamedTuple, Optional

from .._base.endpoint import Endpoint
from .._base.mechanisms import PLAIN, SCRAM_512, name_hash
from .topics import Partition, read_partitions

UNSUPPORTED_SASL_MECHANISM, SASL_AUTHENTICATION_FAILED = 33, 58
ALL_REPLICAS = -1
FETCH_BYTES = 65536


class RefusalError(Exception):
    """A broker answered with one of Kafka's error codes."""

    def __init__(self, code: int) -> None:
        """Keep the code; the text is its name in Kafka's protocol."""
        from kafka.errors import for_code

        super().__init__(f"{for_code(code).message} (error {code})")
        self.code = code


class TopicView(NamedTuple):
    """What a broker tells a client about one topic: the advertised addresses of the brokers that serve, and the partitions."""

    brokers: dict[int, Endpoint]
    partitions: tuple[Partition, ...]


def request_append(topic: str, partition: int, key: Optional[bytes], value: bytes, timeout: float) -> Any:
    """Return the request that writes one message with acks=all."""
    from kafka.protocol.producer import ProduceRequest
    from kafka.record.memory_records import MemoryRecordsBuilder

    batch = MemoryRecordsBuilder(magic=2, compression_type=0, batch_size=FETCH_BYTES)
    batch.append(int(time.time() * 1000), key, value)
    batch.close()
    written = ProduceRequest.TopicProduceData.PartitionProduceData(index=partition, records=bytes(batch.buffer()))
    topics = [ProduceRequest.TopicProduceData(name=topic, partition_data=[written])]
    # The broker times out first, so that a slow replica gives another error than a silent broker. Later versions need the topic's id.
    return ProduceRequest[9](acks=ALL_REPLICAS, timeout_ms=int(timeout * 800), topic_data=topics, max_version=9)


class ClientConnection:
    """One broker, one connection. Methods raise OSError if there is no answer, and RefusalError for one with an error."""

    def __init__(self, endpoint: Endpoint, timeout: float, client_id: str = "kraftops.kafka") -> None:
        """Connect; each later step may take `timeout` seconds again."""
        from kafka.protocol.parser import KafkaProtocol

        self.endpoint, self._timeout = endpoint, timeout
        self._protocol = KafkaProtocol(client_id=client_id)
        self._socket = socket.create_connection((endpoint.host, endpoint.port), timeout)
        self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)

    def close(self) -> None:
        """Close the connection."""
        self._socket.close()

    def start_tls(self, context: ssl.SSLContext) -> None:
        """Do the handshake, and check that the broker's certificate is for its address."""
        self._socket = context.wrap_socket(self._socket, server_hostname=self.endpoint.host)

    def log_in(self, user: str, password: str, mechanism: str = SCRAM_512, version: int = 1) -> None:
        """Log in with SCRAM or PLAIN, in the given version of SaslAuthenticate."""
        from kafka.net.sasl.scram import ScramClient
        from kafka.protocol.sasl import SaslAuthenticateRequest, SaslHandshakeRequest

        _check(self._ask(SaslHandshakeRequest[1](mechanism=mechanism)).error_code)
        if mechanism == PLAIN:
            _check(self._ask(SaslAuthenticateRequest[version](auth_bytes=f"\0{user}\0{password}".encode())).error_code)
            return
        client = ScramClient(user, password, mechanism)
        client.create_salted_password = lambda salt, rounds: setattr(
            client, "salted_password", _salt_password(password, salt, rounds, mechanism)
        )
        for message, receive in (
            (client.first_message, client.process_server_first_message),
            (client.final_message, client.process_server_final_message),
        ):
            answer = self._ask(SaslAuthenticateRequest[version](auth_bytes=message()))
            _check(answer.error_code)
            try:
                receive(answer.auth_bytes)
            except (KeyError, ValueError) as problem:
                raise ConnectionError("the broker did not prove that it knows the user's credentials") from problem

    def describe_topic(self, topic: str) -> TopicView:
        """Return the brokers, and the partitions of a topic."""
        from kafka.protocol.metadata import MetadataRequest

        wanted = [MetadataRequest.MetadataRequestTopic(name=topic)]
        answer = self._ask(MetadataRequest[9](topics=wanted, allow_auto_topic_creation=False))
        _check(answer.topics[0].error_code)
        return TopicView(
            {item.node_id: Endpoint(item.host, item.port) for item in answer.brokers}, read_partitions(answer)
        )

    def find_coordinator(self, group: str) -> int:
        """Return the id of the broker that keeps the offsets of a group."""
        from kafka.protocol.metadata import FindCoordinatorRequest

        answer = self._ask(FindCoordinatorRequest[3](key=group, key_type=0))
        _check(answer.error_code)
        return int(answer.node_id)

    def produce(self, topic: str, partition: int, value: bytes) -> int:
        """Write one message with acks=all; return its offset."""
        request = request_append(topic, partition, None, value, self._timeout)
        result = self._ask(request).responses[0].partition_responses[0]
        _check(result.error_code)
        return int(result.base_offset)

    def fetch(self, topic: str, partition: int, offset: int) -> dict[int, bytes]:
        """Return messages from an offset on, by offset."""
        from kafka.protocol.consumer import FetchRequest
        from kafka.record.memory_records import MemoryRecords

        wanted = FetchRequest.FetchTopic.FetchPartition(
            partition=partition, fetch_offset=offset, partition_max_bytes=FETCH_BYTES
        )
        topics = [FetchRequest.FetchTopic(topic=topic, partitions=[wanted])]
        answer = self._ask(FetchRequest[12](max_wait_ms=int(self._timeout * 500), min_bytes=1, topics=topics))
        _check(answer.error_code)
        result = answer.responses[0].partitions[0]
        _check(result.error_code)
        records = chain.from_iterable(MemoryRecords(result.records or b""))
        return {record.offset: record.value for record in records}

    def commit(self, group: str, topic: str, offsets: Mapping[int, int]) -> None:
        """Commit offsets by partition, for a group without members."""
        from kafka.protocol.consumer import OffsetCommitRequest

        kind = OffsetCommitRequest.OffsetCommitRequestTopic
        partitions = [
            kind.OffsetCommitRequestPartition(partition_index=number, committed_offset=offset)
            for number, offset in offsets.items()
        ]
        answer = self._ask(OffsetCommitRequest[8](group_id=group, topics=[kind(name=topic, partitions=partitions)]))
        for result in answer.topics[0].partitions:
            _check(result.error_code)

    def send(self, request: Any, version: int) -> Any:
        """Send any request in the given version, and return its response without looking for errors in it."""
        request.API_VERSION = version
        return self._ask(request)

    def _ask(self, request: Any) -> Any:
        """Send one request and return its response."""
        from kafka.errors import KafkaError

        self._protocol.send_request(request)
        self._socket.sendall(self._protocol.send_bytes())
        while True:
            received = self._socket.recv(FETCH_BYTES)
            if not received:
                raise ConnectionError("it closed the connection")
            try:
                for _number, response in self._protocol.receive_bytes(received):
                    return response
            except KafkaError as problem:
                raise ConnectionError("its answer is not in Kafka's protocol; the port may need TLS") from problem


def _check(code: int) -> None:
    if code:
        raise RefusalError(code)


@lru_cache(maxsize=4)
def _salt_password(password: str, salt: bytes, rounds: int, mechanism: str) -> bytes:
    """Compute once for all brokers what is most of the cost of a login (RFC 5802, section 5.1)."""
    return hashlib.pbkdf2_hmac(name_hash(mechanism), password.encode(), salt, rounds)
