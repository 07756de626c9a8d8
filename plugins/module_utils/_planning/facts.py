# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Convert what a run has read from a node into input for the change planner."""

from __future__ import annotations

import hashlib
from typing import Any

from .._base.identity import LISTENER_FILES, NODE_FILE, TRUST_FILE
from .._base.secrets import digest_secret, reference_of
from .._host.comments import is_significant
from .._host.installation import find_predecessor
from .._host.process_state import appenders_digest
from .._model.results import HostResults

JVM_OPTIONS = "/etc/kafka/jvm.options"
UNIT = "/etc/systemd/system/kafka.service"
LOG4J = "log4j.properties"
# Stands for the digest of a desired text that is not written yet.
WANTED = "new text"

Facts = dict[str, Any]


def gather_facts(host: str, results: HostResults) -> Facts:
    """Return the results that the tasks of a run registered on a host."""
    state = results.loaded["state"]
    return {
        "state": state,
        "live": results.live.get("configs"),
        "data": results.data,
        "differ": differing_files(find_files(results), bool(state["running"])),
        "held": {item["path"]: item["lines"] for item in find_files(results).get("held", [])},
        "renewed": find_renewed(results),
        "decision": results.read_part("preflight", "nodes", host) or {},
        "version": find_version(host, results),
        "predecessor": (find_predecessor(results.report["report"]) or {}).get("unit", ""),
    }


def find_version(host: str, results: HostResults) -> str:
    """Return the version that a node runs, or that its files would start if it is stopped; empty if it never ran."""
    state, started = results.loaded["state"], results.read_part("preflight", "nodes", host, "started")
    if not state["running"] and not started:
        return ""
    return str((state["kafka"] or {}).get("version") or results.report.get("report", {}).get("kafka_version") or "")


def find_files(results: HostResults) -> Facts:
    """Return the comparison of the node's own files; empty if none differs."""
    return dict(results.compared["components"]["kafka"]["steps"].get("config_files", {}))


def find_renewed(results: HostResults) -> list[str]:
    """Return the node's certificates and trusted authorities if the run replaces them: a process uses those it was started with."""
    steps = results.compared["components"].get("kafka_tls", {}).get("steps", {})
    found = steps.get("kafka_certificates", {})
    own = [path for path in steps.get("config_files", {}).get("changed_files", []) if path.startswith(LISTENER_FILES)]
    return [NODE_FILE] * (NODE_FILE in found.get("reasons", {})) + [TRUST_FILE] * bool(found.get("trusted")) + own


def differing_files(files: Facts, running: bool) -> set[str]:
    """Return the files that differ from the desired ones: held back if the process runs, else written."""
    held = {item["path"] for item in files.get("held", [])}
    return held if running else held | set(files.get("changed_files", []))


def text_digest(lines: list[str]) -> str:
    """Return a digest of options in their order."""
    return hashlib.sha256("\n".join(lines).encode()).hexdigest()


def start_files(state: Facts, differ: set[str], renewed: list[str], log_config: Facts) -> list[dict[str, Any]]:
    """Return what the process starts with besides its properties: JVM options, unit, agent and key stores."""
    options = text_digest(state["disk"]["jvm_options"])
    unit = state["unit"]["digest"]["file"]
    loaded_options = text_digest(state["jvm_options"]) if state["known"] else None
    loaded_unit = state["unit"]["digest"]["process"] or None
    files = [
        {
            "what": JVM_OPTIONS,
            "desired": WANTED if JVM_OPTIONS in differ else options,
            "disk": options,
            "loaded": loaded_options,
        },
        {"what": UNIT, "desired": WANTED if UNIT in differ else unit, "disk": unit, "loaded": loaded_unit},
    ]
    if log_config["file"] == LOG4J:
        disk, loaded = state["disk"]["appenders"], (state["log_config"] or {}).get("appenders")
        desired = appenders_digest(LOG4J, log_config["content"])
        files.append({"what": f"/etc/kafka/{LOG4J}", "desired": desired, "disk": disk, "loaded": loaded})
    changed = [*(state["changed_files"] or []), *unit_changes(state["unit"]), *(renewed if state["running"] else [])]
    changed = list(dict.fromkeys(changed))
    return files + [{"what": path, "desired": "new", "disk": "new", "loaded": "old"} for path in changed]


