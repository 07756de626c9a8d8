# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Clusters that someone else runs, and this collection only monitors.

They have types of their own, so that no code that changes a node can be given one.
"""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class ExternalNode:
    """One host of the group kafka_external."""

    name: str
    cluster: str
    node_id: int
    rack: str | None
    roles: list[str]
    role: str
    address: str
    data_dirs: list[str]
    log_files: list[str]
    """Kafka's own logs, whose events mtail counts; empty if it does not."""
    log_group: str
    """A group that may read them; empty if everyone may."""


@dataclass(frozen=True)
class ExternalCluster:
    """The external nodes that share a kafka_cluster_name, and how the lag exporter connects to them. Its password is not here."""

    name: str
    controllers: list[str]
    brokers: list[str]
    nodes: list[str]
    kafka_exporter_port: int
    bootstrap_servers: list[str]
    protocol: str
    mechanism: str
    user: str
    ca_file: str
    """On the control node; empty for the authorities that the monitoring host trusts."""
    certificate_file: str
    """On the control node, with the private key; empty if the listener asks for none."""
