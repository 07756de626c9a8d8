# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a node's files say about its metadata log, its replicas and their recovery."""

from __future__ import annotations

from typing import Any, Optional, TypedDict

from .task import TaskResult


class VoterEndpoint(TypedDict):
    """One listener of a controller, as the quorum records it."""

    name: str
    host: str
    port: int


class RecordedVoter(TypedDict):
    """A voter in the metadata log."""

    node_id: int
    directory_id: str
    endpoints: list[VoterEndpoint]


class MetadataLog(TypedDict, total=False):
    """The end of a copy of the metadata log, and its voters. In the doctor's symptoms, it is empty if there is no copy."""

    epoch: int
    offset: int
    state_epoch: int
    voters: list[RecordedVoter]


class LogRecovery(TypedDict):
    """The recovery after an unclean stop; `seconds` is None until it has ended."""

    recovering: bool
    logs: int
    recovered: int
    directories: list[str]
    seconds: Optional[float]


class ReplicaInfoResult(TaskResult, total=False):
    """The result of kafka_replica_info. `ends` has the fields of a Copy for each partition; earlier releases returned nothing else."""

    ends: dict[str, dict[str, Any]]
    is_clean: bool
    is_blank: bool
    is_ready: bool
