"""What it takes to remove nodes, and what the cluster cannot spare."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.removal import plan_removal


def remove(
    fleet: Any,
    *names: str,
    late: tuple[int, ...] = (),
    replicas: int = 3,
    strangers: Any = (),
    level: int = 0,
    absent: Any = None,
    reports: Any = None,
) -> dict[str, Any]:
    """Return the plan. `late` nodes are down; `strangers` are brokers in no inventory, from id 100 on running; `level` is the metadata
    version; `absent` has the hosts that do not take part, with the reason; `reports` has what some hosts say about Kafka.
    """
    nodes = fleet.model["nodes"].values()
    summary = {
        "brokers": [
            {"node_id": node["node_id"], "fenced": node["node_id"] in late}
            for node in nodes
            if "broker" in node["roles"]
        ]
        + [{"node_id": node_id, "fenced": node_id < 100} for node_id in strangers],
        "quorum": {
            "voters": [
                {"node_id": node["node_id"], "caught_up": node["node_id"] not in late}
                for node in nodes
                if "controller" in node["roles"]
            ]
        },
        "partitions": {
            "most_replicas": replicas,
            "holders": [node["node_id"] for node in nodes if "broker" in node["roles"]],
        },
    }
    absent = absent or {}
    preflight = {
        "nodes": {name: {} for name, why in absent.items() if why == "limit"},
        "left_alone": {name: why for name, why in absent.items() if why == "in maintenance"},
    }
    hostvars: dict[str, Any] = {
        name: {"__kafka_preflight": preflight} for name in fleet.model["nodes"] if name not in absent
    }
    hostvars["broker-1"]["__kafka_health"] = {"summary": summary, "features": {"metadata.version": level}}
    others = [{"item": host, "report": report} for host, report in (reports or {}).items()]
    hostvars["broker-1"]["__kafka_other_reports"] = {"results": others}
    return plan_removal(from_plain(fleet.whole_model()), read_results(hostvars, hostvars), names).as_dict()


@pytest.fixture
def five(running: Any) -> Any:
    """Return five controllers and four brokers."""
    for number in (4, 5):
        running.add(f"controller-{number}", number, "controller")
    running.add("broker-4", 14, "broker")
    return running


def test_a_broker_and_two_controllers(five: Any) -> None:
    plan = remove(five, "broker-4", "controller-4", "5")
    assert plan["problems"] == []
    assert (plan["brokers"], plan["voters"], plan["controllers"]) == ([14], [4, 5], [4, 5])
    assert plan["drain"] == ["14"]
    assert (plan["hosts"], plan["through"]) == (["broker-4", "controller-4", "controller-5"], "broker-1")
    assert plan["lines"][0] == (
        "orders: remove broker-4: move its replicas to the other brokers; stop Kafka and disable its unit (its data stays); remove its "
        "registration"
    )
    assert plan["after"][0].startswith("orders: removed broker-4, controller-4, controller-5. Now delete")


def test_new_replicas_are_kept_away_where_kafka_can_do_that(five: Any) -> None:
    common = {"scope": "broker", "id": 14, "key": "cordoned.log.dirs"}
    old, new = (remove(five, "broker-4", "controller-4", "5", level=level) for level in (29, 30))
    assert (old["cordon"], old["uncordon"]) == ([], [])
    assert new["cordon"] == [{**common, "operation": "set", "value": "*"}]
    assert new["uncordon"] == [{**common, "operation": "delete"}]


def test_a_node_in_no_inventory_by_its_id(five: Any) -> None:
    plan = remove(five, "77", strangers=[77])
    assert (plan["brokers"], plan["hosts"], plan["problems"]) == ([77], [], [])
    assert plan["after"] == ["orders: removed node 77."]


@pytest.mark.parametrize(
    ("names", "options", "problem"),
    [
        ([], {}, "kafka_remove: empty."),
        (["nobody"], {}, "kafka_remove = nobody: neither a host in the group kafka nor the id of a node"),
        (
            ["broker-4"],
            {"replicas": 4},
            "broker-4 cannot be removed: 3 brokers would stay, and there are partitions with 4",
        ),
        (["controller-5"], {}, "controller-5 cannot be removed: 4 controllers would stay. Keep an odd number: 3 or 5"),
        (
            ["controller-4", "controller-5"],
            {"late": (1, 2)},
            "controller-4, controller-5 cannot be removed: of the 3 controllers that stay, 1 keep up with the quorum, and 2 are needed.",
        ),
        (
            ["broker-4"],
            {"late": (12,)},
            "broker-4 cannot be removed: replicas cannot be moved while Kafka is down on broker-2.",
        ),
        (["broker-4"], {"absent": {"broker-4": "limit"}}, "broker-4 cannot be removed: it is outside the limit"),
        (
            ["broker-4"],
            {"absent": {"broker-4": "in maintenance"}},
            "broker-4 cannot be removed: it is skipped (in maintenance)",
        ),
        (
            ["broker-4"],
            {"absent": {"broker-4": "ssh"}},
            "broker-4 cannot be removed: Kafka runs there, but the host did not answer",
        ),
        (["4", "5"], {"absent": {"controller-5": "ssh"}}, "controller-5 cannot be removed: Kafka runs there"),
        (["177"], {"strangers": [177]}, "node 177 cannot be removed: it is running, but is not in the inventory"),
    ],
)
def test_what_is_refused(five: Any, names: list[str], options: dict[str, Any], problem: str) -> None:
    plan = remove(five, *names, **options)
    assert [line[: len(problem)] for line in plan["problems"]] == [problem]
    assert plan["lines"] == []


def test_a_cluster_that_does_not_answer(five: Any) -> None:
    hostvars: dict[str, Any] = {name: {} for name in five.model["nodes"]}
    plan = plan_removal(from_plain(five.whole_model()), read_results(hostvars, hostvars), ["broker-4"])
    assert plan.problems == ["orders: no broker answered, so it is unknown which nodes can be removed safely"]


def test_a_controller_is_not_stopped_while_the_voters_are_unknown(five):
    summary = {"brokers": [], "quorum": None, "partitions": {"most_replicas": 3, "holders": []}}
    hostvars = {name: {"__kafka_health": {"summary": summary}} for name in five.model["nodes"]}
    plan = plan_removal(from_plain(five.whole_model()), read_results(hostvars, hostvars), ["controller-4"])
    assert plan.problems == ["orders: the quorum did not answer, so it is unknown which nodes can be removed safely"]


def test_a_broker_that_is_down_still_has_replicas(five: Any) -> None:
    """Before Kafka 4.0 it is listed nowhere else."""
    summary = {
        "brokers": [{"node_id": number, "fenced": False} for number in (11, 12, 13)],
        "quorum": {"voters": []},
        "partitions": {"most_replicas": 3, "holders": [11, 12, 13, 14, 77]},
    }
    hostvars: dict[str, Any] = {name: {} for name in five.model["nodes"]}
    hostvars["broker-1"]["__kafka_health"] = {"summary": summary}
    results, model = read_results(hostvars, hostvars), from_plain(five.whole_model())
    assert plan_removal(model, results, ["broker-4"]).as_dict()["drain"] == ["14"]
    assert plan_removal(model, results, ["77"]).as_dict()["drain"] == ["77"]


def test_a_run_without_a_node_that_stays_is_refused(five: Any) -> None:
    """With --limit broker-4, no host could move its replicas away, and it would be stopped with them."""
    summary = {
        "brokers": [{"node_id": number, "fenced": False} for number in (11, 12, 13, 14)],
        "quorum": {"voters": []},
        "partitions": {"most_replicas": 3, "holders": [11, 12, 13, 14]},
    }
    hostvars = {"broker-4": {"__kafka_health": {"summary": summary}}}
    plan = plan_removal(from_plain(five.whole_model()), read_results(hostvars, hostvars), ["broker-4"]).as_dict()
    assert plan["problems"] == [
        "orders: none of the remaining nodes is part of this run, so nothing can be moved to them. Run again without --limit"
    ]
    assert plan["lines"] == []


def test_a_host_that_is_down_leaves_the_cluster_but_is_not_called_stopped(five):
    plan = remove(five, "broker-4", late=(14,), absent={"broker-4": "ssh"}, level=30)
    assert (plan["problems"], plan["drain"], plan["hosts"], plan["cordon"]) == ([], ["14"], [], [])
    assert "stop Kafka" not in plan["lines"][0]
    assert plan["undone"][0].startswith("broker-4 did not answer, so Kafka is not disabled there")


def test_no_controller_leaves_a_static_quorum(five):
    five.model["clusters"]["orders"]["quorum_voters"] = "1@controller-1:9093"
    assert "the quorum is static" in remove(five, "controller-4", "controller-5")["problems"][0]
    assert remove(five, "broker-4")["problems"] == []


@pytest.mark.parametrize(
    ("state", "step"),
    [
        ({"late": (13,)}, ("site", {}, "broker-3")),
        ({"replicas": 4}, ("site", {}, "")),
        ({"absent": {"broker-4": "limit"}}, ("again", {}, "all")),
    ],
)
def test_the_way_out(five: Any, state: dict[str, Any], step: tuple[Any, ...]) -> None:
    found = remove(five, "broker-4", **state)["next_steps"]
    assert [(item["playbook"], item["variables"], item["limit"]) for item in found] == [step]


def started_with(servers, key="controller.quorum.bootstrap.servers", is_running=True):
    return {"kafka_active": is_running, "network": {key: servers}}


@pytest.mark.parametrize(
    "report",
    [
        started_with("controller-1:9093,Controller-2.:9093"),
        started_with("gone-long-ago:9093"),
        started_with("1@controller-1:9093", "controller.quorum.voters"),
    ],
)
def test_the_last_controllers_that_a_broker_knows_stay_until_it_has_restarted(five, report):
    reports = {"broker-2": report, "broker-4": report}
    plan = remove(five, "controller-1", "controller-2", absent={"broker-4": "limit"}, reports=reports)
    assert (
        "Kafka on broker-2, broker-4 was started without the address of any remaining controller" in plan["problems"][0]
    )
    steps = [(step["playbook"], step["limit"]) for step in plan["next_steps"]]
    assert steps == [("rolling_restart", "broker-2,broker-4"), ("again", "")]


def test_no_other_node_keeps_controllers_from_leaving(five):
    old = started_with("controller-1:9093")
    reports = {
        "controller-3": old,
        "broker-2": started_with("controller-1:9093,controller-3:9093"),
        "broker-3": started_with("controller-1:9093", is_running=False),
        "broker-4": old,
    }
    assert remove(five, "controller-1", "controller-2", "broker-4", reports=reports)["next_steps"] == []
    assert remove(five, "broker-4", reports={"broker-2": started_with("gone-long-ago:9093")})["next_steps"] == []
