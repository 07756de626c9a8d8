# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Judge from the usage of one host which resources Kafka is short of."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple, Optional

from .._base.units import format_size
from .._results.usage import Usage

CPU, DISK, MEMORY, NETWORK = "CPU", "disk", "memory", "network"
BUSY = 0.9
# A disk that serves requests in parallel is always busy with a few. It is saturated only once they queue.
QUEUING_MS = 5
# One slow operation on an idle disk says little.
LEAST_BUSY = 0.25
MANY_DELAYS = 10


class Shortage(NamedTuple):
    """One way in which a resource can be short. It is short if `value` has reached `threshold`."""

    resource: str
    what: str
    evidence: str
    value: float
    threshold: float
    form: str = "{:.0%}"
    """How to print the value."""

    @property
    def applies(self) -> bool:
        """Whether the resource is short."""
        return self.value >= self.threshold


# Returns None if the host does not have the figure.
Gauge = Callable[[Usage], Optional[Shortage]]
NEVER = float("inf")


def measure_cpu_limit(usage: Usage) -> Shortage:
    """Measure how often a cgroup has stopped Kafka."""
    cpu = usage["cpu"]
    what = f"Kafka is held back by a CPU limit of {cpu['limit']:.0%} of a core"
    return Shortage(CPU, what, f"it reached the limit {cpu['throttled']:.0%} of the time", cpu["throttled"], 0.25)


def measure_steal(usage: Usage) -> Shortage:
    """Measure what the hypervisor withholds."""
    steal = usage["cpu"]["steal"]
    return Shortage(CPU, "the hypervisor withholds CPU time", f"steal is {steal:.0%} of the CPU time", steal, 0.2)


def measure_other_program(usage: Usage) -> Shortage:
    """Measure the busiest other program. It takes nothing from Kafka while cores are idle."""
    cpu = usage["cpu"]
    name, cores = cpu["others"][0] if cpu["others"] else ("", 0)
    evidence = f"Kafka gets {cpu['kafka']:.2f} of {cpu['cores']} cores, and {name} uses {cores:.2f}"
    threshold = cpu["cores"] / 3 if cpu["busy"] + cpu["steal"] >= BUSY else NEVER
    return Shortage(CPU, f"the process {name} takes the CPU from Kafka", evidence, cores, threshold, "{:.2f}")


def measure_cpu(usage: Usage) -> Shortage:
    """Measure how busy the cores are."""
    cpu = usage["cpu"]
    users = ", ".join(f"{name} {cores:.2f}" for name, cores in [("Kafka", cpu["kafka"]), *cpu["others"]])
    evidence = f"the {cpu['cores']} cores ({users}) are {cpu['busy']:.0%} busy"
    return Shortage(CPU, "the CPU is saturated", evidence, cpu["busy"], BUSY)


def measure_swap(usage: Usage) -> Shortage:
    """Measure the pages that Kafka gets back from swap. Its faults alone may also be those of mapped index files."""
    memory = usage["memory"]
    pages = min(memory["faults"], memory["swap_ins"]) if memory["swapped"] else 0
    evidence = f"{format_size(memory['swapped'])} of it is in swap, and it waits for {pages:.0f} pages a second"
    return Shortage(MEMORY, "Kafka's memory is being swapped", evidence, pages, 10, "{:.0f}")


def measure_memory_pressure(usage: Usage) -> Optional[Shortage]:
    """Measure how long Kafka waits for the kernel to free memory."""
    memory = usage["memory"]
    if memory["stalled"] is None:
        return None
    limit = f" of a limit of {format_size(memory['limit'])}" if memory["limit"] else ""
    evidence = (
        f"it holds {format_size(memory['resident'])}{limit}, the host has {format_size(memory['available'])} available, "
        f"and it waits for memory {memory['stalled']:.0%} of the time"
    )
    return Shortage(MEMORY, "Kafka is short of memory", evidence, memory["stalled"], 0.1)


