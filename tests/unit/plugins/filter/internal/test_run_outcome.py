"""The last lines of a run, from the model of a real inventory."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.reports import run_outcome
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.components import format_components


def compared(**components):
    return {"components": {name: {"changed": changed} for name, changed in components.items()}}


@pytest.fixture
def outcome(inventory):
    """Return the lines of a run whose nodes all have one result; `more` has further results by host."""

    def run(result, *, new=False, check=False, live=(), undone=(), **more):
        checked = inventory.check()
        nodes = list(checked["model"]["nodes"])
        common = {
            "ansible_inventory_sources": ["/my site/inventory"],
            "__kafka_check": {"answers": {"orders": ["orders: tolerates something."]}},
            "__kafka_preflight": {"nodes": {host: {"started": not new} for host in nodes}},
        }
        hostvars = {host: {**common, "__kafka_compared": compared(kafka=new)} for host in nodes}
        hostvars["monitor-1"] = {**common, "__kafka_compared": compared(prometheus=new)}
        for host, results in more.items():
            hostvars[host.replace("_", "-")].update(results)
        cluster = {"nodes": {host: {"result": result} for host in nodes}, "live": [{"key": key} for key in live]}
        return run_outcome(
            checked["model"], hostvars, {"check_mode": check, "undone": undone, "clusters": {"orders": cluster}}
        )

    return run


def test_a_first_start_ends_with_what_applications_need(inventory, outcome):
    inventory.set("all", kafka_security="tls+scram", kafka_tls_dir="/ca")
    done = {"__kafka_users_done": {"changed": True, "users": ["shop"]}, "__kafka_topics_created": {"created": ["a"]}}
    grafana = {"__grafana_served": {"protocol": "https", "port": "3001", "root_url": ""}}
    assert [" ".join(line.split()) for line in outcome("started", new=True, broker_1=done, monitor_1=grafana)] == [
        "orders: 6 nodes started; kafka set up; users changed; 1 topic created.",
        "monitor-1: prometheus set up.",
        *("", "orders: tolerates something.", ""),
        "Cluster orders has started.",
        "bootstrap servers: broker-1:9094,broker-2:9094,broker-3:9094",
        "protocol: SASL_SSL, with the mechanism SCRAM-SHA-512",
        "CA certificate: /ca/ca.crt (give it to clients)",
        "CA key: /ca/ca.key (encrypt it and BACK IT UP: without it, no certificate can be renewed)",
        "users: shop",
        "topics: a",
        "Grafana: https://monitor-1:3001",
        "Prometheus: http://monitor-1:9090",
        "Next:",
        "ansible-playbook -i '/my site/inventory' kraftops.kafka.status",
    ]


def test_what_is_not_there_is_not_promised(inventory, outcome):
    inventory.set("all", kafka_security="plaintext")
    text = "\n".join(outcome("started", new=True, undone=["monitor-1: dropped out of this run"]))
    assert "kafka set up, except as listed below" in text
    assert "broker-1:9092" in text
    assert "PLAINTEXT: everyone on the network may do everything" in text
    assert [word for word in ("ca.", "Grafana", "Prometheus", "monitor-1") if word in text] == []


@pytest.mark.parametrize(
    ("result", "options", "line"),
    [
        ("started", {}, "orders: 6 nodes started."),
        ("started", {"new": True, "check": True}, "orders: without --check: 6 nodes started; kafka set up."),
        ("restarted", {"live": ["b", "a", "a"]}, "orders: 6 nodes restarted; a, b set live."),
        ("unchanged", {"check": True}, "orders: no node would be set up or restarted."),
    ],
)
def test_other_runs_have_one_line_for_a_cluster_and_one_for_a_monitoring_host(outcome, result, options, line):
    first, second = outcome(result, **options)
    assert (first, second.partition(":")[0]) == (line, "monitor-1")


def test_new_hosts_share_one_line_of_the_plan():
    new = {"host": ["create user kafka", "write /a"], "kafka_tls": ["create group x"], "kafka": ["format /d"]}
    assert format_components({"a": new, "b": new, "c": {"host": new["host"]}}) == [
        "a, b: new: set up host, kafka_tls, kafka; format /d",
        "c: host: create user kafka",
        "  write /a",
    ]
