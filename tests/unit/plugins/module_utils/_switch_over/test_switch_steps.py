"""The steps of a switch-over between two simulated clusters."""

from __future__ import annotations

from contextlib import nullcontext
from types import SimpleNamespace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.access import AclEntry
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.mirror_node import Group
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.module_utils._connect import layout
from ansible_collections.kraftops.kafka.plugins.module_utils._switch_over.acls import plan_denial, plan_lifting
from ansible_collections.kraftops.kafka.plugins.module_utils._switch_over.steps import Request, SwitchOver
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_switch_over, kafka_write_denial
from tests.unit.plugins.module_utils._switch_over.clusters import Log
from tests.unit.plugins.module_utils._switch_over.sites import ORDERS, KilledError
from tests.unit.plugins.module_utils._switch_over.worker import SOURCE

CANCEL = {"kafka_switch_over_cancel": "west"}


def halt(sites):
    """Run the steps before the commit, and return the result of the first."""
    inspected = SwitchOver(sites.worker, Request("old", {}, source={"acls": []})).run("inspect")
    assert SwitchOver(sites.worker, Request("old", {}, source={"acls": []}, inspected=inspected)).run("stop")["passed"]
    return inspected


def test_groups_continue_where_they_were_and_a_second_run_changes_nothing(sites):
    sites.source.move("done", {ORDERS: 100}, {ORDERS: "stream time"})
    sites.source.move("slow: a,b", {ORDERS: 90})
    sites.worker.work()
    sites.source.move("slow: a,b", {ORDERS: 3})
    assert "west-1:9092" in sites.switch_over().said
    offsets = {name: group.offsets[ORDERS] for name, group in sites.target.groups.items()}
    assert (offsets, sites.now, sites.fence) == ({"billing": 30, "done": 100, "slow: a,b": 3}, 3, ["orders*"])
    assert (sites.target.groups["done"].metadata, {*sites.worker.states.values()}) == (
        {ORDERS: "stream time"},
        {"STOPPED"},
    )
    sites.write_target(1)
    sites.target.move("billing", {ORDERS: 101})
    assert (sites.switch_over().is_green, sites.switch_over(CANCEL).is_green) == (True, False)
    assert sites.target.groups["billing"].offsets == {ORDERS: 101}


def test_repeats_need_a_confirmation_by_group(sites):
    sites.produce(10)
    sites.worker.copy()
    sites.worker.crash()
    sites.source.move("slow: a,b", {ORDERS: 3})
    assert sites.switch_over().commands[0]["variables"] == {
        "kafka_confirm_repeats": "west:billing,west:slow%3A%20a%2Cb"
    }
    assert (sites.follow("switch_over"), len(sites.read_target("billing"))) == (["switch_over"] * 2, 90)


def test_a_group_that_the_source_has_overtaken_gets_what_the_target_still_has(sites):
    sites.expire(60)
    assert (sites.follow("switch_over"), len(sites.read_target("billing"))) == (["switch_over"] * 2, 100)


def test_all_obstacles_are_found_before_the_denial(sites):
    sites.produce(2, kind="open")
    sites.target.topics["orders"].configs["retention.ms"] = "86400000"
    sites.source.share_groups = ["queue"]
    for cluster in (sites.source, sites.target):
        cluster.groups["billing"] = cluster.groups["billing"]._replace(state="Stable")
    allowed = {"acls": [["User:shop", "topic", "prefixed", "ord", "all", "allow", "*"]]}
    said = sites.switch_over(source=allowed).said
    expected = [
        "an open transaction",
        "retention.ms",
        "source: billing",
        "target: billing",
        "shop may not write",
        "share group",
    ]
    assert ([text for text in expected if text not in said], sites.fence, sites.now) == ([], [], 30)


def test_what_does_not_move_is_named(sites):
    sites.groups = ["billing", "gone-*"]
    sites.source.move("stranger", {ORDERS: 5})
    sites.play("connect")
    said = sites.switch_over().said
    assert ("no groups for gone-*" in said, "do not move: stranger" in said) == (True, True)


def test_a_source_without_any_of_the_topics_needs_a_confirmation(sites):
    sites.source.delete("orders")
    assert sites.switch_over().commands[0]["variables"] == {"kafka_confirm_source_lost": "west:old"}


