"""Draw every dashboard from its JSON and a live Prometheus: `make preview`, where no Grafana is at hand.

usage: python -m tools.preview [--prometheus URL] [--into FOLDER] [--minutes N] [--wide] [uid ...]     default: the demo's Prometheus
"""

from __future__ import annotations

import argparse
import json
import os
import sys
import tempfile
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from tools.dashboards import queries, screen
from tools.dashboards.may_be_empty import MAY_BE_EMPTY
from tools.dashboards.queries import QueryError, Source
from tools.preview.browser import BrowserError, Studio
from tools.preview.data import Span, has_data, read_results

ROOT = Path(__file__).resolve().parents[2]
HEAD = 60  # pixels above the panels, for the title and the choices
RUN = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "kraftops.kafka" / "run"


def demo(name: str) -> str:
    """Return where the Prometheus of a cluster of containers is."""
    try:
        ports = json.loads((RUN / name / "ports.json").read_text(encoding="utf-8"))
    except OSError:
        sys.exit(f"preview: there is no cluster {name} on this machine: run `make demo`, or give --prometheus URL")
    return f"http://127.0.0.1:{next(iter(ports.values()))['prometheus']}"


def place(grid: Mapping[str, int], size: screen.Size) -> dict[str, float]:
    """Return where a panel is, in pixels."""
    left = screen.SIDES / 2 + (screen.panel_width(grid["x"], size) + screen.GAP if grid["x"] else 0)
    width, height = screen.panel_width(grid["w"], size), grid["h"] * screen.LINE - screen.GAP
    return {"left": left, "top": HEAD + grid["y"] * screen.LINE, "width": width, "height": height}


def draw(
    built: dict[str, Any], source: Source, span: Span, studio: Studio, target: Path, size: screen.Size
) -> list[str]:
    """Draw one dashboard into a file, as wide as a window; return the titles of the panels without data."""
    choices = queries.chosen(built, source)
    results = {panel["id"]: read_results(panel, source, choices, span) for panel in queries.panels(built)}
    places = {panel["id"]: place(panel["gridPos"], size) for panel in built["panels"]}
    everything = {variable["name"]: variable.get("allValue") for variable in built["templating"]["list"]}
    shown = {name: "All" if value == everything[name] else value for name, value in choices.items()}
    head = " · ".join([built["title"], *(f"{name}: {value}" for name, value in shown.items())])
    range_ = {"from": 1000 * span.start, "to": 1000 * span.end}
    titled = [{**panel, "title": queries.fill(panel["title"], choices)} for panel in built["panels"]]
    dashboard = {"panels": titled, "places": places, "results": results, "range": range_, "head": head}
    height = int(max(frame["top"] + frame["height"] for frame in places.values())) + screen.GAP
    studio.draw(dashboard, target, size[0], height)
    empty = [panel["title"] for panel in queries.panels(built) if not has_data(results[panel["id"]])]
    return [f"{title} ({MAY_BE_EMPTY.get((built['uid'], title), 'UNEXPECTED')})" for title in empty]


def main() -> int:
    """Draw, and say which panels are empty."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--prometheus", help="address of a Prometheus; default: the demo's")
    parser.add_argument("--name", default="example", help="name of the containers whose Prometheus is asked")
    parser.add_argument("--into", type=Path, default=ROOT / "tests" / "output" / "preview")
    parser.add_argument("--minutes", type=float, default=60)
    parser.add_argument("--wide", action="store_true", help="a window of 1920 pixels instead of 1366")
    parser.add_argument("uid", nargs="*")
    options = parser.parse_args()
    size = screen.LARGE if options.wide else screen.SMALL
    source = Source(options.prometheus or demo(options.name))
    end = time.time()
    options.into.mkdir(parents=True, exist_ok=True)
    shown = without = 0
    work = tempfile.TemporaryDirectory(prefix="preview-")
    studio = Studio.build(Path(work.name))
    for built in queries.dashboards():
        if options.uid and built["uid"] not in options.uid:
            continue
        target = options.into / f"{built['uid']}.png"
        try:
            empty = draw(built, source, Span(end - options.minutes * 60, end), studio, target, size)
        except (QueryError, BrowserError) as error:
            sys.exit(f"preview: {error}")
        panels = len(list(queries.panels(built)))
        shown, without = shown + panels, without + len(empty)
        print(
            f"{target}: {panels - len(empty)} of {panels} panels with data"
            + "".join(f"\n  empty: {title}" for title in empty)
        )
    print(f"{shown - without} of {shown} panels with data")
    return 0


if __name__ == "__main__":
    sys.exit(main())
