"""Measure what the usual runs cost the control node, as multiples of `ansible all -b -m ping`: python -m tools.bench.runs [--rounds 5]

It sets up `inventories/example` (3 + 3 + 1, with TLS) on new containers. Each round has all commands, so they meet the same noise.
"""

from __future__ import annotations

import argparse
import os
import resource
import shutil
import statistics
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from tools.bench import hosts as bench_hosts
from tools.hosts.docker_cli import CACHE

ROOT = Path(__file__).resolve().parents[2]
NAME, INVENTORY = "bench", "inventories/example"
PING = ("ansible", "all", "--become", "--module-name=ping")
SITE = ("ansible-playbook", "site.yml")
RUNS = {
    "status": ("ansible-playbook", "playbooks/status.yml"),
    "site without changes": SITE,
    "log_levels": ("ansible-playbook", "playbooks/log_levels.yml"),
}
FEW_HOSTS, MANY_HOSTS = 10, 40


def main() -> None:
    """Print the median ratio of each run with its range, and then the cost of a further host."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--inventory", action="append", help="of a cluster that is already set up; may be repeated")
    given = parser.parse_args()
    with provide_cluster(given.inventory) as inventories:
        rounds = [measure_round(inventories) for _round in range(given.rounds)]
    print(f"ping: {statistics.median(seconds['ping'] for seconds in rounds):.1f} CPU-s")
    for run in RUNS:
        ratios = sorted(seconds[run] / seconds["ping"] for seconds in rounds)
        print(f"{run}: {statistics.median(ratios):.1f} times ping ({ratios[0]:.1f} to {ratios[-1]:.1f})", flush=True)
    few, many = map(measure_recorded, (FEW_HOSTS, MANY_HOSTS))
    print(f"site without changes, each further host: {(many - few) / (MANY_HOSTS - FEW_HOSTS):.2f} CPU-s")


@contextmanager
def provide_cluster(inventories: Sequence[str] | None) -> Iterator[Sequence[str | Path]]:
    """Yield the inventories of the given cluster, or of a new one that lasts as long as the context."""
    if inventories:
        yield inventories
        return
    containers = ROOT / "tools/containers"
    subprocess.run([ROOT / "tools/prepare"], check=True)
    with tempfile.TemporaryDirectory() as folder:  # for the cluster's CA
        shutil.copy(ROOT / INVENTORY / "hosts.yml", folder)
        own: list[str | Path] = [folder, CACHE / "run" / NAME / "connection.yml", CACHE / "run/artifacts.yml"]
        try:
            subprocess.run([containers, "up", f"--inventory={INVENTORY}", f"--name={NAME}"], cwd=ROOT, check=True)
            measure_command(SITE, own)
            yield own
        finally:
            subprocess.run([containers, "down", f"--name={NAME}"], check=True)


def measure_round(inventories: Sequence[str | Path]) -> dict[str, float]:
    """Return the CPU seconds of each run. The ping is short, and so varies most: it counts as the mean of one before each run."""
    pings, seconds = [], {}
    for run, command in RUNS.items():
        pings.append(measure_command(PING, inventories))
        seconds[run] = measure_command(command, inventories)
    return {**seconds, "ping": statistics.mean(pings)}


def measure_command(command: Sequence[str], inventories: Sequence[str | Path]) -> float:
    """Return the CPU seconds of a command and its workers; raise RuntimeError if it fails."""
    environment = {
        **os.environ,
        "CI": "",  # the collection creates no CA in a CI job
        "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
    }
    words = [*command, *(f"--inventory={path}" for path in inventories)]
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    run = subprocess.run(
        words, cwd=ROOT, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
    )
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    if run.returncode:
        raise RuntimeError(run.stdout[-5000:] + run.stderr)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def measure_recorded(hosts: int) -> float:
    """Return the CPU seconds of a run on so many hosts, whose answers are recorded."""
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        return bench_hosts.measure_run(Path(folder), hosts)


if __name__ == "__main__":
    main()
