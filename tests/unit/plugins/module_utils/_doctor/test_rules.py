"""Each rule of the doctor: with its fault, it gives the first finding, and names the host."""

from __future__ import annotations

import re
from dataclasses import fields, replace
from pathlib import Path

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.case import Limits, choose_limits, choose_readers
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.case_state import Group, Position, Reading
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.diagnosis import RULES
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.report import render_report
from tests.unit.plugins.module_utils._doctor.faults import call, delay, deny, examine, hold, put, read, rebalance, stand
from tests.unit.plugins.module_utils._doctor.slow_faults import SLOW_CASES
from tests.unit.plugins.module_utils._doctor.test_case_workers import CASES as WORKER_CASES
from tests.unit.plugins.module_utils._doctor.test_rejections import FAULTS as REJECTIONS
from tests.unit.plugins.patient import BROKERS, END, GIB, IDS, NOW, REFUSED, Patient

ROOT = Path(__file__).resolve().parents[5]
DATA, METADATA = "/var/lib/kafka/data", "/var/lib/kafka/metadata"
LOCK = {"run": "r", "who": "ben", "since": NOW, "age_seconds": 5, "until": NOW + 9, "left_seconds": 9}
RECOVERY = {"recovering": True, "logs": 9, "recovered": 2, "directories": [DATA]}
ROUND = {"time": NOW, "probes": [{"node_id": 12, "broker": "broker-2", "state": "failed", "stage": "login"}]}
KILLED = {**END, "how": "killed", "status": "9/KILL"}
B1, B2, B3, C1, C2 = "broker-1", "broker-2", "broker-3", "controller-1", "controller-2"


def shift_clock(host, seconds):
    return put(host, "report", "clock", time=NOW + seconds)


def switch_canary(patient):
    patient.model = replace(patient.model, clusters={"orders": replace(patient.model.clusters["orders"], canary=True)})


def certificate(**values):
    return {"path": "/etc/kafka/tls/node.pem", "flaw": "", "ends": NOW + 9e6, "loaded": False, **values}


def record(*places):
    voters = [
        {"node_id": number, "endpoints": [{"name": "CONTROLLER_TLS", "host": place, "port": 9095}]}
        for number, place in enumerate(places, 1)
    ]
    return put(C1, metadata_log={"epoch": 3, "offset": 9, "voters": voters})


def scrape(gaps=(), polls=(), **values):
    target = {"job": "kafka_exporter", "cluster": "orders", "instance": "monitor-1", "error": "", "seconds": 1}
    target |= {"timeout": 45, "samples": 900, "sample_limit": 2000, **values}
    return put("monitor-1", scrapes={"error": "", "targets": [target], "gaps": gaps, "polls": polls})


BUILTIN, LATE = "kafka_exporter_implementation: builtin", "context deadline exceeded"
MOVED = [call("fence", C1, C2), record("old-1", "old-2", "controller-3")]
MISMATCH = certificate(flaw="Hostname mismatch, certificate is not valid for 'controller-1'.")
GAVE_UP = "[BrokerLifecycleManager id=13] Shutting down because we were unable to register with the controller quorum."
UNSAFE = "java.lang.InternalError: a fault occurred in an unsafe memory access operation"
SHORTER = call("wait_for", B3, broker_1=100, broker_2=120, broker_3=90)
FREE_SPACE = "kraftops.kafka.free_space -e kafka_confirm_data_loss=orders:clicks"


def fill(free, **sizes):
    def fault(patient):
        put(B2, "disks", METADATA, free=free * GIB)(patient)
        patient.hosts[B2]["topic_sizes"] = {"/var/lib/kafka": {topic: size * GIB for topic, size in sizes.items()}}

    return fault


