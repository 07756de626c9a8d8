"""Compare what Prometheus needs for today's rules and for those of a commit: python -m tools.bench.rules COMMIT [PAGE ...].

Two servers run side by side and scrape the same pages. The lag exporter's page has 1,000 topics of four partitions and 600 groups with
five topics each. All partitions get messages, and all groups keep up, with a lag of up to 50. Each PAGE is a saved page of another
target, in a file named <job>.<instance>. The CPU time is that of the last three minutes.
"""

from __future__ import annotations

import argparse
import json
import socket
import subprocess
import tempfile
import threading
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import quote
from urllib.request import urlopen

from tools.rules import rule_render

# isort: split
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import Partition
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._files.atomic import replace_file
from ansible_collections.kraftops.kafka.plugins.module_utils._lag.page import render_page
from ansible_collections.kraftops.kafka.plugins.module_utils._lag.reading import Group, Reading

BROKERS = {number: Endpoint(f"b{number}", 9092) for number in (1, 2, 3)}
PARTITIONS = [Partition(f"topic-{index // 4}", index % 4, 1, (1, 2, 3), (1, 2, 3)) for index in range(4000)]
LAG_PAGE, INTERVAL = "kafka_exporter.m1", 15
FIGURES = {
    "series of the rules": 'count({__name__=~"kafka:.+"})',
    "all series": "prometheus_tsdb_head_series",
    "samples a second": "sum(rate(prometheus_tsdb_head_samples_appended_total[3m]))",
    "cores": 'rate(process_cpu_seconds_total{job="prometheus"}[3m])',
    "MB of memory": 'max_over_time(process_resident_memory_bytes{job="prometheus"}[3m]) / 1e6',
    "missed evaluations": "sum(increase(prometheus_rule_group_iterations_missed_total[3m]))",
}


class Pages(SimpleHTTPRequestHandler):
    """Serves the files of a folder."""

    def log_message(self, *_arguments: Any) -> None:
        """Print nothing."""


def make_lag_page(now: float) -> str:
    """Return the lag exporter's page at a moment."""
    names, head = [(item.topic, item.number) for item in PARTITIONS], int(now * 10)
    reading = Reading(now, BROKERS, PARTITIONS, heads=dict.fromkeys(names, head), oldest=dict.fromkeys(names, 0))
    for number in range(600):
        first = number * 20 % len(names)
        commits = {names[index]: head - (head + 7 * index) % 51 for index in range(first, first + 20)}
        reading.groups[f"group-{number}"] = Group(1, commits, {})
    return render_page(reading, 1)


def read_sources(commit: str) -> dict[str, str]:
    """Return the sources of the rules at a commit."""
    git = partial(subprocess.check_output, cwd=rule_render.RULES, text=True)
    names = git(["git", "ls-tree", "--name-only", commit]).split()
    return {name: git(["git", "show", f"{commit}:./{name}"]) for name in names}


@contextmanager
def run_prometheus(program: str, sources: dict[str, str], targets: Sequence[Mapping[str, object]]) -> Iterator[str]:
    """Run a server with these rules, and yield its address."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        address = f"127.0.0.1:{free.getsockname()[1]}"
    files = rule_render.render(sources, profile="core", watched_topics="")["files"]
    job = {
        "job_name": "prometheus",
        "fallback_scrape_protocol": "PrometheusText0.0.4",
        "static_configs": [{"targets": [address]}, *targets],
    }
    pace = dict.fromkeys(("scrape_interval", "evaluation_interval"), f"{INTERVAL}s")
    files["prometheus.yml"] = json.dumps({"global": pace, "rule_files": list(files), "scrape_configs": [job]})
    with tempfile.TemporaryDirectory() as folder:
        for name, text in files.items():
            Path(folder, name).write_text(text, encoding="utf-8")
        with subprocess.Popen([program, f"--web.listen-address={address}", "--log.level=error"], cwd=folder) as process:
            try:
                yield address
            finally:
                process.kill()


def ask(address: str, path: str) -> Any:
    """Return an answer of the API."""
    with urlopen(f"http://{address}/api/v1/{path}", timeout=120) as answer:
        return json.load(answer)["data"]


def report(before: str, today: str) -> None:
    """Print the figures of both servers, and today's costliest rules."""
    for title, query in FIGURES.items():
        old, new = (float(ask(at, f"query?query={quote(query)}")["result"][0]["value"][1]) for at in (before, today))
        print(f"{title:20} {old:12,.3f} {new:12,.3f}" + (f" ratio {new / old:.2f}" if old else ""))
    costs = []
    for group in ask(today, "rules")["groups"]:
        costs += [(rule["evaluationTime"] * 60 / group["interval"], rule["name"]) for rule in group["rules"]]
    for seconds, name in sorted(costs, reverse=True)[:20]:
        print(f"{seconds:6.2f} s a minute: {name}")


def main() -> None:
    """Run both servers, and report."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("commit")
    parser.add_argument("pages", nargs="*", type=Path)
    parser.add_argument("--prometheus", default="prometheus", help="the program")
    parser.add_argument("--minutes", type=int, default=20, help="most rules look back for up to 15 minutes")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder, ExitStack() as stack:
        server = ThreadingHTTPServer(("127.0.0.1", 0), partial(Pages, directory=folder))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        for page in options.pages:
            Path(folder, page.name).symlink_to(page.resolve())
        targets = []
        for name in (LAG_PAGE, *(page.name for page in options.pages)):
            job, instance = name.split(".", 1)
            labels = {"__metrics_path__": f"/{name}", "job": job, "cluster": "a", "instance": instance}
            role = {} if name == LAG_PAGE else {"role": "combined"}
            targets.append({"targets": [f"127.0.0.1:{server.server_port}"], "labels": labels | role})
        before = stack.enter_context(run_prometheus(options.prometheus, read_sources(options.commit), targets))
        today = stack.enter_context(run_prometheus(options.prometheus, rule_render.sources(), targets))
        for _reading in range(options.minutes * 60 // INTERVAL):
            replace_file(f"{folder}/{LAG_PAGE}", make_lag_page(time.time()), durable=False)
            time.sleep(INTERVAL - time.time() % INTERVAL)
        report(before, today)


if __name__ == "__main__":
    main()
