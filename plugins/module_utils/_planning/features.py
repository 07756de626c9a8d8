# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which features of a cluster can be finalized after an upgrade, what each means, and what prevents finalizing."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import TypedDict

from .._base.next_step import AGAIN, DIAGNOSE, NO_LIMIT, NextStep, Refusal, list_steps
from .._base.text import shorten_names
from .._base.versions import METADATA, minor_of, release_features, select_higher
from .._model.model import Cluster, Model
from .._model.results import RunResults, find_decision
from .._results.health import FeatureInfoResult
from .._results.next_steps import PlainNextStep

# The kind of quorum: the controllers are a list in every file (0), or recorded in the metadata log (1; KIP-853).
KRAFT = "kraft.version"
# The first release line that can raise it (KAFKA-16538).
DYNAMIC_SINCE = (4, 1)
ELR = "eligible.leader.replicas.version"
LOWERED = "can be lowered again (kafka-features downgrade)"
# What a feature is for, and whether its level can be lowered.
MEANINGS = {
    KRAFT: (
        "a dynamic quorum: controllers can be added, replaced and removed, and the cluster can switch to TLS",
        "cannot be undone",
    ),
    METADATA: ("the format of the metadata log, which older versions cannot read", "cannot be undone"),
    "transaction.version": ("a new producer epoch per transaction, to prevent hanging ones (KIP-890)", LOWERED),
    "group.version": ("the new protocol of consumer groups (KIP-848)", LOWERED),
    ELR: ("leaders that hold all acknowledged data, even if the whole ISR is lost (KIP-966)", LOWERED),
    "share.version": ("share groups (KIP-932)", LOWERED),
    "streams.version": ("the protocol of streams groups (KIP-1071)", LOWERED),
}


class FeaturePlanResult(TypedDict):
    """The result of the filter feature_plan."""

    levels: dict[str, int]
    problems: list[str]
    lines: list[str]
    next_steps: list[PlainNextStep]


@dataclass(frozen=True)
class FeaturePlan:
    """The levels to finalize in a cluster, in order, what prevents it, and both as text."""

    levels: dict[str, int]
    problems: list[str]
    lines: list[str]
    steps: list[NextStep]
    """The next steps for the problems; if there are no problems, the steps to take if Kafka refuses a level."""

    def as_dict(self) -> FeaturePlanResult:
        """Return it as plain data."""
        return {
            "levels": self.levels,
            "problems": self.problems,
            "lines": self.lines,
            "next_steps": list_steps(self.steps),
        }


def find_feature_info(results: RunResults) -> FeatureInfoResult:
    """Return what kafka_feature_info returned on one of the hosts; empty if it did not run."""
    for result in results.values():
        if "registered" in result.features:
            return result.features
    return {}


def plan_features(model: Model, name: str, results: RunResults, release: str) -> FeaturePlan:
    """Plan one cluster; `release` is what the operator typed to confirm, such as 4.4 or kraft.version, or empty for a preview."""
    cluster = model.clusters[name]
    features = find_feature_info(results)
    present = features.get("finalized", {})
    if not present:
        why = f"{name}: the cluster did not answer: {features.get('reason') or 'it was not asked'}."
        return FeaturePlan({}, [why], [], [DIAGNOSE])
    wanted = {KRAFT: 1} if release == KRAFT else release_features(cluster.version)
    levels = select_higher(wanted, present)
    texts = [_describe_step(feature, present.get(feature, 0), level) for feature, level in levels.items()]
    if not levels:
        what = f"{KRAFT} is" if release == KRAFT else f"all features of Kafka {cluster.version} are"
        texts = [f"{what} finalized."]
    lines = [f"{name}: {text}" for text in (*texts, *_describe_quorum(cluster, present, release))]
    if not levels:
        return FeaturePlan({}, [], lines, [])
    problems = [
        *_find_other_versions(cluster, results),
        *_check_release(cluster, release),
        *_check_elr(levels, features),
    ]
    return FeaturePlan(
        levels,
        [f"{name}: {problem.reason}" for problem in problems],
        [*lines, *_list_strangers(model, cluster, features)],
        [problem.step for problem in problems] or _advise_strangers(model, cluster, features),
    )


def _describe_step(feature: str, now: int, then: int) -> str:
    meaning, rollback = MEANINGS[feature]
    return f"{feature}: {now} → {then}: {meaning}; {rollback}."


