"""Directories at other paths than the manifest has, and the commands that lead out of a refusal about a disk."""

from __future__ import annotations

import pytest

DATA, METADATA, NEW = "/var/lib/kafka/data", "/var/lib/kafka/metadata", "/srv/new"
FOLDER = "__cluster_metadata-0"


def declare_metadata(fleet, name, **log):
    """Give a node a new, blank metadata directory in the inventory."""
    disk = fleet.disk(name)
    fleet.reports[name]["metadata_logs"] = [{"path": METADATA, "meta": disk["meta"], "has_partitions": False, **log}]
    fleet.model["nodes"][name]["metadata_log_dir"] = NEW
    disk.update(path=NEW, real_path=NEW, mountpoint="/srv", meta=None, entries=0, foreign=[])


def rename(fleet, name, path):
    """Let the operator move a directory, and say so in the inventory."""
    fleet.disk(name, path).update(path=NEW, real_path=NEW, mountpoint="/srv")
    fleet.model["nodes"][name].update({"log_dirs": [NEW]} if path == DATA else {"metadata_log_dir": NEW})


def steps(fleet):
    return [(step["playbook"], step["variables"]) for step in fleet.preflight()["next_steps"]]


@pytest.mark.parametrize("is_active", [True, False])
@pytest.mark.parametrize("foreign", [[], [".bootstrap.checkpoint.x1", FOLDER]], ids=["blank", "after a killed move"])
def test_the_metadata_log_moves_and_is_not_formatted(running, is_active, foreign):
    directory_id = running.disk("controller-1")["meta"]["directory_id"]
    declare_metadata(running, "controller-1")
    running.disk("controller-1", NEW).update(foreign=foreign, entries=len(foreign))
    running.reports["controller-1"]["kafka_active"] = is_active
    for _run in range(2):
        decision = running.decide()["controller-1"]
        assert (decision["metadata_from"], decision["has_former"]) == (METADATA, True)
        assert (decision["format"], decision["added"]["format"], decision["guard"]) == ("none", "none", {})
        records = decision["manifest"]["directories"]
        assert {path: record["directory_id"] for path, record in records.items()} == {
            METADATA: directory_id,
            NEW: directory_id,
        }
        running.record()


@pytest.mark.parametrize(
    ("log", "disk"),
    [
        pytest.param({"has_partitions": True}, {}, id="beside replicas"),
        pytest.param({"meta": {"directory_id": "another"}}, {}, id="not the recorded one"),
        pytest.param({"meta": None}, {}, id="without its identity"),
        pytest.param({}, {"foreign": ["orders-0"]}, id="to other files"),
        pytest.param(
            {}, {"meta": {"cluster_id": "c", "node_id": 11, "directory_id": "another"}}, id="to another identity"
        ),
    ],
)
def test_a_log_that_does_not_move(running, log, disk):
    running.stop("broker-1")
    declare_metadata(running, "broker-1", **log)
    running.disk("broker-1", NEW).update(disk)
    assert {"metadata_from", "metadata_is_new"} & running.preflight()["nodes"]["broker-1"].keys() == set()


def test_a_stopped_broker_whose_metadata_disk_is_dead_gets_a_new_one(running):
    declare_metadata(running, "broker-1")
    del running.reports["broker-1"]["metadata_logs"]
    assert "metadata_is_new" not in running.decide()["broker-1"]
    running.stop("broker-1")
    decision = running.decide()["broker-1"]
    assert (decision["metadata_is_new"], decision["directories"]) == (True, [NEW])


@pytest.mark.parametrize("path", [DATA, METADATA])
def test_a_directory_that_the_operator_has_moved_is_known_by_its_id(running, path):
    rename(running, "broker-1", path)
    # While Kafka runs with the old one, this is a copy.
    assert steps(running) == [("again", {"kafka_accept_new_disk": f"broker-1:{NEW}"})]
    running.stop("broker-1")
    decision = running.decide()["broker-1"]
    assert (decision["format"], decision["manifest"]["directories"][NEW]["mountpoint"]) == ("none", "/srv")


def test_a_copy_beside_its_original_is_not_taken_for_it(running):
    running.stop("broker-1")
    running.add_disk("broker-1", NEW)
    running.disk("broker-1", NEW)["meta"] = running.disk("broker-1", DATA)["meta"]
    [problem] = running.problems()
    assert "but this node has no record of it" in problem


def test_a_directory_does_not_come_back_with_copies_that_are_elsewhere_now(running):
    running.add_disk("broker-1", NEW)
    running.fill("broker-1", NEW, cluster_id=running.decisions["broker-1"]["cluster_id"])
    running.accepted = [f"broker-1:{NEW}"]
    running.disk("broker-1", DATA)["partitions"] = ["t-0", "t-1"]
    running.disk("broker-1", NEW)["partitions"] = ["t-2"]
    assert running.problems() == []
    running.disk("broker-1", NEW)["partitions"] = ["t-1", "t-2"]
    [problem] = running.problems()
    assert f"{NEW}: has old copies of t-1, which the broker now keeps in another directory" in problem


def follow(fleet):
    """Take the one step that was printed, and return its variables."""
    [(playbook, variables)] = steps(fleet)
    fleet.options = {"replace": variables["kafka_replace"]}
    fleet.accepted = variables.get("kafka_accept_new_disk", [])
    assert (playbook, fleet.problems()) == ("replace", [])
    return variables


def test_one_command_replaces_all_emptied_disks(running):
    running.stop("broker-1", "broker-2", "controller-3")
    running.wipe("broker-1", DATA)
    running.wipe("broker-2", DATA)
    running.wipe("controller-3")
    assert follow(running) == {"kafka_replace": "controller-3,broker-1,broker-2"}


def test_it_names_a_disk_that_is_not_mounted_where_the_old_one_was(running):
    running.wipe("broker-1", DATA)
    running.disk("broker-1", DATA)["mountpoint"] = "/"
    assert follow(running) == {"kafka_replace": "broker-1", "kafka_accept_new_disk": f"broker-1:{DATA}"}


@pytest.mark.parametrize(
    ("voters", "blank", "joining", "playbook"),
    [
        (3, 1, 0, "replace"),
        (3, 2, 0, "recover_quorum"),
        (3, 3, 0, "recover_quorum"),
        (5, 2, 0, "replace"),
        (4, 2, 0, "recover_quorum"),
        (3, 1, 2, "replace"),
        (3, 2, 2, "recover_quorum"),
    ],
)
def test_without_a_majority_of_intact_voters_the_way_out_is_the_recovery(make_fleet, voters, blank, joining, playbook):
    fleet = make_fleet(controllers=0, brokers=0, combined=voters)
    fleet.run()
    for number in range(1, blank + 1):
        fleet.stop(f"node-{number}")
        fleet.wipe(f"node-{number}")
        fleet.wipe(f"node-{number}", DATA)
    for number in range(joining):
        fleet.add(f"new-{number}", 20 + number, "controller")
    assert [name for name, _variables in steps(fleet)] == [playbook]


def test_a_voter_that_does_not_answer_has_not_lost_its_disk(running):
    running.wipe("controller-1")
    running.silent = {"controller-2"}
    assert steps(running) == [("replace", {"kafka_replace": "controller-1"})]