# The first rule, its hosts, words of the finding, and the faults.
CASES = [
    *SLOW_CASES,
    ("host_down", [B1], "0 of 4 connections", [call("stop", B1), call("lose", B1)]),
    ("host_down", [C1], "timed out", [call("stop", C1), call("lose", C1)]),
    ("host_unreadable", [B1], "its node works", [call("lose", B1)]),
    ("host_unreadable", ["monitor-1"], "alerts may reach no one", [call("lose", "monitor-1")]),
    ("disk_full", [B2], "0 bytes of 100 GiB", [call("stop", B2, end=END), put(B2, "disks", METADATA, free=0)]),
    ("disk_full", [B2], "3 of 1000 inodes", [put(B2, "disks", METADATA, free_inodes=3)]),
    ("disk_full", [B2], "Ansible cannot run", [call("stop", B2), call("lose", B2, "mkdir: No space left on device")]),
    ("disk_full", [B2], FREE_SPACE, [call("stop", *BROKERS), fill(0, orders=9, clicks=90)]),
    ("disk_full", [B2], "topics: c (80 GiB), d (9 GiB), b (2 GiB)'", [fill(0, a=1, b=2, c=80, d=9)]),
    ("disk_full", [B2], "files that are not Kafka's", [fill(0, clicks=9)]),
    ("disk_full", [B2], "files that are not Kafka's", [fill(0, __consumer_offsets=90, clicks=9)]),
    ("disk_filling", [B2], FREE_SPACE, [fill(10, clicks=80)]),
    ("kafka_failed", [B3], "a disk was full", [call("stop", B3, end=END), put(B3, last_words=UNSAFE)]),
    ("kafka_failed", [B3], "a disk was full", [call("stop", B3, end={**END, "printed": ["No space left on device"]})]),
    (
        "quorum_awaited",
        [B3],
        "is waiting for the quorum",
        [call("stop", B3, end=END, pid=7), call("stop", C1, C2), put(B3, last_words=GAVE_UP)],
    ),
    ("quorum_awaited", [B3], "has a leader now", [call("stop", B3, end=END), put(B3, last_words=GAVE_UP), SHORTER]),
    (
        "kafka_recovering",
        [B3],
        "2 of 9",
        [call("stop", B3, end=END, pid=7), put(B3, last_words=GAVE_UP), put(B3, "process", recovery=RECOVERY)],
    ),
    ("kafka_restarted", [B3], "unable to register", [put(B3, "units", "kafka", end=END), put(B3, last_words=GAVE_UP)]),
    ("disk_filling", [B2], "nearly full", [put(B2, "disks", METADATA, free=2 * GIB)]),
    (
        "directory_unusable",
        [B2],
        "is not mounted",
        [call("stop", B2), put(B2, "report", "directories", 1, mountpoint="/", meta=None, entries=0)],
    ),
    ("directory_unusable", [B2], "is read-only", [put(B2, "report", "directories", 1, options=["ro"])]),
    ("directory_unusable", [B2], "another cluster", [put(B2, "report", "directories", 1, "meta", cluster_id="x")]),
    ("disk_errors", [B3], "sdb", [put(B3, "kernel", messages=[[NOW, "I/O error, dev sdb, sector 8"]])]),
    (
        "clock_far_off",
        [C1],
        "behind",
        [shift_clock(C1, -4000), put(C1, certificates=[certificate(flaw="not yet valid")])],
    ),
    ("clock_off", [B3], "3 seconds ahead", [shift_clock(B3, 5)]),
    ("clock_unsynchronised", [B3], "chrony", [put(B3, "report", "clock", synchronized=False)]),
    (
        "certificate_invalid",
        [C2],
        "has expired",
        [call("stop", C2), put(C2, certificates=[certificate(flaw="certificate has expired")])],
    ),
    (
        "certificate_invalid",
        [C2],
        "started with",
        [put(C2, certificates=[certificate(), certificate(ends=NOW - 1, loaded=True)])],
    ),
    ("certificate_expiring", [C2], "in 1 day", [put(C2, certificates=[certificate(ends=NOW + 86400)])]),
    (
        "certificate_expiring",
        [C2],
        "rolling_restart",
        [put(C2, certificates=[certificate(), certificate(ends=NOW + 9, loaded=True)])],
    ),
    (
        "port_taken",
        [B1],
        "nginx",
        [
            call("stop", B1),
            put(
                B1,
                "report",
                listeners=[{"port": 9094, "pid": 9, "unit": "nginx.service", "user": "www", "command": "nginx"}],
            ),
        ],
    ),
    ("kafka_failed", [B3], "killed for lack of memory", [call("stop", B3, end={**KILLED, "out_of_memory": True})]),
    (
        "kafka_failed",
        [B3],
        "Killed process 7",
        [call("stop", B3, end=KILLED), put(B3, "kernel", messages=[[NOW - 31, "Killed process 7 (java)"]])],
    ),
    (
        "kafka_failed",
        [B3],
        "probably for lack",
        [call("stop", B3, end=KILLED, memory_limit=GIB), put(B3, "kernel", kills=1)],
    ),
    ("kafka_failed", [B3], "who sent SIGKILL", [call("stop", B3, end=KILLED)]),
    (
        "kafka_failed",
        [B3],
        "out of heap",
        [call("stop", B3, end={**END, "printed": ["Terminating due to java.lang.OutOfMemoryError"]})],
    ),
    (
        "kafka_failed",
        [B3],
        "Invalid value",
        [call("stop", B3, end={**END, "seconds": 99999}), put(B3, last_words="Invalid value x")],
    ),
    ("kafka_failed", [B3], "restarted it 2 times", [call("fence", B3), put(B3, "units", "kafka", end=END, restarts=2)]),
    (
        "copy_short",
        [B3],
        "pinned-0 ends at offset 90 there, while broker-2 ends at offset 120",
        [call("stop", B3, end=KILLED), call("wait_for", B3, broker_1=100, broker_2=120, broker_3=90)],
    ),
    ("copy_short", [B3], "pinned-0", [call("stop", B3, pid=7), put(B3, "report", kafka_active=False), SHORTER]),
    ("broker_held", [B3], "hold.conf", [call("stop", B3), call("hold", B3)]),
    ("kafka_restarted", [B3], "is running again", [put(B3, "units", "kafka", end=KILLED, restarts=1)]),
    ("kafka_stopped", [C1, C2], "the quorum is lost", [call("stop", C1, C2)]),
    ("kafka_stopped", [B1], "masked", [call("stop", B1, masked=True)]),
    (
        "kafka_stopped",
        [B1],
        "not set up",
        [call("stop", B1, exists=False), put(B1, certificates=[certificate(flaw="no file")])],
    ),
    (
        "kafka_suspended",
        [B1],
        "SIGSTOP",
        [call("fence", B1), put(B1, "process", suspended=True), call("block", B1, B2)],
    ),
    ("kafka_recovering", [B1], "2 of 9", [call("stop", B1, pid=7), put(B1, "process", recovery=RECOVERY)]),
    ("directory_offline", [B2], DATA, [call("change", failed_directories={12: [DATA]})]),
    ("kafka_not_answering", [B1], "gc.log", [call("fence", B1), put(B1, "answer", error=REFUSED)]),
    ("kafka_not_answering", [B1], "is starting", [put(B1, "answer", error=REFUSED), put(B1, "process", uptime=20)]),
    (
        "name_wrong",
        [B3],
        "10.0.0.1, but to 10.0.0.11",
        [put(B3, "report", "names", B1, addresses=["10.0.0.1"]), call("block", B1, B3)],
    ),
    ("name_wrong", [B3], "127.0.0.1", [put(B3, "report", "names", B1, addresses=["127.0.0.1"])]),
    ("name_wrong", [C1], "nothing (unknown)", [put(C1, "report", "names", C2, addresses=[], error="unknown")]),
    ("port_blocked", [B1, B3], "9096 of broker-1 is blocked for broker-3", [call("block", "broker-1:9096", B3)]),
    ("port_blocked", [C2], "controller port", [call("block", C2, *IDS), call("fence", C2)]),
    (
        "port_blocked",
        [B2],
        "cannot reach any port",
        [call("block", "", B2), call("block", B2, *IDS), call("fence", B2)],
    ),
    ("clients_port_blocked", [B3], "9094", [call("block", "broker-3:9094", B1, B2)]),
    ("scrape_blocked", [B3, "monitor-1"], "9100", [call("block", "broker-3:9100", "monitor-1")]),
    ("quorum_lost", [C1, C2, "controller-3"], "no active controller", [call("fence", C1, C2)]),
    ("controllers_moved", [C1, C2], "is controller-1, but the metadata log has old-1", MOVED),
    (
        "controllers_moved",
        [C1, C2],
        "point the name old-1 to the host",
        [call("stop", C1, C2), MOVED[1], put(C1, certificates=[MISMATCH])],
    ),
    ("quorum_lost", [C1, C2, "controller-3"], "Bring", [call("fence", C1, C2), record("old-1", C2, "controller-3")]),
    ("voter_behind", [C1], "2 of 3 voters", [call("fence", C1)]),
    ("broker_fenced", [B2], "under-replicated", [call("fence", B2)]),
    (
        "partitions_offline",
        [B1],
        "single-0",
        [call("add_topic", "single", (11,)), call("fence", B1), call("change", serving=frozenset((11, 12, 13)))],
    ),
    (
        "partitions_under_minimum",
        [B1, B2],
        "6 partitions",
        [call("fence", B1, B2), call("change", serving=frozenset((11, 12, 13)))],
    ),
    (
        "partitions_under_replicated",
        [B1],
        "6 partitions",
        [call("fence", B1), call("change", serving=frozenset((11, 12, 13)))],
    ),
    (
        "partitions_moving",
        [B2],
        "orders-1",
        [call("change", adding={"orders-1": [12]}, throttled_brokers=frozenset([11]))],
    ),
    ("brake_on", [B1], "disk space is short on broker-1", [call("change", brake=["11"])]),
    ("brake_on", [], "free_space has not finished", [call("change", brake=["free_space"])]),
    ("throttle_left", [B1], "balance", [call("change", throttled_brokers=frozenset([11]))]),
    ("no_spare_replica", [B1, B2], "pair: 2 replicas", [call("add_topic", "pair", (11, 12))]),
    ("no_spare_replica", [B1, B2], "kafka.balance", [call("add_topic", "__transaction_state", (11, 12))]),
    (
        "racks_crowded",
        [B1, "node 14"],
        "2 of 3 replicas in rack a",
        [call("add_topic", "t", (11, 14, 12)), call("change", racks={11: "a", 12: "b", 13: "c", 14: "a"})],
    ),
    ("skew", BROKERS, "broker-1 has 72", [call("add_topic", "hot", *[(11, 12, 13)] * 70)]),
    ("node_unknown", ["node 14"], "kafka_remove=14", [call("change", racks={11: "a", 12: "b", 13: "c", 14: "a"})]),
    ("consumer_stalled", [B2], "has committed nothing new", [read(waits=900)]),
    ("consumer_stalled", [B2], "no members", [read("Empty", waits=3600)]),
    ("consumer_stuck", [B2], "in partition 0", [read(waits=900, topic_idle=3)]),
    ("consumer_held", [B2], "is waiting for an open transaction", [read(waits=900, unheld=0)]),
    ("consumer_abandoned", [B2], "1 day", [read("Empty", waits=86400)]),
    ("consumer_overtaken", [B2], "7 were deleted", [read(lost=7)]),
    ("consumer_near_retention", [B2], "retention", [read(waits=120, headroom=0.05)]),
    ("consumer_lagging", [B2], "5000 messages", [read(lag=5000, waits=60)]),
    ("transaction_hanging", [], "transaction import does not end", [hold(900)]),
    ("transaction_open", [], "open for 2 minutes", [hold(120)]),
    ("canary_failing", [B2], "stage login", [switch_canary, put("monitor-1", canaries={"orders": ROUND})]),
    ("log_level_left", [B1], "kafka is TRACE", [put(B1, "answer", verbose={"kafka": "TRACE"})]),
    ("requests_denied", [B1], "3 x User:shop from 10.0.0.12 may not WRITE Topic pay", [deny("WRITE", "Topic", "pay")]),
    (
        "reading_denied",
        [B1],
        "User:shop may not READ group billing",
        [stand(3600), deny("READ", "Group", "billing")],
    ),
    (
        "replica_throttled",
        [B3],
        "follower.replication.throttled.rate is 1 KiB/s on broker-3",
        [call("fall_behind", B3, "orders"), call("throttle", "orders", "follower", "*", B3)],
    ),
    ("quota_reached", [B1], "producer_byte_rate slows down user shop", [delay("Produce", 9000, user="shop")]),
    ("quota_reached", [B1], "2 connections for more than 30", [put(B1, "metrics", "held", Produce=2)]),
    ("group_rebalancing", [B1], "billing keeps rebalancing", [rebalance()]),
    ("gc_time_high", [C1], "50% of the last 60 seconds", [put(C1, "pauses", paused=30)]),
    ("log_cleaner_dead", [B2], "1 dead thread", [put(B2, "metrics", dead_cleaners=1)]),
    (
        "partitions_uncleanable",
        [B2],
        "recently: prices-0",
        [put(B2, "metrics", uncleanable={DATA: 1}), put(B2, "logs", uncleanable=["prices-0"])],
    ),
    ("logins_failed", [B1], "2 x from", [put(B1, "logs", logins=[["from 10.0.0.9: wrong", 2]])]),
    ("errors_logged", [B1], "Oops", [put(B1, "logs", errors=[{"count": 1, "text": "Oops", "last": NOW}])]),
    ("service_down", ["monitor-1"], "prometheus", [put("monitor-1", "units", "prometheus", pid=0)]),
    ("node_unread", [B2], "timed out", [call("change", silent={12: "timed out"})]),
    ("cluster_unread", [], "timed out", [call("change", stale="timed out")]),
    ("prometheus_not_answering", ["monitor-1"], "503", [put("monitor-1", scrapes={"error": "status 503"})]),
    ("scrape_over_limit", ["monitor-1"], BUILTIN, [scrape(error=LATE, seconds=45), read(waits=900)]),
    ("scrape_over_limit", [B1], "prometheus_scrape_timeout", [scrape(job="kafka", instance=B1, error=LATE)]),
    ("scrape_failing", ["monitor-1"], "-u kafka_exporter-orders", [scrape(error="status 503")]),
    ("scrape_near_limit", ["monitor-1"], BUILTIN, [scrape(seconds=37), read(lag=5000, waits=60)]),
    ("scrape_near_limit", ["monitor-1"], "1601 samples", [scrape(samples=1601)]),
    ("scrape_near_limit", ["monitor-1"], "klag-exporter", [scrape(polls=[{"cluster": "orders"}])]),
    ("lag_incomplete", ["monitor-1"], "broker-2 did not", [scrape([{"cluster": "orders", "id": "12"}])]),
    ("lag_incomplete", ["monitor-1"], "Blind", [scrape([{"cluster": "orders", "alertname": "KafkaExporterBlind"}])]),
    (
        "scrape_blocked",
        [B3, "monitor-1"],
        "9404",
        [
            call("block", "broker-3:9404", "monitor-1"),
            scrape(job="kafka", instance=B3, error=f'Get "http://broker-3:9404/metrics": {LATE}'),
        ],
    ),
    ("files_running_out", [B1], "900 of 1000", [put(B1, "process", files=900)]),
    ("restart_pending", [B1], "jvm.options", [put(B1, "process", pending=["jvm.options"])]),
    (
        "java_replaced",
        [B1],
        "still runs Java 21.0.12+7",
        [put(B1, "process", java_update={"running": "21.0.12+7", "installed": "21.0.13+2"})],
    ),
    ("run_in_progress", [B1], "ben", [put(B1, "process", lock=LOCK)]),
]
HARMLESS = {
    "debian's own name": [put(B1, "report", "names", B1, addresses=["127.0.1.1"])],
    "a second address": [put(B1, "report", "names", B2, addresses=["10.0.0.12", "fd00::12"])],
    "a slow answer": [put(B1, "report", "clock", asked=NOW - 30, answered=NOW + 30, time=NOW + 20)],
    "an old failure": [put(B3, "units", "kafka", end={**KILLED, "seconds": 4000}, restarts=1)],
    "errors of a start": [put(B1, "logs", errors=[{"count": 3, "text": "Oops", "last": NOW - 4990}])],
    "a busy moment": [
        put(C1, "logs", errors=[{"count": 3, "text": "Exceptionally slow controller event", "last": NOW}])
    ],
    "a scrape at 80 % of its limits": [scrape(seconds=36, samples=1600)],
    "no sample limit": [scrape(sample_limit=0)],
    "fresh lag": [read(lag=5000)],
    "a file system without inodes": [put(B2, "disks", METADATA, inodes=0, free_inodes=0)],
    "a program that this system lacks": [put(B1, "units", "kafka_mtail", exists=False, pid=0)],
}