def find_lines(path: str, state: Facts, held: dict[str, list[str]]) -> list[str]:
    """Return the lines of a file that need a restart: those that are held back, or else the options that the process has not loaded."""
    if path not in (JVM_OPTIONS, UNIT):
        return []
    if path in held or path == UNIT or not state["known"]:
        return [line for line in held.get(path, ()) if is_significant(line[1:])]
    loaded, disk = state["jvm_options"], state["disk"]["jvm_options"]
    return [f"-{option}" for option in loaded if option not in disk] + [
        f"+{option}" for option in disk if option not in loaded
    ]


def unit_changes(unit: Facts) -> list[str]:
    """Return what changed since the start although the unit's digest is the same, above all drop-ins."""
    changed = [path for path in unit.get("changed_since_start") or [] if path != unit["path"]]
    same = unit["digest"]["process"] == unit["digest"]["file"]
    return [*changed, *(["kafka.service as read by systemd"] if unit.get("process_read_older") and same else [])]


def planner_input(node: Facts, version: str, desired: dict[str, str], facts: Facts) -> Facts:
    """Return the planner's input for a node; `facts` are what `gather_facts` returns, and its `log_config`.

    The planner requires `host`, `role` (controller, broker, combined), `version` and `desired` (properties); the rest is
    optional. `file` and `loaded` are the properties on disk and those that the process was started with; `live` is its answer
    to DescribeConfigs with synonyms. `start_files` are dicts of `what`, `desired`, `disk` and `loaded`, each a digest, empty
    for absent. `replicas` are counts by directory; `beyond` is what kafka_retention_info returns. `owned` are the properties
    that an earlier run set through the admin API, `left_alone` is the reason to skip the node.
    """
    state, live = facts["state"], facts["live"]
    return {
        "host": node["name"],
        "role": node["role"],
        "rack": node["rack"],
        "has_plugins": any(not plugin["tiered_storage"] for plugin in node.get("plugins", ())),
        "version": version,
        "desired": desired,
        "file": with_known_secrets(state["disk"]["properties"], desired) or None,
        "loaded": with_known_secrets(state["properties"], desired) if state["known"] else None,
        "live": live,
        "running": state["running"],
        "healthy": state["active_state"] == "active"
        and (live is not None or not state["running"] or bool(facts["predecessor"])),
        "predecessor": facts["predecessor"],
        "loaded_version": facts["version"] or None,
        "start_files": [
            {**item, "lines": find_lines(item["what"], state, facts.get("held", {}))}
            for item in start_files(state, facts["differ"], facts["renewed"], facts["log_config"])
        ],
        "served": state["disk"].get("served", {}),
        "need_daemon_reload": bool(state["unit"]["need_daemon_reload"]),
        "cluster_id": facts["decision"].get("cluster_id", ""),
        "replicas": facts["data"].get("replicas", {}),
        "disks": facts.get("disks"),
        "metadata_is_free": bool(facts["decision"].get("metadata_from") or facts["decision"].get("metadata_is_new")),
        "beyond": facts["data"].get("beyond", {}),
        "owned": state["disk"]["dynamic_keys"],
        "left_alone": "masked" if state["unit"]["state"] == "masked" else "",
    }


def with_known_secrets(found: dict[str, str], desired: dict[str, str]) -> dict[str, str]:
    """Return a host's properties with the declared secret where they match: the host sends digests, the model has references."""
    return {
        key: desired[key] if key in desired and _is_same(key, value, desired[key]) else value
        for key, value in found.items()
    }


def _is_same(key: str, found: str, wanted: str) -> bool:
    """Return whether a host has this secret. It sends a digest, or the value if only the inventory knows that it is secret."""
    reference = reference_of(wanted)
    return found == digest_secret(key, wanted) or (
        reference is not None and digest_secret(key, found) == reference.digest
    )