def _describe_quorum(cluster: Cluster, present: Mapping[str, int], release: str) -> Iterator[str]:
    """Yield what to do about a static quorum. Making it dynamic is not part of a release, so it needs its own confirmation."""
    if release != KRAFT and not present.get(KRAFT) and minor_of(cluster.version) >= DYNAMIC_SINCE:
        yield f"{_describe_step(KRAFT, 0, 1)} To finalize it, type kafka_finalize={KRAFT}."
    elif cluster.quorum_voters and (release == KRAFT or present.get(KRAFT)):
        yield "Once the quorum is dynamic, remove kafka_quorum_voters from the inventory, and run kraftops.kafka.site. No node restarts."


def _find_other_versions(cluster: Cluster, results: RunResults) -> Iterator[Refusal]:
    """Yield the nodes that do not run the declared version: one that is left behind could never join again."""
    silent = [host for host in cluster.nodes if host not in results or "report" not in results[host].report]
    if silent:
        yield Refusal(
            f"{shorten_names(silent)} did not answer. Finalizing needs every node: bring them back first.",
            NextStep("When all hosts can be reached, run again with all of them", AGAIN, limit=NO_LIMIT),
        )
    others: dict[str, list[str]] = {}
    for host in cluster.nodes:
        if host not in silent and results[host].version != cluster.version:
            others.setdefault(results[host].version or "an unknown version", []).append(host)
    left_alone = find_decision(results, "preflight").get("left_alone", {})
    for version, hosts in others.items():
        skipped = [f"{host} ({left_alone[host]})" for host in hosts if host in left_alone]
        first = (
            f". It skips {shorten_names(skipped)}: fix that, or delete the host from the inventory" if skipped else ""
        )
        yield Refusal(
            f"still on {version}, not {cluster.version}: {shorten_names(hosts)}. Run kraftops.kafka.upgrade first.",
            NextStep(f"Complete the upgrade first{first}", "upgrade"),
        )


def _check_release(cluster: Cluster, release: str) -> Iterator[Refusal]:
    major, minor = minor_of(cluster.version)
    if release == KRAFT:
        if (major, minor) < DYNAMIC_SINCE:
            yield Refusal(
                f"Kafka {cluster.version} cannot make a static quorum dynamic. Upgrade to 4.1 or later first.",
                NextStep("Set kafka_version to 4.1 or later, and roll it out", "upgrade"),
            )
    elif release and release not in (f"{major}.{minor}", cluster.version):
        confirmation = {"kafka_finalize": f"{cluster.name}:{major}.{minor}"}
        yield Refusal(
            f"kafka_finalize = {release}, but the cluster runs {cluster.version}. Type kafka_finalize={major}.{minor}.",
            NextStep(f"If you mean to finalize {major}.{minor}, which cannot be undone", "finalize", confirmation),
        )


def _check_elr(levels: Mapping[str, int], features: FeatureInfoResult) -> Iterator[Refusal]:
    """Refuse eligible leader replicas if the active controller's file would set another min.insync.replicas for the whole cluster."""
    values = {str(value) for value in features["min_insync_replicas"].values()}
    if ELR in levels and (len(values) != 1 or "" in values):
        listed = ", ".join(f"{value or 'none'} on {node}" for node, value in features["min_insync_replicas"].items())
        yield Refusal(
            f"{ELR} applies the active controller's min.insync.replicas to the whole cluster, but the controllers have different values "
            f"({listed or 'none answered'}). Run kraftops.kafka.site first.",
            NextStep("Declare the same min.insync.replicas for all controllers, and apply it", "site"),
        )


def _advise_strangers(model: Model, cluster: Cluster, features: FeatureInfoResult) -> list[NextStep]:
    """Return what to do if Kafka refuses a level, which it does while any registered node lacks it."""
    known = {node.node_id for node in model.nodes_of(cluster.name)}
    brokers = sorted(set(features["registered"]["brokers"]) - known)
    controllers = set(features["registered"]["controllers"]) - known
    gone = "If Kafka names a broker that is gone for good"
    steps = [NextStep(gone, "remove", {"kafka_remove": str(node_id)}) for node_id in brokers]
    if controllers:
        steps.append(
            NextStep(
                "If Kafka names a controller that is gone, register it once more, as docs/kafka_upgrade.md describes"
            )
        )
    return [*steps, NextStep("Fix the cause that Kafka reports above, then run again", AGAIN)]


def _list_strangers(model: Model, cluster: Cluster, features: FeatureInfoResult) -> Iterator[str]:
    known = {node.node_id for node in model.nodes_of(cluster.name)}
    registered = features["registered"]
    for kind, ids in (("broker", registered["brokers"]), ("controller", registered["controllers"])):
        for node_id in sorted(set(ids) - known):
            yield (
                f"{cluster.name}: {kind} {node_id} is registered but not in the inventory. If Kafka refuses because of it, "
                "see docs/kafka_upgrade.md."
            )
