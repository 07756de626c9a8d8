# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide why a node is slow: its host is short of a resource, or it has more to do than its peers."""

from __future__ import annotations

from collections.abc import Callable
from statistics import median_high, median_low
from typing import NamedTuple, Optional

from .._base.text import shorten_names
from .._base.units import format_size
from .._usage import shortages
from .._usage.shortages import DISK, NEVER, Gauge, Shortage
from .case import Case, Host
from .judge_slowness import format_peers

MIB, RATE = 1 << 20, "{:.1f} MiB/s"
# In MiB a second. Less than this strains no host.
LEAST_LOAD, LEAST_READ = 2, 2
HOT, STANDS_OUT = 2, 1.5
# A node that pauses half of the time for another reason cannot wait for a core this long.
STARVED = 0.5


class Cause(NamedTuple):
    """A possible cause, and how it is measured on a host."""

    measure: Callable[[Case, Host], Optional[Shortage]]
    is_normal_if_even: bool = False
    """Whether a busy cluster may have it on all nodes, and still be well."""
    severe: float = 2
    """From this multiple of its threshold on, it is a problem even if nothing is seen to suffer."""
    is_harmless: Callable[[Host, bool], bool] = lambda _host, _is_slow: False
    """Given a host and whether its node is slow, tells whether Kafka is seen to be unaffected by the shortage."""


def _on_host(gauge: Gauge, is_normal_if_even: bool = False) -> Cause:
    return Cause(lambda _case, host: gauge(host.usage) if host.usage else None, is_normal_if_even)


def _is_cpu_load_harmless(host: Host, is_slow: bool) -> bool:
    """The load of other containers and short-lived processes may be Ansible's own, so it counts only if Kafka suffers."""
    if not host.usage:
        return False
    cpu = host.usage["cpu"]
    is_unseen = cpu["kafka"] + sum(cores for _name, cores in cpu["others"]) < cpu["busy"] * cpu["cores"] / 2
    may_be_starved = cpu["stalled"] is None or cpu["stalled"] >= STARVED
    return is_unseen and not (is_slow and may_be_starved)


def _find_late_groups(case: Case, topic: str) -> dict[str, int]:
    """Return the lag of the running groups whose messages of a topic have waited."""
    lags = {}
    if state := case.state:
        for reading in state.readings:
            is_late = reading.topic == topic and any(position.older for position in reading.positions)
            if is_late and state.groups[reading.group].has_members:
                lags[reading.group] = sum(position.lag for position in reading.positions)
    return lags


def _measure_old_reads(case: Case, host: Host) -> Optional[Shortage]:
    read = host.usage["disk"]["read"] if host.usage else None
    if read is None or not host.requests:
        return None
    topics = [item for item in host.requests["topics"] if read and item[2] >= LEAST_READ * MIB / 2]
    # The kernel does not say which file was read. Prefer a topic with a late group, and then the most reads beyond the writes.
    topics.sort(key=lambda item: (not _find_late_groups(case, item[0]), item[1] - item[2]))
    topic, written, served = topics[0] if topics else ("", 0, 0)
    lags = _find_late_groups(case, topic)
    # Followers that catch up also make a leader read from its disk.
    may_be_followers = (case.lagging or (case.state and case.state.adding)) and not lags and served < 10 * written
    threshold = LEAST_READ if topic and not may_be_followers else NEVER
    groups = f" (behind: {shorten_names(sorted(lags, key=lambda group: -lags[group]), 3)})" if lags else ""
    evidence = (
        f"consumers{groups} get {format_size(served)}/s of it, and Kafka reads {RATE.format(read / MIB)} from disk"
    )
    what = f"a consumer reads old data of {topic} that is no longer in the page cache"
    return Shortage(DISK, what, evidence, read / MIB, threshold, RATE)


def _count_traffic(host: Host) -> float:
    return host.requests["bytes_in"] + host.requests["bytes_out"] if host.requests else 0


def _name_hot_spot(case: Case, host: Host, topic: str) -> str:
    """Return the partition of this broker that gets most of a topic's messages, or else the topic."""
    state = case.state
    if state and host.node:
        rates = {item: state.rates.get(item.name, 0) for item in state.partitions if item.topic == topic}
        for partition, rate in rates.items():
            if partition.leader == host.node.node_id and rate > 2 / 3 * sum(rates.values()):
                return f"partition {partition.name}"
    return f"topic {topic}"


