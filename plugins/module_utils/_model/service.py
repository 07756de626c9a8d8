# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A component's service on a host."""

from __future__ import annotations

from dataclasses import dataclass, field


@dataclass(frozen=True)
class Service:
    """One service on one host, as checks, Prometheus and people need it."""

    component: str
    """The role that sets it up."""
    group: str
    """The inventory group through which the host runs it."""
    address: str
    """The host's address, as other hosts reach it."""
    unit: str
    """Its systemd unit, without `.service`."""
    user: str
    """The user that it runs as."""
    installed: bool = True
    """Whether the collection runs it; otherwise it is an existing service that is only monitored."""
    ports: dict[str, int] = field(default_factory=dict)
    """The ports that it opens, by inventory variable."""
    directories: dict[str, str] = field(default_factory=dict)
    """Its data directories, by inventory variable."""
    job: str = ""
    """Prometheus' job for its first port; empty for a component without metrics."""
    scraped: bool = False
    """Whether Prometheus scrapes it."""
    cluster: str = ""
    """The Kafka cluster that this instance is for, where each has its own."""
    closed: list[str] = field(default_factory=list)
    """Variables of ports that it does not open: the port for its peers, if it has no peer."""
    tls: bool = False
    """Whether it serves its metrics with TLS."""
    in_opt: bool = False
    """Whether it runs a program in /opt."""
    pages: bool = False
    """Whether people open its first port in a browser."""
    exporter: bool = False
    """Whether it is an exporter, whose metrics describe the host or Kafka."""
    on_monitoring: bool = False
    """Whether the group monitoring runs it, whichever other groups do."""

    @property
    def open_ports(self) -> list[int]:
        """The ports that it listens on."""
        return [port for variable, port in self.ports.items() if variable not in self.closed]
