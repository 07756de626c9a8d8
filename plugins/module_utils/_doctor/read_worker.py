# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read this host's worker of Kafka Connect. Changes nothing."""

from __future__ import annotations

import json
import time
from contextlib import suppress
from pathlib import Path

from .._connect import layout
from .._connect.logins import hide_secrets
from .._connect.rest import Rest, RestError, Status
from .._results.connect_probe import RECORD_FILE
from .._results.doctor import ConnectStatus, ReadOptions, WorkerAnswer, WorkerMetrics
from .._usage.series import ScrapePair, list_series, scrape_agent

SKIPPED, REBALANCING = "kafka_connect_task_records_skipped_total", "kafka_connect_worker_rebalancing"


def ask_worker(options: ReadOptions) -> WorkerAnswer:
    """Return the connectors, or why the worker cannot serve. Their configs stay here: one that was made by hand may have passwords."""
    answer = WorkerAnswer(error="", connectors={}, probe={})
    with suppress(OSError, ValueError):
        answer["probe"] = json.loads(Path(layout.STATE, RECORD_FILE).read_bytes())
    try:
        rest = Rest.local(options["timeout"] / 3)
        rest.call("GET", "/health")
        for name, connector in rest.read_connectors().items():
            answer["connectors"][name] = {
                "status": _describe_status("the connector", connector.status),
                "tasks": [_describe_status(f"task {number}", task) for number, task in connector.tasks.items()],
                "switched_over": layout.SWITCHED_OVER in connector.config,
            }
    except RestError as error:
        answer["error"] = hide_secrets(str(error))
    return answer


def _describe_status(name: str, status: Status) -> ConnectStatus:
    # A secret would not be recognized once the trace is cut in the middle of it.
    cause = status._replace(trace=hide_secrets(status.trace)).cause if status.trace else ""
    return {"name": name, "state": status.state, "worker": status.worker, "cause": cause}


def watch_worker(options: ReadOptions) -> WorkerMetrics:
    """Return what the worker's JMX exporter says about rebalances and skipped records."""
    worker, seconds = options["worker"], options.get("watch", 0)
    addresses = ("127.0.0.1", "::1", worker["address"])
    before = scrape_agent(worker["jmx_port"], addresses, options["timeout"])
    time.sleep(seconds)
    pair = ScrapePair(before, scrape_agent(worker["jmx_port"], addresses, options["timeout"]), seconds)
    series = [*list_series(pair.before, REBALANCING), *list_series(pair.after, REBALANCING)]
    states = [value for _labels, value in series]
    if not states:
        raise ValueError("the worker's JMX exporter has no series for them")
    skipped: dict[str, tuple[int, int]] = {}
    for (labels, total), (_same, new) in zip(list_series(pair.after, SKIPPED), pair.list_increases(SKIPPED)):
        if total:
            others_total, others_new = skipped.get(labels["connector"], (0, 0))
            skipped[labels["connector"]] = others_total + int(total), others_new + int(new)
    rebalances = sum(int(count) for _labels, count in pair.list_increases("kafka_connect_worker_rebalances_total"))
    return {"seconds": seconds, "rebalancing": all(states), "rebalances": rebalances, "skipped": skipped}