def measure_disk_latency(usage: Usage) -> Optional[Shortage]:
    """Measure the slowest of the disks that are in use."""
    if not usage["disk"]["devices"]:
        return None
    disk = max(usage["disk"]["devices"], key=lambda device: (device["busy"] >= LEAST_BUSY, device["latency_ms"]))
    evidence = f"at {disk['operations']:.0f} operations a second, each takes {disk['latency_ms']:.0f} ms"
    threshold = 50 if disk["busy"] >= LEAST_BUSY else NEVER
    return Shortage(DISK, f"the disk {disk['name']} is slow", evidence, disk["latency_ms"], threshold, "{:.0f} ms")


def measure_disk_busy(usage: Usage) -> Optional[Shortage]:
    """Measure the busiest of the disks on which requests queue."""
    if not usage["disk"]["devices"]:
        return None
    disk = max(usage["disk"]["devices"], key=lambda device: device["busy"] * min(device["latency_ms"], QUEUING_MS))
    evidence = f"with {disk['operations']:.0f} operations a second of {disk['latency_ms']:.0f} ms, it is {disk['busy']:.0%} busy"
    threshold = BUSY if disk["latency_ms"] >= QUEUING_MS else NEVER
    return Shortage(DISK, f"the disk {disk['name']} is saturated", evidence, disk["busy"], threshold)


def measure_disk_stall(usage: Usage) -> Optional[Shortage]:
    """Measure how long Kafka waits for disks. This also shows a cgroup's limit, which the device's figures hide."""
    disk = usage["disk"]
    if disk["stalled"] is None:
        return None
    what = "Kafka is held back by a limit on its disk" if disk["limits"] else "Kafka waits for its disk"
    evidence = "; ".join([*disk["limits"], f"it waits for the disk {disk['stalled']:.0%} of the time"])
    return Shortage(DISK, what, evidence, disk["stalled"], 0.4)


def measure_link(usage: Usage) -> Optional[Shortage]:
    """Measure the fullest link whose speed is known."""
    links = [link for link in usage["links"] if link["speed"]]
    if not links:
        return None
    link = max(links, key=lambda known: known["rate"] / known["speed"])
    share, shaped = link["rate"] / link["speed"], " that tc allows" if link["is_shaped"] else ""
    evidence = f"it {link['direction']} {format_size(link['rate'])}/s of the {format_size(link['speed'])}/s{shaped}, or {share:.0%}"
    threshold = 0.8
    if link["delays"] >= MANY_DELAYS and share >= threshold / 2:
        # A producer that waits for each acknowledgement leaves the link idle between its requests.
        evidence = f"packets are held back {link['delays']:.0f} times a second, and {evidence}"
        threshold = min(share, threshold)
    return Shortage(NETWORK, f"the network link {link['name']} is full", evidence, share, threshold)


# A shortage can cause the later ones. Swapping, for example, keeps a disk busy.
GAUGES: tuple[Gauge, ...] = (
    measure_cpu_limit,
    measure_steal,
    measure_swap,
    measure_memory_pressure,
    measure_other_program,
    measure_link,
    measure_disk_latency,
    measure_disk_busy,
    measure_disk_stall,
    measure_cpu,
)


def list_shortages(usage: Usage) -> list[Shortage]:
    """Return what Kafka is short of, the likeliest cause first."""
    return [shortage for gauge in GAUGES if (shortage := gauge(usage)) and shortage.applies]


def list_utilisation(usage: Usage) -> dict[str, float]:
    """Return the share of each resource that is in use, where its capacity is known."""
    cpu = usage["cpu"]
    shares = {CPU: max(cpu["busy"] + cpu["steal"], cpu["kafka"] / cpu["limit"] if cpu["limit"] else 0)}
    for measured in filter(None, (measure_disk_busy(usage), measure_link(usage))):
        shares[measured.resource] = measured.value
    return {resource: min(share, 1) for resource, share in shares.items()}
