# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The logins with which the tools connect to a found cluster: those of the node on this host."""

from __future__ import annotations

import json
import ssl
from dataclasses import dataclass, field
from functools import cache
from typing import Any, TypedDict

from .._base.identity import LOGINS_FILE

# X509_V_FLAG_PARTIAL_CHAIN, which Python names only from 3.10 on. Java trusts any certificate in a store, not only a root.
PARTIAL_CHAIN = 0x80000


class StoredLogins(TypedDict, total=False):
    """The content of LOGINS_FILE. `source` is a digest of what it was derived from; each login has the fields of a Login."""

    source: str
    files: list[str]
    logins: dict[str, dict[str, Any]]
    expiry: dict[str, int]


@dataclass(frozen=True)
class Login:
    """How the node connects to brokers or to controllers."""

    mechanism: str = ""
    user: str = ""
    password: str = field(default="", repr=False)
    trust: str = ""
    """The file with the trusted certificates; empty without TLS, or to use those that the host trusts."""
    identity: str = ""
    """The file with the node's key and certificate; empty if it has none."""
    checks_names: bool = True

    def make_context(self) -> ssl.SSLContext:
        """Return the context for TLS; raise OSError if a file cannot be used."""
        return _make_context(self)


@cache
def _make_context(login: Login) -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.minimum_version, context.check_hostname = ssl.TLSVersion.TLSv1_2, login.checks_names
    context.verify_flags |= PARTIAL_CHAIN
    if login.trust:
        context.load_verify_locations(login.trust)
    else:
        context.load_default_certs()
    if login.identity:
        context.load_cert_chain(login.identity)
    return context


def read_stored() -> StoredLogins:
    """Return the content of LOGINS_FILE; nothing if this host has none, or if this process may not read it."""
    try:
        with open(LOGINS_FILE, encoding="utf-8") as stream:
            stored: StoredLogins = json.load(stream)
            return stored if isinstance(stored, dict) else {}
    except (OSError, ValueError):
        return {}


def read_logins() -> dict[str, Login]:
    """Return the logins of this host's node by the role that they are for."""
    return {role: Login(**login) for role, login in read_stored().get("logins", {}).items()}
