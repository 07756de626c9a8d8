# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An address where a program listens and its security, and the only place that joins and splits a host and a port."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass, replace

ANY_IPV4, ANY_IPV6 = "0.0.0.0", "::"  # noqa: S104 (compared with what the inventory says, never bound here)


@dataclass(frozen=True)
class Security:
    """How connections to an endpoint are secured; `protocol` is a value of Kafka's security.protocol."""

    protocol: str = "PLAINTEXT"
    login: str = ""
    """In a found cluster, which of the node's own logins to use: AS_BROKER or AS_CONTROLLER."""

    @property
    def has_tls(self) -> bool:
        """Whether connections are encrypted."""
        return self.protocol.endswith("SSL")


PLAINTEXT, SSL = Security(), Security("SSL")
AS_BROKER, AS_CONTROLLER = "broker", "controller"
_SCHEME = re.compile(rf"(SSL)://|(SSL|SASL_SSL|SASL_PLAINTEXT)\+({AS_BROKER}|{AS_CONTROLLER})://")


@dataclass(frozen=True)
class Endpoint:
    """A host and a TCP port. The host is a name, an IPv4 address, or an IPv6 address without brackets; empty for every address."""

    host: str
    port: int
    security: Security = PLAINTEXT

    def __str__(self) -> str:
        """Return `host:port`, with the brackets that an IPv6 address needs (RFC 3986, section 3.2.2)."""
        return f"[{self.host}]:{self.port}" if ":" in self.host else f"{self.host}:{self.port}"

    @property
    def url(self) -> str:
        """The endpoint as modules take it: `host:port`, `SSL://host:port` or `SASL_SSL+broker://host:port`. The inverse of `parse`."""
        scheme = "+".join(filter(None, (self.security.protocol, self.security.login)))
        return str(self) if self.security.protocol == PLAINTEXT.protocol else f"{scheme}://{self}"

    @classmethod
    def parse(cls, text: str) -> Endpoint:
        """Return the endpoint of a `url`; raise ValueError for one without a port, or IPv6 without brackets."""
        if scheme := _SCHEME.match(text):
            return replace(cls.parse(text[scheme.end() :]), security=Security(*filter(None, scheme.groups())))
        host, colon, port = text.rpartition(":")
        if host.startswith("[") and host.endswith("]") and ":" in host:
            host = host[1:-1]
        elif ":" in host or "[" in host or "]" in host:
            raise ValueError(f"{text!r} is not host:port: an IPv6 address must be in brackets, as in [fd00::1]:9092")
        if not (colon and port.isascii() and port.isdecimal() and 0 < int(port) < 65536):
            raise ValueError(f"{text!r} is not host:port: it has no port from 1 to 65535")
        return cls(host, int(port))

    def seen_locally(self) -> Endpoint:
        """Return where a program that is bound to this is reached on its own host."""
        loopback = {"": "127.0.0.1", ANY_IPV4: "127.0.0.1", ANY_IPV6: "::1"}
        return replace(self, host=loopback.get(self.host, self.host))


def join_servers(urls: Iterable[str]) -> str:
    """Return endpoints as `bootstrap.servers` and similar properties take them: `host:port`, without their protocol."""
    return ",".join(str(Endpoint.parse(url)) for url in urls)
