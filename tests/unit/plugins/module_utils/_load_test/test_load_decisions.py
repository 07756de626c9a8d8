"""When a load test is refused, how it stays within its bounds, and what it concludes."""

from __future__ import annotations

from dataclasses import replace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.snapshot import Snapshot
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import Partition
from ansible_collections.kraftops.kafka.plugins.module_utils._load_test.plan import plan_test
from ansible_collections.kraftops.kafka.plugins.module_utils._load_test.report import report_test
from ansible_collections.kraftops.kafka.plugins.module_utils._load_test.rounds import plan_round
from ansible_collections.kraftops.kafka.plugins.module_utils._load_test.survey import list_faults, measure_growth
from tests.unit.plugins.load_results import OPTIONS, make_results, make_rounds, make_survey
from tests.unit.plugins.patient import BROKERS, make_model
from tools.hosts.access import read_model

MODEL = make_model()
SHORT_OF_CPU = [{"resource": "CPU", "text": "the CPU is saturated"}]


@pytest.mark.parametrize(
    "options", [{}, {"seconds": 600, "message_bytes": 100, "producers": 16}, {"message_bytes": 10**6}]
)
def test_all_rounds_together_stay_within_the_bound(options):
    stored = dict.fromkeys((11, 12, 13), 0)
    for job in plan_test(MODEL, make_results(options={**OPTIONS, **options}))["jobs"].values():
        for planned in (plan_round(job, name) for name in ("replicated", "alone", "latency")):
            for node_id in planned.replicas:
                stored[node_id] += planned.producers * planned.messages * (job["message_bytes"] + 80)
    assert all(14 << 30 < size <= 16 << 30 for size in stored.values())


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"survey": {}}, "broker-3 cannot be read"),
        ({"survey": make_survey(faults=["voter 1 is late"]), "only": ["broker-3"]}, "not healthy: voter 1"),
        ({"cleaned": {"msg": "denied"}}, "cannot clean up after an earlier test: denied"),
        ({"hosts": ["broker-2"]}, "--limit leaves out broker-1, broker-3"),
        ({"options": {**OPTIONS, "max_bytes": "64MiB", "message_bytes": 10**6}}, "fewer than 10 messages"),
    ],
)
def test_a_refusal_starts_no_job(changes, words):
    plan = plan_test(MODEL, make_results(**changes))
    assert words in " ".join(plan["refusals"])
    assert (plan["jobs"], len(plan["next_steps"])) == ({}, 1)


@pytest.mark.parametrize("changes", [{"maintenance": True}, {"properties": {"delete.topic.enable": "false"}}])
def test_the_inventory_of_a_controller_can_forbid_the_test(changes):
    model = replace(MODEL, nodes={**MODEL.nodes, "controller-3": replace(MODEL.nodes["controller-3"], **changes)})
    assert plan_test(model, make_results())["refusals"][0].startswith("controller-3: ")


def test_the_advised_bound_fits_the_fullest_disk():
    survey = make_survey(free_bytes={"/large": 1 << 40, "/small": 1 << 30})
    [step] = plan_test(MODEL, make_results(survey=survey))["next_steps"]
    options = {**OPTIONS, "max_bytes": step["variables"]["kafka_load_test_max_bytes"]}
    assert list(plan_test(MODEL, make_results(survey=survey, options=options))["jobs"]) == BROKERS


@pytest.mark.parametrize("survey", [make_survey(write_rate=9, busy_topics=["orders"]), make_survey(read_rate=1e6)])
def test_traffic_needs_a_confirmation(survey):
    [step] = plan_test(MODEL, make_results(survey=survey))["next_steps"]
    assert step["variables"] == {"kafka_confirm_load_test": "orders"}
    assert plan_test(MODEL, make_results(survey=survey, options={**OPTIONS, "confirmed": True}))["jobs"]


def test_neither_the_canary_nor_retention_is_traffic():
    before = {(topic, 0): 50 for topic in ("__kraftops_canary", "__consumer_offsets", "__own", "expired")}
    assert measure_growth(before, {**dict.fromkeys(before, 80), ("expired", 0): 0}) == {"__own": 30}


