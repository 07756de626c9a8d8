"""Kafka's own logs against the file system that they lie on."""

from __future__ import annotations

from typing import Any

import pytest

GB = 10**9
FIX = (
    "Set kafka_log_file_size: 50MiB and kafka_log_file_count: 10, give the directory a larger file system, or raise "
    "kafka_log_filesystem_share."
)
PARTS = "6 files of 11 x 100 MiB, 220 MiB of garbage collector log, a heap dump of 1 GiB"


def problems(fleet: Any) -> list[str]:
    """Return the lines about logs."""
    lines: list[str] = [line for line in fleet.preflight()["lines"]["problems"] if "log" in line]
    return lines


def test_room_enough(fleet: Any) -> None:
    assert problems(fleet) == []


TOO_LARGE: list[tuple[dict[str, Any], dict[str, Any], str]] = [
    (
        {"size_bytes": 24 * GB, "journal_bytes": 4 * GB},
        {},
        f"11.4 GiB ({PARTS}, 3.7 GiB of journal), more than 50% of the 22.4 GiB",
    ),
    ({"size_bytes": 16 * GB, "journal_bytes": 0}, {}, f"7.7 GiB ({PARTS}), more than 50% of the 14.9 GiB"),
    (
        {"size_bytes": 9 * GB, "journal_bytes": 0},
        {"log_filesystem_share": 0.9},
        f"7.7 GiB ({PARTS}), more than 90% of the 8.4 GiB",
    ),
]


@pytest.mark.parametrize(("disk", "node", "words"), TOO_LARGE)
def test_no_room(fleet: Any, disk: dict[str, int], node: dict[str, Any], words: str) -> None:
    fleet.reports["broker-2"]["log_filesystem"].update(disk)
    fleet.model["nodes"]["broker-2"].update(node)
    assert problems(fleet) == [
        f"broker-2: kafka_app_log_dir = /var/log/kafka: the logs can grow to {words} of /var/log. {FIX}"
    ]


@pytest.mark.parametrize(
    ("node", "size"),
    [
        ({}, 16.451 * GB),
        ({"log_file_count": 1, "log_file_size": 10 << 10, "heap_bytes": 1}, 0.462 * GB),
        ({"log_filesystem_share": 1.0}, 8.226 * GB),
    ],
)
def test_just_room_enough(fleet: Any, node: dict[str, Any], size: float) -> None:
    fleet.model["nodes"]["broker-2"].update(node)
    fleet.reports["broker-2"]["log_filesystem"].update(size_bytes=size, journal_bytes=0)
    assert problems(fleet) == []
    fleet.reports["broker-2"]["log_filesystem"].update(size_bytes=size * 0.99)
    assert len(problems(fleet)) == 1


def test_a_node_that_did_not_answer_is_not_judged(fleet: Any) -> None:
    fleet.reports["broker-2"]["log_filesystem"].update(size_bytes=1)
    fleet.silent = {"broker-2"}
    assert problems(fleet) == []
