"""Accidents, and an operator who follows the printed advice.

No run loses an acknowledged message that an intact disk had. The advice leads to a healthy cluster, and asks for a confirmation only
where no intact disk has the messages. To search longer, set KRAFTOPS_MODEL_STORIES to a number of seeds.
"""

from __future__ import annotations

import os
import re
from functools import cached_property

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.next_step import AGAIN, NextStep
from ansible_collections.kraftops.kafka.plugins.module_utils._guard import starts
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.starts import Starts
from ansible_collections.kraftops.kafka.plugins.module_utils._recovery import partitions, quorum
from tests.unit.plugins.module_utils._guard.on_call import CONFIRM, PATIENCE
from tests.unit.plugins.module_utils._guard.runs import Command, Run, refuse
from tests.unit.plugins.module_utils._guard.stories import Story
from tests.unit.plugins.module_utils._guard.world import DEAD, GOOD, LAYOUTS, READ_ONLY

SEEDS = int(os.environ.get("KRAFTOPS_MODEL_STORIES", "350"))
MOST_RUNS = 5
CLUSTERS = pytest.mark.parametrize(
    ("layout", "has_elr"), [(layout, elr) for layout in LAYOUTS for elr in (True, False)]
)
BOTH = pytest.mark.parametrize("has_elr", [True, False])
SITE = Command("site")


@CLUSTERS
def test_the_advice_leads_out_of_any_story(layout, has_elr):
    """Each further accident may take further runs."""
    counts = [Story(layout, has_elr, seed).tell() for seed in range(SEEDS)]
    assert 1 < max(counts) < PATIENCE
    assert sum(count > MOST_RUNS for count in counts) < len(counts) / 8


