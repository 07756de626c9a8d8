"""Which partitions the module names, and how long it waits until Kafka has noticed a stop."""

from __future__ import annotations

import contextlib

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Copies, Known
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.known import parse_known
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_offline_info
from tests.unit.plugins.clock import Clock
from tests.unit.plugins.disks import format_directory, write_segment
from tests.unit.plugins.module_utils._host.test_metadata_log import SEGMENT

LED = Copies("led", 0, 11, (11, 12, 13), (11, 12))
ALONE = Copies("alone", 0, 12, (12,), (12,))
WAITS = Copies("waits", 0, -1, (12, 13), (), 2, elr=(13,), last_known=(13,), offline=(13,))
ELSEWHERE = Copies("elsewhere", 0, -1, (14,), (14,))
SETTLED = Known("c", (LED, ALONE, WAITS, ELSEWHERE), frozenset({11, 12}))
UNNOTICED = Known("c", (LED._replace(isr=(11, 12, 13)),), frozenset({11, 12, 13}))


@pytest.fixture
def run(monkeypatch, run_module):
    """Return a function that runs the module while brokers give these answers, one a second, and the last one for ever."""

    def call(*answers, **options):
        clock = Clock(monkeypatch)

        def read_known(_node, _names):
            answer = answers[min(int(clock.now), len(answers) - 1)]
            if isinstance(answer, Exception):
                raise answer
            return answer

        monkeypatch.setattr(kafka_offline_info, "first_current", lambda *_arguments: contextlib.nullcontext())
        monkeypatch.setattr(kafka_offline_info, "read_known", read_known)
        return {**run_module(kafka_offline_info.main, {"bootstrap": [], **options}, check=True), "waited": clock.now}

    return call


@pytest.mark.parametrize(
    ("options", "names"),
    [
        ({}, ["waits-0", "elsewhere-0"]),
        ({"starting": ["13"]}, ["waits-0"]),
        ({"restarting": [12]}, ["alone-0", "waits-0"]),
        ({"restarting": [11]}, []),
    ],
)
def test_the_partitions_that_are_named(run, options, names):
    result = run(SETTLED, timeout="40", **options)
    assert (result["names"], result["holders"], result["waited"]) == (names, [11, 12, 13, 14], 0)


def test_the_guard_reads_back_what_was_found(run):
    assert parse_known(run(SETTLED, starting=[13]), []) == Known("c", (WAITS,), frozenset({11, 12}))


def test_it_waits_for_an_answer_and_until_the_broker_is_fenced(run):
    result = run(AdminError("no broker answers"), UNNOTICED, SETTLED, starting=[13], timeout=40)
    assert (result["names"], result["waited"]) == (["waits-0"], 2)


def test_after_the_timeout_it_names_what_still_counts_on_the_broker(run):
    result = run(UNNOTICED, starting=[13], timeout=5)
    assert (result["names"], result["waited"]) == (["led-0"], 5)


def test_no_answer_is_a_reason_and_no_failure(run):
    result = run(AdminError("no broker answers"))
    assert ("failed" in result, parse_known(result, [])) == (False, Known(reason="no broker answers"))


@pytest.fixture
def folder(tmp_path):
    path = format_directory(tmp_path / "metadata") / "__cluster_metadata-0"
    path.mkdir()
    return path


def test_a_log_on_disk_is_read_instead(run, folder):
    write_segment(folder, 0, SEGMENT)
    result = run(metadata_log_dir=str(folder.parent), starting=[13], timeout=40)
    assert (result["end"], result["waited"], parse_known(result, [])) == (
        [1, 8],
        0,
        Known(partitions=(), is_recorded=True),
    )


def test_a_blank_controller_does_not_say_that_there_are_no_partitions(run, tmp_path):
    result = run(metadata_log_dir=str(tmp_path), starting=[13], timeout=40)
    assert (result["reason"], "end" in result, result["waited"]) == (f"{tmp_path} is not formatted", False, 0)


def test_a_damaged_log_is_a_reason_too(run, folder):
    """The next controller may have a whole one."""
    write_segment(folder, 0, SEGMENT[:-11] + b"\xff" * 11)
    result = run(metadata_log_dir=str(folder.parent))
    assert ("end" in result, result["reason"]) == (False, f"the metadata log in {folder.parent} is damaged")
