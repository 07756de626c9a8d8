# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the filter preflight decides."""

from __future__ import annotations

from typing import TypedDict

from .directories import Manifest
from .installations import OtherProcess
from .next_steps import PlainNextStep
from .stored_logs import VoterEndpoint


class GuardedNode(TypedDict):
    """A node that the guard may ask."""

    name: str
    node_id: int
    broker: str
    controller: str
    available: bool


class FormatQuestion(TypedDict, total=False):
    """The options of kafka_data_guard before directories are formatted; empty if no data would be lost."""

    nodes: list[GuardedNode]
    action: str
    brokers: list[int]
    controllers: list[int]
    cluster_id: str
    kept: dict[str, list[str]]
    confirmed: list[str]


class Formatting(TypedDict):
    """How to call `kafka-storage format`, and for which directories."""

    format: str
    directories: list[str]


class SpecialCases(TypedDict, total=False):
    """The facts that apply to only a few nodes, and are left out for the others."""

    first_start: bool
    is_unknown: bool
    has_former: bool
    metadata_from: str
    metadata_is_new: bool


class StoragePlan(SpecialCases):
    """What a node may do with its directories."""

    format: str
    directories: list[str]
    cluster_id: str
    added: Formatting
    manifest: Manifest
    started: bool


class NodeDecision(StoragePlan, total=False):
    """That plan, and what the node asks the guard first. Earlier releases had no guard."""

    guard: FormatQuestion


class AuthorityStep(TypedDict):
    """The next step in replacing a cluster's certificate authority."""

    step: str
    text: str
    refused: bool
    next_steps: list[PlainNextStep]


class AuthorityOptions(TypedDict):
    """The options of kafka_authority."""

    folder: str
    cluster: str
    days: int


class ClusterCertificates(AuthorityStep):
    """What there is to say about the certificates of a cluster."""

    lines: list[str]
    in_run: bool
    authority: AuthorityOptions


class VoterListeners(TypedDict):
    """The current endpoints of a controller."""

    node_id: int
    listeners: list[VoterEndpoint]


class SecurityProgress(TypedDict):
    """The run's step between plaintext and TLS, and what comes `next`."""

    lines: list[str]
    next: list[str]
    voters: dict[str, list[VoterListeners]]


class PreflightResult(TypedDict, total=False):
    """The decision, which is the same on all hosts; empty before it is made."""

    problems: list[dict[str, str]]
    warnings: list[dict[str, str]]
    lines: dict[str, list[str]]
    next_steps: list[PlainNextStep]
    nodes: dict[str, NodeDecision]
    guard: dict[str, FormatQuestion]
    left_alone: dict[str, str]
    predecessors: dict[str, OtherProcess]
    informants: dict[str, str]
    certificates: dict[str, ClusterCertificates]
    security: SecurityProgress
