"""Dashboards that people bring along: how many panels of Strimzi's have data, from what real processes and exporters gave."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml

from tests.unit.templates.jmx_engine import series_of
from tools.dashboards import metrics
from tools.rules.jmx_render import beans, rules

ROOT = Path(__file__).resolve().parents[3]
PANELS: dict[str, list[str]] = yaml.safe_load(
    (ROOT / "tests/fixtures/dashboards/strimzi.yml").read_text(encoding="utf-8")
)
# Kubernetes has them; here node_exporter tells the same of hosts.
OF_CONTAINERS = re.compile(r"(container|kubelet)_")
# The beans of 3.9.2 were recorded before there was a topic.
VERSIONS = ("4.3.1", "4.4.0")


def collect_names(version: str) -> set[str]:
    """Return every metric of a cluster that danielqsj's exporter watches; `name[topic]` for one that topics have."""
    (group,) = yaml.safe_load((metrics.RULES / "strimzi.yml").read_text(encoding="utf-8"))["groups"]
    names = {rule["record"] + ("[topic]" if "topic" in rule.get("labels", {}) else "") for rule in group["rules"]}
    for file in ("kafka_exporter-1.9.0", f"jmx-broker-{version}", f"jmx-controller-{version}"):
        names |= metrics.recorded(metrics.RECORDED / f"{file}.txt")
    for role in ("broker", "controller"):
        for series in series_of(rules((role,)), beans(f"{role}-{version}")):
            names.add(series.name)
            if "topic" in dict(series.labels):
                names.add(f"{series.name}[topic]")
    return names


@pytest.mark.parametrize("version", VERSIONS)
@pytest.mark.parametrize(
    ("dashboard", "filled", "panels"),
    [("strimzi-kafka", 27, 30), ("strimzi-kraft", 18, 21), ("strimzi-kafka-exporter", 16, 16)],
)
def test_only_panels_of_containers_are_empty(dashboard: str, filled: int, panels: int, version: str) -> None:
    names = collect_names(version)
    empty = [panel for panel in PANELS[dashboard] if not names & set(panel.split())]
    assert [panel for panel in empty if not OF_CONTAINERS.match(panel)] == []
    assert (panels - len(empty), len(PANELS[dashboard])) == (filled, panels)
