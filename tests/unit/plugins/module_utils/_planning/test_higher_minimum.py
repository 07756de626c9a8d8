"""A higher min.insync.replicas is judged against the topics that the cluster has."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.plans import minimum_rises
from tests.unit.plugins.filter.internal.test_cluster_plans import BROKERS, Site, operations_of

KEY, CANARY = "min.insync.replicas", "__kraftops_canary"
BALANCE = ("balance", {"kafka_balance_execute": "orders"})
KEEP = ("again", {"kafka_min_insync_replicas": "1"})


@pytest.fixture
def site(inventory):
    """Return a cluster that runs with factor 2 and minimum 1, while its inventory has 3 and 2."""
    inventory.set("all", kafka_replication_factor=2, kafka_min_insync_replicas=1)
    made = Site(inventory)
    inventory.set("all", kafka_replication_factor=3, kafka_min_insync_replicas=2)
    return made


def answer(site, *names, replicas=2, min_isr=1, own=False, serving=BROKERS):
    topics = {name: {"replicas": replicas, "min_isr": min_isr, "own": own} for name in names}
    brokers = [site.inventory.model()["nodes"][host]["node_id"] for host in serving]
    site.hostvars["broker-1"]["__kafka_replication"] = {"topics": topics, "brokers": brokers}


def stop(site, *hosts):
    for host in hosts or site.hostvars:
        site.hostvars[host]["__kafka_loaded"]["live"] = {"skipped": True}
        site.hostvars[host]["__kafka_preflight"]["nodes"][host]["started"] = True
        site.state(host).update(running=False, properties=None, known=False)


def rises(site):
    return minimum_rises(site.inventory.model(), site.hostvars, "orders")


def step_of(plan):
    (step,) = plan["next_steps"]
    return step["text"], (step["playbook"], step["variables"])


def test_topics_that_would_lose_their_spare_are_named_and_nothing_is_done(site):
    answer(site, "two", "__consumer_offsets")
    plan = site.plan()
    assert (rises(site), plan["refused"], plan["restart"], operations_of(plan)) == (True, True, [], [])
    assert plan["lines"][0].startswith("orders: kafka_min_insync_replicas: 1 → 2 [forbidden, refused] 2 topics would")
    assert plan["lines"][0].endswith(": __consumer_offsets (2 replicas), two (2 replicas).")
    text, command = step_of(plan)
    assert text.startswith("Give these topics replication_factor: 3 in kafka_topics: two. Then add the replicas")
    assert command == BALANCE


@pytest.mark.parametrize("topic", [{"replicas": 1}, {"own": True}, {"min_isr": 2}])
def test_a_topic_that_is_not_made_worse_is_no_obstacle(site, topic):
    answer(site, "two", **topic)
    assert ("cluster", KEY, "2") in operations_of(site.plan())


@pytest.mark.parametrize(
    ("variables", "begins"),
    [
        ({"kafka_topics": [{"name": "two", "replication_factor": 3}]}, "Add the replicas"),
        ({"kafka_topics": [{"name": "two"}]}, "Give these topics replication_factor: 3 in kafka_topics: two."),
        (
            {
                "kafka_topics": [
                    {"name": "two", "replication_factor": 3},
                    {"name": "__consumer_offsets", "replication_factor": 2},
                ]
            },
            "Give these topics replication_factor: 3 in kafka_topics: __consumer_offsets.",
        ),
        (
            {"kafka_topics": [{"name": "two", "replication_factor": 3}], "kafka_balance_exclude_topics": "two,__k*"},
            f"Take {CANARY} out of kafka_balance_exclude_topics.",
        ),
    ],
)
def test_the_step_names_what_balance_would_leave(site, variables, begins):
    answer(site, "two", "__consumer_offsets", CANARY)
    site.hostvars["broker-1"].update(variables)
    text, command = step_of(site.plan())
    assert (text[: len(begins)], command) == (begins, BALANCE)


def test_a_broker_that_is_new_or_down_is_started_with_the_old_minimum_first(site):
    answer(site, "__consumer_offsets", serving=BROKERS[:2])
    text, command = step_of(site.plan())
    assert ("broker-3" in text, command) == (True, KEEP)
    site.inventory.set("all", kafka_min_insync_replicas=1)
    assert (rises(site), site.plan()["refused"]) == (False, False)


def test_topics_that_cannot_be_read_are_a_refusal(site):
    site.hostvars["broker-1"]["__kafka_replication"] = {"msg": "b-1 refused"}
    assert "no broker could be asked about them (b-1 refused)" in site.plan()["lines"][0]
    del site.hostvars["broker-1"]["__kafka_replication"]
    stop(site)
    text, command = step_of(site.plan())
    assert ("broker-1, broker-2, broker-3" in text, command) == (True, KEEP)


def test_the_old_file_of_a_node_that_was_down_is_no_rise(site):
    site.override(KEY, "2")
    stop(site, "broker-3")
    assert not rises(site)
    stop(site)
    site.state("broker-1")["disk"]["properties"][KEY] = "2"
    assert not rises(site)


def test_nodes_that_have_never_run_have_no_topics(site):
    stop(site)
    for host, found in site.hostvars.items():
        found["__kafka_preflight"]["nodes"][host]["started"] = False
    assert (rises(site), site.plan()["refused"]) == (False, False)
