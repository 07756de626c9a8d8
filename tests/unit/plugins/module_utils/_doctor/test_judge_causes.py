"""Causes on the brokers' side come before their effects, and are not blamed for what they cannot cause."""

from __future__ import annotations

import shlex
from dataclasses import replace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.confirmations import check_confirmed
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.case import Limits
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.case_state import Group
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.report import render_report
from tests.unit.plugins.module_utils._doctor.faults import call, delay, deny, examine, put, rebalance, stand
from tests.unit.plugins.patient import BROKERS, NOW, REFUSED

B1, B2, B3 = BROKERS
BEHIND, THROTTLE = call("fall_behind", B3, "orders"), call("throttle", "orders", "follower", "*", *BROKERS)
STALLED, LAGGING = stand(3600), stand(0)
MEMBER = call("change", groups={"billing": Group("Stable", ("10.0.0.12",), ("reader-1",))})
NO_MEMBERS = call("change", groups={"billing": Group("Empty")})
UNDER, STALL, LAG = "partitions_under_replicated", "consumer_stalled", "consumer_lagging"


def limit(**values):
    return lambda patient: setattr(patient, "limits", Limits(**values))


def declare(**policy):
    return lambda patient: setattr(patient, "model", replace(patient.model, consumer_policies={"orders": [policy]}))


