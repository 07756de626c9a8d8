# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Refuse a step of the migration from combined nodes to dedicated controllers if it comes too early."""

from __future__ import annotations

from collections.abc import Sequence

from .._base.problems import Obstacle, Problem, list_hosts
from .._config.handover import advise_first_step, find_combined, is_between_steps
from .._model.model import Cluster
from .cluster_identity import Decision, Member, is_initial_voter


def check_handover(cluster: Cluster, members: Sequence[Member], decision: Decision) -> list[Problem]:
    """Return the problems of a cluster. If step 1 was skipped, report only that: the advice for blank controllers would do harm."""
    if decision.first_start:
        return decision.problems + _check_first_quorum(cluster)
    return _check_successors(cluster.name, members) or decision.problems


def _check_first_quorum(cluster: Cluster) -> list[Problem]:
    """Reject a first start with a number of controllers that only a running cluster may have for a while."""
    if not is_between_steps(cluster):
        return []
    why = f"a new cluster must not start with {len(cluster.controllers)} controllers"
    fix = f"Take {list_hosts(find_combined(cluster))} out of kafka_controllers"
    return [Problem(cluster.name, "kafka_controllers", "", why, fix)]


def _check_successors(name: str, members: Sequence[Member]) -> list[Problem]:
    """Reject new controllers while the old ones have left kafka_controllers. That looks like a lost quorum, but nothing is lost."""
    new = [item.name for item in members if item.is_controller and _is_new(item)]
    old = [item.name for item in members if not item.is_controller and _may_vote(item, members)]
    if not new or not old:
        return []
    why = f"no longer lists {list_hosts(old)}, but {list_hosts(new)} must join the quorum before the old controllers leave it"
    step = advise_first_step(old)
    fix = (
        "Add the new controllers first, as in step 1 of 'From combined nodes to dedicated controllers' in docs/nodes.md"
    )
    return [Obstacle(name, "kafka_controllers", "", why, fix, step)]


def _is_new(member: Member) -> bool:
    if member.report is None or member.leaves:
        return False
    disk = member.metadata_disk
    return not (disk.meta or disk.was_formatted or disk.accepted)


def _may_vote(member: Member, members: Sequence[Member]) -> bool:
    """Return whether a node opens a listener for the quorum, or would at its next start.

    For a node that was not read, only the list of initial voters is known. It counts until a controller in the inventory is set up.
    """
    if member.report is None:
        return is_initial_voter(member, members) and not any(item.is_controller and item.manifest for item in members)
    network = member.report.get("network") or {}
    opened = {item.partition("://")[0].strip() for item in network.get("listeners", "").split(",")}
    for_quorum = {item.strip() for item in network.get("controller.listener.names", "").split(",") if item}
    return bool(opened & for_quorum) and not member.leaves and not (member.manifest and member.manifest.get("removed"))
