"""The filter start_plan: whom a run asks before brokers start, and what it makes of the answers."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.restarts_and_batches import start_plan, with_log_dirs
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Copies, Copy, Known
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.known import describe_known
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain

DATA, METADATA = "/var/lib/kafka/data", "/var/lib/kafka/metadata"
BROKERS, CONTROLLERS = ["broker-1", "broker-2", "broker-3"], ["controller-1", "controller-2", "controller-3"]
WAITING = Copies("t", 0, -1, (11, 12, 13), (13,), 2)
LED = Copies("t", 0, 11, (11, 12, 13), (11, 12), 2)


def ask(fleet, part, moment="plan", host="broker-1", confirmed=(), **results):
    """Call the filter on a host that has registered these results."""
    hostvars, others = fleet.answers()
    hosts = [name for name in fleet.model["nodes"] if name in (fleet.limit or [name]) and name not in fleet.silent]
    results = {"other_reports": {"results": others}, "preflight": fleet.preflight(), **results}
    hostvars[host].update({f"__kafka_{name}": value for name, value in results.items()})
    return start_plan(fleet.whole_model(), hostvars, host, hosts, moment, part, confirmed)


def view(*partitions, unfenced=(11, 12), **more):
    return {**describe_known(Known("c", partitions, frozenset(unfenced)), partitions), **more}


def copies(ends, is_ready=True):
    """Return where t-0 ends on each host; None for no copy."""
    found = {host: {} if end is None else {"t-0": Copy(1, end)._asdict()} for host, end in ends.items()}
    return {"results": [{"item": {"host": host}, "ends": own, "is_ready": is_ready} for host, own in found.items()]}


def hold(fleet, *names, state="stopped"):
    for name in names:
        fleet.reports[name].update(kafka_active=False, kafka_held=state)


def steps(verdict):
    return [(step["playbook"], step["variables"]) for step in verdict["next_steps"]]


def test_nothing_is_asked_for_a_first_start_or_while_all_run(fleet, running):
    assert [ask(cluster, "partitions")["hosts"] for cluster in (fleet, running)] == [[], []]


def test_the_running_brokers_are_asked_about_a_stopped_one(running):
    running.stop("broker-3")
    assert ask(running, "partitions") == {
        "hosts": ["broker-3"],
        "starting": [13],
        "restarting": [],
        "through": "controller-1",
        "bootstrap": ["broker-1:9092", "broker-2:9092"],
        "logs": [{"host": host, "directory": METADATA} for host in CONTROLLERS],
        "timeout": 40,
    }


def test_without_a_quorum_nothing_is_waited_for(running):
    running.stop("broker-3", *CONTROLLERS[:2])
    assert ask(running, "partitions")["timeout"] == 0


def test_a_limit_chooses_who_is_judged_and_not_who_is_read(running):
    running.stop("broker-2", "broker-3")
    running.limit, running.silent = {"broker-3"}, {"broker-1"}
    assert ask(running, "partitions", host="broker-3")["hosts"] == ["broker-3"]
    assert ask(running, "copies", host="broker-3", exposed=view(WAITING)) == {
        "partitions": ["t-0"],
        "cluster_id": running.decisions["broker-3"]["cluster_id"],
        "brokers": [{"host": host, "directories": [DATA]} for host in BROKERS[1:]],
    }


def test_another_cluster_is_neither_judged_nor_asked(fleet):
    fleet.add("staging-1", 13, "combined", "staging")
    fleet.run()
    fleet.stop("staging-1")
    assert ask(fleet, "partitions")["hosts"] == []
    question = ask(fleet, "partitions", host="staging-1")
    assert (question["hosts"], question["bootstrap"], question["through"]) == (["staging-1"], [], "")
    assert [log["host"] for log in question["logs"]] == ["staging-1"]


def test_a_directory_that_will_be_emptied_counts_for_the_plan_and_not_at_the_turn(running):
    state = {"running": True, "properties": {"log.dirs": f"{DATA},/d2"}}
    results = {"loaded": {"state": state}, "data": {"replicas": {"/d2": 1}}, "exposed": view(WAITING)}
    assert ask(running, "partitions", **results)["restarting"] == [11]
    found = [ask(running, "copies", moment, **results)["brokers"][0]["directories"] for moment in ("plan", "turn")]
    assert found == [[DATA, "/d2"], [DATA]]


def test_a_broker_in_maintenance_is_not_released(running):
    hold(running, *BROKERS)
    running.model["nodes"]["broker-2"]["maintenance"] = True
    assert ask(running, "partitions", "release")["hosts"] == ["broker-1", "broker-3"]
    assert ask(running, "partitions", "release", hold={"held": False})["hosts"] == ["broker-3"]


@pytest.mark.parametrize(("end", "refused"), [(100, False), (None, True)])
def test_the_last_leader_starts_only_with_its_whole_copy(running, end, refused):
    running.stop("broker-3")
    verdict = ask(
        running, "verdict", exposed=view(WAITING), copies=copies({"broker-1": 100, "broker-2": 100, "broker-3": end})
    )
    assert (verdict["starting"], verdict["held"]) == (([], ["broker-3"]) if refused else (["broker-3"], []))
    assert steps(verdict) == [("recover_partitions", {"kafka_recover_without": "broker-3"})] * refused


def test_the_longest_copy_is_elected_if_the_last_leader_only_lacks_the_last_writes(running):
    hold(running, "broker-3")
    answers = {"exposed": view(WAITING), "copies": copies({"broker-1": 99, "broker-2": 100, "broker-3": 95})}
    planned, verdict = (ask(running, "verdict", moment, **answers) for moment in ("plan", "release"))
    assert (planned["held"], planned["refusals"], "leaders" in planned) == (["broker-3"], [], False)
    assert (verdict["leaders"], verdict["refusals"]) == ({"t-0": 12}, [])
    assert verdict["notes"][0].startswith("Electing broker-2 as the leader of t-0, because it has the longest copy.")


@pytest.mark.parametrize("first", [{}, {"broker-1": None}], ids=["unread", "missing"])
def test_nothing_is_elected_without_the_third_copy(running, first):
    hold(running, "broker-3")
    ends = copies({**first, "broker-2": 100, "broker-3": 95})
    verdict = ask(running, "verdict", "release", exposed=view(WAITING), copies=ends)
    assert steps(verdict) == [("recover_partitions", {"kafka_recover_without": "broker-3"})]


def test_only_a_broker_with_closed_ports_waits_for_the_quorum(running):
    """One that has registered goes on serving without a quorum, and must not be stopped."""
    running.reports["broker-1"]["listeners"] = [{"port": 9092, "user": "kafka", "pid": 7, "unit": "kafka.service"}]
    assert ask(running, "partitions")["hosts"] == []
    running.stop(*CONTROLLERS[:2])
    assert ask(running, "partitions")["starting"] == [12, 13]


def test_a_confirmation_counts_only_for_its_cluster(running):
    running.stop("broker-3")
    results = {"exposed": view(WAITING), "copies": copies(dict.fromkeys(BROKERS))}
    found = [ask(running, "verdict", confirmed=[f"{name}:t"], **results)["starting"] for name in ("staging", "orders")]
    assert found == [[], ["broker-3"]]


def test_a_short_broker_is_held_while_others_can_start(running):
    """The best copy of the metadata log says who was the last in sync."""
    running.stop(*BROKERS)
    logs = [view(unfenced=(), end=[2, 900]), view(WAITING, unfenced=(), end=[3, 800]), {"reason": "not formatted"}]
    verdict = ask(
        running,
        "verdict",
        recorded={"results": logs},
        copies=copies({"broker-1": 100, "broker-2": 100, "broker-3": None}),
    )
    assert (verdict["starting"], verdict["held"], verdict["refusals"]) == (BROKERS[:2], ["broker-3"], [])


def test_no_broker_starts_if_nothing_could_be_read(running):
    running.stop("broker-3")
    verdict = ask(running, "verdict", exposed={"reason": "timed out"})
    assert (verdict["starting"], "(timed out)" in verdict["lines"][0]) == ([], True)


def test_a_hold_of_an_earlier_run_ends_only_in_a_round(running):
    hold(running, "broker-3")
    assert ask(running, "verdict", exposed=view())["held"] == ["broker-3"]
    verdicts = [
        ask(running, "verdict", "release", exposed=view(), copies=copies({"broker-3": None}, is_ready))
        for is_ready in (True, False)
    ]
    assert [(verdict["starting"], steps(verdict)) for verdict in verdicts] == [
        (["broker-3"], []),
        ([], [("replace", {"kafka_replace": "broker-3"})]),
    ]


def test_combined_nodes_restart_one_at_a_time(make_fleet):
    fleet = make_fleet(controllers=0, brokers=1, combined=3)
    fleet.run()
    hold(fleet, *fleet.reports, state="controller")
    verdict = ask(fleet, "verdict", "release", exposed=view(), copies=copies(dict.fromkeys(fleet.reports)))
    assert verdict["starting"] == ["node-1", "broker-1"]


def test_a_reinstalled_broker_with_replicas_has_to_be_named(running):
    running.reports["broker-3"].update(manifest=None, kafka_active=False)
    running.wipe("broker-3")
    running.wipe("broker-3", DATA)
    assert steps(ask(running, "verdict", exposed=view())) == []
    assert steps(ask(running, "verdict", exposed=view(LED))) == [("replace", {"kafka_replace": "broker-3"})]
    running.options = {"replace": "broker-3"}
    assert steps(ask(running, "verdict", exposed=view(LED))) == []


def test_a_first_turn_changes_the_directories_of_one_broker_only(fleet):
    model = fleet.whole_model()
    changed = with_log_dirs(model, "broker-1", ["/new", DATA])
    assert changed["nodes"]["broker-1"]["log_dirs"] == from_plain(changed).nodes["broker-1"].log_dirs == ["/new", DATA]
    assert with_log_dirs(changed, "broker-1", [DATA]) == model
    assert from_plain(model).nodes["broker-1"].log_dirs == [DATA]


def ask_unfenced(fleet, moment, ends, **partition):
    """All brokers are held back, and the log still has them in sync for one partition on each, as on Kafka 3.9."""
    hold(fleet, *BROKERS)
    partitions = [Copies(host, 0, 11, (11, 12, 13), (11, 12, 13))._replace(**partition) for host in BROKERS]
    log = view(*partitions, unfenced=(), end=[1, 9], item={"host": "controller-2", "directory": METADATA})
    disks = [
        {
            "item": {"host": host},
            "ends": {f"{topic}-0": Copy(1, ends[host] if topic == host else 100)._asdict() for topic in BROKERS},
            "is_ready": True,
        }
        for host in BROKERS
    ]
    return ask(fleet, "verdict", moment, exposed={}, recorded={"results": [log]}, copies={"results": disks})


def test_brokers_that_could_all_lead_with_a_short_copy_are_fenced_first(running):
    short = dict.fromkeys(BROKERS, 50)
    planned, verdict = (ask_unfenced(running, moment, short) for moment in ("plan", "release"))
    assert (planned["held"], planned["refusals"], verdict["starting"]) == (BROKERS, [], [])
    assert verdict["fencing"] == {
        "host": "controller-2",
        "directory": METADATA,
        "controllers": [f"{host}:9093" for host in CONTROLLERS],
        "brokers": [11, 12, 13],
        "partitions": [],
        "bootstrap": [],
    }
    fenced = ask_unfenced(running, "release", short, leader=-1, isr=(11,))
    assert (fenced["starting"], fenced["fencing"]) == (BROKERS[1:], {})


def test_no_broker_is_fenced_if_one_has_all_messages(running):
    verdict = ask_unfenced(running, "release", {**dict.fromkeys(BROKERS, 50), "broker-2": 100})
    assert (verdict["starting"], verdict["fencing"]) == (["broker-2"], {})


def test_in_a_found_cluster_only_a_broker_has_a_login_for_the_brokers(running):
    running.stop("broker-3")
    for node in running.model["nodes"].values():
        node["found_properties"] = {"listeners": "INTERNAL://:9092"}
    assert ask(running, "partitions")["through"] == "broker-1"
