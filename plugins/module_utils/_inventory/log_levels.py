# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the options of playbooks/log_levels.yml, which are checked with the inventory, before a host is contacted."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from .._base import values
from .._base.problems import Findings, list_hosts
from .._results.inventory import LogLevelOptions
from .variable_reader import HostReader

OVERRIDE, TTL, MAX_TTL = "kafka_log_level_override", "kafka_log_level_ttl", "kafka_log_levels_max_ttl"
APPLY, SERIAL = "kafka_log_levels_apply", "kafka_log_levels_serial"
DEFAULTS = {APPLY: "live", MAX_TTL: "24h", SERIAL: [1, "25%", "100%"], TTL: "1h"}
OPTIONS = (*DEFAULTS, OVERRIDE)


class OptionsReader(HostReader):
    """Reads the options on one host. They belong to a run, so they are not role variables."""

    def read_options(self) -> LogLevelOptions:
        """Return this host's options; report invalid combinations."""
        temporary = self.has(OVERRIDE)
        options: LogLevelOptions = {
            "apply": self.get(APPLY),
            "override": self.levels(OVERRIDE) if temporary else {},
            "serial": self.get(SERIAL),
            "temporary": temporary,
            "ttl": self.get(TTL),
        }
        if options["ttl"] > self.get(MAX_TTL):
            why = f"longer than {MAX_TTL}, which is {self._own.get(MAX_TTL, DEFAULTS[MAX_TTL])}"
            self.report(TTL, self._own.get(TTL), values.BadValueError(why, f"Use a shorter time, or raise {MAX_TTL}"))
        if temporary and options["apply"] == "restart":
            fix = f"Omit either {OVERRIDE} or {APPLY}"
            self.report(APPLY, "restart", values.BadValueError("a restart removes temporary levels", fix))
        return options


def read_run_options(groups: Any, hostvars: Mapping[str, Any], findings: Findings) -> LogLevelOptions:
    """Return the options, which must be the same on all Kafka hosts; `temporary` is true if the run sets or removes overrides."""
    hosts_by_options: dict[str, list[str]] = {}
    for host in dict.fromkeys(str(name) for name in groups.get("kafka") or [] if name in hostvars):
        options = OptionsReader(host, hostvars[host], DEFAULTS, findings).read_options()
        hosts_by_options.setdefault(json.dumps(options, sort_keys=True), []).append(host)
    variants = [json.loads(text) for text in hosts_by_options] or [
        {"apply": "live", "override": {}, "serial": [1], "temporary": False, "ttl": 3600}
    ]
    for name, key in ((APPLY, "apply"), (OVERRIDE, "override"), (SERIAL, "serial"), (TTL, "ttl")):
        if len({json.dumps(options[key], sort_keys=True) for options in variants}) > 1:
            differing = "; ".join(
                f"{options[key]} on {list_hosts(hosts)}" for options, hosts in zip(variants, hosts_by_options.values())
            )
            fix = "Set it on the command line, and select hosts with --limit"
            findings.problem(("", name), None, f"differs between hosts in one run: {differing}", fix)
    result: LogLevelOptions = variants[0]
    return result
