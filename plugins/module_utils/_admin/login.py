# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find out whether a password is valid, by logging in with it; Kafka cannot be asked for it."""

from __future__ import annotations

from contextlib import closing

from .._base.endpoint import Endpoint
from .client import SASL_AUTHENTICATION_FAILED, ClientConnection, RefusalError
from .node import AdminError
from .tls import make_context

TIMEOUT = 10.0


def try_login(endpoint: Endpoint, user: str, password: str) -> bool:
    """Return whether a user can log in; raise AdminError if the broker does not answer. kafka-python is on the path (AdminNode)."""
    try:
        with closing(ClientConnection(endpoint, TIMEOUT)) as connection:
            connection.start_tls(make_context())
            connection.log_in(user, password)
    except RefusalError as refusal:
        if refusal.code == SASL_AUTHENTICATION_FAILED:
            return False
        raise AdminError(f"{endpoint} answered a login of {user}: {refusal}") from refusal
    except OSError as problem:
        raise AdminError(f"{endpoint} did not answer a login of {user}: {problem}") from problem
    return True
