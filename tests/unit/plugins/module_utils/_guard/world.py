"""A cluster in memory: hosts with directories and logs, what Kafka does with them, and the accidents. No decider is asked here."""

from __future__ import annotations

import copy
import itertools
from dataclasses import dataclass, field

from tests.lab.elections import Elections

META, DATA = "/meta", ("/d1", "/d2")
# A dead disk is not mounted. One that is read-only can still be read, but no longer counts as intact.
GOOD, DEAD, READ_ONLY = "good", "dead", "read-only"
NODE, CONTROLLER, STOPPED = "node", "controller", "stopped"
# Controllers, brokers, and by topic its replicas and min.insync.replicas.
LAYOUTS = {
    "dedicated": (
        (1,),
        (11, 12, 13, 14),
        {"default": ((12, 13, 14), 2), "loose": ((13, 11, 12), 1), "pair": ((14, 11), 2), "single": ((11,), 1)},
    ),
    "combined": (
        (1, 2, 3),
        (1, 2, 3),
        {"default": ((1, 2, 3), 2), "loose": ((2, 3, 1), 1), "other": ((3, 1, 2), 2), "single": ((1,), 1)},
    ),
}


@dataclass
class Log:
    """A copy of a partition. An entry is (epoch, message), or None where its segment was deleted."""

    entries: list = field(default_factory=list)
    flushed: int = 0
    committed: int = 0

    @property
    def messages(self):
        return {entry[1] for entry in self.entries if entry}

    @property
    def start(self):
        """The offset from which no message is missing."""
        return max((offset + 1 for offset, entry in enumerate(self.entries) if not entry), default=0)

    def follow(self, leader):
        """Cut what differs from the leader's log, and fetch the rest. Kafka never fetches what lies before a follower's end."""
        pairs = list(zip(self.entries, leader.entries))
        common = next((at for at, (own, other) in enumerate(pairs) if own and other and own != other), len(pairs))
        begins = next((at for at, entry in enumerate(leader.entries) if entry), len(leader.entries))
        self.entries = [None] * begins + [*self.entries[:common], *leader.entries[common:]][begins:]
        self.flushed, self.committed = min(self.flushed, common), leader.committed


@dataclass
class Metadata:
    """What the quorum has committed. `voters` has the directory id of each."""

    partitions: dict
    unfenced: set
    voters: dict
    moves: dict = field(default_factory=dict)
    offset: int = 0

    def copy(self):
        partitions = {topic: copy.copy(item) for topic, item in self.partitions.items()}
        for item in partitions.values():
            item.unfenced = set(item.unfenced)
        return Metadata(partitions, set(self.unfenced), dict(self.voters), dict(self.moves), self.offset)


@dataclass
class Directory:
    """Blank without an `id`."""

    id: str = ""
    state: str = GOOD
    logs: dict = field(default_factory=dict)
    is_clean: bool = False
    metadata: Metadata | None = None


@dataclass
class Host:
    """The data directories are `listed` in the inventory, and `configured` in server.properties. `manifest` has their recorded ids."""

    id: int
    is_broker: bool
    is_controller: bool
    listed: list
    configured: list | None
    directories: dict
    manifest: dict | None
    process: str = NODE
    is_registered: bool = True
    hold: str = ""
    failed: set = field(default_factory=set)
    """The directories that the process has taken offline."""
    offline: set = field(default_factory=set)
    """The topics that were in them."""
    is_hurt: bool = False
    """Whether an accident has changed its disks since a run last judged them."""
    is_unseen: bool = False
    """Whether it has booted with such disks while there was no quorum. Only site.yml judges a process that waits for one."""
    has_signed_off: bool = False
    """Whether its registration is marked for a controlled shutdown. Kafka elects it only after the next one."""

    @property
    def name(self):
        return f"node-{self.id}"

    def look(self, path):
        return self.directories.setdefault(path, Directory())

    @property
    def usable(self):
        return [path for path in self.configured or () if path not in self.failed]

    def find_log(self, topic):
        return next((self.look(path).logs[topic] for path in self.usable if topic in self.look(path).logs), None)

    def serves(self, topic):
        return self.process == NODE and self.is_registered and topic not in self.offline


