"""Which starts the guard is asked about, and which directories of a replaced or leaving node are accepted."""

from __future__ import annotations

import pytest

METADATA, DATA = "/var/lib/kafka/metadata", "/var/lib/kafka/data"


def ask(fleet):
    """Return the brokers and controllers that the guard is asked about."""
    question = fleet.preflight()["guard"]["orders"]
    return (question["brokers"], question["controllers"]) if question else None


def test_nothing_is_asked_at_a_first_start(fleet):
    assert ask(fleet) is None


def test_nor_for_a_broker_that_missed_it_while_no_other_has_started(fleet):
    fleet.decide()
    fleet.record()
    fleet.format(*(name for name in fleet.reports if name != "broker-1"))
    fleet.start("controller-1", "controller-2", "controller-3")
    fleet.reports["broker-1"]["manifest"] = None
    assert ask(fleet) is None
    fleet.start("broker-2")
    assert ask(fleet) == ([11], [])


@pytest.mark.parametrize(("host", "node_id"), [("broker-1", 11), ("broker-3", 13)])
@pytest.mark.parametrize("is_running", [False, True])
@pytest.mark.parametrize("how", ["replace", "accept"])
def test_an_emptied_data_directory_is_asked_about_however_it_was_accepted(running, host, node_id, is_running, how):
    assert ask(running) is None
    if not is_running:
        running.stop(host)
    running.wipe(host, DATA)
    running.options, running.accepted = ({"replace": host}, []) if how == "replace" else ({}, [f"{host}:{DATA}"])
    decided = running.preflight()
    assert (decided["problems"], ask(running)) == ([], ([node_id], []))
    assert [name for name, node in decided["nodes"].items() if node["guard"]] == [host]


def test_so_are_a_controller_a_new_host_and_a_disk_with_other_data_of_the_node(running):
    running.stop("controller-2", "broker-2")
    running.wipe("controller-2")
    running.disk("broker-2", DATA)["meta"]["directory_id"] = "from-last-year"
    running.disk("broker-2", DATA)["partitions"] = ["orders-0"]
    running.add("broker-4", 14, "broker")
    running.accepted = [f"controller-2:{METADATA}", f"broker-2:{DATA}"]
    assert ask(running) == ([12, 14], [2])
    assert running.preflight()["guard"]["orders"]["kept"] == {"12": [], "14": []}


def test_a_confirmation_for_another_cluster_does_not_count(running):
    running.wipe("broker-3", DATA)
    running.options = {"replace": "broker-3", "confirm_data_loss": ["orders:a", "staging:b", "broker-3"]}
    assert running.preflight()["guard"]["orders"]["confirmed"] == ["a", "broker-3"]


@pytest.mark.parametrize(
    ("found", "why"),
    [({"mountpoint": "/elsewhere"}, "not mounted?"), ({"foreign": ["dump.sql"], "entries": 1}, "contains dump.sql")],
)
def test_a_replacement_formats_no_missing_mount_and_no_other_files(running, found, why):
    running.stop("broker-3")
    running.wipe("broker-3", DATA)
    running.disk("broker-3", DATA).update(found)
    running.options = {"replace": "broker-3"}
    (problem,) = running.preflight()["lines"]["problems"]
    assert why in problem
    running.accepted = [f"broker-3:{DATA}"]
    assert running.preflight()["problems"] == []


@pytest.mark.parametrize(
    ("host", "path", "name"),
    [("broker-1", DATA, "broker-1"), ("broker-3", DATA, "13"), ("controller-2", METADATA, "2")],
)
def test_a_node_with_a_dead_disk_can_leave(running, host, path, name):
    running.stop(host)
    running.wipe(host, path)
    running.disk(host, path)["options"] = ["ro"]
    assert running.preflight()["problems"] != []
    running.options = {"leaving": [name]}
    assert (running.preflight()["problems"], ask(running)) == ([], None)


def test_an_erase_goes_on_without_the_controllers(running):
    running.stop(*running.reports)
    for host in ("controller-1", "controller-2", "controller-3"):
        running.wipe(host)
        running.reports[host]["manifest"] = None
    assert "all of its controllers are blank" in running.preflight()["lines"]["problems"][0]
    running.options = {"leaving": list(running.reports)}
    assert running.preflight()["problems"] == []
