"""Save what Prometheus has scraped during a test, as input series for promtool.

The tests do not have the default lag exporter, so a run with it is worth keeping. The scenarios `applications` and `outage` save one if
KRAFTOPS_RECORDINGS names a folder.
"""

from __future__ import annotations

import json
import math
import os
import time
from itertools import groupby
from pathlib import Path

# What the rules about offsets and consumer groups read.
NAMES = (
    "up|scrape_duration_seconds|kafka_brokers|kafka_topic_partitions|kafka_topic_partition_(current|oldest)_offset"
    "|kafka_consumergroup_(current_offset|lag|members)|kafka_sharegroup_(lag|start_offset)|kafka_partition_last_stable_offset"
    "|kafka_probe_last_success_timestamp_seconds|kafka_topic_metadata_partitions|kafka_controller_kafkacontroller_activebrokercount"
    "|kafka_server_brokertopicmetrics_messagesin_total"
)


def write_values(values, length):
    """Return values by step in promtool's notation."""
    runs = [(value, len(list(same))) for value, same in groupby(values.get(index, "_") for index in range(length))]
    # `_x3` is three steps, and `5x3` is four.
    return " ".join(value if count == 1 else f"{value}x{count if value == '_' else count - 1}" for value, count in runs)


def name_series(labels):
    """Return the selector of a series."""
    pairs = ",".join(f"{name}={json.dumps(value)}" for name, value in sorted(labels.items()) if name != "__name__")
    return f"{labels['__name__']}{{{pairs}}}"


def read_series(prometheus, begin, step, topics):
    """Return the values of each series by step. Time begins at 0, in the values of timestamps too."""
    found = prometheus.query(f'{{__name__=~"{NAMES}",topic=~"{topics}|"}}[{int(time.time() - begin)}s]')
    series, scrapes = {}, {}
    for item in found:
        shift = begin if item["metric"]["__name__"].endswith("_timestamp_seconds") else 0
        values = {math.ceil((at - begin) / step): f"{float(value) - shift:.10g}" for at, value in item["values"]}
        target = (item["metric"].get("job"), item["metric"].get("instance"))
        series[name_series(item["metric"])] = (target, values)
        if item["metric"]["__name__"] == "up":
            scrapes[target] = sorted(values)
    # A query does not return the marker that Prometheus stores when a scrape no longer has a series.
    for target, values in series.values():
        steps = scrapes.get(target, [])
        values.update({now: "stale" for last, now in zip(steps, steps[1:]) if last in values and now not in values})
    return {name: values for name, (_target, values) in series.items()}


def save_recording(name, prometheus, begin, step, *, topics="[^_].*", truth=None, moments=None):
    """Write a recording into the folder that KRAFTOPS_RECORDINGS names, if it names one.

    `truth` has further series as pairs of time and value, and `moments` the times at which something happened.
    """
    folder = os.environ.get("KRAFTOPS_RECORDINGS")
    if not folder:
        return
    series = read_series(prometheus, begin, step, topics)
    for selector, points in (truth or {}).items():
        series[selector] = {math.ceil((at - begin) / step): f"{value:.6g}" for at, value in points if at >= begin}
    length = math.ceil((time.time() - begin) / step)
    recording = {
        "step": step,
        "end": (length - 1) * step,
        "moments": {what: int((at - begin) // step * step) for what, at in (moments or {}).items()},
        "series": {selector: write_values(values, length) for selector, values in sorted(series.items())},
    }
    Path(folder, f"{name}.json").write_text(json.dumps(recording, indent=1) + "\n", encoding="utf-8")
