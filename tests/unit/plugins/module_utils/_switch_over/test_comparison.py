"""The rarer turns of a comparison: long stretches, power failures, compaction and wrong clocks."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._connect import comparison, partition_log
from tests.unit.plugins.module_utils._switch_over.clusters import Log, Message
from tests.unit.plugins.module_utils._switch_over.sites import ORDERS

DAY = 86_400_000
LACKS = "orders-0: the target lacks messages that the source has at offsets"


def configure(sites, **configs):
    for cluster in (sites.source, sites.target):
        cluster.topics["orders"].configs |= {key.replace("_", "."): value for key, value in configs.items()}


def test_a_loss_in_the_middle_of_a_long_stretch_shows_in_the_counts(sites):
    sites.produce(700)
    sites.worker.work()
    sites.target.find(ORDERS).truncate(1)
    sites.produce(700)
    sites.worker.work()
    assert sites.probe()["lines"] == [f"{LACKS} 793 to 799"]


def test_a_power_failure_that_costs_the_target_more_messages_than_stored_offsets(sites):
    sites.produce(700)
    sites.worker.work()
    sites.probe()
    sites.target.find(ORDERS).truncate(20)
    sites.worker.stored[ORDERS] = 699
    sites.worker.crash()
    sites.worker.work()
    assert sites.probe()["lines"] == [f"{LACKS} 660 to 699"]


def test_a_new_topic_with_the_same_messages_is_told_by_its_id(sites):
    messages = list(sites.source.find(ORDERS).read().values())
    sites.replace_source()
    sites.source.find(ORDERS).append(messages)
    assert "created again" in sites.probe()["lines"][-1]


def test_a_new_partition_began_at_zero(sites):
    sites.source.topics["orders"].logs.append(Log())
    sites.produce(8, ("orders", 1))
    sites.expire(8, ("orders", 1))
    sites.worker.work()
    assert "orders-1: the source deleted offsets 0 to 7" in sites.probe()["lines"][0]


@pytest.mark.parametrize(("age", "lines"), [(2 * DAY, []), (0, [f"{LACKS} 100 to 100"])])
def test_only_an_old_tombstone_may_be_gone_from_the_target(sites, age, lines):
    configure(sites, cleanup_policy="compact")
    sites.source.find(ORDERS).append([Message(b"gone", None, sites.make(1)[0].time - age)])
    sites.worker.work()
    sites.produce(3)
    sites.worker.work()
    del sites.target.find(ORDERS).batches[-2]
    assert sites.probe()["lines"] == lines


def test_successors_are_not_looked_for_in_a_long_log_that_the_cleaner_has_been_in(sites, monkeypatch):
    monkeypatch.setattr(comparison, "UNCOUNTABLE", 600)
    monkeypatch.setattr(partition_log, "FAR", 200)
    configure(sites, cleanup_policy="compact")
    for _batch in range(200):
        sites.produce(100)
    sites.source.find(ORDERS).append([Message(b"102", b"new", sites.make(1)[0].time)])
    sites.worker.work()
    sites.target.find(ORDERS).compact()
    sites.target.delete("mirror-old.ledger.internal")
    sites.source.requests = 0
    # Reading the source takes 50 requests.
    assert (sites.probe()["lines"], sites.source.requests < 20) == ([], True)


def test_a_group_is_found_where_neither_times_nor_counts_help(sites, monkeypatch):
    monkeypatch.setattr(partition_log, "FAR", 200)
    sites.produce(1, shift=1_000_000)
    sites.produce(1000)
    sites.source.move("billing", {ORDERS: 900})
    sites.worker.work()
    sites.produce(1000)
    sites.worker.copy()
    sites.worker.crash()
    sites.follow("switch_over")
    assert (sites.target.groups["billing"].offsets, sites.given_up) == ({ORDERS: 900}, set())


def test_a_message_from_the_future_is_named_although_the_probe_restarts_the_task(sites):
    sites.target.topics["orders"].configs["message.timestamp.after.max.ms"] = "3600000"
    sites.produce(2)
    sites.produce(1, shift=DAY)
    sites.worker.has_failed, sites.worker.copy, sites.traffic = True, lambda: None, sites.worker.crash
    assert "offsets 100 to 102 of the source: the last is dated further ahead" in sites.switch_over().said


def test_copies_behind_an_open_transaction_on_the_target_are_not_missing(sites):
    sites.target.find(ORDERS).append(sites.make(1), "open")
    sites.produce(5)
    sites.worker.work()
    audit = sites.probe()
    assert (audit["lines"], "a transaction is open on the target" in audit["unchecked"]) == ([], True)


def test_messages_are_stranded_although_they_lie_before_the_stored_offset_of_an_earlier_topic(sites):
    sites.replace_source()
    assert sites.play("switch_over", {"kafka_confirm_gaps": "west:orders/0/replaced"}).is_green
    sites.produce(4)
    assert "uncopied messages at offsets 0 to 3" in sites.switch_over().said
