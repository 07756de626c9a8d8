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
from functools import partial
from threading import Thread
from typing import Any, Literal, Optional

from .._admin.node import AT_ONCE, LIBRARY, AdminError, AdminNode, LibraryError
from .._base.endpoint import Endpoint
from .._base.heartbeat import SILENT_SECONDS
from .._base.identity import NODE_FILE
from .._canary.result import read_round
from .._config.found import JAAS_FILE, SECRETS_FILE
from .._connect.logins import read_worker_secrets
from .._files.java_properties import parse_properties
from .._host import journal, process_state, systemd
from .._host.certificate import find_expiry, read_certificate
from .._host.hold import CONTROLLER, read_hold
from .._host.info import find_container, read_text
from .._host.java_update import find_java_update
from .._host.metadata_log import read_metadata_log
from .._host.mounts import mountpoint_of
from .._host.node_file import read_invocation
from .._host.node_probe import find_pending
from .._host.process import uptime_seconds
from .._host.recovery import read_recovery
from .._host.security_probe import read_other_expiry
from .._host.served import read_loaded_expiry
from .._host.storage import existing_parent, read_mounts
from .._host.topic_sizes import read_short_disks
from .._logging import temporary
from .._logging.declared_file import read_declared_levels
from .._logging.levels import VERBOSE, plan_changes
from .._logs import recent
from .._logs.gc_pauses import read_pauses
from .._logs.range import Range
from .._logs.rebalances import count_rebalances
from .._results.doctor import (
    CanaryRound,
    CertificateExpiry,
    DiskSpace,
    KernelTrouble,
    NodeAnswer,
    NodeMetrics,
    NodeQuestions,
    ProcessSymptoms,
    ReadOptions,
    Scrapes,
    Symptoms,
    Unit,
)
from .._results.health import QuorumSummary
from .._results.logs import GcPauses, RecentLogs
from .._results.stored_logs import MetadataLog
from .._results.usage import PathUsage, Usage
from .._rolling.collect import NoViewError, Peers, check_fresh, read_quorum
from .._rolling.summary import summarize_quorum
from .._run.lock import read_lock
from .._usage.paths import watch_paths
from .._usage.series import ScrapePair
from .._usage.watch import watch_usage
from .bundle_redaction import list_secret_values, redact_data
from .read_metrics import read_metrics
from .read_rejections import read_rejections
from .read_scrapes import read_scrapes
from .read_worker import ask_worker, watch_worker

CONNECT_SECONDS, TRIES, TIMEOUT_MS = 2.0, 2, 1000 * SILENT_SECONDS
# The keys of Symptoms that have a reader.
Part = Literal[
    "units",
    "disks",
    "topic_sizes",
    "kernel",
    "connections",
    "certificates",
    "canaries",
    "scrapes",
    "process",
    "answer",
    "logs",
    "last_words",
    "metrics",
    "pauses",
    "rejections",
    "metadata_log",
    "usage",
    "paths",
    "worker",
    "worker_metrics",
]
# Parts with text that another program has written.
QUOTING: tuple[Part, ...] = ("units", "kernel", "logs", "last_words", "metrics", "rejections", "scrapes", "worker")


def _choose_parts(
    options: ReadOptions, keep_pair: Callable[[ScrapePair], None]
) -> dict[Part, Callable[[ReadOptions], Any]]:
    parts: dict[Part, Callable[[ReadOptions], Any]] = {
        "units": read_units,
        "disks": read_disks,
        "kernel": read_kernel,
        "connections": try_connections,
        "certificates": read_certificates,
    }
    if options["canaries"]:
        parts["canaries"] = read_canaries
    if options.get("prometheus_url") and "prometheus" in options["units"]:
        parts["scrapes"] = ask_prometheus
    if "worker" in options:
        parts["worker"], parts["worker_metrics"] = ask_worker, watch_worker
    if node := options["node"]:
        parts["topic_sizes"] = lambda _options: read_short_disks(node.get("log_dirs", ()))
        parts["process"] = read_process
        parts["answer"] = ask_node
        parts["logs"] = read_logs
        parts["last_words"] = read_last_words
        if node.get("jmx_port") is not None:
            parts["metrics"] = partial(ask_exporter, keep_pair=keep_pair)
        parts["pauses"] = read_gc_log
        if options.get("watch"):
            parts["usage"], parts["paths"] = read_usage, read_paths
    return parts


