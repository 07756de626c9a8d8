# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The canary as a service: round after round, each stored as metrics and as a result."""

from __future__ import annotations

import sys
import time
from collections.abc import Iterator

from .._base.canary import RUN_FOLDER
from .._files.textfile import write_textfile
from .metrics import Tally
from .probe import Canary
from .result import Round, write_round

METRICS_FILE = f"{RUN_FOLDER}/metrics.prom"
# Seconds from the start of one round to that of the next, and the share of a core that makes them longer in a large cluster.
INTERVAL, CORE_SHARE = 10.0, 0.008


def find_pause(seconds: float, cpu_seconds: float) -> float:
    """Return how long to wait after a round that took so long."""
    return max(max(INTERVAL, cpu_seconds / CORE_SHARE) - seconds, 0.0)


def describe_changes(before: list[str], found: Round) -> Iterator[str]:
    """Yield the lines of a round that the previous one did not have, so that the journal shows when a fault began and ended."""
    return (line for line in map(str, found.probes) if line not in before)


def run_forever(canary: Canary) -> None:
    """Probe until the process is stopped."""
    tally, lines = Tally(), list[str]()
    while True:
        started, cpu = time.monotonic(), time.process_time()
        found = canary.run_round()
        write_round(found)
        write_textfile(METRICS_FILE.format(found.cluster), tally.add_round(found))
        for line in describe_changes(lines, found):
            sys.stdout.write(f"{line}\n")
        sys.stdout.flush()
        # The first round also loads kafka-python.
        used = time.process_time() - cpu if lines else 0.0
        lines = list(map(str, found.probes))
        time.sleep(find_pause(time.monotonic() - started, used))
