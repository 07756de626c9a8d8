"""Directories that Kafka cannot use where they are: refused before anything is changed, formatted or not."""

from __future__ import annotations

from typing import Any

import pytest

from tests.unit.plugins.conftest import DATA, METADATA

NAME = "broker-1"


def refused(fleet: Any, variable: str, path: str, what: str) -> None:
    assert fleet.problems() == [f"{NAME}: {variable} = {path}: {what}"]


STRANGERS = "and Kafka does not start if a data directory contains directories that are not partitions"


@pytest.mark.parametrize("state", ["fleet", "running"])
def test_lost_and_found(request: pytest.FixtureRequest, state: str) -> None:
    """The root of an ext4 file system: Kafka does not start there. One that has run got it since."""
    fleet = request.getfixturevalue(state)
    fleet.disk(NAME, DATA)["strangers"] = ["lost+found"]
    fix = f"This is the root of a file system: use a directory below the mount point, such as {DATA}/kafka."
    refused(
        fleet,
        "kafka_log_dirs",
        DATA,
        f"contains lost+found, {STRANGERS}. {fix if state == 'fleet' else 'Move it away.'}",
    )


def test_accepting_a_disk_does_not_help_kafka(fleet: Any) -> None:
    fleet.accepted = [f"{NAME}:{DATA}"]
    fleet.disk(NAME, DATA)["strangers"] = ["lost+found"]
    assert len(fleet.problems()) == 1


def test_many_strangers_of_a_disk_that_is_kafka_s(running: Any) -> None:
    running.disk(NAME, DATA)["strangers"] = [".snapshot", "a", "b", "c"]
    refused(running, "kafka_log_dirs", DATA, f"contains .snapshot, a, b ..., {STRANGERS}. Move them away.")


def test_only_data_directories_are_loaded(fleet: Any) -> None:
    """The metadata log looks at its own directory only."""
    fleet.disk(NAME, METADATA)["strangers"] = ["lost+found"]
    assert fleet.problems() == []


UNUSABLE = [
    ({"is_other": True, "exists": False}, "exists but is not a directory. Use another path, or move it away."),
    (
        {"options": ["ro", "noatime"]},
        f"is on {DATA}, which is mounted read-only. Mount it read-write. If a data disk has failed, take it out of "
        "kafka_log_dirs.",
    ),
    (
        {"closed_parent": "/srv/x"},
        "is not accessible to the user kafka: other users may not enter /srv/x. "
        "Allow it (chmod o+x /srv/x), or use another directory.",
    ),
    *(
        (
            {"real_path": f"{place}/kafka"},
            f"is below {place}, which kafka.service cannot see ({setting}). "
            "Use another directory, such as /var/lib/kafka or a dedicated mount.",
        )
        for place, setting in (("/home", "ProtectHome"), ("/root", "ProtectHome"), ("/var/tmp", "PrivateTmp"))
    ),
]


@pytest.mark.parametrize(("change", "what"), UNUSABLE)
def test_a_place_that_cannot_be_used(fleet: Any, change: dict[str, Any], what: str) -> None:
    fleet.disk(NAME, DATA).update(change)
    refused(fleet, "kafka_log_dirs", DATA, what)


def test_a_name_that_only_begins_alike(fleet: Any) -> None:
    fleet.disk(NAME, DATA)["real_path"] = "/home2/kafka"
    assert fleet.problems() == []


def test_two_names_of_one_directory(fleet: Any) -> None:
    fleet.add_disk(NAME, "/srv/link")
    fleet.disk(NAME, "/srv/link")["real_path"] = DATA
    refused(
        fleet,
        "kafka_log_dirs",
        "/srv/link",
        f"is the same directory as {DATA}: both resolve to {DATA}. Use a separate directory for each entry.",
    )
