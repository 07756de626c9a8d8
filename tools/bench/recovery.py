"""Count the runs that lead a simulated operator out of random accidents: python -m tools.bench.recovery

A case that loses messages, or that has no way out, ends the benchmark with its story.
"""

from __future__ import annotations

import sys
from collections.abc import Callable
from itertools import product
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".collections"))

from tests.unit.plugins.module_utils._guard.stories import Story
from tests.unit.plugins.module_utils._guard.world import LAYOUTS

FEW_RUNS = 5


def report(title: str, tell: Callable[[Story], int], seeds: int) -> None:
    """Tell a story for each seed and each kind of cluster, and print how many runs they took."""
    counts = []
    for layout, has_elr, seed in product(LAYOUTS, (True, False), range(seeds)):
        counts.append(tell(Story(layout, has_elr, seed)))  # type: ignore[no-untyped-call]
    few = sum(count <= FEW_RUNS for count in counts)
    print(f"{len(counts):,} with {title}: {few:,} within {FEW_RUNS} runs, {max(counts)} runs at most", flush=True)


if __name__ == "__main__":
    report("one accident", Story.tell_one, 500)
    report("up to six events", Story.tell, 2500)
