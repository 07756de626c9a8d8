# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check the user's settings for rules and alerts against the thresholds that the rules declare."""

from __future__ import annotations

import difflib
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, TypedDict

from .._base.problems import Findings
from .._base.units import GO_DURATION, read_go_seconds, write_milliseconds
from . import rule_text as text
from .patterns import find_fault

PROFILES = ("core", "full")
SCALES = (0.02, 10.0)
# kafka_exporter asks for each partition of each group while it is scraped, and waits 30 s for a silent broker. The rules need a sample
# every minute.
LAG_FACTOR, LONGEST_LAG_MS = 3, 60_000
# The rules that read every committed offset run at every fourth scrape.
SLOW_FACTOR = 4
SHORTEST_MS = 1000
# klag-exporter gives a poll up so many seconds before the next one, unless the interval is short.
KLAG_RESERVE, KLAG_SHORT_POLL = 5, 10
LISTED = "docs/alerts.md lists all thresholds with unit and default"


class Threshold(TypedDict):
    """A threshold as a rule file declares it."""

    default: float
    unit: str
    says: str


class RuleOptions(TypedDict, total=False):
    """The user's settings, as the role prometheus passes them. Their values are not checked yet."""

    profile: str
    thresholds: dict[str, float]
    watched_topics: str
    time_scale: float
    runbook_url: str
    dashboard_url: str
    scrape_interval: str
    scrape_timeout: str
    sample_limit: int
    lag_exporter: str
    poll_interval: str


@dataclass(frozen=True)
class Settings:
    """All settings for rendering rules."""

    profile: str
    values: dict[str, float | str]
    scale: float
    runbook_url: str
    dashboard_url: str
    runbooks: Mapping[str, str] = field(default_factory=dict)
    """The text of the collection's runbooks, by alert."""
    used_records: frozenset[str] = frozenset()
    """The records that the user's own rules name."""


def check_settings(given: RuleOptions, declared: Mapping[str, Threshold], findings: Findings) -> Settings:
    """Return the checked settings; report invalid ones and use their defaults."""
    values: dict[str, float | str] = {key: entry["default"] for key, entry in declared.items()}
    values.update(_thresholds(given.get("thresholds") or {}, declared, findings))
    values["slow_interval"] = _choose_slow_interval(str(given["scrape_interval"]))
    return Settings(
        profile=_profile(given.get("profile", "core"), findings),
        values={**values, "watched_topics": _pattern(given.get("watched_topics", ""), findings)},
        scale=_scale(given.get("time_scale", 1), findings),
        runbook_url=str(given.get("runbook_url", "")),
        dashboard_url=str(given.get("dashboard_url", "")),
    )


def _choose_slow_interval(scrape_interval: str) -> str:
    """Return how often the costly rules run. scale_pace reports an invalid scrape interval."""
    scrape_ms = text.parse_duration(scrape_interval) if text.DURATION.fullmatch(scrape_interval) else LONGEST_LAG_MS
    return write_milliseconds(min(SLOW_FACTOR * scrape_ms, LONGEST_LAG_MS))


def _thresholds(given: Any, declared: Mapping[str, Threshold], findings: Findings) -> dict[str, float]:
    """Return the valid thresholds; report the others."""
    if not isinstance(given, Mapping):
        findings.problem(("", "prometheus_alert_thresholds"), given, "must be a mapping", "Write it as `name: number`")
        return {}
    right = {}
    for key, value in given.items():
        where = ("", f"prometheus_alert_thresholds[{key}]")
        if key not in declared:
            near = difflib.get_close_matches(str(key), declared, n=1)
            meant = f"Did you mean {near[0]}? " if near else ""
            findings.problem(where, value, "unknown threshold", f"{meant}{LISTED}")
        elif isinstance(value, bool) or not isinstance(value, (int, float)) or value <= 0:
            findings.problem(where, value, "must be a number above 0", f"Use a number ({declared[key]['unit']})")
        elif declared[key]["unit"] == "ratio" and value > 1:
            findings.problem(
                where,
                value,
                "must be at most 1, because it is a ratio",
                f"Use {text.format_number(value / 100)} for {value} %",
            )
        else:
            right[str(key)] = value
    return right