@pytest.mark.parametrize(("rule", "hosts", "words", "faults"), CASES, ids=[f"{case[0]}: {case[2]}" for case in CASES])
def test_the_first_finding_names_the_cause_and_the_host(rule, hosts, words, faults):
    report = examine(faults)
    first = [*report["problems"], *report["risks"]][0]
    assert (first["rule"], first["hosts"]) == (rule, hosts)
    assert words in str(first)
    assert first["evidence"]
    assert first["command"]
    assert not re.search(r"systemctl (re)?start kafka\b", str(report)), "that passes no gate"


def test_every_rule_has_a_case_and_a_runbook():
    assert sorted(rule.name for rule in RULES) == sorted({case[0] for case in [*CASES, *WORKER_CASES]} | {*REJECTIONS})
    assert [rule.runbook for rule in RULES if not (ROOT / "docs/runbooks" / f"{rule.runbook}.md").exists()] == []


@pytest.mark.parametrize("faults", [[], *HARMLESS.values()], ids=["healthy", *HARMLESS])
def test_no_finding(faults):
    assert render_report(examine(faults)) == ["orders: no problem and no risk found."]


def test_the_scrape_of_a_stopped_node_is_no_finding():
    assert examine([call("stop", B1), scrape(job="kafka", instance=B1, error=LATE)]) == examine([call("stop", B1)])


