# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What kafka_installation_info returns: the Kafka processes of a host, whoever has set them up."""

from __future__ import annotations

from typing import Optional, TypedDict

from .directories import MetaProperties
from .task import TaskResult


class LoginEntry(TypedDict):
    """An entry of a JAAS configuration."""

    module: str
    options: dict[str, str]


class StoreReport(TypedDict):
    """A key store or trust store; `key` is the property that names it."""

    key: str
    path: str
    error: str
    subject: str
    ends: float
    between_brokers: bool


class PublicSettings(TypedDict):
    """A node's listeners, logins and stores, without any secret."""

    properties: dict[str, str]
    jaas: dict[str, list[LoginEntry]]
    jaas_file: str
    stores: list[StoreReport]
    unresolved: list[str]


class Security(PublicSettings):
    """The settings of a running process; `newer` are the files that have changed since its start."""

    has_jaas_file: bool
    newer: list[str]


class RecordedTopic(TypedDict):
    """A topic in the metadata log. Its replication factor is None if it is uneven or changing."""

    name: str
    partitions: int
    replication_factor: Optional[int]
    config: dict[str, str]


class RecordedQuota(TypedDict):
    """A quota in the metadata log. The default entity has no name."""

    entity: dict[str, Optional[str]]
    quota: dict[str, float]


class RecordedResources(TypedDict, total=False):
    """What a metadata log has, or else only the `error` of reading it."""

    error: str
    end: list[int]
    topics: list[RecordedTopic]
    users: list[str]
    acls: list[list[str]]
    quotas: list[RecordedQuota]


class _KafkaProcess(TypedDict):
    pid: int
    user: str
    unit: str
    version: str
    metadata_log_dir: str
    log_dirs: list[str]


class KafkaProcess(_KafkaProcess, total=False):
    """What both kafka_installation_info and host_info say about a process. Earlier releases did not report the keys below."""

    is_packaged: bool
    host_name: str
    security: Security


class OtherProcess(KafkaProcess):
    """A process in a host's report that the collection's unit has not started."""

    network: dict[str, str]


class _StartedProcess(KafkaProcess):
    own: bool
    java_home: str
    jvm_options: list[str]
    path: str
    changed: bool
    properties: dict[str, str]
    directories: dict[str, Optional[MetaProperties]]


class StartedProcess(_StartedProcess, total=False):
    """What a process was started with. Earlier releases did not report the keys below."""

    homes: list[str]
    open_files: int
    time: float
    resources: RecordedResources


class ProcessQuorum(TypedDict):
    """The quorum as a process knows it."""

    voters: list[int]
    static_quorum: bool


class Installation(StartedProcess, ProcessQuorum):
    """One Kafka process with its quorum and the file of its unit."""

    unit_path: str


class NodeExporter(TypedDict):
    """A running node exporter."""

    pid: int
    own: bool
    address: str
    port: int
    has_web_config: bool
    textfile_dir: str
    textfile_owner: str


class InstallationInfoResult(TaskResult, total=False):
    """The result of kafka_installation_info."""

    processes: list[Installation]
    old_programs: str
    node_exporters: list[NodeExporter]
