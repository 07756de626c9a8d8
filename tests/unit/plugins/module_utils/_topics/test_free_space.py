"""What free_space deletes, whom it restarts, and when it refuses."""

from __future__ import annotations

import re
from types import SimpleNamespace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._topics.declared import Declared
from ansible_collections.kraftops.kafka.plugins.module_utils._topics.free_space import Host, choose_share, plan_space

GIB = 1 << 30
HOUR = {"retention.ms": "3600000"}
SHORTER = (Declared("clicks", configs=HOUR),)
CONFIRM = {"kafka_confirm_data_loss": "orders:clicks"}


def make_host(
    name, *free, answers=False, reserve=GIB, own=None, roles="controller broker", share=0.1, end=5, wanted=None
):
    """Return a node with a disk of 100 GiB for each amount of free GiB. The first disk has the metadata log."""
    is_broker = "broker" in roles
    paths = [f"/d{number}" for number in range(len(free))]
    node = SimpleNamespace(name=name, is_broker=is_broker, metadata_log_dir="/d0", log_dirs=paths if is_broker else [])
    spaces = [
        {"directories": [path], "total_bytes": 100 * GIB, "free_bytes": count * GIB, "reserve_bytes": reserve}
        for path, count in zip(paths, free)
    ]
    sizes = {"__consumer_offsets": 50 * GIB, "clicks": 40 * GIB, "pay": GIB} if is_broker else {}
    info = {"filesystems": spaces, "answers": answers, "topics": sizes, "reserve": wanted}
    if "controller" in roles:
        topics = [{"name": name, "config": own or {}} for name in ("__consumer_offsets", "clicks", "pay")]
        info["recorded"] = {"end": [1, end], "topics": topics}
    return Host(node, info, share)


def plan(hosts, topics=SHORTER, confirmed=("clicks",)):
    return plan_space("orders", hosts, topics, confirmed)


def test_the_printed_steps_lead_from_no_retention_to_a_plan():
    hosts = [make_host("a", 0), make_host("b", 0, end=9)]
    first = plan(hosts, [], [])
    assert "clicks (80 GiB)" in " ".join(first["lines"])
    assert [step["variables"] for step in first["next_steps"]] == [CONFIRM]
    assert plan(hosts, [])["next_steps"] == first["next_steps"]
    assert [step["variables"] for step in plan(hosts, confirmed=[])["next_steps"]] == [CONFIRM]
    last = plan(hosts)
    assert (last["next_steps"], last["controller"], last["brakes"]) == ([], "b", True)
    assert last["released"] == {"a": ["/d0"], "b": ["/d0"]}
    assert last["configs"] == {"clicks": {**HOUR, "segment.ms": "3600997"}}
    assert last["restore"] == {"clicks": {"segment.ms": None}}


@pytest.mark.parametrize(
    ("own", "declared", "is_refused"),
    [
        ({}, {"retention.bytes": "1000"}, True),
        ({"retention.ms": "2000"}, {"retention.ms": "1000"}, True),
        ({"cleanup.policy": "compact"}, {"cleanup.policy": "compact,delete"}, True),
        ({"retention.ms": "1000"}, {"retention.ms": "2000"}, False),
        ({}, {"retention.ms": "-1", "min.insync.replicas": "1"}, False),
    ],
)
def test_another_topic_is_never_changed_without_its_confirmation(own, declared, is_refused):
    found = plan([make_host("a", 0, own=own)], [*SHORTER, Declared("pay", configs=declared)])
    assert [step["variables"] for step in found["next_steps"]] == [
        {"kafka_confirm_data_loss": "orders:pay"}
    ] * is_refused
    assert "pay" not in found["configs"]


def test_only_the_configs_about_deleting_are_taken():
    topic = Declared("clicks", partitions=99, configs={**HOUR, "min.insync.replicas": "1", "segment.ms": "5000"})
    found = plan([make_host("a", 0)], [topic])
    assert (found["configs"], found["restore"]) == ({"clicks": {**HOUR, "segment.ms": "5000"}}, {})


