"""Rates are right with danielqsj's exporter, which reads the offsets while it is scraped: every 45 s, late, or not at all.

In every case, 48 messages a second come in and 24 are consumed.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Optional

import pytest

from tests.unit.plugins.staged import staged
from tools.rules import alert_cases, rule_render

STEP, SCRAPE, END = 15, 45, 1500
RATES = {"kafka:topic:messages_in:rate5m": 48, "kafka:group_topic:messages_consumed:rate5m:seen": 24}
PARTITION = 'cluster="a",topic="t",partition="0"'
RULES = rule_render.rules(rule_render.render())
Series = dict[str, str]


def write_values(read: Callable[[int], object], every: int = STEP) -> str:
    """Return the values of a series that is scraped every so many seconds."""
    return " ".join("_" if moment % every else str(read(moment)) for moment in range(0, END + 1, STEP))


def scrape_danielqsj(
    delays: Mapping[int, Optional[int]], head: Callable[[int], int] = lambda moment: 48 * moment
) -> Series:
    """Return the exporter's series. A scrape reads so many seconds after its timestamp; None means that it fails."""

    def follow(read: Callable[[int], int]) -> str:
        def sample(moment: int) -> object:
            delay = delays.get(moment, 0)
            return "stale" if delay is None else read(moment + delay)

        return write_values(sample, SCRAPE)

    def measure(moment: int) -> float:
        delay = delays.get(moment, 0)
        return SCRAPE if delay is None else delay + 0.1

    return {
        'scrape_duration_seconds{job="kafka_exporter",cluster="a",instance="m1"}': write_values(measure, SCRAPE),
        'kafka_brokers{cluster="a",instance="m1"}': follow(lambda _moment: 3),
        'kafka_topic_partitions{cluster="a",instance="m1",topic="t"}': follow(lambda _moment: 1),
        f'kafka_topic_partition_current_offset{{instance="m1",{PARTITION}}}': follow(head),
        f'kafka_consumergroup_current_offset{{instance="m1",consumergroup="g",{PARTITION}}}': follow(
            lambda at: 24 * at
        ),
    }


def scrape_klag() -> Series:
    """Return the series of a klag-exporter that has read 20 seconds before each scrape."""
    return {
        'kafka_lag_exporter_last_update_timestamp_seconds{cluster="a",instance="m2"}': write_values(lambda at: at - 20),
        f'kafka_partition_latest_offset{{instance="m2",{PARTITION}}}': write_values(lambda at: 48 * (at - 20)),
        f'kafka_consumergroup_group_offset{{instance="m2",group="g",{PARTITION}}}': write_values(
            lambda at: 24 * (at - 20)
        ),
    }


def scrape_builtin() -> Series:
    """Return the series of a built-in exporter that reads every 35 seconds, so that its page has another age at each scrape."""
    factors = {
        'kafka_lag_exporter_last_update_timestamp_seconds{cluster="a",instance="m1"}': 1,
        f'kafka_topic_partition_current_offset{{instance="m1",{PARTITION}}}': 48,
        f'kafka_consumergroup_current_offset{{instance="m1",consumergroup="g",{PARTITION}}}': 24,
    }
    series = {name: write_values(lambda at, factor=factor: factor * (at - at % 35)) for name, factor in factors.items()}
    return {**series, 'kafka_brokers{cluster="a",instance="m1"}': write_values(lambda _moment: 3)}


def lose_broker(lost: int, delays: Mapping[int, Optional[int]]) -> Series:
    """Return the series when a broker is lost, and the head waits 30 seconds for its replica."""
    return {
        **scrape_danielqsj(delays, lambda at: 48 * (lost if lost <= at < lost + 30 else at)),
        'up{job="kafka",cluster="a",instance="b1",role="broker"}': write_values(lambda at: int(at < lost)),
        'up{job="kafka",cluster="a",instance="b2",role="broker"}': write_values(lambda _moment: 1),
    }