def _profile(value: Any, findings: Findings) -> str:
    """Return the profile, or core if it is unknown."""
    if value in PROFILES:
        return str(value)
    findings.problem(("", "prometheus_alert_profile"), value, "unknown profile", f"Use one of {', '.join(PROFILES)}")
    return PROFILES[0]


def _scale(value: Any, findings: Findings) -> float:
    """Return the time scale, or 1 if it is invalid. Older versions of ansible-core pass a templated number as a string."""
    try:
        number = 0.0 if isinstance(value, bool) else float(value)
    except (TypeError, ValueError):
        number = 0.0
    if SCALES[0] <= number <= SCALES[1]:
        return number
    fix = f"Use a number from {SCALES[0]} to {SCALES[1]:.0f}; 1 is the default pace"
    findings.problem(("", "prometheus_time_scale"), value, f"must be between {SCALES[0]} and {SCALES[1]:.0f}", fix)
    return 1.0


def _pattern(value: Any, findings: Findings) -> str:
    """Return a regular expression escaped for double quotes in PromQL."""
    fault = find_fault(str(value))
    if fault:
        findings.problem(("", "prometheus_watched_topics"), value, fault, "Fix it")
        return ""
    return str(value).replace("\\", "\\\\").replace('"', '\\"')


def scale_pace(given: RuleOptions, scale: float, findings: Findings) -> dict[str, str]:
    """Return the scaled scrape interval and timeout, at least one second each."""
    pace = {}
    for key in ("scrape_interval", "scrape_timeout"):
        duration = str(given[key])
        if not text.DURATION.fullmatch(duration):
            findings.problem(("", f"prometheus_{key}"), duration, "not a duration", "Use a duration such as 15s or 1m")
            continue
        short = scale < 1 and text.parse_duration(duration) * scale < SHORTEST_MS
        pace[key] = "1s" if short else text.scale_duration(duration, scale)
    if len(pace) == 2 and text.parse_duration(pace["scrape_timeout"]) > text.parse_duration(pace["scrape_interval"]):
        fix = "Lower it to the interval or less"
        findings.problem(
            ("", "prometheus_scrape_timeout"), given["scrape_timeout"], "must not be above the scrape interval", fix
        )
    if "scrape_interval" in pace:
        factor = max(1, min(LAG_FACTOR, LONGEST_LAG_MS / max(1, text.parse_duration(pace["scrape_interval"]))))
        pace["lag_scrape_interval"] = text.scale_duration(pace["scrape_interval"], factor)
    return pace


def find_limits(given: RuleOptions, pace: Mapping[str, str]) -> dict[str, float | str]:
    """Return the limits of scrapes for the rules' placeholders. Prometheus exports them only if a feature is switched on."""
    seconds = {key: text.parse_duration(duration) / 1000 for key, duration in pace.items()}
    reads_when_scraped = given.get("lag_exporter", "danielqsj") == "danielqsj"
    samples, interval = str(given.get("sample_limit", 0)), str(given.get("poll_interval", "15s"))
    poll = read_go_seconds(interval) if GO_DURATION.fullmatch(interval) else 0
    limits = {
        "scrape_interval": seconds.get("scrape_interval"),
        "scrape_timeout": seconds.get("scrape_timeout"),
        "lag_scrape_timeout": seconds.get("lag_scrape_interval" if reads_when_scraped else "scrape_timeout"),
        "sample_limit": int(samples) if samples.isdecimal() else 0,
        "poll_timeout": poll - KLAG_RESERVE if poll > KLAG_SHORT_POLL else poll,
    }
    return {name: limit or "Inf" for name, limit in limits.items()}
