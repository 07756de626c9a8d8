# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filters that say what a run did, and what it did not complete."""

from __future__ import annotations

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.next_step import list_steps
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import find_decision, read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.resume import advise_rest, advise_turn
from ansible_collections.kraftops.kafka.plugins.module_utils._results.run_report import (
    ClusterReport,
    NodeReport,
    ReportDocument,
    RunRemarks,
    RunReport,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._run import change_report as reports
from ansible_collections.kraftops.kafka.plugins.module_utils._run.closing import describe_run
from ansible_collections.kraftops.kafka.plugins.module_utils._run.report import (
    alone_lines,
    beside_lines,
    find_silent,
    find_unstarted,
    find_worker_steps,
    lost_lines,
    pending_lines,
    silent_lines,
    stopped_lines,
    unknown_lines,
    unsettled_lines,
)

FORMAT = 1
PUT_OFF = "kafka_roll_deferred"  # a group of the play that comes after the other controllers
APART = "kafka_roll_apart"  # a group of the play that comes after the batches
QUIET = (reports.UNCHANGED, reports.OUTSIDE)


class Run:
    """The state of the run so far, from the hosts' variables."""

    def __init__(self, model: dict[str, Any], hostvars: Any, check: bool) -> None:
        """Read the results of all nodes, and the decisions, which are the same on all hosts."""
        self.model, self.check = model, check
        every = read_results(hostvars, [*model["nodes"], *model.get("monitoring", []), *model.get("workers", [])])
        self.results = {host: every[host] for host in model["nodes"]}
        self.plan = find_decision(self.results, "plan")
        self.turns = find_decision(self.results, "turns")
        self.left_alone: dict[str, str] = find_decision(self.results, "preflight").get("left_alone", {})
        self.beside = beside_lines(every)
        self.worker_steps = find_worker_steps(every)
        self.levels = next((why for result in self.results.values() if (why := result.failure("levels"))), "")
        # A group, because the second turn of such a node overwrites the results of the first one.
        self.put_off = [host for host, result in self.results.items() if PUT_OFF in result.groups]

    def cluster(self, name: str) -> ClusterReport:
        """Return the report of one cluster."""
        hosts = self.model["clusters"][name]["nodes"]
        plan = self.plan.get("clusters", {}).get(name, {})
        restart = plan["phases"][0]["restart"] if plan else []
        why = {item["host"]: item["reasons"] for item in restart}
        nodes = {host: self._node(host, why.get(host, [])) for host in hosts}
        return {
            "planned": [item["host"] for item in restart],
            "refused": plan.get("refused", False),
            "restarted": [host for host in self._order(nodes) if nodes[host]["result"] == reports.RESTARTED],
            "pending": [host for host in self.turns.get("pending", []) if host in hosts],
            "live": reports.live_changes(self.results[host] for host in hosts),
            "nodes": nodes,
        }

    def _node(self, host: str, why: list[str]) -> NodeReport:
        report = reports.node_report(self.results[host], why, self.left_alone.get(host, ""), self._waiting(host))
        report["deferred"] = host in self.put_off
        return reports.without_times(report) if self.check else report

    def _waiting(self, host: str) -> str:
        if host in self.turns.get("pending", []):
            return reports.PENDING
        return reports.NOT_REACHED if host in (*self.turns.get("first", []), *self.turns.get("last", [])) else ""

    def _order(self, nodes: dict[str, NodeReport]) -> list[str]:
        """Return a cluster's nodes in the order of their turns."""
        first = self.turns.get("first", [])
        put_off = [host for host in first if host in self.put_off]
        order = [host for host in first if host not in put_off] + put_off
        order += sorted(self.turns.get("last", []), key=lambda host: APART in self.results[host].groups)
        return [host for host in order if host in nodes]


def run_report(
    model: Any,
    hostvars: Any,
    hosts: Any,
    check: Any = False,
    finished: Any = False,
    lost: Any = (),
    requested: Any = False,
    stopped_at: Any = "",
) -> RunReport:
    """Report what a run did, or would do in check mode, what it did not complete, and its notes.

    Failures outside Kafka do not interrupt a run. Stages record them in facts of their hosts, such as `__kafka_monitoring_undone`.

    hosts: the nodes that took part in the run.
    lost: the hosts that dropped out of it.
    requested: whether the run was asked to restart nodes, whatever has changed.
    stopped_at: the node whose turn has failed.

    The run fails for the lines in `undone`. `lines` has the result of each changed or pending node, and `screen` lists equal results
    once.
    """
    model, took_part = untag_value(model), [str(host) for host in untag_value(hosts)]
    run = Run(model, hostvars, bool(check))
    clusters = {name: run.cluster(name) for name in model["clusters"]}
    nodes: dict[str, NodeReport] = {}
    for cluster in clusters.values():
        nodes.update(cluster["nodes"])
    ready = {host: reports.find_view(run.results[host]) for host in took_part}
    host_reports = {host: run.results[host].report for host in model["nodes"] if host not in run.left_alone}
    stopped = [] if check else find_unstarted(nodes, host_reports, run.plan.get("restart", []))
    beside = [*([run.levels] if run.levels else []), *run.beside, *lost_lines(untag_value(lost), took_part)]
    beside += unsettled_lines(run.results)
    steps = advise_rest(find_silent(host_reports), stopped, bool(beside) and not run.worker_steps, bool(requested))
    steps += run.worker_steps
    if stopped_at:
        steps = advise_turn(run.results, model["clusters"][model["nodes"][stopped_at]["cluster"]]["nodes"])
    remarks: RunRemarks = {
        "undone": silent_lines(host_reports) + stopped_lines(stopped) + beside,
        "notes": unknown_lines(model, ready) + alone_lines(run.left_alone) + pending_lines(run.turns),
    }
    document: ReportDocument = {
        "format": FORMAT,
        "check_mode": bool(check),
        "finished": bool(finished),
        "clusters": clusters,
        **remarks,
    }
    touched = {host: node for host, node in nodes.items() if node["result"] not in QUIET}
    outcomes = {host: reports.in_words(host, node, bool(check)) for host, node in touched.items()}
    screen = reports.in_lines(touched, bool(check))
    return {**remarks, "lines": outcomes, "screen": screen, "document": document, "next_steps": list_steps(steps)}


def run_outcome(model: Any, hostvars: Any, report: Any) -> list[str]:
    """Say what a run did, and after a first start how to use the cluster. `report` is the `document` of run_report."""
    typed = from_plain(model)
    results = read_results(hostvars, [*typed.nodes, *typed.monitoring, *typed.workers])
    return describe_run(typed, untag_value(report, templated=False), results)


HIDDEN = "failed (message hidden because it may contain secrets)"


def failure_text(task: Any, result: Any) -> str:
    """Describe the failed task of a block on one line, for use in `rescue`. The message of a task with no_log stays hidden."""
    name = str(untag_value(task.get("name")) or "a task")
    if task.get("no_log") or result.get("_ansible_no_log"):
        return f"{name}: {HIDDEN}"
    messages = [item.get("msg") for item in result.get("results") or () if item.get("failed")] or [result.get("msg")]
    return f"{name}: {' '.join(str(untag_value(messages[0]) or 'failed').split())}"


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filters by name."""
        return {
            "_failure_text": failure_text,
            "_run_outcome": run_outcome,
            "_run_report": run_report,
        }
