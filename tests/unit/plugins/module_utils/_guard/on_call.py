"""An operator who does only what the first printed command says, with the work by hand that its text demands."""

from __future__ import annotations

import copy
import re
import shlex

from ansible_collections.kraftops.kafka.plugins.module_utils._base.confirmations import split_items
from ansible_collections.kraftops.kafka.plugins.plugin_utils._command_line import COLLECTION, Invocation, format_steps
from tests.unit.plugins.module_utils._guard.runs import Command, Run
from tests.unit.plugins.module_utils._guard.world import DEAD, GOOD, NODE

CONFIRM = "kafka_confirm_data_loss"
HOST = r"node-\d+"
# More than any way out needs, to tell a long one from a circle.
PATIENCE = 12


def read_first(command, steps):
    """Return the first command that a run prints, and the texts before it; None if it prints none."""
    run = Invocation("run", [COLLECTION + command.playbook], command.variables, command.limit)
    lines = format_steps(steps, run)
    place = next((number for number, line in enumerate(lines) if line.startswith("  ")), None)
    if place is None:
        return None, []
    _program, playbook, *words = shlex.split(lines[place])
    options = list(zip(words[::2], words[1::2]))
    variables = dict(value.split("=") for option, value in options if option == "-e")
    texts = [line.removeprefix("Next: ") for line in lines[:place]]
    return Command(playbook.removeprefix(COLLECTION), variables, dict(options).get("--limit", "")), texts