def _measure_load(case: Case, host: Host) -> Optional[Shortage]:
    others = [_count_traffic(peer) for peer in case.list_peers(host) if peer.requests]
    if not host.requests or not others or not (host.node and host.node.is_broker):
        return None
    traffic, usual = _count_traffic(host), median_high(others)
    threshold = max(HOT * usual / MIB, LEAST_LOAD)
    topic, written, served = next(iter(host.requests["topics"]), ("", 0, 0))
    what = "the broker has far more traffic than its peers"
    if traffic / MIB >= threshold and written + served >= (traffic - usual) / 2:
        what = f"the {_name_hot_spot(case, host, topic)} gives this broker far more traffic than its peers"
    evidence = f"{topic} has {format_size(written)}/s in and {format_size(served)}/s out, of {RATE.format(traffic / MIB)} in all"
    return Shortage("load", what, evidence, traffic / MIB, threshold, RATE)


# By the name of its rule. Each can cause the later ones.
CAUSES = {
    "cpu_limited": _on_host(shortages.measure_cpu_limit),
    "cpu_stolen": _on_host(shortages.measure_steal, is_normal_if_even=True),
    "memory_swapped": _on_host(shortages.measure_swap),
    "memory_short": _on_host(shortages.measure_memory_pressure),
    "cpu_taken": _on_host(shortages.measure_other_program, is_normal_if_even=True),
    "old_data_read": Cause(_measure_old_reads, severe=NEVER),
    "disk_slow": _on_host(shortages.measure_disk_latency, is_normal_if_even=True),
    "load_uneven": Cause(_measure_load, severe=NEVER),
    "link_full": _on_host(shortages.measure_link)._replace(severe=1.15),
    "disk_saturated": _on_host(shortages.measure_disk_busy, is_normal_if_even=True),
    "disk_stalled": _on_host(shortages.measure_disk_stall, is_normal_if_even=True),
    "cpu_saturated": _on_host(shortages.measure_cpu, is_normal_if_even=True)._replace(
        is_harmless=_is_cpu_load_harmless
    ),
}


def find_causes(case: Case, slow: set[str]) -> dict[str, dict[str, Shortage]]:
    """Return the causes that apply to each host, the likeliest first, with the peers' figures in their evidence."""
    causes: dict[str, dict[str, Shortage]] = {}
    for name, cause in CAUSES.items():
        measured = {host.name: shortage for host, _node in case.nodes if (shortage := cause.measure(case, host))}
        for host, shortage in measured.items():
            if not shortage.applies or cause.is_harmless(case.hosts[host], host in slow):
                continue
            peers = [peer.name for peer in case.list_peers(case.hosts[host]) if peer.name in measured]
            values = [measured[peer].value for peer in peers]
            stands_out = bool(values) and shortage.value >= STANDS_OUT * median_low(values)
            # What peers bear without slowing down does not explain why this node does.
            are_all_slow = host in slow and 2 * len(slow.intersection(peers)) >= len(peers)
            if stands_out or are_all_slow or not cause.is_normal_if_even:
                evidence = shortage.evidence + format_peers(values, shortage.form)
                causes.setdefault(host, {})[name] = shortage._replace(evidence=evidence)
    return causes


# What to call the causes of each kind when none of them applies.
KINDS = {
    "a lack of CPU": ("cpu_limited", "cpu_stolen", "cpu_taken", "cpu_saturated"),
    "swapping": ("memory_swapped",),
    "memory pressure": ("memory_short",),
    "a slow or saturated disk": ("disk_slow", "disk_saturated", "disk_stalled"),
    "reads of old data": ("old_data_read",),
    "a full link": ("link_full",),
    "uneven load": ("load_uneven",),
}


def describe_ruled_out(case: Case, host: Host) -> str:
    """Return what does not explain a slow node, what its peers have too or it bears well, and what is not measured."""
    shared, harmless = "as on its peers", "with little effect on Kafka"
    lists: dict[str, list[str]] = {"ruled out": [], shared: [], harmless: [], "not measured": []}
    for kind, names in KINDS.items():
        measured = {name: shortage for name in names if (shortage := CAUSES[name].measure(case, host))}
        present = [name for name, shortage in measured.items() if shortage.applies]
        for name in present:
            lists[harmless if CAUSES[name].is_harmless(host, True) else shared].append(measured[name].what)
        if not present:
            lists["ruled out" if measured else "not measured"].append(kind)
    lists["ruled out" if "paths" in host.symptoms else "not measured"].append("packet loss between nodes")
    return "; ".join(f"{title}: {', '.join(kinds)}" for title, kinds in lists.items() if kinds)
