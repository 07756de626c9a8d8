"""What Prometheus is asked, and where links lead, once Grafana's own code has filled in what a person has chosen."""

from __future__ import annotations

import re
import urllib.parse
from collections.abc import Iterator
from typing import Any

import pytest

from tests.grafana.client import Grafana
from tools.dashboards.links import RUNBOOK_LINK

# What the data source itself fills in when it asks, and the groups of a regular expression in label_replace.
LATER = re.compile(r"\$\{?__(rate_interval|interval|range)\b\}?|\$\d")
EXACT = re.compile(r'(\w+)="\([^"]*\|')
LINK_LABEL = re.compile(r"__field\.labels\.(\w+)")
# Dots and pluses mean something in a regular expression.
TWO = ["orders.v1", "a+b"]
TWO_ESCAPED = r"(orders\\.v1|a\\+b)"


def choose(board: dict[str, Any], several: Any) -> dict[str, Any]:
    """Return a choice for each variable of a dashboard; `several` for those that take more than one value."""
    known = {"datasource": "kraftops-prometheus", "cluster": "orders"}
    return {
        one["name"]: several if one.get("multi") else known.get(one["name"], "x") for one in board["templating"]["list"]
    }


def find_links(board: dict[str, Any]) -> Iterator[str]:
    """Go through the addresses of all links of panels, of their lines and of the cells of tables."""
    for panel in board["panels"]:
        configs = [panel.get("fieldConfig", {}).get("defaults", {})]
        for override in panel.get("fieldConfig", {}).get("overrides", []):
            configs.append({item["id"]: item["value"] for item in override["properties"]})
        for link in [*panel.get("links", []), *(link for config in configs for link in config.get("links", []))]:
            if link["url"] != RUNBOOK_LINK:  # it needs a row of its table, which test_runbooks.py has
                yield link["url"]


def interpolate(grafana: Grafana, board: dict[str, Any], several: Any) -> dict[str, list[str]]:
    """Return all queries and links of a dashboard as Grafana sends them."""
    links = list(find_links(board))
    filled: dict[str, list[str]] = grafana.ask(
        "interpolate",
        variables=board["templating"]["list"],
        chosen=choose(board, several),
        queries=[target["expr"] for panel in board["panels"] for target in panel.get("targets", [])],
        links=links,
        labels={name: f"{name}-1" for link in links for name in LINK_LABEL.findall(link)},
    )
    return filled


@pytest.fixture
def newest(lines: dict[str, Grafana]) -> Grafana:
    """Return the line whose pages the variables are taken from; the older ones fill them in alike."""
    return lines["13"]


def test_everything_is_filled_in(newest: Grafana, board: dict[str, Any]) -> None:
    for several in ("$__all", TWO):
        filled = interpolate(newest, board, several)
        assert [text for text in filled["queries"] if "$" in LATER.sub("", text)] == []
        assert [text for text in filled["links"] if "$" in text.replace("=$__all", "")] == []


def test_several_values_are_asked_for_as_a_pattern(newest: Grafana, board: dict[str, Any]) -> None:
    """With `=` in place of `=~` the panel is empty as soon as a person chooses a second value."""
    queries = interpolate(newest, board, TWO)["queries"]
    assert [text for text in queries if EXACT.search(text)] == []
    patterns = [text for text in queries if TWO_ESCAPED in text]
    assert bool(patterns) == any(one.get("multi") for one in board["templating"]["list"])


def test_all_values_leave_out_what_has_no_such_label(newest: Grafana, board: dict[str, Any]) -> None:
    queries = interpolate(newest, board, "$__all")["queries"]
    assert [text for text in queries if '=~".*"' in text or '=~""' in text] == []


def test_links_keep_the_choice(newest: Grafana, board: dict[str, Any]) -> None:
    """A click leads to the same cluster, of the same data source, at the same time."""
    for url in interpolate(newest, board, TWO)["links"]:
        address = urllib.parse.urlsplit(url)
        if address.path.startswith("/d/"):
            asked = urllib.parse.parse_qs(address.query)
            chosen = {name: asked.get(name) for name in ("var-datasource", "var-cluster", "from", "to")}
            assert chosen == {
                "var-datasource": ["kraftops-prometheus"],
                "var-cluster": ["orders"],
                "from": ["now-1h"],
                "to": ["now"],
            }, url
