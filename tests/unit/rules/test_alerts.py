"""Every alert is complete: cases, a page, words with a number, links that lead somewhere, metrics that exist."""

from __future__ import annotations

import re
from functools import cache
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.module_utils._connect import offsets
from ansible_collections.kraftops.kafka.plugins.module_utils._host.cluster_probe import View, cluster_metrics
from ansible_collections.kraftops.kafka.plugins.module_utils._lag.page import HELP
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.runbook_links import find_panel_id
from ansible_collections.kraftops.kafka.plugins.module_utils._run import tools as _tools
from ansible_collections.kraftops.kafka.plugins.module_utils._steps import host_metrics
from tools.dashboards import check, metrics, queries
from tools.generate import alert_docs
from tools.rules import alert_cases, rule_render

ROOT = Path(__file__).resolve().parents[3]
RUNBOOKS = ROOT / "docs" / "runbooks"
ALERTS = rule_render.declared()
CASES = alert_cases.cases()
RENDERED = rule_render.rules(rule_render.render_with_workers())
RECORDS = {rule["record"]: rule for rule in RENDERED if "record" in rule}
HEADINGS = ["## Meaning", "## Impact", "## Look at", "## Do"]
SEVERITIES = {"critical", "warning", "info", "none"}
MOST_CORE, MOST_CRITICAL = 43, 13
# TLS adds these: each announces an outage that no other alert sees coming.
CORE_WITH_TLS = {
    "KafkaAuthenticationFailures",
    "KafkaCertificateExpiresSoon",
    "KafkaCertificateExpiresVerySoon",
    "KafkaControllerLoginFailing",
}
# Only those who switch the canary on get these.
CORE_WITH_CANARY = {name for name in ALERTS if name.startswith("KafkaCanary")}
# Only brokers with tiered storage have its metrics.
CORE_WITH_TIERED_STORAGE = {"KafkaTieredCopyStalled"}
# Only those who switch the brake on, or run free_space, can get this one.
CORE_WITH_BRAKE = {"KafkaDiskBrakeOn"}
CORE_WITH_WORKERS = {name for name in ALERTS if ALERTS[name]["file"] == "connect.yml"}
# Playbooks that pages may name; those that other parts of the collection bring are named already.
PLAYBOOKS = {path.stem for path in ROOT.glob("playbooks/*.yml")}
COMMANDS = {*(tool.name for tool in _tools.TOOLS), offsets.COMMAND}
OLD = ("jmx-broker-3.9.2", "jmx-controller-3.9.2")
NEW = ("jmx-broker-4.3.1", "jmx-controller-4.3.1")
CHECKS = ("textfile", "textfile-tls", "kafka-log-check", "kafka-log-shipper", "kafka-canary")
EITHER_EXPORTER = ("kafka_exporter-1.9.0", "klag-exporter-0.1.29")


@cache
def recorded(*names: str) -> set[str]:
    """Return what the named recordings have."""
    return set().union(*(metrics.recorded(metrics.RECORDED / f"{name}.txt") for name in names))


@cache
def known() -> set[str]:
    """Return every metric that something really gives."""
    written = host_metrics.render_metrics({}, {"eth0": 10000.0})
    ours = {*HELP, *(gauge.name for gauge in cluster_metrics(View()))}
    return metrics.known() | ours | set(re.findall(r"^(\w+)\{", written, re.MULTILINE))


def find_names(expr: str) -> set[str]:
    """Return the metrics and records that an expression names."""
    bare = re.sub(r'"[^"]*"', "", re.sub(r"\{[^{}]*\}", "{}", expr))
    return {name for name, _braces in check.selectors(bare)}


def needs(expr: str) -> set[str]:
    """Return the exporters' metrics behind an expression, through the records that it uses."""
    metrics_behind: set[str] = set()
    for name in find_names(expr):
        behind = RECORDS[name]["expr"] if name in RECORDS else name
        # A record may add series to the metric that it is made of.
        metrics_behind |= {name} if name in find_names(behind) else needs(behind)
    return metrics_behind


