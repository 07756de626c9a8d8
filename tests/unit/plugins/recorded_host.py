"""The kernel's files of a real broker, with the paths of cgroup version 2, for tests to advance as a fault would."""

from __future__ import annotations

import json
import re
import tempfile
from pathlib import Path

from ansible_collections.kraftops.kafka.plugins.module_utils._usage.counters import read_counters
from ansible_collections.kraftops.kafka.plugins.module_utils._usage.watch import measure_usage

FILES = json.loads((Path(__file__).resolve().parents[2] / "fixtures/kernel_counters.json").read_text(encoding="utf-8"))
SLICE = "sys/fs/cgroup/system.slice"
UNIT = f"{SLICE}/kafka.service"
# For each counter, its file and what stands before it. The columns are those of proc(5) and the kernel's iostats.rst.
COUNTERS = {
    "user": ("proc/stat", r"cpu\d "),
    "idle": ("proc/stat", r"cpu\d (?:\d+ ){3}"),
    "steal": ("proc/stat", r"cpu\d (?:\d+ ){7}"),
    "writes": ("proc/diskstats", r"vda (?:\d+ ){4}"),
    "write_ms": ("proc/diskstats", r"vda (?:\d+ ){7}"),
    "busy_ms": ("proc/diskstats", r"vda (?:\d+ ){9}"),
    "sent": ("proc/net/dev", r"eth0: *(?:\d+ +){8}"),
    "swap_ins": ("proc/vmstat", "pswpin "),
    "swapped_kb": ("proc/7/status", r"VmSwap:\s+"),
    "faults": ("proc/7/stat", r"\) [A-Z] (?:\S+ ){8}"),
    "kafka": ("proc/7/stat", r"\) [A-Z] (?:\S+ ){10}"),
    "other": ("proc/8/stat", r"\) [A-Z] (?:\S+ ){10}"),
    "read": ("proc/7/task/20/io", "read_bytes: "),
    "cleaned": ("proc/7/task/21/io", "read_bytes: "),
    "cpu_us": (f"{UNIT}/cpu.pressure", "some .* total="),
    "io_us": (f"{UNIT}/io.pressure", "some .* total="),
    "memory_us": (f"{UNIT}/memory.pressure", "some .* total="),
    "throttled": (f"{SLICE}/cpu.stat", "nr_throttled "),
}
QUOTA = {
    f"{SLICE}/cpu.max": "50000 100000\n",
    f"{SLICE}/cpu.stat": "nr_periods 9\nnr_throttled 2\n",
    f"{UNIT}/cpu.max": "max 100000\n",
}
OTHER = {"proc/8/stat": FILES["proc/7/stat"].replace("java", "tar (x) z")}


def replay(files=None, speeds=None, **increases):
    """Return the usage of five seconds in which some counters grow. Each core has 500 ticks in that time."""
    before = {**FILES, **(files or {})}
    after = dict(before)
    for name, more in {
        "idle": 500 - increases.get("user", 0) - increases.get("steal", 0),
        "sent": 9,
        **increases,
    }.items():
        path, prefix = COUNTERS[name]
        after[path] = re.sub(
            rf"({prefix})(\d+)", lambda match, more=more: f"{match[1]}{int(match[2]) + more}", after[path]
        )
    with tempfile.TemporaryDirectory() as root:
        first, second = read_files(root, before, speeds), read_files(root, after, speeds)
    return measure_usage(first._replace(moment=0), second._replace(moment=5))


def read_files(root, files, speeds):
    for path, text in files.items():
        Path(root, path).parent.mkdir(parents=True, exist_ok=True)
        Path(root, path).write_text(text, encoding="utf-8")
    return read_counters(7, ["/var/lib/kafka/data"], speeds, root)