# The faults, and the rules of all problems and all risks in their order.
THROTTLES = {
    "on the follower": ([BEHIND, THROTTLE], ["replica_throttled", UNDER], []),
    "on a leader": ([BEHIND, call("throttle", "orders", "leader", "5:11, 0:11", B1)], ["replica_throttled", UNDER], []),
    "a stopped broker": ([call("stop", B3), THROTTLE], ["kafka_stopped", UNDER], ["throttle_left"]),
    "a broker that is not fenced yet": (
        [BEHIND, THROTTLE, put(B3, "answer", error=REFUSED)],
        ["kafka_not_answering", UNDER],
        ["throttle_left"],
    ),
    "a failed directory": (
        [BEHIND, THROTTLE, call("change", failed_directories={13: ["/data"]})],
        ["directory_offline", UNDER],
        ["throttle_left"],
    ),
    "a leader out of reach": (
        [BEHIND, call("throttle", "orders", "leader", "0:11", B1), call("block", "broker-1:9096", B3)],
        ["port_blocked", UNDER],
        ["throttle_left"],
    ),
    "another topic": ([BEHIND, call("throttle", "pay", "follower", "*", B3)], [UNDER], ["throttle_left"]),
    "another replica": ([BEHIND, call("throttle", "orders", "follower", "0:12", *BROKERS)], [UNDER], ["throttle_left"]),
    "a rate elsewhere": ([BEHIND, call("throttle", "orders", "follower", "*", B1)], [UNDER], ["throttle_left"]),
    "an ordinary move": (
        [BEHIND, THROTTLE, call("change", adding={f"orders-{number}": [13] for number in range(3)})],
        [],
        ["partitions_moving"],
    ),
}
DENIALS = {
    "of the group": ([STALLED, deny("DESCRIBE", "Group", "billing")], ["reading_denied", STALL], []),
    "of its topic": ([STALLED, deny("READ", "Topic", "orders")], ["reading_denied", STALL], []),
    "after which it gave up": (
        [STALLED, NO_MEMBERS, deny("READ", "Group", "billing", last=NOW - 800)],
        ["reading_denied", STALL],
        [],
    ),
    "of a write": ([STALLED, deny("WRITE", "Topic", "orders")], [STALL], ["requests_denied"]),
    "of another group": ([STALLED, deny("READ", "Group", "orders")], [STALL], ["requests_denied"]),
    "of a stranger": ([STALLED, deny("READ", "Topic", "orders", address="10.9.9.9")], [STALL], ["requests_denied"]),
    "long before": ([STALLED, deny("READ", "Group", "billing", last=NOW - 9000)], [STALL], ["requests_denied"]),
    "while the group reads": ([LAGGING, deny("READ", "Group", "billing")], [], ["requests_denied", LAG]),
}
QUOTAS = {
    "a short delay": ([delay("Produce", 40, user="shop"), put(B1, "metrics", "held", Produce=1)], [], []),
    "a client at its quota": ([delay("Produce", 400, user="shop")], [], ["quota_reached"]),
    "the brake": ([delay("Produce", 4000, user="shop"), call("change", brake=["11"])], ["brake_on"], []),
    "far above it on one broker": (
        [delay("Produce", 400, user="shop"), delay("Produce", 4000, B2, user="shop")],
        ["quota_reached"],
        [],
    ),
    "the user's threshold": ([delay("Produce", 4000, user="shop"), limit(throttle_ms=5000)], [], []),
    "a member of a stalled group": (
        [STALLED, MEMBER, delay("Request", 40, client="reader-1")],
        ["quota_reached", STALL],
        [],
    ),
    "a member of a lagging group": (
        [LAGGING, MEMBER, delay("Fetch", 40, client="reader-1")],
        [],
        ["quota_reached", LAG],
    ),
    "a producer with a member's id": (
        [STALLED, MEMBER, delay("Produce", 400, client="reader-1")],
        [STALL],
        ["quota_reached"],
    ),
    "another client": ([STALLED, MEMBER, delay("Fetch", 400, client="backup")], [STALL], ["quota_reached"]),
    "a user who may join the group": (
        [STALLED, delay("Fetch", 400, user="shop", rights=[["prefixed", "bill"]])],
        ["quota_reached", STALL],
        [],
    ),
    "a user who may join any group": (
        [STALLED, delay("Fetch", 400, user="shop", rights=[["literal", "*"]])],
        [STALL],
        ["quota_reached"],
    ),
    "such a user with a member's id": (
        [STALLED, MEMBER, delay("Fetch", 400, user="shop", client="reader-1", rights=[["literal", "*"]])],
        ["quota_reached", STALL],
        [],
    ),
    "the same user with a narrower right too": (
        [
            STALLED,
            MEMBER,
            delay("Fetch", 400, user="shop", client="reader-1", rights=[["literal", "*"], ["prefixed", "x"]]),
        ],
        ["quota_reached", STALL],
        [],
    ),
    "another user with a member's id": (
        [STALLED, MEMBER, delay("Fetch", 400, user="hr", client="reader-1", rights=[["literal", "bill"]])],
        [STALL],
        ["quota_reached"],
    ),
    "a group without members": (
        [STALLED, NO_MEMBERS, delay("Fetch", 400, user="shop", rights=[["literal", "billing"]])],
        [STALL],
        ["quota_reached"],
    ),
}
PAUSES = {
    "at the threshold": ([put(B3, "pauses", paused=6)], [], []),
    "a busy minute": ([put(B3, "pauses", paused=9)], [], ["gc_time_high"]),
    "with effects": ([put(B3, "pauses", paused=9), call("fence", B3)], ["gc_time_high", "broker_fenced", UNDER], []),
    "of another node": ([put(B1, "pauses", paused=9), BEHIND], [UNDER], ["gc_time_high"]),
    "on a consumer's host": ([put(B2, "pauses", paused=9), STALLED], [STALL], ["gc_time_high"]),
}
REBALANCES = {
    "of a stalled group": ([STALLED, rebalance()], ["group_rebalancing", STALL], []),
    "of another group": ([STALLED, rebalance(group="hr")], [STALL], ["group_rebalancing"]),
    "after a denial": (
        [STALLED, rebalance(), deny("READ", "Topic", "orders")],
        ["reading_denied", "group_rebalancing", STALL],
        [],
    ),
    "that have ended": ([rebalance(first=NOW - 880, last=NOW - 700)], [], []),
    "that have ended at a fast pace": ([rebalance(last=NOW - 100), limit(scale=0.1)], [], []),
    "below the user's threshold": ([rebalance(), limit(rebalances=600)], [], []),
    "of an ignored group": ([rebalance(), declare(group="bill.*", ignore=True)], [], []),
    "of a batch job": ([rebalance(), declare(group="billing", max_pause=600)], [], []),
}
ORDERS = {
    f"{kind} {name}": case
    for kind, cases in {
        "throttle": THROTTLES,
        "denial": DENIALS,
        "quota": QUOTAS,
        "gc": PAUSES,
        "rebalances": REBALANCES,
    }.items()
    for name, case in cases.items()
}


