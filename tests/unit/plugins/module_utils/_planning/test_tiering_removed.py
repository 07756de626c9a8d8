"""Tiered storage and plug-ins leave the inventory, and the plan judges that by the topics that the cluster has."""

from __future__ import annotations

import pytest

from tests.unit.plugins.filter.internal.test_cluster_plans import (
    BROKERS,
    CONTROLLERS,
    UNIT,
    Site,
    compared,
    operations_of,
)
from tests.unit.plugins.module_utils._planning.test_higher_minimum import stop

SWITCH, COUNT = "remote.log.storage.system.enable", "rlmm.config.remote.log.metadata.topic.num.partitions"
TIERED = {SWITCH: True, "remote.log.storage.manager.class.name": "org.example.Storage"}
EXTRA = {COUNT: 3, "rsm.config.key.prefix": "orders/"}


def answer(site, *topics):
    site.hostvars["broker-1"]["__kafka_health"]["summary"]["tiered"] = {"topics": topics, "metadata_partitions": 3}


@pytest.fixture
def site(inventory):
    """Return a cluster that runs with tiered storage and two tiered topics, after the revert of that commit."""
    inventory.set("all", kafka_broker_properties={**TIERED, **EXTRA})
    made = Site(inventory)
    answer(made, "audit", "events")
    inventory.set("all", kafka_broker_properties={})
    return made


def list_commands(plan):
    return [(step["playbook"], step["variables"].get("kafka_confirm_data_loss")) for step in plan["next_steps"]]


@pytest.mark.parametrize("options", [{}, {"everything": True, "set_up": False}, {"confirm": SWITCH}])
@pytest.mark.parametrize("left_out", [[], [*CONTROLLERS, *BROKERS[1:]]])
def test_the_revert_is_refused_while_a_topic_is_tiered(site, options, left_out):
    plan = site.plan(*left_out, **options)
    assert (plan["refused"], plan["restart"], operations_of(plan)) == (True, [], [])
    assert "2 topics (audit, events)" in plan["lines"][0]
    assert list_commands(plan) == [("again", None), ("topics", "orders:audit,orders:events")]


def test_without_tiered_topics_the_revert_goes_through_and_says_what_stays(site):
    answer(site)
    plan = site.plan()
    assert (plan["refused"], len(plan["restart"])) == (False, 6)
    assert "the topic __remote_log_metadata and any objects in the remote storage stay" in plan["lines"][-1]


def test_a_stopped_cluster_does_not_start_without_it_unless_that_is_confirmed(site):
    stop(site)
    del site.hostvars["broker-1"]["__kafka_health"]
    assert list_commands(site.plan()) == [("again", None), ("again", f"orders:{SWITCH}")]
    assert not site.plan(confirm=f"orders:{SWITCH}")["refused"]


def test_a_cluster_that_has_already_lost_the_switch_is_told_so_and_starts_no_broker(site):
    site.settle()
    answer(site, "audit")
    plan = site.plan()
    assert not plan["refused"]
    assert "Copy the remote storage before you enable" in plan["lines"][-1]
    assert site.plan(everything=True)["refused"]
    stop(site, "broker-3")
    assert site.plan()["refused"]


@pytest.mark.parametrize("count", [{}, {COUNT: 5}])
def test_the_partitions_of_the_metadata_topic_stay_declared(site, count):
    site.inventory.set("all", kafka_broker_properties=TIERED | count)
    (step,) = site.plan()["next_steps"]
    assert step["text"].startswith(f"Set {COUNT}: 3 in kafka_broker_properties")
    site.inventory.set("all", kafka_broker_properties={**TIERED, COUNT: 3})
    plan = site.plan()
    assert (plan["refused"], plan["restart"]) == (False, BROKERS)
    assert "rsm.config.key.prefix" in plan["lines"][-1]
    assert "does not move" in plan["lines"][-1]


def test_a_tiered_cluster_that_stays_as_it_is_gets_no_line(site):
    site.inventory.set("all", kafka_broker_properties={**TIERED, **EXTRA})
    assert site.plan()["lines"] == ["orders: no differences, nothing to do."]
    assert not site.plan(everything=True)["refused"]


def test_the_folders_of_removed_plug_ins_are_named(site):
    answer(site)
    lines = ["-RequiresMountsFor=/var/lib/kafka/data /srv/cache /srv/kept", "+RequiresMountsFor=/srv/kept"]
    site.inventory.set("all", kafka_plugin_dirs=["/srv/kept"])
    site.hostvars["broker-3"]["__kafka_compared"] = compared({"held": [{"path": UNIT, "lines": lines}]})
    site.state("broker-3")["kafka"]["class_path"] += ":/opt/kafka/plugin/plugin-a.jar-12/*"
    site.state("broker-3")["properties"]["remote.log.storage.manager.class.path"] = (
        "/opt/kafka/plugin/plugin-b.tar-34/*"
    )
    (line,) = [line for line in site.plan()["lines"] if "plug-ins" in line]
    assert line.startswith("broker-3: these folders of plug-ins stay")
    assert ": /opt/kafka/plugin/plugin-a.jar-12, /opt/kafka/plugin/plugin-b.tar-34, /srv/cache. " in line


def test_a_shorter_retention_never_says_that_nothing_is_at_stake(site):
    site.inventory.set("all", kafka_broker_properties={**TIERED, **EXTRA, "log.retention.ms": 1000})
    for host in BROKERS:
        site.hostvars[host]["__kafka_data"] = {"beyond": {"log.retention.ms": {"bytes": 0, "of": 100, "own": []}}}
    line = site.plan()["lines"][0]
    assert ("none" in line, "the remote tier is not counted, and is deleted first" in line) == (False, True)
