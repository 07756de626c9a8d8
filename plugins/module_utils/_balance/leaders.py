# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Spread leaders evenly over brokers, in total and per topic. Moves no data, only needs an election per partition.

A broker with too many leaders hands one to a broker with too few, through others if necessary: a shortest path in the graph
of possible takeovers. The tolerance does not apply here; it is for moves of data.
"""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Callable, Container, Iterable, Iterator
from functools import partial
from typing import Optional

from .assignment import Assignment
from .fair_shares import leader_shares, whole_band

# A step of a path that hands nothing over, and its placeholder for a broker.
NOTHING, ANYWHERE = -1, -1
# A step: the partition that is handed over, and its new leader.
Handover = tuple[int, int]
# By topic, the partitions that one broker leads and another could lead.
ByTopic = dict[str, dict[int, None]]


class Leaders:
    """The preferred leaders, and the possible takeovers."""

    def __init__(self, assignment: Assignment) -> None:
        """Read the first replica of every partition."""
        self.assignment = assignment
        brokers = len(assignment.ids)
        self.led = [0] * brokers
        self.topics: Counter[tuple[int, str]] = Counter()
        # Indexed by the broker that leads, and then by the one that could take over.
        self.takeovers: list[list[ByTopic]] = [[{} for _taker in range(brokers)] for _broker in range(brokers)]
        held = dict.fromkeys((broker for broker in range(brokers) if assignment.takes[broker]), 0)
        for number, replicas in enumerate(assignment.replicas):
            self._enter(number)
            self.led[replicas[0]] += assignment.takes[replicas[0]]
            self.topics[replicas[0], assignment.partitions[number].topic] += 1
            for broker in replicas:
                if assignment.takes[broker]:
                    held[broker] += 1
        self.share = leader_shares(held, float(sum(self.led)))
        self.bands = {leader: whole_band(share, 0.0) for leader, share in self.share.items()}

    def _enter(self, number: int) -> None:
        """Record which brokers could take a partition over from its leader."""
        topic = self.assignment.partitions[number].topic
        for broker in self._list_takers(number):
            self.takeovers[self.assignment.replicas[number][0]][broker].setdefault(topic, {})[number] = None

    def _forget(self, number: int) -> None:
        topic = self.assignment.partitions[number].topic
        for broker in self._list_takers(number):
            by_topic = self.takeovers[self.assignment.replicas[number][0]][broker]
            del by_topic[topic][number]
            if not by_topic[topic]:
                del by_topic[topic]

    def _list_takers(self, number: int) -> list[int]:
        first, *others = self.assignment.replicas[number]
        if self.assignment.stays[number] or not self.assignment.takes[first]:
            return []
        return [broker for broker in others if self.assignment.takes[broker]]

    def hand_over(self, number: int, taker: int) -> None:
        """Make another replica the preferred leader."""
        replicas = self.assignment.replicas[number]
        self._forget(number)
        self.led[replicas[0]] -= 1
        self.led[taker] += 1
        topic = self.assignment.partitions[number].topic
        self.topics[replicas[0], topic] -= 1
        self.topics[taker, topic] += 1
        at = replicas.index(taker)
        replicas[0], replicas[at] = taker, replicas[0]
        self._enter(number)

    def may_lead(self, broker: int, more: int) -> bool:
        """Return whether a broker's number of leaders stays in its range after this change."""
        low, high = self.bands[broker]
        return low <= self.led[broker] + more <= high

    def path(self, starts: list[int], ends: set[int]) -> Optional[list[int]]:
        """Return a shortest chain of brokers along which leaders can be handed over."""
        handovers = find_path(starts, ends, self._list_handovers)
        return [broker for _number, broker in handovers] if handovers else None

    def _list_handovers(self, giver: int) -> Iterator[Handover]:
        """Yield the brokers that could take over a leader; `shift` chooses the partition."""
        return ((NOTHING, taker) for taker, by_topic in enumerate(self.takeovers[giver]) if by_topic)

    def shift(self, chain: list[int], most: int) -> None:
        """Hand up to `most` leaders from each broker to the next."""
        pairs = list(zip(chain, chain[1:]))
        count = most
        for giver, taker in pairs:
            available = sum(map(len, self.takeovers[giver][taker].values()))
            count = min(count, available)
        for giver, taker in pairs:
            numbers: list[int] = []
            for numbers_of_topic in self.takeovers[giver][taker].values():
                numbers.extend(numbers_of_topic)
            for number in sorted(numbers, key=partial(self._order, giver, taker))[:count]:
                self.hand_over(number, taker)

    def _order(self, giver: int, taker: int, number: int) -> tuple[bool, int, int]:
        """Prefer partitions that already change, then topics that the giver leads most of."""
        topic = self.assignment.partitions[number].topic
        is_unmoved = set(self.assignment.replicas[number]) == self.assignment.original[number]
        return is_unmoved, self.topics[taker, topic] - self.topics[giver, topic], number


def find_path(
    starts: Iterable[int], ends: Container[int], steps: Callable[[int], Iterable[Handover]]
) -> Optional[list[Handover]]:
    """Return a shortest path from a start to an end: each broker with the partition that it takes over, none for the start.

    `steps` yields the partitions that a broker could hand over, and to which broker. No start is an end.
    """
    reached_by = {start: (NOTHING, start) for start in starts}
    waiting = deque(reached_by)
    while waiting:
        broker = waiting.popleft()
        for number, taker in steps(broker):
            if taker in reached_by:
                continue
            reached_by[taker] = number, broker
            if taker in ends:
                return trace_path(taker, reached_by)
            waiting.append(taker)
    return None


def trace_path(end: int, reached_by: dict[int, Handover]) -> list[Handover]:
    """Return the path to a broker; `reached_by` has the partition that each broker received, and from which broker."""
    path: list[Handover] = []
    broker = end
    while not path or path[-1][1] != broker:
        number, giver = reached_by[broker]
        path.append((number, broker))
        broker = giver
    return path[::-1]


def even_leaders(leaders: Leaders) -> None:
    """Bring the number of leaders of every broker to its fair share, rounded, by reordering replicas."""
    for over in (True, False):
        while _hand_one_over(leaders, over):
            pass


def _hand_one_over(leaders: Leaders, over: bool) -> bool:
    """Take a leader from a broker with too many (`over`), or give one to a broker with too few; return whether it was possible."""
    led, share, bands = leaders.led, leaders.share, leaders.bands
    if over:
        starts = [broker for broker in share if led[broker] > bands[broker][1]]
        ends = {broker for broker in share if led[broker] + 1 <= share[broker]}
        ends = ends or {broker for broker in share if led[broker] + 1 <= bands[broker][1]}
    else:
        ends = {broker for broker in share if led[broker] < bands[broker][0]}
        starts = [broker for broker in share if led[broker] - 1 >= share[broker]]
        starts = starts or [broker for broker in share if led[broker] - 1 >= bands[broker][0]]
    starts.sort(key=lambda broker: (share[broker] - led[broker], broker))
    chain = leaders.path(starts, ends) if starts and ends else None
    if chain is None:
        return False
    giver, taker = chain[0], chain[-1]
    if over:
        count = min(led[giver] - bands[giver][1], share[taker] - led[taker])
    else:
        count = min(bands[taker][0] - led[taker], led[giver] - share[giver])
    leaders.shift(chain, max(int(count), 1))
    return True
