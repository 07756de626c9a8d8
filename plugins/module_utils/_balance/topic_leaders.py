# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Spread the leaders of each topic as evenly as its replicas allow, without changing how many each broker leads in total.

There are two searches. Both only lower the sum, over topics and brokers, of the squared number of leaders (the second first
lowers the number of leaders beyond a topic's fair share), so both end:

- quick: one broker hands a leader of a topic to another that leads fewer of it, and gets leaders of other topics in return,
  through any number of brokers, if no other topic gets worse;
- exact: any exchange with a net gain, found as a negative cycle of a flow with convex costs. A large cluster would take
  hours, so the effort is limited; clusters with a few thousand partitions stay far below the limit.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple, Optional

from .fair_shares import most_leaders
from .leaders import ANYWHERE, NOTHING, Handover, Leaders, find_path, trace_path

# How many edges the exact search may visit: a few seconds.
EFFORT = 10_000_000
# The cost of a leader beyond the fair share of its topic: more than all squares together.
BEYOND = 1 << 40
# A vertex of the flow: a broker's leaders of one topic, or, without a topic, all its leaders.
Place = tuple[str, int]


class Edge(NamedTuple):
    """One more leader at one place and one fewer at another; `number` is the partition that is handed over, if any."""

    source: Place
    target: Place
    cost: int
    number: int = NOTHING


def even_topics(leaders: Leaders, effort: int = EFFORT) -> None:
    """Exchange leaders of topics until no exchange helps, or the effort is spent."""
    numbers: dict[str, list[int]] = {}
    for number, placed in enumerate(leaders.assignment.partitions):
        numbers.setdefault(placed.topic, []).append(number)
    QuickSearch(leaders, sorted(numbers)).exhaust()
    exact = ExactSearch(leaders, numbers, effort)
    while exact.exchange():
        pass


class QuickSearch:
    """One topic gets better, and no other gets worse."""

    def __init__(self, leaders: Leaders, topics: list[str]) -> None:
        """Store the topics in the order in which they are improved."""
        self.leaders = leaders
        self.topics = topics

    def exhaust(self) -> None:
        """Repeat over all topics until none changes."""
        changed = True
        while changed:
            changed = False
            for topic in self.topics:
                while self._exchange(topic):
                    changed = True

    def _exchange(self, topic: str) -> bool:
        """Hand one leader of a topic over; return whether that helps and is possible."""
        led = {broker: self.leaders.topics[broker, topic] for broker in self.leaders.share}
        least = min(led.values(), default=0)
        givers = [broker for broker in led if led[broker] >= least + 2]
        givers.sort(key=lambda broker: (-led[broker], broker))
        for giver in givers:
            reached_by = self._reach(giver, topic)
            takers = [broker for broker in reached_by if broker in led and led[broker] + 2 <= led[giver]]
            takers.sort(key=lambda broker: (led[broker], broker))
            # The giver gets a leader of another topic in return, so that every broker's total stays in its band.
            return_path = find_path(takers, {giver}, lambda candidate: self._harmless(candidate, topic))
            if not return_path:
                continue
            _nothing, taker = return_path[0]
            outward_path = trace_path(taker, reached_by)
            for number, new_leader in outward_path + return_path:
                if number != NOTHING:
                    self.leaders.hand_over(number, new_leader)
            return True
        return False

    def _reach(self, giver: int, topic: str) -> dict[int, Handover]:
        """Return the brokers that a leader of a topic can reach by handovers within the topic, and how."""
        reached_by, waiting = {giver: (NOTHING, giver)}, [giver]
        while waiting:
            broker = waiting.pop(0)
            for taker, by_topic in enumerate(self.leaders.takeovers[broker]):
                if topic in by_topic and taker not in reached_by:
                    reached_by[taker] = next(iter(by_topic[topic])), broker
                    waiting.append(taker)
        return reached_by

    def _harmless(self, giver: int, topic: str) -> Iterator[Handover]:
        """Yield the partitions that a broker can hand over, and to which broker, without making another topic worse."""
        if giver == ANYWHERE:
            yield from ((NOTHING, broker) for broker in self.leaders.share if self.leaders.may_lead(broker, -1))
            return
        if self.leaders.may_lead(giver, 1):
            yield NOTHING, ANYWHERE
        topics = self.leaders.topics
        for taker in self.leaders.share:
            for other, numbers in self.leaders.takeovers[giver][taker].items():
                if other != topic and topics[taker, other] + 1 <= topics[giver, other]:
                    yield min(numbers), taker
                    break


class ExactSearch:
    """Any exchange that lowers the sum of squares."""

    def __init__(self, leaders: Leaders, numbers: dict[str, list[int]], effort: int) -> None:
        """Store the effort limit, and the maximum number of leaders per broker for each topic."""
        self.leaders = leaders
        self.effort = effort
        self.fair = {topic: most_leaders(len(partitions), len(leaders.share)) for topic, partitions in numbers.items()}

    def exchange(self) -> bool:
        """Make one exchange; return whether there was one."""
        cycle = self._negative_cycle(list(self._edges()))
        for edge in cycle or ():
            if edge.number != NOTHING:
                self.leaders.hand_over(edge.number, edge.target[1])
        return cycle is not None

    def _edges(self) -> Iterator[Edge]:
        """Yield the possible changes: within a topic, between topics of a broker, and of a broker's total within its band."""
        anywhere: Place = ("", ANYWHERE)
        places: dict[Place, None] = {}
        for giver in self.leaders.share:
            for taker in self.leaders.share:
                for topic, numbers in self.leaders.takeovers[giver][taker].items():
                    places.update({(topic, giver): None, (topic, taker): None})
                    yield Edge((topic, giver), (topic, taker), 0, min(numbers))
        for topic, broker in places:
            led = self.leaders.topics[broker, topic]
            yield Edge((topic, broker), ("", broker), self._cost(topic, led + 1))
            yield Edge(("", broker), (topic, broker), -self._cost(topic, led))
        for broker in self.leaders.share:
            if self.leaders.may_lead(broker, 1):
                yield Edge(("", broker), anywhere, 0)
            if self.leaders.may_lead(broker, -1):
                yield Edge(anywhere, ("", broker), 0)

    def _cost(self, topic: str, led: int) -> int:
        """Return the cost of the last of `led` leaders: the difference of the squares, plus BEYOND above the fair share."""
        return 2 * led - 1 + (BEYOND if led > self.fair[topic] else 0)

    def _negative_cycle(self, edges: list[Edge]) -> Optional[list[Edge]]:
        """Return a cycle of negative cost by the Bellman-Ford algorithm; None when the effort is spent."""
        costs: dict[Place, int] = {}
        for edge in edges:
            costs[edge.source] = costs[edge.target] = 0
        reached_by: dict[Place, Edge] = {}
        while self.effort > 0:
            self.effort -= len(edges)
            changed = False
            for edge in edges:
                if costs[edge.source] + edge.cost < costs[edge.target]:
                    costs[edge.target] = costs[edge.source] + edge.cost
                    reached_by[edge.target] = edge
                    changed = True
            if not changed:
                return None
            cycle = _cycle(reached_by)
            if cycle:
                return cycle
        return None


def _cycle(reached_by: dict[Place, Edge]) -> Optional[list[Edge]]:
    """Return a cycle among the edges by which vertices were last reached."""
    seen: dict[Place, Place] = {}
    for start in reached_by:
        place = start
        while place in reached_by and place not in seen:
            seen[place] = start
            place = reached_by[place].source
        if seen.get(place) == start and place in reached_by:
            cycle = [reached_by[place]]
            while cycle[-1].source != place:
                cycle.append(reached_by[cycle[-1].source])
            return cycle[::-1]
    return None