def read_host(options: ReadOptions) -> Symptoms:
    """Return all parts by name, and in `unread` why some are missing. They are read at the same time, since several may wait."""
    pairs: list[ScrapePair] = []
    node, parts = options["node"], _choose_parts(options, pairs.append)
    symptoms: Symptoms = {"time": time.time(), **read_parts(parts, options)}
    later: dict[Part, Callable[[ReadOptions], Any]] = {}
    if node and symptoms.get("process", {}).get("uptime") is not None:
        later["rejections"] = lambda _options: read_rejections(node, next(iter(pairs), None), symptoms["time"])
    # The metadata log is read last, because it may be long and matters only when there is no quorum.
    if node and node["controller"] and node.get("metadata_log_dir") and not symptoms.get("answer", {}).get("quorum"):
        later["metadata_log"] = read_voters
    if later:
        left = max(options["timeout"] - int(time.time() - symptoms["time"]), 1)
        more = read_parts(later, {**options, "timeout": left})
        symptoms = {**symptoms, **more, "unread": {**symptoms["unread"], **more["unread"]}}
    secrets = read_secrets(options["secrets"])
    for name in QUOTING:
        if name in symptoms:
            symptoms[name] = redact_data(symptoms[name], secrets)
    return symptoms


def read_parts(parts: Mapping[Part, Callable[[ReadOptions], Any]], options: ReadOptions) -> Symptoms:
    """Return the parts that are read within the time limit. A thread that hangs on a dead disk must not keep the process alive."""
    symptoms: Symptoms = {}
    errors: dict[str, str] = {}

    def read(name: Part) -> None:
        try:
            symptoms[name] = parts[name](options)
        except (OSError, ValueError, LibraryError) as problem:
            errors[name] = str(problem)

    threads = {name: Thread(target=read, args=(name,), daemon=True) for name in parts}
    deadline = time.monotonic() + options["timeout"]
    for thread in threads.values():
        thread.start()
    for thread in threads.values():
        thread.join(max(deadline - time.monotonic(), 0))
    done = symptoms.copy()
    late = f"no answer within {options['timeout']} s"
    why = {
        name: late if thread.is_alive() else errors.get(name, "the check failed because of a bug in the doctor")
        for name, thread in threads.items()
    }
    return {**done, "unread": {name: why[name] for name in parts if name not in done}}


def read_secrets(names: list[str]) -> set[str]:
    """Return the secrets in Kafka's files, in those that it was started with, and in Connect's."""
    files = [
        process_state.read_files(folder, reveal=True) for folder in (process_state.CONFIG_FOLDER, process_state.FOLDER)
    ]
    kept = {**parse_properties(read_text(SECRETS_FILE)), "sasl.jaas.config": read_text(JAAS_FILE)}
    secrets = set(list_secret_values({key: value for key, value in kept.items() if value}, [], names))
    for config in files:
        secrets.update(list_secret_values(config["properties"], config["jvm_options"], names))
    return secrets | read_worker_secrets()


def read_units(options: ReadOptions) -> dict[str, Unit]:
    """Return the units, each with its last failure if no person has started or stopped it since."""
    units = systemd.read_units(options["units"])
    failed = {name for name, unit in units.items() if unit["restarts"] or unit["result"] not in ("success", "")}
    return {
        name: {**unit, "end": journal.read_last_end(name) if name in failed else None} for name, unit in units.items()
    }


def read_disks(options: ReadOptions) -> dict[str, DiskSpace]:
    """Return the file system of each directory."""
    table = read_mounts()
    disks: dict[str, DiskSpace] = {}
    for path in options["directories"]:
        space = os.statvfs(existing_parent(path))
        disks[path] = {
            "mountpoint": mountpoint_of(path, table),
            "size": space.f_frsize * space.f_blocks,
            "free": space.f_frsize * space.f_bavail,
            "inodes": space.f_files,
            "free_inodes": space.f_favail,
        }
    return disks


