# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Another version of Kafka: which playbook may roll it out, and what must be true of the whole cluster before the first node changes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Optional

from .._base.next_step import DIAGNOSE, NextStep, Refusal
from .._base.text import shorten_names
from .._base.values import BadValueError
from .._base.versions import describe_hop, find_barrier, is_newer_patch, minor_of, to_stay_on
from .._config.property_check import check_value
from .._config.property_types import TOPIC, find_definition
from .._model.model import Model
from .._model.results import RunResults, find_decision
from .._results.health import ClientInfoResult, FeatureInfoResult
from .._results.preflight import PreflightResult
from .difference import FORBIDDEN, RESTART, Difference
from .features import find_feature_info
from .node_input import Cluster, NodeState

KAFKA = "Kafka"


def compare_versions(node: NodeState, cluster: Cluster) -> list[Difference]:
    """Return the change of a node's version, refused if this run must not make it."""
    running, wanted = node.loaded_version, node.version
    if running is None or running == wanted:
        return []
    if barrier := find_barrier(running, wanted, cluster.metadata_level):
        return [_refuse(node.host, KAFKA, running, wanted, barrier)]
    if other := _find_other_playbook(node, cluster):
        return [_refuse(node.host, KAFKA, running, wanted, *other)]
    return [Difference(node.host, KAFKA, running, wanted, RESTART, describe_hop(running, wanted), RESTART)]


def _find_other_playbook(node: NodeState, cluster: Cluster) -> Optional[Refusal]:
    """Return what must be run instead of this playbook, or before it."""
    running = str(node.loaded_version)
    newer_patch = is_newer_patch(running, node.version)
    keep = f"kafka_version: {to_stay_on(running)}"
    roll_out = f"Set {keep} to keep the running version. Only to roll out Kafka {node.version}"
    if cluster.upgrade_begun:
        roll_out = f"Continue the change to Kafka {node.version}"
    if not cluster.installs:
        playbook = "site" if newer_patch else "upgrade"
        return Refusal(
            f"this playbook does not change Kafka's version. Run kraftops.kafka.{playbook} first",
            NextStep(roll_out, playbook),
        )
    if newer_patch:
        return None
    if not cluster.upgrade:
        why = f"only kraftops.kafka.upgrade rolls out this change. To keep the running version, set {keep}"
        return Refusal(why, NextStep(roll_out, "upgrade", instead=True))
    # Later, a node that did not come back with one version must be able to start with the other.
    if not node.running and not cluster.upgrade_begun:
        # site.yml starts no node while the inventory has another version.
        step = NextStep(f"Set {keep} until all nodes are serving, and start the stopped nodes", "site", instead=True)
        return Refusal("not running. Start it with its current version first, and check that it is serving", step)
    return None


def _refuse(host: str, what: str, old: str, new: str, why: str, step: Optional[NextStep] = None) -> Difference:
    return Difference(host, what, old, new, FORBIDDEN, why, refused=True, step=step)


@dataclass(frozen=True)
class Upgrade:
    """What another version means for the whole cluster: refusals that concern no single node, and lines to print."""

    obstacles: tuple[Difference, ...] = ()
    lines: tuple[str, ...] = ()


def plan_upgrade(model: Model, name: str, nodes: Iterable[NodeState], results: RunResults, confirmed: bool) -> Upgrade:
    """Return the upgrade of a cluster; empty if every node runs the declared version, or lacks only a newer patch.

    `confirmed` is whether it may cut off old clients.
    """
    others = {str(node.loaded_version) for node in nodes if node.loaded_version not in (None, node.version)}
    before = sorted(version for version in others if not is_newer_patch(version, model.clusters[name].version))
    if not before:
        return Upgrade()
    features = find_feature_info(results)
    obstacles = _find_obstacles(model, name, find_decision(results, "preflight"), features)
    answers = {}
    for result in results.values():
        for answer in result.clients.get("results", []):
            answers[answer["item"]] = answer
    clients = Upgrade() if confirmed else check_clients(name, before, model.clusters[name].version, answers)
    return Upgrade(
        (*obstacles, *clients.obstacles), (*_describe_upgrade(model, name, before, features), *clients.lines)
    )


