# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read what the preflight does not: how processes ended, which ports this host reaches, and its node's state and logs. Changes nothing."""

from __future__ import annotations

import os
import re
import socket
import ssl
import time
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict
from threading import Thread
from typing import Any, Optional

from .._admin.node import AT_ONCE, LIBRARY, AdminError, AdminNode, LibraryError
from .._base.endpoint import Endpoint
from .._base.identity import NODE_FILE
from .._canary.result import read_round
from .._config.found import JAAS_FILE, SECRETS_FILE
from .._files.java_properties import parse_properties
from .._host import journal, process_state, systemd
from .._host.certificate import find_expiry, read_certificate
from .._host.hold import CONTROLLER, read_hold
from .._host.info import find_container, read_text
from .._host.metadata_log import read_metadata_log
from .._host.mounts import mountpoint_of
from .._host.node_file import read_invocation
from .._host.node_probe import find_pending
from .._host.process import uptime_seconds
from .._host.recovery import read_recovery
from .._host.security_probe import read_other_expiry
from .._host.served import read_loaded_expiry
from .._host.storage import existing_parent, read_mounts
from .._logging import temporary
from .._logging.declared_file import read_declared_levels
from .._logging.levels import VERBOSE, plan_changes
from .._logs import recent
from .._logs.gc_pauses import read_pauses
from .._logs.range import Range
from .._logs.rebalances import count_rebalances
from .._rolling.collect import NoViewError, Peers, check_fresh, read_quorum
from .._rolling.summary import summarize_quorum
from .._run.lock import read_lock
from .broker import SILENT_SECONDS
from .read_metrics import read_metrics
from .read_scrapes import read_scrapes
from .redaction import list_secret_values, redact_data

CONNECT_SECONDS, TRIES, TIMEOUT_MS = 2.0, 2, 1000 * SILENT_SECONDS
Questions = Mapping[str, Any]
# Parts with text that another program has written.
QUOTING = ("units", "kernel", "logs", "last_words", "metrics", "scrapes")


def read_host(asked: Questions) -> dict[str, Any]:
    """Return all parts by name, and in `unread` why some are missing. They are read at the same time, since several may wait."""
    parts: dict[str, Callable[[Questions], Any]] = {
        "units": read_units,
        "disks": read_disks,
        "kernel": read_kernel,
        "connections": try_connections,
        "certificates": read_certificates,
    }
    if asked["canaries"]:
        parts["canaries"] = read_canaries
    if asked.get("prometheus_url") and "prometheus" in asked["units"]:
        parts["scrapes"] = ask_prometheus
    if asked["node"]:
        parts.update(process=read_process, answer=ask_node, logs=read_logs, last_words=read_last_words)
        parts.update(metrics=ask_exporter, pauses=read_gc_log)
    found = {"time": time.time(), **read_parts(parts, asked)}
    # The metadata log is read last, because it may be long and matters only when there is no quorum.
    if asked["node"] and asked["node"]["controller"] and not found.get("answer", {}).get("quorum"):
        left = max(asked["timeout"] - int(time.time() - found["time"]), 1)
        more = read_parts({"metadata_log": read_voters}, {**asked, "timeout": left})
        found = {**found, **more, "unread": {**found["unread"], **more["unread"]}}
    secrets = read_secrets(asked["secrets"])
    return {name: redact_data(part, secrets) if name in QUOTING else part for name, part in found.items()}


def read_parts(parts: Mapping[str, Callable[[Questions], Any]], asked: Questions) -> dict[str, Any]:
    """Return the parts that are read within the time limit. A thread that hangs on a dead disk must not keep the process alive."""
    found: dict[str, Any] = {}
    errors: dict[str, str] = {}

    def read(name: str) -> None:
        try:
            found[name] = parts[name](asked)
        except (OSError, ValueError, LibraryError) as problem:
            errors[name] = str(problem)

    threads = {name: Thread(target=read, args=(name,), daemon=True) for name in parts}
    deadline = time.monotonic() + asked["timeout"]
    for thread in threads.values():
        thread.start()
    for thread in threads.values():
        thread.join(max(deadline - time.monotonic(), 0))
    done = dict(found)
    late = f"no answer within {asked['timeout']} s"
    why = {
        name: late if thread.is_alive() else errors.get(name, "the check failed because of a bug in the doctor")
        for name, thread in threads.items()
    }
    return {**done, "unread": {name: why[name] for name in parts if name not in done}}


