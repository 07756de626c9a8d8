"""Convert plain data to the classic JSON for Grafana's file provisioning, using Grafana's own SDK."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from grafana_foundation_sdk.builders import dashboard as build_dashboard
from grafana_foundation_sdk.builders import prometheus
from grafana_foundation_sdk.cog.encoder import JSONEncoder
from grafana_foundation_sdk.models import common as common_model
from grafana_foundation_sdk.models import dashboard as model
from grafana_foundation_sdk.models import prometheus as prometheus_model

from tools.dashboards.largest import LINES, is_limited, limit_lines
from tools.dashboards.links import OPENS, Link, Links
from tools.dashboards.may_be_empty import MAY_BE_EMPTY
from tools.dashboards.panels import Dashboard, Event, Panel, Query, Variable
from tools.dashboards.visuals import draw

SOURCE = common_model.DataSourceRef(type_val="prometheus", uid="${datasource}")
TAGS = ["kafka", "kraftops"]
# Not `.*`, which would also match series without the label: brokers have one for all topics together.
ALL = ".+"


def _plain(built: Any) -> dict[str, Any]:
    """Return an object built by the SDK as plain data."""
    data: dict[str, Any] = json.loads(json.dumps(built.build(), cls=JSONEncoder))
    return data


def _target(number: int, query: Query, panel: Panel) -> prometheus.Dataquery:
    """Return one query."""
    built = prometheus.Dataquery().expr(query.expr).ref_id(chr(ord("A") + number)).datasource(SOURCE)
    built = built.editor_mode(prometheus_model.QueryEditorMode.CODE).legend_format(query.legend or "__auto")
    if panel.kind == "table":
        built = built.format(prometheus_model.PromQueryFormat.TABLE)
    return built.instant() if panel.instant else built.range()


class Sheet:
    """The conversion of one dashboard to JSON."""

    def __init__(self, dashboard: Dashboard, boards: Mapping[str, Dashboard]) -> None:
        """Store the dashboard, and all dashboards by uid as targets of links."""
        self.dashboard = dashboard
        self.links = Links(dashboard, boards)

    def panels(self) -> Iterator[dict[str, Any]]:
        """Yield the headings, each followed by its panels, placed from left to right in as many lines as necessary."""
        number = y = 0
        for row in self.dashboard.rows:
            if row.title:
                number += 1
                yield _plain(build_dashboard.Row(row.title).id(number).grid_pos(model.GridPos(h=1, w=24, x=0, y=y)))
                y += 1
            x = tallest = 0
            for panel in row.panels:
                if x + panel.width > 24:
                    y, x, tallest = y + tallest, 0, 0
                number += 1
                yield self._panel(number, panel, model.GridPos(h=panel.height, w=panel.width, x=x, y=y))
                x, tallest = x + panel.width, max(tallest, panel.height)
            y += tallest

    def _panel(self, number: int, panel: Panel, place: model.GridPos) -> dict[str, Any]:
        """Return one panel."""
        panel = limit_lines(panel)
        built = draw(panel, self.links, MAY_BE_EMPTY.get((self.dashboard.uid, panel.title), ""))
        built = built.id(number).title(panel.title).description(panel.description).datasource(SOURCE).grid_pos(place)
        built = built.targets([_target(at, query, panel) for at, query in enumerate(_queries(panel))])
        data = _plain(built)
        details = {"title": "Details", "url": self.links.to(panel.details)} if panel.details else None
        if details and panel.kind != "stat":
            data["links"] = [details]
        on_click = [details] if details and panel.kind == "stat" else list(self._of_lines(panel))
        if on_click:
            data["fieldConfig"]["defaults"]["links"] = on_click
        return data

    def _of_lines(self, panel: Panel) -> Iterator[Link]:
        """Yield the links for a graph's lines: one for each label that all legends contain."""
        if panel.kind != "timeseries":
            return
        for label in OPENS:
            if all(f"{{{{{label}}}}}" in query.legend for query in panel.queries):
                link = self.links.of_label(label, f"${{__field.labels.{label}}}")
                if link:
                    yield link


def _queries(panel: Panel) -> Iterator[Query]:
    """Yield the queries; every column of a table gets all its rows, because Grafana drops empty columns."""
    for at, query in enumerate(panel.queries):
        filled = panel.kind == "table" and (at or panel.lines)
        lines = panel.lines or panel.queries[0].expr
        yield replace(query, expr=f"({query.expr}) or ({lines}) * NaN") if filled else query


def _variable(variable: Variable) -> build_dashboard.QueryVariable:
    """Return a selector that is filled by a query."""
    built = build_dashboard.QueryVariable(variable.name).label(variable.label).datasource(SOURCE)
    built = built.query({"query": variable.query, "refId": "StandardVariableQuery"}).definition(variable.query)
    built = built.refresh(model.VariableRefresh.ON_TIME_RANGE_CHANGED).sort(model.VariableSort.ALPHABETICAL_ASC)
    if variable.many:
        built = built.multi(True).include_all(True).all_value(ALL)
        built = built.current(model.VariableOption(text=["All"], value=["$__all"]))
    return built


def _lines() -> build_dashboard.CustomVariable:
    """Return the selector for the number of lines in a graph."""
    options = [model.VariableOption(selected=count == LINES[0], text=count, value=count) for count in LINES]
    built = build_dashboard.CustomVariable("lines").label("Lines per graph").values(",".join(LINES))
    return built.options(options).current(options[0])


def _source() -> build_dashboard.DatasourceVariable:
    """Return the selector for the data source; the default is the one that the role grafana creates."""
    chosen = model.VariableOption(text="Kafka Prometheus", value="kraftops-prometheus")
    return build_dashboard.DatasourceVariable("datasource").label("Data source").type("prometheus").current(chosen)


def _event(event: Event) -> build_dashboard.AnnotationQuery:
    """Return an annotation for the graphs."""
    built = build_dashboard.AnnotationQuery().name(event.name).datasource(SOURCE).enable(event.shown)
    built = built.icon_color(event.color).expr(event.expr).title_format(event.title).step("60s")
    return built.use_value_for_time(True) if event.at_value else built


def _menu() -> build_dashboard.DashboardLink:
    """Return the menu with all dashboards of the collection; links keep selections and time range."""
    link = build_dashboard.DashboardLink("Kafka dashboards").type(model.DashboardLinkType.DASHBOARDS).tags(TAGS)
    return link.as_dropdown(True).include_vars(True).keep_time(True)


def build(dashboard: Dashboard, boards: Mapping[str, Dashboard]) -> dict[str, Any]:
    """Return a dashboard in the format that Grafana reads from a file; `boards` contains all dashboards by uid."""
    built = build_dashboard.Dashboard(dashboard.title).uid(dashboard.uid).description(dashboard.description)
    built = built.tags(TAGS).editable().refresh("30s").time("now-1h", "now").timezone("browser")
    built = built.tooltip(model.DashboardCursorSync.CROSSHAIR).links([_menu()]).with_variable(_source())
    for variable in dashboard.variables:
        built = built.with_variable(_variable(variable))
    if any(is_limited(panel) for row in dashboard.rows for panel in row.panels):
        built = built.with_variable(_lines())
    for event in dashboard.events:
        built = built.annotation(_event(event))
    data = _plain(built)
    for link in data["links"]:
        del link["placement"]  # would hide the link in a menu from Grafana 12.3 on
    data["panels"] = list(Sheet(dashboard, boards).panels())
    return data
