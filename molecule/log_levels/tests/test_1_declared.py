"""Levels of the inventory on all nodes, live: set, read back, seen in the logs, and gone again."""

from __future__ import annotations

import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.lab.change import Processes, words
from tests.lab.levels import Watch, alike, effective, ensure_levels, lines, log_levels, report
from tests.lab.live import Live, figure, wait_for
from tests.lab.options import declare, override
from tests.lab.temporary import wait_for_level

RAFT, REQUESTS, SERVER = "org.apache.kafka.raft", "kafka.request.logger", "kafka.server"
THREE = {RAFT: "DEBUG", REQUESTS: "DEBUG", SERVER: "DEBUG"}
MANAGER, OWN = "kafka.server.ReplicaManager", "com.example.Interceptor"
BROKER, CONTROLLER = "broker-2", "controller-1"
FILES = {RAFT: "server.log", REQUESTS: "kafka-request.log"}
USUAL = {RAFT: "INFO", REQUESTS: "WARN", SERVER: "INFO"}
STAT = "stat --format='%Y %i' /etc/kafka/log4j2.yaml"


def has_temporary_level(live: Live) -> bool:
    return effective(live, [MANAGER], [BROKER]) == {BROKER: {MANAGER: "TRACE"}}


def end_temporary_level(live: Live) -> None:
    if has_temporary_level(live):
        assert log_levels(*override({}), "--limit", BROKER).code == 0


def restore_levels(live: Live) -> None:
    end_temporary_level(live)
    ensure_levels(live, USUAL)


@pytest.fixture(scope="module", autouse=True)
def restored(live: Live) -> Iterator[None]:
    """Other files and scenarios find the levels of the inventory."""
    yield
    restore_levels(live)


@pytest.fixture
def usual_levels(live: Live) -> None:
    """Every node has the levels of the inventory."""
    restore_levels(live)


@pytest.fixture
def three_levels(live: Live) -> None:
    """Every node has the three loggers at DEBUG."""
    ensure_levels(live, THREE, *declare(THREE))


@pytest.mark.usefixtures("usual_levels")
def test_check_mode_names_each_logger_and_changes_nothing(live: Live) -> None:
    files = live.everywhere(STAT, live.nodes)
    play = log_levels("--check", "--diff", *declare(THREE))
    assert play.code == 0, play.output
    for logger, level in THREE.items():
        shown = (f"-{logger}={USUAL[logger]}", f"+{logger}={level}")
        assert [play.output.count(line) for line in shown] == [len(live.nodes)] * 2, play.output
    assert f"check mode: {len(live.nodes)} of {len(live.nodes)} nodes would change" in words(play.output), play.output
    assert effective(live, THREE) == alike(live.nodes, USUAL)
    assert live.everywhere(STAT, live.nodes) == files


@pytest.mark.usefixtures("usual_levels")
def test_three_loggers_change_on_all_nodes_step_by_step_without_a_restart(live: Live) -> None:
    before = live.processes()
    with Watch(live, RAFT, "DEBUG") as watch:
        play = log_levels(*declare(THREE))
    assert play.code == 0, play.output
    assert effective(live, THREE) == alike(live.nodes, THREE)
    assert {name for name, row in play.recap.items() if row["changed"]} == set(live.nodes), play.output
    assert play.output.count("PLAY [Set the levels, step by step]") == 3, play.output
    assert f"{len(live.nodes)} of {len(live.nodes)} nodes have the declared levels" in words(play.output)
    assert live.processes() == before
    figure(
        f"three levels on {len(live.nodes)} nodes, live: {play.wall:.1f} s wall, {play.cpu:.1f} s CPU on the control node; "
        f"effective on the last node {watch.last():.1f} s after the start"
    )


@pytest.mark.usefixtures("three_levels")
def test_the_lines_really_appear(live: Live) -> None:
    for logger, file in FILES.items():
        wait_for(
            f"DEBUG of {logger}", 20, lambda logger=logger, file=file: all(lines(live, "DEBUG", logger, file).values())
        )
    brokers = [node.name for node in live.brokers]
    wait_for(f"DEBUG of {SERVER}", 20, lambda: all(lines(live, "DEBUG", SERVER, "server.log", brokers).values()))


