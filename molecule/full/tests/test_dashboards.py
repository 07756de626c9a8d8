"""The dashboards stay readable with 1,000 topics and 600 groups, most of whose values are equal."""

from __future__ import annotations

import time

import pytest

from tests.lab.dashboards import Boards
from tests.lab.live import figure, wait_for
from tools.dashboards import queries
from tools.preview.data import Span, read_results

OVERVIEW, LAG = "kafka-overview", "Lag by Consumer Group"


@pytest.fixture(scope="module")
def boards(live):
    boards = Boards(live)
    recorded = "count(kafka:group_topic:messages_consumed:rate5m offset 1m) >= 3000"
    wait_for("a minute with the rates of all groups", 400, lambda: boards.source.instant(recorded))
    return boards


def test_no_graph_has_more_than_twenty_lines(boards):
    end = time.time()
    lines, seconds = {}, {}
    for uid, board in boards.all.items():
        choices = queries.chosen(board, boards.source)
        for panel in queries.panels(board):
            started = time.monotonic()
            results = read_results(panel, boards.source, choices, Span(end - 3600, end))
            seconds[uid, panel["title"]] = time.monotonic() - started
            if panel["type"] != "table":
                lines[uid, panel["title"]] = sum(len(result["series"]) for result in results)
    slowest = max(seconds, key=seconds.get)
    figure(f"most lines in a graph: {max(lines.values())}; slowest panel: {slowest[1]}, {seconds[slowest]:.1f} s")
    assert {place: count for place, count in lines.items() if count > 20} == {}
    assert lines[OVERVIEW, LAG] >= 10
    assert lines[OVERVIEW, "Partitions per topic"] == lines["kafka-consumers", "Partitions with the most lag"] == 20


@pytest.mark.parametrize(("wanted", "count"), [({"lines": "100"}, 50), ({"group": "group-0"}, 5)])
def test_the_viewer_chooses_more_or_others(boards, wanted, count):
    wait_for(f"{count} lines", 60, lambda: len(boards.panel(OVERVIEW, LAG, **wanted).answers[0]) == count)
