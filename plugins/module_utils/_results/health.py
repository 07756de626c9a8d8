# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a running cluster says about its brokers, quorum, partitions and features."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Optional, TypedDict

from .task import TaskResult


class VoterProgress(TypedDict):
    """How far a voter is behind the leader; None where the leader does not know."""

    node_id: int
    directory_id: str
    lag: Optional[int]
    behind_ms: Optional[int]
    caught_up: bool


class VoterSummary(VoterProgress, total=False):
    """A voter, with the host and port of each listener that the metadata log records."""

    listeners: Mapping[str, tuple[str, int]]


class QuorumSummary(TypedDict, total=False):
    """The metadata quorum; readers use an empty one if it is unknown."""

    leader_id: int
    leader_epoch: int
    high_watermark: int
    voters: list[VoterSummary]


class BrokerSummary(TypedDict):
    """A registered broker; `preferred` is how many partitions it should lead."""

    node_id: int
    address: str
    rack: str
    fenced: bool
    replicas: int
    out_of_isr: int
    leaders: int
    preferred: int


class PartitionSummary(TypedDict, total=False):
    """How many partitions are at each risk; see summarize_partitions."""

    topics: int
    partitions: int
    offline: int
    under_min_isr: int
    at_min_isr: int
    under_replicated: int
    most_replicas: int
    holders: list[int]
    last_in_sync: dict[str, str]
    reassigning: int
    at_risk: list[str]
    at_risk_count: int


class TieredUse(TypedDict):
    """The tiered topics, and the number of partitions of Kafka's topic about their segments, or 0 without that topic."""

    topics: list[str]
    metadata_partitions: int


class ClusterSummary(TypedDict, total=False):
    """A cluster as the node `asked` sees it; empty if no node answered."""

    asked: str
    cluster_id: str
    quorum: Optional[QuorumSummary]
    brokers: list[BrokerSummary]
    partitions: PartitionSummary
    tiered: Optional[TieredUse]
    controllers: list[int]
    brake: list[str]


class ClusterInfoResult(TaskResult, total=False):
    """The result of kafka_cluster_info."""

    summary: ClusterSummary
    features: dict[str, int]
    reason: str


class Registrations(TypedDict):
    """The ids of the registered nodes."""

    brokers: list[int]
    controllers: list[int]


class FeatureInfoResult(TaskResult, total=False):
    """The result of kafka_feature_info."""

    finalized: dict[str, int]
    topic_configs: dict[str, dict[str, str]]
    registered: Registrations
    min_insync_replicas: dict[int, str]
    reason: str


class TopicReplication(TypedDict):
    """A topic with few replicas; `own` is whether it sets its minimum itself."""

    replicas: int
    min_isr: int
    own: bool


class ReplicationInfoResult(TaskResult, total=False):
    """The result of kafka_replication_info."""

    topics: dict[str, TopicReplication]
    brokers: list[int]


class ClientInfoResult(TaskResult, total=False):
    """The result of kafka_client_info for the broker `item`. `deprecated` has the labels of each series."""

    item: str
    answered: bool
    deprecated: list[dict[str, str]]


class ClientInfoLoop(TaskResult, total=False):
    """The results of kafka_client_info for all brokers."""

    results: list[ClientInfoResult]


class BytesBeyond(TypedDict):
    """How many bytes exceed a new limit, of how many, and the topics that have their own limit."""

    bytes: int
    of: int
    own: list[str]


class RetentionInfoResult(TaskResult, total=False):
    """The result of kafka_retention_info: `replicas` by directory, and `beyond` by property."""

    replicas: dict[str, int]
    beyond: dict[str, BytesBeyond]
    reason: str
