"""Links to other dashboards, keeping time range, data source and selections, and to the runbooks of alerts."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tools.dashboards.panels import Dashboard

Link = dict[str, Any]
# The role grafana completes this link and its hidden column (_monitoring/dashboard_links.py), or leads to prometheus_runbook_url.
RUNBOOK_LABEL, RUNBOOK_COLUMN, RUNBOOK_INDEX = "runbook", "Runbook", "1"
RUNBOOK_LINK = f"/d/kafka-runbooks?viewPanel=${{__data.fields.{RUNBOOK_COLUMN}.text}}"
# By label: the dashboard with the details, the selector to set there, and the text of the link.
OPENS = {
    "instance": ("kafka-logs", "host", "Log events of"),
    "consumergroup": ("kafka-consumers", "group", "Consumer group"),
    "topic": ("kafka-topics", "topic", "Topic"),
}


class Links:
    """Links from one dashboard to all others."""

    def __init__(self, here: Dashboard, boards: Mapping[str, Dashboard]) -> None:
        """Store the dashboard that contains the links, and all dashboards by uid."""
        self.here, self.boards = here, boards

    def to(self, uid: str, **chosen: str) -> str:
        """Return the URL of a dashboard; it keeps the selections that both have, unless `chosen` sets them."""
        known = {"datasource", *(variable.name for variable in self.here.variables)}
        names = ("datasource", *(variable.name for variable in self.boards[uid].variables))
        kept = [f"${{{name}:queryparam}}" for name in names if name in known and name not in chosen]
        return f"/d/{uid}?" + "&".join(
            [*kept, "${__url_time_range}", *(f"var-{name}={value}" for name, value in chosen.items())]
        )

    def of_label(self, label: str, value: str) -> Link | None:
        """Return the link for the value of a label, if a dashboard has details about it; `value` is its placeholder."""
        if label not in OPENS or (label == "instance" and not self.here.node_logs):
            return None
        uid, variable, words = OPENS[label]
        encoded = value.replace("}", ":percentencode}")  # group names may contain any character
        return {"title": f"{words} {value}", "url": self.to(uid, **{variable: encoded}), "targetBlank": False}

    def of_column(self, label: str) -> Link | None:
        """Return the link for the cells in a column of a table."""
        if label == "alertname":
            return {"title": "What to do", "url": RUNBOOK_LINK, "targetBlank": True}
        return self.of_label(label, "${__value.raw}")