@pytest.mark.usefixtures("three_levels")
def test_a_second_run_changes_nothing(live: Live) -> None:
    files, before = live.everywhere(STAT, live.nodes), live.processes()
    play = log_levels(*declare(THREE))
    assert play.code == 0, play.output
    assert play.total("changed") == 0, play.output
    assert live.everywhere(STAT, live.nodes) == files
    assert live.processes() == before


@pytest.mark.usefixtures("three_levels")
def test_a_temporary_level_is_set_where_the_logger_is(live: Live, tmp_path: Path) -> None:
    end_temporary_level(live)
    play = log_levels(*override({MANAGER: "TRACE"}), "--limit", f"{BROKER},{CONTROLLER}")
    assert play.code == 0, play.output
    assert f"{CONTROLLER}: skipped {MANAGER}, which exists only on a broker" in words(play.output), play.output
    assert [name for name, found in effective(live, [MANAGER]).items() if found == {MANAGER: "TRACE"}] == [BROKER]
    found = report(tmp_path, *declare(THREE))[1]["nodes"]
    (one,) = found[BROKER]["temporary"]
    assert (one["logger"], one["level"], one["in_force"]) == (MANAGER, "TRACE", True)
    assert 300 < one["remaining_seconds"] <= 600
    assert [name for name, node in found.items() if node["drift"]] == []


@pytest.mark.usefixtures("three_levels")
def test_one_that_a_reload_of_the_file_has_dropped_is_set_again(live: Live) -> None:
    """Somebody touches the file by hand. The host looks every minute; here it is told to look now."""
    if not has_temporary_level(live):
        assert log_levels(*override({MANAGER: "TRACE"}), "--limit", BROKER).code == 0
    live.run(BROKER, "systemctl stop kafka-log-levels.timer && touch /etc/kafka/log4j2.yaml")
    try:
        wait_for_level(live, BROKER, MANAGER, THREE[SERVER], 60)  # which it inherits
        live.run(BROKER, "systemctl start kafka-log-levels@now.service")
    finally:
        live.run(BROKER, "systemctl start kafka-log-levels.timer")
    assert effective(live, [MANAGER], [BROKER]) == {BROKER: {MANAGER: "TRACE"}}


@pytest.mark.long
def test_declared_levels_outlast_a_gated_restart_of_all_nodes_and_temporary_ones_end_with_it(live: Live) -> None:
    """The way for what a running process cannot load (kafka_log_levels_apply); and what the live way saves."""
    assert log_levels(*override({MANAGER: "TRACE"}, "20m"), "--limit", BROKER).code == 0
    assert effective(live, [MANAGER], [BROKER]) == {BROKER: {MANAGER: "TRACE"}}
    before = Processes(live)
    play = log_levels(*declare(THREE), "-e", "kafka_log_levels_apply=restart")
    assert play.code == 0, play.output
    assert before.restarted(Processes(live)) == dict.fromkeys(live.nodes, 1)
    assert effective(live, THREE) == alike(live.nodes, THREE)
    assert effective(live, [MANAGER], [BROKER]) == {BROKER: {MANAGER: THREE[SERVER]}}
    figure(f"the same by a rolling restart: {play.wall:.0f} s wall, {play.cpu:.0f} s CPU on the control node")


@pytest.mark.usefixtures("three_levels")
def test_loggers_that_are_removed_are_back_and_silent_and_a_new_one_comes_with_the_file(live: Live) -> None:
    end_temporary_level(live)
    before = live.processes()
    play = log_levels(*declare({SERVER: "DEBUG", OWN: "TRACE"}))
    assert play.code == 0, play.output
    assert effective(live, [*THREE, OWN]) == alike(live.nodes, {**USUAL, SERVER: "DEBUG", OWN: "TRACE"})
    counts = {logger: lines(live, "DEBUG", logger, file) for logger, file in FILES.items()}
    time.sleep(3)  # a node at DEBUG writes several lines of each a second
    assert {logger: lines(live, "DEBUG", logger, file) for logger, file in FILES.items()} == counts
    assert log_levels().code == 0
    assert effective(live, THREE) == alike(live.nodes, USUAL)
    assert live.processes() == before
