"""Options and field configuration for each type of panel, built with Grafana's own SDK."""

from __future__ import annotations

from typing import Any

from grafana_foundation_sdk.builders import bargauge, common, stat, statetimeline, table, timeseries
from grafana_foundation_sdk.builders import dashboard as build_dashboard
from grafana_foundation_sdk.models import common as common_model
from grafana_foundation_sdk.models import dashboard as model

from tools.dashboards.links import RUNBOOK_INDEX, RUNBOOK_LABEL, Links
from tools.dashboards.panels import BELOW, CORES, PLAIN, Panel, Query, States, Steps
from tools.dashboards.screen import text_width

# Upper end of the axis if all values are zero. Without it, Grafana draws an axis to 100.
LEAST_TOP = {CORES: 0.1, "percentunit": 0.01, "s": 0.01, "cps": 0.1, "bytes": 1024.0, "Bps": 1024.0}
WIDE = 12  # from this width on, a legend with numbers fits
NARROWEST, SORT_SIGN, MARGIN = 90, 40, 16  # pixels of a column
NAMES = 150  # minimum width of a column of names; these share the remaining space
# Labels with short values.
SHORT = {"alertstate", "declared", "leader", "level", "live", "partition", "role", "severity", "state"}
SHORT_WIDTH = 120
NO_ID = "-1"  # in Kafka's metrics; all other ids are shown as they are


def thresholds(steps: Steps) -> build_dashboard.ThresholdsConfig:
    """Return the colours by value."""
    listed = [] if steps[:1] and steps[0][1] == BELOW else [model.Threshold(None, "green")]
    listed += [model.Threshold(None if value == BELOW else value, color) for color, value in steps]
    return build_dashboard.ThresholdsConfig().mode(model.ThresholdsMode.ABSOLUTE).steps(listed)


def _words(states: States) -> list[Any]:
    """Return the text and colour for each value."""
    found = {value: model.ValueMappingResult(text=text, color=color) for value, (text, color) in states.items()}
    return [model.ValueMap(options=found)] if found else []


def _nothing(color: str, text: str | None = None) -> model.SpecialValueMap:
    """Return the look of a missing value. Without it, Grafana uses the colour of the lowest value."""
    result = model.ValueMappingResult(text=text, color=color)
    options = model.DashboardSpecialValueMapOptions(match=model.SpecialValueMatch.NULL_AND_NAN, result=result)
    return model.SpecialValueMap(options=options)


def _reduce() -> common.ReduceDataOptions:
    """Return the options that reduce a series to one value."""
    return common.ReduceDataOptions().calcs(["lastNotNull"]).values(False).fields("")


def _legend(panel: Panel) -> common.VizLegendOptions:
    """Place the legend: next to a wide graph, with values and the most important line first; otherwise as a list below."""
    legend = common.VizLegendOptions().show_legend(True)
    if panel.width < WIDE:
        below = legend.placement(common_model.LegendPlacement.BOTTOM)
        return below.display_mode(common_model.LegendDisplayMode.LIST).calcs([])
    beside = legend.placement(common_model.LegendPlacement.RIGHT).display_mode(common_model.LegendDisplayMode.TABLE)
    extreme = ["min" if panel.low_is_bad else "max"] if panel.extreme else []
    beside = beside.calcs(["lastNotNull", *extreme])
    return beside.sort_by("Last *").sort_desc(not panel.low_is_bad)


def _past(built: timeseries.Panel, panel: Panel) -> timeseries.Panel:
    """Draw the queries of the day before as thin, dashed grey lines, without a legend."""
    look = [
        model.DynamicConfigValue("color", {"mode": "fixed", "fixedColor": "gray"}),
        model.DynamicConfigValue("custom.lineWidth", 1),
        model.DynamicConfigValue("custom.lineStyle", {"fill": "dash", "dash": [4, 6]}),
        model.DynamicConfigValue("custom.hideFrom", {"legend": True, "tooltip": False, "viz": False}),
    ]
    for at, query in enumerate(panel.queries):
        if query.past:
            built = built.override_by_query(chr(ord("A") + at), look)
    return built