def lose_scrapes() -> Series:
    """Return the series when a broker works, but half of its scrapes time out."""
    series = {f'kafka_lag_exporter_broker_up{{cluster="a",id="{node}"}}': write_values(lambda _at: 1) for node in "123"}
    series['up{job="kafka",cluster="a",instance="b1",role="broker"}'] = write_values(lambda at: int(at % 30 == 0))
    return {**scrape_builtin(), **series}


def probe_share_group() -> Series:
    """Return the series of a share group, which the probe reads every 75 seconds."""
    exporter = {name: values for name, values in scrape_danielqsj({}).items() if "consumergroup" not in name}
    return {
        **exporter,
        'kafka_probe_last_success_timestamp_seconds{cluster="a",instance="b1",probe="cluster"}': write_values(
            lambda at: at - at % 75
        ),
        f'kafka_sharegroup_start_offset{{instance="b1",consumergroup="g",{PARTITION}}}': write_values(
            lambda at: 24 * (at - at % 75)
        ),
    }


SLOW_SCRAPES = {
    'scrape_duration_seconds{job="kafka_exporter",cluster="a",instance="m1"}': write_values(
        lambda at: 9 if 900 < at < 1200 else 0.1
    )
}
# The series, and the number of evaluations without a value: those at which the exporter gives nothing.
CASES = {
    "steady": (scrape_danielqsj({}), 0),
    "a scrape waits for a silent broker": (scrape_danielqsj({675: 30}), 0),
    "three scrapes wait": (scrape_danielqsj({675: 30, 720: 30, 765: 20}), 0),
    "every scrape is slow": (scrape_danielqsj(dict.fromkeys(range(0, END, SCRAPE), 25)), 0),
    "a scrape fails": (scrape_danielqsj({675: None}), 3),
    "a scrape fails between two that wait": (scrape_danielqsj({630: 30, 675: None, 720: 30}), 3),
    "a scrape reads a held head": (lose_broker(650, {}), 0),
    "a held head stays because the next scrape waits": (lose_broker(650, {720: 30}), 0),
    "both exporters": ({**scrape_danielqsj({}), **scrape_klag()}, 0),
    "the built-in exporter": (scrape_builtin(), 0),
    "every other scrape of a broker fails": (lose_scrapes(), 0),
    "the built-in exporter is slow to scrape": ({**scrape_builtin(), **SLOW_SCRAPES}, 0),
    "a share group": (probe_share_group(), 0),
}


@pytest.mark.parametrize("case", CASES)
def test_rates_are_right_at_every_evaluation(case: str) -> None:
    series, missing = CASES[case]
    checks = []
    for record, rate in RATES.items():
        worst = f"sum(round(100 * max_over_time(abs({record} / {rate} - 1)[18m:15s])))"
        gaps = f"72 - sum(count_over_time({record}[18m]))"
        checks += [
            {"expr": expr, "eval_time": "24m", "exp_samples": [{"labels": "{}", "value": value}]}
            for expr, value in ((worst, 0), (gaps, missing))
        ]
    # At a steady rate, an old value is right too, so the rates alone would not show that they are frozen without a reason.
    ever_held = "count(max_over_time(kafka:cluster:heads_held[18m])) or vector(0)"
    expected = [{"labels": "{}", "value": int("held head" in case)}]
    checks.append({"expr": ever_held, "eval_time": "24m", "exp_samples": expected})
    test = {
        "name": case,
        "interval": f"{STEP}s",
        "input_series": [{"series": name, "values": values} for name, values in series.items()],
        "promql_expr_test": checks,
    }
    rules = [rule for rule in RULES if rule["file"] == "inventory.yml"]
    rules += [rule for rule in RULES if rule["file"] == "offsets.yml"]
    red, said = alert_cases.run(staged("prometheus", "promtool"), [alert_cases.Job(case, rules, [test])])
    assert red == set(), said