def test_a_group_whose_coordinator_is_down_is_named(sites):
    def fail(group):
        raise AdminError(f"no coordinator for {group}")

    sites.source.groups, sites.source.find_coordinator = {}, fail
    assert sites.switch_over().commands[0]["variables"]["kafka_confirm_gaps"] == "west:group/billing"


def test_the_drill_passes_while_applications_run(sites):
    sites.traffic, sites.source.groups["web"] = lambda: sites.produce(3), Group("Stable", {ORDERS: 2})
    sites.produce(1)
    assert (sites.switch_over(is_check=True).is_green, sites.writes) == (True, 0)


@pytest.mark.parametrize(("is_secured", "quiet"), [(False, 30), (True, 3)])
def test_the_mirror_stops_only_when_the_source_stands_still(sites, is_secured, quiet):
    sites.traffic, sites.is_secured = lambda: sites.produce(1), is_secured
    assert ("still takes writes" in sites.switch_over().said, sites.worker.states[SOURCE], sites.now <= 30) == (
        True,
        "RUNNING",
        True,
    )
    sites.traffic, sites.now = lambda: None, 0
    assert (sites.switch_over().is_green, sites.now) == (True, quiet)


def test_a_partition_that_appears_during_the_run_must_reach_the_target(sites, monkeypatch):
    monkeypatch.setattr(sites.worker, "work", lambda: None)
    sites.traffic = lambda: (
        len(sites.source.topics["orders"].logs) > 1 or sites.source.topics["orders"].logs.append(Log())
    )
    assert "lacks partitions of orders" in sites.switch_over().said


def test_searches_are_not_repeated_while_writes_pause(sites):
    inspected = halt(sites)
    counts = []
    for located in (inspected["located"], ""):
        sites.target.requests = 0
        sites.target.groups["billing"] = Group("Stable", {})
        SwitchOver(sites.worker, Request("old", {}, inspected={**inspected, "located": located})).run("commit")
        counts.append(sites.target.requests)
    assert counts[0] < counts[1]


@pytest.mark.parametrize("write", range(1, 12))
@pytest.mark.parametrize("cancels", [False, True])
def test_a_killed_run_is_resumed_or_cancelled(sites, write, cancels):
    sites.killed_at, before = write, dict(sites.worker.configs)
    with pytest.raises(KilledError):
        sites.switch_over()
    sites.killed_at = 0
    if cancels and layout.COMMITTED not in sites.worker.configs[SOURCE]:
        assert (sites.switch_over(CANCEL).is_green, sites.play("connect").is_green) == (True, True)
        assert (sites.worker.configs, {*sites.worker.states.values()}, sites.fence) == (before, {"RUNNING"}, [])
    assert (sites.switch_over().is_green, len(sites.read_target("billing"))) == (True, 70)


@pytest.mark.parametrize(("choice", "offset"), [(0, 30), (-2, 101)])
def test_a_resumed_run_asks_about_a_group_that_is_further_on_the_target_and_checks_the_others(sites, choice, offset):
    sites.source.move("other", {ORDERS: 50})
    halt(sites)
    sites.write_target(2)
    sites.target.move("billing", {ORDERS: 101})
    step = sites.switch_over().commands[choice]
    assert sites.play("switch_over", step["variables"]).is_green
    assert [sites.target.groups[name].offsets[ORDERS] for name in ("billing", "other")] == [offset, 50]


def test_a_late_write_is_found_and_copied_after_a_cancellation(sites):
    halt(sites)
    sites.produce(1)
    assert sites.switch_over().commands[-1]["variables"] == CANCEL
    assert sites.switch_over(CANCEL).is_green
    assert (sites.switch_over().is_green, len(sites.read_target("billing"))) == (True, 71)


@pytest.mark.parametrize("is_dead", [False, True])
def test_a_cancellation_is_refused_once_applications_have_written_to_the_target(sites, is_dead):
    halt(sites)
    sites.source.is_dead = is_dead
    assert sites.switch_over(CANCEL, is_check=True).is_green
    sites.write_target(2)
    refused = sites.switch_over(CANCEL)
    assert (refused.commands[0]["playbook"], sites.worker.states[SOURCE]) == ("switch_over", "STOPPED")
    assert sites.switch_over(CANCEL | refused.commands[1]["variables"]).is_green


def test_offsets_are_read_back(sites):
    sites.source.move("billing", {ORDERS: 3})
    sites.target.commit = lambda *_offsets: None
    assert "does not have the offsets" in sites.switch_over().said


