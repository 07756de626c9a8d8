"""Render templates/rules as the role does, for an inventory made for tests."""

from __future__ import annotations

import sys
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, cast

ROOT = Path(__file__).resolve().parents[2]
RULES = ROOT / "templates" / "rules"
ROLE = ROOT / "roles" / "prometheus"
sys.path.insert(0, str(ROOT / ".collections"))

from ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring import prometheus_rules
from ansible_collections.kraftops.kafka.plugins.filter.inventory_check import inventory_check
from ansible_collections.kraftops.kafka.plugins.module_utils._model import connect
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain, to_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.rule_settings import RuleOptions
from ansible_collections.kraftops.kafka.plugins.plugin_utils._yaml import load_yaml

# Cluster a: three controllers and three brokers. Cluster b: one combined node of 3.9.
CLUSTERS = {
    "a": [
        ("c1", 1, "controller"),
        ("c2", 2, "controller"),
        ("c3", 3, "controller"),
        ("b1", 11, "broker"),
        ("b2", 12, "broker"),
        ("b3", 13, "broker"),
    ],
    "b": [("n1", 1, "combined")],
}


def model(policies: Sequence[Mapping[str, Any]] = ()) -> dict[str, Any]:
    """Return the model of both clusters, as an inventory with these consumer policies would give it."""
    members = [(name, *node) for name, nodes in CLUSTERS.items() for node in nodes]
    groups = {
        "kafka": [name for _cluster, name, _id, _role in members],
        "kafka_controllers": [name for _cluster, name, _id, role in members if role != "broker"],
        "kafka_brokers": [name for _cluster, name, _id, role in members if role != "controller"],
        "monitoring": [],
    }
    hostvars = {
        name: {
            "inventory_hostname": name,
            "kafka_cluster_name": cluster,
            "kafka_node_id": node_id,
            "kafka_consumer_policies": list(policies),
        }
        for cluster, name, node_id, _role in members
    }
    checked = inventory_check(groups, hostvars)
    wrong = [problem for problem in checked["problems"] if problem["variable"].startswith("kafka_consumer_policies")]
    if wrong:
        raise ValueError(wrong)
    return dict(checked["model"])


def sources(folder: Path = RULES) -> dict[str, str]:
    """Return the text of every source."""
    return {path.name: path.read_text(encoding="utf-8") for path in sorted(folder.glob("*.yml"))}


def defaults() -> dict[str, Any]:
    """Return the defaults of the role."""
    data: dict[str, Any] = load_yaml((ROLE / "defaults" / "main.yml").read_text(encoding="utf-8"))
    return data


def settings(**changes: Any) -> RuleOptions:
    """Return the settings as shipped, in the full profile, so that every alert is there."""
    given: RuleOptions = {
        "profile": "full",
        "thresholds": {},
        "time_scale": 1,
        "watched_topics": "orders|payments",
        "runbook_url": defaults()["prometheus_runbook_url"],
        "dashboard_url": "http://grafana:3000",
        "scrape_interval": defaults()["prometheus_scrape_interval"],
        "scrape_timeout": defaults()["prometheus_scrape_timeout"],
        "sample_limit": defaults()["prometheus_sample_limit"],
    }
    return given | cast(RuleOptions, changes)  # tests pass invalid settings on purpose


def render(
    files: dict[str, str] | None = None, policies: Sequence[Mapping[str, Any]] = (), **changes: Any
) -> dict[str, Any]:
    """Return what the filter makes of the sources."""
    return prometheus_rules(files or sources(), {"text": model(policies)["text"]}, settings(**changes))


def render_with_workers(files: dict[str, str] | None = None, **changes: Any) -> dict[str, Any]:
    """Return the same with Connect on cluster a: the worker w1 runs the connector db and the mirror old, and others are removed."""
    link = connect.Connection(["b1:9092"])
    group = connect.ConnectGroup("a", ["w1"], link, 3)
    for connector, mirror, state in (("db", "old", connect.RUNNING), ("gone", "gone", connect.ABSENT)):
        group.connectors[connector] = connect.Connector(connector, state, {})
        group.mirrors[mirror] = connect.Mirror(mirror, state, link, link, ["orders"], [])
    typed = replace(from_plain({"text": model()["text"]}), connect={"a": group})
    return prometheus_rules(files or sources(), {"text": to_plain(typed)["text"]}, settings(**changes))


def rules(rendered: dict[str, Any]) -> list[dict[str, Any]]:
    """Return every rendered rule, with the name of its file as `file`."""
    return [
        {**rule, "file": name}
        for name, text in rendered["files"].items()
        for group in load_yaml(text)["groups"]
        for rule in group["rules"]
    ]


def declared() -> dict[str, dict[str, Any]]:
    """Return every alert of the sources by its name, with the name of its file as `file`."""
    return {
        rule["alert"]: {**rule, "file": name}
        for name, text in sources().items()
        for group in load_yaml(text)["groups"]
        for rule in group["rules"]
        if "alert" in rule
    }


def thresholds() -> dict[str, dict[str, Any]]:
    """Return every threshold, with the name of its file as `file`."""
    found = {}
    for name, text in sources().items():
        for key, entry in (load_yaml(text).get("thresholds") or {}).items():
            found[key] = {**entry, "file": name}
    return found
