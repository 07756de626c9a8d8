"""Turn the benchmark's readings into its report. Nothing here reads a host or a clock."""

from __future__ import annotations

import math
import re
import statistics
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise

KAFKA, AGENT, COMPILERS = "Kafka, with its logging", "JMX agent", "JIT compilers"
PRODUCER, LAG = "producer", "lag exporter"
# A ratio's error comes from the spread of so many consecutive parts of the run. Student's t for them gives 95 % confidence.
PARTS, STUDENT = 8, 2.365
# The kernel keeps 15 characters of a thread's name.
THREADS = {
    "prometheus-http": AGENT,
    "HTTP-Dispatcher": AGENT,
    "C1 CompilerThre": COMPILERS,
    "C2 CompilerThre": COMPILERS,
}

# CPU seconds so far, by the part of the report and the file that they were read from.
Reading = dict[tuple[str, str], float]


@dataclass(frozen=True)
class Round:
    """What one variant has written in a round, and the CPU seconds of each part on all its hosts."""

    seconds: float
    gigabytes: float
    cpu: Mapping[str, float]


def count_records(output: str) -> int:
    """Return the acknowledged records in the output of a running kafka-producer-perf-test."""
    return sum(map(int, re.findall(r"^(\d+) records sent", output, re.MULTILINE)))


def parse_thread(stat: str, ticks_per_second: int) -> tuple[str, float]:
    """Return the part and the CPU seconds of one of Kafka's threads, from its stat file in /proc."""
    name, _bracket, numbers = stat.partition("(")[2].rpartition(")")
    user, system = numbers.split()[11:13]
    return THREADS.get(name, KAFKA), (int(user) + int(system)) / ticks_per_second


def subtract_readings(before: Reading, after: Reading) -> dict[str, float]:
    """Return the CPU seconds of each part between two readings."""
    used: dict[str, float] = defaultdict(float)
    for (part, source), seconds in after.items():
        used[part] += seconds - before.get((part, source), 0)
    used[KAFKA] -= used[AGENT] + used[COMPILERS]  # their threads run in Kafka's unit
    return dict(used)


def list_due(periods: Mapping[str, int], start: int, seconds: int) -> list[str]:
    """Return the timers that would fire in a round, each as often as it would, if only the variant's own rounds counted as time."""
    due = []
    for second in range(start, start + seconds):
        due += [name for name, period in periods.items() if second % period == 0]
    return due


def add_rounds(rounds: Sequence[Round]) -> Round:
    """Return the rounds as one."""
    cpu: dict[str, float] = defaultdict(float)
    for measured in rounds:
        for part, seconds in measured.cpu.items():
            cpu[part] += seconds
    return Round(sum(measured.seconds for measured in rounds), sum(measured.gigabytes for measured in rounds), cpu)


def compute_speed(total: Round) -> float:
    """Return the MB per second."""
    return 1000 * total.gigabytes / total.seconds


def compute_cost(total: Round) -> float:
    """Return Kafka's CPU seconds per GB."""
    return total.cpu[KAFKA] / total.gigabytes


def format_ratio(rounds: Sequence[Round], base: Sequence[Round], figure: Callable[[Round], float]) -> str:
    """Return the ratio of a figure over all rounds, with its error. Most rounds have no scrape or probe, so a median would flatter."""
    ratios = []
    for number in range(PARTS):
        part = slice(number * len(rounds) // PARTS, (number + 1) * len(rounds) // PARTS)
        ratios.append(figure(add_rounds(rounds[part])) / figure(add_rounds(base[part])))
    total = figure(add_rounds(rounds)) / figure(add_rounds(base))
    error = STUDENT * statistics.stdev(ratios) / math.sqrt(PARTS)
    return f"{total:.3f} ± {error:.3f} (by eighth of the run, {min(ratios):.3f} to {max(ratios):.3f})"


def format_report(rounds: Mapping[str, Sequence[Round]], hosts: int) -> list[str]:
    """Return the throughput of the variants and their CPU time by part, and compare each variant with the one before it."""
    totals = {name: add_rounds(own) for name, own in rounds.items()}
    if silent := [name for name, total in totals.items() if not total.gigabytes]:
        return [f"No write was acknowledged by: {', '.join(silent)}. Use --keep, and read the producer's log in /run."]
    lines = [f"{name}: {compute_speed(total):.1f} MB/s" for name, total in totals.items()]
    lines += ["", f"{'CPU-s per GB, and % of a core per host':40}" + "".join(f"{name:>20}" for name in totals)]
    overall = add_rounds(list(totals.values())).cpu
    for part in sorted((part for part in overall if overall[part]), key=lambda part: -overall[part]):
        line = f"{part:40}"
        for total in totals.values():
            used, copies = total.cpu.get(part, 0), 1 if part in (PRODUCER, LAG) else hosts
            line += f"{used / total.gigabytes:11.3f}{100 * used / total.seconds / copies:7.2f} %"
        lines.append(line)
    for base, name in pairwise(rounds):
        added = _count_cores_beside_kafka(totals[name]) - _count_cores_beside_kafka(totals[base])
        lines += [
            "",
            f"{name} against {base}",
            f"  throughput: {format_ratio(rounds[name], rounds[base], compute_speed)}",
            f"  Kafka's CPU time per GB: {format_ratio(rounds[name], rounds[base], compute_cost)}",
            f"  agent, exporters, probes and logs: {100 * added / hosts:+.2f} % of a core per host",
        ]
    return lines


def _count_cores_beside_kafka(total: Round) -> float:
    used = sum(seconds for part, seconds in total.cpu.items() if part not in (KAFKA, COMPILERS, PRODUCER, LAG))
    return used / total.seconds
