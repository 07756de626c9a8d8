# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The input of a change plan: one record per node, and facts about the whole cluster."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Optional, TypedDict

from .._config.synonyms import (
    LiveProperties,
    Properties,
    find_default,
    head_of,
    live_properties,
    stated_value,
    static_value,
)
from .._config.tiered_storage import has_switch
from .._config.update_mode import cluster_wide, ignored_by
from .._results.health import BytesBeyond
from .._results.live_configs import ConfigEntry
from .._rolling.order import RollNode
from .data_loss import Beyond, add_sizes
from .difference import Difference
from .disks import DiskChange
from .options import Options


@dataclass(frozen=True)
class StartFile:
    """Something that a process is started with besides its properties, by digest or version.

    `desired` is empty for something that should not exist; `disk` and `loaded` are None when unknown.
    """

    what: str
    desired: str
    disk: Optional[str] = None
    loaded: Optional[str] = None
    lines: Sequence[str] = ()
    """The lines that matter, each with - or +, without secrets; empty if only the digests are known."""


@dataclass(frozen=True)
class NodeState:
    """One node: its desired, on-disk, loaded and live properties."""

    host: str
    role: str
    version: str
    desired: Properties
    file: Optional[Properties] = None
    loaded: Optional[Properties] = None
    live: Optional[LiveProperties] = None
    running: bool = True
    loaded_version: Optional[str] = None
    start_files: tuple[StartFile, ...] = ()
    need_daemon_reload: bool = False
    cluster_id: str = ""
    found_cluster_id: str = ""
    replicas: Mapping[str, int] = field(default_factory=dict)
    beyond: Mapping[str, Beyond] = field(default_factory=dict)
    disks: DiskChange = field(default_factory=DiskChange)
    metadata_is_free: bool = False
    """Whether the metadata directory may change: the run moves the log there, or the stopped node has none anywhere."""
    owned: frozenset[str] = frozenset()
    left_alone: str = ""
    rack: Optional[str] = None
    healthy: bool = True
    predecessor: str = ""
    """The unit of another installation that runs the node."""
    served: Mapping[str, float] = field(default_factory=dict)
    """The time of the open request for a restart or reboot, if the node has had its turn since."""
    has_plugins: bool = False
    """Whether kafka_plugins adds to its class path."""
    yielded: frozenset[str] = frozenset()
    """The chosen properties that give way to a dynamic value that was set by hand. They are only written to the file."""

    @property
    def roll_node(self) -> RollNode:
        """What the order of restarts depends on; a stopped process is not healthy."""
        node_id = self.desired.get("node.id", "0")
        healthy = self.healthy and self.running
        return RollNode(self.host, self.role, int(node_id) if node_id.isdecimal() else 0, self.rack, healthy)

    @property
    def known_version(self) -> str:
        """The version whose rules apply: the one that runs, or would if the node were started now."""
        return self.loaded_version or self.version

    @property
    def is_new(self) -> bool:
        """Whether Kafka was never configured here."""
        return self.file is None and self.loaded is None and self.live is None

    @property
    def before(self) -> Properties:
        """The properties that the process was started with, or would be now."""
        return self.loaded if self.loaded is not None else self.file or {}

    def spoken_of(self) -> list[str]:
        """Return the properties that this collection manages on the node; synonyms by their main name."""
        stated_somewhere = {*self.desired, *(self.file or {}), *(self.loaded or {})}
        return sorted(({head_of(key) for key in stated_somewhere} | self.owned) - self.yielded)

    def file_differs(self, key: str, members: Iterable[str]) -> bool:
        """Return whether the file differs from the desired one, in any spelling of a property."""
        on_disk = self.file or {}
        return any(on_disk.get(name) != self.desired.get(name) for name in {key, *members})


Nodes = Sequence[NodeState]


@dataclass(frozen=True)
class ClusterState:
    """The nodes of a cluster. For those `elsewhere` only the desired properties are known: they did not answer or are not in the run.

    `active` is the active controller, None when unknown; `elr` is whether eligible leader replicas are enabled; `metadata_level` is the
    finalized metadata.version, 0 when unknown. `obstacles` are refusals that concern no single node.
    """

    name: str
    nodes: Nodes
    elsewhere: Nodes = ()
    active: Optional[str] = None
    elr: bool = False
    metadata_level: int = 0
    obstacles: tuple[Difference, ...] = ()

    @property
    def managed(self) -> frozenset[str]:
        """The properties that this collection manages on any node."""
        keys: set[str] = set()
        for node in (*self.nodes, *self.elsewhere):
            keys.update(node.spoken_of())
        return frozenset(keys)


@dataclass(frozen=True)
class Cluster:
    """Decisions for all nodes together.

    `divergent` keys have different desired values across nodes. Without the cluster-wide value of a `needed` key, some node
    might not use its desired value. `whole` is whether every node of the cluster was checked. `upgrade` is whether the run may change the
    release line, `upgrade_begun` whether any node runs the declared version already, `installs` whether the run installs programs at all.
    """

    confirmed: frozenset[str] = frozenset()
    elr: bool = False
    remove_unmanaged: bool = False
    divergent: frozenset[str] = frozenset()
    managed: frozenset[str] = frozenset()
    needed: frozenset[str] = frozenset()
    whole: bool = True
    beyond: Mapping[str, Beyond] = field(default_factory=dict)
    metadata_level: int = 0
    upgrade: bool = False
    upgrade_begun: bool = False
    installs: bool = True
    name: str = ""


