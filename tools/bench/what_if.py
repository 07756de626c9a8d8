"""Measure what_if.yml's work on the control node for a large cluster: python -m tools.bench.what_if [--partitions 20000] [--brokers 50]

It reads the state as a broker would send it, tries every rack and host, and writes the text and the JSON.
"""

from __future__ import annotations

import argparse
import json
import random
import sys
import time
from pathlib import Path
from types import SimpleNamespace
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".collections"))

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import Partition
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.case_state import (
    Group,
    Reading,
    State,
    read_state,
    write_state,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.what_if import answer_cluster
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.what_if_text import render_survey

RACKS, GROUPS, PER_TOPIC = 5, 1000, 20


def make_state(count: int, brokers: range) -> State:
    """Return a cluster whose replicas are placed at random, so that every rack's loss hurts."""
    chance = random.Random(1)  # noqa: S311 (a repeatable cluster)
    names = [("__consumer_offsets", number) for number in range(50)]
    names += [(f"topic-{number // PER_TOPIC}", number % PER_TOPIC) for number in range(count - 50)]
    placed = [(name, tuple(chance.sample(brokers, 3))) for name in names]
    partitions = tuple(Partition(*name, replicas[0], replicas, replicas) for name, replicas in placed)
    return State(
        asked=brokers[0],
        quorum={
            "leader_id": 1,
            "voters": [
                {"node_id": node_id, "directory_id": "", "lag": 0, "behind_ms": 0, "caught_up": True}
                for node_id in (1, 2, 3)
            ],
        },
        serving=frozenset(brokers),
        partitions=partitions,
        min_isr={partition.topic: 2 for partition in partitions},
        sizes={partition.name: chance.randrange(1 << 32) for partition in partitions},
        rates={partition.name: 10.0 for partition in partitions},
        groups={f"group-{number}": Group("Stable") for number in range(GROUPS)},
        readings=tuple(Reading(f"group-{number}", chance.choice(names)[0]) for number in range(GROUPS)),
    )


def main() -> None:
    """Print the CPU seconds."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--partitions", type=int, default=20000)
    parser.add_argument("--brokers", type=int, default=50)
    given = parser.parse_args()
    brokers = range(11, 11 + given.brokers)
    nodes: list[Any] = [
        SimpleNamespace(name=f"node-{number}", node_id=number, rack=f"r{number % RACKS}")
        for number in (1, 2, 3, *brokers)
    ]
    text = write_state(make_state(given.partitions, brokers))
    started = time.process_time()
    answers = answer_cluster(read_state(text), nodes, [], [])
    lines, document = render_survey("bench", answers), json.dumps(answers)
    print(
        f"{len(answers)} answers, {len(lines)} lines, {len(document)} bytes of JSON: {time.process_time() - started:.2f} CPU-s"
    )


if __name__ == "__main__":
    main()
