"""How far a run takes a cluster on the way between plaintext and TLS."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run import current_model
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.security import find_next

PLAIN = {"listeners": "CLIENT://:9092", "controller.listener.names": "CONTROLLER"}
PREPARED = {
    "listeners": "CLIENT://:9092,CLIENT_TLS://:9094,INTERNAL://:9096",
    "controller.listener.names": "CONTROLLER",
}
PREFERRED = {**PREPARED, "controller.listener.names": "CONTROLLER_TLS"}
SECURED = {"listeners": "CLIENT_TLS://:9094,INTERNAL://:9096", "controller.listener.names": "CONTROLLER_TLS"}


def put(fleet: Any, listeners: dict[str, str], target: str = "tls+scram", **options: Any) -> Any:
    """Return a running cluster whose nodes all have these listeners, and how the next run is called."""
    fleet.model["clusters"]["orders"]["security"] = target
    for report in fleet.reports.values():
        report["network"] = listeners
    fleet.options = options
    return fleet


def steps(fleet: Any, secure: bool = False) -> dict[int, list[str]]:
    """Return the nodes by their step after a run."""
    hostvars = {name: {"__kafka_report": {"report": report}} for name, report in fleet.reports.items()}
    found: dict[int, list[str]] = {}
    for name, node in current_model(fleet.whole_model(), hostvars, secure)["nodes"].items():
        found.setdefault(node["step"], []).append(name)
    return found


def test_the_controllers_of_a_static_quorum_keep_their_listeners(running: Any) -> None:
    cluster = put(running, PLAIN, secure=True)
    cluster.model["clusters"]["orders"]["quorum_voters"] = "1@controller-1:9093"
    assert [line for line in cluster.problems() if "its controllers cannot change their listeners" in line]


NEXT = [
    ((0,), 3, 1),
    ((1,), 3, 2),
    ((3,), 3, 3),
    ((3,), 0, 2),
    ((1,), 0, 0),
    ((0, 1), 3, 1),
    ((1, 2), 0, 1),
    ((2, 3), 3, 3),
]


@pytest.mark.parametrize(("now", "target", "expected"), NEXT)
def test_the_next_step_completes_an_interrupted_one(now: tuple[int, ...], target: int, expected: int) -> None:
    assert find_next(now, target) == expected


def test_a_new_cluster_is_what_the_inventory_asks_for(fleet: Any) -> None:
    assert list(steps(put(fleet, {}))) == [3]
    assert fleet.preflight()["lines"] == {"problems": [], "warnings": []}


def test_an_ordinary_run_leaves_a_running_cluster_as_it_is(running: Any) -> None:
    for listeners, target, step, line in (
        (
            PLAIN,
            "tls+scram",
            0,
            "orders: kafka_security = tls+scram: this cluster runs without TLS, and this run does not change that. "
            "Run kraftops.kafka.security to change that, or set kafka_security: plaintext.",
        ),
        (
            SECURED,
            "plaintext",
            3,
            "orders: kafka_security = plaintext: this cluster is secured, and this run does not change that. "
            "Run kraftops.kafka.security to change that, or set kafka_security: tls+scram.",
        ),
        (
            PREFERRED,
            "tls+scram",
            2,
            "orders: kafka_security = tls+scram: clients can still connect to this cluster without TLS, and this run does not change "
            "that. Run kraftops.kafka.security when all clients use TLS.",
        ),
    ):
        put(running, listeners, target)
        assert list(steps(running)) == [step]
        assert running.preflight()["lines"] == {"problems": [], "warnings": [f"{line} [security_step_pending]"]}


def test_an_ordinary_run_keeps_each_node_of_an_interrupted_step(running: Any) -> None:
    put(running, PLAIN).reports["controller-1"]["network"] = PREPARED
    assert steps(running)[1] == ["controller-1"]
    (line,) = running.preflight()["lines"]["warnings"]
    assert "its nodes are at different steps, because kraftops.kafka.security was interrupted" in line
    assert list(steps(running, secure=True)) == [1]


def test_a_new_node_gets_the_listeners_of_the_others(running: Any) -> None:
    put(running, PLAIN).add("broker-4", 14, "broker")
    assert list(steps(running)) == [0]


def test_a_step_needs_every_node(running: Any) -> None:
    put(running, PLAIN, secure=True).silent = {"broker-2"}
    (line,) = running.problems()
    assert line.startswith("broker-2: not part of this run, but each node must take this step before the next one.")
    running.silent, running.limit = set(), {"broker-1", "broker-2", "broker-3"}
    assert running.problems()[0].startswith("controller-1, controller-2, controller-3: not part of this run")


def test_clients_are_not_cut_off_unasked(running: Any) -> None:
    put(running, PREFERRED, secure=True).reports["broker-2"]["clients"] = {"10.0.0.7": 3}
    assert running.problems() == [
        "orders: kafka_security = tls+scram: clients still connect to broker-2 without TLS, from 10.0.0.7. "
        "Move them to the listener with TLS, or cut them off: -e kafka_confirm_security=orders."
    ]
    running.options["confirm_security"] = "orders"
    assert running.preflight()["security"]["lines"] == [
        "orders: step 3 of 3 towards TLS: closes the listeners without TLS."
    ]


def test_a_secured_cluster_is_not_opened_unasked(running: Any) -> None:
    put(running, SECURED, "plaintext", secure=True)
    assert running.problems() == [
        "orders: kafka_security = plaintext: this opens a secured cluster to everyone on the network. "
        "Set tls+scram, or confirm it: -e kafka_confirm_security=orders."
    ]


def test_the_next_steps_confirm_and_drop_the_limit(running: Any) -> None:
    put(running, SECURED, "plaintext", secure=True).limit = {"broker-1"}
    found = [(step["playbook"], step["variables"], step["limit"]) for step in running.preflight()["next_steps"]]
    assert found == [("again", {}, "all"), ("again", {"kafka_confirm_security": "orders"}, "")]
    running.limit, running.options["confirm_security"] = None, "staging,orders"
    assert running.problems() == []


def test_controllers_publish_the_listeners_that_nodes_will_use(running: Any) -> None:
    """The quorum's record needs the new listener of each controller before the first node looks for it."""
    assert put(running, PLAIN, secure=True).preflight()["security"]["voters"] == {"orders": []}
    first = put(running, PREPARED, secure=True).preflight()["security"]["voters"]["orders"][0]
    assert first == {
        "node_id": 1,
        "listeners": [
            {"name": "CONTROLLER", "host": "controller-1", "port": 9093},
            {"name": "CONTROLLER_TLS", "host": "controller-1", "port": 9095},
        ],
    }


