# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How many controllers vote, and how many of them may be lost."""

from __future__ import annotations

from .._base.endpoint import Endpoint
from .._base.majority import count_majority
from .._base.problems import Findings, list_hosts
from .._config.handover import find_combined, is_between_steps
from .._config.listeners import CONTROLLER
from .._model.model import Cluster, Model


def check_quorum(model: Model) -> tuple[dict[str, dict[str, int]], Findings]:
    """Return voters, majority and tolerated losses of each cluster, and problems with their number."""
    findings = Findings()
    sizes = {}
    for cluster in model.clusters.values():
        voters = len(cluster.controllers)
        _check(cluster, voters, findings)
        _check_static(model, cluster, findings)
        sizes[cluster.name] = {
            "voters": voters,
            "majority": count_majority(voters),
            "tolerated": max(voters - count_majority(voters), 0),
        }
    return sizes, findings


def _check_static(model: Model, cluster: Cluster, findings: Findings) -> None:
    """Report controllers that do not match the voters of a static quorum, because the nodes would not find them."""
    if not cluster.quorum_voters:
        return
    pairs = (voter.partition("@") for voter in cluster.quorum_voters.split(","))
    declared = {node.node_id: node.ports[CONTROLLER] for node in model.controllers_of(cluster.name)}
    if declared != {int(node_id): Endpoint.parse(place).port for node_id, _at, place in pairs}:
        listed = ", ".join(f"{node_id} (port {port})" for node_id, port in declared.items())
        why = f"a static quorum cannot change its controllers, but the inventory has {listed}"
        fix = "Restore the ids and ports. From Kafka 4.1 on, the quorum can become dynamic (docs/kafka_upgrade.md)"
        findings.problem((cluster.name, "kafka_quorum_voters"), cluster.quorum_voters, why, fix)


def _check(cluster: Cluster, voters: int, findings: Findings) -> None:
    where = (cluster.name, "kafka_controllers")
    wanted = " or ".join(str(size) for size in cluster.quorum_sizes)
    if voters == 0:
        findings.problem(where, None, "no controllers", f"Add {wanted} hosts of this cluster to kafka_controllers")
    elif is_between_steps(cluster) and cluster.quorum_voters:
        why = f"{voters} controllers, but a static quorum cannot replace its combined nodes with dedicated controllers"
        findings.problem(where, None, why, "From Kafka 4.1 on, make the quorum dynamic first (docs/kafka_upgrade.md)")
    elif is_between_steps(cluster):
        why = f"{voters} controllers are allowed only while migrating from combined nodes to dedicated controllers"
        fix = f"Run kraftops.kafka.site to add the new ones, remove {list_hosts(find_combined(cluster))} from kafka_controllers, and run it again"
        findings.warning(where, None, why, f"{fix} (docs/nodes.md)")
    elif voters % 2 == 0:
        why = f"{voters} controllers tolerate no more losses than {voters - 1}"
        findings.problem(where, None, why, f"Use an odd number: {wanted}")
    elif voters not in cluster.quorum_sizes:
        count = "1 controller" if voters == 1 else f"{voters} controllers"
        why = f"{count}, but kafka_quorum_sizes allows {wanted}"
        findings.problem(where, None, why, f"Use {wanted} controllers, or add {voters} to kafka_quorum_sizes")
    elif voters == 1:
        why = "only 1 controller: if it is lost, so is the cluster's metadata"
        findings.warning(where, None, why, "Use 3 controllers for anything but testing")
