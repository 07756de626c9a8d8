# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What Connect needs in a cluster, as tasks get it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TypedDict


class ClusterAccess(TypedDict):
    """The entries for the modules kafka_topics and kafka_users, and the `brokers` that may run them."""

    cluster: str
    brokers: list[str]
    topics: list[Mapping[str, object]]
    users: dict[str, dict[str, str]]
    acls: list[Mapping[str, object]]


class KeptAccess(TypedDict):
    """The users and ACLs that belong to Connect, and so are neither reported nor removed with the declared ones."""

    users: list[str]
    acls: list[Mapping[str, object]]
