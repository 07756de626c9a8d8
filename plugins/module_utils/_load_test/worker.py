# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Carry out one round on a broker's host, without Ansible: create the topic, write, measure, and delete the topic."""

from __future__ import annotations

import math
import re
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, suppress

from .._admin.node import AdminError, first_current
from .._admin.topic_ids import TopicIdsNode
from .._base.endpoint import Endpoint
from .._base.waiting import Wait
from .._files.atomic import flush_file_system
from .._host.systemd import show_unit
from .._results.load_test import LoadJob, Measurement
from .._usage.counters import read_counters
from .._usage.shortages import list_shortages, list_utilisation
from .._usage.watch import measure_usage
from . import unit
from .producer import Producer, Window, build_command, join_windows, parse_summary, parse_windows, write_payloads
from .rounds import LATENCY, REPLICATED, Round, name_topic, plan_round
from .topics import create_topic, delete_topics
from .watch import StoppedError, Watch

# The producers go on for this long, so that a host that started a little later is not measured on an idle cluster.
TAIL_SECONDS = 2
# The tool prints this for each message that it gives up, and goes on.
REJECTED = re.compile(r"^org\.apache\.kafka\.\S+Exception.*", re.MULTILINE)


def run_round() -> None:
    """Run the round that has been ordered, and add its outcome to those of the earlier rounds."""
    order, rounds = unit.read_order(), unit.read_outcome()["rounds"]
    job, name = order["job"], order["round"]
    brokers = [Endpoint.parse(address) for address in order["brokers"]]
    planned = plan_round(job, name, rounds[REPLICATED]["rate"] if name == LATENCY else math.inf)
    topic, stopped = name_topic(job, name, job["replicas"][0]), ""
    try:
        with first_current(TopicIdsNode, brokers) as node:
            create_topic(node, topic, planned.replicas, job["min_isr"])
        with ExitStack() as stack:
            watch = stack.enter_context(closing(Watch(job, brokers)))
            watch.start()
            _wait_for_peers(watch, job, name)
            write_payloads(unit.FOLDER / "payloads", job["message_bytes"])
            command = build_command(job["version"], topic, planned, unit.FOLDER / "payloads")
            logs = [unit.FOLDER / f"producer-{number}.log" for number in range(planned.producers)]
            producers = [stack.enter_context(closing(Producer(command, log))) for log in logs]
            started = time.monotonic()
            rounds[name] = _measure(order, planned, producers, watch)
            for _attempt in Wait(0 if name == LATENCY else TAIL_SECONDS):
                watch.check()
        written = time.monotonic() - started
        rounds[name]["flush_ratio"] = _time_flush(job["directories"]) / written
    except (AdminError, OSError, StoppedError) as problem:
        stopped = str(problem)
    unit.write_outcome({"rounds": rounds, "stopped": stopped})
    # The playbook tries again, and reports a failure.
    with suppress(AdminError), first_current(TopicIdsNode, brokers) as node:
        delete_topics(node)


def _time_flush(directories: list[str]) -> float:
    """Return the seconds until the disks have stored everything. Kafka acknowledges a message as soon as it is in the page cache."""
    started = time.monotonic()
    with ThreadPoolExecutor() as pool:
        list(pool.map(flush_file_system, directories))
    return time.monotonic() - started


def _wait_for_peers(watch: Watch, job: LoadJob, name: str) -> None:
    """Start together, whatever Ansible's forks and the hosts' clocks are: a host is ready when its topic exists."""
    for _attempt in Wait(unit.START_SECONDS, pause=0.1):
        watch.check()
        late = [node_id for node_id in job["broker_ids"] if name_topic(job, name, node_id) not in watch.seen_topics]
        if not late:
            return
    raise StoppedError(f"the host of broker {late[0]} did not begin within {unit.START_SECONDS} s")


def _wait_for_windows(
    producers: list[Producer], first: int, count: int, watch: Watch, wait: Wait
) -> list[list[Window]]:
    """Return `count` windows of each producer from the `first` on, or fewer if it has sent all its messages."""
    for _attempt in wait:
        watch.check()
        complete = []
        for producer in producers:
            has_ended, output = producer.process.poll() is not None, producer.read_output()
            windows = parse_windows(output)[first:]
            if rejected := REJECTED.search(output):
                raise StoppedError(f"a write has failed: {rejected.group()}")
            if not windows and producer.process.returncode == 0:
                # A cluster that stalls acknowledges in bursts, and the tool prints a line only after an acknowledgement.
                windows = parse_summary(output)
            if len(windows) >= count or (windows and producer.process.returncode == 0):
                complete.append(windows[:count])
            elif has_ended:
                raise StoppedError(
                    f"a producer ended early with status {producer.process.returncode}: {_quote(output)}"
                )
        if len(complete) == len(producers):
            return complete
    raise StoppedError(f"the writes were not acknowledged in time: {_quote(output)}")


def _quote(output: str) -> str:
    """Return the last line that is no part of a stack trace."""
    return next((line[:300] for line in reversed(output.splitlines()) if line[:1].strip()), "no output")


def _read_threads(producers: list[Producer]) -> dict[str, float]:
    threads: dict[str, float] = {}
    for producer in producers:
        threads.update(producer.read_threads())
    return threads


def _measure(order: unit.Order, planned: Round, producers: list[Producer], watch: Watch) -> Measurement:
    job, wait = order["job"], Wait(planned.seconds + unit.START_SECONDS, pause=0.25)
    pid = int(show_unit("kafka.service", "MainPID", check=True)["MainPID"])
    _wait_for_windows(producers, 0, planned.warm_windows, watch, wait)
    counters = read_counters(pid, job["directories"], order["link_speeds"])
    threads, started = _read_threads(producers), time.monotonic()
    printed = _wait_for_windows(producers, planned.warm_windows, planned.windows, watch, wait)
    seconds = time.monotonic() - started
    cores = [(used - threads.get(name, 0)) / seconds for name, used in _read_threads(producers).items()]
    usage = measure_usage(counters, read_counters(pid, job["directories"], order["link_speeds"]))
    # The producers are reported separately, and must not look like a program that disturbs Kafka.
    usage["cpu"]["others"] = [program for program in usage["cpu"]["others"] if program[0] != "java"]
    measured = [join_windows(windows) for windows in printed]
    together = join_windows(measured)
    return {
        "rate": sum(window.messages / window.seconds for window in measured) * job["message_bytes"],
        "allowed_rate": planned.pace * planned.producers * job["message_bytes"],
        "mean_ms": together.mean_ms,
        "worst_ms": together.worst_ms,
        "producer_cores": sum(cores),
        "producer_thread": max(cores, default=0),
        "shortages": [
            {"resource": shortage.resource, "text": f"{shortage.what} ({shortage.evidence})"}
            for shortage in list_shortages(usage)
        ],
        "utilisation": list_utilisation(usage),
    }
