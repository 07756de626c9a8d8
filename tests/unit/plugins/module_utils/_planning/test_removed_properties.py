"""A property that leaves the inventory falls back to Kafka's default, which may keep less."""

from __future__ import annotations

import pytest

from tests.unit.plugins.planned import lines
from tests.unit.plugins.running_kafka import node

YEAR = "31536000000"
STATES = {"running": {}, "silent": {"live": None}, "stopped": {"live": None, "running": False}}


@pytest.mark.parametrize("version", ["3.9.2", "4.3.2"])
@pytest.mark.parametrize("state", STATES)
@pytest.mark.parametrize(
    ("key", "value"),
    [
        ("log.retention.ms", YEAR),
        ("log.retention.ms", "-1"),
        ("log.retention.minutes", "525600"),
        ("log.retention.hours", "8760"),
        ("log.retention.hours", "-1"),
        ("log.cleanup.policy", "compact"),
        ("log.cleaner.min.compaction.lag.ms", YEAR),
        ("log.cleaner.delete.retention.ms", YEAR),
        ("offsets.retention.minutes", "525600"),
    ],
)
def test_a_default_that_keeps_less_needs_a_confirmation(key, value, state, version):
    reverted = node(was={key: value}, desired={key: "-"}, version=version, **STATES[state])
    assert any(line[3].endswith("refused") for line in lines(reverted))
    assert not any(line[3].endswith("refused") for line in lines(reverted, confirm=key))


def test_a_value_that_was_only_set_live_is_guarded_too():
    """The run that set it was killed before it wrote the file."""
    reverted = node(cluster={"log.retention.ms": YEAR}, owned=["log.retention.ms"])
    assert [line[3] for line in lines(reverted)] == ["destroys-data dynamic-cluster delete refused"]


def test_a_default_that_keeps_more_is_restored_live():
    reverted = node(was={"log.retention.bytes": "1024"}, desired={"log.retention.bytes": "-"})
    assert [line[2:4] for line in lines(reverted)] == [("-1", "dynamic-cluster set")]
