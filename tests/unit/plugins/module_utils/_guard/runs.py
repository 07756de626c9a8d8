"""The playbooks in a world of world.py. Each method stands for a file of tasks, and asks the real deciders in the same order."""

from __future__ import annotations

from dataclasses import dataclass, field, replace

from ansible_collections.kraftops.kafka.plugins.filter.internal.recovery import election_plan
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.moves import Stored
from ansible_collections.kraftops.kafka.plugins.module_utils._base.confirmations import split_items
from ansible_collections.kraftops.kafka.plugins.module_utils._base.next_step import NextStep, merge_steps
from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import find_steps
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import ElectUnclean, Format
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.starts import must_fetch_again
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.verdict import judge_action
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import PREFIX, HostResults
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.directory_drain import plan_drain
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.disks import DiskChange, find_disk_change
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.resume import advise_turn
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.starts import PLAN, RELEASE, TURN, Starts
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.cluster_identity import (
    join_member,
    judge_cluster,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.empty_starts import plan_questions
from ansible_collections.kraftops.kafka.plugins.module_utils._recovery.quorum import plan_recovery
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.gates import (
    Question,
    Target,
    is_deadlocked,
    judge_before,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.gates_after import broker_back
from tests.unit.plugins.module_utils._guard import readers
from tests.unit.plugins.module_utils._guard.world import CONTROLLER, META, NODE, STOPPED, Directory

ROUNDS = 30


@dataclass(frozen=True)
class Command:
    playbook: str
    variables: dict = field(default_factory=dict)
    limit: str = ""


@dataclass
class Outcome:
    """How a run ended."""

    is_green: bool = True
    steps: list = field(default_factory=list)
    lines: list = field(default_factory=list)


class EndedError(Exception):
    """The run fails with the outcome in its argument."""


def refuse(lines, steps=()):
    raise EndedError(Outcome(False, read_steps(steps), list(lines)))


def read_steps(steps):
    return merge_steps(NextStep(**step) if isinstance(step, dict) else step for step in steps)


class Results(HostResults):
    """The values are plain already, and copying them would take most of the time."""

    def read(self, name):
        return self._variables.get(PREFIX + name) or {}


class Run:
    """One run of a command. `chance` orders what happens at the same time; after `lasts` changes, the run is killed."""

    starts = Starts

    def __init__(self, world, command, chance, lasts=-1):
        """Read the inventory."""
        self.world, self.command, self.chance, self.lasts = world, command, chance, lasts
        self.model, self.named = readers.read_inventory(world), {host.name: host for host in world.hosts.values()}
        self.hosts = [host for name, host in self.named.items() if name in (split_items(command.limit) or self.named)]
        self.hostvars = {name: {} for name in self.named}
        self.results = {name: Results(variables) for name, variables in self.hostvars.items()}
        self.decisions, self.disks, self.reader = {}, {}, self.hosts[0]
        self.also_without = []

    def play(self):
        try:
            return getattr(self, self.command.playbook)() or Outcome()
        except EndedError as ended:
            return ended.args[0]

    def given(self, name):
        return split_items(self.command.variables.get(name))

    def register(self, host, **values):
        self.hostvars[host.name].update({PREFIX + name: value for name, value in values.items()})

    def changed(self):
        """Call this after each change: nothing may be lost, the run may be killed, and clients may write."""
        assert not self.world.find_lost(), f"messages are lost: {self.world.find_lost()}"
        self.lasts -= 1
        if self.lasts == 0:
            refuse(["killed"])
        if self.chance.random() < 0.3:
            self.world.work()

    def shuffle(self, hosts):
        hosts = list(hosts)
        return self.chance.sample(hosts, len(hosts))

    def wait(self):
        """Some seconds pass."""
        self.world.notice(self.shuffle(self.world.hosts))
        self.world.work()
        self.changed()

    # --- The playbooks. ---
    def site(self):
        self.check_hosts()
        self.set_up(self.plan())
        self.join_quorum()
        self.roll(
            [host for host in self.hosts if self.disks[host.id] != DiskChange() or host.configured != host.listed]
        )

    def replace(self):
        if len(self.hosts) < len(self.named):
            refuse(["a limit"], [NextStep("Run again without --limit", "again", limit="all")])
        self.site()
        for host in map(self.named.get, self.given("kafka_replace")):
            if not self.is_back(host):
                refuse([f"{host.name} does not get in sync"])

    def rolling_restart(self):
        self.check_hosts()
        self.plan()
        self.roll([host for host in self.hosts if host.process == NODE])

    def recover_partitions(self):
        self.world.notice(self.shuffle(self.world.hosts))
        self.world.write_off()
        self.hosts = [host for host in self.hosts if host.is_broker]
        self.reader = self.hosts[0]
        for host in self.hosts:
            self.register(host, report={"report": {**readers.report_host(self.world, host), "directories": []}})
        election = self.hold_elections()
        return Outcome(not election["is_undone"], read_steps(election["next_steps"]), election["lines"])

    def recover_quorum(self):
        recovery = self.judge_quorum()
        if recovery.confirmed and recovery.source:
            for name in recovery.voters:
                self.world.stop(self.named[name].id, is_clean=not self.named[name].is_broker)
            recovery = self.judge_quorum()
            for name, identity in recovery.lost.items():
                host, log = self.named[name], self.named[recovery.source].look(META).metadata
                host.directories[META] = Directory(identity["directory_id"], metadata=log.copy())
                host.manifest = {**(host.manifest or {}), META: identity["directory_id"]}
            self.changed()
        if recovery.confirmed:
            self.start_quorum(recovery)
        return Outcome(True, recovery.next_steps, recovery.lines)

    # --- roles/kafka_preflight and roles/kafka_plan. ---
    def check_hosts(self):
        accepted, members = frozenset(self.given("kafka_accept_new_disk")), []
        for name, host in self.named.items():
            report = readers.report_host(self.world, host)
            self.register(host, report={"report": report})
            is_named = name in self.given("kafka_replace")
            members.append(join_member(self.model.nodes[name], report, accepted, host in self.hosts, is_named))
        decision = judge_cluster(readers.CLUSTER, members)
        if decision.problems:
            refuse(
                [f"{item.host}: {item.value} {item.why}. {item.fix}" for item in decision.problems],
                find_steps(decision.problems),
            )
        self.decisions, self.question = decision.nodes, plan_questions(members, readers.CLUSTER_ID, ())[0]

    def plan(self):
        """Return the brokers that are held back."""
        for host in self.hosts:
            state = {"running": host.process == NODE, "properties": {"log.dirs": ",".join(host.configured or ())}}
            counts = {path: len(host.look(path).logs) for path in host.usable if host.serves("")}
            self.register(host, preflight={"nodes": self.decisions}, loaded={"state": state}, data={"replicas": counts})
            self.disks[host.id] = find_disk_change(self.model.nodes[host.name], self.results[host.name])
        empty = Format(controllers=frozenset(self.question.get("controllers", ())))
        refusals = judge_action(empty, readers.read_known(self.world))
        verdict = self.judge(self.reader, PLAN)
        if refusals or verdict["refusals"]:
            lines = [*(refusal.reason for refusal in refusals), *verdict["lines"]]
            refuse(lines, [*(refusal.step for refusal in refusals), *verdict["next_steps"]])
        return [self.named[name] for name in verdict["held"]]

    # --- roles/kafka_start. ---
    def judge(self, reader, moment):
        def ask():
            return self.starts(self.model, self.results, reader.name, [host.name for host in self.hosts], moment)

        question = ask().ask_partitions()
        if moment == PLAN and not question["hosts"]:
            return {"refusals": [], "held": [], "lines": [], "next_steps": []}
        if question["timeout"]:
            self.world.notice(self.shuffle(self.world.hosts))
            self.world.write_off() if moment == PLAN else self.changed()
        asked = [host for host in self.world.brokers if self.model.nodes[host.name].broker in question["bootstrap"]]
        live = readers.select_partitions(readers.read_known(self.world, asked), question)
        logs = [
            {**readers.read_recorded(self.named[item["host"]], question), "item": item}
            for item in question["logs"]
            if live["reason"]
        ]
        self.register(reader, exposed=live, recorded={"results": logs})
        question = ask().ask_copies()
        copies = [
            {
                "item": item,
                **readers.read_replicas(self.named[item["host"]], item["directories"], question["partitions"]),
            }
            for item in question["brokers"]
        ]
        self.register(reader, copies={"results": copies})
        verdict = ask().judge_round(self.given("kafka_confirm_data_loss"))
        self.register(reader, starts=verdict)
        return verdict

    def release(self):
        for _round in range(ROUNDS):
            verdict = self.judge(self.reader, RELEASE)
            if not verdict["starting"] and not verdict.get("notes"):
                return verdict
            if verdict.get("leaders"):
                self.elect_leaders(verdict["leaders"], verdict["without"])
            if verdict["fencing"].get("partitions"):
                self.elect_stopped(verdict["fencing"])
            for host in map(self.named.get, self.shuffle(verdict["starting"])):
                self.world.stop(host.id)
                self.prepare(host, host.name in verdict["unclean"])
                self.hold(host, "")
                self.start(host)
                self.forget(host)
        raise AssertionError("the rounds do not end")

    def elect_leaders(self, leaders, without):
        """As kafka_unclean_election. A run that is killed before the election leaves the replicas in another order."""
        assert not judge_action(ElectUnclean(leaders, frozenset(without)), readers.read_known(self.world))
        for name, leader in leaders.items():
            topic = name.removesuffix("-0")
            if self.lasts == 1 and self.chance.random() < 0.5:
                self.world.partitions[topic].replicas.sort(key=leader.__ne__)
                break
            self.world.elect(topic, leader)
        self.changed()

    def elect_stopped(self, question):
        """As kafka_fencing with partitions."""
        (node,), topics = question["brokers"], [name.removesuffix("-0") for name in question["partitions"]]
        assert self.world.hosts[node].hold
        online = self.world.send_heartbeat(node)
        self.changed()
        leads = any(item.leader == node for item in self.world.partitions.values())
        if not question["bootstrap"]:
            for topic in topics:
                self.world.partitions[topic].elect(unclean=True)
        elif leads and set(topics) <= set(online):
            for topic in topics:
                self.world.elect(topic, node)
        self.changed()
        self.world.notice([node])

    def start_held(self):
        verdict = self.release()
        if verdict["refusals"]:
            refuse(verdict["lines"], verdict["next_steps"])

    def hold(self, host, state):
        host.hold, host.is_hurt = state, False
        self.register(host, hold={"held": bool(state)})

    def prepare(self, host, is_unclean):
        for path in host.configured if is_unclean else ():
            host.look(path).is_clean = False

    def set_aside(self, host):
        """As kafka_cut_copies."""
        for topic, item in (
            self.world.partitions.items() if host.is_broker and not host.hold and not host.process else ()
        ):
            own, leader = host.find_log(topic), self.world.hosts.get(item.leader)
            led = leader.find_log(topic) if leader and leader.serves(topic) and self.world.has_quorum else None
            if own and led and must_fetch_again(item, host.id, own.start, led.start):
                for directory in map(host.look, host.usable):
                    directory.is_clean = False
                    directory.logs.pop(topic, None)

    def start(self, host):
        self.set_aside(host)
        self.world.start(host.id)
        self.changed()
        if not host.process:
            refuse([f"Kafka does not start on {host.name}"])

    def forget(self, host):
        """No run looks into a directory again that the manifest has forgotten."""
        for path in set(host.manifest) - {META, *host.configured}:
            del host.manifest[path]
            host.directories.pop(path, None)
        self.changed()

    # --- stages/set_up_cluster.yml. ---
    def set_up(self, held):
        stopped = [host for host in self.hosts if host.process != NODE]
        for host in self.hosts:
            host.is_unseen &= host.is_registered or self.world.has_quorum
            if host in held:
                self.hold(host, host.hold or STOPPED)
                if host.process == NODE:
                    self.world.stop(host.id)
                    stopped.append(host)
            records = self.decisions[host.name]["manifest"]["directories"]
            host.manifest = {path: record["directory_id"] for path, record in records.items()}
            host.configured = list(host.listed) if host in stopped else host.configured
        self.changed()
        for host in stopped:
            self.format(host, self.decisions[host.name]["directories"])
        self.changed()
        for host in self.shuffle(host for host in stopped if host.is_controller):
            if host in held:
                self.hold(host, CONTROLLER)
            self.start(host)
        if stopped and not self.world.has_quorum:
            refuse(["the quorum gets no leader"])
        for host in self.shuffle(host for host in stopped if host not in held):
            self.start(host)
            self.forget(host)
        if held:
            self.start_held()

    def format(self, host, paths):
        for path in paths:
            host.directories[path] = Directory(self.world.draw_id())
            host.manifest[path] = host.look(path).id
        host.is_hurt = False

    def join_quorum(self):
        for host in self.hosts:
            if host.is_controller and self.world.has_quorum:
                self.world.state.voters[host.id] = host.look(META).id

    # --- stages/tasks/take_turn.yml. ---
    def roll(self, hosts):
        if hosts:
            self.wait()
        for host in sorted(hosts, key=self.is_in_sync):
            disks = self.disks[host.id]
            if disks.kept_meanwhile:
                self.take_turn(host, [*host.listed, *disks.kept_meanwhile])
            self.take_turn(host, list(host.listed))

    def take_turn(self, host, paths):
        leaving = [path for path in host.configured if path not in paths]
        emptied = self.drain(host, leaving) if leaving and host.serves("") else []
        self.wait()
        self.pass_gate(host)
        is_short = False
        is_offline = any(item.leader < 0 for item in self.world.partitions.values())
        if host.is_broker and (self.disks[host.id] != DiskChange() or is_offline):
            self.model.nodes[host.name] = replace(self.model.nodes[host.name], log_dirs=paths)
            verdict = self.judge(host, TURN)
            if verdict["refusals"]:
                refuse(verdict["lines"], verdict["next_steps"])
            is_short = host.name in verdict["unclean"]
        previous = host.configured
        self.world.stop(host.id)
        host.configured = paths
        self.prepare(host, is_short or leaving != emptied)
        self.format(
            host, [path for path in self.decisions[host.name]["added"]["directories"] if not host.look(path).id]
        )
        self.start(host)
        if not self.is_back(host):
            if previous != paths:
                self.world.stop(host.id)
                host.configured = previous
                self.start(host)
            refuse([f"{host.name} does not get in sync after its restart"])
        self.forget(host)

    def pass_gate(self, host):
        if self.world.has_quorum:
            snapshot = readers.take_snapshot(self.world)
            verdict = judge_before(snapshot, Question((Target(host.id, host.is_broker, host.is_controller),)))
            if verdict.allowed:
                return
            self.register(host, gate_before={"deadlocked": is_deadlocked(snapshot, [host.id], verdict)})
        # The doctor's part is that of the operator.
        steps = advise_turn(self.results, self.named) if self.results[host.name].gate_before.get("deadlocked") else ()
        refuse([f"the gate of {host.name} stays closed"], steps)

    def drain(self, host, leaving):
        healthy, staying = ([path for path in host.usable if (path in leaving) is leaves] for leaves in (True, False))
        stored = [Stored(path, 100, 99, {(topic, 0): 1 for topic in host.look(path).logs}, {}) for path in host.usable]
        if refusal := plan_drain(stored, leaving, (), {}).refusal:
            refuse([f"{host.name}: {refusal.reason}"], [refusal.step])
        for directory in map(host.look, healthy):
            for topic in list(directory.logs):
                host.look(staying[0]).logs[topic] = directory.logs.pop(topic)
        return healthy

    def is_in_sync(self, host):
        return self.world.has_quorum and not (
            host.is_broker and any(broker_back(readers.take_snapshot(self.world), host.id))
        )

    def is_back(self, host):
        self.wait()
        return self.is_in_sync(host)

    # --- roles/kafka_recovery. ---
    def hold_elections(self):
        for _round in range(ROUNDS):
            election = self.elect()
            if election["held"]:
                self.release()
            if not election["leaders"] and election["held"] == self.plan_election()["held"]:
                return election
        raise AssertionError("the elections do not end")

    def plan_election(self):
        return election_plan(
            readers.build_plain_model(self.world.layout),
            self.hostvars,
            [host.name for host in self.hosts],
            [*self.given("kafka_recover_without"), *self.also_without],
            self.given("kafka_confirm_data_loss"),
        )

    def elect(self):
        offline = readers.select_partitions(readers.read_known(self.world))
        self.register(self.reader, offline=offline)
        for host in self.hosts:
            self.register(host, replicas=readers.read_replicas(host, host.listed, offline["names"]))
        election = self.plan_election()
        if election["problems"]:
            refuse([*election["lines"], *election["problems"]], election["next_steps"])
        if election["leaders"]:
            self.elect_leaders(election["leaders"], election["without"])
        return election

    def judge_quorum(self):
        for host in self.hosts:
            report = readers.report_host(self.world, host)
            self.register(host, report={"report": report}, metadata=readers.read_metadata(self.world, host))
        recovery = plan_recovery(self.model, self.results, self.command.variables.get("kafka_recover_from", ""))
        if recovery.problems:
            refuse(recovery.problems, recovery.next_steps)
        return recovery

    def start_quorum(self, recovery):
        starting = [self.named[name] for name in recovery.starting]
        for host in (host for host in starting if host.is_broker):
            self.hold(host, CONTROLLER)
        for host in self.shuffle(starting):
            self.start(host)
        if not recovery.bare and not self.world.has_quorum:
            refuse(["the quorum gets no leader"])
        self.also_without = [host.name for host in starting if host.is_broker]
        if self.also_without and not recovery.bare:
            if self.release()["refusals"] and not recovery.blank:
                self.hold_elections()
            self.start_held()
