"""A model of how Kafka's controller keeps the ISR of one partition and elects its leader, with and without eligible leader replicas.

The scenarios `accidents` (4.x, with them) and `lifecycle` (3.9, without) compare it with real nodes after each event.
"""

from __future__ import annotations

from dataclasses import dataclass, field

from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Copies


@dataclass
class Elections:
    """One partition, as the controller sees it. It never looks at a disk."""

    replicas: list[int]
    min_isr: int
    has_elr: bool
    unfenced: set[int]
    leader: int = -1
    epoch: int = 0
    isr: list[int] = field(default_factory=list)
    elr: list[int] = field(default_factory=list)
    last_known: list[int] = field(default_factory=list)

    def __post_init__(self):
        """Begin with all replicas in sync."""
        self.leader, self.isr = self.replicas[0], list(self.replicas)

    def fence(self, broker):
        """The controller has missed the heartbeats of a broker, or has let it shut down."""
        self.unfenced.discard(broker)
        self.change_isr([node for node in self.isr if node != broker])

    def register(self, broker, is_clean, is_online=True):
        """A broker starts; without the mark of a clean shutdown, it is no eligible leader replica any more.

        A replica in a directory that has failed is not online, and counts like one on a fenced broker.
        """
        self.fence(broker)
        if not is_clean:
            self.elr = [node for node in self.elr if node != broker]
        if is_online:
            self.unfenced.add(broker)
        self.elect()

    def change_isr(self, isr):
        """Replicas leave or join. Without eligible leader replicas, the last one stays."""
        if self.has_elr:
            enough = len(isr) >= min(self.min_isr, len(self.replicas))
            self.elr = [] if enough else [node for node in self.replicas if node in {*self.elr, *self.isr} - set(isr)]
            if self.isr and not isr:
                self.last_known = [self.leader]
        if isr or self.has_elr:
            self.isr = isr
        self.elect()

    def elect(self, unclean=False):
        """Keep the leader, or take the first replica that may lead."""
        if self.leader in self.isr and self.leader in self.unfenced:
            return
        allowed = self.isr or self.elr or self.last_known
        running = [node for node in self.replicas if node in self.unfenced]
        clean = [node for node in running if node in allowed]
        self.leader = next(iter(clean or (running if unclean else [])), -1)
        self.epoch += 1
        if self.leader >= 0:
            self.elr = [node for node in self.elr if node != self.leader] if clean else []
            self.isr = self.isr if self.leader in self.isr else [self.leader]
            self.last_known = []

    def describe(self, topic="model", adding=()):
        """Return it as the guard reads it."""
        offline = self.leader < 0 or len(self.isr) < min(self.min_isr, len(self.replicas))
        return Copies(
            *(topic, 0, self.leader, tuple(self.replicas), tuple(self.isr), self.min_isr, tuple(adding)),
            tuple(self.elr) if offline else (),
            tuple(self.last_known) if offline else (),
            tuple(node for node in self.replicas if node not in self.unfenced) if offline else (),
            bool(adding),
        )

    def agrees_with(self, real):
        """Whether a partition of a real cluster has the same leader, ISR, and if it is offline, the same replicas that it waits for."""

        def state(copies):
            return copies.leader, set(copies.isr), set(copies.elr), set(copies.last_known)

        return real is not None and state(real) == state(self.describe())
