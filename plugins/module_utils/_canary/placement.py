# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Place the partitions of the canary's topic so that every broker is the preferred leader of one."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence

Replicas = tuple[int, ...]


def place_partitions(present: Sequence[Replicas], racks: Mapping[int, str], factor: int) -> list[Replicas]:
    """Return the replicas of each partition; `racks` has the rack of each broker that serves.

    Kafka cannot remove partitions, so a broker that needs one first takes a spare one over, such as that of a removed broker. Partitions
    with a replica that is down stay as they are: their broker may come back. Others are filled up to `factor`, and none loses a replica.
    """
    placed = [
        _add_replicas(replicas, racks, factor) if racks.keys() >= set(replicas) and len(racks) >= factor else replicas
        for replicas in present
    ]
    for broker in sorted(racks.keys() - {replicas[0] for replicas in placed}):
        leaders = Counter(replicas[0] for replicas in placed)
        spare = [
            number
            for number, replicas in enumerate(placed)
            if leaders[replicas[0]] > 1 and racks.keys() >= set(replicas)
        ]
        if spare:
            placed[spare[-1]] = _add_replicas((broker,), racks, len(placed[spare[-1]]))
        else:
            # All partitions that are added to a topic must have as many replicas as its first one.
            placed.append(_add_replicas((broker,), racks, len(placed[0]) if placed else factor))
    return placed


def _add_replicas(replicas: Replicas, racks: Mapping[int, str], count: int) -> Replicas:
    """Return the replicas with more followers in the racks that have the fewest so far, and among those the next ids."""
    chosen = list(replicas)
    others = sorted(racks.keys() - set(replicas), key=lambda broker: (broker < replicas[0], broker))
    while others and len(chosen) < count:
        used = [racks[broker] for broker in chosen]
        chosen.append(others.pop(min((used.count(racks[broker]), at) for at, broker in enumerate(others))[1]))
    return tuple(chosen)
