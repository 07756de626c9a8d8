# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filters that plan changes of a cluster: of its properties, its features and its members."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping
from dataclasses import asdict
from typing import Any, Literal

from ansible_collections.kraftops.kafka.plugins.module_utils._adoption.plan import plan_adoption
from ansible_collections.kraftops.kafka.plugins.module_utils._base.confirmations import split_items
from ansible_collections.kraftops.kafka.plugins.module_utils._base.secrets import use_key
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._config.listeners import controller_endpoints
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.check import inventory_check
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import find_decision, read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.cluster_plan import merge_plans, plan_cluster
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.controller_addresses import find_arrived
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.features import FeaturePlanResult, plan_features
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.membership import find_joining
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.options import read_options
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.removal import RemovalPlan, plan_removal
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.retention_args import (
    RetentionQuestion,
    find_questions,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.spare_replicas import find_lower_minimum
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.summary import summary_lines, turn_seconds
from ansible_collections.kraftops.kafka.plugins.module_utils._results.inventory import InventoryCheck
from ansible_collections.kraftops.kafka.plugins.module_utils._results.plan import RunPlan
from ansible_collections.kraftops.kafka.plugins.module_utils._results.stored_logs import VoterEndpoint
from ansible_collections.kraftops.kafka.plugins.plugin_utils._artifact_components import components
from ansible_collections.kraftops.kafka.plugins.plugin_utils._deprecated_calls import accept_foreign
from ansible_collections.kraftops.kafka.plugins.plugin_utils._role_specs import read_role_defaults, read_role_specs


def cluster_plans(
    model: Any,
    hostvars: Any,
    hosts: Any,
    *,
    confirm: list[str] | str | None = None,
    unmanaged: Literal["report", "remove"] = "report",
    everything: bool | str = False,
    resume: str = "",
    digest_key: str = "",
    settle: bool | str = False,
    set_up: bool | str = True,
    old_clients: str = "",
    change_roles: list[str] | str | None = None,
    upgrade: bool | str = False,
    explain: bool | str = False,
) -> RunPlan:
    """Plan the changes of all clusters, from what the role kafka_plan has read from the `hosts`.

    confirm: the properties that may change although that destroys data. With the prefix `<cluster>:`, one counts only for that cluster.
    unmanaged: what to do about dynamic properties that are neither in the inventory nor in a file.
    everything: restart every running node, even without a pending change.
    resume: with `everything`, skip the nodes that have served an open request of this kind, `restart` or `reboot`.
    settle: plan only the removal of dynamic values that are no longer needed after restarts.
    set_up: whether the run also sets up other components, such as exporters. The plan then has their differences.
    old_clients: the cluster whose upgrade may cut off clients that are too old for the new version.
    change_roles: the combined nodes that may become brokers.
    upgrade: whether the run may change the release line of Kafka, or go back to an older patch.
    explain: show the values that were chosen for every node, and not only for those where one of them changes.

    These keys of the result need an explanation:

    restart: the hosts to restart, in order.
    held: the stopped brokers that are held back at first, because their start could lose messages.
    disks: by running node whose directories change, what its turn has to do.
    staged: by host, what its file must defer until its turn. It omits nodes whose whole file must wait, and has no secrets in plain
        text.
    claimed: by host, the new properties to record as managed before anything is set live, so that a later plan knows what an
        interrupted or failed run has stored.
    dynamic_keys: by host, the managed properties that have a dynamic value after the plan. The host stores the list.
    until_restart: by cluster, those of them that have left the inventory. They are deleted after every node has restarted.
    leaving_quorum: the hosts that give up their vote at their turn.
    unregister: by cluster, the ids of brokers whose registration as a controller is left over.
    waiting: by host, the changes that wait for a restart of the running process, even while other changes are refused.
    """
    use_key(digest_key)
    parsed = from_plain(model)
    options = untag_value(
        {
            "confirm": confirm,
            "unmanaged": unmanaged,
            "everything": everything,
            "resume": resume,
            "settle": settle,
            "set_up": set_up,
            "old_clients": old_clients,
            "change_roles": change_roles,
            "upgrade": upgrade,
            "explain": explain,
        }
    )
    results, plans = read_results(hostvars, hosts), []
    for name, cluster in parsed.clusters.items():
        answered = {host: results[host] for host in cluster.nodes if host in results}
        if answered:
            plans.append(plan_cluster(parsed, name, answered, read_options(options, name)))
    return merge_plans(plans)


def data_questions(properties: Any, state: Any, configs: Any = None) -> RetentionQuestion:
    """Find out what to read from a broker's disks before a change can be judged.

    Usually there is nothing to read, which saves time on large brokers. `properties` are the desired ones, and `configs` the live ones,
    or None if the broker did not answer. The result has the directories to remove, and the limits of retention that become shorter.
    """
    return find_questions(untag_value(properties), untag_value(state), untag_value(configs))


def minimum_rises(model: Any, hostvars: Any, cluster: Any) -> bool:
    """Tell whether a run raises the min.insync.replicas of a cluster. Only then must the plan look at the topics."""
    found = from_plain(model).clusters[str(cluster)]
    return find_lower_minimum(found, read_results(hostvars, found.nodes)) is not None


def plan_summary(plan: Any, turns: Any, report: Any = "", start_timeout: Any = 0, left_alone: Any = ()) -> list[str]:
    """Summarize the live changes, restarts and refusals of a plan, and estimate its duration.

    `report` is that of an earlier run, as JSON. It gives the duration of each turn, and the average for nodes that it lacks. Without
    it, only the limit `start_timeout` is known.
    """
    measured = turn_seconds(_parse_report(untag_value(report, templated=False)))
    return summary_lines(
        untag_value(plan, templated=False),
        untag_value(turns),
        measured,
        int(start_timeout),
        [str(host) for host in untag_value(left_alone)],
    )


def _parse_report(report: Any) -> dict[str, Any]:
    """Parse a report; return an empty one if it is invalid."""
    if isinstance(report, dict):  # ansible-core before 2.19 parses a variable whose text is JSON
        return report
    try:
        found = json.loads(report or "{}")
    except ValueError:
        return {}
    return found if isinstance(found, dict) else {}


def changing_hosts(hosts: Any, hostvars: Any) -> list[str]:
    """Return all hosts if the plan changes or restarts running nodes, or else none, so that Ansible skips the whole play."""
    results = read_results(hostvars, hosts)
    turns = find_decision(results, "turns")
    changes = find_decision(results, "plan").get("changed") or turns.get("first") or turns.get("last")
    return list(results) if changes else []


def feature_plan(model: Any, hostvars: Any, cluster: Any, release: Any = "") -> FeaturePlanResult:
    """Plan which features of a cluster to finalize, by comparing them with those of a new cluster of the declared version.

    `release` is what the operator has confirmed: a release such as 4.4, or `kraft.version`, which is planned only on its own.
    """
    parsed, name = from_plain(model), str(untag_value(cluster))
    results = read_results(hostvars, parsed.clusters[name].nodes)
    return plan_features(parsed, name, results, str(untag_value(release))).as_dict()


def other_versions(model: Any, hostvars: Any, cluster: Any) -> list[str]:
    """List the nodes that do not run the declared version of Kafka, except blank ones and those that did not answer."""
    found = from_plain(model).clusters[str(untag_value(cluster))]
    results = read_results(hostvars, found.nodes)
    return [host for host, result in results.items() if result.version not in ("", found.version)]


def joining_controllers(hosts: Any, hostvars: Any) -> list[str]:
    """List the controllers that still have to join the quorum. Those of a new cluster are voters from the start."""
    results = read_results(hostvars, untag_value(hosts))
    model = find_decision(results, "model")
    return find_joining(from_plain(model), results) if model else []


def moved_controllers(hosts: Any, hostvars: Any) -> list[str]:
    """List the controllers with another address than the quorum has recorded, except those that still have to restart with it."""
    results = read_results(hostvars, untag_value(hosts))
    plain = find_decision(results, "model")
    if not plain:
        return []
    model = from_plain(plain)
    moved: list[str] = []
    for name in model.clusters:
        moved += find_arrived(model, name, results)
    return moved


def controller_listeners(model: Any, host: Any) -> list[VoterEndpoint]:
    """Return the listeners of a controller, as the quorum records them and kafka_quorum_voter takes them."""
    typed = from_plain(model)
    node = typed.nodes[str(untag_value(host))]
    return controller_endpoints(typed.clusters[node.cluster], node)


def removal_plan(model: Any, hostvars: Any, hosts: Any, nodes: Any) -> RemovalPlan:
    """Plan the removal of nodes from a cluster.

    The brokers that stay must be able to hold all replicas, and the controllers that stay must keep a majority. `nodes` are inventory
    names, or ids for nodes that are in no inventory.

    These keys of the result need an explanation:

    brokers, voters, controllers: the ids of those that leave.
    drain: the leaving brokers that have replicas.
    hosts, undone: the hosts that the run stops, and those that it cannot stop because they are down.
    cordon, uncordon: operations for kafka_configs, between which the brokers get no new replicas. They are empty before Kafka 4.3.
    after, later: what to do afterwards, and what to know if Kafka cannot forget the controllers yet.
    """
    wanted = list(dict.fromkeys(split_items(untag_value(nodes))))
    return plan_removal(from_plain(model), read_results(hostvars, hosts), wanted).as_dict()


# Without a folder, nothing is written.
UNNAMED = "kafka"


def check_inventory(groups: Mapping[str, list[str]], variables: Mapping[str, Any]) -> InventoryCheck:
    """Check an inventory as validate.yml does."""
    return inventory_check(groups, variables, read_role_defaults(), read_role_specs(), components)


def adoption_plan(hosts: Any, hostvars: Any, folder: Any = "") -> dict[str, Any]:
    """Describe a running cluster of another installation as an inventory, from the results of kafka_installation_info.

    The cluster gets the name of the `folder` of the new inventory.
    """
    results = read_results(hostvars, hosts)
    answers = {host: result.installations for host, result in results.items()}
    connections = {host: result.connection for host, result in results.items()}
    name = os.path.basename(str(untag_value(folder)).rstrip("/")) or UNNAMED
    return asdict(plan_adoption(name, answers, connections, check_inventory))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filters by name."""
        return {
            "_adoption_plan": adoption_plan,
            "_changing_hosts": changing_hosts,
            "_cluster_plans": accept_foreign(cluster_plans),
            "_controller_listeners": controller_listeners,
            "_data_questions": data_questions,
            "_feature_plan": feature_plan,
            "_joining_controllers": joining_controllers,
            "_minimum_rises": minimum_rises,
            "_moved_controllers": moved_controllers,
            "_other_versions": other_versions,
            "_plan_summary": plan_summary,
            "_removal_plan": removal_plan,
        }
