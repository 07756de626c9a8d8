"""Count the turns of a rolling restart of simulated brokers in three racks: python -m tools.bench.batches"""

from __future__ import annotations

import sys
from itertools import cycle, islice, permutations, product
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / ".collections"))

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import Registration
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.snapshot import Snapshot
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import Partition
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.batches import form_batches

RACKS = "abc"
REPLICAS_PER_BROKER, LINK_USE = 600, 0.3


def simulate_cluster(brokers: int, partitions: int) -> Snapshot:
    """Return a healthy cluster in which each partition has one replica in each rack, and leaders and their successors are spread evenly."""
    per_rack = brokers // len(RACKS)
    rows = (
        tuple(((place + shift * step) % per_rack) * len(RACKS) + rack for step, rack in enumerate(racks))
        for shift, place, racks in product(range(per_rack), range(per_rack), permutations(range(len(RACKS))))
    )
    return Snapshot(
        partitions=tuple(
            Partition("t", number, row[0], row, row) for number, row in enumerate(islice(cycle(rows), partitions))
        ),
        min_isr={"t": 2},
        brokers={
            number: Registration(number, Endpoint(f"b{number}", 9092), RACKS[number % len(RACKS)])
            for number in range(brokers)
        },
        unfenced=frozenset(range(brokers)),
    )


def count_turns(brokers: int, size: int) -> int:
    """Return the turns with batches of at most `size` brokers, 0 for a whole rack. The first broker goes alone."""
    snapshot = simulate_cluster(brokers, brokers * REPLICAS_PER_BROKER // len(RACKS))
    names = {number: f"b{number}" for number in range(brokers)}
    order = [names[number] for number in sorted(names, key=lambda number: number % len(RACKS))]
    return 1 + len(form_batches(snapshot, names, order[1:], dict.fromkeys(order, LINK_USE), size))


if __name__ == "__main__":
    for count in (9, 30, 300):
        print(
            f"{count} brokers:",
            ", ".join(f"{count_turns(count, size)} turns with {size or 'rack'}" for size in (1, 5, 0)),
        )
