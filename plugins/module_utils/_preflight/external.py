# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare a host of the group kafka_external with the inventory: wrong values would make alerts fire, or keep them silent."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Optional

from .._base.problems import Advice, Problem
from .._config.property_types import split_list
from .._model.external import ExternalNode
from .._results.host_report import HostReport
from .._results.installations import Installation

# Not in /etc/kafka, which belongs to the user's own installation.
RULES = "/etc/jmx_exporter/kafka.yml"


def find_node_id(process: Installation) -> Optional[int]:
    """Return the id with which the directories of a process are formatted."""
    return next(
        (meta["node_id"] for meta in process["directories"].values() if meta and meta["node_id"] is not None), None
    )


def check_process(node: ExternalNode, processes: Sequence[Installation]) -> tuple[list[Problem], list[Advice]]:
    """Return problems and warnings; of several Kafka processes on a host, the one with the node's id counts."""
    if not processes:
        why = "no Kafka process runs outside a container, so the inventory cannot be compared with it"
        return [], [Advice(node.name, "", "", why, "Run again when Kafka is running", "kafka_not_running")]
    process = next((item for item in processes if find_node_id(item) == node.node_id), processes[0])
    return list(_compare(node, process)), []


def _compare(node: ExternalNode, process: Installation) -> Iterator[Problem]:
    if process["own"]:
        why = "this collection set up Kafka on this host, so the host already has its exporters"
        yield Problem(node.name, "groups", "kafka_external", why, "Keep the host in the group kafka")
        return
    roles = sorted(split_list(process["properties"].get("process.roles") or ""))
    directories = sorted(process["directories"])
    for variable, declared, real in (
        ("kafka_node_id", str(node.node_id), str(find_node_id(process))),
        ("kafka_external_roles", ",".join(node.roles), ",".join(roles)),
        ("kafka_external_data_dirs", f"[{', '.join(sorted(node.data_dirs))}]", f"[{', '.join(directories)}]"),
    ):
        # A pure controller does not use the log.dirs that it may have.
        is_enough = (
            variable.endswith("_dirs") and roles == ["controller"] and node.data_dirs == [process["metadata_log_dir"]]
        )
        if real not in (declared, "", "None") and not is_enough:
            why = f"the running Kafka has {real} ({process['path']})"
            yield Problem(node.name, variable, declared, why, "Correct the inventory")


def check_agent_port(
    node: ExternalNode, port: int, report: HostReport, processes: Sequence[Installation]
) -> list[Problem]:
    """Check that the port of the JMX exporter is free, or that Kafka serves it with the collection's rules."""
    for process in processes:
        if any(option.endswith(f":{port}:{RULES}") for option in process["jvm_options"]):
            return []
    holders = [
        "Kafka, with rules that are not this collection's"
        if item["pid"] in {process["pid"] for process in processes}
        else item["command"]
        for item in report["listeners"]
        if item["port"] == port
    ]
    return [
        Problem(
            node.name, "jmx_exporter_port", str(port), f"is in use by {holder or 'a process'}", "Choose another port"
        )
        for holder in holders
    ]
