"""What the turn of a node has to do when its directories change, and what the plan says about it."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.disks import DiskChange, find_disk_change
from tests.unit.plugins.planned import change_plan, lines
from tests.unit.plugins.running_kafka import node

CORDON = "cordoned.log.dirs"


def find(fleet, declared, replicas=None, blank=(), host="broker-1", state=None, **decision):
    """Return the change of a node that runs with /d1 and /d2. `replicas` are those of the healthy directories that leave."""
    fleet.model["nodes"][host]["log_dirs"] = declared
    variables = {
        "__kafka_loaded": {"state": {"running": True, "properties": {"log.dirs": "/d1,/d2"}, **(state or {})}},
        "__kafka_data": {"replicas": replicas or {}},
        "__kafka_preflight": {"nodes": {host: {"added": {"directories": list(blank)}, **decision}}},
    }
    return find_disk_change(from_plain(fleet.whole_model()).nodes[host], read_results({host: variables}, [host])[host])


@pytest.mark.parametrize(
    ("declared", "replicas", "blank", "expected"),
    [
        pytest.param(["/d2", "/d1"], {}, [], DiskChange(), id="the same"),
        pytest.param(["/d1"], {}, [], DiskChange(["/d2"]), id="a dead one leaves"),
        pytest.param(["/d1"], {"/d2": 4}, [], DiskChange(["/d2"], ["/d2"]), id="a healthy one leaves"),
        pytest.param(["/d1", "/d2"], {}, ["/d2"], DiskChange(blank=["/d2"]), id="swapped"),
        pytest.param(["/d1", "/d3"], {}, ["/d3"], DiskChange(["/d2"], blank=["/d3"]), id="a dead one gets a successor"),
        pytest.param(
            ["/d3"],
            {"/d1": 0, "/d2": 4},
            ["/d3"],
            DiskChange(["/d1", "/d2"], ["/d1", "/d2"], ["/d2"], ["/d3"]),
            id="new paths",
        ),
        pytest.param(["/d1", "/d3"], {"/d2": 4}, [], DiskChange(["/d2"], ["/d2"], ["/d2"]), id="after a rollback"),
    ],
)
def test_a_change_of_data_directories(fleet, declared, replicas, blank, expected):
    found = find(fleet, declared, replicas, blank)
    assert (found, found.changes_copies) == (expected, expected != DiskChange())


def test_a_stopped_node_has_no_turn(fleet):
    assert find(fleet, ["/d1"], state={"running": False}, metadata_from="/m") == DiskChange()


def test_the_file_stands_in_for_what_an_unknown_process_has_loaded(fleet):
    state = {"properties": None, "disk": {"properties": {"log.dirs": "/d1,/d5"}}}
    assert find(fleet, ["/d1"], state=state).leaving == ["/d5"]


def test_a_controller_has_no_data_directory_to_leave(fleet):
    found = find(fleet, [], host="controller-1", metadata_from="/m")
    assert (found, found.changes_copies) == (DiskChange(moves_metadata=True), False)


def test_a_swapped_disk_gives_a_running_broker_a_turn():
    swapped = node(disks=DiskChange(blank=["/d2"]))
    assert lines(swapped) == [("/d2", "blank", "formatted", "restart", "the new disk is formatted before the restart")]
    assert [turn["host"] for turn in change_plan([swapped])["phases"][0]["restart"]] == ["broker-1"]


def test_a_stopped_broker_leaves_its_directory_behind():
    stopped = node(desired={"log.dirs": "/d1"}, running=False, loaded=None, live=None)
    assert lines(stopped)[0][3:] == (
        "restart",
        "/d2 is left behind, and the broker copies what it lacks from the other brokers",
    )


def test_a_move_to_new_paths_announces_both_restarts():
    moving = node(desired={"log.dirs": "/d1,/d3"}, replicas={"/d2": 1}, disks=DiskChange(kept_meanwhile=["/d2"]))
    [(*_change, reason)] = lines(moving)
    assert reason == (
        "/d3 is formatted before the restart; /d2 is removed after moving its 1 replica to the other directories; "
        "this change takes two restarts"
    )


def test_the_directory_of_a_controller_follows_its_metadata_log():
    was, new = ({"metadata.log.dir": path, "log.dirs": path} for path in ("/m", "/n"))
    assert lines(node("controller", new, was=was, metadata_is_free=True)) == [
        ("metadata.log.dir", "/m", "/n", "restart", "the metadata log moves there while Kafka is stopped"),
        ("log.dirs", "/m", "/n", "restart", "a controller uses its metadata directory"),
    ]


@pytest.mark.parametrize("desired", [{"log.dirs": "/d1"}, {"metadata.log.dir": "/n"}])
def test_a_node_of_another_installation_keeps_its_directories(desired):
    taken = node(desired=desired, predecessor="broker.service", metadata_is_free=True)
    assert lines(taken)[0][3:] == (
        "forbidden none refused",
        "take the node over with its current directories, and change them afterwards",
    )


def test_a_broker_whose_log_cannot_move_may_copy_it_from_the_quorum():
    [step] = change_plan([node(desired={"metadata.log.dir": "/n"})])["next_steps"]
    assert (step["playbook"], step["variables"]) == ("replace", {"kafka_replace": "broker-1"})


def test_no_voter_is_told_to_delete_its_log():
    """The same change of all controllers, or of the only one, would delete the cluster."""
    [step] = change_plan([node("combined", {"metadata.log.dir": "/n"})])["next_steps"]
    assert "delete" not in step["text"]
    assert "only while a majority of the controllers runs without it" in step["text"]


@pytest.mark.parametrize(("cordon", "rest"), [("/d3", None), ("/d2,/d3", "/d2")])
def test_a_directory_that_has_left_is_taken_out_of_the_cordon(cordon, rest):
    [operation] = change_plan([node(own={CORDON: cordon})])["phases"][0]["operations"]
    assert (operation["scope"], operation["id"], operation["key"], operation["value"]) == ("broker", 11, CORDON, rest)


@pytest.mark.parametrize("cordon", ["/d2", "*"])
def test_a_cordon_stays_while_the_broker_has_its_directory(cordon):
    found = lines(node(desired={"log.dirs": "/d1"}, own={CORDON: cordon}))
    assert [kind for what, _old, _new, kind, _reason in found if what == CORDON] == ["none unmanaged"]
