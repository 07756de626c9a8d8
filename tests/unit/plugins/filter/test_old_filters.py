"""Filters take the calls of earlier releases, return the values of then, and name the successor."""

from __future__ import annotations

import importlib

import pytest
from ansible.utils.display import Display

from tests.unit.plugins.filter.internal.test_cluster_plans import SENT, Site
from tests.unit.plugins.filter.internal.test_log_levels_report import HOSTS, Run
from tools.record.filter_signatures import load_filters

DATA = "/var/lib/kafka/data"


def call(name, *given, **named):
    if internal := load_filters().get(f"_{name}"):
        return internal(*given, **named)
    plugin = importlib.import_module(f"ansible_collections.kraftops.kafka.plugins.filter.{name}")
    return plugin.FilterModule().filters()[name](*given, **named)


@pytest.fixture(autouse=True)
def warned(monkeypatch):
    texts = []
    monkeypatch.setattr(Display(), "deprecated", lambda text, **_more: texts.append(text))
    return texts


@pytest.mark.parametrize("name", ["topology", "inventory_check"])
def test_a_model_with_the_callers_defaults_and_the_old_keys(inventory, name):
    inventory.set("broker-1", kafka_port=7000, kafka_properties={"num.io.threads": 4})
    defaults = {"kafka_security": "plaintext", "kafka_port": 8000}
    model = call(name, inventory.groups, inventory.hostvars, defaults)["model"]
    keys = ("client_port", "controller_port", "node_exporter_port", "mtail_port")
    assert [[model["nodes"][host][key] for key in keys] for host in ("broker-1", "broker-2", "controller-1")] == [
        [7000, None, 9100, 3903],
        [8000, None, 9100, 3903],
        [None, 9093, 9100, 3903],
    ]
    assert model["nodes"]["broker-1"]["properties"] == {"num.io.threads": "4"}
    assert model["monitoring_nodes"]["monitor-1"]["node_exporter_port"] == 9100
    assert call("quorum", model)["clusters"]["orders"]["tolerated"] == 1


def test_the_old_keys_show_no_secret(inventory):
    inventory.set("brokers", kafka_properties={"ssl.key.password": "correct horse"})
    assert "correct horse" not in str(call("topology", inventory.groups, inventory.hostvars, {}))


def test_only_the_old_call_warns(inventory, warned):
    call("inventory_check", inventory.groups, inventory.hostvars, "a digest key")
    assert warned == []
    call("inventory_check", inventory.groups, inventory.hostvars, defaults={})
    assert [text.partition(".\x20")[0] for text in warned] == [
        "The argument defaults of kraftops.kafka.inventory_check is deprecated"
    ]


def test_listeners(inventory):
    assert call("listeners", inventory.model(), "broker-1") == {
        "listeners": "CLIENT://:9092",
        "advertised_listeners": "CLIENT://broker-1:9092",
        "protocol_map": "CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT",
        "controller_listener_names": "CONTROLLER",
        "inter_broker_listener_name": "CLIENT",
        "problems": [],
        "warnings": [],
    }
    assert call("listeners", inventory.model(), "unknown-host")["problems"]


def test_health_questions(make):
    assert call(
        "health_questions", make(1, 1).model(), "orders", targets=["broker-1"], unavailable=["controller-1"]
    ) == {
        "brokers": [{"node_id": 11, "address": "broker-1:9092"}],
        "controllers": [{"node_id": 1, "address": "controller-1:9093"}],
        "targets": [{"node_id": 11, "roles": ["broker"]}],
        "unavailable": [1],
    }


def test_lock_hosts_in_both_orders(inventory, warned):
    model = inventory.model()
    assert (call("lock_hosts", model, ["broker-1"]), warned) == (HOSTS[:3], [])
    assert call("lock_hosts", model, ["controller-2", "broker-1"], ["broker-1"]) == ["controller-2"]
    assert call("lock_hosts", model, answered=["broker-1"], hosts=["broker-1"]) == ["broker-1"]
    assert "Use lock_hosts(hosts)." in warned[0]


def test_wish(inventory, warned):
    run = Run(inventory)
    assert call("log_levels_report", inventory.model(), run.hostvars, HOSTS, run.wish, False) == run.tell()
    assert call("log_levels_report", inventory.model(), run.hostvars, HOSTS, wish=run.wish) == run.tell()
    assert warned == ["The argument wish of kraftops.kafka.log_levels_report is deprecated. Use options."]


def test_a_plan_with_foreign_interim_and_dynamic(inventory, warned):
    site = Site(inventory)
    site.override("max.connections", "5")
    inventory.set("brokers", kafka_properties={SENT: 1234})
    model = inventory.model()
    assert call("cluster_plans", model, site.hostvars, HOSTS, foreign="report")["dynamic"] == {"orders": {}}
    plan = call("cluster_plans", model, site.hostvars, HOSTS, foreign="remove")
    assert [(item["key"], item["operation"]) for item in plan["dynamic"]["orders"]["operations"]] == [
        ("max.connections", "delete")
    ]
    interim = plan["interim"]["broker-1"]
    assert interim == {"held": [SENT], "kept": {}}
    assert SENT in call("server_properties", model, "broker-1")["properties"]
    assert SENT not in call("server_properties", model, "broker-1", interim)["properties"]
    assert SENT not in call("server_properties", model, "broker-1", interim=interim)["properties"]
    assert {text.rpartition("Use ")[2] for text in warned} == {"unmanaged.", "staged."}


@pytest.mark.parametrize("limit", [None, {"broker-1"}])
@pytest.mark.parametrize("by_name", [False, True])
def test_an_old_preflight_sends_an_empty_broker_to_the_guard(running, warned, limit, by_name):
    running.stop("broker-1")
    running.wipe("broker-1", DATA)
    running.limit, running.accepted = limit, [f"broker-1:{DATA}"]
    hostvars, others = running.answers()
    given, named = (
        ((), {"others": others, "accept_new_disk": running.accepted}) if by_name else ((others, running.accepted), {})
    )
    result = call("preflight", running.whole_model(), hostvars, *given, **named)
    assert (result["problems"], len(warned)) == ([], 1)
    guard = result["nodes"]["broker-1"]["guard"]
    assert (guard["action"], guard["brokers"]) == ("format", [11])
    assert guard == running.preflight()["nodes"]["broker-1"]["guard"]