def read_secrets(names: list[str]) -> set[str]:
    """Return the secrets in Kafka's files, and in those that it was started with."""
    files = [
        process_state.read_files(folder, reveal=True) for folder in (process_state.CONFIG_FOLDER, process_state.FOLDER)
    ]
    kept = {**parse_properties(read_text(SECRETS_FILE)), "sasl.jaas.config": read_text(JAAS_FILE)}
    files.append({"properties": {key: value for key, value in kept.items() if value}, "jvm_options": []})
    return {value for found in files for value in list_secret_values(found["properties"], found["jvm_options"], names)}


def read_units(asked: Questions) -> dict[str, dict[str, Any]]:
    """Return the units, each with its last failure if no person has started or stopped it since."""
    units = systemd.read_units(asked["units"])
    failed = {name for name, unit in units.items() if unit["restarts"] or unit["result"] not in ("success", "")}
    return {
        name: {**unit, "end": journal.read_last_end(name) if name in failed else None} for name, unit in units.items()
    }


def read_disks(asked: Questions) -> dict[str, dict[str, Any]]:
    """Return the file system of each directory."""
    table, found = read_mounts(), {}
    for path in asked["directories"]:
        space = os.statvfs(existing_parent(path))
        found[path] = {
            "mountpoint": mountpoint_of(path, table),
            "size": space.f_frsize * space.f_blocks,
            "free": space.f_frsize * space.f_bavail,
            "inodes": space.f_files,
            "free_inodes": space.f_favail,
        }
    return found


def read_kernel(asked: Questions) -> dict[str, Any]:
    """Return the kernel's complaints, and how many processes its OOM killer has killed since boot."""
    kills = re.search(r"^oom_kill (\d+)", read_text("/proc/vmstat"), re.MULTILINE)
    # A container's kernel also serves others.
    messages = [] if find_container() else journal.read_kernel_trouble(time.time() - asked["seconds"])
    return {"messages": messages, "kills": int(kills.group(1)) if kills else 0}


def try_connections(asked: Questions) -> dict[str, str]:
    """Return for each host:port why no connection is possible; empty if it is."""
    with ThreadPoolExecutor(AT_ONCE) as pool:
        return dict(zip(asked["targets"], pool.map(_connect, asked["targets"])))


def _connect(target: str) -> str:
    place, reason = Endpoint.parse(target), ""
    for _attempt in range(TRIES):
        try:
            with socket.create_connection((place.host, place.port), CONNECT_SECONDS):
                return ""
        except OSError as problem:
            reason = (problem.strerror or str(problem)).lower()
    return reason


def read_certificates(asked: Questions) -> list[dict[str, Any]]:
    """Return when each certificate and its authority expire, or why peers reject it."""
    found = []
    for item in asked["certificates"]:
        path, trust = item["path"], item["trust"]
        try:
            read_certificate(path, trust, item["host"])
        except OSError as problem:
            reason = problem.verify_message if isinstance(problem, ssl.SSLCertVerificationError) else str(problem)
            found.append({"path": path, "flaw": reason, "ends": 0, "loaded": False})
        else:
            expiry = find_expiry(path, trust, item["host"])
            found += [{"path": name, "flaw": "", "ends": ends, "loaded": False} for name, ends in expiry.items()]
        if path == NODE_FILE and (loaded := read_loaded_expiry(path)):
            found.append({"path": path, "flaw": "", "ends": loaded, "loaded": True})
    for path, ends in read_other_expiry().items() if asked["node"] else ():
        flaw = "certificate has expired" if ends < time.time() else ""
        found.append({"path": path, "flaw": flaw, "ends": ends, "loaded": False})
    return found


def read_canaries(asked: Questions) -> dict[str, Any]:
    """Return the latest round of each cluster's canary, where there is one."""
    return {name: asdict(found) for name in asked["canaries"] if (found := read_round(name))}


def read_process(asked: Questions) -> dict[str, Any]:
    """Return the state of Kafka's process, the cluster's lock, and the changes that are pending a restart."""
    node, pid = asked["node"], _find_pid()
    limit = re.search(r"^Max open files +(\d+)", read_text(f"/proc/{pid}/limits"), re.MULTILINE)
    has_copies = bool(pid) and process_state.read_loaded(process_state.FOLDER, False)["invocation"] == read_invocation()
    return {
        "uptime": uptime_seconds(pid) if pid else None,
        "suspended": read_text(f"/proc/{pid}/stat").rpartition(") ")[2][:1] in ("T", "t"),
        "files": _count_files(pid),
        "file_limit": int(limit.group(1)) if limit else 0,
        "recovery": read_recovery(os.path.join(node["log_dir"], "server.log")) if pid else None,
        "pending": find_pending(node["role"]) if has_copies else [],
        "lock": read_lock(),
    }