@pytest.mark.parametrize(("own", "is_ours"), [("600000", False), ("3600000", False), ("3600997", True)])
def test_a_topic_keeps_its_own_segment_time_but_not_that_of_an_interrupted_run(own, is_ours):
    found = plan([make_host("a", 0, own={**HOUR, "segment.ms": own})])
    assert (found["next_steps"], "segment.ms" in found["configs"]["clicks"]) == ([], is_ours)
    assert bool(found["restore"]) == is_ours


def test_the_segment_time_of_an_interrupted_run_follows_a_shorter_retention():
    found = plan([make_host("a", 0, own={"retention.ms": "86400000", "segment.ms": "86400997"})])
    assert found["configs"] == {"clicks": {**HOUR, "segment.ms": "3600997"}}


def test_the_segment_time_of_an_interrupted_run_goes_without_a_confirmation():
    found = plan([make_host("a", 50, answers=True, own={**HOUR, "segment.ms": "3600997"})], confirmed=[])
    assert (found["configs"], found["restore"]) == ({}, {"clicks": {"segment.ms": None}})


@pytest.mark.parametrize(
    ("confirmed", "named"), [(["pay"], ["pay"]), (["pay", "clicks"], ["clicks"]), (["gone"], []), ([], [])]
)
def test_only_a_confirmed_topic_is_offered_for_deletion(confirmed, named):
    topics = [Declared(name, configs=HOUR) for name in confirmed]
    steps = plan([make_host("a", 0, reserve=0)], topics, confirmed)["next_steps"]
    assert re.findall(r"folder of a partition of (\w+)", str(steps)) == named


def test_only_nodes_that_are_full_or_silent_start_again():
    hosts = [
        make_host("short", 5, answers=True),
        make_host("one-of-two", 50, 0, answers=True),
        make_host("waiting", 50, roles="broker"),
    ]
    assert plan(hosts)["released"] == {"one-of-two": ["/d1"], "waiting": []}


def test_a_full_controller_needs_neither_a_topic_nor_the_brake():
    found = plan([make_host("c", 0, roles="controller"), make_host("b", 50, answers=True, roles="broker")], [], [])
    assert (found["next_steps"], found["stopping"], found["brakes"]) == ([], ["c"], False)


@pytest.mark.parametrize(("free", "share"), [(50, 0.1), (5, 0)])
def test_with_enough_room_the_run_only_lifts_the_brake(free, share):
    found = plan([make_host("a", free, answers=True, share=share)], [], [])
    assert (found["lines"], found["brakes"], found["next_steps"]) == (["orders: no disk is short of space."], False, [])


def test_all_obstacles_are_named_at_once():
    added = make_host("b", 0, roles="broker")
    added.node.log_dirs.append("/new")
    said = " ".join(plan([make_host("a", 0, reserve=0, roles="broker"), added])["lines"])
    assert "no controller's metadata log" in said
    assert "a: the disk of /d0 is full, and has no reserve" in said
    assert "b: /new is not set up" in said


@pytest.mark.parametrize(("share", "brake", "chosen"), [(0.1, 0, 0.1), (0.1, 0.99, 0.1), (0.1, 0.8, 0.25), (0, 0.8, 0)])
def test_the_run_frees_enough_for_the_brokers_own_brake(share, brake, chosen):
    assert choose_share(share, brake) == pytest.approx(chosen)


@pytest.mark.parametrize(("share", "brakes"), [(0.1, True), (0, False)])
def test_the_space_of_a_deleted_reserve_does_not_count_as_free(share, brakes):
    """Otherwise the run after an interrupted one would lift the brake, and the producer would fill that space too."""
    assert plan([make_host("a", 20, reserve=0, wanted=25 * GIB, share=share)])["brakes"] is brakes
