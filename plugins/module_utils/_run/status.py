# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Show a cluster on one screen, from the model, the status of its nodes, and the health probe."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Optional

from .._base.units import format_duration, format_size
from .._base.versions import find_unfinalized
from .._host.java_update import format_java_updates
from .._model.model import Cluster, Node
from .._results.health import BrokerSummary, ClusterInfoResult, ClusterSummary, QuorumSummary
from .._results.node_status import NodeStatus
from .._space.brake import describe_holders
from . import lock as _cluster_lock

DISK_BOUND = 0.85
NONE = "-"
COLUMNS = (
    "node",
    "id",
    "role",
    "rack",
    "version",
    "up",
    "restart",
    "leaders",
    "replicas",
    "out-of-ISR",
    "disk",
    "state",
)
NUMBERS = ("id", "leaders", "replicas", "out-of-ISR", "disk")


@dataclass(frozen=True)
class Seen:
    """Everything known about one cluster. `health` is what kafka_cluster_info returned, empty if no node could run it."""

    cluster: Cluster
    nodes: list[Node]
    health: ClusterInfoResult = field(default_factory=ClusterInfoResult)
    statuses: Mapping[str, NodeStatus] = field(default_factory=dict)
    """What kafka_node_info returned, by name, without nodes that did not answer."""
    silent: frozenset[str] = frozenset()
    """Nodes that were asked and did not answer; the others without a status were not asked."""
    pending: Mapping[str, list[str]] = field(default_factory=dict)
    """The changes that wait for a restart, by node; missing if unknown."""
    log_bounds: Mapping[str, int] = field(default_factory=dict)
    disk_bound: float = DISK_BOUND

    @property
    def summary(self) -> ClusterSummary:
        """The probe's summary, empty when there is none."""
        return self.health.get("summary") or {}

    @property
    def quorum(self) -> QuorumSummary:
        """The state of the metadata quorum, empty when unknown."""
        return self.summary.get("quorum") or {}

    def broker(self, node_id: int) -> Optional[BrokerSummary]:
        """A broker as the cluster sees it, None when it does not know the broker."""
        return next((broker for broker in self.summary.get("brokers", []) if broker["node_id"] == node_id), None)

    def names(self) -> dict[int, str]:
        """The inventory names by node id."""
        return {node.node_id: node.name for node in self.nodes}


def render_status(seen: Seen) -> list[str]:
    """Return the screen."""
    return [
        render_headline(seen),
        *render_table([list(COLUMNS), *(render_row(seen, node) for node in seen.nodes)]),
        *held_lines(seen),
        *brake_lines(seen),
        *lock_lines(seen),
        *pending_lines(seen),
        *format_java_updates({name: status.get("java_update") for name, status in seen.statuses.items()}),
        *version_lines(seen),
        *quorum_lines(seen),
        *balance_lines(seen),
        *partition_lines(seen),
        *disk_lines(seen),
        *stranger_lines(seen),
    ]


def render_headline(seen: Seen) -> str:
    """Return the cluster's name and the node that reported its state."""
    asked = seen.summary.get("asked")
    if not asked:
        return f"cluster {seen.cluster.name}: state unknown: {why_not(seen)}"
    features = seen.health.get("features", {})
    levels = ", ".join(f"{key} {features[key]}" for key in ("metadata.version", "kraft.version") if key in features)
    return f"cluster {seen.cluster.name} ({seen.summary['cluster_id']}), as {asked} sees it" + (
        levels and f"; {levels}"
    )


def why_not(seen: Seen) -> str:
    """Return why there is no view of the cluster."""
    return str(seen.health.get("reason") or seen.health.get("msg") or "no node answered")


def render_row(seen: Seen, node: Node) -> list[str]:
    """Return a node's line of the table."""
    status, broker = seen.statuses.get(node.name, {}), seen.broker(node.node_id)
    counts = [str(broker.get(key, NONE)) if broker else NONE for key in ("leaders", "replicas", "out_of_isr")]
    used = [share for _path, share in describe_disks(status)]
    return [
        node.name,
        str(node.node_id),
        node.role,
        node.rack or NONE,
        status.get("version") or NONE,
        describe_duration(status.get("uptime_seconds")),
        describe_restart(seen, node.name),
        *counts,
        f"{max(used):.0%}" if used else NONE,
        describe_state(seen, node),
    ]


