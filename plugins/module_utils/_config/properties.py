# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The complete server.properties of a node as a mapping."""

from __future__ import annotations

from .._base.problems import Findings, list_hosts
from .._base.versions import minor_of
from .._model.model import Cluster, Model, Node
from .._model.settings import HEAP
from .listeners import build_listeners
from .security import security_properties
from .tiered_storage import tiered_properties

# One role reads them and the other acts on them, or the active controller's value applies:
# if any node sets one, all nodes of the cluster get it.
SHARED = ("num.partitions", "broker.session.timeout.ms", "broker.heartbeat.interval.ms")
DEFAULT_SESSION, DEFAULT_HEARTBEAT = 9000, 2000
# Eleven unused beans per partition. Without them, scrapes are cheaper (KIP-544).
PARTITION_BEANS = "kafka[.](cluster:type=Partition|log:type=Log|server:type=FetcherLagMetrics),.*"


def complete_properties(model: Model, host: str) -> tuple[dict[str, str], Findings]:
    """Return a node's properties, sorted by key, and conflicts between them."""
    findings = Findings()
    node = model.nodes[host]
    cluster = model.clusters[node.cluster]
    merged = {
        **{item["name"]: item["value"] for item in node.tuned if item["name"] != HEAP},
        **tiered_properties(model, node),
        **node.properties,
        **share_properties(model, cluster, findings),
        **_identity(node),
        **build_listeners(model, host),
        **security_properties(cluster, node),
        **_replication(cluster),
    }
    if node.is_broker and node.jmx_exporter_profile == "large":
        merged.setdefault("metrics.jmx.exclude", PARTITION_BEANS)
    if minor_of(cluster.version) >= (4, 2):
        merged["controller.quorum.auto.join.enable"] = "false"
    return dict(sorted(merged.items())), findings


def _identity(node: Node) -> dict[str, str]:
    owned = {
        "node.id": str(node.node_id),
        "process.roles": ",".join(node.roles),
        "log.dirs": ",".join(node.log_dirs or [node.metadata_log_dir]),
        "metadata.log.dir": node.metadata_log_dir,
    }
    if node.is_broker and node.rack:
        owned["broker.rack"] = node.rack
    return owned


def _replication(cluster: Cluster) -> dict[str, str]:
    """Return the replication properties. Both roles need them: with ELR, the active controller's value applies to the cluster."""
    factor, min_isr = str(cluster.replication_factor), str(cluster.min_insync_replicas)
    owned = {
        "default.replication.factor": factor,
        "min.insync.replicas": min_isr,
        "offsets.topic.replication.factor": factor,
        "transaction.state.log.replication.factor": factor,
        "transaction.state.log.min.isr": min_isr,
    }
    if minor_of(cluster.version) >= (4, 0):
        owned["share.coordinator.state.topic.replication.factor"] = factor
        owned["share.coordinator.state.topic.min.isr"] = min_isr
    return owned


def share_properties(model: Model, cluster: Cluster, findings: Findings) -> dict[str, str]:
    """Return the properties that all nodes of a cluster get because at least one of them sets them."""
    found: dict[str, str] = {}
    for key in SHARED:
        hosts_by_value: dict[str, list[str]] = {}
        for node in model.nodes_of(cluster.name):
            if key in node.properties:
                hosts_by_value.setdefault(node.properties[key], []).append(node.name)
        if len(hosts_by_value) > 1:
            values = "; ".join(f"{value} on {list_hosts(hosts)}" for value, hosts in hosts_by_value.items())
            why = f"differs between nodes of cluster {cluster.name}: {values}"
            findings.problem(("", key), None, why, "Set it in kafka_properties, once for the whole cluster")
        if hosts_by_value:
            found[key] = next(iter(hosts_by_value))
    _check_heartbeat(cluster, found, findings)
    return found


def _check_heartbeat(cluster: Cluster, found: dict[str, str], findings: Findings) -> None:
    session = int(found.get("broker.session.timeout.ms", DEFAULT_SESSION))
    heartbeat = int(found.get("broker.heartbeat.interval.ms", DEFAULT_HEARTBEAT))
    if heartbeat * 2 > session:
        why = f"more than half of the session timeout of {session} ms, so one lost heartbeat fences a broker"
        where = (cluster.name, "broker.heartbeat.interval.ms")
        fix = "Raise broker.session.timeout.ms or lower the interval"
        findings.warning("heartbeat_interval", where, str(heartbeat), why, fix)
