# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What an inventory adds to Prometheus: rules, scrape jobs and remote write; and the files that they become."""

from __future__ import annotations

import posixpath
from dataclasses import dataclass, field
from itertools import chain
from typing import Any, TypedDict

from .._base.monitoring_tls import HOST_FILE, TRUST_FILE
from .._files.marked_yaml import has_secrets, write_entries
from .config_secrets import is_secret_in, list_values

RULES, RULE_FILES = "prometheus_alert_rules", "prometheus_alert_rules_files"
JOBS, REMOTE_WRITE = "prometheus_scrape_configs", "prometheus_remote_write"
# The inline rules are one group, named after their variable.
INLINE_FILE, INLINE_GROUP = "added.yml", RULES
# Prometheus resolves relative paths from the folder of its configuration.
CONFIG_FOLDER = "/etc/prometheus"

Entries = list[dict[str, Any]]


class RenderedAdditions(TypedDict):
    """The rule files by name, and the parts of prometheus.yml; `needs` are the files on the host that they name."""

    rules: dict[str, str]
    jobs: str
    remote_write: str
    private: bool
    needs: list[str]


@dataclass(frozen=True)
class RuleFile:
    """A rule file on the control node."""

    path: str
    text: str = ""
    document: Any = None
    fault: str = ""
    """Why it cannot be read as YAML."""

    @property
    def name(self) -> str:
        """Its name on the host: Prometheus loads *.yml, and the prefix keeps it apart from the collection's files."""
        return f"added-{posixpath.splitext(posixpath.basename(self.path))[0]}.yml"


@dataclass(frozen=True)
class Additions:
    """The additions for one host."""

    rules: Entries = field(default_factory=list)
    matches: dict[str, list[RuleFile]] = field(default_factory=dict)
    """The rule files by their pattern."""
    jobs: Entries = field(default_factory=list)
    remote_write: Entries = field(default_factory=list)

    @property
    def files(self) -> list[RuleFile]:
        """Each rule file once, however many patterns match it."""
        by_path = {file.path: file for file in chain.from_iterable(self.matches.values())}
        return list(by_path.values())


def render_additions(added: Additions) -> RenderedAdditions:
    """Return the texts for the role prometheus; the lookup prometheus_additions describes them."""
    rules = {file.name: file.text for file in added.files}
    if added.rules:
        rules[INLINE_FILE] = "groups:\n" + write_entries([{"name": INLINE_GROUP, "rules": added.rules}], 2)
    jobs, remote_write = (write_entries(part, 2, is_secret_in(part)) for part in (added.jobs, added.remote_write))
    return {
        "rules": rules,
        "jobs": jobs,
        "remote_write": remote_write,
        "private": has_secrets(jobs + remote_write),
        "needs": _list_needed([*added.jobs, *added.remote_write]),
    }


def _list_needed(entries: Entries) -> list[str]:
    """Return the files on the host that entries name. Those of monitoring_tls are readable only through the unit."""
    paths = {
        posixpath.join(CONFIG_FOLDER, str(value))
        for keys, value in list_values(entries)
        if value and keys[-1].endswith("_file") and not {"labels", "params", "headers"}.intersection(keys)
    }
    # Prometheus writes that log itself.
    logs = {posixpath.join(CONFIG_FOLDER, str(entry.get("scrape_failure_log_file"))) for entry in entries}
    return sorted(paths - logs - {HOST_FILE, TRUST_FILE})