def _timeseries(panel: Panel, _links: Links) -> timeseries.Panel:
    """Draw lines."""
    tooltip = common.VizTooltipOptions().mode(common_model.TooltipDisplayMode.MULTI)
    built = timeseries.Panel().legend(_legend(panel)).tooltip(tooltip.sort(common_model.SortOrder.DESCENDING))
    built = built.fill_opacity(30 if panel.stack else 0).line_width(1 if panel.stack else 2).span_nulls(False)
    built = built.show_points(common_model.VisibilityMode.NEVER)
    if panel.maximum is None:
        built = built.axis_soft_max(LEAST_TOP.get(panel.unit, 1.0))
    if panel.axis:
        built = built.axis_label(panel.axis)
    if panel.points:
        built = built.max_data_points(panel.points)
    if panel.stack:
        built = built.stacking(common.StackingConfig().mode(common_model.StackingMode.NORMAL).group("A"))
    if panel.steps:
        dashed = common_model.GraphThresholdsStyleMode.DASHED
        built = built.thresholds_style(common.GraphThresholdsStyleConfig().mode(dashed))
    # With a transparent step, Grafana draws the threshold line in the colour of the adjacent step: red where the value becomes critical.
    steps = tuple(("transparent" if color == "green" else color, value) for color, value in panel.steps)
    return _past(built, panel).thresholds(thresholds(steps))


def _stat(panel: Panel, _links: Links) -> stat.Panel:
    """Show one value, or the name of its series; the background is coloured only if there are thresholds."""
    plain = panel.steps == PLAIN
    built = stat.Panel().reduce_options(_reduce()).text_mode(common_model.BigValueTextMode(panel.text))
    built = built.graph_mode(common_model.BigValueGraphMode.NONE).justify_mode(common_model.BigValueJustifyMode.CENTER)
    mode = common_model.BigValueColorMode.VALUE if plain else common_model.BigValueColorMode.BACKGROUND
    text, color = panel.missing
    nothing = _nothing("text" if plain else color, text)
    return built.color_mode(mode).thresholds(thresholds(panel.steps)).mappings([*_words(panel.states), nothing])


def _bargauge(panel: Panel, _links: Links) -> bargauge.Panel:
    """Show one bar per series, as many as fit."""
    built = bargauge.Panel().reduce_options(_reduce()).orientation(common_model.VizOrientation.HORIZONTAL)
    built = built.name_placement(common_model.BarGaugeNamePlacement.LEFT).sizing(common_model.BarGaugeSizing.MANUAL)
    built = built.min_viz_height(16).max_viz_height(24)
    return built.display_mode(common_model.BarGaugeDisplayMode.BASIC).thresholds(thresholds(panel.steps))


def _statetimeline(panel: Panel, _links: Links) -> statetimeline.Panel:
    """Show states over time; consecutive equal values form one bar."""
    legend = common.VizLegendOptions().show_legend(True).placement(common_model.LegendPlacement.BOTTOM)
    built = statetimeline.Panel().legend(legend.display_mode(common_model.LegendDisplayMode.LIST)).fill_opacity(70)
    if set(panel.states) <= {NO_ID}:
        built = built.color_scheme(build_dashboard.FieldColor().mode(model.FieldColorModeId.CONTINUOUS_BL_PU))
    return built.mappings(_words(panel.states)).merge_values(True)


