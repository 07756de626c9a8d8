# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the doctor reads about the partitions that wait for stopped brokers. It reads nothing while every partition has a leader."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TypedDict

from .._base.problems import list_hosts
from .._guard.actions import Disks
from .._host.replicas import parse_disks
from .._results.starts import OfflineInfoResult
from .case import Case


class PartitionsQuestion(TypedDict, total=False):
    """The options of kafka_offline_info."""

    starting: list[int]
    bootstrap: list[str]
    metadata_log_dir: str


class CopiesQuestion(TypedDict):
    """The options of kafka_replica_info."""

    directories: list[str]
    partitions: list[str]
    cluster_id: str


def list_stopped(case: Case) -> list[int]:
    """Return the brokers that are known not to run, or only to try again and again."""
    brokers = ((host, node) for host, node in case.nodes if node.is_broker and host.unit)
    inactive = {name for name, host in case.hosts.items() if host.report and not host.report["kafka_active"]}
    return [node.node_id for host, node in brokers if host.held or not host.runs or host.name in inactive]


def ask_partitions(case: Case) -> dict[str, PartitionsQuestion]:
    """Return the options of kafka_offline_info by host: for one current broker, or else for each controller's metadata log."""
    state, stopped = None if case.state is None or case.state.stale else case.state, list_stopped(case)
    if not stopped or (state and all(partition.leader >= 0 for partition in state.partitions)):
        return {}
    current = [node for host, node in case.nodes if node.is_broker and host.follows and not host.held]
    if state and current:
        return {current[0].name: {"starting": stopped, "bootstrap": [node.broker for node in current]}}
    return {
        node.name: {"starting": stopped, "bootstrap": [], "metadata_log_dir": node.metadata_log_dir}
        for host, node in case.nodes
        if node.is_controller and host.symptoms
    }


def find_view(case: Case) -> OfflineInfoResult:
    """Return the newest answer to that question; empty if there is none."""
    answers = (case.hosts[name].waiting for name in ask_partitions(case))
    return max(
        (answer for answer in answers if answer.get("reason") == ""),
        key=lambda answer: answer.get("end", []),
        default=OfflineInfoResult(),
    )


def ask_copies(case: Case) -> dict[str, CopiesQuestion]:
    """Return the options of kafka_replica_info by host."""
    view = find_view(case)
    if not view.get("names"):
        return {}
    manifests = (host.manifest for host, _node in case.nodes)
    cluster_id = view["cluster_id"] or next((manifest["cluster_id"] for manifest in manifests if manifest), "")
    return {
        node.name: {"directories": list(node.log_dirs), "partitions": view["names"], "cluster_id": cluster_id}
        for host, node in case.nodes
        if node.is_broker and host.symptoms
    }


def find_disks(case: Case) -> dict[int, Disks]:
    """Return the copies on each broker that was read."""
    questions = ask_copies(case)
    return {
        node.node_id: parse_disks(host.copies)
        for host, node in case.nodes
        if node.name in questions and "ends" in host.copies
    }


def list_unread(case: Case) -> Iterator[str]:
    """Yield what is missing for the comparison."""
    if (questions := ask_partitions(case)) and not find_view(case):
        first, *_others = questions
        why = case.hosts[first].waiting.get("reason") or "no answer"
        yield f"whether the stopped brokers of {case.name} have complete copies: {why}"
    if unread := [name for name in ask_copies(case) if "ends" not in case.hosts[name].copies]:
        yield f"the copies of the offline partitions on {list_hosts(unread)}: the data directories could not be read"
