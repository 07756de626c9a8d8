# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Apply all rules, and order what they find: causes before their effects, then risks, then what could not be checked."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import chain

from .._base.problems import list_hosts
from .._base.text import shorten_names
from . import (
    rules_clients,
    rules_cluster,
    rules_connect,
    rules_connections,
    rules_consumers,
    rules_copies,
    rules_denials,
    rules_hosts,
    rules_monitoring,
    rules_network,
    rules_packets,
    rules_processes,
    rules_quotas,
    rules_rebalances,
    rules_slow,
    rules_throttles,
    rules_transactions,
    rules_unread,
    rules_upkeep,
    rules_writes,
)
from .ask_copies import list_unread
from .case import Case, Host
from .case_workers import list_connect_gaps
from .rule import Finding, Rule, Stage, Subject

# Within a stage, findings come in this order.
FILES = (
    rules_hosts,
    rules_copies,
    rules_processes,
    rules_slow,
    rules_upkeep,
    rules_connections,
    rules_network,
    rules_packets,
    rules_throttles,
    rules_cluster,
    rules_unread,
    rules_monitoring,
    rules_denials,
    rules_writes,
    rules_quotas,
    rules_rebalances,
    rules_clients,
    rules_transactions,
    rules_consumers,
    rules_connect,
)
_DEFINITIONS = chain.from_iterable(vars(file).values() for file in FILES)
RULES = sorted((rule for rule in _DEFINITIONS if isinstance(rule, Rule)), key=lambda rule: rule.stage)
# What keeps Connect from using a cluster.
OUTAGES = (
    rules_cluster.find_quorum_lost,
    rules_cluster.find_partitions_offline,
    rules_cluster.find_partitions_under_minimum,
)
PARTS = {
    "units": "the processes",
    "disks": "the disks",
    "topic_sizes": "the sizes of the topics",
    "kernel": "the kernel's messages",
    "connections": "the ports of other hosts",
    "certificates": "the certificates",
    "canaries": "the canary",
    "process": "Kafka's process",
    "answer": "the node's responses to requests",
    "metadata_log": "the controllers' addresses in the metadata log",
    "logs": "Kafka's logs",
    "last_words": "Kafka's last error",
    "metrics": "requests, quotas and the log cleaner",
    "usage": "the use of CPU, memory, disks and links",
    "paths": "packet loss",
    "rejections": "rejected writes and connections",
    "pauses": "garbage collection",
    "scrapes": "the scrapes of Prometheus",
    "worker": "the Connect worker",
    "worker_metrics": "Connect's rebalances and skipped records",
}


@dataclass(frozen=True)
class Entry:
    """A finding in the report."""

    cluster: str
    rule: Rule
    stage: Stage
    finding: Finding

    @cached_property
    def is_of_hosts(self) -> bool:
        """Whether any problem on its hosts may be the cause. A client's host, or a node that only reports the finding, does not count."""
        has_own_cause = self.finding.explains or any(
            subject.kind not in ("replica", "canary") for subject in self.finding.about
        )
        return self.stage <= Stage.CLIENT and self.stage != Stage.MONITORING and not has_own_cause

    @cached_property
    def subjects(self) -> frozenset[Subject]:
        """What the finding affects. That includes its nodes, if they are running but not doing their work."""
        # A broker that turns a client away is doing its work, unless the client is the canary or replicas are missing.
        is_refusal = self.stage == Stage.CLIENT and not self.finding.about
        hosts = self.finding.hosts if self.is_of_hosts and self.stage >= Stage.NODE and not is_refusal else ()
        return self.finding.about | {Subject("node", host) for host in hosts}


