# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Parse variables in the formats of Prometheus, Alertmanager, Grafana and the exporters."""

from __future__ import annotations

import glob
import os
import re
from collections.abc import Mapping
from typing import Any

from .._base import values
from .._base.units import GO_DURATION
from .._files.formats import FormatError, ini_name, ini_value
from .._monitoring.alertmanager import SEVERITIES, WATCHDOG
from .._monitoring.patterns import find_fault
from .._monitoring.silences import find_refusal
from .variable_parsers import Parse, text_matching

# Prometheus' own units (model.ParseDuration), and those of Go's time.ParseDuration.
_PROMETHEUS_DURATION = re.compile(r"(?:\d+y)?(?:\d+w)?(?:\d+d)?(?:\d+h)?(?:\d+m)?(?:\d+s)?(?:\d+ms)?")
# Settings of grafana.ini that the role writes from its own variables.
OF_GRAFANA = {
    "paths.data": "grafana_data_dir",
    "paths.provisioning": "grafana_provisioning_dir",
    "security.admin_password": "grafana_admin_password",
    "server.http_addr": "grafana_bind_address",
    "server.http_port": "grafana_port",
    "server.root_url": "grafana_root_url",
}


def parse_arguments(taken: Mapping[str, str]) -> Parse:
    """Return a parser of a program's arguments; `taken` maps options that its unit already sets to their variables."""

    def parse(value: Any) -> list[str]:
        parsed = values.parse_elements(value, values.parse_text, "arguments", '["--log.level=debug"]')
        wrong = []
        for argument, before in zip(parsed, ["", *parsed]):
            option = argument.partition("=")[0].lstrip("-")
            if not argument.startswith("-") and (not before.startswith("-") or "=" in before):
                wrong.append((argument, values.BadValueError("not an option", "Start it with two hyphens")))
            elif re.search(r"\s", option):
                why = "an option and its value in one element"
                wrong.append(
                    (argument, values.BadValueError(why, "Join them with an equals sign, as in --log.level=debug"))
                )
            elif option in taken and argument.startswith("-"):
                why = "already set by the collection"
                wrong.append(
                    (
                        argument,
                        values.BadValueError(why, f"Set {taken[option]} instead" if taken[option] else "Remove it"),
                    )
                )
        if wrong:
            raise values.BadElementsError(wrong)
        return parsed

    return parse


def parse_timings(value: Any) -> dict[str, dict[str, str]]:
    """Return Alertmanager's wait times by severity."""
    timings = values.parse_mapping(value)
    fix = "Write it as {critical: {group_wait: 10s, group_interval: 1m, repeat_interval: 1h}}"
    for severity, inside in timings.items():
        if severity not in (*SEVERITIES, WATCHDOG) or not isinstance(inside, dict):
            known = ", ".join((*SEVERITIES, WATCHDOG))
            raise values.BadValueError(f"{severity} must be a severity ({known}) with a mapping of timings", fix)
        for name, time in inside.items():
            if name not in ("group_wait", "group_interval", "repeat_interval"):
                raise values.BadValueError(f"{severity}: Alertmanager has no timing setting named {name}", fix)
            if (
                not time
                or not _PROMETHEUS_DURATION.fullmatch(str(time))
                or (name != "group_wait" and not re.search("[1-9]", str(time)))
            ):
                raise values.BadValueError(f"{severity}: {name} must be a duration above 0", fix)
    return timings


def parse_alerts(value: Any) -> list[str]:
    """Return the names of alerts that may be silenced while a node restarts."""
    alerts = values.parse_elements(value, values.parse_text, "names of alerts", '["KafkaNodeDown"]')
    why, _point, fix = find_refusal(alerts, {"instance": "any"}).partition(". ") if alerts else ("", "", "")
    if why:
        raise values.BadValueError(why, fix.rstrip("."))
    return alerts


def parse_pattern(value: Any) -> str:
    """Return a regular expression that the lag exporters accept."""
    pattern = values.parse_text(value)
    fault = find_fault(pattern)
    if fault:
        raise values.BadValueError(fault, "Use a regular expression such as ^orders, or .* for everything")
    return pattern


def folder_with(names: str) -> Parse:
    """Return a parser of a folder on the control node that must contain files matching `names`; empty selects the collection's own.

    A role finds nothing in a folder that does not exist, and would remove what it installed before.
    """

    def parse(value: Any) -> str:
        parsed = values.parse_text(value)
        if parsed and not os.path.isabs(parsed):
            raise values.BadValueError("a relative path", "Use an absolute path on the control node")
        if parsed and not glob.glob(os.path.join(glob.escape(parsed), names)):
            raise values.BadValueError(
                f"this folder on the control node has no {names}", "Use a folder that contains such files"
            )
        return parsed

    return parse


def parse_file_patterns(value: Any) -> list[str]:
    """Return patterns of files on the control node."""

    def parse(item: Any) -> str:
        if not values.parse_folder(item):
            raise values.BadValueError("an empty pattern", "Remove it")
        return values.parse_folder(item)

    return values.parse_elements(value, parse, "patterns", '["/srv/rules/*.yml"]')


def parse_settings(value: Any) -> dict[str, dict[str, str | float | bool | None]]:
    """Return sections of settings, each a mapping of strings and numbers, as in an ini file."""
    sections = values.parse_mapping(value, secret=True)
    for section, inside in sections.items():
        wrong = not isinstance(inside, dict) or any(isinstance(setting, (list, dict)) for setting in inside.values())
        if wrong:
            fix = "Use the form {smtp: {enabled: true, host: 'mail:25'}}"
            raise values.BadValueError(f"section {section} is not a mapping of strings and numbers", fix, secret=True)
        for key, item in inside.items():
            _check_setting(section, str(key), item)
    return sections


def _check_setting(section: str, key: str, item: Any) -> None:
    """Reject settings that have their own variable, and those that grafana.ini cannot hold."""
    name = f"{section}.{key}"
    if name in OF_GRAFANA:
        raise values.BadValueError(f"{name} has its own variable", f"Set {OF_GRAFANA[name]} instead", secret=True)
    if name == "server.protocol" and item != "http":
        fix = "Keep http, and put a TLS proxy in front of Grafana"
        raise values.BadValueError(f"{name} is {item}, but the collection uses http to reach Grafana", fix, secret=True)
    try:
        ini_name(section), ini_name(key), ini_value("" if item is None else str(item))
    except FormatError as bad:
        raise values.BadValueError(f"{name}: {bad}", "Correct it", secret=True) from bad


parse_prometheus_duration = text_matching(_PROMETHEUS_DURATION, "duration", "15s or 1h30m")
parse_go_duration = text_matching(GO_DURATION, "duration", "500ms, 15s or 120h")
parse_retention_time = text_matching(_PROMETHEUS_DURATION, "duration", "30d or 8w")
