"""Let one cluster work for a round. It is scraped and probed only in its own rounds, so that the others do not pay for that."""

from __future__ import annotations

import contextlib
import http.client
import math
import os
import re
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from tools.bench.overhead import figures
from tools.bench.overhead.clusters import (
    MONITOR,
    PROBES,
    RECORD_BYTES,
    VARIANTS,
    Variant,
    find_address,
    find_init,
    name_slice,
)
from tools.hosts.docker_cli import RefusedError

SCRAPE = "scrape"
INTERVALS = {SCRAPE: 15, **PROBES}  # prometheus_scrape_interval, and the probes' timers
PERIOD = math.lcm(*INTERVALS.values())
SCRAPED_PORTS = (9404, 9100, 3903)  # the agent, node_exporter and mtail
# The brokers finish the requests that were sent before the producer froze.
SETTLE_SECONDS = 0.05


class Load:
    """The producer and the monitoring of one cluster, which are frozen between its rounds."""

    def __init__(self, variant: Variant) -> None:
        """Find the cgroups to freeze."""
        self.variant = variant
        self.groups = [find_services(variant.hosts[0]) / f"{variant.producer}.service"]
        if variant.is_ours:
            self.groups.append(find_services(MONITOR) / f"kafka_exporter-{variant.name}.service")
            for host in variant.hosts:
                self.groups += [
                    find_services(host) / name for name in ("kafka_mtail.service", *map(name_slice, PROBES))
                ]
        self.log = Path(f"/proc/{find_init(variant.hosts[0])}/root/run/{variant.producer}.log").open(encoding="utf-8")  # noqa: SIM115

    def __enter__(self) -> Load:
        """Freeze everything."""
        self._freeze(frozen=True)
        return self

    def __exit__(self, *_error: object) -> None:
        """End the producer, and thaw everything, because a frozen process cannot be stopped."""
        self.log.close()
        self._freeze(frozen=False)
        run_systemctl(self.variant.hosts[0], "stop", self.variant.producer)

    def measure_round(self, start: int, seconds: int) -> figures.Round:
        """Let the producer write. `start` counts the seconds of this cluster's own rounds, and is negative during the warm-up."""
        before, began = read_cpu(self.variant), time.monotonic()
        self._freeze(frozen=False)
        with ThreadPoolExecutor() as pool:
            hosts = self.variant.hosts if self.variant.is_ours else ()
            # Like Prometheus, this spreads the hosts over the interval.
            jobs = [pool.submit(monitor_host, host, start + 5 * place, seconds) for place, host in enumerate(hosts)]
            time.sleep(seconds)
            for job in jobs:
                job.result()
        self._freeze(frozen=True)
        elapsed = time.monotonic() - began
        time.sleep(SETTLE_SECONDS)
        cpu, output = figures.subtract_readings(before, read_cpu(self.variant)), self.log.read()
        if warnings := re.findall(r"^.*(?:WARN|ERROR|Exception).*", output, re.MULTILINE):
            print(f"{self.variant.name}: the producer has logged {len(warnings)} problems, first: {warnings[0]}")
        return figures.Round(elapsed, figures.count_records(output) * RECORD_BYTES / 1e9, cpu)

    def _freeze(self, frozen: bool) -> None:
        for group in self.groups:
            if not group.is_dir():
                raise RefusedError(
                    f"{group.name} has ended. Use --keep, and read the producer's log in /run, and the journal."
                )
            (group / "cgroup.freeze").write_text(str(int(frozen)), "utf-8")


def monitor_host(host: str, start: int, seconds: int) -> None:
    """Do the work of Prometheus and of the timers for one round. A probe that is not done by its end continues in the next one."""
    due = figures.list_due(INTERVALS, start, seconds)
    if probes := [name for name in due if name != SCRAPE]:
        run_systemctl(host, "start", "--no-block", *probes)
    # The warm-up scrapes in every round, so that the agent's code is compiled as in a broker that has run for a while.
    for port in SCRAPED_PORTS * max(due.count(SCRAPE), start < 0):
        with contextlib.closing(http.client.HTTPConnection(find_address(host), port, timeout=60)) as connection:
            connection.request("GET", "/metrics", headers={"Accept-Encoding": "gzip"})
            response = connection.getresponse()
            if not response.read() or response.status != http.client.OK:
                raise RefusedError(f"Port {port} of {host} returned no metrics (status {response.status}).")


def run_systemctl(host: str, *arguments: str) -> None:
    """Run systemctl on a host, without `docker exec`, which would take CPU time from the round."""
    subprocess.run(["nsenter", f"--target={find_init(host)}", "--mount", "--pid", "systemctl", *arguments], check=False)


def read_cpu(variant: Variant) -> figures.Reading:
    """Read the CPU time of a variant's units and threads. This runs outside the containers, so that it adds nothing to them."""
    own = {variant.unit: figures.KAFKA, variant.producer: figures.PRODUCER}
    foreign = {unit for other in VARIANTS for unit in (other.unit, other.producer)} - set(own)
    reading: figures.Reading = {}
    parts = {}
    if variant.is_ours:
        parts[find_services(MONITOR) / f"kafka_exporter-{variant.name}.service"] = figures.LAG
    for services in map(find_services, variant.hosts):
        parts[services.with_name("init.scope")] = "systemd"
        for group in services.iterdir():
            if group.is_dir() and group.stem not in foreign:
                parts[group] = own.get(group.stem, group.stem.removeprefix("system-"))
        for thread in (services / f"{variant.unit}.service/cgroup.threads").read_text("utf-8").split():
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # it has just ended
                stat = Path(f"/proc/{thread}/task/{thread}/stat").read_text("utf-8")
                part, seconds = figures.parse_thread(stat, os.sysconf("SC_CLK_TCK"))
                if part != figures.KAFKA:
                    reading[part, thread] = seconds
    for group, part in parts.items():
        with contextlib.suppress(FileNotFoundError):
            usage = re.findall(r"usage_usec (\d+)", (group / "cpu.stat").read_text("utf-8"))[0]
            reading[part, str(group)] = int(usage) / 1e6
    return reading


def find_services(host: str) -> Path:
    """Return a host's system.slice in the unified tree of cgroups, which counts CPU time even without a controller."""
    groups = Path(f"/proc/{find_init(host)}/cgroup").read_text("utf-8")
    hybrid = Path("/sys/fs/cgroup/unified")
    init = re.findall(r"^0::/(.*)", groups, re.MULTILINE)[0]
    return Path(hybrid if hybrid.is_dir() else hybrid.parent, init).with_name("system.slice")