def read_kernel(options: ReadOptions) -> KernelTrouble:
    """Return the kernel's complaints, and how many processes its OOM killer has killed since boot."""
    kills = re.search(r"^oom_kill (\d+)", read_text("/proc/vmstat"), re.MULTILINE)
    # A container's kernel also serves others.
    messages = [] if find_container() else journal.read_kernel_trouble(time.time() - options["seconds"])
    return {"messages": messages, "kills": int(kills.group(1)) if kills else 0}


def try_connections(options: ReadOptions) -> dict[str, str]:
    """Return for each host:port why no connection is possible; empty if it is."""
    with ThreadPoolExecutor(AT_ONCE) as pool:
        return dict(zip(options["targets"], pool.map(_connect, options["targets"])))


def _connect(target: str) -> str:
    place, reason = Endpoint.parse(target), ""
    for _attempt in range(TRIES):
        try:
            with socket.create_connection((place.host, place.port), CONNECT_SECONDS):
                return ""
        except OSError as problem:
            reason = (problem.strerror or str(problem)).lower()
    return reason


def read_certificates(options: ReadOptions) -> list[CertificateExpiry]:
    """Return when each certificate and its authority expire, or why peers reject it."""
    certificates: list[CertificateExpiry] = []
    for item in options["certificates"]:
        path, trust = item["path"], item["trust"]
        try:
            read_certificate(path, trust, item["host"])
        except OSError as problem:
            reason = problem.verify_message if isinstance(problem, ssl.SSLCertVerificationError) else str(problem)
            certificates.append({"path": path, "flaw": reason, "ends": 0, "loaded": False})
        else:
            expiry = find_expiry(path, trust, item["host"])
            certificates += [{"path": name, "flaw": "", "ends": ends, "loaded": False} for name, ends in expiry.items()]
        if path == NODE_FILE and (loaded := read_loaded_expiry(path)):
            certificates.append({"path": path, "flaw": "", "ends": loaded, "loaded": True})
    for path, ends in read_other_expiry().items() if options["node"] else ():
        flaw = "certificate has expired" if ends < time.time() else ""
        certificates.append({"path": path, "flaw": flaw, "ends": ends, "loaded": False})
    return certificates


def read_canaries(options: ReadOptions) -> dict[str, CanaryRound]:
    """Return the latest round of each cluster's canary, where there is one."""
    rounds: dict[str, CanaryRound] = {}
    for name in options["canaries"]:
        if latest := read_round(name):
            probes = [asdict(probe) for probe in latest.probes]
            rounds[name] = {"cluster": latest.cluster, "time": latest.time, "probes": probes}
    return rounds


def read_process(options: ReadOptions) -> ProcessSymptoms:
    """Return the state of Kafka's process, the cluster's lock, and the changes that are pending a restart."""
    node, pid = _get_node(options), _find_pid()
    limit = re.search(r"^Max open files +(\d+)", read_text(f"/proc/{pid}/limits"), re.MULTILINE)
    loaded = process_state.read_loaded(process_state.FOLDER, reveal=False)
    has_copies = bool(pid) and loaded["invocation"] == read_invocation()
    return {
        "uptime": uptime_seconds(pid) if pid else None,
        "suspended": read_text(f"/proc/{pid}/stat").rpartition(") ")[2][:1] in ("T", "t"),
        "files": _count_files(pid),
        "file_limit": int(limit.group(1)) if limit else 0,
        "recovery": read_recovery(os.path.join(node["log_dir"], "server.log")) if pid else None,
        "pending": find_pending(node["role"]) if has_copies else [],
        "java_update": find_java_update(loaded["java"]) if has_copies else None,
        "lock": read_lock(),
    }


def _count_files(pid: int) -> int:
    try:
        return len(os.listdir(f"/proc/{pid}/fd"))
    except OSError:
        return 0