def _table(panel: Panel, links: Links) -> table.Panel:
    """Merge the queries by their labels; the names of labels and values become headings."""
    values = {f"Value #{chr(ord('A') + at)}": query.legend for at, query in enumerate(panel.queries)}
    if len(panel.queries) == 1:
        values = {"Value": panel.queries[0].legend}  # Grafana's name if there is only one query
    names = {**dict(panel.labels), **{name: heading for name, heading in values.items() if heading}}
    left_out = dict.fromkeys(["Time", *(name for name in values if name not in names)], True)
    places = {name: at for at, name in enumerate(names)}
    organize = {"excludeByName": left_out, "indexByName": places, "renameByName": names}
    built = table.Panel().with_transformation(model.DataTransformerConfig(id_val="merge", options={}))
    built = built.with_transformation(model.DataTransformerConfig(id_val="organize", options=organize))
    order = [(heading, False) for heading in panel.sort] or [(panel.queries[0].legend, True)]
    built = built.sort_by([common.TableSortByFieldState().display_name(heading).desc(down) for heading, down in order])
    for label, heading in panel.labels:
        built = built.override_by_name(heading, _label_column(label, panel, links))
    for query in panel.queries:
        if query.legend:
            built = built.override_by_name(query.legend, _value_column(query))
    return built


def _label_column(label: str, panel: Panel, links: Links) -> list[model.DynamicConfigValue]:
    """Return the look of a column of names: as wide as possible, with a filter and links."""
    if label == RUNBOOK_LABEL:
        index = {"type": "regex", "options": {"pattern": ".*", "result": {"text": RUNBOOK_INDEX}}}
        # Grafana 11 knows only the first way to hide a column, and 13 only the second.
        settings = {"custom.hidden": True, "custom.hideFrom.viz": True, "mappings": [index]}
        return [model.DynamicConfigValue(name, value) for name, value in settings.items()]
    width = ("custom.width", SHORT_WIDTH) if label in SHORT else ("custom.minWidth", NAMES)
    found = [model.DynamicConfigValue(*width), model.DynamicConfigValue("custom.filterable", True)]
    found.append(model.DynamicConfigValue("noValue", "-"))  # otherwise an empty cell shows the text of the empty table
    link = links.of_column(label)
    if link:
        found.append(model.DynamicConfigValue("links", [link]))
    if panel.states and label in ("alertstate", "state"):
        found.append(model.DynamicConfigValue("mappings", _words(panel.states)))
        found.append(model.DynamicConfigValue("custom.cellOptions", {"type": "color-text"}))
    return found


def _value_column(query: Query) -> list[model.DynamicConfigValue]:
    """Return the look of a column of values: as narrow as its heading."""
    words = max((text_width(text) for text, _color in query.states.values()), default=0)
    width = max(NARROWEST, round(max(text_width(query.legend) + SORT_SIGN, words + MARGIN)))
    found = [model.DynamicConfigValue("custom.width", width)]
    found.append(model.DynamicConfigValue("mappings", [*_words(query.states), _nothing("text", "-")]))
    if query.unit:
        found.append(model.DynamicConfigValue("unit", query.unit))
    if query.steps:
        found.append(model.DynamicConfigValue("thresholds", thresholds(query.steps).build()))
    if query.steps or query.states:
        found.append(model.DynamicConfigValue("custom.cellOptions", {"type": "color-text"}))
    return found


KINDS = {
    "timeseries": _timeseries,
    "stat": _stat,
    "bargauge": _bargauge,
    "state-timeline": _statetimeline,
    "table": _table,
}


def draw(panel: Panel, links: Links, reason: str) -> Any:
    """Return the builder of a panel; `reason` is why it may be empty, and is shown if it is."""
    built: Any = KINDS[panel.kind](panel, links)
    built = built.unit(panel.unit)
    if reason:
        built = built.no_value(reason)
        if panel.kind == "stat":
            built = built.mappings(
                [*_words(panel.states), _nothing("text" if panel.steps == PLAIN else "transparent", reason)]
            )
    if panel.minimum is not None:
        built = built.min(panel.minimum)
    if panel.maximum is not None:
        built = built.max(panel.maximum)
    whole = panel.decimals is None and panel.unit == "none" and panel.kind == "timeseries"
    if whole or panel.decimals is not None:
        built = built.decimals(0 if whole else panel.decimals)
    return built
