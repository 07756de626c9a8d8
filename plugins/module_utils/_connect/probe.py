# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report what Connect has no metric for, and restart what has failed on this worker: Connect itself never does."""

from __future__ import annotations

import json
import sys
import time
from collections import Counter
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from threading import Thread
from urllib.parse import urlsplit

from .._files.atomic import replace_file
from .._files.textfile import Gauge, write_textfile
from .._results.connect_probe import RECORD_FILE, ProbeRecord, Restarts
from .._results.mirror import MirrorLag
from . import layout
from .logins import hide_secrets
from .mirror_config import RunningMirror
from .mirror_lag import measure_lag
from .rest import FAILED, RUNNING, STOPPED, UNASSIGNED, LiveConnector, Rest, RestError, Status, locate_connector

# Connect takes 10 s to answer that it is not healthy.
REQUEST_SECONDS, RESTART_SECONDS, LAG_SECONDS = 15, 15, 20
FIRST_PAUSE, LONGEST_PAUSE = 30, 600
Connectors = Mapping[str, LiveConnector]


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
    lags = measure_mirrors(rest, connectors)
    healthy = Gauge("kafka_connect_worker_healthy", "Whether the worker can serve.", [({}, int(is_healthy))])
    done = Gauge("kafka_connect_probe_timestamp_seconds", "When the probe last ran.", [({}, int(time.time()))])
    metrics = [healthy, done, *describe_states(connectors, restarts), *describe_lags(lags)]
    write_textfile(f"{directory}/kafka_connect.prom", metrics)
    stale = {name: earlier.get("stale", {}).get(name, lag["time"]) for name, lag in lags.items() if lag["stale_groups"]}
    replace_file(str(path), json.dumps(ProbeRecord(restarts=restarts, lags=lags, stale=stale)), 0o640, durable=False)
    for name, lag in lags.items():
        if not lag["error"]:
            # Durable, because switch_over shows it when the source is dead and it cannot be measured again.
            replace_file(f"{layout.STATE}/lag-{name}.json", json.dumps(lag), 0o640)


def _is_own(rest: Rest, status: Status) -> bool:
    return status.worker == urlsplit(rest.url).netloc


def _is_active(connector: LiveConnector) -> bool:
    return connector.status.state != STOPPED and layout.SWITCHED_OVER not in connector.config


def restart_failed(rest: Rest, connectors: Connectors, earlier: Mapping[str, Restarts]) -> dict[str, Restarts]:
    """Restart what has waited long enough. A connector's pause doubles, until it has not failed for the longest pause."""
    now, deadline = time.time(), time.monotonic() + RESTART_SECONDS
    restarts = {name: item.copy() for name, item in earlier.items() if 0 <= now - item["failed"] < LONGEST_PAUSE}
    for name, connector in connectors.items():
        parts = {"": connector.status, **{f"/tasks/{number}": task for number, task in connector.tasks.items()}}
        failed = [part for part, status in parts.items() if status.state == FAILED and _is_own(rest, status)]
        if not failed or not _is_active(connector):
            continue
        # The first restart waits too, so that a run that has just changed the connector sees it fail.
        record = restarts.setdefault(name, Restarts(count=0, since=now, failed=now, cause=""))
        record["failed"], record["cause"] = now, Status(FAILED, "", hide_secrets(parts[failed[0]].trace)).cause
        if now - record["since"] < min(FIRST_PAUSE * 2 ** record["count"], LONGEST_PAUSE):
            continue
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
    """Measure the mirrors whose connector is on this worker, all at once, so that a dead source hides no other mirror."""
    lags: dict[str, MirrorLag] = {}

    def measure(mirror: RunningMirror) -> None:
        lags[mirror.name] = measure_lag(rest, mirror, LAG_SECONDS)

    threads = []
    for connector in connectors.values():
        running = RunningMirror.from_config(connector.config)
        if running and _is_active(connector) and _is_own(rest, connector.status):
            unfinished = "the measurement did not finish; see journalctl -u kafka_connect_probe"
            lags[running.name] = MirrorLag(time=time.time(), error=unfinished, topics={}, stale_groups=[])
            threads.append(Thread(target=measure, args=(running,), daemon=True))
            threads[-1].start()
    # Later than the measurement's own limit, whose error says more.
    deadline = time.monotonic() + 1.5 * LAG_SECONDS
    for thread in threads:
        thread.join(max(deadline - time.monotonic(), 0))
    return lags.copy()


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
