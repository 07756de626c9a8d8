"""What the probe, site and the drill find in a copy, and the ways out."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._connect import comparison, layout, ledger, partition_log
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.mirror_client import ClusterClient
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.probe import describe_audits
from tests.unit.plugins.module_utils._switch_over.clusters import Message
from tests.unit.plugins.module_utils._switch_over.sites import ORDERS, Sites
from tests.unit.plugins.module_utils._switch_over.worker import CHECKPOINT, SOURCE

LEDGER, RESTART = "mirror-old.ledger.internal", {"kafka_confirm_mirror_restart": "west:old"}


def replace_source(sites):
    sites.replace_source()
    sites.produce(150)
    sites.source.move("billing", {ORDERS: 30})


def overtake(sites):
    sites.produce(50)
    sites.expire(120)


DAMAGES = {
    "lost": (lambda sites: sites.target.delete("orders"), "lacks messages that the source has at offsets 0 to 99"),
    "trimmed": (lambda sites: sites.target.find(ORDERS).trim(60), "at offsets 0 to 59"),
    "truncated": (lambda sites: sites.target.find(ORDERS).truncate(2), "at offsets 91 to 99"),
    "replaced": (replace_source, "it was created again"),
    "overtaken": (overtake, "the source deleted offsets 100 to 119"),
    "foreign": (lambda sites: sites.write_target(5), "the target has messages at offsets 100 to 104"),
}


@pytest.mark.parametrize("has_ids", [True, False])
@pytest.mark.parametrize("resumes", [True, False])
@pytest.mark.parametrize("kind", DAMAGES)
def test_damage_is_named_and_the_advice_leads_out(sites, kind, resumes, has_ids):
    damage, words = DAMAGES[kind]
    sites.source.has_ids = has_ids
    sites.play("connect", state="stopped")
    damage(sites)
    audit = sites.probe()
    assert words in str(audit["lines"])
    assert sum(value for _labels, value in describe_audits({"old": audit}).samples) == len(audit["lines"])
    if resumes:
        sites.worker.call("PUT", f"/connectors/{SOURCE}/resume")
        sites.worker.work()
    drill, site = sites.switch_over(is_check=True), sites.connect(is_check=True)
    assert (words in drill.said, words in site.said, site.is_green) == (True, True, kind == "foreign")
    sites.follow("connect")
    sites.follow("switch_over")
    assert (sites.find_missed(), len(sites.given_up)) == ({}, 20 if kind == "overtaken" else 0)


def test_a_mirror_does_not_resume_in_a_new_topic_even_without_a_ledger(sites):
    sites.play("connect", state="absent")
    sites.target.delete("orders")
    sites.target.delete(LEDGER)
    sites.replace_source()
    sites.produce(40)
    assert (sites.play("connect").is_green, sites.worker.configs) == (False, {})
    sites.follow("connect")
    assert list(sites.target.find(ORDERS).read().values()) == list(sites.source.find(ORDERS).read().values())


def test_a_topic_is_copied_again_once_and_only_where_it_lacks_messages(sites):
    sites.target.find(ORDERS).trim(60)
    again = {"kafka_copy_again": "west:orders"}
    assert "copy again from the start: orders-0" in sites.connect(again, is_check=True).said
    assert (sites.writes, sites.play("connect", again).is_green) == (0, True)
    assert "nothing was found missing" in sites.play("connect", again).said
    sites.worker.work()
    assert sites.target.find(ORDERS).end == 200
    assert "no mirror" in sites.play("connect", {"kafka_copy_again": "west:users"}).said


def test_an_accepted_gap_is_remembered_and_covers_no_other(sites):
    sites.target.find(ORDERS).trim(60)
    assert sites.play("connect", {"kafka_confirm_gaps": "west:orders/0/missing-0-59"}).is_green
    assert (sites.play("connect").is_green, sites.probe()["lines"]) == (True, [])
    sites.target.find(ORDERS).trim(70)
    refused = sites.play("switch_over", {"kafka_confirm_gaps": "west:orders/0/missing-0-59"})
    assert (refused.is_green, "to 69" in refused.said) == (False, True)


@pytest.mark.parametrize("limit", [{"retention.ms": "60000"}, {"retention.bytes": "9"}])
def test_what_the_retention_of_the_target_deletes_matters_only_to_a_group_that_has_not_read_it(sites, limit):
    for cluster in (sites.source, sites.target):
        cluster.topics["orders"].configs |= limit
    sites.target.find(ORDERS).trim(60)
    assert sites.probe()["lines"] == []
    assert "offsets 30 to 59" in sites.switch_over().said


def test_repeats_markers_and_the_retention_of_the_source_are_no_finding(sites):
    for kind in ("committed", "aborted", "plain", "committed"):
        sites.produce(400, kind=kind)
        sites.worker.copy()
        sites.worker.crash()
        sites.worker.work()
    assert sites.probe()["lines"] == []
    sites.source.move("billing", {ORDERS: sites.source.find(ORDERS).end})
    sites.expire(10_000)
    assert (sites.probe()["lines"], sites.switch_over().is_green) == ([], True)


def test_a_target_that_sets_its_own_times(sites):
    log = sites.target.find(ORDERS)
    sites.target.topics["orders"].configs["message.timestamp.type"] = "LogAppendTime"
    log.batches, log.end = [], 0
    log.append([Message(it.key, it.value, 5) for it in sites.source.find(ORDERS).read().values()])
    assert (sites.switch_over().is_green, sites.target.groups["billing"].offsets) == (True, {ORDERS: 30})


@pytest.mark.parametrize("kind", ["plain", "committed"])
def test_a_long_stretch_is_sampled_even_after_a_message_from_a_wrong_clock(sites, monkeypatch, kind):
    monkeypatch.setattr(partition_log, "FAR", 200)
    sites.produce(1, shift=1_000_000)
    for _batch in range(80):
        sites.produce(100, kind=kind)
    sites.source.move("billing", {ORDERS: 8000})
    sites.worker.work()
    sites.target.requests = 0
    assert (sites.switch_over().is_green, sites.find_missed()) == (True, {})
    # Reading it all takes 290 requests.
    assert sites.target.requests < 150


@pytest.mark.parametrize("past", ["repeats", "target deletes first", "source deletes first", "compacted"])
def test_the_first_comparison_of_an_old_mirror_does_not_read_its_history(sites, monkeypatch, past):
    monkeypatch.setattr(partition_log, "FAR", 200)
    monkeypatch.setattr(comparison, "UNCOUNTABLE", 600)
    for number in range(200):
        sites.produce(100, keys=9000 * (past == "compacted"))
        if number == 150:
            sites.worker.copy()
            sites.worker.crash()
        sites.worker.work()
    for cluster in (sites.source, sites.target):
        cluster.topics["orders"].configs |= (
            {"cleanup.policy": "compact"} if past == "compacted" else {"retention.ms": "9"}
        )
    if past == "compacted":
        sites.target.find(ORDERS).compact()
    elif past != "repeats":
        sites.source.find(ORDERS).trim(4000)
        sites.target.find(ORDERS).trim(8000 if past == "target deletes first" else 1000)
    sites.target.delete(LEDGER)
    sites.source.requests = sites.target.requests = 0
    assert sites.probe() | {"time": 0, "counts": {}} == {"time": 0, "counts": {}, "lines": [], "unchecked": ""}
    # Reading it all takes more than 400 requests.
    assert sites.source.requests + sites.target.requests < 200


def test_only_a_complete_comparison_finds_a_change_in_the_middle(sites):
    sites.produce(2000)
    sites.worker.work()
    sites.target.find(ORDERS).batches[150].messages[1050] = sites.make(1)[0]
    assert sites.switch_over(is_check=True).is_green
    assert "at offsets 1050 to 1050" in sites.switch_over(is_check=True, compare_all=True).said


def test_a_rejected_message_is_named_and_skipped_and_a_compressible_one_passes(sites):
    sites.produce(1, value=b"x" * 2000)
    sites.produce(1, value=bytes(range(256)) * 8)
    sites.produce(5)
    sites.worker.work()
    assert "rejects the messages at offsets 101 to 101" in sites.probe()["lines"][0]
    raise_limit, skip = sites.switch_over().commands[:2]
    assert raise_limit["playbook"] == "topics", "site changes no topic that exists"
    # The probe has just restarted the task.
    sites.worker.crash()
    assert sites.play(skip["playbook"], skip["variables"]).is_green
    assert (sites.switch_over().is_green, len(sites.read_target("billing"))) == (True, 76)


def test_the_probe_does_not_overwrite_what_a_run_has_decided(sites):
    def load():
        with ClusterClient.open_target(sites.worker.mirror) as target:
            return ledger.load_ledger(target, sites.worker.mirror)

    of_probe, of_run = load(), load()
    of_run.moved = ["billing"]
    ledger.save_ledger(sites.worker.mirror, of_run)
    ledger.save_ledger(sites.worker.mirror, of_probe, yields=True)
    assert (load().moved, load().partitions) == (["billing"], of_run.partitions)
    writes = sites.writes
    assert (sites.probe()["lines"], sites.writes) == ([], writes)


def test_a_damaged_ledger_is_deleted_as_the_error_says_and_the_new_one_is_announced_once(sites):
    sites.target.find((LEDGER, 0)).append([Message(None, b"nonsense", 0)])
    assert "To begin a new one, delete it" in sites.switch_over().said
    sites.target.delete(LEDGER)
    sites.probe()
    assert ["older than its ledger" in sites.play("connect").said for _run in range(2)] == [True, False]


def test_a_mirror_that_may_not_create_its_ledger_still_works(sites):
    sites.target.delete(LEDGER)
    sites.target.may_create = False
    for outcome in (sites.play("connect"), sites.play("switch_over")):
        assert (outcome.is_green, "cannot keep a ledger" in outcome.said) == (True, True)
    assert sites.find_missed() == {}


@pytest.mark.parametrize("forgets", [(), (LEDGER,), (LEDGER, layout.CONFIGS)])
def test_a_mirror_that_is_declared_again_needs_a_confirmation_and_leaves_groups_alone(sites, forgets):
    sites.play("switch_over")
    new = sites.write_target(500)
    sites.produce(10)
    sites.source.move("billing", {ORDERS: 110})
    sites.play("connect", state="absent")
    for topic in forgets:
        sites.target.delete(topic)
    if layout.CONFIGS in forgets:
        sites.target.add(layout.CONFIGS)
    assert [sites.play("connect", state=state).is_green for state in ("running", "stopped")] == [False, False]
    assert sites.worker.configs == {}
    assert sites.play("connect", RESTART).is_green
    assert (sites.play("connect").is_green, sites.worker.states[SOURCE]) == (True, "RUNNING")
    assert (len(sites.read_target("billing")), {*new} <= {*sites.read_target("billing")}) == (580, True)
    assert "keep their offsets: billing" in sites.play("switch_over").said
    assert sites.target.groups["billing"].offsets == {ORDERS: 30}


def test_connectors_that_are_resumed_by_hand_move_no_group(sites):
    sites.play("switch_over")
    sites.source.move("billing", {ORDERS: 100})
    sites.worker.call("PUT", f"/connectors/{CHECKPOINT}/resume")
    sites.worker.work()
    assert sites.target.groups["billing"].offsets == {ORDERS: 30}


def test_a_topic_that_the_target_has_on_its_own_is_noticed_when_it_appears_on_the_source(monkeypatch):
    sites = Sites(monkeypatch)
    sites.play("connect")
    for cluster in (sites.source, sites.target):
        cluster.add("orders-new")
    sites.write_target(3, ("orders-new", 0))
    sites.produce(9, ("orders-new", 0))
    sites.worker.work()
    assert sites.probe()["lines"] == [
        "orders-new-0: the target has messages at offsets 0 to 2 that were not found on the source"
    ]
