"""What Prometheus knows: every target, with how many series, and the right numbers for a load that is known."""

from __future__ import annotations

from typing import Any

import pytest

from tests.lab.live import Live, figure, wait_for
from tests.lab.load import BEFORE, CONSUMED, PARTITIONS, PRODUCED, RATE, Load
from tests.lab.metrics import Prometheus, series

INTERVAL, WINDOW = 15, 300
SERIES = {"controller": 300, "broker": 450}


@pytest.fixture(scope="module")
def prometheus(live: Live) -> Prometheus:
    """The Prometheus of the monitoring host."""
    return Prometheus(live)


@pytest.fixture
def then(live: Live, load: Load) -> Prometheus:
    """The same as of the moment when it had seen the whole load: five minutes do not reach back to it from any later one."""
    load.wait()
    return Prometheus(live, load.seen)


def test_all_targets_are_up_and_carry_the_names_of_the_inventory(live: Live, prometheus: Prometheus) -> None:
    def read_targets() -> Any:
        """Return the targets once all are up: one that another test restarted is down until it is scraped again."""
        targets = prometheus.api("targets", state="active")["activeTargets"]
        return targets if all(target["health"] == "up" for target in targets) else None

    found = {}
    for target in wait_for("every target is up", 60, read_targets):
        labels = dict(target["labels"])
        found[labels.pop("job"), labels.pop("instance")] = labels
    wanted = {
        ("kafka_exporter", live.monitors[0]): {"cluster": live.cluster},
        ("prometheus", live.monitors[0]): {"role": "monitoring"},
        ("alertmanager", live.monitors[0]): {"role": "monitoring"},
        ("node", live.monitors[0]): {"role": "monitoring"},
    }
    for node in live.nodes.values():
        labels = {"cluster": live.cluster, "role": node.role, "node_id": str(node.node_id), "rack": node.rack}
        wanted |= {(job, node.name): labels for job in ("kafka", "node", "mtail")}
    assert found == wanted


def test_a_node_exports_few_series_with_twenty_partitions(live: Live, load: Load) -> None:
    """Kafka's internal topics are counted apart: how many partitions they have is not ours to say."""
    load.wait()
    for node in (live.controllers[0], live.brokers[0]):
        lines = series(node.ip)
        own = [line for line in lines if 'topic="__' not in line]
        figure(f"series of a {node.role}: {len(own)}, with internal topics {len(lines)}")
        assert not any("_objectname" in line for line in lines)
        assert len(own) <= SERIES[node.role]
    sizes = [line for line in own if line.startswith("kafka_log_log_size") and f'topic="{load.topic}"' in line]
    assert len(sizes) == PARTITIONS


def test_the_dashboard_shows_the_lag_to_the_message(load: Load, then: Prometheus) -> None:
    expr = then.panel("Lag by Consumer Group", load.topic, load.group)
    assert _labels(then, expr) == [{"consumergroup": load.group, "topic": load.topic}]
    assert then.number(expr) == PRODUCED - CONSUMED


def test_the_dashboard_shows_the_partitions_of_a_topic(load: Load, then: Prometheus) -> None:
    expr = then.panel("Partitions per topic", load.topic, load.group)
    assert _labels(then, expr) == [{"topic": load.topic}]
    assert then.number(expr) == PARTITIONS


@pytest.mark.parametrize(
    ("title", "metric", "total", "per"),
    [
        ("Message in per second", "kafka:topic:head", BEFORE + PRODUCED, 1),
        ("Message in per minute", "kafka:topic:head", BEFORE + PRODUCED, 60),
        ("Message consume per minute", "kafka:group_partition:committed", BEFORE + CONSUMED, 60),
    ],
)
def test_the_dashboard_shows_how_many_messages_went_in_and_out(
    load: Load, then: Prometheus, title: str, metric: str, total: int, per: int
) -> None:
    """Over the last five minutes. delta() stretches the heads that it has seen: half a scrape before, up to a whole one after.

    The rule was evaluated at most one scrape ago. A new topic has a head only from the first scrape that has all its partitions.
    """
    history = f'{metric}{{topic="{load.topic}"}}[{WINDOW}s]'
    unseen = then.number(f"sum(min_over_time({history}))")
    assert 0 <= unseen <= BEFORE
    least = (total - unseen) / WINDOW * per
    span = (then.number(f"max(count_over_time({history}))") - 2) * INTERVAL
    shown = then.number(then.panel(title, load.topic, load.group))
    figure(
        f"{title}: {shown:.2f} for {total - unseen:.0f} messages ({RATE} a second while they came), at least {least:.2f}"
    )
    stretch = 1.5 * INTERVAL / span if metric.endswith(":head") else 0
    assert least * 0.99 <= shown <= least * (1 + stretch) * 1.01


def test_every_query_of_the_dashboard_is_understood(load: Load, then: Prometheus) -> None:
    """And none of the cluster's own panels is empty."""
    for title in [panel["title"] for panel in then.panels()]:
        assert then.query(then.panel(title, load.topic, load.group)), title


def _labels(prometheus: Prometheus, expr: str) -> list[dict[str, str]]:
    return [dict(item["metric"]) for item in prometheus.query(expr)]
