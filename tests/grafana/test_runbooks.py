"""A click on an alert opens its runbook, and the panel shows what the page says."""

from __future__ import annotations

import json
import re
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.monitoring_dashboards import read_runbooks
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.runbook_dashboard import convert_page
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.runbook_links import link_runbook
from tests.grafana.client import Grafana
from tests.grafana.installed import install_dashboards

TABLES = [("kafka-overview.json", "Alerts"), ("kafka-monitoring.json", "Alerts about monitoring")]
ALERTS = ("KafkaNodeDown", "KafkaOfflinePartitions", "OrdersQuiet")
HARD = """\
Give <address> and <group> to $__from, ${__to} or [[__from]].

| a | b |
|---|---|
| `echo $__from \\| grep '*a*'` | `<address>` |

1. Run:

   ```sh
   echo "$__url_time_range" <b> &amp;
     `date`
   ```
"""


def click(grafana: Grafana, text: str, title: str, root: str) -> dict[str, Any]:
    """Return the columns of a table with some alerts."""
    panel = next(panel for panel in json.loads(text)["panels"] if panel["title"] == title)
    labels = {"alertstate": "firing", "severity": "critical", "where": "b1"}
    series = [{"labels": {"alertname": alert, "runbook": alert, **labels}, "values": [60]} for alert in ALERTS]
    results = [{"refId": "A", "instant": True, "series": series}]
    columns: dict[str, Any] = grafana.ask("cells", panel=panel, results=results, root=root)
    return columns


@pytest.mark.parametrize("root", ["", "/grafana"])
@pytest.mark.parametrize(("name", "title"), TABLES)
def test_a_table_leads_where_the_alert_does(grafana: Grafana, name: str, title: str, root: str) -> None:
    columns = click(grafana, install_dashboards(root_path=root)[name], title, root)
    ours = [[link_runbook(alert, "", f"{root}/")] for alert in ALERTS[:2]]
    assert columns["Alert"]["links"] == [*ours, [f"{root}/d/kafka-runbooks?viewPanel=1"]]
    assert [heading for heading, column in columns.items() if column["hidden"]] == ["Runbook"]


@pytest.mark.parametrize(("name", "title"), TABLES)
def test_a_table_leads_to_the_pages_of_the_user(grafana: Grafana, name: str, title: str) -> None:
    columns = click(grafana, install_dashboards("https://wiki.example.com/k/")[name], title, "/grafana")
    assert columns["Alert"]["links"] == [[f"https://wiki.example.com/k/{alert}.md"] for alert in ALERTS]


def test_every_runbook_keeps_its_commands_and_has_no_dead_link(grafana: Grafana) -> None:
    panels = json.loads(install_dashboards(root_path="/grafana")["kafka-runbooks.json"])["panels"]
    pages = grafana.ask("text", contents=[panel["options"]["content"] for panel in panels])
    places = {f"/grafana/d/kafka-runbooks?viewPanel={panel['id']}" for panel in panels[1:]}
    assert set(pages[0]["links"]) == places
    runbooks = read_runbooks()
    for panel, page in zip(panels[1:], pages[1:]):
        assert [link for link in page["links"] if link not in places and not link.startswith("https://")] == []
        written = re.findall(r"`([^`]+)`", re.sub(r"(?s)```.*?```", "", runbooks[panel["title"]]))
        code = {"".join(text.split()) for text in page["code"]}
        assert [text for text in written if "".join(text.replace("\\|", "|").split()) not in code] == [], panel["title"]


def test_what_grafana_would_replace_stays_text(grafana: Grafana) -> None:
    plain, page = grafana.ask("text", contents=[HARD, convert_page(HARD, (), "")])
    sentence = HARD.partition("\n")[0]
    assert sentence not in plain["words"]
    assert sentence in page["words"]
    assert page["code"] == ["echo $__from | grep '*a*'", "<address>", 'echo "$__url_time_range" <b> &amp;\n  `date`']