def describe_restart(seen: Seen, name: str) -> str:
    """Return how many changes wait for a node's restart."""
    if name not in seen.pending:
        return NONE
    waiting = len(seen.pending[name])
    return f"pending:{waiting}" if waiting else "no"


def describe_state(seen: Seen, node: Node) -> str:
    """Return the state of a node, worst first."""
    status = seen.statuses.get(node.name)
    words = []
    if status is None:
        words.append("NO-ANSWER" if node.name in seen.silent else "not-asked")
    elif status["masked"]:
        words.append("masked")
    elif status["state"] != "active running":
        words.append(status["state"].replace(" ", "/").upper())
    if status and status.get("held"):
        words.insert(0, "HELD")
    elif node.is_broker and seen.summary.get("brokers"):
        broker = seen.broker(node.node_id)
        words += ["FENCED"] if not broker or broker["fenced"] else []
    if node.is_controller and seen.quorum:
        words += voter_state(seen, node.node_id)
    if status and status["restarts"]:
        words.append(f"restarted-by-systemd:{status['restarts']}")
    # A process that runs proves nothing if no node has described the cluster.
    is_known = seen.summary.get("brokers") if node.is_broker else seen.quorum
    return ",".join(words) or ("ok" if is_known else "UNKNOWN")


def voter_state(seen: Seen, node_id: int) -> list[str]:
    """Return a controller's state in the quorum; empty for a healthy follower."""
    if node_id == seen.quorum["leader_id"]:
        return ["leads"]
    voter = next((row for row in seen.quorum["voters"] if row["node_id"] == node_id), None)
    if voter is None:
        return ["NOT-A-VOTER"]
    return [] if voter["caught_up"] else ["BEHIND"]


def held_lines(seen: Seen) -> list[str]:
    """Return the brokers that a run has held back, if any."""
    held = [
        f"  {name} ({'runs as a controller only' if status['pid'] else 'stopped'})"
        for name, status in seen.statuses.items()
        if status.get("held")
    ]
    return (
        [
            "held back, because their start could lose messages (kraftops.kafka.site starts them, or says why not):",
            *held,
        ]
        if held
        else []
    )


def brake_lines(seen: Seen) -> list[str]:
    """Return why applications can hardly write, if the brake is on."""
    reason = describe_holders(seen.summary.get("brake", []), seen.names())
    return [f"BRAKE: applications can hardly write, because {reason}; run kraftops.kafka.free_space"] if reason else []


def lock_lines(seen: Seen) -> list[str]:
    """Return the run that is changing the cluster, if any."""
    locks = {lock.get("run"): lock for status in seen.statuses.values() if (lock := status.get("lock"))}
    return [f"locked by {_cluster_lock.describe_lock(lock)}" for lock in locks.values()]


def pending_lines(seen: Seen) -> list[str]:
    """Return the changes that wait for a restart, by node, if any."""
    waiting = [f"  {name}: {', '.join(what)}" for name, what in seen.pending.items() if what]
    return ["waiting for a restart (details: kraftops.kafka.plan):", *waiting] if waiting else []


def version_lines(seen: Seen) -> list[str]:
    """Return whether an upgrade is unfinished: nodes of several versions, or features that were never finalized."""
    versions = sorted({status["version"] for status in seen.statuses.values() if status.get("version")})
    if len(versions) > 1:
        return [f"versions: {' and '.join(versions)} run side by side; kraftops.kafka.upgrade resumes the upgrade"]
    finalized = seen.health.get("features") or {}
    levels = find_unfinalized(versions[0], finalized) if versions and finalized else {}
    waiting = [f"  {name}: {finalized.get(name, 0)}, could be {level}" for name, level in levels.items()]
    return (
        [f"features of {versions[0]} that are not finalized (details: kraftops.kafka.finalize):", *waiting]
        if waiting
        else []
    )


def quorum_lines(seen: Seen) -> list[str]:
    """Return the quorum, and how far behind each voter is."""
    if not seen.quorum:
        return ["quorum: unknown"]
    names, leader = seen.names(), seen.quorum["leader_id"]
    voters = []
    for voter in seen.quorum["voters"]:
        if voter["node_id"] != leader:
            late = "unknown time" if voter["behind_ms"] is None else f"{voter['behind_ms']} ms"
            voters.append(f"{names.get(voter['node_id'], voter['node_id'])}: {voter['lag']} records, {late} behind")
    first = f"quorum: {names.get(leader, leader)} leads epoch {seen.quorum['leader_epoch']}"
    if leader < 0:
        first = "quorum: NO LEADER"
    return [f"{first}, high watermark {seen.quorum['high_watermark']}", *(f"  {text}" for text in voters)]


