# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about nodes that run but are slow, and the resource or load that is the cause."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from . import rules_packets, rules_upkeep
from .case import Case
from .judge_causes import CAUSES, describe_ruled_out, find_causes
from .judge_slowness import find_slow_nodes
from .rule import PLAYBOOK, Finding, Stage, Subject, make_rule
from .rules_quotas import describe_quota_change


def list_ruled_out(case: Case, hosts: Iterable[str]) -> dict[str, str]:
    """Return what was ruled out on those of some hosts that have no known cause."""
    explained = set(find_causes(case, set(find_slow_nodes(case))))
    for rule in (
        rules_packets.find_large_packets_dropped,
        rules_packets.find_packets_lost,
        rules_upkeep.find_gc_time_high,
    ):
        for finding in rule.check(case):
            explained.update(subject.name for subject in finding.explains)
    unexplained = (case.hosts[name] for name in hosts if name in case.hosts and name not in explained)
    return {host.name: describe_ruled_out(case, host) for host in unexplained if host.usage}


@make_rule(Stage.NODE, "KafkaProduceLatencyHigh")
def find_node_slow(case: Case) -> Iterator[Finding]:
    """Find nodes that are slow themselves, or that leaders wait for."""
    slow = find_slow_nodes(case)
    ruled_out = list_ruled_out(case, slow) if slow else {}
    for name, signs in slow.items():
        if name in ruled_out:
            evidence = [signs[0], ruled_out[name], *signs[1:]]
            advice = "The runbook explains each phase. To catch a fault that comes and goes, watch for longer"
            command = f"{PLAYBOOK}doctor -e kafka_doctor_watch_seconds=30"
            yield Finding([name], "the node is slow, and the cause is not known", evidence, advice, command)
        else:
            yield Finding([name], "the node is slow", signs, "Fix the problems above", f"{PLAYBOOK}doctor")


def describe_cause(case: Case, name: str, advice: str, command: str) -> Iterator[Finding]:
    """Yield a finding for each host on which a cause is the likeliest. The host's other causes become evidence."""
    measured = (CAUSES[name].measure(case, host) for host, _node in case.nodes)
    if not any(shortage and shortage.applies for shortage in measured):
        return
    for host, causes in find_causes(case, set(find_slow_nodes(case))).items():
        first, *others = causes.values()
        if first is causes.get(name):
            evidence = [first.evidence, *(f"{other.what}: {other.evidence}" for other in others)]
            is_severe = any(item.value >= CAUSES[kind].severe * item.threshold for kind, item in causes.items())
            node = frozenset([Subject("node", host)])
            yield Finding([host], first.what, evidence, advice, command, explains=node, is_minor=not is_severe)


@make_rule(Stage.PROCESS, "KafkaHostCpuHigh")
def find_cpu_limited(case: Case) -> Iterator[Finding]:
    """Find nodes that reach a cgroup's CPU limit."""
    advice = "Raise or remove the CPUQuota of the unit or its slice, or the limit of the container"
    return describe_cause(
        case, "cpu_limited", advice, "systemctl cat kafka; systemctl show kafka -p Slice -p CPUQuotaPerSecUSec"
    )


@make_rule(Stage.PROCESS, "KafkaHostCpuHigh")
def find_cpu_stolen(case: Case) -> Iterator[Finding]:
    """Find virtual machines that do not get their cores."""
    advice = "Move the machine to a less busy hypervisor, or to an instance type without CPU credits"
    return describe_cause(case, "cpu_stolen", advice, "vmstat 1 5")


@make_rule(Stage.PROCESS, "KafkaHostSwapping")
def find_memory_swapped(case: Case) -> Iterator[Finding]:
    """Find nodes that wait for swap."""
    advice = "Stop what else needs the memory, or lower kafka_heap"
    return describe_cause(case, "memory_swapped", advice, "free -h; ps -eo pid,rss,comm --sort=-rss | head")


@make_rule(Stage.PROCESS, "KafkaHostMemoryLow")
def find_memory_short(case: Case) -> Iterator[Finding]:
    """Find nodes under memory pressure."""
    advice = "Raise the memory limit if there is one, stop what else needs the memory, or lower kafka_heap"
    return describe_cause(
        case, "memory_short", advice, "systemctl cat kafka | grep Memory; ps -eo pid,rss,comm --sort=-rss | head"
    )


@make_rule(Stage.PROCESS, "KafkaHostCpuHigh")
def find_cpu_taken(case: Case) -> Iterator[Finding]:
    """Find other programs that use a node's cores."""
    advice = "Stop that process, limit it, or move it to another host"
    return describe_cause(case, "cpu_taken", advice, "top -b -n 1 | head -15")


@make_rule(Stage.PROCESS, "KafkaHostPageCacheSmall")
def find_old_data_read(case: Case) -> Iterator[Finding]:
    """Find consumers that make a broker read from its disks."""
    how = describe_quota_change(case, "consumer_byte_rate")
    advice = f"Let the consumer catch up. If others suffer, give it a consumer_byte_rate {how}"
    return describe_cause(case, "old_data_read", advice, "sudo kafka-consumer-groups --describe --all-groups")


@make_rule(Stage.PROCESS, "KafkaHostDiskLatencyHigh")
def find_disk_slow(case: Case) -> Iterator[Finding]:
    """Find disks with a high latency."""
    advice = "Look for a failing disk, a RAID rebuild, or a volume that has reached its limit"
    return describe_cause(case, "disk_slow", advice, "sudo dmesg | tail; vmstat -d 1 3")


@make_rule(Stage.PROCESS, "KafkaTrafficSkew")
def find_load_uneven(case: Case) -> Iterator[Finding]:
    """Find hot topics and partitions."""
    how = describe_quota_change(case, "producer_byte_rate")
    advice = (
        f"If one partition has most of the traffic, spread its messages over more keys, or limit the client {how}. "
        "Otherwise, even out the traffic. This command measures it, and shows the plan"
    )
    # The variable overrides an inventory that has switched the measurement off.
    return describe_cause(case, "load_uneven", advice, f"{PLAYBOOK}balance -e kafka_balance_traffic_seconds=30")


@make_rule(Stage.PROCESS, "KafkaHostNetworkSaturated")
def find_link_full(case: Case) -> Iterator[Finding]:
    """Find network links without room."""
    advice = "Throttle reassignments and the busiest clients, or give the host more bandwidth"
    return describe_cause(case, "link_full", advice, "ip -s link; tc -s qdisc")


@make_rule(Stage.PROCESS, "KafkaHostDiskIoSaturated")
def find_disk_saturated(case: Case) -> Iterator[Finding]:
    """Find disks on which requests queue."""
    advice = "Stop what else uses the disk, or add disks or brokers"
    return describe_cause(case, "disk_saturated", advice, "vmstat -d 1 3; sudo systemd-cgtop -i -b -n 2")


@make_rule(Stage.PROCESS, "KafkaHostIoPressure")
def find_disk_stalled(case: Case) -> Iterator[Finding]:
    """Find nodes that wait for a disk whose own figures do not say why."""
    advice = "Raise the I/O limit of the unit or container if there is one, or give Kafka a faster disk"
    return describe_cause(case, "disk_stalled", advice, "systemctl cat kafka | grep IO; vmstat 1 5")


@make_rule(Stage.PROCESS, "KafkaHostCpuHigh")
def find_cpu_saturated(case: Case) -> Iterator[Finding]:
    """Find hosts whose cores are all busy."""
    advice = "Add cores or brokers, or let the producers send larger batches"
    return describe_cause(case, "cpu_saturated", advice, "top -H -b -n 1 | head -20")
