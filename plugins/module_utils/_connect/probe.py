# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report what Connect has no metric for, and restart what has failed on this worker: Connect itself never does."""

from __future__ import annotations

import json
import sys
import time
from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from threading import Thread
from typing import TypeVar
from urllib.parse import urlsplit

from .._admin.node import AdminError
from .._base.text import shorten_names
from .._files.atomic import replace_file
from .._files.textfile import Gauge, write_textfile
from .._results.connect_probe import RECORD_FILE, ProbeRecord, Restarts
from .._results.mirror import MirrorAudit, MirrorLag
from . import layout
from .audit import CHANGED, open_audit
from .findings import DELETED, FOREIGN, MISSING, REJECTED, REPLACED, UNCHECKED, describe_faults
from .ledger import load_ledger, save_ledger
from .logins import hide_secrets
from .mirror_client import ClusterClient
from .mirror_config import RunningMirror
from .mirror_lag import measure_lag, read_positions
from .rest import FAILED, RUNNING, STOPPED, UNASSIGNED, LiveConnector, Rest, RestError, Status, locate_connector

# Connect takes 10 s to answer that it is not healthy.
REQUEST_SECONDS, RESTART_SECONDS, LAG_SECONDS, AUDIT_SECONDS = 15, 15, 20, 15
FIRST_PAUSE, LONGEST_PAUSE = 30, 600
KINDS = (MISSING, DELETED, REPLACED, FOREIGN, REJECTED)
UNFINISHED = "the measurement did not finish; see journalctl -u kafka_connect_probe"
Connectors = Mapping[str, LiveConnector]
Result = TypeVar("Result")


def run_probe(directory: str) -> None:
    """Probe once. What is unknown gets no series."""
    rest, path = Rest.local(REQUEST_SECONDS), Path(layout.STATE, RECORD_FILE)
    earlier: ProbeRecord = {}
    with suppress(OSError, ValueError):
        earlier = json.loads(path.read_bytes())
    # A worker that is cut off from Kafka still answers, but with the states that it last knew.
    try:
        rest.call("GET", "/health")
        is_healthy, connectors = True, rest.read_connectors()
    except RestError:
        is_healthy, connectors = False, {}
    restarts = restart_failed(rest, connectors, earlier.get("restarts", {}))
    lags, audits = measure_mirrors(rest, connectors), audit_mirrors(rest, connectors)
    healthy = Gauge("kafka_connect_worker_healthy", "Whether the worker can serve.", [({}, int(is_healthy))])
    done = Gauge("kafka_connect_probe_timestamp_seconds", "When the probe last ran.", [({}, int(time.time()))])
    metrics = [healthy, done, *describe_states(connectors, restarts), *describe_lags(lags), describe_audits(audits)]
    write_textfile(f"{directory}/kafka_connect.prom", metrics)
    stale = {name: earlier.get("stale", {}).get(name, lag["time"]) for name, lag in lags.items() if lag["stale_groups"]}
    record = ProbeRecord(restarts=restarts, lags=lags, audits=audits, stale=stale)
    replace_file(str(path), json.dumps(record), 0o640, durable=False)
    for name, lag in lags.items():
        if not lag["error"]:
            # Durable, because switch_over shows it when the source is dead and it cannot be measured again.
            replace_file(f"{layout.STATE}/lag-{name}.json", json.dumps(lag), 0o640)


def _is_own(rest: Rest, status: Status) -> bool:
    return status.worker == urlsplit(rest.url).netloc


def _is_active(connector: LiveConnector) -> bool:
    return connector.status.state != STOPPED and layout.SWITCHED_OVER not in connector.config


def _plan_restarts(
    rest: Rest, connectors: Connectors, earlier: Mapping[str, Restarts], now: float
) -> tuple[dict[str, Restarts], dict[str, list[str]]]:
    """Return the records of the failures, and for each connector the failed parts that have waited long enough."""
    restarts = {name: item.copy() for name, item in earlier.items() if 0 <= now - item["failed"] < LONGEST_PAUSE}
    due = {}
    for name, connector in connectors.items():
        parts = {"": connector.status, **{f"/tasks/{number}": task for number, task in connector.tasks.items()}}
        failed = [part for part, status in parts.items() if status.state == FAILED and _is_own(rest, status)]
        if not failed or not _is_active(connector):
            continue
        # The first restart waits too, so that a run that has just changed the connector sees it fail.
        record = restarts.setdefault(name, Restarts(count=0, since=now, failed=now, cause=""))
        record["failed"], record["cause"] = now, Status(FAILED, "", hide_secrets(parts[failed[0]].trace)).cause
        if now - record["since"] >= min(FIRST_PAUSE * 2 ** record["count"], LONGEST_PAUSE):
            due[name] = failed
    return restarts, due


def restart_failed(rest: Rest, connectors: Connectors, earlier: Mapping[str, Restarts]) -> dict[str, Restarts]:
    """Restart what has waited long enough. A connector's pause doubles, until it has not failed for the longest pause."""
    now, deadline = time.time(), time.monotonic() + RESTART_SECONDS
    restarts, due = _plan_restarts(rest, connectors, earlier, now)
    for name, failed in due.items():
        record = restarts[name]
        attempt = record["count"] + 1
        for part in failed:
            if time.monotonic() >= deadline:
                break
            record["count"], record["since"] = attempt, now
            sys.stderr.write(f"Restarting {name}{part}, attempt {attempt}\n")
            try:
                rest.call("POST", f"{locate_connector(name)}{part}/restart")
            except RestError as error:
                sys.stderr.write(f"{hide_secrets(str(error))}\n")
    return restarts


