"""A quorum in memory, whose voters are emptied and removed only where the guard permits it."""

from __future__ import annotations

from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Format, Known, RemoveVoters

VOTERS = (1, 2, 3, 4, 5)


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