class Operator:
    """Lost disks never come back. With spares, a new one takes the place of a broken one; without, it leaves the list."""

    def __init__(self, world, chance, has_spares=True, run=Run):
        """`story` has what happened, for the message of a failed test."""
        self.world, self.chance, self.has_spares, self.run, self.story = world, chance, has_spares, run, []
        self.named = {host.name: host for host in world.hosts.values()}
        self.commands = []

    def play(self, command, lasts=-1):
        self.commands.append(command)
        self.story.append(f"$ {command.playbook} {command.variables or ''} {command.limit}")
        outcome = self.run(self.world, command, self.chance, lasts).play()
        self.story += [*(f"    {line}" for line in outcome.lines), "    green" if outcome.is_green else "    failed"]
        if outcome.is_green and "kafka_recover_without" in command.variables:
            assert all(item.leader >= 0 for item in self.world.partitions.values()), "green, but nothing was recovered"
        return outcome

    def follow(self, command, most=PATIENCE):
        """Run a command and then the advice, until the cluster is healthy or `most` runs are done. Return those after the first refusal."""
        count = None
        for _run in range(most):
            outcome = self.play(command)
            count = count + 1 if count is not None else None if outcome.is_green else 0
            self.world.notice()
            self.world.work()
            assert not self.world.find_lost(), "messages are lost"
            if outcome.is_green and self.world.is_healthy():
                return count or 0
            command = self.prepare_next(command, outcome)
        assert most < PATIENCE, "a circle"
        return count

    def prepare_next(self, last, outcome):
        command, texts = read_first(last, outcome.steps)
        if not command:
            return self.ask_doctor(outcome.is_green)
        asked = set(split_items(command.variables.get(CONFIRM))) - set(split_items(last.variables.get(CONFIRM)))
        assert all(map(self.has_lost_messages, asked)), f"asks to give up what intact disks have: {texts}"
        for text in texts:
            self.story.append(f"  Next: {text}")
            # Alone it would name no cause, and so be a dead end.
            if not text.startswith("When the cause is gone") or text == texts[0]:
                self.work_by_hand(text, command, outcome.lines)
        return command

    def ask_doctor(self, is_green):
        """No command was printed, but the cluster is not healthy."""
        hosts = self.world.hosts.values()
        failed = [host.name for host in hosts if host.failed]
        is_set_up = all(host.process == NODE and (host.configured == host.listed or not is_green) for host in hosts)
        return Command("rolling_restart", limit=",".join(failed)) if failed and is_set_up else Command("site")

    def has_lost_messages(self, name):
        world = self.world
        node = self.named[name].id if name in self.named else None
        topics = (topic for topic, item in world.partitions.items() if topic == name or node in item.replicas)
        return any(world.acknowledged[topic] - world.find_stored(topic) for topic in topics)

    def find_hosts(self, text):
        return [self.named[name] for name in re.findall(HOST, text)]

    def work_by_hand(self, text, command, lines):
        if found := re.match(r"Mount the new disks of (.*?)\. (.*)", text):
            self.mend_disks(self.find_hosts(found[1]))
            self.work_by_hand(found[2], command, lines)
        elif text.startswith("Mount the disks that are missing"):
            self.mend_disks(self.find_hosts(command.variables["kafka_replace"]))
        elif text.startswith("Correct the problems"):
            self.correct_problems(lines)
        elif text.startswith("Add a directory to kafka_log_dirs and keep the old ones"):
            (host,) = self.find_hosts(lines[0])
            host.listed = sorted({*host.listed, *host.configured, f"/{self.world.draw_id()}"})
        elif found := re.match(r"Stop Kafka on (.*?) \(sudo", text):
            self.stop_hosts(self.find_hosts(found[1]), text)
        elif found := re.match(rf"Put (\S+) back into kafka_log_dirs of ({HOST})", text):
            self.return_directory(self.named[found[2]], found[1], text)
        elif found := re.match(rf"Copy these folders.* of ({HOST}), in place of its own: (.*)", text):
            for topic, source in re.findall(rf"(\w+)-0 from ({HOST})", found[2]):
                self.copy_folder(topic, self.named[source], self.named[found[1]])
        else:
            assert text.startswith(NO_WORK), f"the operator does not know what to do: {text}"
        assert not self.world.find_lost(), "messages are lost by the advice"

    def stop_hosts(self, hosts, text):
        had_quorum = self.world.has_quorum
        for host in hosts:
            self.world.stop(host.id)
        assert self.world.has_quorum == had_quorum or "the quorum is lost" in text, "the quorum ends without a warning"
        if "Repair its failed directories" in text:
            self.mend_disks(hosts)
        for topic, source in re.findall(rf"(\w+)-0 from ({HOST})", text):
            self.copy_segments(topic, self.named[source], hosts[0])

    def mend_disks(self, hosts):
        for host in hosts:
            for path in [path for path in host.listed if host.look(path).state != GOOD]:
                if self.has_spares or len(host.listed) == 1:
                    self.world.break_disk(host.id, path, GOOD)
                else:
                    host.listed = [other for other in host.listed if other != path]

    def correct_problems(self, lines):
        for line in lines:
            if "mounted read-only" in line:
                self.mend_disks(self.find_hosts(line))

    def return_directory(self, host, path, text):
        if host.look(path).state == GOOD:
            host.listed = [*host.listed, path]
            for topic in self.world.partitions if "move the shorter folder away" in text else ():
                folders = [host.look(other).logs for other in host.listed if topic in host.look(other).logs]
                for logs in sorted(folders, key=lambda logs: len(logs[topic].entries))[:-1]:
                    del logs[topic]
        else:
            self.world.break_disk(host.id, path, DEAD)

    def find_folder(self, topic, host):
        paths = [*host.listed, *host.directories]
        return next((host.look(path).logs for path in paths if topic in host.look(path).logs), None)

    def copy_folder(self, topic, source, target):
        assert target.process != NODE, "the files of a running broker are to be replaced"
        logs = self.find_folder(topic, target) or target.look(target.listed[0]).logs
        logs[topic] = copy.deepcopy(self.find_folder(topic, source)[topic])

    def copy_segments(self, topic, source, target):
        own, other = (self.find_folder(topic, host)[topic] for host in (target, source))
        own.entries = [entry or (other.entries[at : at + 1] or [None])[0] for at, entry in enumerate(own.entries)]


# These texts name the condition for their command, or ask for disks and hosts that never come back.
NO_WORK = (
    "Bring back what is missing",
    "Bring the missing disks",
    "Bring a disk back",
    "If the disks are lost",
    "If Kafka cannot start",
    "Mount the disks of the controllers",
    "Mount the disk of any",
    "Run again",
    "Set up the new hosts",
    "Start ",
    "Take that of",
    "Wait ten seconds",
)
