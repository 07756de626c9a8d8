# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The requests about groups and offsets, for a program that has a client's login and runs on another host than Kafka."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, Optional

from .._base.endpoint import Endpoint
from .client import ClientConnection, RefusalError
from .found_login import Login
from .groups import GroupsNode
from .node import AdminError
from .tls import explain_failure


class ClientNode(GroupsNode):
    """One broker. Unlike an AdminNode, it can tell a wrong password from a lost connection. kafka-python must be on the path."""

    # Of SaslAuthenticate and ApiVersions, which are sent before the broker has said what it supports.
    HANDSHAKE_VERSIONS = 1, 3

    def __init__(self, endpoint: Endpoint, login: Login, timeout: float) -> None:
        """Connect and log in, or raise AdminError. `timeout` limits the broker's silence, not the length of an answer."""
        from kafka.protocol.broker_version_data import BrokerVersionData
        from kafka.protocol.metadata import ApiVersionsRequest

        self.endpoint, self._client, self.timeout_ms = endpoint, login, int(timeout * 1000)
        self._connection: Optional[ClientConnection] = None
        with self._explain_failures():
            self._connection = ClientConnection(endpoint, timeout)
            if endpoint.security.has_tls:
                self._connection.start_tls(login.make_context())
            if login.user:
                self._connection.log_in(login.user, login.password, login.mechanism, self.HANDSHAKE_VERSIONS[0])
            request = ApiVersionsRequest(client_software_name="kraftops.kafka", client_software_version="1")
            answer = self._connection.send(request, self.HANDSHAKE_VERSIONS[1])
            ranges = {item.api_key: (item.min_version, item.max_version) for item in answer.api_keys}
            self._supported = BrokerVersionData(api_versions=ranges)
        # See `applied`.
        self.metadata_offset = int(answer.finalized_features_epoch)

    def close(self) -> None:
        """Close the connection."""
        if self._connection:
            self._connection.close()
            self._connection = None

    def _ask(self, request: Any) -> Any:
        if self._connection is None:
            raise AdminError(f"{self.endpoint} is no longer connected")
        with self._explain_failures():
            return self._connection.send(request, self._supported.api_version(request))

    @contextmanager
    def _explain_failures(self) -> Iterator[None]:
        """Turn a failure into an AdminError, and close the connection, so that a silent broker is waited for only once."""
        from kafka.errors import KafkaError

        try:
            yield
        except RefusalError as refusal:
            self.close()
            who = f"{self._client.user} with {self._client.mechanism}"
            raise AdminError(f"{self.endpoint} refused the login of {who}: {refusal}") from refusal
        except (KafkaError, OSError) as problem:
            self.close()
            reason = explain_failure(str(problem), self._client.identity or "kafka_external_certificate_file (not set)")
            raise AdminError(f"{self.endpoint} did not answer: {reason or problem}") from problem
