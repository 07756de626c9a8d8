# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ask this host's Prometheus how its scrapes of Kafka and of the lag exporters go. Runs on hosts; changes nothing.

A scrape of its own would double the load of an exporter that is already too slow.
"""

from __future__ import annotations

import json
from http import HTTPStatus
from typing import Any, NamedTuple
from urllib.parse import urlencode

from .._base.heartbeat import SILENT_SECONDS
from .._base.local_http import get_slow_answer
from .._base.units import read_milliseconds
from .._results.doctor import (
    Scrapes,
)

JMX, LAG = "kafka", "kafka_exporter"
SAMPLES = f'scrape_samples_post_metric_relabeling{{job=~"{JMX}|{LAG}"}}'
# An exporter may serve a page that lacks offsets.
GAPS = (
    "kafka_lag_exporter_broker_up == 0 or kafka_lag_exporter_up == 0"
    ' or ALERTS{alertname=~"KafkaExporter(Blind|Stale|MissesPartitions)",alertstate="firing"}'
)
# klag-exporter answers at once, and has a time limit of its own.
POLLS = 'kafka:scrape:near_limit{limit="poll"}'


class Scrape(NamedTuple):
    """The last scrape of one target, with its limits. A `sample_limit` of 0 is none."""

    job: str
    cluster: str
    instance: str
    error: str
    seconds: float
    timeout: float
    samples: int
    sample_limit: int


def read_scrapes(url: str, sample_limit: int, longest: float) -> Scrapes:
    """Return the `targets` and the labels of `gaps` and slow `polls`, or the `error` of Prometheus. Raise OSError if it refuses."""

    def ask(path: str, **parameters: str) -> Any:
        answer = get_slow_answer(f"{url}/api/v1/{path}?{urlencode(parameters)}", SILENT_SECONDS, longest)
        if answer is None:
            raise ConnectionError(f"{url} did not answer")
        if answer.status != HTTPStatus.OK:
            kind = ConnectionError if answer.status >= HTTPStatus.INTERNAL_SERVER_ERROR else OSError
            raise kind(f"{url} answered with status {answer.status}")
        return json.loads(answer.text)["data"]

    try:
        targets = ask("targets", state="active")["activeTargets"]
        counts, gaps, polls = (ask("query", query=query)["result"] for query in (SAMPLES, GAPS, POLLS))
    except ConnectionError as problem:
        return {"error": str(problem)}
    samples = {_name_target(series["metric"]): int(float(series["value"][1])) for series in counts}
    scrapes = []
    for target in targets:
        name = _name_target(target["labels"])
        if name[0] in (JMX, LAG):
            seconds, timeout = target["lastScrapeDuration"], read_milliseconds(target["scrapeTimeout"]) / 1000
            scrapes.append(Scrape(*name, target["lastError"], seconds, timeout, samples.get(name, 0), sample_limit))
    return {
        "error": "",
        "targets": [scrape._asdict() for scrape in scrapes],
        "gaps": [series["metric"] for series in gaps],
        "polls": [series["metric"] for series in polls],
    }


def _name_target(labels: dict[str, str]) -> tuple[str, str, str]:
    return labels.get("job", ""), labels.get("cluster", ""), labels.get("instance", "")
