"""The filter run_report: which results it collects from which hosts."""

from __future__ import annotations

from typing import Any

from ansible_collections.kraftops.kafka.plugins.filter.internal.reports import FilterModule


def test_run_report(fleet: Any) -> None:
    hostvars: dict[str, dict[str, Any]] = {name: {"__kafka_report": {"report": {}}} for name in fleet.model["nodes"]}
    hostvars["broker-1"]["__kafka_ready"] = {"brokers": [11, 19], "voters": []}
    hostvars["broker-3"] = {"__kafka_report": {"unreachable": True}}
    hostvars["controller-3"] = {}
    report = FilterModule().filters()["_run_report"](fleet.model, hostvars, ["broker-1", "controller-1"])
    assert {key: report[key] for key in ("undone", "notes")} == {
        "undone": ["broker-3: did not answer; skipped"],
        "notes": [
            "cluster orders: broker 19 is not in the inventory; to remove it, run kraftops.kafka.remove with kafka_remove=19"
        ],
    }


def test_unknown_nodes_are_known_from_the_plan_too(fleet: Any) -> None:
    """In a run that changes nothing, no node is asked whether it is ready. A fenced broker is not live."""
    hostvars: dict[str, dict[str, Any]] = {name: {"__kafka_report": {"report": {}}} for name in fleet.model["nodes"]}
    brokers = [{"node_id": 11, "fenced": False}, {"node_id": 19, "fenced": False}, {"node_id": 20, "fenced": True}]
    hostvars["broker-1"]["__kafka_health"] = {"summary": {"brokers": brokers, "quorum": {"voters": [{"node_id": 9}]}}}
    report = FilterModule().filters()["_run_report"](fleet.model, hostvars, ["broker-1", "controller-1"])
    assert report["notes"] == [
        "cluster orders: broker 19 is not in the inventory; to remove it, run kraftops.kafka.remove with kafka_remove=19",
        "cluster orders: voter 9 is not in the inventory; to remove it, run kraftops.kafka.remove with kafka_remove=9",
    ]


def test_nothing_to_report(running: Any) -> None:
    hostvars: dict[str, dict[str, Any]] = {name: {"__kafka_report": {"report": {}}} for name in running.model["nodes"]}
    report = FilterModule().filters()["_run_report"](running.model, hostvars, list(hostvars))
    assert (report["undone"], report["notes"], report["lines"]) == ([], [], {})
    assert report["document"]["clusters"]["orders"]["restarted"] == []
    results = {node["result"] for node in report["document"]["clusters"]["orders"]["nodes"].values()}
    assert results == {"unchanged"}


HOSTS = ["controller-1", "controller-2", "controller-3", "broker-1", "broker-2", "broker-3"]
REASON = "log.dirs: it is only read at the start"


def hostvars_of(hosts: list[str], **facts: Any) -> dict[str, dict[str, Any]]:
    """Return the variables of nodes that run, in a run that planned to restart the first controllers and all brokers."""
    restart = [{"host": host, "place": "", "reasons": [REASON]} for host in hosts]
    plan = {"clusters": {"orders": {"phases": [{"restart": restart}], "refused": False}}, "restart": hosts}
    turns = {"first": hosts[:3], "last": hosts[3:], "pending": [], **facts.pop("turns", {})}
    every = {"__kafka_plan": plan, "__kafka_turns": turns, "__kafka_preflight": {"left_alone": {}, **facts}}
    return {host: {**every, "__kafka_report": {"report": {"kafka_active": True}}} for host in hosts}


def turn(**results: Any) -> dict[str, Any]:
    """Return what the tasks of a good turn register."""
    return {
        "__kafka_gate_before": {"allowed": True, "waited_seconds": 0.4, "reasons": [], "notes": [{"text": "a note"}]},
        "__kafka_turn": {"written": [{"path": "/a", "text": "/a: +x=1"}]},
        "__kafka_restart": {"changed": True, "seconds": 4.2},
        "__kafka_turn_ready": {"waited_seconds": 9.5, "recovery": None},
        "__kafka_gate_after": {"allowed": True, "waited_seconds": 3.0},
        "__kafka_leaders": {"partitions": 12},
        **results,
    }


