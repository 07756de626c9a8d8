"""Two sites with applications, the playbooks as the roles run them, and an operator who follows their advice."""

from __future__ import annotations

import re
import time
from dataclasses import dataclass, field
from itertools import count
from types import SimpleNamespace

from ansible_collections.kraftops.kafka.plugins.module_utils._base.confirmations import select_confirmed, split_items
from ansible_collections.kraftops.kafka.plugins.module_utils._base.next_step import AGAIN, join_variables
from ansible_collections.kraftops.kafka.plugins.module_utils._connect import layout, mirror_client, probe
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.connector_apply import apply_changes
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.connector_plan import plan_connectors
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.logins import SecretFiles, Secrets
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.mirror_config import describe_mirror
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.rest import Rest
from ansible_collections.kraftops.kafka.plugins.module_utils._model.connect import ConnectGroup, Connection, Mirror
from ansible_collections.kraftops.kafka.plugins.module_utils._switch_over.steps import Request, SwitchOver
from ansible_collections.kraftops.kafka.plugins.modules.internal.kafka_mirror_info import check_mirrors
from ansible_collections.kraftops.kafka.plugins.modules.internal.kafka_mirror_ledger import review_mirrors
from ansible_collections.kraftops.kafka.plugins.modules.internal.kafka_mirror_topics import create_copies
from tests.unit.plugins.clock import HANG, Clock
from tests.unit.plugins.module_utils._switch_over.clusters import Cluster, Message
from tests.unit.plugins.module_utils._switch_over.worker import Worker

ORDERS = ("orders", 0)
# More than any way out needs, to tell a long one from a circle.
PATIENCE = 8


class KilledError(BaseException):
    """The run ends here."""


@dataclass
class Outcome:
    is_green: bool
    said: str
    steps: list = field(default_factory=list)

    @property
    def commands(self):
        return [step for step in self.steps if step["playbook"]]