@pytest.mark.parametrize(("faults", "problems", "risks"), ORDERS.values(), ids=ORDERS)
def test_the_order_of_findings(faults, problems, risks):
    report = examine(faults)
    assert [[item["rule"] for item in report[kind]] for kind in ("problems", "risks")] == [problems, risks]


@pytest.mark.parametrize(
    ("faults", "effects"),
    [
        ([BEHIND, THROTTLE], ["3 partitions are under-replicated"]),
        ([STALLED, deny("READ", "Group", "billing")], ["consumer group billing is stalled"]),
        ([LAGGING, MEMBER, delay("Fetch", 9000, client="reader-1")], ["consumer group billing is behind"]),
        ([STALLED, rebalance()], ["consumer group billing is stalled"]),
        ([BEHIND, put(B3, "pauses", paused=40)], ["3 partitions are under-replicated"]),
        # The broker only reports these.
        (
            [
                call("fall_behind", B1, "orders"),
                delay("Produce", 9000, user="shop"),
                put(B1, "metrics", dead_cleaners=1),
            ],
            [],
        ),
    ],
)
def test_the_effects_of_the_first_problem(faults, effects):
    assert examine(faults)["problems"][0]["effects"] == effects


@pytest.mark.parametrize("faults", [[THROTTLE], [THROTTLE, BEHIND]])
def test_a_run_with_several_clusters_accepts_the_removal_of_a_throttle(faults):
    report = examine(faults)
    *_program, playbook, _option, variable = shlex.split([*report["problems"], *report["risks"]][0]["command"])
    name, value = variable.split("=")
    assert (playbook, name) == ("kraftops.kafka.balance", "kafka_balance_cancel")
    assert list(check_confirmed(name, value, ["orders", "logs"], ["orders", "logs"], BROKERS)) == []


def test_a_throttle_is_raised_while_partitions_move():
    first = examine([BEHIND, THROTTLE, call("change", adding={"orders-1": [13]})])["problems"][0]
    assert first["command"] == (
        "sudo kafka-configs --alter --entity-type brokers --entity-name 13 "
        "--add-config follower.replication.throttled.rate=50000000"
    )
    assert first["evidence"][-1] == "throttled and out of sync: orders-0, orders-2"


def test_names_of_groups_and_clients_stay_text():
    name = "-a'; rm -rf /\x1b[2J\n{{ 1 }} {user}"
    report = examine([rebalance(group=name), delay("Fetch", 400, user=name, client=name), deny("READ", "Group", name)])
    quota, loop, denial = report["risks"]
    assert shlex.split(loop["command"])[:5] == ["sudo", "grep", "-F", "-e", name]
    assert quota["command"] == "sudo kafka-configs --describe --entity-type users --entity-type clients"
    assert denial["evidence"][0].endswith(name)
    assert "\x1b" not in "".join(render_report(report))


def test_what_the_exporter_does_not_tell_is_listed():
    silent = put(B2, metrics={}, unread={"metrics": "no JMX exporter listens on port 9404"})
    lacking = [put(host, "metrics", held={}, dead_cleaners=None) for host in (B1, "controller-1")]
    assert examine([*lacking, silent])["unchecked"] == [
        "quotas on broker-1: the JMX exporter has no series for them; kraftops.kafka.site installs the collection's exporter rules",
        "the log cleaner on broker-1: the JMX exporter has no series for it",
        "requests, quotas and the log cleaner on broker-2: no JMX exporter listens on port 9404",
    ]


def test_changes_of_connectors_are_no_rebalance_loop():
    assert examine([rebalance(group="kraftops-connect", count=62, changes=1, rounds=0)])["risks"] == []