def _count_files(pid: int) -> int:
    try:
        return len(os.listdir(f"/proc/{pid}/fd"))
    except OSError:
        return 0


def ask_node(asked: Questions) -> dict[str, Any]:
    """Return whether this host's node answers, its undeclared verbose loggers, and its view of the quorum."""
    node = asked["node"]
    is_controller_only = node["controller"] and read_hold() == CONTROLLER
    own = Endpoint.parse(node["controller"] if is_controller_only else node["broker"] or node["controller"])
    found: dict[str, Any] = {"error": "", "verbose": {}, "quorum": None, "astray": ""}
    try:
        # Half of the time is left for the quorum.
        with AdminNode(own, LIBRARY, TIMEOUT_MS, 1000 * asked["timeout"] // 2) as wire:
            found["verbose"] = _find_verbose(wire.log_levels(node["node_id"]))
    except AdminError as problem:
        found["error"] = str(problem)
    if node["controller"] or not found["error"]:
        found["quorum"], found["astray"] = _ask_quorum(node)
    return found


def _find_verbose(live: dict[str, str]) -> dict[str, str]:
    active = temporary.select_active(temporary.read_state(), time.time(), read_invocation())
    changes = plan_changes(live, {**read_declared_levels(), **temporary.get_levels(active)})
    return {change.logger: change.live for change in changes if change.live in VERBOSE}


def _ask_quorum(node: Questions) -> tuple[Optional[dict[str, Any]], str]:
    """Return the quorum if a majority follows its leader, and why this node does not."""
    try:
        if node["controller"]:
            view = read_quorum(Endpoint.parse(node["controller"]), Peers({}, {}, TIMEOUT_MS)).quorum
        else:
            with AdminNode(Endpoint.parse(node["broker"]), LIBRARY, TIMEOUT_MS) as wire:
                view = wire.quorum()
        if view is None or not view.is_followed():
            return None, "no majority of the voters follows the leader"
    except (AdminError, NoViewError) as problem:
        return None, str(problem)
    try:
        check_fresh(view, node["node_id"], Endpoint.parse(node["controller"] or node["broker"]))
    except NoViewError as problem:
        return summarize_quorum(view), str(problem)
    return summarize_quorum(view), ""


def read_voters(asked: Questions) -> dict[str, Any]:
    """Return how far this node's copy of the metadata log reaches, and its voters; empty if it has none."""
    return read_metadata_log(asked["node"]["metadata_log_dir"]) or {}


def read_logs(asked: Questions) -> dict[str, Any]:
    """Return the errors, denials, failed logins, rebalances and failed compactions of the last minutes."""
    events, cut = recent.read_events(asked["node"]["log_dir"], Range(time.time() - asked["seconds"], float("inf")))
    return {
        "errors": recent.count_errors(events),
        "denials": recent.count_denials(events),
        "logins": recent.count_failed_logins(events),
        "rebalances": count_rebalances(events),
        "uncleanable": recent.list_uncleanable(events),
        "cut": cut,
    }


def _find_pid() -> int:
    return int(systemd.read_units(["kafka"])["kafka"]["pid"])


def ask_exporter(asked: Questions) -> dict[str, Any]:
    """Return what the JMX exporter says about quotas and the log cleaner; empty if Kafka does not run."""
    return read_metrics(asked["node"], asked["timeout"]) if _find_pid() else {}


def ask_prometheus(asked: Questions) -> dict[str, Any]:
    """Return how the scrapes go. A query that hangs is given up early enough to report it."""
    return read_scrapes(asked["prometheus_url"], asked["sample_limit"], asked["timeout"] / 2)


def read_gc_log(asked: Questions) -> dict[str, Any]:
    """Return for how long garbage collection has paused Kafka lately; empty if it does not run."""
    uptime = uptime_seconds(pid) if (pid := _find_pid()) else None
    return {} if uptime is None else read_pauses(asked["node"]["log_dir"], time.time(), uptime)


def read_last_words(asked: Questions) -> str:
    """Return the error with which Kafka last ended, however long ago."""
    end = read_units({"units": ["kafka"]})["kafka"]["end"]
    if end is None or end["how"] != "exited":
        return ""
    return recent.find_last_words(
        recent.read_events(asked["node"]["log_dir"], Range(end["time"] - 60, end["time"] + 1))[0]
    )
