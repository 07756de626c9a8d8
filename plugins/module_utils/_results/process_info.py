# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What kafka_process_info returns: what the running process has loaded, and what its next start would load."""

from __future__ import annotations

from typing import Optional, TypedDict

from .live_configs import LiveConfigs
from .task import TaskResult


class StartSettings(TypedDict):
    """The properties and JVM options of a start, with digests in place of secrets."""

    properties: dict[str, str]
    jvm_options: list[str]


class _LoadedLogConfig(TypedDict):
    file: str
    appenders: str


class LoadedLogConfig(_LoadedLogConfig, total=False):
    """The log configuration of a start. Only the deprecated module loaded_state returns the keys below."""

    loggers: dict[str, str]
    sha256: str


class LoadedJava(TypedDict):
    """The Java of a start."""

    path: str
    version: str
    runtime_version: str


class JavaUpdate(TypedDict):
    """The versions of a Java that has been replaced since the start."""

    running: str
    installed: str


class LoadedKafka(TypedDict):
    """The Kafka of a start."""

    class_path: str
    version: str


class _DiskState(StartSettings):
    appenders: str
    dynamic_keys: list[str]


class DiskState(_DiskState, total=False):
    """What the next start would load. Earlier releases did not report the restart requests that the host has `served`."""

    served: dict[str, float]


class UnitDigests(TypedDict):
    """The digest of the unit's text in three places."""

    process: str
    systemd: str
    file: str


class UnitState(TypedDict):
    """The unit that started the process, compared with its current files."""

    state: str
    path: str
    need_daemon_reload: bool
    drop_ins: list[str]
    digest: UnitDigests
    file_edited: bool
    process_read_older: Optional[bool]
    changed_since_start: Optional[list[str]]
    pending: list[str]


class _ProcessState(TypedDict):
    running: bool
    active_state: str
    pid: int
    started: float
    started_monotonic: int
    invocation: str
    restarts: int
    known: bool
    why: str
    properties: Optional[dict[str, str]]
    jvm_options: Optional[list[str]]
    log_config: Optional[LoadedLogConfig]
    java: Optional[LoadedJava]
    kafka: Optional[LoadedKafka]
    files: Optional[dict[str, str]]
    changed_files: Optional[list[str]]
    disk: DiskState
    unit: UnitState


class ProcessState(_ProcessState, total=False):
    """The process of a node. What it has loaded is None unless that is `known`."""

    java_update: JavaUpdate


class ProcessInfoResult(TaskResult, total=False):
    """The result of kafka_process_info; it has `live` if the node was asked."""

    state: ProcessState
    live: LiveConfigs
