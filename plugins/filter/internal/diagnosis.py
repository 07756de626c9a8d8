# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filters for the playbooks that examine a running cluster: status, doctor and load_test."""

from __future__ import annotations

from typing import Any, TypedDict

from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.ask_copies import (
    CopiesQuestion,
    PartitionsQuestion,
    ask_copies,
    ask_partitions,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.ask_hosts import list_questions
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.case import Limits, choose_readers, open_cases
from ansible_collections.kraftops.kafka.plugins.module_utils._load_test.plan import plan_test
from ansible_collections.kraftops.kafka.plugins.module_utils._load_test.report import report_test
from ansible_collections.kraftops.kafka.plugins.module_utils._logging import config as _log_config
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import Model, from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import RunResults, read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._results.doctor import HostQuestions
from ansible_collections.kraftops.kafka.plugins.module_utils._results.load_test import LoadPlan, LoadReport
from ansible_collections.kraftops.kafka.plugins.module_utils._run import status as _status


def status_hosts(hosts: Any, hostvars: Any) -> dict[str, list[str]]:
    """List the nodes that have reported their status, and choose the `readers` that are asked about their cluster.

    The reader is the first broker that has answered, or else the first controller.
    """
    results = read_results(hostvars, hosts)
    answered = [host for host, result in results.items() if "status" in result.status]
    clusters = results[answered[0]].read_part("model", "clusters").values() if answered else ()
    able = (
        [host for host in (*cluster["brokers"], *cluster["controllers"]) if host in answered] for cluster in clusters
    )
    return {"answered": answered, "readers": [found[0] for found in able if found]}


def seen(model: Model, name: str, results: RunResults, bound: float) -> _status.Seen:
    """Collect the data of one cluster; `results` are those of the hosts that were asked."""
    nodes = model.nodes_of(name)
    own = {node.name: results[node.name] for node in nodes if node.name in results}
    answers = {host: result.status for host, result in own.items()}
    views = (result.status_cluster for result in own.values())
    health = [view for view in views if view and "skipped" not in view]
    return _status.Seen(
        cluster=model.clusters[name],
        nodes=nodes,
        health=health[0] if health else {},
        statuses={host: answer["status"] for host, answer in answers.items() if "status" in answer},
        silent=frozenset(host for host, answer in answers.items() if "status" not in answer),
        pending={host: result.status_waiting[host] for host, result in own.items() if host in result.status_waiting},
        log_bounds={node.name: sum(_log_config.compute_log_limits(node).values()) for node in nodes},
        disk_bound=bound,
    )


def cluster_status(model: Any, hostvars: Any, hosts: Any, disk_bound: Any = _status.DISK_BOUND) -> dict[str, list[str]]:
    """Show the clusters on one screen, and list the `silent` hosts. Disks whose usage is above `disk_bound` are shown."""
    parsed = from_plain(model)
    results = read_results(hostvars, hosts)
    lines: list[str] = []
    silent: list[str] = []
    for name in sorted(parsed.clusters):
        cluster = seen(parsed, name, results, float(disk_bound))
        lines += _status.render_status(cluster)
        silent += cluster.silent
    return {"lines": lines, "silent": sorted(silent)}


def doctor_questions(model: Any, host: str) -> HostQuestions:
    """Compute what the doctor reads on a host: the option `questions` of kafka_symptom_info and kafka_bundle_fetch."""
    return list_questions(from_plain(model), str(host))


def doctor_readers(model: Any, hostvars: Any, hosts: Any) -> dict[str, list[str]]:
    """Choose the host that reads each cluster for the doctor, with the brokers that it should not ask.

    A broker that follows the active controller is preferred.
    """
    return choose_readers(open_cases(from_plain(model), read_results(hostvars, hosts), Limits(), 0))


class QuestionsByHost(TypedDict):
    """The options of kafka_offline_info, and once that has answered, those of kafka_replica_info."""

    partitions: dict[str, PartitionsQuestion]
    copies: dict[str, CopiesQuestion]


def doctor_copies(model: Any, hostvars: Any, hosts: Any) -> QuestionsByHost:
    """Choose what the doctor reads about partitions that wait for stopped brokers.

    It asks nothing about a cluster in which all brokers run, or every partition has a leader.
    """
    cases = open_cases(from_plain(model), read_results(hostvars, hosts), Limits(), 0)
    questions: QuestionsByHost = {"partitions": {}, "copies": {}}
    for case in cases:
        questions["partitions"].update(ask_partitions(case))
        questions["copies"].update(ask_copies(case))
    return questions


def load_test_plan(model: Any, hostvars: Any, hosts: Any) -> LoadPlan:
    """Plan or refuse a load test, from the results of kafka_load_test in this run."""
    return plan_test(from_plain(model), read_results(hostvars, hosts))


def load_test_report(model: Any, hostvars: Any, hosts: Any) -> LoadReport:
    """Evaluate a load test, from the results of kafka_load_test in this run."""
    return report_test(from_plain(model), read_results(hostvars, hosts))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filters by name."""
        return {
            "_cluster_status": cluster_status,
            "_doctor_copies": doctor_copies,
            "_doctor_questions": doctor_questions,
            "_doctor_readers": doctor_readers,
            "_load_test_plan": load_test_plan,
            "_load_test_report": load_test_report,
            "_status_hosts": status_hosts,
        }