def has_data(record: str, metrics: set[str]) -> bool:
    """Return whether these metrics are enough for a record: for one side of each `or` on the way to it."""
    return any(
        all(has_data(name, metrics) if name in RECORDS else name in metrics for name in find_names(side))
        for side in re.split(r"\bor\b", RECORDS[record]["expr"])
    )


def rendered(alert: str) -> dict[str, Any]:
    """Return an alert as Prometheus gets it."""
    return next(rule for rule in RENDERED if rule.get("alert") == alert)


def test_the_core_is_what_one_person_can_carry() -> None:
    added = CORE_WITH_TLS | CORE_WITH_CANARY | CORE_WITH_TIERED_STORAGE | CORE_WITH_BRAKE | CORE_WITH_WORKERS
    core = [rule for rule in ALERTS.values() if rule["profile"] == "core" and rule["alert"] not in added]
    assert len(core) <= MOST_CORE
    assert len([rule for rule in core if rule["severity"] == "critical"]) <= MOST_CRITICAL
    names = {
        rule["alert"] for rule in rule_render.rules(rule_render.render_with_workers(profile="core")) if "alert" in rule
    }
    assert names == {rule["alert"] for rule in core} | added


def test_workers_add_one_file_of_rules_and_change_no_other() -> None:
    files = rule_render.render_with_workers()["files"]
    [group] = yaml.safe_load(files.pop("connect.yml"))["groups"]
    assert set(group) == {"name", "rules"}
    assert files == rule_render.render()["files"]


def test_every_alert_has_cases_and_a_page_and_nothing_else_has() -> None:
    assert set(CASES) == set(ALERTS)
    assert {path.stem for path in RUNBOOKS.glob("*.md")} == set(ALERTS)


@pytest.mark.parametrize("alert", ALERTS)
def test_cases_are_on_both_sides(alert: str) -> None:
    assert alert == "Watchdog" or (CASES[alert].get("fires", [{}]) and CASES[alert]["quiet"])


@pytest.mark.parametrize("alert", ALERTS)
def test_words_and_links(alert: str) -> None:
    rule, notes = ALERTS[alert], rendered(alert)["annotations"]
    assert rule["severity"] in SEVERITIES
    assert rule["profile"] in {"core", "full"}
    assert len(notes["summary"]) <= 120
    assert notes["description"].endswith(".")
    assert re.search(r"\$value|\$labels\.node_id", notes["description"]), "no number"
    assert notes["runbook_url"] == f"http://grafana:3000/d/kafka-runbooks?viewPanel={find_panel_id(alert)}"
    assert re.fullmatch(r"Look at: [^`\n]{10,300}[.?]", notes["first_step"])
    assert (ROOT / "templates" / "dashboards" / f"{rule['dashboard']}.json").exists()
    assert notes["dashboard"].startswith(f"http://grafana:3000/d/{rule['dashboard']}?")
    labels = CASES[alert].get("labels", {})
    known = set().union(*labels) if isinstance(labels, list) else set(labels)
    said = set(re.findall(r"\$labels\.(\w+)", notes["summary"] + notes["description"]))
    assert said <= known, "names a label that the alert does not have"


@pytest.mark.parametrize("alert", ALERTS)
def test_page(alert: str) -> None:
    text = (RUNBOOKS / f"{alert}.md").read_text(encoding="utf-8")
    rule, lines = ALERTS[alert], text.splitlines()
    assert lines[0] == f"# {alert}"
    facts = f"profile `{rule['profile']}` · since Kafka {rule['since']} · dashboard `{rule['dashboard']}`"
    assert lines[2] == f"`{rule['severity']}` · {facts}"
    assert [line for line in lines if line.startswith("##")] == HEADINGS
    parts = [part.strip() for part in re.split(r"^## .*$", text, flags=re.MULTILINE)[1:]]
    assert all(len(part) > 10 for part in parts)
    assert set(re.findall(r"kraftops\.kafka\.(\w+)", text)) <= PLAYBOOKS
    assert set(re.findall(r"`(?:sudo )?(kafka-[\w.-]+) ", text)) <= COMMANDS, "no command on a Kafka host"
    assert set(re.findall(r"\b(Kafka[A-Z]\w+|Prometheus[A-Z]\w+)\b", text)) <= set(ALERTS)