def test_a_broker_that_waits_for_its_quorum_has_no_cause_to_fix():
    report = examine([call("stop", B3, end=END), call("stop", C1, C2), put(B3, last_words=GAVE_UP)])
    assert "Fix the cause" not in str(report)


def test_two_causes_come_before_all_effects():
    report = examine([call("stop", B2, end=END), put(B2, "disks", METADATA, free=0), call("stop", C1)])
    rules = [item["rule"] for item in report["problems"]]
    assert rules == ["disk_full", "kafka_failed", "kafka_stopped", "voter_behind", "partitions_under_replicated"]
    assert report["problems"][0]["effects"] == ["Kafka exited with an error", "6 partitions are under-replicated"]


def test_no_advice_works_against_the_return_to_the_recorded_addresses():
    problems = examine([*MOVED, put(C1, certificates=[MISMATCH])])["problems"]
    assert [item["rule"] for item in problems if "Renew" in item["advice"] or "Bring the" in item["advice"]] == []
    assert problems[0]["command"].endswith("kraftops.kafka.site")


def keep_security(patient):
    node = replace(patient.model.nodes[B1], found_properties={"listeners": "SSL://:9093"})
    patient.model = replace(patient.model, nodes={**patient.model.nodes, B1: node})


@pytest.mark.parametrize("state", [{"flaw": "certificate has expired"}, {"ends": NOW + 86400}])
@pytest.mark.parametrize(
    ("path", "faults", "advice", "playbook"),
    [
        ("/etc/kafka/tls/node.pem", [], "Renew it", "site"),
        ("/etc/kafka/tls/trust.pem", [], "Replace the CA", "replace_authority"),
        ("/etc/monitoring_tls/host.pem", [], "Renew it", "site"),
        ("/etc/monitoring_tls/host.pem", [keep_security], "Renew it", "site"),
        ("/etc/monitoring_tls/trust.pem", [], "monitoring CA", "site"),
        ("/etc/kafka_connect/tls/worker.pem", [keep_security], "worker's certificate", "connect"),
        ("/etc/kafka_connect/tls/trust.pem", [], "workers' CA", "connect"),
        ("/etc/kafka/tls/listener-public.pem", [], "on the control node", "certificates"),
        ("/etc/kafka/found/broker.p12", [keep_security], "on the host", "site"),
    ],
)
def test_the_advice_renews_that_kind_of_certificate(state, path, faults, advice, playbook):
    report = examine([*faults, put(B1, certificates=[certificate(path=path, **state)])])
    [finding] = [item for item in report["problems"] + report["risks"] if path in item["what"]]
    assert advice in finding["advice"]
    assert finding["command"].endswith(f"kraftops.kafka.{playbook}")


