"""One application's writes are rejected, beside a million healthy writes a minute to the same topic."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cache

import pytest

from tests.unit.plugins.staged import staged
from tools.rules import alert_cases, rule_render

ALERT, END = "KafkaTopicWritesRejected", 40
ERRORS = "kafka_network_requestmetrics_errors_total"
BYTES = "kafka_server_brokertopicmetrics_bytesrejected_total"
FAILED = "kafka_server_brokertopicmetrics_failedproducerequests_total"
ALWAYS = range(10, END)
ORDERS = {"topic": "orders"}
LEADERS_MOVE = {'kafka_server_replicamanager_leadercount{cluster="a",instance="b2"}': f"0+1x{END}"}


@cache
def render() -> list[alert_cases.Rule]:
    sources = {name: rule_render.sources()[name] for name in ("strimzi.yml", "producers.yml")}
    return rule_render.rules(rule_render.render(sources, profile="core"))


def reject(
    error: str, counter: str = "", minutes: Sequence[int] = ALWAYS, broker: int = 1, request: str = "Produce"
) -> dict[str, str]:
    """Return the series of a broker. As in Kafka, a counter does not exist before its first event."""
    labels = f'cluster="a",job="kafka",instance="b{broker}"'
    counts = " ".join(str(sum(minute <= now for minute in minutes) or "_") for now in range(END + 1))
    series = {
        f"up{{{labels}}}": f"1x{END}",
        f'{ERRORS}{{{labels},request="Produce",error="NONE"}}': f"0+1000000x{END}",
        f'kafka_server_brokertopicmetrics_messagesin_total{{{labels},topic="orders"}}': f"0+1000000x{END}",
        f'{ERRORS}{{{labels},request="{request}",error="{error}"}}': counts,
    }
    if counter:
        series |= {f"{counter}{{{labels}}}": counts, f'{counter}{{{labels},topic="orders"}}': counts}
    return series


def verify(series: dict[str, str], checks: list[dict[str, object]]) -> None:
    test = alert_cases.group(ALERT, {}, {}, (1, END), checks)
    test["input_series"] = [{"series": name, "values": values} for name, values in series.items()]
    red, words = alert_cases.run(str(staged("prometheus", "promtool")), [alert_cases.Job(ALERT, render(), [test])])
    assert not red, words


FIRES = {
    "too large": (reject("MESSAGE_TOO_LARGE", BYTES), ORDERS),
    "no key, during a roll": (reject("INVALID_RECORD", FAILED) | LEADERS_MOVE, ORDERS),
    "every five minutes": (reject("INVALID_TIMESTAMP", FAILED, ALWAYS[::5]), ORDERS),
    "two reasons": (reject("MESSAGE_TOO_LARGE", BYTES) | reject("INVALID_RECORD", FAILED), ORDERS),
    "each write makes a new counter on another broker": (
        dict(item for minute in ALWAYS for item in reject("INVALID_RECORD", FAILED, [minute], minute).items()),
        ORDERS,
    ),
    "JMX rules without the topic": (
        {name: values for name, values in reject("INVALID_RECORD", FAILED).items() if "orders" not in name},
        {"error": "INVALID_RECORD"},
    ),
    **{
        f"{request} {error}": (reject(error, request=request), {"request": request, "error": error})
        for request, error in (
            ("Produce", "RECORD_LIST_TOO_LARGE"),
            ("Produce", "CORRUPT_MESSAGE"),
            ("Produce", "UNSUPPORTED_COMPRESSION_TYPE"),
            ("Produce", "INVALID_PRODUCER_EPOCH"),
            ("Produce", "TOPIC_AUTHORIZATION_FAILED"),
            ("Metadata", "TOPIC_AUTHORIZATION_FAILED"),
            ("InitProducerId", "CLUSTER_AUTHORIZATION_FAILED"),
            ("FindCoordinator", "TRANSACTIONAL_ID_AUTHORIZATION_FAILED"),
        )
    },
}
ROLL = (
    reject("NOT_LEADER_OR_FOLLOWER")
    | reject("OUT_OF_ORDER_SEQUENCE_NUMBER", FAILED)
    | reject("INVALID_PRODUCER_EPOCH", FAILED)
    | LEADERS_MOVE
)
QUIET = {
    "one bad message": reject("MESSAGE_TOO_LARGE", BYTES, [10]),
    "two bad messages": reject("MESSAGE_TOO_LARGE", BYTES, [10, 16]),
    "a long roll": ROLL,
    "one bad message during a roll": ROLL | reject("INVALID_RECORD", minutes=[12]),
    "under min ISR, which has its own alert": reject("NOT_ENOUGH_REPLICAS", FAILED),
    "a denied fetch": reject("TOPIC_AUTHORIZATION_FAILED", request="FetchConsumer"),
}


@pytest.mark.parametrize("case", FIRES)
def test_one_alert_fires_after_15_minutes_and_stays(case: str) -> None:
    series, labels = FIRES[case]
    rule = next(rule for rule in render() if rule.get("alert") == ALERT)
    fired = [alert_cases.sample(ALERT, rule, {"cluster": "a", "request": "Produce", **labels})]
    verify(series, [alert_cases.check(ALERT, minute, fired if minute >= 25 else []) for minute in range(END)])


@pytest.mark.parametrize("case", QUIET)
def test_it_never_fires(case: str) -> None:
    verify(QUIET[case], [alert_cases.check(ALERT, minute, []) for minute in range(END)])


def test_the_dashboards_of_strimzi_count_a_failure_once() -> None:
    total = f'sum({FAILED}{{topic=~".+"}})'
    verify(
        reject("INVALID_RECORD", FAILED, [10, 11]),
        [{"expr": total, "eval_time": "20m", "exp_samples": [{"labels": "{}", "value": 2}]}],
    )
