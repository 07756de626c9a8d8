"""Operations and accidents chosen by a seed. `make soak` runs many; SEED and STEPS replay them."""

from __future__ import annotations

import os
import time

from tests.lab.accidents import Operator, run
from tests.lab.live import figure
from tests.lab.soak import choose_steps

SEED = int(os.environ.get("KRAFTOPS_SOAK_SEED", "1"))
STEPS = int(os.environ.get("KRAFTOPS_SOAK_STEPS", "2"))


def test_no_acknowledged_message_is_lost(live, ledger):
    print(f"To replay: make soak SEED={SEED} STEPS={STEPS}", flush=True)
    operator, brokers = Operator(live), [node.name for node in live.brokers]
    for step in choose_steps(SEED, STEPS, [node.name for node in live.controllers], brokers):
        print(time.strftime("%H:%M:%S"), f"{ledger.count} acknowledged so far;", step, flush=True)
        with ledger.traffic("ledger"):
            operator.take_step(step)
        assert ledger.find_lost() == {}, f"seed {SEED}, {step}"
    for name in set(brokers) - set(step.members):
        run("replace", "-e", f"kafka_replace={name}")
    figure(
        f"soak with seed {SEED}: {STEPS} steps, {ledger.count} messages acknowledged, 0 lost; "
        f"{len(operator.failures)} runs stopped and were repeated, {operator.recoveries} recoveries of partitions; "
        f"power failures cut off {operator.cut_bytes} bytes"
    )