@CLUSTERS
def test_the_way_out_of_one_accident_is_short(layout, has_elr):
    """It takes one run more if a quorum has to be looked at before it starts, or a read-only disk is swapped first."""
    for seed in range(SEEDS // 2):
        story = Story(layout, has_elr, seed)
        count, told = story.tell_one(), "\n".join([story.title, *story.operator.story])
        assert count <= MOST_RUNS + ("a majority can still come back" in told) + ("mounted read-only" in told), told


# --- The model finds what release 7d460eab did wrong. ---
class BlankStarts(Starts):
    @cached_property
    def candidates(self):
        return {host: runs for host, runs in Starts.candidates.func(self).items() if host in self.blank}


class JudgesOnlyBlank(Run):
    starts = BlankStarts


class KeepsDeadDirectories(Run):
    def plan(self):
        for host in self.hosts:
            for path in set(host.configured or ()) - set(host.listed):
                if host.look(path).state == DEAD:
                    step = NextStep("Start Kafka with it once more", AGAIN)
                    refuse([f"cannot tell whether {path} still holds replicas"], [step])
        return super().plan()


def refuse_empty_combined(found):
    for item in (item for item in found.lost if item.empty_data):
        yield quorum.by_hand(f"{item.name} has lost messages too", "Mount the disk of any such node")


def wait_for_readable(partition, known, disks, _given_up, _lost, choose=partitions.choose_leader):
    choice = choose(partition, known, disks, (), ())
    return choice._replace(needed=None)


def finds(layout, pattern, run=Run):
    """Return whether a story fails with this message."""
    for seed in range(SEEDS):
        try:
            Story(layout, True, seed, run).tell()
        except AssertionError as problem:
            if re.match(pattern, str(problem), re.DOTALL):
                return True
    return False


def test_it_finds_the_loss_if_only_blank_directories_are_judged():
    assert finds("dedicated", "messages are lost", JudgesOnlyBlank)


def test_it_finds_the_circle_if_a_dead_directory_cannot_leave():
    assert finds("dedicated", "a circle.*cannot tell whether", KeepsDeadDirectories)


def test_it_finds_the_circle_if_empty_combined_nodes_are_not_recovered(monkeypatch):
    monkeypatch.setattr(quorum, "check_disks", refuse_empty_combined)
    assert finds("combined", "a circle.*has lost messages too")


def test_it_finds_the_dead_end_if_a_readable_disk_cannot_be_given_up(monkeypatch):
    monkeypatch.setattr(partitions, "choose_leader", wait_for_readable)
    assert finds("dedicated", "green, but nothing was recovered")


def test_it_finds_the_loss_if_the_last_known_leader_is_ignored(monkeypatch):
    monkeypatch.setattr(starts, "_may_lead", lambda partition, broker: broker in partition.isr)
    assert finds("dedicated", "messages are lost")


# --- Single ways out. ---
def begin(layout="dedicated", has_elr=True, has_spares=True):
    story = Story(layout, has_elr, 0)
    story.operator.has_spares = has_spares
    return story, story.world


def switch_off(world, *nodes):
    """One after the other, and clients write meanwhile."""
    for node in nodes:
        world.stop(node, is_clean=False)
        world.notice()
        world.work()


def follow(story, command=SITE, most=MOST_RUNS):
    """Return the playbooks of the way out, with a mark on those that give up messages."""
    story.world.write_off()
    assert story.play([], lambda: command) <= most, "\n".join(story.operator.story)
    return [item.playbook + "!" * (CONFIRM in item.variables) for item in story.operator.commands]


@BOTH
@pytest.mark.parametrize("part", ["folder", "oldest", "newest"])
def test_the_last_leader_has_lost_files(has_elr, part):
    story, world = begin(has_elr=has_elr)
    switch_off(world, 12, 13, 14)
    world.delete(14, "default", part)
    # Nothing tells a deleted newest segment from writes that never reached the disk.
    assert follow(story) == (["site"] if part == "newest" else ["site", "recover_partitions"])
    assert world.owed["default"] == world.acknowledged["default"]


@BOTH
@pytest.mark.parametrize("down", [(13,), (13, 12, 14)], ids=["alone", "with all others"])
def test_a_follower_has_lost_its_oldest_segments(has_elr, down):
    story, world = begin(has_elr=has_elr)
    switch_off(world, *down)
    world.delete(13, "default", "oldest")
    assert follow(story) == ["site"]
    assert world.hosts[13].find_log("default").messages == world.acknowledged["default"]


@BOTH
@pytest.mark.parametrize("has_spares", [True, False])
def test_a_disk_dies_under_a_running_broker(has_elr, has_spares):
    story, world = begin(has_elr=has_elr, has_spares=has_spares)
    world.break_disk(13, "/d1", DEAD)
    assert follow(story) == ["site", "replace"]
    assert ("/d1" in world.hosts[13].configured) is has_spares


@BOTH
def test_a_healthy_directory_leaves_with_an_only_copy(has_elr):
    story, world = begin(has_elr=has_elr)
    world.hosts[11].listed = ["/d3"]
    assert follow(story) == ["site"]
    assert world.owed == world.acknowledged


@BOTH
@pytest.mark.parametrize("is_reinstalled", [True, False])
def test_a_majority_of_combined_nodes_loses_everything(has_elr, is_reinstalled):
    story, world = begin("combined", has_elr)
    for node in (2, 3):
        world.lose_host(node, is_reinstalled)
    way = follow(story)
    assert (way[:3], [name for name in way if "!" in name]) == (["site", "recover_quorum", "recover_quorum"], [])
    assert world.owed == world.acknowledged


@BOTH
def test_an_only_copy_is_given_up_in_the_last_run(has_elr):
    story, world = begin(has_elr=has_elr)
    switch_off(world, 12, 13, 14, 11)
    world.lose_host(11, is_reinstalled=False)
    assert follow(story) == ["site", "replace", "recover_partitions", "site!"]


def test_two_hosts_with_new_disks_do_not_take_turns_in_being_refused():
    story, world = begin()
    for node in (12, 13):
        world.lose_host(node, is_reinstalled=False)
    follow(story, Command("replace", {"kafka_replace": "node-12"}))
    assert story.operator.commands[1] == Command("replace", {"kafka_replace": "node-12,node-13"})


@BOTH
def test_the_best_copy_is_in_a_failed_directory_while_another_broker_is_blank(has_elr):
    """A rolling restart would be refused for the blank one."""
    story, world = begin(has_elr=has_elr)
    world.fail_directory(14, "/d1")
    switch_off(world, 11)
    world.break_disk(11, "/d1", GOOD)
    assert follow(story) == ["site", "replace", "replace", "recover_partitions"]


def test_a_stale_metadata_log_does_not_let_the_best_copy_leave_the_list():
    """Without a quorum, the log still names a leader, whose disk has died since."""
    story, world = begin("combined", has_elr=False)
    world.stop(2)
    world.work()
    world.stop(1)
    world.stop(3)
    world.hosts[1].listed = ["/d2"]
    world.break_disk(3, "/d1", GOOD)
    follow(story)
    assert world.owed["default"] == world.acknowledged["default"]


def test_a_directory_comes_back_after_its_broker_has_begun_another_copy():
    """The run was killed before it forgot the directory, and Kafka does not start with a partition in two."""
    story, world = begin()
    world.stop(13)
    world.hosts[13].listed, world.hosts[13].configured = ["/d2"], ["/d2"]
    world.start(13)
    for node in (13, 12, 14):
        world.stop(node)
    for node in (12, 14):
        world.delete(node, "default", "folder")
    follow(story)
    assert world.owed["default"] == world.acknowledged["default"]


@BOTH
def test_two_failed_directories_do_not_keep_both_gates_closed(has_elr):
    story, world = begin("combined", has_elr)
    for node, path in ((1, "/d1"), (2, "/d2")):
        host = world.hosts[node]
        host.look("/d2").logs["other"] = host.look("/d1").logs.pop("other")
        world.break_disk(node, path, GOOD)
    assert follow(story) == ["site", "replace", "site"]
    assert world.owed == world.acknowledged


def test_old_segments_come_back_before_their_broker_is_elected():
    story, world = begin()
    switch_off(world, 11, 13, 12)
    world.delete(13, "loose", "oldest")
    world.lose_host(12, is_reinstalled=False)
    world.start(11)
    world.start(13)
    follow(story, Command("recover_partitions", {"kafka_recover_without": "node-12"}))
    assert world.hosts[13].find_log("loose").start == 0


@BOTH
def test_a_broker_on_a_read_only_disk_can_be_given_up(has_elr):
    story, world = begin(has_elr=has_elr)
    switch_off(world, 12, 13, 14)
    world.break_disk(14, "/d1", READ_ONLY)
    world.start(12)
    world.start(13)
    assert story.operator.play(Command("recover_partitions", {"kafka_recover_without": "node-14"})).is_green
    assert world.partitions["default"].leader == 13


def test_the_run_is_resumed_after_the_work_by_hand():
    story = Story("dedicated", True, 2362)
    assert story.tell() <= MOST_RUNS
    assert "  Next: When the cause is gone, resume:" in story.operator.story


@BOTH
def test_a_move_in_progress_costs_no_combined_node_its_vote(has_elr):
    """The new, empty replica comes first. Stopping it to elect the best copy would end the quorum."""
    story = Story("combined", has_elr, 1328)
    assert story.tell() <= MOST_RUNS
    assert not [line for line in story.operator.story if "Stop Kafka" in line]


@pytest.mark.parametrize("playbook", ["site", "recover_partitions"])
def test_a_stop_by_hand_that_ends_the_quorum_is_announced_and_leads_out(playbook):
    story, world = begin("combined")
    world.move("single", (3, 1, 2))
    world.delete(1, "loose", "folder")
    world.lose_host(2, is_reinstalled=False)
    assert "recover_quorum" in follow(story, Command(playbook))
    assert "the quorum is lost" in "".join(story.operator.story)