def apply_rules(cases: Iterable[Case]) -> list[Entry]:
    """Return the findings of all cases in their order."""
    entries: list[Entry] = []
    for case in cases:
        for rule in RULES:
            findings = list(rule.check(case))
            if rule in (rules_unread.find_node_unread, rules_unread.find_cluster_unread):
                findings = [finding for finding in findings if not _has_known_cause(case, finding, entries)]
            for finding in sorted(merge_findings(findings), key=lambda merged: -merged.weight):
                # Whatever else is wrong with a monitoring host, Kafka works and is watched.
                counts = not finding.is_minor and (case.nodes or rule.stage == Stage.MONITORING)
                entries.append(Entry(case.name, rule, rule.stage if counts else Stage.RISK, finding))
    return _put_causes_first(sorted(entries, key=_rank))


def _has_known_cause(case: Case, finding: Finding, entries: Iterable[Entry]) -> bool:
    """Return whether the hosts of a finding already have a problem that can keep a node from answering."""
    clients = {host.name for host in case.workers if not host.node}
    return any(
        entry.cluster == case.name and entry.stage <= Stage.NODE and set(finding.hosts) <= set(entry.finding.hosts)
        for entry in entries
        if not (entry.finding.hosts and clients.issuperset(entry.finding.hosts))
    )


def _rank(entry: Entry) -> tuple[Stage, bool, bool]:
    """Return the place of an entry. Kafka's slight problems lead the risks, and those of the monitoring come next."""
    leads = entry.finding.is_minor and entry.rule.stage != Stage.MONITORING
    return entry.stage, not leads, entry.rule.stage == Stage.RISK


def _explains(cause: Entry, effect: Entry) -> bool:
    # The monitoring hosts serve all clusters.
    is_related = cause.cluster == effect.cluster or effect.rule.stage == Stage.MONITORING
    shared = cause.finding.explains & effect.subjects
    # A mirror also logs in to its source.
    if shared and not is_related and Subject("cluster", cause.cluster) in effect.subjects:
        return any(subject.kind == "login" for subject in shared)
    return cause is not effect and is_related and bool(shared)


def _put_causes_first(entries: list[Entry]) -> list[Entry]:
    """Move each finding that explains an earlier one to the place right before it, and give it that stage."""
    causes = [entry for entry in entries if entry.finding.explains]
    ordered: list[Entry] = []
    placed: set[int] = set()

    def place(entry: Entry, stage: Stage) -> None:
        if id(entry) not in placed:
            placed.add(id(entry))
            for cause in (cause for cause in causes if _explains(cause, entry)):
                place(cause, stage)
            ordered.append(replace(entry, stage=stage))

    for entry in entries:
        place(entry, entry.stage)
    return ordered


def merge_findings(findings: Iterable[Finding]) -> Iterator[Finding]:
    """Merge findings that say the same thing. Evidence that applies to only some hosts is prefixed with their names."""
    same: dict[str, list[Finding]] = {}
    for finding in findings:
        same.setdefault(finding.what, []).append(finding)
    for group in same.values():
        hosts = list(dict.fromkeys(chain.from_iterable(finding.hosts for finding in group)))
        owners: dict[str, dict[str, None]] = {}
        for finding in group:
            for text in finding.evidence:
                owners.setdefault(text, {}).update(dict.fromkeys(finding.hosts))
        evidence = [
            text if len(names) == len(hosts) else f"{list_hosts(names)}: {text}" for text, names in owners.items()
        ]
        about = frozenset(chain.from_iterable(finding.about for finding in group))
        explains = frozenset(chain.from_iterable(finding.explains for finding in group))
        is_minor = all(finding.is_minor for finding in group)
        weight = sum(finding.weight for finding in group)
        yield group[0]._replace(
            hosts=hosts, evidence=evidence, about=about, explains=explains, is_minor=is_minor, weight=weight
        )


def find_effects(cause: Entry, entries: Iterable[Entry]) -> list[Entry]:
    """Return the findings that one explains, and the later ones about the same hosts, which may follow from it."""
    # There may be thousands of groups, and comparing all pairs would take minutes.
    if cause.stage >= Stage.CLIENT and not cause.finding.explains:
        return []
    return [entry for entry in entries if _explains(cause, entry) or _may_follow(cause, entry)]


