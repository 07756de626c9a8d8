"""Measure what the usual runs cost the control node, against another commit: python -m tools.bench_runs 99717142 [--pairs 3]

Each version sets up `inventories/example` (3 + 3 + 1, with TLS) on new containers. The versions take turns, so both meet the same noise.
"""

from __future__ import annotations

import argparse
import os
import resource
import statistics
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

from tools.docker_cli import CACHE

ROOT = Path(__file__).resolve().parents[1]
NAME, INVENTORY = "bench", "inventories/example"
# The playbook of each run, and whether it has the clone's ansible.cfg.
RUNS = {
    "first site.yml": ("site.yml", True),
    "site.yml without changes": ("site.yml", True),
    "status.yml": ("playbooks/status.yml", True),
    "log_levels.yml": ("playbooks/log_levels.yml", True),
    "status.yml, default settings": ("playbooks/status.yml", False),
    "log_levels.yml, default settings": ("playbooks/log_levels.yml", False),
}


def main() -> None:
    """Print the CPU seconds of each run, and then the median ratio of the pairs."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("commit", help="the version to compare HEAD with")
    parser.add_argument("--pairs", type=int, default=3)
    given = parser.parse_args()
    subprocess.run([ROOT / "tools/prepare"], check=True)
    commits = (
        given.commit,
        subprocess.check_output(["git", "rev-parse", "--short", "HEAD"], cwd=ROOT, text=True).strip(),
    )
    pairs = [[dict(measure_version(commit)) for commit in commits] for _pair in range(given.pairs)]
    for run in RUNS:
        ratios = sorted(new[run] / old[run] for old, new in pairs)
        print(f"{run}: {statistics.median(ratios):.2f} ({ratios[0]:.2f} to {ratios[-1]:.2f})")


def measure_version(commit: str) -> Iterator[tuple[str, float]]:
    """Yield each run with its CPU seconds."""
    containers = ROOT / "tools/containers"
    with tempfile.TemporaryDirectory() as folder:
        archive = subprocess.check_output(["git", "archive", commit], cwd=ROOT)
        subprocess.run(["tar", "-x", "-C", folder], input=archive, check=True)
        (Path(folder) / "empty.cfg").touch()
        try:
            subprocess.run([containers, "up", f"--inventory={INVENTORY}", f"--name={NAME}"], cwd=ROOT, check=True)
            for run, (playbook, is_tuned) in RUNS.items():
                seconds = measure_run(Path(folder), playbook, "ansible.cfg" if is_tuned else "empty.cfg")
                print(f"{commit}: {run}: {seconds:.1f} CPU-s", flush=True)
                yield run, seconds
        finally:
            subprocess.run([containers, "down", f"--name={NAME}"], check=True)


def measure_run(folder: Path, playbook: str, settings: str) -> float:
    """Return the CPU seconds of a run and its workers; raise RuntimeError if it fails."""
    inventories = (INVENTORY, CACHE / "run" / NAME / "connection.yml", CACHE / "run/artifacts.yml")
    environment = {
        **os.environ,
        "CI": "",  # the collection creates no CA in a CI job
        "ANSIBLE_CONFIG": str(folder / settings),
        "ANSIBLE_COLLECTIONS_PATH": str(folder / ".collections"),
    }
    command = ["ansible-playbook", *(f"--inventory={path}" for path in inventories), playbook]
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    run = subprocess.run(
        command, cwd=folder, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
    )
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    if run.returncode:
        raise RuntimeError(run.stdout[-5000:] + run.stderr)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


if __name__ == "__main__":
    main()
