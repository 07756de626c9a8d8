"""The row about slow brokers, from the exporter's series through the rules to its queries."""

from __future__ import annotations

import pytest

from tests.unit.plugins.staged import staged
from tools.dashboards import queries
from tools.rules import alert_cases, rule_render

BOARD = next(board for board in queries.dashboards() if board["uid"] == "kafka-brokers")
PANELS = {panel["title"]: panel for panel in queries.panels(BOARD)}
NET = "kafka_network_requestmetrics"


def write_requests(broker: int, counts: list[int], sums: list[int]) -> dict[str, str]:
    """Return a broker whose produce requests spend all their time in the phase `local`."""
    labels = f'{{cluster="a",role="broker",instance="b{broker}",request="Produce"}}'
    means = " ".join(str(total / count) for total, count in zip(sums, counts))
    return {
        f"{NET}_totaltimems_count{labels}": " ".join(map(str, counts)),
        f"{NET}_totaltimems_mean{labels}": means,
        f"{NET}_localtimems_mean{labels}": means,
    }


def verify(title: str, series: dict[str, str], expected: dict[str, float], function: str = "round") -> None:
    source = queries.Source("", scrape_seconds=60)
    choices = queries.chosen(BOARD, source, {"cluster": ["a"]})
    (expr,) = queries.expressions(PANELS[title], source, choices, step=60, seconds=120)
    samples = [{"labels": labels, "value": value} for labels, value in expected.items()]
    check = {"expr": f"{function}({expr})", "eval_time": "2m", "exp_samples": samples}
    test = alert_cases.group(title, {}, {}, (1, 2), [check])
    test["input_series"] = [{"series": name, "values": values} for name, values in series.items()]
    rules = rule_render.rules(rule_render.render({"resources.yml": rule_render.sources()["resources.yml"]}))
    red, words = alert_cases.run(str(staged("prometheus", "promtool")), [alert_cases.Job(title, rules, [test])])
    assert not red, words


@pytest.mark.parametrize(("title", "phase"), [("Write time, by broker", ""), ("Write time, by phase", 'phase="local"')])
def test_only_recent_requests_count(title: str, phase: str) -> None:
    slow_lately = write_requests(1, [90000, 90010, 90020], [90000, 95000, 100000])
    idle = write_requests(2, [5, 5, 5], [9, 9, 9])
    restarted = write_requests(3, [50, 1, 51], [50, 100, 5100])
    verify(title, slow_lately | idle | restarted, {f'{{instance="b1",{phase}}}': 500})


@pytest.mark.parametrize("title", ["Write time, by broker", "Write time, by phase"])
def test_30_brokers_get_20_lines(title: str) -> None:
    series = dict(item for broker in range(30) for item in write_requests(broker, [1, 2, 3], [1, 2, 3]).items())
    verify(title, series, {"{}": 20}, "count")


def test_resources_are_named_for_brokers_only() -> None:
    series = {
        'node_disk_io_time_seconds_total{cluster="a",role="broker",instance="b1",device="sda"}': "1000 1000 1000",
        'node_disk_io_time_seconds_total{cluster="a",role="broker",instance="b1",device="sdb"}': "1000 1060 1120",
        'node_disk_io_time_seconds_total{cluster="a",role="controller",instance="c1",device="sda"}': "1000 1060 1120",
        'node_pressure_cpu_waiting_seconds_total{cluster="a",role="broker",instance="b1"}': "7 7 7",
    }
    expected = {'{instance="b1",resource="disk"}': 1.0, '{instance="b1",resource="CPU wait"}': 0.0}
    verify("Scarcest resources", series, expected)
