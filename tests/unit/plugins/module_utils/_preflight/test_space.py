"""A run that would start a node on a full disk is refused, with the way out."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.space import check_space

DATA, METADATA, MIB = "/var/lib/kafka/data", "/var/lib/kafka/metadata", 1 << 20


def fill(fleet, name, *paths, free=0, **sizes):
    fleet.options["starts"] = True
    fleet.stop(name)
    for path in paths:
        fleet.disk(name, path).update(size_bytes=900 * MIB, free_bytes=free)
    mountpoint = fleet.disk(name, paths[0])["mountpoint"]
    fleet.reports[name]["topic_sizes"] = {mountpoint: {topic: size * MIB for topic, size in sizes.items()}}


def read_steps(fleet):
    return [(step["playbook"], step["variables"]) for step in fleet.preflight()["next_steps"]]


def test_the_disk_and_its_topics_are_named_once(running):
    running.disk("broker-2")["mountpoint"] = DATA
    running.reports["broker-2"]["manifest"]["directories"][METADATA]["mountpoint"] = DATA
    fill(running, "broker-2", METADATA, DATA, orders=5, clicks=880)
    [problem] = running.problems()
    for words in ("broker-2", DATA, "is full (0 bytes of 900 MiB free)", "clicks (880 MiB), orders (5 MiB)", "Enlarge"):
        assert words in problem
    assert read_steps(running) == [("free_space", {"kafka_confirm_data_loss": "orders:clicks"})]


def test_each_topic_gets_its_own_confirmation(running):
    fill(running, "broker-1", DATA, clicks=880)
    fill(running, "broker-2", DATA, logs=880)
    assert {step[1]["kafka_confirm_data_loss"] for step in read_steps(running)} == {"orders:clicks", "orders:logs"}


def test_a_full_metadata_disk_has_to_grow(running):
    fill(running, "controller-1", METADATA, __cluster_metadata=880)
    assert "kafka_metadata_log_dir" in running.problems()[0]
    assert read_steps(running) == [("again", {})]
    running.disk("controller-1")["free_bytes"] = 4 * MIB
    assert running.problems() == []


@pytest.mark.parametrize(
    "options", [{"starts": False}, {"run_tags": ["monitoring"]}, {"skip_tags": ["kafka"]}, {"leaving": ["broker-2"]}]
)
def test_a_run_that_starts_nothing_there_goes_on(running, options):
    fill(running, "broker-2", DATA, clicks=880)
    running.options.update(options)
    assert running.problems() == []


def test_a_node_that_is_skipped_is_no_obstacle(running):
    fill(running, "broker-2", DATA, clicks=880)
    running.reports["broker-2"]["kafka_masked"] = True
    assert running.problems() == []


@pytest.mark.parametrize(("name", "path"), [("broker-2", DATA), ("broker-2", METADATA), ("controller-1", METADATA)])
def test_a_node_that_runs_between_two_crashes_is_refused_too(running, name, path):
    """Kafka 3.9 starts on a full disk and opens its ports, but ends at its first write."""
    fill(running, name, path, clicks=880)
    running.reports[name]["kafka_active"] = True
    assert "is full" in running.problems()[0]


@pytest.mark.parametrize(("is_active", "count"), [(True, 0), (False, 1)])
def test_a_broker_goes_on_running_on_its_other_disk(is_active, count):
    node = SimpleNamespace(name="broker-2", cluster="orders", metadata_log_dir="/m", log_dirs=["/a", "/b"])
    directories = [
        {"path": path, "mountpoint": path, "size_bytes": 900 * MIB, "free_bytes": free * MIB}
        for path, free in (("/m", 500), ("/a", 0), ("/b", 500))
    ]
    assert len(list(check_space(node, {"directories": directories, "kafka_active": is_active}))) == count


def test_a_node_outside_the_limit_is_no_obstacle(running):
    fill(running, "broker-2", DATA, clicks=880)
    running.limit = ["broker-1"]
    assert running.problems() == []
