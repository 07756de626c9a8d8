"""Random stories: accidents, changes of the inventory and unfinished work, and in the end an operator who follows the advice."""

from __future__ import annotations

import random

from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Reassign, Stop
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.verdict import judge_action
from tests.unit.plugins.module_utils._guard import readers
from tests.unit.plugins.module_utils._guard.on_call import Operator
from tests.unit.plugins.module_utils._guard.runs import Command, Run
from tests.unit.plugins.module_utils._guard.world import DEAD, GOOD, META, READ_ONLY, World

PATHS = ("/d1", "/d2", "/d3")


class Story:
    """The same seed tells the same story."""

    def __init__(self, layout, has_elr, seed, run=Run, topics=None):
        """Begin with a healthy cluster."""
        self.world, self.chance = World(layout, has_elr, topics), random.Random(seed)  # noqa: S311 - must be repeatable
        self.operator = Operator(self.world, self.chance, self.chance.random() < 0.5, run)
        self.title = f"{type(self).__name__}({layout!r}, {has_elr}, {seed}), {'with' if self.operator.has_spares else 'no'} spare disks"

    def tell(self, events=6):
        """Let up to that many events happen. Return how many runs the way out took after the first refusal."""
        kinds = [
            self.work,
            self.stop,
            self.hurt,
            self.hurt,
            self.fail_power,
            self.boot,
            self.edit,
            self.move,
            self.begin,
        ]
        return self.play(
            [self.chance.choice(kinds) for _event in range(self.chance.randint(1, events))], self.choose_command
        )

    def tell_one(self):
        """The same for one accident, after which the operator runs site.yml."""
        return self.play(
            [self.work, self.chance.choice([self.hurt, self.fail_power, self.fail_power, self.lose_two])],
            lambda: Command("site"),
        )

    def play(self, events, choose_command):
        try:
            for event in events:
                event()
            self.operator.story.append("--- the way out ---")
            return self.operator.follow(choose_command())
        except AssertionError as problem:
            raise AssertionError("\n".join([str(problem).splitlines()[0], self.title, *self.operator.story])) from None

    def happen(self, event, *arguments):
        self.operator.story.append(f"{event.__name__}{arguments}")
        event(*arguments)
        self.world.write_off()

    def choose_broker(self):
        return self.chance.choice(self.world.brokers)

    def work(self):
        self.happen(self.world.work, self.chance.choice([(), (self.choose_broker().id,)]), self.chance.random() < 0.3)

    def stop(self):
        node = self.chance.choice(list(self.world.hosts))
        self.happen(self.world.stop, node, self.chance.random() < 0.5)
        if self.chance.random() < 0.7:
            self.happen(self.world.notice, [node])
            self.happen(self.world.work)

    def hurt(self, host=None):
        host, choose = host or self.choose_broker(), self.chance.choice
        topics = [topic for topic, item in self.world.partitions.items() if host.id in item.replicas] or ["default"]
        has_last_log = not any(other.look(META).metadata for other in self.world.hosts.values() if other is not host)
        accidents = [
            (self.world.fail_directory, choose(host.listed)),
            *[(self.world.break_disk, choose(host.listed), choose((GOOD, DEAD, DEAD, READ_ONLY)))] * 3,
            *[(self.world.delete, choose(topics), choose(("folder", "folder", "oldest", "newest")))] * 3,
            *[(self.world.lose_host, self.chance.random() < 0.5)] * (0 if has_last_log else 2),
        ]
        event, *arguments = choose(accidents)
        self.happen(event, host.id, *arguments)

    def fail_power(self):
        """The brokers go down one after the other, the last ones are hurt, and the first ones may come back."""
        order = self.chance.sample(self.world.brokers, len(self.world.brokers))
        is_clean = self.chance.random() < 0.3
        for host in order:
            self.happen(
                *(
                    (self.world.stop, host.id)
                    if is_clean
                    else (self.world.cut_power, host.id, self.chance.choice((0, 0, 1, 2)))
                )
            )
            if self.chance.random() < 0.8:
                self.happen(self.world.notice, [host.id])
                self.happen(self.world.work)
        for host in order[-self.chance.choice((1, 1, 2)) :]:
            self.hurt(host)
        for host in order[: self.chance.randrange(len(order))]:
            self.boot(host)

    def lose_two(self):
        """Of combined nodes, that is a majority."""
        for host in self.chance.sample(self.world.brokers, 2):
            self.happen(self.world.lose_host, host.id, self.chance.random() < 0.5)

    def boot(self, host=None):
        """Systemd starts a node. No guard can prevent what that loses, unless a run has prepared it and nothing has happened since."""
        self.happen(self.world.start, (host or self.chance.choice(list(self.world.hosts.values()))).id)

    def edit(self):
        """A directory leaves kafka_log_dirs, comes into it, or takes the place of another."""
        host = self.choose_broker()
        listed = sorted(self.chance.sample(PATHS, self.chance.randint(1, 2)))
        self.operator.story.append(f"kafka_log_dirs of {host.name}: {listed}")
        host.listed = listed

    def move(self):
        """As balance.yml, and remove.yml for a broker that is left without replicas."""
        topic, known = self.chance.choice(list(self.world.partitions)), readers.read_known(self.world)
        target = tuple(host.id for host in self.chance.sample(self.world.brokers, self.chance.randint(1, 3)))
        if topic not in self.world.state.moves and not judge_action(Reassign({f"{topic}-0": target}), known):
            self.operator.story.append(f"move {topic} to {target}")
            self.world.move(topic, target)
        host = self.choose_broker()
        if not host.is_controller and not judge_action(Stop(frozenset({host.id})), readers.read_known(self.world)):
            self.operator.story.append(f"hand {host.name} back")
            self.world.lose_host(host.id, is_reinstalled=True)
        assert not self.world.find_lost(), "messages are lost"

    def choose_command(self):
        """People begin with any playbook, and name the hosts that had an accident."""
        hurt = ",".join(host.name for host in self.world.brokers if host.is_hurt) or self.choose_broker().name
        return self.chance.choice(
            [
                *[Command("site"), Command("replace", {"kafka_replace": hurt})] * 2,
                Command("rolling_restart"),
                Command("recover_partitions"),
                Command("recover_partitions", {"kafka_recover_without": hurt}),
                Command("recover_quorum"),
            ]
        )

    def begin(self):
        """The operator takes the first steps, and the last run is killed. Then a host may reboot, which must lose nothing either."""
        command = self.choose_command()
        for _run in range(self.chance.randint(0, 2)):
            command = self.operator.prepare_next(command, self.operator.play(command))
        self.operator.play(command, lasts=self.chance.randint(1, 6))
        host = self.choose_broker()
        if not any(other.is_hurt for other in self.world.brokers):
            self.operator.story.append(f"{host.name} boots")
            self.world.start(host.id)
            assert not self.world.find_lost(), "messages are lost"
