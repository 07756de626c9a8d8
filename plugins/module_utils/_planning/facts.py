# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Convert what a run has read from a node into input for the change planner."""

from __future__ import annotations

import hashlib
from typing import Optional

from .._base.identity import LISTENER_FILES, NODE_FILE, TRUST_FILE
from .._base.secrets import digest_secret, reference_of
from .._host.installation import find_predecessor
from .._host.live_lines import needs_restart
from .._host.process_state import appenders_digest
from .._logging.config import LogConfig, build_log_config
from .._model.model import Model
from .._model.results import HostResults
from .._results.components import FileDetails
from .._results.preflight import NodeDecision
from .._results.process_info import ProcessState, UnitState
from .disks import DiskChange
from .node_input import NodeInput, StartFileInput

JVM_OPTIONS = "/etc/kafka/jvm.options"
UNIT = "/etc/systemd/system/kafka.service"
LOG4J = "log4j.properties"
# Stands for the digest of a desired text that is not written yet.
WANTED = "new text"


def find_version(host: str, results: HostResults) -> str:
    """Return the version that a node runs, or that its files would start if it is stopped; empty if it never ran."""
    state, started = results.loaded["state"], results.read_part("preflight", "nodes", host, "started")
    if not state["running"] and not started:
        return ""
    running = state["kafka"].get("version") if state["kafka"] else ""
    return str(running or results.report.get("report", {}).get("kafka_version") or "")


def find_files(results: HostResults) -> FileDetails:
    """Return the comparison of the node's own files; empty if none differs."""
    return results.compared["components"]["kafka"]["steps"].get("config_files", {})


def find_renewed(results: HostResults) -> list[str]:
    """Return the node's certificates and trusted authorities if the run replaces them: a process uses those it was started with."""
    steps = results.compared["components"].get("kafka_tls", {}).get("steps", {})
    certificates = steps.get("kafka_certificates", {})
    own = [path for path in steps.get("config_files", {}).get("changed_files", []) if path.startswith(LISTENER_FILES)]
    renewed = [NODE_FILE] if NODE_FILE in certificates.get("reasons", {}) else []
    if certificates.get("trusted"):
        renewed.append(TRUST_FILE)
    return renewed + own


def differing_files(files: FileDetails, running: bool) -> set[str]:
    """Return the files that differ from the desired ones: held back if the process runs, else written."""
    held = {item["path"] for item in files.get("held", [])}
    return held if running else held | set(files.get("changed_files", []))


def text_digest(lines: list[str]) -> str:
    """Return a digest of options in their order."""
    return hashlib.sha256("\n".join(lines).encode()).hexdigest()


def start_files(
    state: ProcessState, differ: set[str], renewed: list[str], log_config: LogConfig
) -> list[StartFileInput]:
    """Return what the process starts with besides its properties: JVM options, unit, agent and key stores."""
    options = text_digest(state["disk"]["jvm_options"])
    unit = state["unit"]["digest"]["file"]
    loaded_options = text_digest(state["jvm_options"] or []) if state["known"] else None
    loaded_unit = state["unit"]["digest"]["process"] or None
    files: list[StartFileInput] = [
        {
            "what": JVM_OPTIONS,
            "desired": WANTED if JVM_OPTIONS in differ else options,
            "disk": options,
            "loaded": loaded_options,
        },
        {"what": UNIT, "desired": WANTED if UNIT in differ else unit, "disk": unit, "loaded": loaded_unit},
    ]
    if log_config["file"] == LOG4J:
        disk = state["disk"]["appenders"]
        loaded = state["log_config"].get("appenders") if state["log_config"] else None
        desired = appenders_digest(LOG4J, log_config["content"])
        files.append({"what": f"/etc/kafka/{LOG4J}", "desired": desired, "disk": disk, "loaded": loaded})
    changed = [*(state["changed_files"] or []), *unit_changes(state["unit"]), *(renewed if state["running"] else [])]
    for path in dict.fromkeys(changed):
        files.append({"what": path, "desired": "new", "disk": "new", "loaded": "old"})
    return files