def ask_node(options: ReadOptions) -> NodeAnswer:
    """Return whether this host's node answers, its undeclared verbose loggers, and its view of the quorum."""
    node = _get_node(options)
    is_controller_only = node["controller"] and read_hold() == CONTROLLER
    own = Endpoint.parse(node["controller"] if is_controller_only else node["broker"] or node["controller"])
    answer: NodeAnswer = {"error": "", "verbose": {}, "quorum": None, "astray": ""}
    try:
        # Half of the time is left for the quorum.
        with AdminNode(own, LIBRARY, TIMEOUT_MS, 1000 * options["timeout"] // 2) as wire:
            answer["verbose"] = _find_verbose(wire.log_levels(node["node_id"]))
    except AdminError as problem:
        answer["error"] = str(problem)
    if node["controller"] or not answer["error"]:
        answer["quorum"], answer["astray"] = _ask_quorum(node)
    return answer


def _find_verbose(live: dict[str, str]) -> dict[str, str]:
    active = temporary.select_active(temporary.read_state(), time.time(), read_invocation())
    changes = plan_changes(live, {**read_declared_levels(), **temporary.get_levels(active)})
    return {change.logger: change.live for change in changes if change.live in VERBOSE}


def _ask_quorum(node: NodeQuestions) -> tuple[Optional[QuorumSummary], str]:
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


def read_voters(options: ReadOptions) -> MetadataLog:
    """Return how far this node's copy of the metadata log reaches, and its voters; empty if it has none."""
    return read_metadata_log(_get_node(options)["metadata_log_dir"]) or {}


def read_logs(options: ReadOptions) -> RecentLogs:
    """Return the errors, denials, failed logins, rebalances and failed compactions of the last minutes."""
    events, cut = recent.read_events(
        _get_node(options)["log_dir"], Range(time.time() - options["seconds"], float("inf"))
    )
    return {
        "errors": recent.count_errors(events),
        "denials": recent.count_denials(events),
        "logins": recent.count_failed_logins(events),
        "rebalances": count_rebalances(events),
        "uncleanable": recent.list_uncleanable(events),
        "cut": cut,
    }


def _get_node(options: ReadOptions) -> NodeQuestions:
    if not options["node"]:
        raise ValueError("this host has no node")
    return options["node"]


def _find_pid() -> int:
    return int(systemd.read_units(["kafka"])["kafka"]["pid"])


def ask_exporter(options: ReadOptions, keep_pair: Optional[Callable[[ScrapePair], None]] = None) -> NodeMetrics:
    """Return what the JMX exporter says about requests, quotas and the log cleaner; empty if Kafka does not run."""
    if not _find_pid():
        return {}
    return read_metrics(_get_node(options), options["timeout"], options.get("watch", 0), keep_pair)


def read_usage(options: ReadOptions) -> Optional[Usage]:
    """Return what Kafka and its host use in the next seconds; None if it does not run."""
    node, pid = _get_node(options), _find_pid()
    directories = [node["metadata_log_dir"], *node["log_dirs"]]
    return watch_usage(pid, directories, options["watch"], options["network_speed"]) if pid else None


def read_paths(options: ReadOptions) -> dict[str, PathUsage]:
    """Return how the packets to other nodes fare in the next seconds."""
    peers = {host: Endpoint.parse(url) for host, url in _get_node(options)["peers"].items()}
    return watch_paths(peers, options["watch"])


def ask_prometheus(options: ReadOptions) -> Scrapes:
    """Return how the scrapes go. A query that hangs is given up early enough to report it."""
    return read_scrapes(options["prometheus_url"], options["sample_limit"], options["timeout"] / 2)


def read_gc_log(options: ReadOptions) -> GcPauses:
    """Return for how long garbage collection has paused Kafka lately; empty if it does not run."""
    uptime = uptime_seconds(pid) if (pid := _find_pid()) else None
    return {} if uptime is None else read_pauses(_get_node(options)["log_dir"], time.time(), uptime)


def read_last_words(options: ReadOptions) -> str:
    """Return the error with which Kafka last ended, however long ago."""
    end = read_units({"units": ["kafka"]})["kafka"]["end"]
    if end is None or end["how"] != "exited":
        return ""
    return recent.find_last_words(
        recent.read_events(_get_node(options)["log_dir"], Range(end["time"] - 60, end["time"] + 1))[0]
    )