def measure_mirrors(rest: Rest, connectors: Connectors) -> dict[str, MirrorLag]:
    """Measure the active mirrors whose connector is on this worker."""
    mirrors = _list_own(rest, filter(_is_active, connectors.values()))
    unfinished = MirrorLag(time=time.time(), error=UNFINISHED, topics={}, stale_groups=[])
    return _run_all(mirrors, lambda mirror: measure_lag(rest, mirror, LAG_SECONDS), unfinished, LAG_SECONDS)


def audit_mirrors(rest: Rest, connectors: Connectors) -> dict[str, MirrorAudit]:
    """Compare their copies, and those of stopped mirrors: the source deletes messages whether a mirror runs or not."""
    mirrors = _list_own(rest, (found for found in connectors.values() if layout.SWITCHED_OVER not in found.config))
    unfinished = MirrorAudit(time=time.time(), counts={}, lines=[], unchecked=UNFINISHED)
    return _run_all(
        mirrors, lambda mirror: _audit(rest, mirror, connectors[mirror.config["name"]]), unfinished, AUDIT_SECONDS
    )


def _audit(rest: Rest, mirror: RunningMirror, live: LiveConnector) -> MirrorAudit:
    result = MirrorAudit(time=time.time(), counts={}, lines=[], unchecked="")
    try:
        with ClusterClient.open_target(mirror, AUDIT_SECONDS) as target:
            ledger = load_ledger(target, mirror)
        before = ledger.encode()
        with open_audit(mirror, ledger, read_positions(rest, mirror), AUDIT_SECONDS) as audit:
            audit.compare(CHANGED, live.is_started, live.has_failed)
        faults = [fault for fault in audit.list_faults() if fault.finding.kind != UNCHECKED]
        result["counts"] = {kind: sum(fault.finding.kind == kind for fault in faults) for kind in KINDS}
        result["lines"] = describe_faults(faults)
        result["unchecked"] = shorten_names((str(f) for f in audit.list_faults() if f.finding.kind == UNCHECKED), 2)
        if ledger.encode() != before:
            save_ledger(mirror, ledger, yields=True)
    except (AdminError, RestError) as error:
        result["unchecked"] = hide_secrets(str(error))
    return result


def _list_own(rest: Rest, connectors: Iterable[LiveConnector]) -> list[RunningMirror]:
    mirrors = [
        RunningMirror.from_config(connector.config) for connector in connectors if _is_own(rest, connector.status)
    ]
    return list(filter(None, mirrors))


def _run_all(
    mirrors: list[RunningMirror], work: Callable[[RunningMirror], Result], unfinished: Result, seconds: float
) -> dict[str, Result]:
    """Work on all mirrors at once, so that a dead source hides no other mirror."""
    results = {mirror.name: unfinished for mirror in mirrors}

    def run(mirror: RunningMirror) -> None:
        results[mirror.name] = work(mirror)

    threads = [Thread(target=run, args=(mirror,), daemon=True) for mirror in mirrors]
    for thread in threads:
        thread.start()
    # Later than the work's own limit, whose error says more.
    deadline = time.monotonic() + 1.5 * seconds
    for thread in threads:
        thread.join(max(deadline - time.monotonic(), 0))
    return results.copy()


def describe_states(connectors: Connectors, restarts: Mapping[str, Restarts]) -> list[Gauge]:
    """Return the metrics about all connectors of the group."""
    states = Gauge("kafka_connect_connector_state", "The state of a connector.")
    tasks = Gauge("kafka_connect_tasks", "The number of a connector's tasks in a state.")
    restarted = Gauge("kafka_connect_restarts", "How often in a row the probe has restarted a connector or its tasks.")
    active = Gauge("kafka_mirror_active", "Whether a mirror is neither stopped nor switched over.")
    for name, connector in connectors.items():
        states.add(1, connector=name, state=connector.status.state.lower())
        counts = Counter(task.state for task in connector.tasks.values())
        for state in sorted({RUNNING, FAILED, UNASSIGNED, *counts}):
            tasks.add(counts[state], connector=name, state=state.lower())
        restarted.add(restarts[name]["count"] if name in restarts else 0, connector=name)
        if mirror := RunningMirror.from_config(connector.config):
            active.add(int(_is_active(connector)), mirror=mirror.name)
    return [states, tasks, restarted, active]


def describe_lags(lags: Mapping[str, MirrorLag]) -> list[Gauge]:
    """Return the metrics about the mirrors that this worker measures."""
    measured = Gauge("kafka_mirror_measured", "Whether the lag of a mirror is known.")
    messages = Gauge("kafka_mirror_lag_messages", "The messages on the source that are not yet copied.")
    seconds = Gauge("kafka_mirror_lag_seconds", "The age of the oldest message that is not yet copied.")
    retention = Gauge("kafka_mirror_source_retention_seconds", "How long the source keeps messages, if not forever.")
    stale = Gauge("kafka_mirror_stale_groups", "The consumer groups whose offsets on the target are out of date.")
    for name, lag in lags.items():
        measured.add(int(not lag["error"]), mirror=name)
        if not lag["error"]:
            stale.add(len(lag["stale_groups"]), mirror=name)
        for topic, figures in lag["topics"].items():
            messages.add(figures["messages"], mirror=name, topic=topic)
            seconds.add(figures["seconds"], mirror=name, topic=topic)
            if figures["retention_seconds"]:
                retention.add(figures["retention_seconds"], mirror=name, topic=topic)
    return [measured, messages, seconds, retention, stale]


def describe_audits(audits: Mapping[str, MirrorAudit]) -> Gauge:
    """Return the metric about their copies."""
    findings = Gauge(
        "kafka_mirror_findings", "The differences between a mirror's copies and their source that nobody has accepted."
    )
    for name, audit in audits.items():
        for kind, count in audit["counts"].items():
            findings.add(count, mirror=name, kind=kind)
    return findings
