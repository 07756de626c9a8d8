"""One heartbeat with the broker's own epoch, and then the wait. The scenario `disks` shows on Kafka 3.9 what it achieves."""

from __future__ import annotations

import contextlib
from pathlib import Path
from types import SimpleNamespace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Copies, Known
from ansible_collections.kraftops.kafka.plugins.module_utils._host.metadata_log import FOLDER
from ansible_collections.kraftops.kafka.plugins.module_utils._recovery import elect
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_fencing
from tests.unit.plugins.clock import Clock

# The registrations of three brokers that have restarted several times. The controller logged 2098 as the last epoch of broker 12.
SEGMENT = (Path(__file__).parents[3] / "fixtures/metadata_log/registrations-3.9.2.log.bin").read_bytes()
LED = Copies("t", 0, 11, (11, 12, 13), (11, 12, 13))
WAITING = LED._replace(leader=-1, isr=(12,))


@pytest.fixture
def run(monkeypatch, run_module, tmp_path):
    """Return a function that runs the module against a controller that fences some seconds after a heartbeat."""
    (tmp_path / FOLDER).mkdir()
    (tmp_path / FOLDER / f"{0:020}.log").write_bytes(SEGMENT)

    def call(seconds, brokers=(12, 13), error=None, check=False, **more):
        clock, sent, warnings = Clock(monkeypatch), [], []

        def send_heartbeat(*heartbeat):
            if error:
                raise error
            sent.append(heartbeat)

        node = contextlib.nullcontext(SimpleNamespace(send_heartbeat=send_heartbeat, endpoint="c1"))
        monkeypatch.setattr(kafka_fencing, "find_active", lambda _controllers: node)
        monkeypatch.setattr(kafka_fencing, "read_recorded", lambda _: (0, [WAITING if clock.now >= seconds else LED]))
        monkeypatch.setattr(kafka_fencing.KafkaModule, "warn", lambda _module, text: warnings.append(text))
        options = {"controllers": ["c1:9093"], "metadata_log_dir": str(tmp_path), "brokers": list(brokers), **more}
        result = run_module(kafka_fencing.main, options, check=check)
        return result["changed"], result["fenced"], sent, warnings

    return call


def test_one_heartbeat_has_the_latest_epoch_of_the_first_broker(run):
    assert run(9) == (True, True, [(12, 2098)], [])


def test_nothing_is_sent_for_fenced_brokers_or_in_check_mode(run):
    assert [run(0), run(9, check=True)] == [(False, True, [], []), (True, False, [], [])]


@pytest.mark.parametrize(
    ("options", "reason"),
    [
        ({}, "The brokers 12, 13 were not fenced: they are still in sync after 120 s."),
        ({"error": AdminError("no active controller")}, "The brokers 12, 13 were not fenced: no active controller."),
        ({"brokers": [14, 13]}, "The brokers 14, 13 were not fenced: broker 14 is not registered."),
    ],
)
def test_a_failure_is_a_warning_and_ends_the_rounds(run, options, reason):
    changed, fenced, _sent, warnings = run(1000, **options)
    assert (changed, fenced, warnings) == (False, False, [reason])


UNFENCING = (12, 2098, kafka_fencing.CAUGHT_UP)


def connect(monkeypatch, name):
    """Put a node that grants everything behind a name of the module; return the list of its elections."""
    elected = []
    node = SimpleNamespace(
        reassign=lambda _orders: {},
        elect_unclean=lambda partitions: elected.extend(item[:2] for item in partitions) or {},
        metadata=lambda: SimpleNamespace(partitions=[LED._replace(leader=12)]),
    )
    monkeypatch.setattr(kafka_fencing, name, lambda *_address: contextlib.nullcontext(node))
    return elected


def test_the_controller_elects_a_stopped_broker_if_none_serves(run, monkeypatch):
    elected = connect(monkeypatch, "MovesNode")
    assert run(0, [12], partitions=["my-topic-10"]) == (True, True, [UNFENCING], [])
    assert elected == [("my-topic", 10)]


@pytest.mark.parametrize("is_accepted", [True, False])
def test_beside_a_serving_replica_it_must_first_lead_another_partition(run, monkeypatch, is_accepted):
    elected = connect(monkeypatch, "first_current")
    own = WAITING._replace(topic="own", leader=12 if is_accepted else -1)
    known = Known(partitions=(WAITING._replace(isr=(13,)), own), unfenced=frozenset({11, 12}))
    monkeypatch.setattr(elect, "read_known", lambda *_node: known)
    _changed, _fenced, sent, warnings = run(0, [12], partitions=["t-0"], bootstrap=["b1:9092"])
    if is_accepted:
        assert (sent, elected, warnings) == ([UNFENCING] * 2, [("t", 0)], [])
    else:
        assert (elected, warnings) == (
            [],
            ["The brokers 12 were not elected: Kafka does not accept broker 12 as a leader."],
        )
