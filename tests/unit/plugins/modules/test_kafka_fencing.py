"""One heartbeat with the broker's own epoch, and then the wait. The scenario `disks` shows on Kafka 3.9 what it achieves."""

from __future__ import annotations

import contextlib
from pathlib import Path
from types import SimpleNamespace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Copies
from ansible_collections.kraftops.kafka.plugins.module_utils._host.metadata_log import FOLDER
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

    def call(seconds, brokers=(12, 13), error=None, check=False):
        clock, sent, warnings = Clock(monkeypatch), [], []

        def send_heartbeat(*heartbeat):
            if error:
                raise error
            sent.append(heartbeat)

        node = contextlib.nullcontext(SimpleNamespace(send_heartbeat=send_heartbeat))
        monkeypatch.setattr(kafka_fencing, "find_active", lambda _controllers: node)
        monkeypatch.setattr(kafka_fencing, "read_recorded", lambda _: (0, [WAITING if clock.now >= seconds else LED]))
        monkeypatch.setattr(kafka_fencing.KafkaModule, "warn", lambda _module, text: warnings.append(text))
        options = {"controllers": ["c1:9093"], "metadata_log_dir": str(tmp_path), "brokers": list(brokers)}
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
