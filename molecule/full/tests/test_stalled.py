"""One stalled group among 600, with the rules at their usual pace."""

from __future__ import annotations

import json

import pytest

from tests.lab.dashboards import Boards
from tests.lab.full import STALLED
from tests.lab.live import figure, wait_for
from tests.lab.metrics import Prometheus, fetch


@pytest.mark.long
def test_it_fires_one_alert_and_is_on_the_overview(live):
    def list_alerts():
        alerts = json.loads(fetch(f"http://{live.ips[live.monitors[0]]}:9093/api/v2/alerts?inhibited=false"))
        labels = [alert["labels"] for alert in alerts]
        return [(item["alertname"], item["consumergroup"]) for item in labels if "consumergroup" in item]

    expected = ("KafkaConsumerStalled", STALLED)
    wait_for("the alert", 24 * 60, lambda: expected in list_alerts())
    assert list_alerts() == [expected]
    assert STALLED in str(Boards(live).panel("kafka-overview", "Lag by Consumer Group").answers[0])
    series = Prometheus(live).number('count({__name__=~"kafka:.+"})')
    figure(f"the rules have {series:.0f} series")
