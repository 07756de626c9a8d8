"""A node that keeps restarting is down, although its exporter answers during each attempt."""

from __future__ import annotations

import pytest

from tests.unit.rules.test_slow_scrapes import DOWN, END, assert_checks, render, sample, scrapes
from tools.rules import alert_cases

NODE = 'cluster="a",job="kafka",role="combined",instance="n2",node_id="2"'


def restart(period, times):
    """Return the series of a node that starts so often, and misses one scrape before each start."""
    starts = [period * number for number in range(times + 1)]

    def read_start(moment):
        return "stale" if moment + 15 in starts else max(start for start in starts if start <= moment)

    return {
        **scrapes(()),
        f"up{{{NODE}}}": sample(lambda moment: int(moment + 15 not in starts)),
        f"process_start_time_seconds{{{NODE}}}": sample(read_start),
    }


@pytest.mark.parametrize(
    ("period", "times", "firing"),
    [
        pytest.param(75, 99, range(420, END, 15), id="waits for its quorum"),
        pytest.param(30, 99, range(240, END, 15), id="crashes early"),
        pytest.param(75, 6, range(420, 570, 15), id="comes up in the end"),
        pytest.param(75, 3, (), id="a restart, a rollback and a correction"),
    ],
)
def test_when_the_alert_fires(period, times, firing):
    needed = alert_cases.needed(DOWN, render())
    checks = [
        {
            "expr": f'count(ALERTS{{alertname="{DOWN}",alertstate="firing"}}) or vector(0)',
            "eval_time": f"{moment}s",
            "exp_samples": [{"labels": "{}", "value": int(moment in firing)}],
        }
        for moment in range(0, END, 60)
    ]
    assert_checks([rule for rule in render() if rule in needed], restart(period, times), promql_expr_test=checks)