def test_a_monitoring_certificate_does_not_explain_a_silent_node():
    expired = certificate(path="/etc/monitoring_tls/host.pem", flaw="certificate has expired")
    report = examine([put(B1, certificates=[expired]), put(B1, "answer", error=REFUSED)])
    assert "kafka_not_answering" in [item["rule"] for item in report["problems"]]


@pytest.mark.parametrize("security", ["plaintext", "tls+scram", "found"])
@pytest.mark.parametrize(
    ("rule", "faults"),
    [(case[0], case[3]) for case in CASES if case[0] in ("quota_reached", "old_data_read", "load_uneven")],
)
def test_quotas_are_advised_in_the_inventory_only_where_it_accepts_them(security, rule, faults):
    def declare(patient):
        cluster = replace(patient.model.clusters["orders"], security=security)
        patient.model = replace(patient.model, clusters={"orders": cluster})

    report = examine([declare, *faults])
    [advice] = [item["advice"] for item in report["problems"] + report["risks"] if item["rule"] == rule]
    assert ("kafka_quotas" in advice) == (security != "plaintext")
    assert ("kafka-configs --alter" in advice) == (security == "plaintext")


def test_recorded_addresses_are_no_finding_while_there_is_a_quorum():
    assert examine([record("old-1", "old-2", "old-3")])["problems"] == []


