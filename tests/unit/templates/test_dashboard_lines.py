"""No graph escapes the limit on its lines, and Prometheus selects the right ones."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Iterable
from pathlib import Path

import pytest
import yaml

from tests.unit.plugins.staged import staged
from tools.dashboards import queries

BOARDS = {board["uid"]: board for board in queries.dashboards()}
PANELS = {panel["title"]: panel for board in BOARDS.values() for panel in queries.panels(board)}
# Labels whose values are few, or grow only with the nodes.
FEW = {"instance", "broker", "job", "listener", "mountpoint", "probe"}
FEW |= {"kind", "level", "loss", "mirror", "mode", "protocol", "quantile", "stage", "state"}
LAG, OVERDUE, MOVED = "kafka:group_topic:lag", "kafka:group_partition:overdue", "kafka:group_partition:moved"
GRAPH = "Lag by Consumer Group"
# Series have a sample every five minutes, for 25 hours.
SAMPLES = 300
Series = dict[str, str]


@pytest.mark.parametrize("uid", BOARDS)
def test_no_graph_escapes(uid: str) -> None:
    for panel in queries.panels(BOARDS[uid]):
        if panel["type"] in ("stat", "table"):
            continue
        for target in panel["targets"]:
            assert target["legendFormat"] != "__auto", panel["title"]
            if set(re.findall(r"\{\{(\w+)\}\}", target["legendFormat"])) <= FEW:
                continue
            assert "The selectors at the top show more" in panel["description"], panel["title"]
            if panel["type"] == "bargauge":
                assert target["expr"].startswith("sort_desc(topk($lines, ")
            else:
                limit = rf"\(.+\) and on \([\w, ]+\) topk\(\$lines / {len(panel['targets'])}, .+ @ end\(\)\)\)"
                assert re.fullmatch(limit, target["expr"]), panel["title"]
                assert panel["fieldConfig"]["defaults"]["custom"]["axisLabel"]
                assert panel["maxDataPoints"] <= 240


def write(metric: str, values: dict[int, object], topic: str = "t") -> Series:
    """Return a series for each numbered group. A number stands for a constant value."""
    labels = f'cluster="a",topic="{topic}"' + (',partition="0"' if "group_partition" in metric else "")
    return {
        f'{metric}{{{labels},consumergroup="{group}"}}': value if isinstance(value, str) else f"{value}x{SAMPLES}"
        for group, value in values.items()
    }


def fill(title: str, **wanted: str) -> list[str]:
    source = queries.Source("")
    choices = queries.chosen(BOARDS["kafka-overview"], source, {"cluster": ["a"]})
    # promtool holds at most 10,000 samples, so the range has few points.
    return list(queries.expressions(PANELS[title], source, {**choices, **wanted}, step=300, seconds=1800))


def check(folder: Path, series: Series, expr: str, expected: dict[str, int]) -> None:
    samples = [{"labels": labels, "value": value} for labels, value in expected.items()]
    test = {
        "interval": "5m",
        "input_series": [{"series": name, "values": values} for name, values in series.items()],
        "promql_expr_test": [{"expr": expr, "eval_time": "25h", "exp_samples": samples}],
    }
    path = folder / "test.yml"
    path.write_text(yaml.safe_dump({"evaluation_interval": "1h", "tests": [test]}), encoding="utf-8")
    command = [str(staged("prometheus", "promtool")), "test", "rules", str(path)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


def rise(metric: str, groups: int = 30) -> Series:
    return write(metric, {group: 100 + group for group in range(groups)})


STALLED = write(OVERDUE, {0: 11})
ALL_STALLED = rise(LAG, 600) | rise(OVERDUE, 600)
CASES = {
    "the largest": (GRAPH, rise(LAG), {}, range(20, 30)),
    "an earlier peak": (GRAPH, rise(LAG) | write(LAG, {0: "0x294 999 0x4"}), {}, [0, *range(21, 30)]),
    "a peak before the range": (GRAPH, rise(LAG) | write(LAG, {0: "999x280 0x19"}), {}, range(20, 30)),
    "more": (GRAPH, rise(LAG), {"lines": "40"}, range(10, 30)),
    "others": (GRAPH, rise(LAG) | STALLED, {"group": "1|2"}, [1, 2]),
    "stalled": (GRAPH, rise(LAG) | STALLED, {}, [0, *range(21, 30)]),
    "stalled in two topics": (GRAPH, rise(LAG) | STALLED | write(OVERDUE, {0: 5}, "u"), {}, [0, *range(21, 30)]),
    "only slow": (GRAPH, rise(LAG) | STALLED | write(MOVED, {0: 1}), {}, range(20, 30)),
    "600 stalled": (GRAPH, ALL_STALLED, {}, [*range(5), *range(595, 600)]),
    "600 in the table": ("Stalled groups", ALL_STALLED, {}, range(600)),
    "partitions": (
        "Partitions with the most lag",
        rise("kafka:group_partition:lag") | STALLED,
        {},
        [0, *range(11, 30)],
    ),
    "the lowest": ("Distance from data loss", rise("kafka:group_topic:retention_headroom:ratio"), {}, range(20)),
}


@pytest.mark.parametrize(("title", "series", "wanted", "groups"), CASES.values(), ids=CASES)
def test_which_groups_are_shown(
    tmp_path: Path, title: str, series: Series, wanted: dict[str, str], groups: Iterable[int]
) -> None:
    expected = {f'{{consumergroup="{group}"}}': 1 for group in groups}
    for expr in fill(title, **wanted):
        check(tmp_path, series, f"count by (consumergroup) ({expr})", expected)


def test_ties_add_no_lines_and_yesterday_has_the_same(tmp_path: Path) -> None:
    series = write("kafka:group_topic:messages_consumed:rate5m", dict.fromkeys(range(100), 0))
    today, yesterday = fill("Message consume per minute")
    check(tmp_path, series, f"count(({today}) or ({yesterday}))", {"{}": 10})


def test_groups_that_take_turns_at_the_top_add_no_lines(tmp_path: Path) -> None:
    series = write(LAG, {group: f"0x{294 + group % 5} {group + 1} 0x10" for group in range(100)})
    check(tmp_path, series, f"count(count_over_time(({fill(GRAPH)[0]})[30m:5m]))", {"{}": 10})


@pytest.mark.parametrize(("backlog", "count"), [({}, 0), ({1: 50}, 1)])
def test_a_lag_that_the_alerts_ignore_turns_no_number_red(tmp_path, backlog, count):
    series = write("kafka:group_partition:lag", {0: 1, 1: 50}) | write("kafka:group_partition:committed", {0: 7, 1: 7})
    check(tmp_path, series | write("kafka:consumer:backlog", backlog), fill("Stuck partitions")[0], {"{}": count})
