# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find out whether a password is valid, by logging in with it; Kafka cannot be asked for it."""

from __future__ import annotations

import ssl
from contextlib import closing
from typing import NamedTuple, Optional

from .._base.endpoint import Endpoint
from .._base.mechanisms import SCRAM_512
from .client import SASL_AUTHENTICATION_FAILED, UNSUPPORTED_SASL_MECHANISM, ClientConnection, RefusalError
from .node import AdminError

TIMEOUT = 10.0


class LoginPort(NamedTuple):
    """A listener on which passwords are tried."""

    endpoint: Endpoint
    context: Optional[ssl.SSLContext]
    """None without TLS."""
    mechanism: str = SCRAM_512


def try_login(port: LoginPort, user: str, password: str) -> bool:
    """Return whether a user can log in; raise AdminError if the broker does not answer. kafka-python is on the path (AdminNode)."""
    try:
        with closing(ClientConnection(port.endpoint, TIMEOUT)) as connection:
            if port.context:
                connection.start_tls(port.context)
            connection.log_in(user, password, port.mechanism)
    except RefusalError as refusal:
        # A mechanism that the inventory has added is accepted only after the broker's restart.
        if refusal.code in (SASL_AUTHENTICATION_FAILED, UNSUPPORTED_SASL_MECHANISM):
            return False
        raise AdminError(f"{port.endpoint} answered a login of {user}: {refusal}") from refusal
    except OSError as problem:
        raise AdminError(f"{port.endpoint} did not answer a login of {user}: {problem}") from problem
    return True
