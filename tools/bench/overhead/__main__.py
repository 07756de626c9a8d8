"""Compare the throughput of bare Kafka with that of our clusters, without and with TLS: python -m tools.bench.overhead

All clusters stay up, because frozen nodes would lose their sessions and their quorum's leader. The producers take turns in short rounds,
so that all of them meet the same noise. docs/performance.md describes the method.
"""

from __future__ import annotations

import argparse
import contextlib
import os
import re
import subprocess
import sys
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from tools.bench.overhead import clusters, figures
from tools.bench.overhead.clusters import BARE, CONTROL, NAME, PLAIN, TLS, Variant
from tools.bench.overhead.delay import delay_packets
from tools.bench.overhead.rounds import PERIOD, Load
from tools.bench.runs import ROOT
from tools.hosts.docker_cli import RefusedError

MEMORY_GIB = 14
# A producer has one request in progress on each broker, so over a distance it needs larger batches to fill the link.
NEAR_BATCH, FAR_BATCH = 64 << 10, 256 << 10


def read_arguments() -> argparse.Namespace:
    """Return the options."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--periods", type=int, choices=range(1, 6), default=2, help=f"of {PERIOD} s for each cluster")
    parser.add_argument("--warm-up", type=int, default=150, help="seconds for each cluster that are not counted")
    parser.add_argument("--keep", action="store_true", help="keep the clusters, which the next run then reuses")
    kind = parser.add_mutually_exclusive_group()
    kind.add_argument("--distance", type=int, default=0, help="milliseconds of a round trip to the third rack")
    kind.add_argument(
        "--control", action="store_true", help="compare two bare clusters, which shows the method's error"
    )
    return parser.parse_args()


def main() -> None:
    """Print the report."""
    given = read_arguments()
    if os.geteuid():
        sys.exit("The benchmark freezes processes in the containers. Run it as root.")
    available = int(re.findall(r"MemAvailable:\s+(\d+)", Path("/proc/meminfo").read_text("utf-8"))[0]) / 2**20
    if available < MEMORY_GIB and not clusters.FOLDER.exists():
        sys.exit(f"The benchmark needs {MEMORY_GIB} GiB of memory, but {available:.1f} are free. Stop other clusters.")
    variants = [BARE, CONTROL] if given.control else [BARE, PLAIN] + ([] if given.distance else [TLS])
    try:
        print("Setting up the clusters takes some minutes.", flush=True)
        clusters.set_up(variants)
        rounds = measure(variants, given.distance, given.warm_up, given.periods * PERIOD)
        print("", *figures.format_report(rounds, len(PLAIN.hosts)), sep="\n", flush=True)
    except RefusedError as error:
        sys.exit(str(error))
    finally:
        if given.keep:
            print(f"To remove the clusters, run: tools/containers down --name={NAME}")
        else:
            subprocess.run([ROOT / "tools/containers", "down", f"--name={NAME}"], check=True)


def measure(variants: Sequence[Variant], distance: int, warm_up: int, counted: int) -> dict[str, list[figures.Round]]:
    """Return the rounds of each variant, without those of the warm-up."""
    # After a pause, TCP needs some round trips to reach its speed again.
    seconds = 1 + distance // 2
    batch = FAR_BATCH if distance else NEAR_BATCH
    rounds: dict[str, list[figures.Round]] = {variant.name: [] for variant in variants}
    with contextlib.ExitStack() as stack:
        if distance:
            stack.enter_context(delay_packets(PLAIN.hosts[-1], PLAIN.hosts[:-1], distance / 1000))
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda variant: clusters.start_producer(variant, batch), variants))
        loads = [stack.enter_context(Load(variant)) for variant in variants]
        for number in range(-(warm_up // seconds), max(counted // seconds, figures.PARTS)):
            # Compared variants are neighbors, and swap places to cancel a drift.
            for load in loads if number % 2 else reversed(loads):
                measured = load.measure_round(number * seconds, seconds)
                if number >= 0:
                    rounds[load.variant.name].append(measured)
            if number * seconds % 30 < seconds:
                print(f"{number * seconds} of {counted} s", flush=True)
    return rounds


if __name__ == "__main__":
    main()