def test_a_broker_that_kafka_does_not_list_is_a_fault():
    whole = Snapshot((Partition("orders", 0, 11, (11,), (11,)),), unfenced=frozenset([11]))
    assert list_faults(whole, [11]) == []
    assert list_faults(whole, [11, 12]) == ["brokers that do not serve: 12"]


def test_the_slow_broker_is_named_although_all_leaders_are_equally_slow():
    report = report_test(MODEL, make_results(only=["broker-2"], rounds=make_rounds(31e6, shortages=SHORT_OF_CPU)))
    figures = report["clusters"]["orders"]
    assert (figures["slow_brokers"], figures["is_lower_bound"], figures["mean_latency_ms"]) == (["broker-2"], False, 3)
    assert report["lines"][3].startswith("Limit: CPU; on broker-2, ")
    assert report["lines"][4].startswith("broker-2 is slower than its peers: 31.0 MB/s alone, against 90.0 MB/s")


@pytest.mark.parametrize(
    ("changes", "limit"),
    [({"allowed_rate": 30e6}, "byte bound"), ({"producer_thread": 0.97}, "load generator"), ({}, "unknown")],
)
def test_a_limit_of_the_test_is_not_called_the_capacity(changes, limit):
    lines = report_test(MODEL, make_results(rounds=make_rounds(**changes)))["lines"]
    assert "at least 90.0 MB/s" in lines[1]
    assert lines[3].startswith(f"Limit: {limit};")


def test_a_saturated_disk_is_the_limit_even_at_the_byte_bound():
    rounds = make_rounds(allowed_rate=30e6, shortages=[{"resource": "disk", "text": "the disk is saturated"}])
    figures = report_test(MODEL, make_results(rounds=rounds))["clusters"]["orders"]
    assert (figures["limit"]["resource"], figures["is_lower_bound"]) == ("disk", False)


@pytest.mark.parametrize(
    ("ratio", "throughput", "limit"), [(0.5, "at least 60.0 MB/s", "byte bound"), (2, "30.0 MB/s", "disk")]
)
def test_the_speed_of_the_page_cache_is_not_promised(ratio, throughput, limit):
    lines = report_test(MODEL, make_results(rounds=make_rounds(allowed_rate=30e6, flush_ratio=ratio)))["lines"]
    assert lines[1].startswith(f"Throughput: {throughput}")
    assert lines[3].startswith(f"Limit: {limit};")


def test_the_rule_of_half_applies_with_a_rack_lost():
    results = make_results(survey=make_survey(write_rate=20e6), rounds=make_rounds(shortages=SHORT_OF_CPU))
    assert "40% of the capacity, and 60% without rack a. It should stay" in report_test(MODEL, results)["lines"][4]


@pytest.mark.parametrize("chosen", [["one"], ["one", "two"]])
def test_two_clusters_of_one_combined_node(chosen):
    single = {
        "kafka_node_id": 1,
        "kafka_quorum_sizes": [1],
        "kafka_replication_factor": 1,
        "kafka_min_insync_replicas": 1,
    }
    variables = {host: {**single, "kafka_cluster_name": host} for host in ("one", "two")}
    groups = {group: {"hosts": list(variables)} for group in ("kafka_controllers", "kafka_brokers")}
    model = read_model({**groups, "_meta": {"hostvars": variables}})
    results = make_results(chosen, chosen, survey=make_survey(write_rate=10e6))
    assert [job["replicas"] for job in plan_test(model, results)["jobs"].values()] == [[1]] * len(chosen)
    clusters = report_test(model, results)["clusters"]
    traffic = clusters["one"]["traffic"]
    assert (list(clusters), traffic["share"], traffic["share_after_loss"]) == (chosen, 0.25, None)


def test_one_faster_broker_does_not_make_the_others_slow():
    report = report_test(MODEL, make_results(only=["broker-1"], rounds=make_rounds(400e6)))
    assert report["clusters"]["orders"]["slow_brokers"] == []