@pytest.mark.parametrize(
    ("faults", "command"),
    [
        ([call("stop", B1)], "site"),
        ([call("stop", B1, masked=True)], "site"),
        ([call("stop", B1, end=END)], "site"),
        ([call("change", failed_directories={12: [DATA]})], "rolling_restart --limit broker-2"),
        (
            [
                call("change", failed_directories={12: [DATA]}),
                put(B2, "report", "directories", 1, meta=None, entries=0),
            ],
            "replace -e kafka_replace=broker-2",
        ),
    ],
)
def test_a_playbook_starts_kafka(faults, command):
    found = [item for item in examine(faults)["problems"] if item["rule"].startswith(("kafka_", "directory_offline"))]
    assert [item["command"] for item in found] == [f"ansible-playbook -i 'my inventory' kraftops.kafka.{command}"]


def test_a_failure_that_is_over_comes_after_a_present_one():
    report = examine([put(B3, "units", "kafka", end=KILLED, restarts=1), read(waits=900)])
    assert [item["rule"] for item in report["problems"]] == ["consumer_stalled", "kafka_restarted"]


def test_a_full_monitoring_host_is_no_problem_of_kafka():
    report = examine([put("monitor-1", "disks", "/var/lib/prometheus", free=0)])
    assert (report["problems"], [item["rule"] for item in report["risks"]]) == ([], ["disk_full"])