class Sites(Clock):
    """The mirror old copies orders* from east to west. It works, and `traffic` is called, whenever a run waits."""

    def __init__(self, monkeypatch, prefix=""):
        super().__init__(monkeypatch)
        self.source, self.target = Cluster("east", self._note_write), Cluster("west", self._note_write)
        self.worker = Worker(self.source, self.target, self._note_write)
        clusters = {cluster.endpoint.host: cluster for cluster in (self.source, self.target)}
        monkeypatch.setattr(mirror_client, "MirrorNode", lambda endpoint, *_login: clusters[endpoint.host].connect())
        monkeypatch.setattr(Rest, "local", lambda: self.worker)
        monkeypatch.setattr(probe, "AUDIT_SECONDS", HANG)
        monkeypatch.setattr(layout, "SECRETS", "/nonexistent")
        self.prefix, self.groups, self.config, self.is_secured, self.fence = prefix, ["*"], {}, True, []
        self.writes, self.killed_at, self.traffic, self.story = 0, 0, lambda: None, []
        self._numbers, self._began = count(1), int(time.time() - 3600) * 1000
        # What groups must get although the source no longer has it, and what the operator has given up.
        self.overtaken, self.foreign, self.given_up, self.confirmed, self.history = {}, set(), set(), set(), {}
        self.source.add("orders")

    def _note_write(self):
        self.writes += 1
        if 0 < self.killed_at <= self.writes:
            raise KilledError

    def sleep(self, seconds):
        self.now += max(seconds, self.shortest_sleep)
        self.traffic()
        self.worker.work()

    def name_copy(self, name):
        return f"{self.prefix}.{name[0]}" if self.prefix else name[0], name[1]

    def make(self, amount, keys=0, shift=0, value=None):
        """Return messages, of which several have the same time."""
        numbers = [next(self._numbers) for _index in range(amount)]
        return [
            Message(
                b"%d" % (number % keys if keys else number), value or b"%d" % number, self._began + number // 3 + shift
            )
            for number in numbers
        ]

    def produce(self, amount, name=ORDERS, kind="plain", **traits):
        messages, log = self.make(amount, **traits), self.source.find(name)
        self.history.setdefault(name, []).extend(enumerate(messages, log.end))
        log.append(messages, kind)
        return messages

    def write_target(self, amount, name=ORDERS):
        messages = [Message(b"foreign " + it.key, it.value, it.time) for it in self.make(amount)]
        self.target.find(self.name_copy(name)).append(messages)
        self.foreign.update(messages)
        return messages

    def expire(self, offset, name=ORDERS):
        log = self.source.find(name)
        deleted = {at: message for at, message in log.read().items() if at < offset}
        self.overtaken.setdefault(name, {}).update(
            {at: it for at, it in deleted.items() if it not in self.worker.copied}
        )
        log.trim(offset)

    def replace_source(self, topic="orders"):
        old = self.source.topics[topic]
        self.source.delete(topic)
        self.source.add(topic, len(old.logs), old.configs)
        self.overtaken = {name: lost for name, lost in self.overtaken.items() if name[0] != topic}

    def probe(self):
        return probe.audit_mirrors(self.worker, self.worker.read_connectors()).get("old")

    def connect(self, variables=(), state="running", is_check=False):
        """Do what connectors.yml does."""
        west, confirmed = Connection(["west-1:9092"]), _select(variables)
        mirror = Mirror(
            "old", state, Connection(["east-1:9092"]), west, ["orders*"], self.groups, "", self.prefix, self.config
        )
        declared = describe_mirror(ConnectGroup("west", [], west, 1), mirror, Secrets(), SecretFiles(Secrets()))

        def call(action, **options):
            return action(SimpleNamespace(params={"connectors": declared, "login": {}, **options}, check_mode=is_check))

        names = {"confirmed": "kafka_confirm_mirror", "restarted": "kafka_confirm_mirror_restart"}
        checked = call(check_mirrors, **{option: confirmed.get(name, []) for option, name in names.items()})
        created = call(create_copies, connectors=[item for item in declared if item["name"] in checked["incomplete"]])
        reviewed = call(review_mirrors, held=checked["held"] + created["held"], confirmed=confirmed)
        marks = {
            it["name"]: checked["marks"].get(it["name"], {}) | reviewed["marks"].get(it["name"], {}) for it in declared
        }
        free = [item for item in declared if item["name"] not in reviewed["held"]]
        changes, notes = plan_connectors(free, self.worker.read_connectors(), marks)
        problems = reviewed["problems"] + checked["problems"] + created["problems"]
        problems += [] if is_check else apply_changes(self.worker, changes)
        said = "\n".join(checked["notes"] + reviewed["lines"] + notes + problems)
        return Outcome(not problems, said, reviewed["next_steps"] + checked["next_steps"] + created["next_steps"])

    def switch_over(self, variables=(), is_check=False, **options):
        """Do what switch.yml does."""
        variables, denies = dict(variables), self.is_secured and not self.source.is_dead
        access, cancels = {"acls": []} if denies else {}, variables.pop("kafka_switch_over_cancel", False)
        options = {
            "secured": self.is_secured,
            "source": access,
            "target": {"acls": []},
            "is_drill": is_check,
            **options,
        }
        results = []
        for step in ["cancel"] if cancels else ["inspect"] if is_check else ["inspect", "stop", "commit"]:
            if step == "stop" and denies:
                self._note_write()
                self.fence = results[0]["fence"]
            inspected = results[0] if results else {}
            results.append(
                SwitchOver(self.worker, Request("old", _select(variables), inspected=inspected, **options)).run(step)
            )
            if not results[-1]["passed"]:
                break
        if results[-1]["phase"] == "copying" and denies and not is_check:
            self.fence = []
        said = "\n".join([*(line for result in results for line in result["lines"]), results[-1]["msg"]])
        return Outcome(results[-1]["passed"], said, results[-1]["next_steps"])

    def play(self, playbook, variables=(), **options):
        self._give_up(dict(variables))
        self.story.append(f"$ {playbook} {variables or ''} {options or ''}")
        outcome = getattr(self, playbook)(variables, **options)
        self.story.append(outcome.said)
        return outcome

    def follow(self, playbook, choose=lambda commands: commands[0]):
        """Run a playbook, and the commands that it prints, until it is green. Return the playbooks that have run."""
        runs, current, variables = [], playbook, {}
        while len(runs) < PATIENCE:
            outcome = self.play(current, variables)
            runs.append(current)
            if outcome.is_green and current == playbook:
                return runs
            step = choose(outcome.commands) if outcome.commands else {"playbook": playbook, "variables": {}}
            if not step["variables"]:
                self.worker.work()
            if step["playbook"] == AGAIN:
                variables = join_variables(variables, step["variables"])
            else:
                current, variables = step["playbook"].replace("site", "connect"), step["variables"]
        raise AssertionError("the advice does not end")

    def _give_up(self, variables):
        """Note the messages that confirmations name."""
        self.confirmed |= {item.partition(":")[2] for item in split_items(variables.get("kafka_confirm_gaps"))}
        self.confirmed |= variables.keys()
        for item in split_items(variables.get("kafka_confirm_gaps")):
            copy, number, words = [*item.partition(":")[2].split("/"), "", ""][:3]
            first, last = [*map(int, re.findall(r"\d+", words)), *([10**9] if "from" in words else [0, 10**9])][:2]
            for name, written in self.history.items():
                if self.name_copy(name)[0] == copy and number in ("", str(name[1])) and "replaced" not in words:
                    log = self.target.find(self.name_copy(name))
                    own = [pair for pair in log.read().items() if pair[1] in self.foreign] if log else []
                    named = own if "foreign" in words else written + own if words in ("", "unchecked") else written
                    self.given_up |= {message for offset, message in named if first <= offset <= last}

    def read_target(self, group, name=ORDERS):
        """Return what a group gets next. Like a consumer, it starts at the end unless it has an offset within the log."""
        log, own = self.target.find(self.name_copy(name)), self.target.groups.get(group)
        # After the loss of a source, the run tells the operator to start at the earliest offset.
        reset = log.start if log and "kafka_confirm_source_lost" in self.confirmed else -1
        offset = own.offsets.get(self.name_copy(name), reset) if own else reset
        return list(log.read(offset).values()) if log and offset >= log.start else []

    def find_missed(self):
        """Return the number of messages that a group skips on the target, although nobody has given them up, by group and partition."""
        missed = {}
        for group, (_state, offsets, *_metadata) in self.source.groups.items():
            for topic in {topic for topic, _number in offsets} if f"group/{group}" not in self.confirmed else ():
                for name in [(topic, number) for number in range(len(self.source.topics[topic].logs))]:
                    if lacking := self._list_due(name, offsets.get(name, 0)) - {*self.read_target(group, name)}:
                        missed[group, name] = len(lacking)
        return missed

    def _list_due(self, name, offset):
        log, copy = self.source.find(name), self.target.find(self.name_copy(name))
        due = {*log.read(offset).values(), *(it for at, it in self.overtaken.get(name, {}).items() if at >= offset)}
        if "compact" in self.source.topics[name[0]].configs["cleanup.policy"]:
            due &= {*{message.key: message for message in log.read().values()}.values()}
        return (due | self.foreign.intersection(copy.read().values() if copy else ())) - self.given_up


def _select(variables):
    return {name: select_confirmed(name, value, "west") for name, value in dict(variables).items()}