def decide_cluster(state: ClusterState, options: Options) -> Cluster:
    """Return the decisions for all nodes, from the desired and the existing properties of each."""
    all_nodes, managed = [*state.nodes, *state.elsewhere], state.managed
    defaults = {key: _known_default(key, state.nodes) for key in managed}
    divergent, needed = set(), set()
    for key in managed:
        users = _users(key, all_nodes)
        desired = [_desired_value(key, node, defaults) for node in users]
        if len(set(desired)) > 1:
            divergent.add(key)
        if [find_fallback(key, node) for node in users] != desired:
            needed.add(key)
    return Cluster(
        options.confirmed,
        state.elr,
        options.remove_unmanaged,
        divergent=frozenset(divergent),
        managed=managed,
        needed=frozenset(needed),
        whole=not state.elsewhere,
        beyond=_beyond(all_nodes),
        metadata_level=state.metadata_level,
        upgrade=options.upgrade,
        upgrade_begun=any(node.running and node.loaded_version == node.version for node in state.nodes),
        installs=options.set_up,
        name=state.name,
    )


def _beyond(nodes: Nodes) -> dict[str, Beyond]:
    """Return by property the data that all brokers together would lose."""
    brokers = [node for node in nodes if node.role != "controller"]
    keys: set[str] = set()
    for node in brokers:
        keys.update(node.beyond)
    totals = {}
    for key in sorted(keys):
        total = add_sizes({node.host: node.beyond.get(key) for node in brokers})
        if total is not None:
            totals[key] = total
    return totals


def _known_default(key: str, nodes: Nodes) -> Optional[str]:
    return next((value for node in nodes if (value := find_default(key, node.live)) is not None), None)


def _users(key: str, nodes: Nodes) -> list[NodeState]:
    """Return the nodes that use a cluster-wide value."""
    return [
        node
        for node in nodes
        if key in cluster_wide(node.known_version) and not ignored_by(key, node.role, node.known_version)
    ]


def _desired_value(key: str, node: NodeState, defaults: Mapping[str, Optional[str]]) -> Optional[str]:
    declared = stated_value(key, node.desired)
    return declared if declared is not None else defaults[key]


def find_fallback(key: str, node: NodeState) -> Optional[str]:
    """Return what a node would use without dynamic values, as loaded or at its next start; None when unknown."""
    if node.live is not None:
        return static_value(key, node.live)
    if node.running or node.file is None:
        return None
    value = stated_value(key, node.file)
    return value if value is not None else find_default(key, None)


class StartFileInput(TypedDict, total=False):
    """A StartFile as plain data."""

    what: str
    desired: str
    disk: Optional[str]
    loaded: Optional[str]
    lines: list[str]


class NodeInput(TypedDict, total=False):
    """A node as plain data; planner_input explains the keys."""

    host: str
    role: str
    rack: Optional[str]
    has_plugins: bool
    version: str
    desired: Properties
    file: Optional[Properties]
    loaded: Optional[Properties]
    live: Optional[dict[str, ConfigEntry]]
    running: bool
    healthy: bool
    predecessor: str
    loaded_version: Optional[str]
    start_files: list[StartFileInput]
    served: dict[str, float]
    need_daemon_reload: bool
    cluster_id: str
    found_cluster_id: str
    replicas: dict[str, int]
    disks: DiskChange
    metadata_is_free: bool
    beyond: dict[str, BytesBeyond]
    owned: list[str]
    left_alone: str


def read_node_state(data: NodeInput) -> NodeState:
    """Read a node from plain data; see planner_input."""
    live, is_tiered = data.get("live"), has_switch(data.get("loaded") or data.get("file") or {})
    return NodeState(
        host=str(data["host"]),
        role=str(data["role"]),
        version=str(data["version"]),
        desired=data["desired"],
        file=data.get("file"),
        loaded=data.get("loaded"),
        live=None if live is None else live_properties(live),
        running=bool(data.get("running", True)),
        loaded_version=data.get("loaded_version"),
        start_files=tuple(StartFile(**item) for item in data.get("start_files") or ()),
        need_daemon_reload=bool(data.get("need_daemon_reload", False)),
        cluster_id=str(data.get("cluster_id") or ""),
        found_cluster_id=str(data.get("found_cluster_id") or ""),
        replicas=data.get("replicas") or {},
        beyond={
            key: Beyond(int(size["bytes"]), int(size["of"]), frozenset(size["own"]), is_tiered=is_tiered)
            for key, size in (data.get("beyond") or {}).items()
        },
        disks=data.get("disks") or DiskChange(),
        metadata_is_free=bool(data.get("metadata_is_free")),
        owned=frozenset(head_of(key) for key in data.get("owned") or ()),
        left_alone=str(data.get("left_alone") or ""),
        rack=data.get("rack"),
        healthy=bool(data.get("healthy", True)),
        predecessor=str(data.get("predecessor") or ""),
        served=data.get("served") or {},
        has_plugins=bool(data.get("has_plugins")),
    )
