"""A cluster in memory: disks with logs, processes, and Kafka's elections. The operator acts only where the deciders permit it."""

from __future__ import annotations

from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import (
    Format,
    Known,
    Reassign,
    RemoveVoters,
    Stop,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._host.metadata_log import Position
from ansible_collections.kraftops.kafka.plugins.module_utils._recovery.partitions import plan_election
from tests.lab.elections import Elections

BROKERS, VOTERS, DISKS = (11, 12, 13, 14), (1, 2, 3, 4, 5), (0, 1)
# By topic: replicas, min.insync.replicas, and the disk on each broker.
TOPICS = {
    "default": ((12, 13, 14), 2, 0),
    "loose": ((13, 11, 12), 1, 1),
    "pair": ((14, 11), 2, 1),
    "single": ((11,), 1, 0),
}


class Brokers:
    """Four brokers with two disks. A log is a list of (epoch, message); `owed` has the acknowledged messages that an intact disk had."""

    def __init__(self, has_elr, judge):
        """Begin healthy and empty."""
        self.judge, self.running, self.clean, self.dead_disks, self.sent = judge, set(BROKERS), set(), set(), 0
        self.partitions = {name: Elections(list(row[0]), row[1], has_elr, set(BROKERS)) for name, row in TOPICS.items()}
        self.logs = {name: {broker: [] for broker in row[0]} for name, row in TOPICS.items()}
        self.owed = {name: set() for name in TOPICS}
        self.moves = {}

    @property
    def unfenced(self):
        return self.partitions["default"].unfenced

    def describe(self):
        """What a running broker would answer."""
        if not self.running:
            return Known(brokers=frozenset(BROKERS))
        partitions = tuple(
            item.describe(name, self.moves.get(name, ((), ()))[0]) for name, item in self.partitions.items()
        )
        return Known("c", partitions, frozenset(self.unfenced), brokers=frozenset(BROKERS))

    # --- What Kafka does. ---
    def work(self, behind=()):
        """Followers cut their logs to the leader's and catch up, except those `behind`; then each leader takes a message."""
        for name, item in self.partitions.items():
            if item.leader in self.running:
                self._replicate(name, item, behind)
            if (
                item.leader in self.running
                and set(item.isr) <= self.running
                and len(item.isr) >= min(item.min_isr, len(item.replicas))
            ):
                self.sent += 1
                self.owed[name].add(self.sent)
                log = [*self.logs[name][item.leader], (item.epoch, self.sent)]
                self.logs[name].update(dict.fromkeys(item.isr, log))

    def _replicate(self, name, item, behind):
        following = [
            node for node in item.replicas if node in self.running and (node not in behind or node == item.leader)
        ]
        for broker in following:
            self.logs[name][broker] = list(self.logs[name].get(item.leader, []))
        item.change_isr(following)
        target = self.moves.get(name, ((), ()))[1]
        if target and set(target) <= set(item.isr):
            del self.moves[name]
            item.replicas = list(target)
            item.change_isr(list(target))
            item.elr = [node for node in item.elr if node in target]
            self.logs[name] = {broker: self.logs[name][broker] for broker in target}

    def notice(self, broker):
        """The controller fences a broker that has stopped."""
        for item in self.partitions.values() if broker not in self.running else ():
            item.fence(broker)

    # --- Accidents, and what needs no guard. ---
    def stop(self, broker, is_clean):
        if broker in self.running:
            self.running.discard(broker)
            if is_clean:
                self.clean.add(broker)
                self.notice(broker)

    def start(self, broker):
        """Kafka does not start with a disk that is not formatted."""
        if broker in self.running or any((broker, disk) in self.dead_disks for disk in DISKS):
            return
        self.running.add(broker)
        for name, item in self.partitions.items():
            item.register(broker, broker in self.clean)
            if broker in item.replicas:
                self.logs[name].setdefault(broker, [])
        self.clean.discard(broker)

    def lose_disks(self, broker, disks):
        self.stop(broker, is_clean=False)
        self.clean.discard(broker)
        self.dead_disks |= {(broker, disk) for disk in disks}
        for name, logs in self.logs.items():
            if TOPICS[name][2] in disks:
                logs.pop(broker, None)
                self.owed[name] &= self._find_stored(name)

    def _find_stored(self, name):
        return {message for log in self.logs[name].values() for _epoch, message in log}

    # --- What the operator asks for. ---
    def format(self, broker, confirms=False):
        """Format the dead disks; a killed run may start the broker much later. Return whether it was permitted."""
        kept = frozenset(f"{name}-0" for name, logs in self.logs.items() if broker in logs)
        known = self.describe()
        action = Format({broker: kept}, confirmed=frozenset({known.name(broker)} if confirms else ()))
        if not any((broker, disk) in self.dead_disks for disk in DISKS) or self.judge(action, known):
            return False
        self.dead_disks -= {(broker, disk) for disk in DISKS}
        for name, item in self.partitions.items():
            if confirms and item.leader < 0 and broker in item.replicas and f"{name}-0" not in kept:
                assert not set(item.replicas) & self.unfenced - {broker}, "a copy on a running broker was given up"
                self._give_up(name)
        return True

    def _give_up(self, name):
        """The operator has confirmed it; later messages are owed again only once the copies that were left behind are gone."""
        self.owed[name], self.logs[name] = set(), {broker: [] for broker in self.logs[name]}

    def retire(self, broker):
        """Stop a broker for good, and hand its host back."""
        if not self.judge(Stop(frozenset({broker})), self.describe()):
            self.stop(broker, is_clean=True)
            for logs in self.logs.values():
                logs.pop(broker, None)

    def move(self, name, target):
        item = self.partitions[name]
        if (
            name in self.moves
            or not self.running
            or self.judge(Reassign({f"{name}-0": tuple(target)}), self.describe())
        ):
            return
        self.moves[name] = [node for node in target if node not in item.replicas], list(target)
        item.replicas = [*target, *(node for node in item.replicas if node not in target)]

    def recover(self):
        """Give up the brokers with dead disks, as recover_partitions.yml does. That must not lose what an intact disk has, either."""
        ends = {broker: {} for broker in BROKERS}
        for name, logs in self.logs.items():
            for broker, log in logs.items():
                ends[broker][f"{name}-0"] = Position(log[-1][0] if log else -1, len(log))
        given_up = {broker for broker, _disk in self.dead_disks}
        for partition, leader in plan_election(self.describe(), ends, given_up).leaders.items():
            item = self.partitions[partition.removesuffix("-0")]
            order = item.replicas
            item.replicas = order if partition.removesuffix("-0") in self.moves else sorted(order, key=leader.__ne__)
            item.elect(unclean=True)
            item.replicas = order

    def find_lost(self):
        """Return the topics that owe a message which no disk has, or which their running leader does not have."""
        lost = []
        for name, item in self.partitions.items():
            leads = item.leader in self.running
            stored = (
                {message for _epoch, message in self.logs[name].get(item.leader, ())}
                if leads
                else self._find_stored(name)
            )
            lost += [name] if self.owed[name] - stored else []
        return lost


class Quorum:
    """Five voters. An empty one votes at once, as in a static quorum, which is the worse case."""

    def __init__(self, judge):
        """Begin with a leader."""
        self.judge, self.running, self.leader, self.following = judge, set(VOTERS), 1, set(VOTERS)
        self.logs, self.owed, self.sent = {voter: set() for voter in VOTERS}, set(), 0

    def describe(self):
        return Known(voters={voter: voter in self.following for voter in self.logs} if self.leader else None)

    def work(self):
        """A majority elects the longest log, and commits a record."""
        self.following = set(self.running)
        if len(self.following) <= len(self.logs) // 2:
            self.leader = None
            return
        self.leader = self.leader or max(self.following, key=lambda voter: max(self.logs[voter], default=0))
        self.sent += 1
        self.owed.add(self.sent)
        self.logs.update(dict.fromkeys(self.following, self.logs[self.leader] | {self.sent}))

    def stop(self, voter):
        self.running.discard(voter)
        self.following.discard(voter)
        self.leader = None if voter == self.leader else self.leader

    def start(self, voter):
        self.running |= {voter} if self.logs.get(voter) is not None else set()

    def lose_disk(self, voter):
        if voter in self.logs:
            self.stop(voter)
            self.logs[voter] = None
            self.owed &= set().union(*filter(None, self.logs.values()))

    def format(self, voter):
        if self.logs.get(voter, ()) is None and not self.judge(Format(controllers=frozenset({voter})), self.describe()):
            self.logs[voter] = set()

    def remove(self, voter):
        if voter in self.logs and not self.judge(RemoveVoters(frozenset({voter})), self.describe()):
            self.stop(voter)
            del self.logs[voter]

    def has_lost(self):
        """Whether the leader lacks a committed record."""
        return bool(self.leader and self.owed - self.logs[self.leader])