def test_one_partition_without_a_leader_is_given_up_alone(sites):
    sites.source.add("orders-2")
    sites.produce(9, ("orders-2", 0))
    sites.worker.work()
    sites.source.find(("orders-2", 0)).has_leader = False
    sites.produce(10)
    sites.source.move("billing", {ORDERS: 3})
    assert sites.switch_over().commands[0]["variables"] == {"kafka_confirm_gaps": "west:orders-2/0/unchecked"}
    assert (sites.follow("switch_over"), len(sites.read_target("billing"))) == (["switch_over"] * 2, 107)


@pytest.mark.parametrize(("choice", "arrived"), [(0, 74), (1, 70)])
def test_a_dead_source_needs_one_confirmation_and_is_fenced_when_it_returns(sites, choice, arrived):
    sites.source.is_dead = True
    lags = [
        {"time": moment, "topics": {"orders": {"messages": moment, "seconds": 4}}, "stale_groups": ["late"]}
        for moment in (2, 7, 5)
    ]
    said = sites.switch_over(lags=lags).said
    assert ("no offsets on the target: late." in said, "7 messages and 4 s" in said) == (True, True)
    assert (sites.follow("switch_over"), sites.fence, len(sites.read_target("billing"))) == (
        ["switch_over"] * 2,
        [],
        70,
    )
    assert "when the source is back" in sites.switch_over().said
    sites.source.is_dead = False
    sites.produce(4)
    refused = sites.switch_over()
    assert (sites.fence, "uncopied messages at offsets 100 to 103" in refused.said) == (["orders*"], True)
    step = refused.commands[choice]
    assert sites.play(step["playbook"].replace("again", "switch_over"), step["variables"]).is_green
    assert (sites.switch_over().is_green, len(sites.read_target("billing"))) == (True, arrived)


def test_offsets_that_were_translated_for_a_lost_copy_are_not_trusted(sites):
    sites.target.delete("orders")
    sites.produce(50)
    sites.worker.work()
    sites.source.is_dead = True
    sites.follow("switch_over")
    assert len(sites.read_target("billing")) == 50


def test_a_prefix_is_not_denied_if_it_covers_a_topic_that_is_not_mirrored(sites):
    sites.source.add("orders.internal")
    assert (sites.switch_over().is_green, sites.fence) == (True, ["orders"])
    assert plan_denial([], ["orders*"], "User:own")[1][:4] == ("User:*", "topic", "prefixed", "orders")


@pytest.mark.parametrize("created", range(5))
def test_only_its_own_denials_are_lifted_wherever_the_run_was_killed(created):
    others = {AclEntry("User:*", "topic", "literal", "a", "write", "deny", "*"), *plan_denial([], ["b"], "User:other")}
    acls = others | {*plan_denial(others, list("abcd"), "User:own")[:created]}
    assert acls - {*plan_lifting(acls, "User:own")} == others
    acls |= {*plan_denial(acls, list("abcd"), "User:own")}
    assert {acl.name for acl in acls if acl.principal == "User:*"} == {*"abcd"}


@pytest.mark.parametrize(("check", "phase"), [(True, "copying"), (False, "done")])
def test_the_module_hands_its_result_on_and_obeys_check_mode(sites, run_module, monkeypatch, check, phase):
    monkeypatch.setattr(layout, "WORKER_FILE", __file__)
    result = {}
    for step in ("inspect", "stop", "commit"):
        result = run_module(kafka_switch_over.main, {"step": step, "mirror": "old", "inspected": result}, check)
    assert (result["passed"], result["phase"], sites.writes == 0) == (True, phase, check)


def test_the_denial_is_made_once_and_lifted(run_module, monkeypatch):
    acls = set()
    node = SimpleNamespace(acls=acls.copy, create_acls=acls.update, delete_acls=acls.difference_update)
    monkeypatch.setattr(kafka_write_denial, "first_current", lambda *_where: nullcontext(node))
    options, seen = {"bootstrap": ["east-1:9092"], "mirror": "west:old", "topics": ["orders"]}, []
    for state, check in (("present", True), ("present", False), ("present", False), ("absent", False)):
        seen.append((run_module(kafka_write_denial.main, {**options, "state": state}, check)["changed"], len(acls)))
    assert seen == [(True, 0), (True, 2), (False, 2), (True, 0)]
