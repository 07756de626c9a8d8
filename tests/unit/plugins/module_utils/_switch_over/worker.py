"""A worker in memory: its REST API, and MirrorMaker with the habits that make a switch-over hard."""

from __future__ import annotations

import json

from ansible_collections.kraftops.kafka.plugins.module_utils._connect import layout
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.mirror_config import RunningMirror
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.rest import LiveConnector, RestError, Status
from tests.unit.plugins.module_utils._switch_over.clusters import Log, Message

SOURCE, CHECKPOINT = layout.name_mirror_connectors("old")


class Worker:
    url = "https://west-1:8083"

    def __init__(self, source, target, on_write):
        self.source, self.target, self.on_write = source, target, on_write
        self.configs, self.states, self.has_failed = {}, {}, False
        # By partition: the last offset that is stored, the last that was sent, and the next that the task fetches.
        self.stored, self.sent, self.next = {}, {}, {}
        self.syncs, self.checkpoints, self.copied = {}, {}, set()
        for topic in layout.TOPICS:
            target.add(topic)

    @property
    def mirror(self):
        return RunningMirror("old", self.configs[SOURCE])

    def read_connectors(self):
        found = {}
        for name, state in self.states.items():
            task = Status("FAILED" if self.has_failed and name == SOURCE else state, "west-1:8083")
            tasks = {} if state == "STOPPED" else {0: task}
            found[name] = LiveConnector(dict(self.configs[name]), Status(state, "west-1:8083"), tasks)
        return found

    def call(self, method, path, body=None):
        name, action = [*path.partition("?")[0].split("/"), "", ""][2:4]
        if name and name not in self.configs:
            raise RestError("not found", 404)
        if method == "GET":
            offsets = [{"partition": self._place(at), "offset": {"offset": to}} for at, to in self.stored.items()]
            return {"offsets": offsets} if action == "offsets" else dict(self.configs[name])
        self.on_write()
        if action == "offsets":
            assert self.states[name] == "STOPPED"
            for change in body["offsets"]:
                place, offset = change["partition"], change["offset"]
                self._store((place["topic"], place["partition"]), offset and offset["offset"])
            return None
        name = name or body["name"]
        if name == SOURCE and (action != "resume" or self.states[name] == "STOPPED"):
            self.flush()
            self.crash()
        if method == "DELETE":
            del self.configs[name], self.states[name]
        elif body:
            self.configs[name] = dict(body.get("config", body))
            self.states.setdefault(name, body.get("initial_state"))
            self._record(layout.CONFIGS, f"connector-{name}", {"properties": self.configs[name]})
        else:
            self.states[name] = {"stop": "STOPPED", "pause": "PAUSED", "resume": "RUNNING"}.get(action, "RUNNING")
        return None

    def work(self):
        self.copy()
        self.flush()
        self.translate()

    def copy(self, most=None):
        """Copy messages, without storing their offsets."""
        if self.states.get(SOURCE) != "RUNNING" or self.source.is_dead or self.has_failed:
            return
        for topic in filter(self.mirror.matches_topic, self.source.topics):
            original, name = self.source.topics[topic], self.mirror.name_target(topic)
            if name not in self.target.topics:
                self.target.add(name, 0, original.configs)
            copy = self.target.topics[name]
            copy.logs += [Log() for _log in original.logs[len(copy.logs) :]]
            for number, log in enumerate(original.logs):
                if log.has_leader and topic not in self.source.hidden:
                    self._copy_partition((topic, number), log, copy, most)

    def _copy_partition(self, name, log, copy, most):
        offset = self.next.get(name, self.stored.get(name, -1) + 1)
        # The consumer jumps to the earliest offset without a word.
        self.next[name] = offset if log.start <= offset <= log.end else log.start
        batch, is_compressed = [], "producer.override.compression.type" in self.configs[SOURCE]
        for offset, message in list(log.read(self.next[name]).items())[:most]:
            size = len(set(message.value or b"") if is_compressed else message.value) * (10 if is_compressed else 1)
            if size > int(copy.configs["max.message.bytes"]):
                self.has_failed = True
                break
            self.syncs.setdefault(name, {})[offset] = copy.logs[name[1]].end + len(batch)
            batch.append(message)
            self.sent[name], self.next[name] = offset, offset + 1
        self.copied.update(batch)
        for first in range(0, len(batch), 7):
            copy.logs[name[1]].append(batch[first : first + 7])

    def flush(self):
        for name, offset in self.sent.items():
            self._store(name, offset)
        self.sent = {}

    def crash(self):
        """Go back to the stored offsets."""
        self.sent, self.next, self.has_failed = {}, {}, False

    def translate(self):
        """Raise the offsets of idle groups on the target, and never lower one. Checkpoints outlive the topics."""
        config = self.configs.get(CHECKPOINT, {})
        if self.states.get(CHECKPOINT) != "RUNNING" or config["sync.group.offsets.enabled"] != "true":
            return
        mirror = RunningMirror("old", config)
        for group in filter(mirror.matches_group, () if self.source.is_dead else self.source.groups):
            checkpoints = self.checkpoints.setdefault(group, {})
            for name, offset in self.source.groups[group].offsets.items():
                if earlier := [at for at in self.syncs.get(name, ()) if at < offset]:
                    checkpoints[mirror.name_target(name[0]), name[1]] = self.syncs[name][max(earlier)] + 1
            own = self.target.groups.get(group)
            raised = {at: to for at, to in checkpoints.items() if not own or to > own.offsets.get(at, -1)}
            if not own or own.state == "Empty":
                self.target.move(group, {at: to for at, to in raised.items() if self.target.find(at)})

    def _place(self, name):
        return {"cluster": self.mirror.alias, "partition": name[1], "topic": name[0]}

    def _store(self, name, offset):
        self.stored = {at: to for at, to in (self.stored | {name: offset}).items() if to is not None}
        key = json.dumps([SOURCE, self._place(name)], separators=(",", ":"))
        self._record(layout.OFFSETS, key, None if offset is None else {"offset": offset})

    def _record(self, topic, key, value):
        self.target.find((topic, 0)).append([Message(key.encode(), value and json.dumps(value).encode(), 0)])