class World:
    """`owed` has the acknowledged messages that no accident has taken from the intact disks."""

    def __init__(self, layout, has_elr, topics=None):
        """Begin healthy, with two messages in each topic."""
        controllers, brokers, usual = LAYOUTS[layout]
        topics = topics or usual
        self.layout, self.count, self.has_quorum, self.hosts = layout, 0, True, {}
        for node in sorted({*controllers, *brokers}):
            data = DATA if node in brokers else ()
            found = {path: Directory(self.draw_id()) for path in (META, *data)}
            manifest = {path: directory.id for path, directory in found.items()}
            self.hosts[node] = Host(node, node in brokers, node in controllers, [*data], [*data], found, manifest)
        self.state = Metadata(
            {topic: Elections(list(row[0]), row[1], has_elr, set(brokers)) for topic, row in topics.items()},
            set(brokers),
            {node: self.hosts[node].look(META).id for node in controllers},
        )
        self.acknowledged, self.owed = {topic: set() for topic in topics}, {topic: set() for topic in topics}
        self.work()
        self.work()

    def draw_id(self):
        self.count += 1
        return f"id-{self.count}"

    @property
    def partitions(self):
        return self.state.partitions

    @property
    def brokers(self):
        return [host for host in self.hosts.values() if host.is_broker]

    def is_voting(self, host):
        return bool(host.process) and self.state.voters.get(host.id) == host.look(META).id

    # --- What Kafka does. ---
    def _find_quorum(self):
        """A majority of the voters elects the longest log, and every running node follows it."""
        voting = [host for host in self.hosts.values() if self.is_voting(host)]
        had_quorum, self.has_quorum = self.has_quorum, 2 * len(voting) > len(self.state.voters)
        if self.has_quorum:
            if not had_quorum:
                self.state = max((host.look(META).metadata for host in voting), key=lambda log: log.offset).copy()
            self.state.offset += 1
            for host in (host for host in self.hosts.values() if host.process):
                host.look(META).metadata = self.state

    def notice(self, nodes=None):
        """The controller fences the brokers that have stopped."""
        self._find_quorum()
        for node in (nodes or self.hosts) if self.has_quorum else ():
            if node in self.state.unfenced and not self.hosts[node].serves(""):
                self._fence(node)

    def _fence(self, node):
        self.state.unfenced.discard(node)
        for item in self.partitions.values():
            item.fence(node)

    def _register(self):
        """A broker is clean only if all its directories have the mark. It creates the logs that it lacks, unless a directory has failed."""
        self._find_quorum()
        for host in self.brokers if self.has_quorum else ():
            if host.process == NODE and not host.is_registered:
                is_clean = not host.failed and all(host.look(path).is_clean for path in host.configured)
                host.offline = {topic for topic in self.partitions if host.failed and not host.find_log(topic)}
                host.is_registered, host.has_signed_off = True, False
                self.state.unfenced.add(host.id)
                for topic, item in self.partitions.items():
                    item.register(host.id, is_clean, topic not in host.offline)
                for path in host.usable:
                    host.look(path).is_clean = False
        self._place_logs()

    def _place_logs(self):
        for number, (topic, item) in enumerate(self.partitions.items()):
            for host in (self.hosts[node] for node in item.replicas):
                if host.serves(topic) and not host.find_log(topic):
                    host.look(host.usable[number % len(host.usable)]).logs[topic] = Log()

    def work(self, behind=(), is_interrupted=False):
        """Followers catch up, except those `behind`. Then each leader takes a message, which may be left without an acknowledgement."""
        self._register()
        for topic, item in self.partitions.items():
            if item.leader < 0 or not self.hosts[item.leader].serves(topic):
                continue
            self._replicate(topic, item, behind)
            if item.leader < 0 or not self.hosts[item.leader].serves(topic):
                continue
            leader, others = self.hosts[item.leader].find_log(topic), [self.hosts[node] for node in item.isr]
            if len(item.isr) >= min(item.min_isr, len(item.replicas)):
                self.count += 1
                leader.entries.append((item.epoch, self.count))
                if not is_interrupted and all(host.serves(topic) for host in others):
                    leader.committed = len(leader.entries)
                    for host in others:
                        host.find_log(topic).follow(leader)
                    self.acknowledged[topic].add(self.count)
                    self.owed[topic].add(self.count)

    def _replicate(self, topic, item, behind):
        leader = self.hosts[item.leader].find_log(topic)
        late = set(behind) - {item.leader}
        following = [node for node in item.replicas if self.hosts[node].serves(topic) and node not in late]
        for log in (self.hosts[node].find_log(topic) for node in following if node != item.leader):
            log.follow(leader)
            # A follower that starts without its old segments, at boot or while the partition has no leader, gets in sync as it is.
            # The others delete theirs when it leads one day.
            self.owed[topic] -= leader.messages - log.messages
        if self.has_quorum:
            item.change_isr(following)
            target = self.state.moves.get(topic, ((), ()))[1]
            if target and set(target) <= set(item.isr):
                self._end_move(topic, item, target)

    def _end_move(self, topic, item, target):
        del self.state.moves[topic]
        item.replicas = list(target)
        item.change_isr(list(target))
        item.elr = [node for node in item.elr if node in target]
        for host in (host for host in self.brokers if host.id not in target):
            host.offline.discard(topic)
            for directory in host.directories.values():
                directory.logs.pop(topic, None)

    def start(self, node):
        """Kafka does not start with a directory that is blank, with a partition in two directories, or without a good one."""
        host = self.hosts[node]
        if host.process or host.hold == STOPPED or host.configured is None or not host.look(META).id:
            return
        data = [] if host.hold else [host.look(path) for path in host.configured]
        topics = [topic for directory in data if directory.state == GOOD for topic in directory.logs]
        if all(item.id for item in data) and len(topics) == len(set(topics)) and (not data or _has_good(data)):
            host.is_unseen = host.is_hurt and not self.has_quorum
            host.process, host.is_registered, host.offline = host.hold or NODE, False, set()
            host.failed = {path for path in host.configured if host.look(path).state != GOOD}
            self._register()

    def stop(self, node, is_clean=True):
        host = self.hosts[node]
        if not host.process:
            return
        if is_clean and host.process == NODE and host.is_broker:
            for directory in map(host.look, host.usable) if host.is_registered else ():
                directory.is_clean = True
                for log in directory.logs.values():
                    log.flushed = len(log.entries)
            if self.has_quorum:
                self.state.offset += 1
                self._fence(node)
                host.has_signed_off = host.is_registered
        log = host.look(META).metadata
        host.process, host.failed, host.look(META).metadata = "", set(), log and log.copy()
        self._find_quorum()

    def elect(self, topic, leader):
        """An unclean election takes the first replica that runs."""
        item = self.partitions[topic]
        order = item.replicas
        item.replicas = sorted(order, key=leader.__ne__)
        item.elect(unclean=True)
        item.replicas = order

    def send_heartbeat(self, node):
        """The controller unfences a stopped broker, and elects it where it waits for it. Return where it can be elected."""
        host = self.hosts[node]
        topics = [topic for topic in self.partitions if not host.has_signed_off and topic not in host.offline]
        self.state.offset += 1
        self.state.unfenced.add(node)
        for topic in topics:
            self.partitions[topic].register(node, is_clean=True)
        return topics

    def move(self, topic, target):
        item = self.partitions[topic]
        if set(target) == set(item.replicas):
            item.replicas = list(target)
            return
        self.state.moves[topic] = [node for node in target if node not in item.replicas], list(target)
        item.replicas = [*target, *(node for node in item.replicas if node not in target)]
        for node in self.state.moves[topic][0]:
            self.hosts[node].offline.discard(topic)
            item.unfenced |= {node} & self.state.unfenced
        self._place_logs()

    # --- Accidents. ---
    def fail_directory(self, node, path):
        """A running broker takes a directory offline, and stops if it was its last or no controller answers."""
        host = self.hosts[node]
        if host.process != NODE or path not in host.usable:
            return
        host.failed.add(path)
        host.offline |= set(host.look(path).logs)
        if not (host.usable and self.has_quorum and host.is_registered):
            self.stop(node, is_clean=False)
            return
        self.state.offset += 1
        for topic in host.look(path).logs:
            self.partitions[topic].fence(node)

    def break_disk(self, node, path, state):
        """The disk dies, turns read-only, or is swapped for a GOOD blank one."""
        host = self.hosts[node]
        self.fail_directory(node, path)
        host.is_hurt = True
        if state != READ_ONLY:
            host.directories[path] = Directory(state=state)
        elif host.look(path).id:
            host.look(path).state = state

    def lose_host(self, node, is_reinstalled):
        """All its disks are blank. A reinstalled host has no manifest and no Kafka either."""
        host = self.hosts[node]
        self.stop(node, is_clean=False)
        host.directories, host.is_hurt = {}, True
        if is_reinstalled:
            host.manifest, host.configured, host.hold = None, None, ""

    def delete(self, node, topic, part):
        """Someone frees a full disk: deletes a partition's `folder`, its `oldest` segments or its `newest` one."""
        host = self.hosts[node]
        for path, directory in list(host.directories.items()):
            log = directory.logs.get(topic)
            if log and directory.state == GOOD:
                self.fail_directory(node, path)
                host.is_hurt, half = True, len(log.entries) // 2
                log.entries = [None] * half + log.entries[half:] if part == "oldest" else log.entries[:-1]
                if part == "folder" or not log.messages:
                    del directory.logs[topic]

    def cut_power(self, node, *counts):
        """The last messages of each log had not reached the disk. Its logs take turns with the counts."""
        host = self.hosts[node]
        for path in host.usable if host.process == NODE else ():
            for log, count in zip(host.look(path).logs.values(), itertools.cycle(counts)):
                kept = max(log.flushed, len(log.entries) - count, log.start + 1)
                host.is_hurt |= kept < len(log.entries)
                log.entries, log.flushed = log.entries[:kept], min(kept, len(log.entries))
        self.stop(node, is_clean=False)

    def empty_checkpoints(self, node):
        """A full disk had no room for the high watermarks."""
        for directory in self.hosts[node].directories.values():
            for log in directory.logs.values():
                log.committed = 0

    # --- What is true. ---
    def find_stored(self, topic):
        """Return the messages that an intact disk has."""
        directories = (item for host in self.brokers for item in host.directories.values() if item.state == GOOD)
        return set().union(*(item.logs[topic].messages for item in directories if topic in item.logs))

    def find_lost(self):
        """Return by topic the owed messages that no intact disk has, or that its running leader does not have."""
        lost = {}
        for topic, item in self.partitions.items():
            leads = item.leader >= 0 and self.hosts[item.leader].serves(topic)
            kept = self.hosts[item.leader].find_log(topic).messages if leads else self.find_stored(topic)
            self.owed[topic] &= kept if leads and self.hosts[item.leader].is_unseen else self.owed[topic]
            lost |= {topic: missing} if (missing := self.owed[topic] - kept) else {}
        return lost

    def write_off(self):
        """No run is to blame for what an accident has taken."""
        for topic, messages in self.find_lost().items():
            self.owed[topic] -= messages

    def is_healthy(self):
        return (
            all(
                host.process == NODE and not host.failed and host.configured == host.listed
                for host in self.hosts.values()
            )
            and all(self.is_voting(host) for host in self.hosts.values() if host.is_controller)
            and all(item.leader >= 0 and set(item.isr) == set(item.replicas) for item in self.partitions.values())
        )


def _has_good(directories):
    return any(directory.state == GOOD for directory in directories)