@pytest.mark.parametrize("alert", ALERTS)
def test_a_runbook_that_names_the_doctor_begins_with_it(alert: str) -> None:
    text, doctor = (RUNBOOKS / f"{alert}.md").read_text(encoding="utf-8"), "kraftops.kafka.doctor"
    assert (doctor in text) == (doctor in rendered(alert)["annotations"]["first_step"])


def test_the_panels_that_runbooks_quote_exist() -> None:
    titles = {panel["title"] for board in queries.dashboards() for panel in board["panels"]}
    prose = re.sub(r"`[^`]*`", "", "".join(path.read_text(encoding="utf-8") for path in RUNBOOKS.glob("*.md")))
    quoted = {" ".join(title.split()) for title in re.findall(r'"([^"]+)"', prose)}
    assert quoted
    assert quoted - titles == set()


def test_what_others_name_exists() -> None:
    inhibitions = yaml.safe_load((ROOT / "templates" / "alertmanager" / "inhibitions.yml").read_text(encoding="utf-8"))
    named = {one["source"] for one in inhibitions} | {name for one in inhibitions for name in one["hides"]}
    assert named <= set(ALERTS)


def test_the_list_of_alerts_is_what_the_rules_say() -> None:
    assert (ROOT / "docs" / "alerts.md").read_text(encoding="utf-8") == alert_docs.text()


@pytest.mark.parametrize("alert", ALERTS)
def test_metrics_exist_since_the_version_that_is_said(alert: str) -> None:
    """Of what an `or` joins, one side is enough: a fallback for 3.9, or for the other lag exporter."""
    old = known() - (recorded(*NEW) - recorded(*OLD))
    names = needs(rendered(alert)["expr"])
    assert names or alert == "Watchdog"
    assert names <= known()
    if ALERTS[alert]["since"] == "3.9":
        late = {name for name in names - old if not _has_fallback(alert, name, old)}
        assert late == set()
    else:
        assert not names <= old, "an older version has these metrics as well"


def _has_fallback(alert: str, name: str, old: set[str]) -> bool:
    """Whether another side of an `or` in the alert can do without a metric."""
    sides = re.split(r"\bor\b", rendered(alert)["expr"])
    return any(name not in needs(side) and needs(side) <= old for side in sides)


@pytest.mark.parametrize("exporter", EITHER_EXPORTER)
@pytest.mark.parametrize(
    "record",
    [
        "kafka:topic_partition:head",
        "kafka:topic_partition:oldest",
        "kafka:topic:partitions",
        "kafka:group_partition:committed",
        "kafka:group_partition:lag",
    ],
)
def test_either_lag_exporter_is_enough(exporter: str, record: str) -> None:
    assert has_data(record, recorded(exporter))


def test_our_own_metrics_are_explained() -> None:
    text = (ROOT / "docs" / "metrics.md").read_text(encoding="utf-8")
    ours = {name for name in recorded(*CHECKS, "mtail-3.0.9", "quotas-4.3.2") if name.startswith("kafka_")}
    assert {name for name in ours if f"| `{name}`" not in text and f", `{name}` |" not in text} == set()


def test_every_threshold_is_documented_and_used() -> None:
    text = "".join(rule_render.sources().values())
    for name, entry in rule_render.thresholds().items():
        assert set(entry) == {"default", "unit", "says", "file"}, name
        assert entry["default"] > 0
        assert re.search(rf"\[\[ (percent )?{name} \]\]", text), f"{name} is not used"