def test_a_clients_port_that_no_broker_may_reach_is_unchecked():
    report = examine([call("block", f"{broker}:9094", *BROKERS) for broker in BROKERS])
    assert (report["problems"], len(report["unchecked"])) == ([], 1)


def test_an_old_round_of_the_canary_does_not_count():
    report = examine([switch_canary, put("monitor-1", canaries={"orders": {**ROUND, "time": NOW - 400}})])
    assert (report["problems"], report["unchecked"]) == (
        [],
        ["whether clients can use orders: no recent canary result was read"],
    )


def test_what_was_not_read_is_listed():
    report = examine([put(B3, unread={"logs": "no such folder"}), call("change", silent={12: "timed out"})], [B3])
    assert report["unchecked"] == [
        "everything on controller-1, controller-2, controller-3 and 2 more: outside --limit",
        "Kafka's logs on broker-3: no such folder",
        "disks, throttles and groups of broker-2: timed out",
    ]


def test_a_name_of_a_client_stays_text():
    name = "a'; rm -rf /\x1b[2J\n{{ 1 }}"
    stalled = Reading(name, "orders", (Position(0, 50, older=((900, 50),)),))
    report = examine([call("change", groups={name: Group("Stable")}, readings=(stalled,))])
    assert report["problems"][0]["command"].endswith("--group='a'\"'\"'; rm -rf /\x1b[2J\n{{ 1 }}'")
    assert "\x1b" not in "".join(render_report(report))