def collected(model: Any, hostvars: dict[str, dict[str, Any]], **options: Any) -> dict[str, Any]:
    """Return the report of the cluster."""
    report = FilterModule().filters()["_run_report"](model, hostvars, list(hostvars), **options)
    document: dict[str, Any] = report["document"]
    assert {key: document[key] for key in ("undone", "notes")} == {key: report[key] for key in ("undone", "notes")}
    return {**report, **document["clusters"]["orders"]}


def test_a_node_that_was_restarted(running: Any) -> None:
    hostvars = hostvars_of(HOSTS)
    hostvars["broker-1"].update(turn())
    report = collected(running.model, hostvars)
    assert report["nodes"]["broker-1"] == {
        "result": "restarted",
        "why": [REASON],
        "changes": ["/a: +x=1"],
        "deferred": False,
        "gate_seconds": 0.4,
        "gate_reasons": [],
        "gate_notes": ["a note"],
        "restart_seconds": 4.2,
        "ready_seconds": 9.5,
        "back_seconds": 3.0,
        "recovery": None,
        "leaders_moved": 12,
    }
    assert (report["planned"], report["restarted"]) == (HOSTS, ["broker-1"])
    assert report["lines"]["broker-1"] == (
        f"broker-1: restarted ({REASON}), 0.4 s at the gate, 4.2 s to stop and start, 9.5 s until it was ready, 3.0 s until it was in "
        "sync, 12 leaders returned"
    )


def test_what_several_nodes_share_is_said_once(running: Any) -> None:
    hostvars = hostvars_of(HOSTS)
    for host in HOSTS[:3]:
        hostvars[host].update(turn())
    hostvars["controller-3"]["__kafka_leaders"] = {"partitions": 0}
    times = "0.4 s at the gate, 4.2 s to stop and start, 9.5 s until it was ready, 3.0 s until it was in sync"
    report = collected(running.model, hostvars)
    assert report["screen"] == [
        f"controller-1, controller-2, controller-3: restarted ({REASON})",
        f"  controller-1: {times}, 12 leaders returned",
        f"  controller-2: {times}, 12 leaders returned",
        f"  controller-3: {times}",
        f"broker-1, broker-2, broker-3: not reached ({REASON})",
    ]


def test_the_order_of_turns_with_one_that_was_put_off(running: Any) -> None:
    hostvars = hostvars_of(HOSTS)
    for host in HOSTS:
        hostvars[host].update(turn())
    hostvars["controller-1"]["group_names"] = ["kafka", "kafka_roll_deferred"]
    report = collected(running.model, hostvars)
    assert report["restarted"] == ["controller-2", "controller-3", "controller-1", "broker-1", "broker-2", "broker-3"]
    assert "deferred because it led the quorum at its turn" in report["lines"]["controller-1"]


def test_each_way_a_turn_can_end(running: Any) -> None:
    hostvars = hostvars_of(HOSTS, left_alone={"controller-3": "in maintenance"}, turns={"pending": ["broker-3"]})
    closed = {"allowed": False, "waited_seconds": 3.1, "reasons": [{"text": "partition a-0: no"}], "notes": []}
    hostvars["controller-1"].update(turn())
    hostvars["controller-2"].update(turn(__kafka_turn_failed={"written": [], "changed": True}))
    hostvars["broker-1"]["__kafka_gate_before"] = closed
    hostvars["broker-2"]["__kafka_report"] = {"unreachable": True}
    report = collected(running.model, hostvars)
    nodes = report["nodes"]
    assert {host: node["result"] for host, node in nodes.items()} == {
        "controller-1": "restarted",
        "controller-2": "failed",
        "controller-3": "skipped",
        "broker-1": "refused",
        "broker-2": "did not answer",
        "broker-3": "pending",
    }
    assert nodes["broker-1"]["gate_reasons"] == ["partition a-0: no"]
    assert nodes["controller-3"]["why"] == ["in maintenance"]
    assert report["restarted"] == ["controller-1"]
    assert report["undone"] == ["broker-2: did not answer; skipped"]
    assert report["notes"] == [
        "controller-3: in maintenance; skipped and treated as unavailable",
        "pending because of kafka_roll_max_nodes: broker-3",
    ]


def test_nodes_that_did_not_run(running: Any) -> None:
    hostvars = hostvars_of(HOSTS, turns={"first": [], "last": []})
    for host in ("broker-1", "broker-2"):
        hostvars[host]["__kafka_report"] = {"report": {"kafka_active": False}}
    hostvars["broker-1"].update(__kafka_configured={"written": [{"text": "/b: +y"}]}, __kafka_started={"changed": True})
    report = collected(running.model, hostvars)
    assert (report["nodes"]["broker-1"]["result"], report["nodes"]["broker-1"]["changes"]) == ("started", ["/b: +y"])
    assert report["undone"] == ["broker-2: not running and not started; run kraftops.kafka.site to start it"]
    assert collected(running.model, hostvars, check=True)["undone"] == []