def balance_lines(seen: Seen) -> list[str]:
    """Return how unevenly leaders and replicas are spread over the brokers."""
    brokers, names = list(seen.summary.get("brokers", [])), seen.names()
    if len(brokers) < 2:
        return []
    parts = []
    for key in ("leaders", "replicas"):
        low, high = (pick(brokers, key=lambda broker: int(broker[key])) for pick in (min, max))
        average = sum(broker[key] for broker in brokers) / len(brokers)
        uneven = (high[key] - low[key]) / average if average else 0.0
        who = [f"{broker[key]} ({names.get(broker['node_id'], broker['node_id'])})" for broker in (low, high)]
        parts.append(f"{key} per broker from {who[0]} to {who[1]}, a spread of {uneven:.0%} of the mean")
    moved = sum(max(broker["preferred"] - broker["leaders"], 0) for broker in brokers)
    return ["balance:", *(f"  {text}" for text in parts), f"  {moved} leaders not on their preferred brokers"]


def partition_lines(seen: Seen) -> list[str]:
    """Return the number of partitions at risk, and their names."""
    counts = seen.summary.get("partitions")
    if not counts or not seen.summary.get("brokers"):
        return []
    risks = {
        "offline": counts["offline"],
        "under min ISR": counts["under_min_isr"],
        "at min ISR": counts["at_min_isr"],
        "under-replicated": counts["under_replicated"],
        "being reassigned": counts["reassigning"],
    }
    bad = ", ".join(f"{count} {risk}" for risk, count in risks.items() if count) or "all healthy"
    first = f"partitions: {counts['partitions']} in {counts['topics']} topics: {bad}"
    more = counts["at_risk_count"] - len(counts["at_risk"])
    return [first, *(f"  {text}" for text in counts["at_risk"]), *([f"  and {more} more"] if more else [])]


def disk_lines(seen: Seen) -> list[str]:
    """Return the disks and the application logs of Kafka that exceed their limits."""
    lines = []
    for node in seen.nodes:
        status = seen.statuses.get(node.name, {})
        lines += [
            f"  {node.name} {path}: {share:.0%} used, more than {seen.disk_bound:.0%}"
            for path, share in describe_disks(status)
            if share > seen.disk_bound
        ]
        size, bound = status.get("log_bytes", 0), seen.log_bounds.get(node.name, 0)
        if bound and size > bound:
            lines.append(
                f"  {node.name} {node.app_log_dir}: {format_size(size)} of Kafka's own logs, more than {format_size(bound)}"
            )
    known = any(describe_disks(status) for status in seen.statuses.values())
    fine = f"disks: all at most {seen.disk_bound:.0%} full" if known else "disks: unknown"
    return ["disks over their limits:", *lines] if lines else [fine]


def stranger_lines(seen: Seen) -> list[str]:
    """Return the live nodes that are missing in the inventory."""
    known = seen.names()
    live = {broker["node_id"]: "broker" for broker in seen.summary.get("brokers", [])}
    live.update({voter["node_id"]: "voter" for voter in seen.quorum.get("voters", [])})
    return [
        f"{kind} {node_id} is not in the inventory; to remove it, run kraftops.kafka.remove with kafka_remove={node_id}"
        for node_id, kind in sorted(live.items())
        if node_id not in known
    ]


def describe_disks(status: NodeStatus) -> list[tuple[str, float]]:
    """Return how full the file system of each directory is."""
    return [
        (disk["path"], 1 - disk["free_bytes"] / disk["total_bytes"])
        for disk in status.get("disks", [])
        if disk["total_bytes"] and disk["free_bytes"] is not None
    ]


def describe_duration(seconds: int | None) -> str:
    """Return a time span for a column."""
    return NONE if seconds is None else format_duration(seconds, short=True)


def render_table(rows: list[list[str]]) -> list[str]:
    """Align rows in columns, numbers to the right. Cells contain no spaces, so one space separates them."""
    widths = [max(len(cells[index]) for cells in rows) for index in range(len(COLUMNS))]
    return [
        " ".join(
            cell.rjust(width) if name in NUMBERS else cell.ljust(width)
            for name, width, cell in zip(COLUMNS, widths, cells)
        ).rstrip()
        for cells in rows
    ]
