"""Power cuts and full disks, which take only the last writes of copies. One run of site.yml leads out, and loses nothing."""

from __future__ import annotations

import random

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._planning.starts import Starts
from tests.unit.plugins.module_utils._guard.runs import Command, Run
from tests.unit.plugins.module_utils._guard.stories import Story
from tests.unit.plugins.module_utils._guard.test_model import BOTH, CLUSTERS, SEEDS, SITE, follow, switch_off
from tests.unit.plugins.module_utils._guard.world import DATA, GOOD, LAYOUTS

PARTITIONS = 12


class Blackout(Story):
    """A cluster with many partitions, in which every disk stays whole."""

    def __init__(self, layout, has_elr, seed, run=Run):
        """Spread the replicas at random."""
        chance, brokers = random.Random(seed), LAYOUTS[layout][1]  # noqa: S311 - must be repeatable
        topics = {
            f"t{number}": (tuple(chance.sample(brokers, chance.choice((2, 3, 3, 3)))), chance.choice((1, 2, 2)))
            for number in range(PARTITIONS)
        }
        super().__init__(layout, has_elr, seed, run, topics)

    def black_out(self):
        """Some followers lag. Then the nodes die, at once or one by one, and each log loses another number of messages."""
        for _event in range(self.chance.randint(1, 4)):
            self.work()
        nodes = [node for node, host in self.world.hosts.items() if host.is_broker or self.chance.random() < 0.5]
        pause = self.chance.choice((0, 0.5, 1))
        for node in self.chance.sample(nodes, len(nodes)):
            self.happen(self.world.cut_power, node, *self.chance.choices((0, 0, 1, 2, 3), k=5))
            if self.chance.random() < 0.3:
                self.happen(self.world.empty_checkpoints, node)
            if self.chance.random() < pause:
                self.happen(self.world.notice, [node])
                self.work()

    def come_back(self):
        """Some nodes boot. Without a quorum, their brokers wait."""
        self.happen(self.world.notice, self.chance.sample(list(self.world.hosts), len(self.world.hosts)))
        for host in self.chance.sample(list(self.world.hosts.values()), self.chance.choice((0, 0, 1, 2, 3))):
            self.boot(host)

    def strike(self):
        """Every third time, the power fails twice."""
        for _time in range(self.chance.choice((1, 1, 2))):
            self.black_out()
            self.come_back()

    def kill_run(self):
        self.operator.play(SITE, lasts=self.chance.randint(1, 12))
        self.happen(self.world.notice)

    def run_limited(self):
        hosts = [host.name for host in self.world.hosts.values() if host.is_controller or self.chance.random() < 0.6]
        self.operator.play(Command("site", limit=",".join(self.chance.sample(hosts, max(len(hosts) - 1, 1)))))

    def require_one_run(self, *events):
        self.play([self.strike, *events, self.operator.commands.clear], lambda: SITE)
        assert self.operator.commands == [SITE], "\n".join([self.title, *self.operator.story])


@CLUSTERS
def test_one_run_leads_out(layout, has_elr):
    for seed in range(SEEDS // 2):
        Blackout(layout, has_elr, seed).require_one_run()


@CLUSTERS
@pytest.mark.parametrize("before", ["kill_run", "run_limited"])
def test_also_after_an_unfinished_one(layout, has_elr, before):
    for seed in range(SEEDS // 7):
        story = Blackout(layout, has_elr, seed)
        story.require_one_run(getattr(story, before))


# --- Lost disks are refused as if the run could not elect. ---
class NoElections(Starts):
    def _plan_elections(self, *_question):
        return {}


class NeverElects(Run):
    starts = NoElections


def replace_disk(story):
    host = story.chance.choice([host for host in story.world.brokers if host.look(DATA[0]).logs])
    story.happen(story.world.break_disk, host.id, DATA[0], GOOD)
    return [SITE, Command("replace", {"kafka_replace": host.name})]


def delete_folder(story):
    """That of a broker which a partition waits for."""
    for topic, item in story.world.partitions.items():
        if item.leader < 0 and not story.world.hosts[(node := (item.isr or item.last_known)[0])].process:
            story.happen(story.world.delete, node, topic, "folder")
            return [SITE]
    return []


@CLUSTERS
@pytest.mark.parametrize("damage", [replace_disk, delete_folder])
def test_a_real_loss_changes_no_answer(layout, has_elr, damage):
    refused = 0
    for seed in range(SEEDS // 7):
        told = []
        for run in (Run, NeverElects):
            story = Blackout(layout, has_elr, seed, run)
            story.strike()
            told.append([story.operator.play(command) for command in damage(story)])
        assert told[0] == told[1], story.title
        refused += any("must not start" in line for outcome in told[0] for line in outcome.lines)
    assert refused


# --- Circles. ---
def make_circle(has_elr, third=()):
    """Each of two brokers is the last one in sync for a partition, and then loses a message that the other one has."""
    story = Story("dedicated", has_elr, 0, topics={"a": ((11, 12, *third), 1), "b": ((12, 11, *third), 1)})
    world = story.world
    switch_off(world, *third)
    for topic, node in (("a", 11), ("b", 12)):
        world.partitions[topic].change_isr([node])
        world.hosts[node].find_log(topic).entries.pop()
    for node in (11, 12, 13, 14):
        world.stop(node, is_clean=False)
    for node in third:
        for topic in "ab":
            world.hosts[node].find_log(topic).entries.pop()
    world.notice()
    return story, world


@BOTH
@pytest.mark.parametrize("others", ["are down", "have shorter copies"])
def test_brokers_that_wait_for_each_other_start(has_elr, others):
    story, world = make_circle(has_elr, () if others == "are down" else (13,))
    if others == "are down":
        assert story.operator.play(Command("site", limit="node-11,node-12")).is_green
    assert follow(story) == ["site"] * (1 + (others == "are down"))
    assert world.owed == world.acknowledged


@BOTH
def test_a_circle_stays_refused_if_kafka_accepts_neither_broker(has_elr):
    """Both were killed during a controlled shutdown. An election would fall to the third, shorter copy."""
    story, world = make_circle(has_elr, (13,))
    world.hosts[11].has_signed_off = world.hosts[12].has_signed_off = True
    assert follow(story) == ["site", "site"]
    assert "Copy these folders" in "".join(story.operator.story)
    assert world.owed == world.acknowledged


@BOTH
def test_a_broker_that_waits_for_the_quorum_is_judged_before_the_controllers_start(has_elr):
    story = Story("dedicated", has_elr, 0)
    world = story.world
    world.stop(1)
    for node, count in ((12, 1), (13, 0), (14, 0), (11, 0)):
        world.cut_power(node, count)
    for node in (11, 12, 13, 14):
        world.start(node)
    assert follow(story) == ["site"]
    assert world.owed["default"] == world.acknowledged["default"]