def test_live_changes(running: Any) -> None:
    hostvars = hostvars_of(HOSTS)
    change = {"resource": "cluster", "key": "log.retention.ms", "from": None, "to": "1"}
    hostvars["broker-1"].update(
        __kafka_live_set={"changes": [change]}, __kafka_live_written={"written": [{"text": "/a: +x"}]}
    )
    hostvars["broker-2"]["__kafka_live_set"] = {"skipped": True, "changed": False}
    report = collected(running.model, hostvars, finished=True)
    assert report["live"] == [change]
    # It waits for its turn too, which is what counts.
    assert (report["nodes"]["broker-1"]["result"], report["nodes"]["broker-1"]["changes"]) == (
        "not reached",
        ["/a: +x"],
    )


def test_a_recovery_is_told(running: Any) -> None:
    found = {"recovering": False, "logs": 50, "recovered": 50, "directories": ["/data"], "seconds": 9.0}
    hostvars = hostvars_of(HOSTS)
    hostvars["broker-1"].update(turn(__kafka_turn_ready={"waited_seconds": 1.0, "recovery": found}))
    said = collected(running.model, hostvars)["lines"]["broker-1"]
    assert "recovered 50 logs in /data after an unclean stop, in 9.0 s" in said


def test_a_recovery_of_a_node_that_was_started(running: Any) -> None:
    found = {"recovering": False, "logs": 3, "recovered": 3, "directories": ["/data"], "seconds": 1.0}
    hostvars = hostvars_of(HOSTS, turns={"first": [], "last": []})
    hostvars["broker-1"].update(__kafka_started={"changed": True}, __kafka_ready={"recovery": found, "brokers": []})
    hostvars["broker-2"]["__kafka_ready"] = {"recovery": found, "brokers": []}  # of an earlier start
    nodes = collected(running.model, hostvars)["nodes"]
    assert (nodes["broker-1"]["recovery"], nodes["broker-2"]["recovery"]) == (found, None)


def test_check_mode_tells_what_would_be_done_and_no_times(running: Any) -> None:
    hostvars = hostvars_of(HOSTS)
    hostvars["broker-1"].update(turn(__kafka_restart={"changed": True, "seconds": 0.0}))
    report = collected(running.model, hostvars, check=True)
    assert report["document"]["check_mode"] is True
    assert report["lines"]["broker-1"] == f"broker-1: would be restarted ({REASON}), 0.4 s at the gate"
    node = report["nodes"]["broker-1"]
    measured = ("restart_seconds", "ready_seconds", "back_seconds", "recovery", "leaders_moved")
    assert (node["result"], [node[key] for key in measured]) == ("restarted", [None] * 5)


def test_what_failed_beside_kafka_is_told_for_each_host(running: Any) -> None:
    """Stages remember it in facts; a host that Ansible has dropped remembers nothing."""
    hostvars = hostvars_of(HOSTS)
    for host in HOSTS:
        hostvars[host]["__kafka_turns"] = {}
    hostvars["broker-1"]["__kafka_exporters_undone"] = "Install | Install mtail:\n no such package"
    hostvars["broker-2"]["__kafka_shipping_undone"] = "Install | Install rsyslog: no such package"
    hostvars["controller-1"]["__kafka_levels_undone"] = "broker-1 refused: why."
    hostvars["monitor-1"] = {"__kafka_monitoring_undone": "Install | Put Grafana in place: 404"}
    model = {**running.model, "monitoring": ["monitor-1", "monitor-2"]}
    report = FilterModule().filters()["_run_report"](model, hostvars, HOSTS, finished=True, lost=["broker-3"])
    assert report["undone"] == [
        "broker-1 refused: why.",
        "broker-1: exporters are not set up: Install | Install mtail: no such package",
        "broker-2: logs are not shipped: Install | Install rsyslog: no such package",
        "monitor-1: monitoring is not set up: Install | Put Grafana in place: 404",
        "broker-3: dropped out of this run, because a task failed or the host became unreachable (details above)",
    ]
    assert report["document"]["undone"] == report["undone"]
