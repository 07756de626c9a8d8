# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about a node's upkeep: garbage collection, compaction, and updates of Java."""

from __future__ import annotations

import shlex
from collections.abc import Iterator

from .._base.next_step import NextStep
from .._base.text import count_things, shorten_names
from .._base.units import format_duration, format_size
from .._host.java_update import describe_java_update
from .case import Case
from .rule import Finding, Stage, Subject, format_step, make_rule

# One minute just above the alert's threshold may be a busy moment. This multiple of the threshold is a real problem.
HEAVY = 3


@make_rule(Stage.PROCESS, "KafkaJvmGcTimeHigh")
def find_gc_time_high(case: Case) -> Iterator[Finding]:
    """Find nodes that garbage collection has paused for much of the last minute."""
    for host, node in case.nodes:
        pauses = host.symptoms.get("pauses")
        if not pauses or (share := pauses["paused"] / pauses["seconds"]) <= case.limits.gc_time:
            continue
        evidence = [
            f"paused for {share:.0%} of the last {pauses['seconds']} seconds: {count_things(pauses['count'], 'pause')}, "
            f"the longest {format_duration(pauses['longest'])}"
        ]
        if pauses["live_bytes"]:
            evidence.append(f"{format_size(pauses['live_bytes'])} of the {node.heap} heap stayed in use")
        yield Finding(
            [host.name],
            "Kafka spends too much time in garbage collection",
            evidence,
            "If the heap stays nearly full, raise kafka_heap and run kraftops.kafka.site. If not, look for swapping or a lack of CPU",
            f"sudo grep Pause {shlex.quote(f'{node.app_log_dir}/gc.log')} | tail; vmstat 1 5",
            explains=frozenset([Subject("node", host.name)]),
            is_minor=share < HEAVY * case.limits.gc_time,
        )


def format_restart(host: str) -> str:
    """Return the command that restarts one broker."""
    return format_step(NextStep("", "rolling_restart", limit=host))


@make_rule(Stage.UPKEEP, "KafkaLogCleanerDead")
def find_log_cleaner_dead(case: Case) -> Iterator[Finding]:
    """Find brokers whose threads for compaction have died."""
    for host, _node in case.nodes:
        if dead := host.metrics.get("dead_cleaners"):
            evidence = [
                f"{count_things(dead, 'dead thread')}; compacted topics, including __consumer_offsets, keep growing"
            ]
            advice = "Read the reason in log-cleaner.log, then restart the broker"
            yield Finding([host.name], "the log cleaner has died", evidence, advice, format_restart(host.name))


@make_rule(Stage.UPKEEP, "KafkaUncleanablePartitions")
def find_partitions_uncleanable(case: Case) -> Iterator[Finding]:
    """Find partitions that the log cleaner no longer tries to compact."""
    for host, _node in case.nodes:
        counts = (host.metrics.get("uncleanable") or {}).items()
        evidence = [f"{count_things(count, 'partition')} in {path}" for path, count in counts if count]
        if evidence:
            names = host.logs.get("uncleanable")
            yield Finding(
                [host.name],
                "the log cleaner has given up on partitions, which keep growing",
                [*evidence, *([f"recently: {shorten_names(names)}"] if names else [])],
                "Search log-cleaner.log for 'uncleanable', and fix the cause. After a restart, the broker tries again",
                format_restart(host.name),
            )


@make_rule(Stage.RISK, "KafkaRestartPending")
def find_java_replaced(case: Case) -> Iterator[Finding]:
    """Find processes whose Java has been updated since their start."""
    for host, _node in case.nodes:
        if update := host.process.get("java_update"):
            advice = "Restart the nodes. Until then, they lack its fixes, and plug-ins may be unable to start programs"
            command = format_step(NextStep("", "rolling_restart"))
            yield Finding([host.name], "Java has been replaced", [describe_java_update(update)], advice, command)