def find_lines(path: str, state: ProcessState, held: dict[str, list[str]]) -> list[str]:
    """Return the lines of a file that need a restart: those that are held back, or else the options that the process has not loaded."""
    if path not in (JVM_OPTIONS, UNIT):
        return []
    if path in held or path == UNIT or not state["known"]:
        return [line for line in held.get(path, ()) if needs_restart(line[1:])]
    loaded, disk = state["jvm_options"] or [], state["disk"]["jvm_options"]
    removed = [f"-{option}" for option in loaded if option not in disk]
    added = [f"+{option}" for option in disk if option not in loaded]
    return removed + added


def unit_changes(unit: UnitState) -> list[str]:
    """Return what changed since the start although the unit's digest is the same, above all drop-ins."""
    changed = [path for path in unit.get("changed_since_start") or [] if path != unit["path"]]
    same = unit["digest"]["process"] == unit["digest"]["file"]
    return [*changed, *(["kafka.service as read by systemd"] if unit.get("process_read_older") and same else [])]


def planner_input(
    model: Model, host: str, desired: dict[str, str], results: HostResults, disks: DiskChange
) -> NodeInput:
    """Return the planner's input for a node, from the results that the tasks of a run registered on its host.

    The planner requires `host`, `role` (controller, broker, combined), `version` and `desired` (properties); the rest is
    optional. `file` and `loaded` are the properties on disk and those that the process was started with; `live` is its answer
    to DescribeConfigs with synonyms. `start_files` are dicts of `what`, `desired`, `disk` and `loaded`, each a digest, empty
    for absent. `replicas` are counts by directory; `beyond` is what kafka_retention_info returns. `owned` are the properties
    that an earlier run set through the admin API, `left_alone` is the reason to skip the node.
    """
    node, state, live = model.nodes[host], results.loaded["state"], results.live.get("configs")
    decision: Optional[NodeDecision] = results.read_part("preflight", "nodes", host)
    other_process = find_predecessor(results.report["report"])
    predecessor = other_process.get("unit", "") if other_process else ""
    compared = find_files(results)
    held = {file["path"]: file["lines"] for file in compared.get("held", [])}
    differing = differing_files(compared, bool(state["running"]))
    files = start_files(state, differing, find_renewed(results), build_log_config(model, host))
    for file in files:
        file["lines"] = find_lines(file["what"], state, held)
    return {
        "host": node.name,
        "role": node.role,
        "rack": node.rack,
        "has_plugins": any(not plugin["tiered_storage"] for plugin in node.plugins),
        "version": model.clusters[node.cluster].version,
        "desired": desired,
        "file": with_known_secrets(state["disk"]["properties"], desired) or None,
        "loaded": with_known_secrets(state["properties"] or {}, desired) if state["known"] else None,
        "live": live,
        "running": state["running"],
        "healthy": state["active_state"] == "active"
        and (live is not None or not state["running"] or bool(predecessor)),
        "predecessor": predecessor,
        "loaded_version": find_version(host, results) or None,
        "start_files": files,
        "served": state["disk"].get("served", {}),
        "need_daemon_reload": bool(state["unit"]["need_daemon_reload"]),
        "cluster_id": decision.get("cluster_id", "") if decision else "",
        "replicas": results.data.get("replicas", {}),
        "disks": disks,
        "metadata_is_free": bool(decision and (decision.get("metadata_from") or decision.get("metadata_is_new"))),
        "beyond": results.data.get("beyond", {}),
        "owned": state["disk"]["dynamic_keys"],
        "left_alone": "masked" if state["unit"]["state"] == "masked" else "",
    }


def with_known_secrets(on_host: dict[str, str], desired: dict[str, str]) -> dict[str, str]:
    """Return a host's properties with the declared secret where they match: the host sends digests, the model has references."""
    return {
        key: desired[key] if key in desired and _is_same(key, value, desired[key]) else value
        for key, value in on_host.items()
    }


def _is_same(key: str, on_host: str, wanted: str) -> bool:
    """Return whether a host has this secret. It sends a digest, or the value if only the inventory knows that it is secret."""
    reference = reference_of(wanted)
    return on_host == digest_secret(key, wanted) or (
        reference is not None and digest_secret(key, on_host) == reference.digest
    )
