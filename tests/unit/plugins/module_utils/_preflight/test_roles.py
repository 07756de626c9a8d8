"""The steps from combined nodes to dedicated controllers, where they come too early."""

import pytest

NODES, NEW = ["node-1", "node-2", "node-3"], ["new-1", "new-2", "new-3"]
COMBINED = {"listeners": "CLIENT://:9092,CONTROLLER://:9093", "controller.listener.names": "CONTROLLER"}


def add_controllers(fleet):
    for number, name in enumerate(NEW, 21):
        fleet.add(name, number, "controller")


def take_out(fleet, name):
    fleet.model["clusters"]["orders"]["controllers"].remove(name)
    fleet.model["nodes"][name].update(roles=["broker"], role="broker", controller="")


@pytest.fixture
def combined(make_fleet):
    """Return three combined nodes and a broker that run, with three blank controllers in the inventory."""
    fleet = make_fleet(controllers=0, brokers=1, combined=3)
    fleet.run()
    for name in NODES:
        fleet.reports[name]["network"] = dict(COMBINED)
    add_controllers(fleet)
    return fleet


def test_a_new_cluster_does_not_start_with_an_even_quorum(make_fleet):
    fleet = make_fleet(controllers=0, brokers=0, combined=3)
    add_controllers(fleet)
    assert fleet.problems() == [
        "orders: kafka_controllers: a new cluster must not start with 6 controllers. Take node-1, node-2, node-3 out of kafka_controllers."
    ]


def test_both_steps_pass_in_their_order(combined):
    assert {combined.modes()[name] for name in NEW} == {"observer"}
    combined.run()
    for name in NODES:
        take_out(combined, name)
    assert set(combined.modes().values()) == {"none"}


@pytest.mark.parametrize("silent", [set(), {"new-3"}, set(NODES)])
def test_step_2_at_once_leads_to_step_1(combined, silent):
    for name in NODES:
        take_out(combined, name)
    combined.silent = silent
    result = combined.preflight()
    (line,), (step,) = result["lines"]["problems"], result["next_steps"]
    assert "step 1" in line and "recover_quorum" not in line and "empty" not in line
    assert (step["playbook"], step["text"].partition(" back")[0]) == ("site", "Put node-1, node-2, node-3")


def test_a_quorum_that_is_lost_after_both_steps_is_still_called_lost(combined):
    combined.run()
    for name in NODES:
        take_out(combined, name)
        combined.reports[name]["network"]["listeners"] = "CLIENT://:9092"
    for name in NEW:
        combined.stop(name)
        combined.wipe(name)
        combined.reports[name]["manifest"] = None
    (line,) = combined.problems()
    assert "recover_quorum" in line
