# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter preflight, which checks the hosts' reports against the model."""

from __future__ import annotations

import dataclasses
from collections.abc import Collection, Iterable
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.confirmations import select_confirmed, split_items
from ansible_collections.kraftops.kafka.plugins.module_utils._base.next_step import list_steps
from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import (
    Advice,
    Problem,
    count_acknowledged,
    find_steps,
    format_finding,
    merge_findings,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._config.voter_addresses import advise_names
from ansible_collections.kraftops.kafka.plugins.module_utils._host.installation import find_predecessor
from ansible_collections.kraftops.kafka.plugins.module_utils._host.operating_systems import ARCHITECTURES
from ansible_collections.kraftops.kafka.plugins.module_utils._logging.preflight import judge_logs
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import Cluster, Model, from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight import cluster_identity as _identity
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.answers import (
    find_causes,
    find_reports,
    gather_answers,
    select_done,
    select_reports,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.authorities import judge_certificates
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.empty_starts import plan_questions
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.firewall import check_firewalls
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.found import check_found, refuse_own_security
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.listeners import check_renamed
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.machines import check_machines
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.maintenance import (
    advise_maintenance,
    left_alone,
    refuse_skipped,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.monitoring import check_monitors
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.nodes import check_cluster
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.roles import check_handover
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.security import (
    check_course,
    check_workers,
    describe_course,
    describe_next,
    find_voter_endpoints,
    plan_course,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.space import check_space
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.takeover import check_quorum, check_takeover
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.users import check_tags
from ansible_collections.kraftops.kafka.plugins.module_utils._results.preflight import (
    ClusterCertificates,
    FormatQuestion,
    NodeDecision,
    PreflightResult,
    SecurityProgress,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._tuning.text import advise_tuning
from ansible_collections.kraftops.kafka.plugins.module_utils._tuning.tune import tune_nodes
from ansible_collections.kraftops.kafka.plugins.plugin_utils._deprecated_calls import accept_others


def confirmed(value: Any) -> frozenset[str]:
    """Parse the confirmed directories: a list or, on the command line, comma-separated text."""
    return frozenset(item.rstrip("/") for item in split_items(value))


class Verdict:
    """Collects the findings about the hosts of a run."""

    def __init__(
        self,
        model: Model,
        hostvars: Any,
        replaced: Collection[str] = (),
        take_over: bool = False,
        leaving: Collection[str] = (),
    ) -> None:
        """Read the answers of all hosts."""
        self.replaced, self.take_over = replaced, take_over
        self.leaving = {name for name, node in model.nodes.items() if {name, str(node.node_id)} & set(leaving)}
        self.questions: dict[str, FormatQuestion] = {}
        answers, self.outside = gather_answers(read_results(hostvars, model.nodes))
        # Clusters without a node in the run are none of its business: their hosts may be down.
        chosen = {model.nodes[name].cluster for name in answers if name not in self.outside}
        self.answers = {name: answer for name, answer in answers.items() if model.nodes[name].cluster in chosen}
        reports = find_reports(self.answers)
        self.model = tune_nodes(model, reports)
        self.alone = left_alone([model.nodes[name] for name in self.answers], reports, {*replaced, *self.leaving})
        self.reports = {name: report for name, report in reports.items() if name not in self.alone}
        processes = {name: find_predecessor(report) for name, report in self.reports.items()}
        self.predecessors = {name: process for name, process in processes.items() if process}
        monitors = read_results(hostvars, model.monitoring)
        self.monitors = select_done({host: monitor.monitoring_report for host, monitor in monitors.items()})
        self.problems: list[Problem] = []
        self.warnings: list[Advice] = []
        self.steps: dict[str, int] = {}
        self.security: SecurityProgress = {"lines": [], "next": [], "voters": {}}

    def add(self, findings: tuple[Iterable[Problem], Iterable[Advice]]) -> None:
        """Add problems and warnings."""
        self.problems += findings[0]
        self.warnings += findings[1]

    def check_hosts(self) -> None:
        """Run all checks that do not depend on a cluster."""
        for name in (name for name in self.replaced if name not in self.model.nodes):
            fix = "Use the inventory name of the node that is replaced"
            self.problems.append(Problem("", "kafka_replace", name, "no host in group kafka has this name", fix))
        monitors = find_reports(self.monitors)
        staying = {name: report for name, report in self.reports.items() if name not in self.leaving}
        self.add(judge_logs(self.model, staying))
        self.warnings += advise_maintenance(self.alone)
        if self.take_over:
            self.warnings += advise_tuning(self.model.nodes[name] for name in staying if name not in self.outside)
        self.add(check_machines({**monitors, **self.reports}))
        self.add(check_monitors(self.model, monitors, find_causes(self.monitors)))

    def check_tags(self, run: Collection[str], skipped: Collection[str]) -> None:
        """Check that the run does not leave out what its new hosts need first."""
        hosts = [host for host in self.reports if self.take_over and host not in self.outside]
        for host in hosts:
            self.problems += check_tags(host, self.reports[host], run, skipped)

    def check_starts(self, run: Collection[str], skipped: Collection[str]) -> None:
        """Check that a full disk keeps no node of the run from starting or from staying up."""
        if {"all", "kafka"} & {*run} and "kafka" not in skipped:
            for host, report in self.reports.items():
                if host not in self.outside and host not in self.leaving:
                    self.problems += check_space(self.model.nodes[host], report)

    def check_certificates(self) -> dict[str, ClusterCertificates]:
        """Check the certificates of all hosts; return what is to say about those of each cluster."""
        reports = [*find_reports(self.answers).items(), *find_reports(self.monitors).items()]
        problems, clusters = judge_certificates(self.model, reports, self.outside)
        self.problems += problems
        return clusters

    def check_programs(self) -> None:
        """Check that the programs of each host are available for its architecture."""
        for name, report in {**find_reports(self.monitors), **self.reports}.items():
            missing = self.model.missing_programs.get(name, {}).get(ARCHITECTURES.get(report["machine"], ""), [])
            missing = missing + (
                [] if report["manifest"] else self.model.missing_programs.get(name, {}).get("blank", [])
            )
            self.problems += [Problem(**problem) for problem in missing]

    def check_firewalls(self) -> None:
        """Check the firewalls of all hosts, for the listeners that the nodes have after this run."""
        staying = {name: report for name, report in self.reports.items() if name not in self.leaving}
        self.add(check_firewalls(self.model, self.steps, staying, find_reports(self.monitors), self.outside))

    def check_cluster(self, cluster: Cluster, accepted: frozenset[str], lost: Any = ()) -> dict[str, NodeDecision]:
        """Check one cluster; return the decision for each of its nodes. `lost` is the data loss that the operator has confirmed."""
        nodes = [self.model.nodes[name] for name in cluster.nodes]
        seen = [node for node in nodes if node.name not in self.alone]
        for node in seen:
            if node.name in self.predecessors:
                accepted |= {f"{node.name}:{path}" for path in _identity.directories_of(node)}
        causes = find_causes({node.name: self.answers.get(node.name, {}) for node in seen})
        reports = select_reports(self.reports, cluster.nodes)
        problems, warnings = check_cluster(self.model, cluster, seen, reports, causes, find_reports(self.monitors))
        # A full or broken host is the usual reason to remove it.
        self.add(([item for item in problems if item.host not in self.leaving & reports.keys()], warnings))
        members = [
            dataclasses.replace(
                _identity.join_member(
                    node, self.reports.get(name), accepted, name not in self.outside, name in self.replaced
                ),
                left_alone=self.alone.get(name, ""),
                leaves=name in self.leaving,
            )
            for name, node in zip(cluster.nodes, nodes)
        ]
        decision = _identity.judge_cluster(cluster.name, members)
        self.problems += check_handover(cluster, members, decision)
        self.warnings += advise_names(self.model.controllers_of(cluster.name) if decision.first_start else ())
        staying = [] if decision.first_start else [item for item in members if not item.leaves]
        given_up = select_confirmed("kafka_confirm_data_loss", lost, cluster.name)
        self.questions[cluster.name], own = plan_questions(staying, decision.cluster_id, given_up)
        return {name: {**node, "guard": own.get(name, {})} for name, node in decision.nodes.items()}

    def find_informant(self, name: str) -> str:
        """Return a running node that this collection has set up, a broker if there is one; an empty string if there is none."""
        cluster = self.model.clusters[name]
        reports = select_reports(self.reports, (*cluster.brokers, *cluster.controllers))
        running = (host for host, report in reports.items() if report["kafka_active"] and host not in self.predecessors)
        return next(running, "")

    def check_nodes(self, name: str) -> None:
        """Check the nodes of a cluster that another installation has set up."""
        cluster = self.model.clusters[name]
        reports = select_reports(self.reports, cluster.nodes)
        bare = [host for host, report in reports.items() if host in self.outside and not report["manifest"]]
        self.problems += check_found(cluster, self.model.nodes, reports)
        for host, report in reports.items():
            node = self.model.nodes[host]
            self.problems += check_takeover(cluster, node, report, self.take_over, [] if host in self.outside else bare)
            self.problems += check_quorum(cluster, node, report)
            self.problems += check_renamed(node, report, cluster.listener_names)

    def check_security(self, name: str, secure: bool, confirmed: str) -> None:
        """Check the cluster's step between plaintext and TLS."""
        cluster = self.model.clusters[name]
        reports = select_reports(self.reports, cluster.nodes)
        course = plan_course(cluster, reports, secure)
        self.steps.update(course.after)
        if cluster.is_found:
            self.problems += [refuse_own_security(cluster)] * secure
            self.security["voters"][name] = []
            return
        self.add(check_course(cluster, course, reports, self.outside, confirmed))
        self.problems += check_workers(self.model, cluster, course)
        self.security["voters"][name] = find_voter_endpoints(cluster, course, self.model.controllers_of(name))
        if secure:
            self.security["lines"] += describe_course(cluster, course)
            self.security["next"] += describe_next(cluster, course, self.model.nodes_of(name))


def preflight(
    model: Any,
    hostvars: Any,
    accept_new_disk: Any = None,
    secure: Any = False,
    confirm_security: Any = "",
    replace: Any = "",
    take_over: Any = False,
    run_tags: Any = ("all",),
    skip_tags: Any = (),
    leaving: Any = (),
    confirm_data_loss: Any = (),
    starts: Any = False,
) -> PreflightResult:
    """Decide from the reports of host_info whether a run may change anything, and how to treat each node's disks.

    Hosts that were not asked are ignored, because the run does not change them. Nodes outside the run's limit are read from
    `__kafka_other_reports` of any node.

    accept_new_disk: the directories, each as `host:/directory`, that the operator has confirmed to be new or replaced.
    secure: whether this run takes the next step between plaintext and TLS.
    confirm_security: the cluster for which the operator has confirmed a step that opens it, or that cuts clients off.
    replace: the nodes that start with new disks, or on new hosts, under their old ids.
    take_over: whether this run sets nodes up, also those that another installation has set up before.
    leaving: the names or ids of the nodes that this run removes or uninstalls. Their disks need not be usable.
    confirm_data_loss: the hosts and topics whose messages are given up when a broker starts empty, and no other has a copy.
    starts: whether the run starts nodes. It then refuses those that a full disk stops.

    These keys of the result need an explanation:

    left_alone: the nodes to skip, with the reason (in maintenance, or a masked unit). They are treated as unavailable.
    predecessors: by host, the process of another installation that runs the node until its turn.
    informants: by cluster, a running node, in the run or not, that is asked if the first node of the run cannot be.
    security: its `voters` are the endpoints of controllers that must be in the quorum's record before the step.
    """
    typed = from_plain(model)
    verdict = Verdict(
        typed,
        hostvars,
        split_items(untag_value(replace)),
        bool(take_over and not secure),
        split_items(untag_value(leaving)),
    )
    accepted, decisions = confirmed(untag_value(accept_new_disk or [])), {}
    verdict.check_hosts()
    verdict.problems += refuse_skipped(verdict.alone, split_items(untag_value(replace)), accepted)
    verdict.check_tags(untag_value(run_tags), untag_value(skip_tags))
    if starts:
        verdict.check_starts(untag_value(run_tags), untag_value(skip_tags))
    verdict.check_programs()
    certificates = verdict.check_certificates()
    for cluster in typed.clusters.values():
        if any(name in verdict.answers for name in cluster.nodes):
            verdict.check_security(cluster.name, bool(secure), str(untag_value(confirm_security)))
            verdict.check_nodes(cluster.name)
            decisions.update(verdict.check_cluster(cluster, accepted, untag_value(confirm_data_loss)))
    verdict.check_firewalls()
    problems = merge_findings([dataclasses.asdict(problem) for problem in verdict.problems])
    warnings, acknowledged = typed.sift_warnings(verdict.warnings)
    lines = {
        "problems": [format_finding(problem) for problem in problems],
        "warnings": [format_finding(warning) for warning in warnings] + count_acknowledged(acknowledged),
    }
    return {
        "problems": problems,
        "warnings": warnings,
        "lines": lines,
        "next_steps": list_steps(find_steps(verdict.problems)),
        "nodes": decisions,
        "guard": verdict.questions,
        "left_alone": verdict.alone,
        "predecessors": verdict.predecessors,
        "informants": {name: verdict.find_informant(name) for name in typed.clusters},
        "certificates": certificates,
        "security": verdict.security,
    }


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_preflight": accept_others(preflight)}
