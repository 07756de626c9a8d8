# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read what Prometheus uses and what its host offers, for the estimate in _planning/prometheus_size.py."""

from __future__ import annotations

import contextlib
import json
import os
from pathlib import Path
from typing import NamedTuple
from urllib.parse import urlencode

from ansible.module_utils.basic import AnsibleModule

from .._base.local_http import get_answer
from .._host.info import memory_bytes
from .._host.storage import existing_parent
from .._results.task import TaskResult

ARGUMENTS = {"url": {"type": "str", "required": True}, "data_dir": {"type": "path", "required": True}}
TIMEOUT = 5
# The peak of each target and rule group, so that a restart or a failed scrape does not lower the number.
ACTIVE_SERIES = (
    "sum(max by (job, instance, cluster) (max_over_time(scrape_samples_post_metric_relabeling[1h]))"
    ' or max by (rule_group) (max_over_time(prometheus_rule_group_last_evaluation_samples{job="prometheus"}[1h])))'
)
SLOW_SERIES = (
    "sum(max by (rule_group) (max_over_time(prometheus_rule_group_last_evaluation_samples"
    '{job="prometheus", rule_group=~".*;kafka_(balance|commits|consumers)"}[1h])))'
)
# An ended series stays in memory for up to three hours. The minimum of a longer time counts constant churn, but no single event.
HELD_SERIES = 'max(min_over_time(prometheus_tsdb_head_series{job="prometheus"}[6h]))'


class Usage(NamedTuple):
    """The facts of one monitoring host. What Prometheus has not reported or stored yet is 0."""

    memory_bytes: int
    free_bytes: int
    stored_bytes: int = 0
    block_bytes: int = 0
    block_samples: int = 0
    active_series: int = 0
    held_series: int = 0
    slow_series: int = 0
    """Those of the active series whose rules do not run at every scrape."""


class UsageResult(TaskResult, total=False):
    """The result of the step, with the fields of `Usage`."""

    usage: dict[str, int]


def query_number(url: str, expression: str) -> int:
    """Return the result of a query, or 0 if Prometheus is stopped, is still starting, or has no data."""
    answer = get_answer(f"{url}/api/v1/query?{urlencode({'query': expression})}", TIMEOUT)
    try:
        return int(float(json.loads(answer.text)["data"]["result"][0]["value"][1])) if answer else 0
    except (ValueError, LookupError, TypeError):
        return 0


def measure_folder(path: str) -> int:
    """Return the bytes of all files below a path."""
    total = 0
    for folder, _folders, names in os.walk(path):
        for name in names:
            with contextlib.suppress(OSError):  # a compaction has deleted it
                total += os.path.getsize(os.path.join(folder, name))
    return total


def measure_blocks(data_dir: str) -> tuple[int, int]:
    """Return the bytes and the samples of the finished blocks. Unlike Prometheus' counters, they survive a restart."""
    size = samples = 0
    for meta in Path(data_dir).glob("*/meta.json"):
        with contextlib.suppress(OSError, ValueError, LookupError, TypeError):
            samples += json.loads(meta.read_bytes())["stats"]["numSamples"]
            size += measure_folder(str(meta.parent))
    return size, samples


def read_usage(module: AnsibleModule) -> UsageResult:
    """Return the facts in `usage`."""
    url, data_dir = module.params["url"], module.params["data_dir"]
    space, active = os.statvfs(existing_parent(data_dir)), query_number(url, ACTIVE_SERIES)
    block_bytes, block_samples = measure_blocks(data_dir)
    usage = Usage(
        memory_bytes=memory_bytes(),
        free_bytes=space.f_frsize * space.f_bavail,
        stored_bytes=measure_folder(data_dir),
        block_bytes=block_bytes,
        block_samples=block_samples,
        active_series=active,
        held_series=query_number(url, HELD_SERIES) if active else 0,
        slow_series=query_number(url, SLOW_SERIES) if active else 0,
    )
    return {"changed": False, "usage": usage._asdict()}