def _may_follow(cause: Entry, effect: Entry) -> bool:
    if effect.stage != Stage.RISK and effect.rule.stage == Stage.CONNECT:
        is_own_host = cause.stage == Stage.HOST and bool(set(effect.finding.hosts) & set(cause.finding.hosts))
        return is_own_host or (cause.rule in OUTAGES and Subject("cluster", cause.cluster) in effect.subjects)
    return (
        effect.cluster == cause.cluster
        and cause.stage < effect.stage
        and cause.stage != Stage.MONITORING
        and effect.is_of_hosts
        and bool(set(effect.finding.hosts) & set(cause.finding.hosts))
    )


def list_unchecked(case: Case) -> list[str]:
    """Return what could not be checked, and why."""
    hosts: dict[tuple[str, str], list[str]] = {}
    for host in case.hosts.values():
        gaps = [(PARTS[part], why) for part, why in host.symptoms.get("unread", {}).items()]
        if not host.asked or host.is_silent:
            gaps.append(("everything", host.failure if host.asked else "outside --limit"))
        elif host.failed:
            gaps.append(
                (
                    "mounts, names and the clock" if host.symptoms else "processes, ports, certificates and logs",
                    host.failure,
                )
            )
        gaps += _list_missing_series(host)
        if why := host.symptoms.get("metrics", {}).get("unwatched"):
            gaps.append(("request times and rejected writes", why))
        if host.logs.get("cut"):
            gaps.append(("older events in Kafka's logs", "there are too many"))
        for gap in gaps:
            hosts.setdefault(gap, []).append(host.name)
    return [
        *(f"{what} on {list_hosts(names)}: {why}" for (what, why), names in hosts.items()),
        *_list_cluster_gaps(case),
        *list_unread(case),
        *list_connect_gaps(case),
    ]


def _list_missing_series(host: Host) -> list[tuple[str, str]]:
    """Return the metrics that a broker's exporter lacks. A broker that is still starting has no such beans yet."""
    metrics = host.symptoms.get("metrics")
    if not metrics or not host.node or not host.node.is_broker or not host.follows or host.held:
        return []
    lacking = "the JMX exporter has no series for"
    install = "kraftops.kafka.site installs the collection's exporter rules"
    return [
        *([] if metrics["held"] else [("quotas", f"{lacking} them; {install}")]),
        *([("the log cleaner", f"{lacking} it")] if metrics["dead_cleaners"] is None else []),
        *(
            [("request times", f"{lacking} their means; {install}")]
            if host.requests and not host.requests["times"]
            else []
        ),
    ]


def _list_cluster_gaps(case: Case) -> Iterator[str]:
    if not case.nodes:
        return
    if not case.quorums and not rules_cluster.is_quorum_lost(case):
        yield f"the quorum of {case.name}: no node could be queried"
    if rules_network.are_clients_apart(case):
        yield f"the client port of {case.name}: it is closed to all brokers, perhaps on purpose"
    if case.has_canary and not case.canary:
        yield f"whether clients can use {case.name}: no recent canary result was read"
    if case.state is None:
        yield f"partitions, throttles and consumer groups of {case.name}: {case.no_state}"
        return
    if case.state.stale:
        [asked] = case.name_nodes([case.state.asked])
        yield f"whether the partitions of {case.name} are still as {asked} last knew them: no broker has current metadata"
    if unread := [group for group in case.state.unread_groups if not case.policy_of(group).ignore]:
        yield f"the lag of {shorten_names(unread)} in {case.name}: Kafka did not report it (share groups need Kafka 4.2 or later)"
    for node_id, why in case.state.silent.items():
        yield f"disks, throttles and groups of {case.name_nodes([node_id])[0]}: {why}"
