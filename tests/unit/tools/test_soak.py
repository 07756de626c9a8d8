"""The parts of the soak that need no cluster: a mistake in them would blame the collection for a loss, or hide one."""

from __future__ import annotations

import subprocess
import sys
from collections import Counter
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.next_step import AGAIN, NextStep
from ansible_collections.kraftops.kafka.plugins.plugin_utils._command_line import Invocation, format_steps
from tests.lab import unflushed
from tests.lab.accidents import read_advice
from tests.lab.live import Play
from tests.lab.soak import ACCIDENTS, choose_steps

CONTROLLERS, BROKERS = ["c-1", "c-2", "c-3"], ["b-1", "b-2", "b-3", "b-4"]


@pytest.mark.parametrize("seed", range(1, 6))
def test_twenty_steps_have_each_accident_twice_and_never_lose_two_disks(seed):
    steps = list(choose_steps(seed, 20, CONTROLLERS, BROKERS))
    counts = Counter(step.accident for step in steps)
    assert min(counts[accident] for accident in ACCIDENTS) == 2
    assert [step for step in steps if step.operation == "replace" and "disk" in step.accident] == []
    damaging = [step for step in steps if step.accident in ("power failure", "dead data disk")]
    assert [step for step in damaging if step.victims[-1] in (*step.targets, *CONTROLLERS)] == []
    assert steps[:5] == list(choose_steps(seed, 5, CONTROLLERS, BROKERS))


@pytest.mark.parametrize(
    ("point", "share", "left"), [(20, 1.0, 200), (15, 1.0, 200), (20, 0.25, 350), (40, 1.0, 400), (None, 1.0, 0)]
)
def test_only_unflushed_bytes_of_the_active_segment_are_cut(tmp_path, point, share, left):
    batches = b"".join(unflushed.HEAD.pack(offset, 88) + bytes(88) for offset in (5, 10, 20, 30))
    files = [tmp_path / name for name in (f"t-0/{5:020}.log", f"t-0/{0:020}.log", f"t-1.a-delete/{0:020}.log")]
    for file in files:
        file.parent.mkdir(exist_ok=True)
        file.write_bytes(batches)
    if point:
        (tmp_path / "recovery-point-offset-checkpoint").write_text(f"0\n1\nt 0 {point}\n")
    command = [sys.executable, "-c", Path(unflushed.__file__).read_text(encoding="utf-8"), str(share), str(tmp_path)]
    assert int(subprocess.run(command, check=True, capture_output=True).stdout) == 400 - left
    assert [file.stat().st_size for file in files] == [left, 400, 400]


def refuse(*steps):
    lines = format_steps(steps, Invocation("ansible-playbook -i hosts", ["kraftops.kafka.site"]))
    return Play(2, "\n".join(lines), 0, 0)


def test_the_operator_takes_the_first_step_with_its_work_by_hand():
    stop = NextStep("Stop Kafka on b-1, b-2 (sudo systemctl stop kafka), then run again", AGAIN)
    other = NextStep("Stop Kafka on b-3 (sudo systemctl stop kafka)", "replace", {"kafka_confirm_data_loss": "b-3"})
    assert read_advice(refuse(stop, other)) == (["b-1", "b-2"], ["-i", "hosts", "kraftops.kafka.site"])
    assert read_advice(refuse(NextStep("Find out", "doctor"))) == ([], [])
    assert (
        read_advice(refuse(NextStep("Find out", "doctor"), NextStep("Resume", AGAIN)))[1][-1] == "kraftops.kafka.site"
    )
    with pytest.raises(AssertionError, match="an intact disk has every message"):
        read_advice(refuse(other, stop))
