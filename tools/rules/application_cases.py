"""Count the false alarms that healthy applications raise: `python -m tools.rules.application_cases [folder of rule sources]`.

The applications and their faults are in tests/unit/rules/applications/patterns.yml.
"""

from __future__ import annotations

import json
import re
import sys
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import Any, NamedTuple

import yaml

# First, because it makes the collection importable.
from tools.rules import rule_render

# isort: split
from tests.unit.plugins.staged import staged
from tools.rules import alert_cases, application_series

PATTERNS = rule_render.ROOT / "tests" / "unit" / "rules" / "applications" / "patterns.yml"
WATCHED = re.compile(r"KafkaConsumer\w+|KafkaHangingTransactions|KafkaClientsThrottled")
# Records come before the rules that use them.
FILES = ("offsets.yml", "consumers.yml", "replication.yml", "resources.yml")
SAMPLE = re.compile(r'\{alertname="(\w+)", alertstate="(\w+)", severity="(\w+)"\} ([\dE+.-]+)')


@dataclass(frozen=True)
class Case:
    """An application in one state, and all alerts that must fire for it, with their severities."""

    name: str
    healthy: bool
    application: application_series.Application
    policies: list[dict[str, Any]]
    fires: dict[str, str]
    stalled_at: int


class Alarm(NamedTuple):
    """One state that an alert has had."""

    alert: str
    state: str
    severity: str


def list_cases() -> Iterator[Case]:
    """Yield each pattern while it is healthy, and with each of its faults."""
    for name, pattern in yaml.safe_load(PATTERNS.read_text(encoding="utf-8")).items():
        faults = pattern.pop("faults", {})
        yield _read_case(name, pattern, healthy=True)
        for fault, changes in faults.items():
            yield _read_case(f"{name}: {fault}", {**pattern, **changes}, healthy=False)


def _read_case(name: str, given: Mapping[str, Any], *, healthy: bool) -> Case:
    rest = dict(given)
    policies, fires, stalled_at = rest.pop("policies", []), rest.pop("fires", {}), rest.pop("stalled_at", 0)
    fires = {alert if alert.startswith("Kafka") else f"KafkaConsumer{alert}": level for alert, level in fires.items()}
    return Case(name, healthy, application_series.read_application(rest), policies, fires, stalled_at)


@lru_cache
def _render_rules(folder: Path, policies: str, scale: float) -> list[alert_cases.Rule]:
    sources = {name: text for name, text in rule_render.sources(folder).items() if name in FILES}
    rendered = rule_render.rules(rule_render.render(sources, json.loads(policies), time_scale=scale))
    rules = sorted(rendered, key=lambda rule: FILES.index(rule["file"]))
    alerts = {rule["alert"] for rule in rules if WATCHED.fullmatch(rule.get("alert", ""))}
    needed = {id(rule) for alert in alerts for rule in alert_cases.needed(alert, rules)}
    return [rule for rule in rules if id(rule) in needed]


def watch_alarms(
    case: Case, exporter: str = "danielqsj", scale: float = 1, folder: Path = rule_render.RULES
) -> dict[Alarm, int]:
    """Return each state that an alert has had, with the minute in which it first had it."""
    step = round(60 * scale)
    length = f"{case.application.minutes * step}s"
    first = f"min by (alertname, alertstate, severity) (min_over_time(timestamp(ALERTS)[{length}:{step}s]))"
    # promtool prints a result only if it differs from the expected one, so this query always has one, and expects none.
    test = {
        "name": case.name,
        "interval": f"{step}s",
        "input_series": application_series.write_series(case.application, exporter, step),
        "promql_expr_test": [{"expr": f"{first} or vector(-1)", "eval_time": length, "exp_samples": []}],
    }
    job = alert_cases.Job(case.name, _render_rules(folder, json.dumps(case.policies), scale), [test])
    _red, said = alert_cases.run(staged("prometheus", "promtool"), [job])
    if "{} -1E+00" not in said:
        raise RuntimeError(said)
    return {Alarm(*sample[:3]): round(float(sample[3]) / step) for sample in SAMPLE.findall(said)}


def find_false_alarms(case: Case, alarms: Mapping[Alarm, int]) -> list[Alarm]:
    """Return what must not happen in a case: another alert fires, or a critical one is pending. Each alert counts once."""
    wrong = [alarm for alarm in alarms if case.fires.get(alarm.alert) != alarm.severity]
    firing = [alarm for alarm in wrong if alarm.state == "firing"]
    pending = [
        alarm for alarm in wrong if alarm.severity == "critical" and alarm._replace(state="firing") not in firing
    ]
    return sorted({*firing, *pending})


def main() -> int:
    """Print the false alarms of each healthy application, and their numbers."""
    folder = Path(sys.argv[1]) if len(sys.argv) > 1 else rule_render.RULES
    healthy = [case for case in list_cases() if case.healthy]
    found = {case.name: find_false_alarms(case, watch_alarms(case, folder=folder)) for case in healthy}
    for name, alarms in found.items():
        print(f"{name}: {', '.join(' '.join(alarm) for alarm in alarms) or 'none'}")
    kinds = [(alarm.state, alarm.severity == "critical") for alarms in found.values() for alarm in alarms]
    print(
        f"{sum(map(bool, found.values()))} of {len(found)} healthy applications raise false alarms: "
        f"{kinds.count(('firing', True))} critical alerts fire, {kinds.count(('pending', True))} more are pending, "
        f"and {kinds.count(('firing', False))} other alerts fire"
    )
    return 1 if kinds else 0


if __name__ == "__main__":
    sys.exit(main())