def test_a_command_names_the_inventory_of_the_run():
    [risk] = examine([put(B1, "process", pending=["x"])])["risks"]
    assert risk["command"] == "ansible-playbook -i 'my inventory' kraftops.kafka.plan"


def test_the_cluster_is_read_by_a_broker_that_follows():
    patient = Patient()
    patient.stop(B1)
    patient.hosts[B2]["answer"]["astray"] = "does not follow"
    assert choose_readers(patient.open_cases()) == {B3: [B1, B2]}
    assert choose_readers(patient.open_cases([C2])) == {C2: []}


def test_the_limits_are_those_of_the_alerts():
    files = [yaml.safe_load(path.read_text(encoding="utf-8")) for path in (ROOT / "templates/rules").glob("*.yml")]
    declared = {name: item["default"] for file in files for name, item in file.get("thresholds", {}).items()}
    declared["scale"] = yaml.safe_load((ROOT / "roles/prometheus/defaults/main.yml").read_bytes())[
        "prometheus_time_scale"
    ]
    assert vars(Limits()) == {item.name: declared[item.name] for item in fields(Limits)}
    assert choose_limits({"skew": 0.5, "lag_messages": 1}) == Limits(skew=0.5)


@pytest.mark.parametrize(("seconds", "is_reported"), [(5, False), (9000, True)])
def test_a_port_of_a_node_that_keeps_crashing_is_not_called_blocked(seconds, is_reported):
    crashed = put(B3, "units", "kafka", end={**END, "seconds": seconds}, restarts=2)
    report = examine([crashed, call("block", "broker-3:9404", "monitor-1")])
    assert ("scrape_blocked" in [risk["rule"] for risk in report["risks"]]) == is_reported
