"""The role grafana hands over every dashboard byte for byte."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.logs_link import COUNTED
from tests.unit.playbooks.conftest import ROOT
from tests.unit.playbooks.steps import read_files

DASHBOARDS = ROOT / "templates" / "dashboards"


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
    assert installed("") == expected
    assert len(expected) == 9


def test_lines_of_nodes_lead_to_the_search_where_there_is_one(installed) -> None:
    url = "https://logs.example.com/?q=${__field.labels.instance}&from=${__from:date:iso}"
    boards = installed(url)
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
    assert "github.com" not in alerts