def test_what_comes_next(running: Any) -> None:
    assert put(running, PLAIN, secure=True).preflight()["security"]["next"] == [
        "orders: run kraftops.kafka.security again for the next step."
    ]
    assert put(running, PREPARED, secure=True).preflight()["security"]["next"] == [
        "orders: clients can move from port 9092 to port 9094 now, with TLS and a login.",
        "orders: when all clients have moved, run kraftops.kafka.security again.",
    ]
    assert put(running, SECURED, secure=True).preflight()["security"]["next"] == ["orders: this cluster is secured."]


def test_each_cluster_has_its_own_step(make_fleet: Any) -> None:
    """Clients without TLS of one cluster do not keep the other one from its last step."""
    both = make_fleet(combined=3, controllers=0, brokers=0)
    both.add("payments-1", 1, "combined", "payments")
    both.run()
    put(both, PREFERRED, secure=True)
    both.model["clusters"]["payments"]["security"] = "plaintext"
    both.reports["payments-1"].update(network=PLAIN, clients=["10.0.0.9"])
    assert steps(both, secure=True) == {3: ["node-1", "node-2", "node-3"], 0: ["payments-1"]}
    assert both.problems() == []


WITH_CERTIFICATES = {**SECURED, "listener.security.protocol.map": "CLIENT_TLS:SSL,INTERNAL:SSL,CONTROLLER_TLS:SSL"}


def test_clients_are_not_cut_off_by_another_kind_of_login(running: Any) -> None:
    assert put(running, WITH_CERTIFICATES, "tls").problems() == []
    assert put(running, WITH_CERTIFICATES, "tls+scram").problems() == [
        "orders: kafka_security = tls+scram: this cluster runs with tls, and the change would cut off all its clients. "
        "Set tls. For other clients, use kafka_listeners with protocol: SASL_SSL."
    ]


def test_clients_keep_their_kind_of_login_on_the_way_back(running: Any) -> None:
    fleet = put(running, WITH_CERTIFICATES, "plaintext")
    hostvars = {name: {"__kafka_report": {"report": report}} for name, report in fleet.reports.items()}
    assert current_model(fleet.whole_model(), hostvars, True)["clusters"]["orders"]["client_protocol"] == "SSL"
