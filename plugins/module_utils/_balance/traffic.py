# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The traffic of brokers, in two measures.

PRODUCED is what producers send to a leader; the reads of consumers follow it. CARRIED is all that a broker receives, as a leader
or follower, and what it sends to followers. One sum of both would let the brokers of a small rack, which have to copy more, push
their clients to the others.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from .cluster import MIB, Layout, Wishes
from .fair_shares import share_weights, taking_part

PRODUCED, CARRIED = 0, 1
# How far above its share a broker may be.
LIMIT = 0.15
# In bytes per second. An excess is relative to at least this share, so that traffic loses its weight gradually as it fades.
LEAST_SHARES = (MIB / 2, 2 * MIB)
# In bytes per second. A whole cluster that receives less is planned without its traffic.
IDLE = 50 * 1024


def add_rates(layout: Layout, rates: Mapping[str, int]) -> Layout:
    """Return the cluster with the bytes per second of its partitions, unless it is nearly idle."""
    if sum(rates.values()) < IDLE:
        return layout
    return layout._replace(partitions=tuple(item._replace(rate=rates.get(item.name, 0)) for item in layout.partitions))


def list_loads(rate: int, replicas: Sequence[int]) -> Iterator[tuple[tuple[int, int], int]]:
    """Yield the measures and brokers that a partition loads, and by how much; the first replica leads."""
    yield (PRODUCED, replicas[0]), rate
    yield (CARRIED, replicas[0]), rate * len(replicas)
    for follower in replicas[1:]:
        yield (CARRIED, follower), rate


def share_traffic(layout: Layout, wishes: Wishes) -> dict[tuple[int, int], float]:
    """Return the fair share by measure and participating broker: the mean, unless racks of different sizes prevent that."""
    taking = taking_part(layout, wishes)
    leading = {*taking, *wishes.drain}
    led = [placed for placed in layout.partitions if placed.replicas[0] in leading]
    produced = sum(placed.rate for placed in led)
    sent = sum(placed.rate * (wishes.count_replicas(placed) - 1) for placed in led)
    written = share_weights(layout, wishes, [placed.rate for placed in layout.partitions])
    shares = {}
    for node in taking:
        shares[PRODUCED, node] = produced / len(taking)
        shares[CARRIED, node] = written[node] + sent / len(taking)
    return shares


def find_excess(measure: int, load: float, share: float) -> float:
    """Return how far a load is above a share, as a part of the share."""
    return (load - share) / max(share, LEAST_SHARES[measure])


def list_absent(layout: Layout, wishes: Wishes) -> list[str]:
    """Return the brokers that are expected back. Others do their work meanwhile, which is no reason to move anything."""
    expected = set(layout.brokers) - wishes.drain - wishes.exclude_brokers
    return [layout.name(node) for node in sorted(expected) if not layout.brokers[node].serves]
