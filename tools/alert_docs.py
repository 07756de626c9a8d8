"""Write docs/alerts.md from templates/rules: `python -m tools.alert_docs`; --check only reports whether it is up to date."""

from __future__ import annotations

import sys

import yaml

from tools import rule_render

OUTPUT = rule_render.ROOT / "docs" / "alerts.md"
HEAD = """# Alerts

`prometheus_alert_profile: core` (the default) contains the alerts that matter to someone on call; `full` contains all of them. Each alert
shows its value, carries the first step of its [runbook](runbooks) in the annotation `first_step`, and links to that runbook and to a
dashboard.

Severities: `critical` pages someone, `warning` can wait for working hours, `info` is for information, and `none` is the Watchdog, which
always fires.

"Since" is the first Kafka release line with the metrics that an alert needs. It never fires on older ones: {late}.

`python -m tools.alert_docs` generates this page from `templates/rules`.

## Consumer groups

A partition counts only if its lag is above `lag_ignored`, and if the group is not waiting for an open transaction there. A group pages
as stalled about 20 minutes after its last commit, so one that commits every ten minutes is never even pending.

Critical alerts are only warnings for a group that looks abandoned: one that has not advanced in three five-minute steps of the last day,
or, if it has members, not at all. `kafka_consumer_policies` declares what the rules cannot see. The first policy that matches a group
and topic applies:

| key | effect on the alerts |
| --- | --- |
| `max_pause` | Lag alerts are quiet until messages have waited longer than this. The group never counts as abandoned. |
| `severity` | `warning` or `info` is the highest severity of the group's alerts. With `critical`, it never counts as abandoned. |
| `ignore` | The group raises no alert, and stays on the dashboards. |

Alerts about lost data also fire during a pause. Prometheus must keep its data for longer than the longest `max_pause`.

Share groups have alerts from Kafka 4.2 on, which reports their lag. Applications that commit no offsets, such as Spark Structured
Streaming, have none.

## Thresholds

Change them by name, for example `prometheus_alert_thresholds: {{lag_messages: 5000, log_dir_free: 0.3}}`. Unknown names are rejected before
any host is changed. `prometheus_time_scale` scales every duration (windows, `for`, scrape intervals).

| name | default | unit | meaning |
| --- | --- | --- | --- |
"""


TAIL = """
## A new alert

1. Add it to `templates/rules/<topic>.yml`, a Prometheus rule file with `profile`, `severity`, `since`, `dashboard`, `summary` and
   `description` instead of labels and annotations. Make every number that users may want to change a threshold: declare it at the top of
   the file and write `[[ its_name ]]`. Write a duration in seconds as `[[ seconds 5m ]]`. Compare counts with `kafka:node:expected`,
   `kafka:brokers:expected`, `kafka:controllers:expected` or `kafka:cluster:expected`, never with the number of nodes that report.
2. Add its cases to `tests/unit/rules/cases/<topic>.yml`: it fires just above the threshold and is quiet just below it.
   For an alert about consumers, also add a healthy application and its fault to `tests/unit/rules/applications/patterns.yml`.
3. Write its runbook `docs/runbooks/<Alert>.md`: meaning, impact, look at, do. The first item of "Look at" becomes `first_step`.
4. Run `python -m tools.alert_docs`, then `tools/promtool-check` and `pytest tests/unit/rules`; they report what is missing.

Plain Prometheus rule files are used unchanged, in every profile.
"""


def rows(rules: list[dict[str, str]]) -> list[str]:
    """Return the table for some alerts."""
    lines = ["| alert | profile | severity | holds for | since | dashboard |", "| --- | --- | --- | --- | --- | --- |"]
    for rule in rules:
        name = rule["alert"]
        cells = [f"[{name}](runbooks/{name}.md)", rule["profile"], rule["severity"]]
        cells += [rule.get("for", "at once"), rule["since"], rule["dashboard"]]
        lines.append(f"| {' | '.join(cells)} |")
    return lines


def text() -> str:
    """Return the whole page."""
    alerts = rule_render.declared()
    late = ", ".join(f"{name} ({rule['since']})" for name, rule in alerts.items() if rule["since"] != "3.9")
    page = [HEAD.format(late=late).rstrip("\n")]
    page += [
        f"| `{name}` | {entry['default']} | {entry['unit']} | {entry['says']} |"
        for name, entry in rule_render.thresholds().items()
    ]
    for name, content in rule_render.sources().items():
        if any("alert" in rule for group in yaml.safe_load(content)["groups"] for rule in group["rules"]):
            page += ["", f"## {name.removesuffix('.yml').replace('_', ' ').capitalize()}", ""]
            page += rows([rule for rule in alerts.values() if rule["file"] == name])
    return "\n".join(page) + "\n" + TAIL


def main() -> int:
    """Write the page, or compare it with --check."""
    wanted = text()
    stale = not OUTPUT.exists() or OUTPUT.read_text(encoding="utf-8") != wanted
    if "--check" in sys.argv[1:]:
        if stale:
            print(f"{OUTPUT.name}: out of date; run `python -m tools.alert_docs`")
        return 1 if stale else 0
    OUTPUT.write_text(wanted, encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main())