def check_clients(name: str, before: Iterable[str], version: str, answers: Mapping[str, ClientInfoResult]) -> Upgrade:
    """Refuse a new major release if it does not serve some clients (KIP-896). `answers` are those of kafka_client_info, by broker."""
    if all(minor_of(old)[0] >= minor_of(version)[0] for old in before):
        return Upgrade()
    seen: dict[str, set[str]] = {}
    for host, answer in answers.items():
        for item in answer["deprecated"]:
            software = "" if item["software"].startswith("unknown") else f" of {item['software']}"
            seen.setdefault(f"{item['request']} version {item['version']}{software}", set()).add(host)
    fix = f"Upgrade these clients, then confirm: -e kafka_confirm_old_clients={name}"
    step = NextStep("When the old clients are upgraded", "upgrade", {"kafka_confirm_old_clients": name}, instead=True)
    obstacles = []
    for request, hosts in sorted(seen.items()):
        why = f"old clients have sent this request to {shorten_names(sorted(hosts))} since the last restart. {fix}"
        obstacles.append(_refuse(name, request, "served", "rejected", why, step))
    silent = sorted(host for host, answer in answers.items() if not answer["answered"])
    lines = [f"{host}: not checked for clients older than 2.1: its JMX exporter did not answer." for host in silent]
    return Upgrade(tuple(obstacles), tuple(lines))


def _find_obstacles(
    model: Model, name: str, decision: PreflightResult, features: FeatureInfoResult
) -> list[Difference]:
    """Return the refusals. `decision` is the preflight's, `features` is what kafka_feature_info returned, empty if it did not run."""
    version, obstacles = model.clusters[name].version, list(_find_silent(model, name, decision))
    if not features.get("finalized"):
        why = (
            f"no broker answered, so nothing is known about the cluster: {features.get('reason') or 'it was not asked'}"
        )
        return [*obstacles, _refuse(name, KAFKA, "unknown", version, why, DIAGNOSE)]
    known = {node.node_id for node in model.nodes_of(name)}
    for broker in sorted(set(features["registered"]["brokers"]) - known):
        why = (
            "not in the inventory, and no new feature could ever be finalized while its old version is registered. "
            f"Add it to the inventory, or run kraftops.kafka.remove with kafka_remove={broker}"
        )
        step = NextStep(
            "If the brokers not in the inventory are gone for good", "remove", {"kafka_remove": str(broker)}
        )
        obstacles.append(_refuse(name, f"broker {broker}", "registered", "registered", why, step))
    return [*obstacles, *_check_topics(name, version, features["topic_configs"])]


def _find_silent(model: Model, name: str, decision: PreflightResult) -> Iterator[Difference]:
    cluster, answered = model.clusters[name], {*decision.get("nodes", {}), *decision.get("left_alone", {})}
    for host in cluster.nodes:
        if host not in answered:
            why = "did not answer. Bring the host back, or skip it on purpose (kafka_maintenance: true)"
            step = NextStep(f"Make {host} reachable, or give it kafka_maintenance: true", "upgrade", instead=True)
            yield _refuse(host, KAFKA, "unknown", cluster.version, why, step)


def _check_topics(name: str, version: str, topics: Mapping[str, Mapping[str, str]]) -> Iterator[Difference]:
    """Yield the configs with which a broker of this version would not load a topic; topics with the same config share a line."""
    bad: dict[tuple[str, str, str], list[str]] = {}
    for topic, configs in topics.items():
        for key, value in configs.items():
            definition = find_definition(key, version, TOPIC)
            try:
                if definition is not None:
                    check_value(definition, value, value)
            except BadValueError as problem:
                bad.setdefault((key, value, problem.fix), []).append(topic)
    for (key, value, fix), named in bad.items():
        why = f"topic {shorten_names(named)}: Kafka {version} does not accept this value. {fix} (kafka-configs, or kafka_topics)"
        yield _refuse(name, key, value, value, why)


def _describe_upgrade(model: Model, name: str, before: list[str], features: FeatureInfoResult) -> list[str]:
    """Return how another version is rolled out, what was checked, and how to roll back."""
    version = model.clusters[name].version
    level = features.get("finalized", {}).get("metadata.version", "unknown")
    lines = [
        f"{name}: kraftops.kafka.upgrade changes {' and '.join(before)} to {version} in a rolling restart; kraftops.kafka.site refuses to.",
        f"{name}: checked: Java of each host, properties, topics, registered brokers, and metadata.version {level}.",
        f"{name}: to roll back, run kraftops.kafka.upgrade with the old kafka_version. "
        "That works until kraftops.kafka.finalize has been run.",
    ]
    # Old librdkafka sends its nonce twice (its pull request 4895), which Kafka 3.9 accepts and does not count.
    has_scram = model.clusters[name].login_servers or any(node.logins for node in model.nodes_of(name))
    if has_scram and minor_of(before[0])[0] < 4 <= minor_of(version)[0]:
        lines.append(f"{name}: check your clients: librdkafka before 2.6.1 cannot log in to Kafka 4 with a password.")
    known = {node.node_id for node in model.nodes_of(name)}
    unlisted = sorted(set(features.get("registered", {}).get("controllers", [])) - known)
    lines += [
        f"{name}: controller {node_id} is registered but not in the inventory; "
        "it will block kraftops.kafka.finalize (docs/kafka_upgrade.md)."
        for node_id in unlisted
    ]
    return lines
