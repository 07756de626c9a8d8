# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The transient unit that runs a round. It has a time limit, and systemd ends the producers as soon as their watch dies."""

from __future__ import annotations

import json
import shutil
import sys
from pathlib import Path
from typing import TypedDict

from .._admin.node import first_current
from .._admin.topic_ids import TopicIdsNode
from .._base.endpoint import Endpoint
from .._base.programs import run_program
from .._base.waiting import Wait
from .._files.atomic import replace_file
from .._host.systemd import show_unit
from .._results.load_test import LoadJob, Measurement
from .rounds import plan_round
from .topics import delete_topics, read_record

UNIT = "kafka_load_test.service"
# The role puts the program and its library here.
FOLDER = Path("/run/kafka_load_test")
# The time allowed for each of three things: the start of the other hosts, that of the producers, and the changes of the topic.
START_SECONDS = 60
# The time allowed for the flush after a round. A slow disk needs minutes for a large page cache.
FLUSH_SECONDS = 900


class Order(TypedDict):
    """What the unit is to do. The host's own broker is the first of `brokers`."""

    job: LoadJob
    round: str
    brokers: list[str]
    link_speeds: dict[str, float]


class Outcome(TypedDict):
    """The rounds so far, and why the last one ended early."""

    rounds: dict[str, Measurement]
    stopped: str


def read_order() -> Order:
    """Return the order for the current round."""
    order: Order = json.loads((FOLDER / "order.json").read_bytes())
    return order


def read_outcome() -> Outcome:
    """Return the outcome of this run."""
    path = FOLDER / "outcome.json"
    outcome: Outcome = json.loads(path.read_bytes()) if path.exists() else {"rounds": {}, "stopped": ""}
    return outcome


def write_outcome(outcome: Outcome) -> None:
    """Store the outcome of this run."""
    replace_file(str(FOLDER / "outcome.json"), json.dumps(outcome))


def _is_running() -> bool:
    return show_unit(UNIT, "ActiveState", check=True)["ActiveState"] not in ("inactive", "failed")


def _find_time_limit(order: Order) -> int:
    return plan_round(order["job"], order["round"]).seconds + 3 * START_SECONDS + FLUSH_SECONDS


def start_round(order: Order) -> None:
    """Start the unit. If memory runs out, the kernel kills the test and not Kafka."""
    replace_file(str(FOLDER / "order.json"), json.dumps(order))
    write_outcome({"rounds": read_outcome()["rounds"], "stopped": f"the round was killed; see journalctl -u {UNIT}"})
    settings = (f"RuntimeMaxSec={_find_time_limit(order)}", "TimeoutStopSec=5", "OOMScoreAdjust=1000")
    options = [f"--unit={UNIT}", "--collect", *(f"--property={setting}" for setting in settings)]
    run_program("systemd-run", *options, sys.executable, str(FOLDER / "round"), check=True)


def finish_round() -> Outcome:
    """Wait for the end of the unit."""
    Wait(_find_time_limit(read_order()) + 10, pause=1).poll(lambda: not _is_running())
    return read_outcome()


def clean_host(brokers: list[Endpoint], check_mode: bool) -> list[str]:
    """Remove what a test has left, and return it. The producers end first, or Kafka might create their topic again."""
    removed = [UNIT] if _is_running() else []
    if removed and not check_mode:
        run_program("systemctl", "stop", UNIT)
    if FOLDER.exists():
        removed.append(str(FOLDER))
        if not check_mode:
            shutil.rmtree(FOLDER)
    if read_record():
        with first_current(TopicIdsNode, brokers) as node:
            removed += [f"topic {name}" for name in delete_topics(node, check_mode)]
    return removed
