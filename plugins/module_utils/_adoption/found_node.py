# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A Kafka node of another installation, as the module kafka_installation_info found it."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any, Optional

from .._base.addresses import normalize_host
from .._base.program_dirs import USUAL
from .._base.secrets import DIGEST
from .._config.foreign_listeners import PLAINTEXT, find_advertised_hosts, find_losses
from .._config.listener import CONTROLLERS, Listener, name_broker_listener, read_listeners
from .._config.property_types import split_list
from .._results.directories import MetaProperties
from .._results.installations import Installation, NodeExporter, Security

BETWEEN = "inter.broker.listener.name"


@dataclass(frozen=True)
class FoundNode:
    """One node. `connection` has the variables with which Ansible reaches its host."""

    host: str
    process: Installation
    connection: Mapping[str, Any]
    keeps_security: bool = False
    """Whether its cluster is taken over with kafka_security: found."""
    old_programs: str = ""
    """The real path of another installation's Kafka at or in /opt/kafka on its host."""
    node_exporter: Optional[NodeExporter] = None

    @property
    def homes(self) -> list[str]:
        """The folder with its programs, and then the other names of that folder."""
        homes = list(self.process.get("homes", ()))
        return list(dict.fromkeys([*homes, USUAL])) if self.old_programs in homes else homes

    def is_in_home(self, text: str) -> bool:
        """Return whether a path, or an option with a path, refers to something that is deleted with the old programs."""
        return any(re.search(rf"(?<![\w.-]){re.escape(home)}(/|$)", text) for home in self.homes)

    @property
    def security(self) -> Security:
        """What its host reports about listeners, logins and stores. Only a node that `keeps_security` is sure to have it."""
        return self.process["security"]

    @property
    def listener_properties(self) -> dict[str, str]:
        """The properties with its listeners. Earlier releases reported them only among all others."""
        security = self.process.get("security")
        return security["properties"] if security else self.process["properties"]

    @property
    def needs_own_security(self) -> bool:
        """Whether the collection's plaintext listeners would change what its clients or the other nodes see."""
        hosts = {normalize_host(host) for host in self.advertised_hosts.values()}
        return len(hosts) > 1 or any(find_losses(self.listener_properties))

    @cached_property
    def properties(self) -> dict[str, str]:
        """Its properties without secret ones, under the names that this collection writes, with absolute directories."""
        given = {key: value for key, value in self.process["properties"].items() if key not in self.secrets}
        given.setdefault("node.id", given.pop("broker.id", ""))
        given.pop("log.dir", None)
        if self.keeps_security:
            given |= self.security["properties"]
        elif "broker" in given.get("process.roles", ""):
            given.setdefault(BETWEEN, given.get("security.inter.broker.protocol", PLAINTEXT))
        directories = {"log.dirs": ",".join(self.process["log_dirs"]), "metadata.log.dir": self.metadata_log_dir}
        return {**given, **directories}

    @cached_property
    def secrets(self) -> list[str]:
        """The names of the properties whose values stay on the host."""
        kept = self.security["properties"] if self.keeps_security else {}
        return sorted(
            key for key, value in self.process["properties"].items() if DIGEST.fullmatch(value) and key not in kept
        )

    @property
    def metadata_log_dir(self) -> str:
        """The directory of its metadata log."""
        return str(self.process["metadata_log_dir"])

    @property
    def roles(self) -> list[str]:
        """Its roles; none in ZooKeeper mode."""
        return split_list(self.properties.get("process.roles", ""))

    @property
    def is_broker(self) -> bool:
        """Whether it holds partitions."""
        return "broker" in self.roles

    @property
    def is_controller(self) -> bool:
        """Whether it votes in the quorum."""
        return "controller" in self.roles

    @property
    def metas(self) -> dict[str, MetaProperties]:
        """What the formatted ones of its directories say about their cluster and node."""
        return {path: meta for path, meta in self.process["directories"].items() if meta}

    @property
    def node_id(self) -> int:
        """Its id, or -1 if neither its directories nor its properties have one."""
        stored = [meta["node_id"] for meta in self.metas.values() if meta["node_id"] is not None]
        given = self.properties["node.id"]
        return int(stored[0]) if stored else int(given) if given.isdecimal() else -1

    @cached_property
    def listeners(self) -> list[Listener]:
        """Its listeners."""
        return read_listeners(self.listener_properties)

    @cached_property
    def advertised_hosts(self) -> dict[str, str]:
        """The hosts that its listeners advertise, by their name."""
        return find_advertised_hosts(
            self.listener_properties, self.process.get("host_name", ""), self.process["static_quorum"]
        )

    @property
    def for_controllers(self) -> list[Listener]:
        """Its listeners for those who talk to controllers."""
        return [listener for listener in self.listeners if listener.audience == CONTROLLERS]

    @property
    def for_brokers(self) -> list[Listener]:
        """Its listeners for clients and other brokers, the one for brokers first."""
        others = [listener for listener in self.listeners if listener not in self.for_controllers]
        return sorted(others, key=lambda listener: listener.name != name_broker_listener(self.properties))

    @property
    def unit(self) -> str:
        """How its process is started, for people."""
        return str(self.process["unit"]) or f"process {self.process['pid']}, which belongs to no service"

    def find_option(self, prefix: str) -> Optional[str]:
        """Return the value of the last JVM option that begins with a prefix, as Java does."""
        values = [option[len(prefix) :] for option in self.process["jvm_options"] if option.startswith(prefix)]
        return values[-1] if values else None
