# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How many controllers vote, and how many of them may be lost."""

from __future__ import annotations

from typing import TypedDict

from .._base.endpoint import Endpoint
from .._base.majority import count_majority
from .._base.problems import Findings, list_hosts
from .._config.handover import find_combined, is_between_steps
from .._config.listener import CONTROLLER
from .._model.model import Cluster, Model


class QuorumSize(TypedDict):
    """How many controllers vote, how many of them must agree, and how many may fail."""

    voters: int
    majority: int
    tolerated: int


def measure_quorum(voters: int) -> QuorumSize:
    """Return the majority of a quorum, and the losses that it tolerates."""
    majority = count_majority(voters)
    return {"voters": voters, "majority": majority, "tolerated": max(voters - majority, 0)}


def check_quorum(model: Model) -> tuple[dict[str, QuorumSize], Findings]:
    """Return voters, majority and tolerated losses of each cluster, and problems with their number."""
    findings = Findings()
    sizes = {}
    for cluster in model.clusters.values():
        voters = len(cluster.controllers)
        if is_between_steps(cluster):
            _check_migration(cluster, voters, findings)
        else:
            check_size(voters, cluster.quorum_sizes, findings, cluster.name, prefix="kafka_")
        _check_static(model, cluster, findings)
        sizes[cluster.name] = measure_quorum(voters)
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


def _check_migration(cluster: Cluster, voters: int, findings: Findings) -> None:
    where = (cluster.name, "kafka_controllers")
    if cluster.quorum_voters:
        why = f"{voters} controllers, but a static quorum cannot replace its combined nodes with dedicated controllers"
        findings.problem(where, None, why, "From Kafka 4.1 on, make the quorum dynamic first (docs/kafka_upgrade.md)")
    else:
        why = f"{voters} controllers are allowed only while migrating from combined nodes to dedicated controllers"
        combined = list_hosts(find_combined(cluster))
        fix = f"Run kraftops.kafka.site to add the new ones, remove {combined} from kafka_controllers, and run it again"
        findings.warning("controllers_migrating", where, None, why, f"{fix} (docs/nodes.md)")


def check_size(voters: int, allowed: list[int], findings: Findings, cluster: str = "", prefix: str = "") -> None:
    """Report an unsuitable number of controllers. In the findings, the name of each setting begins with `prefix`."""
    where = (cluster, f"{prefix}controllers")
    wanted = " or ".join(str(size) for size in allowed)
    if voters == 0:
        findings.problem(where, None, "no controllers", f"Add {wanted} hosts of this cluster to {prefix}controllers")
    elif voters % 2 == 0:
        why = f"{voters} controllers tolerate no more losses than {voters - 1}"
        findings.problem(where, None, why, f"Use an odd number: {wanted}")
    elif voters not in allowed:
        count = "1 controller" if voters == 1 else f"{voters} controllers"
        why = f"{count}, but {prefix}quorum_sizes allows {wanted}"
        findings.problem(where, None, why, f"Use {wanted} controllers, or add {voters} to {prefix}quorum_sizes")
    elif voters == 1:
        why = "only 1 controller: if it is lost, so is the cluster's metadata"
        findings.warning("one_controller", where, None, why, "Use 3 controllers for anything but testing")
