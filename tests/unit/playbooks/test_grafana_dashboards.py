"""The role grafana hands over every dashboard as it is, except for the links that depend on the inventory."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.dashboard_links import COUNTED
from tests.unit.playbooks.conftest import ROOT
from tests.unit.playbooks.steps import read_files

DASHBOARDS = ROOT / "templates" / "dashboards"
RUNBOOKS = "/d/kafka-runbooks.json"


@pytest.fixture
def installed(validate, tmp_path):
    """Return the dashboards as the role writes them, where logs can be searched at an address, or nowhere."""

    def read(url, **variables):
        given = {"grafana_install": False, "grafana_dashboards_dir": "/srv/d", "grafana_logs_url": url, **variables}
        files = read_files(validate, tmp_path, ["grafana"], "-e", json.dumps(given))
        return {path.removeprefix("/srv"): content for path, content in files.items() if path.startswith("/srv/d/")}

    return read


def test_every_dashboard_is_installed_as_it_is(installed) -> None:
    expected = {f"/d/{path.name}": path.read_text(encoding="utf-8") for path in DASHBOARDS.glob("*.json")}
    del expected["/d/kafka-connect.json"]  # the inventory has no workers
    found = installed("")
    assert found.keys() == {*expected, RUNBOOKS}
    with_alerts = {"/d/kafka-monitoring.json", "/d/kafka-overview.json"}
    assert {path for path in expected if found[path] != expected[path]} == with_alerts
    runbooks = {panel["title"]: panel["id"] for panel in json.loads(found[RUNBOOKS])["panels"][1:]}
    assert runbooks.keys() == {path.stem for path in (ROOT / "docs/runbooks").glob("*.md")}
    ids = {"type": "value", "options": {alert: {"text": str(number)} for alert, number in runbooks.items()}}
    for path in with_alerts:
        assert json.dumps(json.loads(found[path])).replace(f"{json.dumps(ids)}, ", "") == json.dumps(
            json.loads(expected[path])
        )
    assert len(expected) == 9


def test_lines_of_nodes_lead_to_the_search_where_there_is_one(installed) -> None:
    url = "https://logs.example.com/?q=${__field.labels.instance}&from=${__from:date:iso}"
    boards = installed(url)
    del boards[RUNBOOKS]
    for path, content in boards.items():
        board, source = json.loads(content), json.loads((DASHBOARDS / Path(path).name).read_text(encoding="utf-8"))
        links = [panel.get("fieldConfig", {}).get("defaults", {}).get("links", []) for panel in board["panels"]]
        shipped = [panel.get("fieldConfig", {}).get("defaults", {}).get("links", []) for panel in source["panels"]]
        added = [[{"url": url}] if any(link["url"].startswith(COUNTED) for link in one) else [] for one in shipped]
        assert [[link["url"] for link in one] for one in links] == [
            [link["url"] for link in [*one, *more]] for one, more in zip(shipped, added)
        ], path
    assert sum(content.count("logs.example.com") for content in boards.values()) > 20


def test_alerts_lead_to_the_pages_of_the_inventory(installed) -> None:
    alerts = installed("", prometheus_runbook_url="https://wiki.example.com/kafka")["/d/kafka-overview.json"]
    assert "https://wiki.example.com/kafka/${__value.raw}.md" in alerts
    assert "kafka-runbooks" not in alerts
