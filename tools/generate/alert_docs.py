"""Write docs/alerts.md from templates/rules: `python -m tools.generate.alert_docs`; --check only reports whether it is up to date."""

from __future__ import annotations

import sys

import yaml

from tools.rules import rule_render

OUTPUT = rule_render.ROOT / "docs" / "alerts.md"
HEAD = """# Alerts

`prometheus_alert_profile: core` (the default) installs the alerts that matter to someone on call, and `full` installs all of them. Each
alert states its current value, and links to its [runbook](runbooks) and to a dashboard. Its annotation `first_step` holds the first step of
the runbook.

A `critical` alert pages someone, a `warning` can wait for working hours, and `info` is only for information. The Watchdog, which always
fires, has the severity `none`. The alerts about [Connect](#connect) are installed only if the inventory has workers.

The column "since" gives the first Kafka release that has the metrics which an alert needs. The alert never fires on older releases. These
alerts need a release newer than 3.9: {late}.

`python -m tools.generate.alert_docs` generates this page from `templates/rules`. To add an alert to the collection, see
[Add an alert](../CONTRIBUTING.md#add-an-alert). To add one to your own installation, see
[Add rules, jobs and remote write](monitoring_additions.md#add-rules-jobs-and-remote-write).

## Consumer groups

The alerts count a partition only if the group's lag there is above `lag_ignored`, and the group is not waiting for an open transaction in
it. A stalled group pages about 20 minutes after its last commit. For a group that commits every ten minutes, the alert never even becomes
pending.

If a group looks abandoned, its critical alerts are only warnings. A group looks abandoned if its offsets advanced in fewer than three
five-minute intervals of the last day, or in none if it has members. Use [`kafka_consumer_policies`](alerting.md#consumer-groups) to tell
the alerts how a group is meant to behave. The first policy that matches a group and a topic applies:

| key | effect on the alerts |
| --- | --- |
| `max_pause` | Lag alerts do not fire until messages have waited longer than this. The group never counts as abandoned. |
| `severity` | `warning` or `info` caps the severity of the group's alerts. With `critical`, the group never counts as abandoned. |
| `ignore` | The group raises no alerts, but stays on the dashboards. |

Alerts about lost data also fire during a pause. Prometheus must keep its data for longer than the longest `max_pause`.

Share groups have alerts from Kafka 4.2 on, the first release that reports their lag. Applications that commit no offsets, such as Spark
Structured Streaming, have no alerts.

## Thresholds

Override thresholds by name, for example `prometheus_alert_thresholds: {{lag_messages: 5000, log_dir_free: 0.3}}`. An unknown name is
rejected before any host is changed. `prometheus_time_scale` scales query windows, `for` and scrape intervals, but not these thresholds.

| name | default | unit | meaning |
| --- | --- | --- | --- |
"""


def rows(rules: list[dict[str, str]]) -> list[str]:
    """Return the table for some alerts."""
    lines = [
        "| alert | profile | severity | fires after | since | dashboard |",
        "| --- | --- | --- | --- | --- | --- |",
    ]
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
            title = name.removesuffix(".yml").replace("_", " ").capitalize().replace("Kraft", "KRaft")
            page += ["", f"## {title}", ""]
            page += rows([rule for rule in alerts.values() if rule["file"] == name])
    return "\n".join(page) + "\n"


def main() -> int:
    """Write the page, or compare it with --check."""
    wanted = text()
    stale = not OUTPUT.exists() or OUTPUT.read_text(encoding="utf-8") != wanted
    if "--check" in sys.argv[1:]:
        if stale:
            print(f"{OUTPUT.name}: out of date; run `python -m tools.generate.alert_docs`")
        return 1 if stale else 0
    OUTPUT.write_text(wanted, encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main())
