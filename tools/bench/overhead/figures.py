"""Turn the benchmark's readings into its report. Nothing here reads a host or a clock."""

from __future__ import annotations

import re
import statistics
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

KAFKA, AGENT, COMPILERS = "Kafka, with its logging", "JMX agent", "JIT compilers"
PRODUCER, LAG = "producer", "lag exporter"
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


def list_due(periods: Mapping[str, int], number: int, seconds: int) -> list[str]:
    """Return the probes whose timers would fire in this round, if only the variant's own rounds counted as time."""
    return [name for name, period in periods.items() if number * seconds % period < seconds]


def add_rounds(rounds: Sequence[Round]) -> Round:
    """Return the rounds as one."""
    cpu: dict[str, float] = defaultdict(float)
    for measured in rounds:
        for part, seconds in measured.cpu.items():
            cpu[part] += seconds
    return Round(sum(measured.seconds for measured in rounds), sum(measured.gigabytes for measured in rounds), cpu)


def compare_throughput(rounds: Sequence[Round], base: Sequence[Round]) -> str:
    """Say how much less the rounds have written than their neighbors. Most rounds have no probe, so the median alone would flatter."""
    costs = [100 * (1 - own.gigabytes / other.gigabytes) for own, other in zip(rounds, base)]
    total = 100 * (1 - add_rounds(rounds).gigabytes / add_rounds(base).gigabytes)
    return f"{total:.1f} % of the throughput in total; by round, {_format_spread(costs, '%')}"


def format_report(rounds: Mapping[str, Sequence[Round]], hosts: int) -> list[str]:
    """Return the throughput of the variants bare, plain and tls, their CPU time by part, and the two costs."""
    lines = []
    for name, own in rounds.items():
        speeds = [1000 * measured.gigabytes / measured.seconds for measured in own]
        lines.append(f"{name}: {_format_spread(speeds, 'MB/s')}")
    totals = {name: add_rounds(own) for name, own in rounds.items()}
    lines += ["", f"{'CPU-s per GB, and % of a core per host':40}" + "".join(f"{name:>20}" for name in totals)]
    overall = add_rounds(list(totals.values())).cpu
    for part in sorted((part for part in overall if overall[part]), key=lambda part: -overall[part]):
        line = f"{part:40}"
        for total in totals.values():
            used, copies = total.cpu.get(part, 0), 1 if part in (PRODUCER, LAG) else hosts
            line += f"{used / total.gigabytes:11.3f}{100 * used / total.seconds / copies:7.2f} %"
        lines.append(line)
    plain = totals["plain"]
    added = _sum_beside_kafka(plain) - _sum_beside_kafka(totals["bare"])
    of_core, of_kafka = 100 * added / plain.seconds / hosts, 100 * added / plain.cpu[KAFKA]
    per_gigabyte = {name: total.cpu[KAFKA] / total.gigabytes for name, total in totals.items()}
    return [
        *lines,
        "",
        "Agent, exporters, probes and logs cost (goal: at most 5 %)",
        f"  {compare_throughput(rounds['plain'], rounds['bare'])}",
        f"  {of_core:.2f} % of a core per host, which is {of_kafka:.1f} % of Kafka's CPU time",
        f"  and, apart from that, {per_gigabyte['plain'] / per_gigabyte['bare']:.2f} times Kafka's CPU time per GB",
        "TLS, logins and ACLs cost",
        f"  {compare_throughput(rounds['tls'], rounds['plain'])}",
        f"  {per_gigabyte['tls'] / per_gigabyte['plain']:.2f} times Kafka's CPU time per GB",
    ]


def _sum_beside_kafka(total: Round) -> float:
    return sum(seconds for part, seconds in total.cpu.items() if part not in (KAFKA, COMPILERS, PRODUCER, LAG))


def _format_spread(values: Sequence[float], unit: str) -> str:
    return f"median {statistics.median(values):.1f} {unit} ({min(values):.1f} to {max(values):.1f})"
