"""Which folders are set aside, on real files. The scenario `disks` shows that Kafka then fetches the partition again."""

from __future__ import annotations

import contextlib
from types import SimpleNamespace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError, Registration
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import Metadata, Partition
from ansible_collections.kraftops.kafka.plugins.module_utils._host.kafka_files import CLEAN_SHUTDOWN, list_partitions
from ansible_collections.kraftops.kafka.plugins.module_utils._host.partition_names import is_partition
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_cut_copies
from tests.unit.plugins.clock import Clock
from tests.unit.plugins.disks import enable_tiering, read_files, write_layout, write_log
from tests.unit.plugins.programs import answer_programs

LED = Partition("cut", 0, 12, (11, 12), (12,))


@pytest.fixture
def data(tmp_path):
    """A data directory with a partition that retention has shortened."""
    write_layout(tmp_path / "server.properties", tmp_path / "metadata", tmp_path / "data")
    write_log(tmp_path / "data/whole-0", 100, 200, start=100)
    (tmp_path / "data" / CLEAN_SHUTDOWN).write_text("")
    return tmp_path / "data"


@pytest.fixture
def run(monkeypatch, run_module, data):
    """Return a function that runs the module while broker 12 gives these answers, one a second, and the last one for ever."""

    def call(*answers, leader_start=0, check=False):
        clock, commands, warnings = Clock(monkeypatch), [], []

        def read_metadata():
            answer = answers[min(int(clock.now), len(answers) - 1)]
            if isinstance(answer, Exception):
                raise answer
            return Metadata("c", {12: Registration(12, "b2:9092", None)}, (answer,))

        node = SimpleNamespace(metadata=read_metadata, find_offsets=lambda times: dict.fromkeys(times, leader_start))
        for name in ("first_current", "GroupsNode"):
            monkeypatch.setattr(kafka_cut_copies, name, lambda *_arguments: contextlib.nullcontext(node))
        monkeypatch.setattr(kafka_cut_copies.KafkaModule, "warn", lambda _module, text: warnings.append(text))
        answer_programs(monkeypatch, lambda words: commands.append(words) or (0, "", ""))
        options = {"node_id": 11, "bootstrap": ["b2:9092"], "config": str(data.parent / "server.properties")}
        result = run_module(kafka_cut_copies.main, options, check=check)
        return SimpleNamespace(**{**result, "stopped": bool(commands), "said": " ".join(warnings)})

    return call


@pytest.mark.parametrize("topic", ["cut", "c" * 249])
def test_a_cut_copy_is_kept_under_a_name_that_kafka_ignores(run, data, topic):
    files = read_files(write_log(data / f"{topic}-0", 100, 200))
    led = LED._replace(topic=topic)
    result = run(led._replace(isr=(11, 12)), led)
    (path,) = (data / path for path in result.set_aside)
    assert (result.stopped, read_files(path), is_partition(path.name)) == (True, files, True)
    assert (list_partitions(str(data)), (data / CLEAN_SHUTDOWN).exists()) == (["whole-0"], False)
    assert str(path) in result.said
    assert not run(led).changed


def test_nothing_stops_for_whole_copies_in_check_mode_or_with_tiered_storage(run, data):
    whole = run()
    write_log(data / "cut-0", 100, 200)
    checked = run(check=True)
    enable_tiering(data.parent / "server.properties")
    outcomes = [(result.changed, result.stopped) for result in (whole, checked, run())]
    assert outcomes == [(False, False), (True, False), (False, False)]


@pytest.mark.parametrize(
    ("answer", "leader_start", "warns"),
    [
        (LED, 100, False),
        (LED._replace(leader=-1, isr=(11,)), 0, True),
        (LED._replace(isr=(11, 12)), 0, True),
        (AdminError("no broker answered"), 0, True),
    ],
    ids=["the leader has no more", "no leader", "still in sync", "no answer"],
)
def test_a_copy_stays_unless_the_leader_has_more(run, data, answer, leader_start, warns):
    write_log(data / "cut-0", 100, 200)
    before = read_files(data)
    result = run(answer, leader_start=leader_start)
    assert (result.set_aside, read_files(data)) == ([], before)
    assert ("oldest segments of cut-0, and no other broker leads these partitions" in result.said) == warns
