"""The brake limits every producer, whatever quotas there are, and leaves those as they were."""

from __future__ import annotations

import random
from itertools import chain, product, repeat

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.access import QuotaEntity
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.module_utils._space import braking
from ansible_collections.kraftops.kafka.plugins.module_utils._space.brake import (
    RATE,
    STEPS,
    describe_holders,
    list_holders,
    plan_brake,
    remove_brake,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._space.braking import judge_space
from tests.unit.plugins.clock import Clock

CLIENTS = list(product(("shop", "hr", "other"), ("a", "b", "other")))
PAIR = QuotaEntity("shop", "a")


def find_limit(quotas, user, client):
    """Return a client's rate, in Kafka's order of precedence."""
    order = [*product((user, "*"), (client, "*", "")), ("", client), ("", "*")]
    rates = (quotas.get(QuotaEntity(*names), {}).get(RATE) for names in order)
    return next(filter(None, rates), float("inf"))


def apply(quotas, *requests):
    changed = {entity: dict(limits) for entity, limits in quotas.items()}
    for request in requests:
        for entity, rate in request.items():
            changed.setdefault(entity, {})[RATE] = rate
            if rate is None:
                del changed[entity][RATE]
    return {entity: limits for entity, limits in changed.items() if limits}


def settle(quotas, holders):
    return apply(quotas, *plan_brake(quotas, holders))


def make_quotas(seed):
    chance, quotas = random.Random(seed), {}  # noqa: S311 - seeded test data
    for names in product(("shop", "hr", "*", ""), ("a", "b", "*", "")):
        if any(names) and chance.random() < 0.3:
            keys = chance.sample([RATE, "consumer_byte_rate"], chance.randint(1, 2))
            quotas[QuotaEntity(*names)] = {key: chance.choice([1000, 500_000, 10**7, 10**9]) for key in keys}
    return quotas


@pytest.mark.parametrize("seed", range(200))
def test_any_quotas_are_braked_and_restored_wherever_a_broker_is_interrupted(seed):
    own = make_quotas(seed)
    requests = plan_brake(own, ["11"])
    for done in range(len(requests) + 1):
        stored = apply(own, *requests[:done])
        assert remove_brake(stored) == own
        assert settle(stored, []) == own
        braked = settle(stored, ["11", "free_space"])
        assert max(find_limit(braked, *client) for client in CLIENTS) <= STEPS[-1]
        assert list_holders(braked) == ["11", "free_space"]
        assert plan_brake(braked, ["11", "free_space"]) == []
        assert settle(braked, []) == own


def test_no_rate_falls_to_less_than_an_eighth_at_once():
    stored, rates = {PAIR: {RATE: 40_000_000}}, [40_000_000]
    for request in plan_brake(stored, ["11"]):
        stored = apply(stored, request)
        rates.append(find_limit(stored, "shop", "a"))
    assert rates[-1] == STEPS[-1]
    assert max(before / after for before, after in zip(rates, rates[1:])) == pytest.approx(8, rel=0.01)


def test_a_second_holder_does_not_loosen_the_brake():
    (request,) = plan_brake(settle({PAIR: {RATE: 10**7}}, ["11"]), ["11", "12"])
    assert list(request) == [QuotaEntity(client_id="kraftops-brake-holder:12")]


@pytest.mark.parametrize("rate", [2_000_000, None])
def test_a_quota_that_changes_under_the_brake_keeps_its_new_value(rate):
    changed = apply(settle({PAIR: {RATE: 10**7}}, ["11"]), {PAIR: rate})
    wanted = {PAIR: {RATE: rate}} if rate else {}
    assert settle(changed, []) == wanted
    braked = settle(changed, ["11"])
    assert find_limit(braked, "shop", "a") == STEPS[-1]
    assert settle(braked, []) == wanted


@pytest.mark.parametrize(
    ("free", "holds"), [([49], True), ([51], None), ([99], None), ([101], False), ([900, 10], True), ([], False)]
)
def test_a_broker_holds_at_the_threshold_and_lets_go_five_points_below(free, holds):
    assert judge_space([{"free_bytes": count, "total_bytes": 1000} for count in free], 0.95) is holds


def test_holders_are_named():
    assert describe_holders([], {}) == ""
    assert describe_holders(["11", "12", "free_space"], {11: "broker-1"}) == (
        "disk space is short on broker-1, broker 12 and kraftops.kafka.free_space has not finished"
    )


def test_a_broker_that_does_not_answer_is_not_taken_for_a_lifted_brake(monkeypatch):
    def refuse(_broker):
        raise AdminError("no answer")

    monkeypatch.setattr(braking, "AccessNode", refuse)
    assert braking.drop_stale_holders(None, []) is None


def test_a_watch_asks_kafka_when_the_verdict_changes_and_again_after_a_failure(monkeypatch):
    free, asked = chain([900, 900, 40, 40, 40, 70, 70], repeat(200)), []

    def follow(_broker, holds):
        asked.append(holds)
        if len(asked) == 2:
            raise AdminError("no broker answered")
        return []

    Clock(monkeypatch, braking)
    monkeypatch.setattr(braking, "read_filesystems", lambda _paths: [{"free_bytes": next(free), "total_bytes": 1000}])
    monkeypatch.setattr(braking, "follow_verdict", follow)
    (line,) = braking.watch_disks(None, [], 0.95)
    assert asked == [False, True, True, None, False]
    assert "the brake was not applied: no broker answered" in line
