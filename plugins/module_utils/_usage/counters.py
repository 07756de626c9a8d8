# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the kernel's counters for Kafka's process and its host. Runs on hosts; changes nothing."""

from __future__ import annotations

import os
import re
import time
from collections.abc import Iterable, Mapping
from typing import NamedTuple, Optional

from .._base.programs import run_program
from .._host.info import read_text
from .._host.mounts import mountpoint_of, parse_mounts
from .cgroups import Cgroups, CpuQuota, find_number

TICKS = os.sysconf("SC_CLK_TCK")
SHAPER = re.compile(
    r"^qdisc (?:tbf|cake|netem) \S+ dev (\S+) root .*?(?:rate|bandwidth) ([\d.]+)([KMG]?)bit.*\n.*overlimits (\d+)",
    re.M,
)
PREFIXES = {"": 1, "K": 1e3, "M": 1e6, "G": 1e9}


class Cores(NamedTuple):
    """The ticks of the cores on which Kafka may run."""

    number: int
    total: int
    idle: int
    steal: int


class Process(NamedTuple):
    """A process, with its seconds of CPU time and its major page faults."""

    name: str
    seconds: float
    faults: int


class Device(NamedTuple):
    """The completed reads and writes of a block device."""

    operations: int
    wait_ms: int
    busy_ms: int


class Link(NamedTuple):
    """The bytes of one direction of a network device."""

    total: int
    speed: float
    is_shaped: bool = False
    delays: int = 0
    """How often the shaper has held a packet back."""


class Counters(NamedTuple):
    """One reading. Sizes are in bytes."""

    moment: float
    cores: Cores
    quotas: dict[str, CpuQuota]
    cpu_stall: Optional[float]
    kafka: Process
    others: dict[int, Process]
    devices: dict[str, Device]
    read: Optional[int]
    io_stall: Optional[float]
    io_limits: list[str]
    resident: int
    swapped: int
    available: int
    memory_limit: int
    swap_ins: int
    memory_stall: Optional[float]
    links: dict[tuple[str, str], Link]


def read_counters(
    pid: int, directories: Iterable[str], speeds: Optional[Mapping[str, float]] = None, root: str = ""
) -> Counters:
    """Return one reading; raise OSError if Kafka has ended.

    `speeds` is the host's node_exporter_network_speed, and `root` is the folder that has /proc and /sys.
    """
    links, processes = _read_links(speeds or {}, root), _read_processes(root)
    if pid not in processes:
        raise ProcessLookupError("Kafka's process has ended")
    cgroups = Cgroups(pid, root)
    status = read_text(f"{root}/proc/{pid}/status")
    return Counters(
        moment=time.monotonic(),
        cores=_count_ticks(read_text(f"{root}/proc/stat"), status),
        quotas=cgroups.read_cpu_quotas(),
        cpu_stall=cgroups.read_stall("cpu"),
        kafka=processes[pid],
        others={other: process for other, process in processes.items() if other not in (pid, os.getpid())},
        devices=_read_devices(directories, root),
        read=_count_read_bytes(f"{root}/proc/{pid}/task"),
        io_stall=cgroups.read_stall("io"),
        io_limits=cgroups.read_io_limits(),
        resident=1024 * find_number(status, "VmRSS"),
        swapped=1024 * find_number(status, "VmSwap"),
        available=1024 * find_number(read_text(f"{root}/proc/meminfo"), "MemAvailable"),
        memory_limit=cgroups.read_memory_limit(),
        swap_ins=find_number(read_text(f"{root}/proc/vmstat"), "pswpin"),
        memory_stall=cgroups.read_stall("memory"),
        links=links,
    )


def _count_ticks(stat: str, status: str) -> Cores:
    mask = re.search(r"^Cpus_allowed:\s+(\S+)", status, re.MULTILINE)
    allowed = int(mask.group(1).replace(",", ""), 16) if mask else -1
    cores = Cores(0, 0, 0, 0)
    for number, line in re.findall(r"^cpu(\d+) (.*)", stat, re.MULTILINE):
        if allowed >> int(number) & 1:
            # The later columns, for guests, are already part of the first two.
            ticks = [int(word) for word in line.split()[:8]]
            _user, _nice, _system, idle, iowait, _irq, _softirq, steal = ticks
            cores = Cores(cores.number + 1, cores.total + sum(ticks), cores.idle + idle + iowait, cores.steal + steal)
    return cores


def _count_read_bytes(tasks: str) -> Optional[int]:
    """Return what the request handlers and network threads have read from disk, which leaves out the log cleaner."""
    threads = [name for name in os.listdir(tasks) if read_text(f"{tasks}/{name}/comm").startswith("data-plane")]
    # Even root needs CAP_SYS_PTRACE for these files, which a container may lack.
    texts = [read_text(f"{tasks}/{name}/io") for name in threads]
    return sum(find_number(text, "read_bytes") for text in texts) if any(texts) else None


def _read_processes(root: str) -> dict[int, Process]:
    """Return the processes with their short names. A command line could hold a secret."""
    processes = {}
    for pid in filter(str.isdecimal, os.listdir(f"{root}/proc")):
        head, _bracket, tail = read_text(f"{root}/proc/{pid}/stat").rpartition(") ")
        if head:
            faults, _of_children, user, system = map(int, tail.split()[9:13])
            processes[int(pid)] = Process(head.partition("(")[2], (user + system) / TICKS, faults)
    return processes


def _read_devices(directories: Iterable[str], root: str) -> dict[str, Device]:
    """Return the devices of some directories. Network file systems and ZFS have none."""
    mounts = parse_mounts(read_text(f"{root}/proc/self/mounts"))
    wanted = set()
    for path in directories:
        if mount := mounts.get(mountpoint_of(path, mounts)):
            wanted.add(os.path.basename(os.path.realpath(mount["device"])))
        # A mount may name no real device, as with /dev/root.
        if os.path.exists(root + path):
            number = os.stat(root + path).st_dev
            wanted.add(f"{os.major(number)}:{os.minor(number)}")
    devices = {}
    for line in read_text(f"{root}/proc/diskstats").splitlines():
        major, minor, name, *columns = line.split()
        if name in wanted or f"{major}:{minor}" in wanted:
            reads, read_ms, writes, write_ms, busy_ms = (int(columns[index]) for index in (0, 3, 4, 7, 9))
            devices[name] = Device(reads + writes, read_ms + write_ms, busy_ms)
    return devices


def _read_shapers() -> dict[str, Link]:
    try:
        text = run_program("tc", "-s", "qdisc", "show", timeout=5).out
    except OSError:
        # A host without tc is unlikely to shape its traffic.
        return {}
    return {
        device: Link(0, float(rate) * PREFIXES[prefix] / 8, True, int(delays))
        for device, rate, prefix, delays in SHAPER.findall(text)
    }


def _read_links(declared: Mapping[str, float], root: str) -> dict[tuple[str, str], Link]:
    """Return the links by device and direction. As in the alerts, a declared speed wins over the reported one."""
    shapers, links = _read_shapers(), {}
    for name, line in re.findall(r"^ *(\S+): *(\d.*)", read_text(f"{root}/proc/net/dev"), re.MULTILINE):
        if name != "lo":
            columns, megabits = line.split(), read_text(f"{root}/sys/class/net/{name}/speed").strip()
            speed = 125_000 * float(declared.get(name) or (megabits if megabits.isdecimal() else 0))
            links[name, "receives"] = Link(int(columns[0]), speed)
            links[name, "sends"] = shapers.get(name, Link(0, speed))._replace(total=int(columns[8]))
    return links
