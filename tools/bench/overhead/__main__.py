"""Compare the throughput of bare Kafka with that of our clusters, without and with TLS: python -m tools.bench.overhead

All three clusters stay up, because frozen nodes would lose their sessions and their quorum's leader. The producers take turns, and a
cluster is scraped and probed only in its own rounds, so that the others do not pay for it. docs/performance.md describes the method.
"""

from __future__ import annotations

import argparse
import contextlib
import functools
import http.client
import math
import os
import re
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from tools.bench.overhead import clusters, figures
from tools.bench.overhead.clusters import BARE, MONITOR, NAME, PLAIN, PROBES, TLS, VARIANTS, Variant, run_script
from tools.bench.runs import ROOT
from tools.hosts.docker_cli import RefusedError, docker

ROUND_SECONDS = 15  # prometheus_scrape_interval
SCRAPED_PORTS = (9404, 9100, 3903)  # the agent, node_exporter and mtail
ROUNDS_PER_PERIOD = math.lcm(ROUND_SECONDS, *PROBES.values()) // ROUND_SECONDS
WARM_UP_SCRAPES = 8
MEMORY_GIB = 14


def main() -> None:
    """Print each round, and then the report."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--periods", type=int, choices=range(1, 6), default=1, help=f"of {ROUNDS_PER_PERIOD} rounds")
    parser.add_argument("--warm-up", type=int, choices=range(1, 9), default=6, help="rounds that are not counted")
    parser.add_argument("--keep", action="store_true", help="keep the clusters, which the next run then reuses")
    given = parser.parse_args()
    available = int(re.findall(r"MemAvailable:\s+(\d+)", Path("/proc/meminfo").read_text("utf-8"))[0]) / 2**20
    if available < MEMORY_GIB and not clusters.FOLDER.exists():
        sys.exit(f"The benchmark needs {MEMORY_GIB} GiB of memory, but {available:.1f} are free. Stop other clusters.")
    try:
        print("Setting up the clusters takes some minutes.", flush=True)
        clusters.set_up()
        with ThreadPoolExecutor() as pool:
            list(pool.map(clusters.start_producer, VARIANTS))
        rounds = measure_rounds(given.warm_up, given.periods * ROUNDS_PER_PERIOD)
        print("", *figures.format_report(rounds, len(PLAIN.hosts)), sep="\n", flush=True)
    except RefusedError as error:
        sys.exit(str(error))
    finally:
        if given.keep:
            print(f"To remove the clusters, run: tools/containers down --name={NAME}")
        else:
            subprocess.run([ROOT / "tools/containers", "down", f"--name={NAME}"], check=True)


def measure_rounds(warm_up: int, count: int) -> dict[str, list[figures.Round]]:
    """Return the rounds of each variant. Those of the warm-up have negative numbers."""
    rounds: dict[str, list[figures.Round]] = {variant.name: [] for variant in VARIANTS}
    for number in range(-warm_up, count):
        # Compared variants are neighbors, and swap places to cancel a drift. BARE is last at first: retention begins 30 s after a start.
        for variant in (BARE, PLAIN, TLS) if (number + warm_up) % 2 else (TLS, PLAIN, BARE):
            measured = measure_round(variant, number)
            speed = 1000 * measured.gigabytes / measured.seconds
            cpu = f"{sum(measured.cpu.values()):.1f} CPU-s, of which {measured.cpu[figures.COMPILERS]:.1f} to compile"
            print(f"round {number:2} {variant.name:5} {speed:6.1f} MB/s, {cpu}", flush=True)
            if number >= 0:
                rounds[variant.name].append(measured)
    return rounds


def measure_round(variant: Variant, number: int) -> figures.Round:
    """Let one variant's producer write for a round, with the scrapes and probes that are due in that time."""
    log = f"/run/{variant.producer}.log"
    script = f"""size=$(stat -c %s {log})
        systemctl kill --signal=CONT {variant.producer} && sleep {ROUND_SECONDS} && systemctl kill --signal=STOP {variant.producer} \
            || {{ tail -n 30 {log} >&2; exit 1; }}
        tail -c +$((size + 1)) {log}"""
    before = read_cpu(variant)
    clusters.signal_monitoring(variant, "CONT")
    with ThreadPoolExecutor() as pool:
        jobs = [pool.submit(monitor_host, host, number) for host in variant.hosts if variant is not BARE]
        output = run_script(variant.hosts[0], script)
        for job in jobs:
            job.result()
    clusters.signal_monitoring(variant, "STOP")
    cpu = figures.subtract_readings(before, read_cpu(variant))
    records = figures.count_records(output)
    if warnings := re.findall(r"^.*(?:WARN|ERROR|Exception).*", output, re.MULTILINE):
        print(f"{variant.name}: the producer has logged {len(warnings)} problems, first: {warnings[0]}", flush=True)
    if number >= 0 and not records:
        raise RefusedError(f"{variant.name}: no write was acknowledged. Use --keep, and read {variant.hosts[0]}:{log}.")
    return figures.Round(ROUND_SECONDS, records * clusters.RECORD_BYTES / 1e9, cpu)


def monitor_host(host: str, number: int) -> None:
    """Do the work of Prometheus and of the timers for one round."""
    address = inspect_host(host, "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}")
    time.sleep(0.5)  # until the producer runs, so that it competes with this work
    for port in SCRAPED_PORTS * (WARM_UP_SCRAPES if number < 0 else 1):
        with contextlib.closing(http.client.HTTPConnection(address, port, timeout=60)) as connection:
            connection.request("GET", "/metrics", headers={"Accept-Encoding": "gzip"})
            response = connection.getresponse()
            if not response.read() or response.status != http.client.OK:
                raise RefusedError(f"Port {port} of {host} returned no metrics (status {response.status}).")
    if due := figures.list_due(PROBES, number, ROUND_SECONDS):
        run_script(host, f"systemctl start {' '.join(due)}")


def read_cpu(variant: Variant) -> figures.Reading:
    """Read the CPU time of a variant's units and threads. This runs outside the containers, so that it adds nothing to them."""
    own = {variant.unit: figures.KAFKA, variant.producer: figures.PRODUCER}
    foreign = {unit for other in VARIANTS for unit in (other.unit, other.producer)} - set(own)
    reading: figures.Reading = {}
    parts = {}
    if variant is not BARE:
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
    groups = Path(f"/proc/{inspect_host(host, '{{.State.Pid}}')}/cgroup").read_text("utf-8")
    hybrid = Path("/sys/fs/cgroup/unified")
    init = re.findall(r"^0::/(.*)", groups, re.MULTILINE)[0]
    return Path(hybrid if hybrid.is_dir() else hybrid.parent, init).with_name("system.slice")


@functools.cache
def inspect_host(host: str, template: str) -> str:
    """Return a fact about a host's container."""
    return docker("inspect", "--format", template, f"kraftops-{NAME}-{host}").strip()


if __name__ == "__main__":
    main()
