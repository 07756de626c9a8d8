"""Identity, directories, versions and files: what no admin API can change."""

from __future__ import annotations

from typing import Any

import pytest

from tests.unit.plugins.planned import FILE, Row, lines
from tests.unit.plugins.running_kafka import node

FIXED: list[tuple[str, dict[str, Any], list[Row]]] = [
    (
        "node id",
        node(desired={"node.id": "12"}),
        [
            (
                "node.id",
                "11",
                "12",
                "forbidden none refused",
                "a node's id cannot change: with another id it would be a new node on this node's disks",
            )
        ],
    ),
    (
        "roles in another order",
        node("combined", desired={"process.roles": "controller,broker"}),
        [("process.roles", "broker,controller", "controller,broker", "none", FILE)],
    ),
    (
        "metadata",
        node(desired={"metadata.log.dir": "/n"}),
        [
            (
                "metadata.log.dir",
                "/m",
                "/n",
                "forbidden none refused",
                "the metadata log can only be moved between directories that hold no partitions, and the new directory must be empty",
            )
        ],
    ),
    (
        "controllers of a static quorum",
        node(
            desired={"controller.quorum.voters": "1@c-1:9093"},
            loaded={"controller.quorum.voters": "1@c-1:9093,2@c-2:9093"},
        ),
        [
            (
                "controller.quorum.voters",
                "1@c-1:9093,2@c-2:9093",
                "1@c-1:9093",
                "forbidden none refused",
                "a static quorum cannot change its controllers while it runs: some nodes would follow the old controllers, others the new",
            )
        ],
    ),
    (
        "another installation",
        node(predecessor="broker.service"),
        [
            (
                "unit",
                "broker.service",
                "kafka.service",
                "restart",
                "this collection takes the node over from another installation",
            )
        ],
    ),
    (
        "cluster id",
        node(cluster_id="a", found_cluster_id="b"),
        [("cluster id", "b", "a", "forbidden none refused", "its disks belong to another cluster")],
    ),
    (
        "a directory more",
        node(desired={"log.dirs": "/d1,/d2,/d3"}),
        [("log.dirs", "/d1,/d2", "/d1,/d2,/d3", "restart", "/d3 is formatted before the restart")],
    ),
    (
        "a directory with replicas",
        node(desired={"log.dirs": "/d1"}, replicas={"/d2": 4}),
        [
            (
                "log.dirs",
                "/d1,/d2",
                "/d1",
                "restart",
                "/d2 is removed after moving its 4 replicas to the other directories",
            )
        ],
    ),
    (
        "a directory of which nothing is known",
        node(desired={"log.dirs": "/d1"}),
        [
            (
                "log.dirs",
                "/d1,/d2",
                "/d1",
                "restart",
                "/d2 is not in use, and the broker copies what it lacks from the other brokers",
            )
        ],
    ),
    (
        "an empty directory",
        node(desired={"log.dirs": "/d1"}, replicas={"/d2": 0}),
        [("log.dirs", "/d1,/d2", "/d1", "restart", "/d2 holds no replicas")],
    ),
    (
        "directories in another order",
        node(desired={"log.dirs": "/d2,/d1"}),
        [("log.dirs", "/d1,/d2", "/d2,/d1", "none", FILE)],
    ),
    (
        "identity from the live node",
        node(desired={"node.id": "12"}, loaded=None, file=None),
        [
            (
                "node.id",
                "11",
                "12",
                "forbidden none refused",
                "a node's id cannot change: with another id it would be a new node on this node's disks",
            )
        ],
    ),
    ("same Kafka", node(loaded_version="4.3.1"), []),
    (
        "unit reloaded",
        node(need_daemon_reload=True),
        [
            (
                "kafka.service",
                "changed since systemd read it",
                "reloaded",
                "none",
                "systemd reloads the unit, without a restart",
            )
        ],
    ),
]


@pytest.mark.parametrize(("title", "one", "expected"), FIXED, ids=[row[0] for row in FIXED])
def test_what_no_admin_api_can_change(title: str, one: dict[str, Any], expected: list[Row]) -> None:
    assert lines(one) == expected


LONG = "0123456789abcdef"
START_FILES: list[tuple[dict[str, Any], list[Row]]] = [
    ({"what": "jvm.options", "desired": LONG, "disk": LONG, "loaded": LONG}, []),
    (
        {"what": "jvm.options", "desired": LONG, "disk": "b", "loaded": "b"},
        [("jvm.options", "b", "0123456789ab", "restart", "the process was started with different content")],
    ),
    (
        {"what": "jvm.options", "desired": "a", "disk": "a", "loaded": "b"},
        [("jvm.options", "b", "a", "restart", "the process was started with different content")],
    ),
    ({"what": "jvm.options", "desired": "a", "disk": "b", "loaded": "a"}, [("jvm.options", "b", "a", "none", FILE)]),
    (
        {"what": "jvm.options", "desired": "a", "disk": "b"},
        [("jvm.options", "b", "a", "restart", "Kafka reads it only when it starts")],
    ),
    ({"what": "jvm.options", "desired": "a"}, []),
    (
        {"what": "drop-ins", "desired": "", "loaded": "b"},
        [("drop-ins", "b", "(absent)", "restart", "the process was started with different content")],
    ),
    (
        {"what": "log4j.properties", "desired": "a", "disk": "b", "loaded": "b"},
        [("log4j.properties", "b", "a", "restart", "the process was started with different content")],
    ),
    (
        {"what": "log4j2.yaml", "desired": "a", "disk": "b", "loaded": "b"},
        [("log4j2.yaml", "b", "a", "none", "Kafka reloads it while running, without a restart")],
    ),
    ({"what": "log4j2.yaml", "desired": "a", "disk": "a", "loaded": "b"}, []),
    (
        {"what": "jmx_exporter.yml", "desired": "a", "disk": "b"},
        [("jmx_exporter.yml", "b", "a", "none", "Kafka reloads it while running, without a restart")],
    ),
]


@pytest.mark.parametrize(("item", "expected"), START_FILES)
def test_what_else_a_process_starts_with(item: dict[str, Any], expected: list[Row]) -> None:
    assert lines(node(start_files=[item])) == expected
