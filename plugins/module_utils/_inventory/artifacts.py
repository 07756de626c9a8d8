# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that the configured source offers every program that the inventory needs, before any host is contacted.

The installation uses the same lookup later. Neither hosts nor networks are contacted here, so a file that is missing from a mirror
or from a directory on a host only shows up during installation.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Container, Mapping, Sequence
from dataclasses import asdict, dataclass
from typing import Any, Callable, Optional

from .._admin.node import LIBRARY
from .._artifact.catalogue import ARCHITECTURES, VARIABLE, ArtifactError
from .._artifact.source import DeclaredMissingError, find_refusal
from .._artifact.wheel import INSTALL_PIP, NO_PIP, is_obtainable
from .._base import values
from .._base.problems import Findings, Problem
from .._base.untag import untag_value
from .components import EXTERNAL, MONITORING
from .reader import HostReader, Readable

SOURCE = "kafka_artifacts"
IMPLEMENTATION = "kafka_exporter_implementation"
READERS: Readable = {
    SOURCE: (values.parse_source, "official"),
    VARIABLE: (values.artifacts_catalogue, {}),
    IMPLEMENTATION: (values.parse_text, "danielqsj"),
    "alertmanager_install": (values.yes_or_no, True),
    "grafana_install": (values.yes_or_no, True),
    "grafana_version": (values.parse_text, ""),
    "node_exporter_install": (values.yes_or_no, True),
    "prometheus_install": (values.yes_or_no, True),
    "kafka_version": (values.parse_version, ""),
    "alertmanager_version": (values.parse_text, ""),
    "jmx_exporter_version": (values.parse_text, ""),
    "kafka_exporter_version": (values.parse_text, ""),
    "kafka_exporter_klag_version": (values.parse_text, ""),
    "node_exporter_version": (values.parse_text, ""),
    "prometheus_version": (values.parse_text, ""),
}
KAFKA_PYTHON = LIBRARY.rpartition("-")[2]
GRAFANA_PASSWORD = "grafana_admin_password"  # noqa: S105 - its name
# In place of an architecture: problems that apply only to a host that was never set up.
BLANK = "blank"
Components = dict[str, Any]
Missing = dict[str, dict[str, list[dict[str, str]]]]
"""Problems by host and architecture."""


@dataclass(frozen=True)
class Wanted:
    """A program to install on a host, and the variable that selects it."""

    variable: str
    value: str
    component: str
    version: str


class Reader(HostReader):
    """Reads these variables of one host."""

    readable: Readable = READERS

    def node(self) -> list[Wanted]:
        """Return the programs for a Kafka node."""
        library = Wanted(SOURCE, self.get(SOURCE), "kafka_python", KAFKA_PYTHON)
        return [*self._versions("kafka", "jmx_exporter"), library, *self._unless_kept("node_exporter")]

    def external(self) -> list[Wanted]:
        """Return the programs for a node that is only monitored."""
        return [*self._versions("jmx_exporter"), *self._unless_kept("node_exporter")]

    def monitoring(self) -> list[Wanted]:
        """Return the programs for a monitoring host, except Grafana: it is skipped where unavailable."""
        found = [
            program for name in ("node_exporter", "prometheus", "alertmanager") for program in self._unless_kept(name)
        ]
        if self.get(IMPLEMENTATION) == "klag-exporter":
            version = self.get("kafka_exporter_klag_version")
            return [*found, Wanted("kafka_exporter_klag_version", version, "klag_exporter", version)]
        return [*found, *self._versions("kafka_exporter")]

    def warn_about_grafana(self, refusals: Refusals) -> None:
        """Warn about what would fail the set-up of Grafana. Kafka is set up all the same, and other playbooks do not need it."""
        where = self.get(SOURCE)
        for program in (program for program in self._unless_kept("grafana") if program.version):
            error = refusals.find(program, where, self.get(VARIABLE))
            if error and not isinstance(error, DeclaredMissingError):
                why = f"Grafana cannot be installed: {error.why.rstrip('.')}"
                fix = error.fix.replace('"', "'") or "Add it there, or set grafana_install: false"
                self._findings.warning((self.host, program.variable), program.value, why, fix)
            elif not error and self.written(GRAFANA_PASSWORD) in (None, ""):
                why, fix = "missing, so Grafana cannot be set up", "Set it, from a vault, or set grafana_install: false"
                self._findings.warning((self.host, GRAFANA_PASSWORD), None, why, fix)

    def _unless_kept(self, component: str) -> list[Wanted]:
        return self._versions(component) if self.get(f"{component}_install") else []

    def _versions(self, *components: str) -> list[Wanted]:
        versions = {name: self.get(f"{name}_version") for name in components}
        return [Wanted(f"{name}_version", version, name, version) for name, version in versions.items()]

    def check(self, wanted: list[Wanted], refusals: Refusals) -> None:
        """Report unavailable programs."""
        where, own = self.get(SOURCE), self.get(VARIABLE)
        # An empty version has no default here, or was rejected when it was read.
        found = [(program, refusals.find(program, where, own)) for program in wanted if program.version]
        reasons = Counter(error.why for _one, error in found if error)
        for program, error in found:
            if error and reasons[error.why] > 1:  # the source itself is at fault, not one program
                why, fix = error.why.removeprefix(f"{where}: ").rstrip("."), error.fix or "Use a source that exists"
                self.report(SOURCE, where, values.BadValueError(why, fix))
            elif error:
                name_and_version = f"{program.component} {program.version}" if program.value == program.version else ""
                why = error.why.removeprefix(name_and_version).lstrip(": ").rstrip(".")
                fix = error.fix or f"Add it there, or point {SOURCE} to a source that has it"
                # Ansible escapes every double quote when it prints a line.
                self.report(program.variable, program.value, values.BadValueError(why, fix.replace('"', "'")))

    def find_problems(self, wanted: list[Wanted], refusals: Refusals) -> list[dict[str, str]]:
        """Return unavailable programs without reporting them."""
        reported, self._findings = self._findings, Findings()
        self.check(wanted, refusals)
        found, self._findings = self._findings, reported
        problems: list[dict[str, str]] = found.plain()["problems"]
        return problems

    def _default(self, name: str) -> Any:
        parse, stand_in = self.readable[name]
        return parse(self._defaults[name]) if name in self._defaults else stand_in


class Refusals:
    """Caches lookups that many hosts share."""

    def __init__(
        self, components: Callable[[dict[str, Any]], Components], architectures: Sequence[str] = tuple(ARCHITECTURES)
    ) -> None:
        """Remember how to load the catalogue, merged with the user's own, and the architectures it must cover."""
        self._architectures = architectures
        self._components = components
        self._known: dict[str, Components] = {}
        self._found: dict[tuple[str, ...], Optional[ArtifactError]] = {}

    def find(self, wanted: Wanted, source: str, own: dict[str, Any]) -> Optional[ArtifactError]:
        """Return why a program is unavailable for these architectures, or None."""
        text = json.dumps(own, sort_keys=True, default=str)
        if text not in self._known:
            self._known[text] = self._components(own)
        asked = (wanted.component, wanted.version, source, text, *self._architectures)
        if asked not in self._found:
            self._found[asked] = find_refusal(
                self._known[text], wanted.component, wanted.version, source, self._architectures
            )
        return self._found[asked]


def check_artifacts(
    groups: Any,
    hostvars: Mapping[str, Any],
    defaults: Any,
    components: Callable[[dict[str, Any]], Components],
    refused: Container[tuple[str, str]],
    findings: Findings,
) -> Missing:
    """Check all hosts of an inventory, except those whose source is `refused`.

    A program must be available for at least one architecture. Also return the problems by host and architecture: the hosts report
    theirs later.
    """
    known = {str(name): value for name, value in untag_value(defaults or {}).items() if name in READERS}
    refusals = Refusals(components)
    by_architecture = {name: Refusals(components, (name,)) for name in ARCHITECTURES}
    missing: Missing = {}
    nodes = [*(groups.get("kafka_controllers") or []), *(groups.get("kafka_brokers") or [])]
    external, monitors = (groups.get(name) or [] for name in (EXTERNAL, MONITORING))
    for names, list_programs in ((nodes, Reader.node), (external, Reader.external), (monitors, Reader.monitoring)):
        for host in dict.fromkeys(str(name) for name in names if name in hostvars):
            if (host, SOURCE) in refused or (host, VARIABLE) in refused:
                continue
            reader = Reader(host, hostvars[host], known, findings)
            programs = list_programs(reader)
            reader.check(programs, refusals)
            if list_programs is Reader.monitoring:
                reader.warn_about_grafana(refusals)
            elif (
                list_programs is Reader.node
                and reader.get(SOURCE) == "official"
                and not is_obtainable(f"kafka_python-{KAFKA_PYTHON}-py3-none-any.whl")
            ):
                findings.warning((host, SOURCE), "official", NO_PIP, INSTALL_PIP)
                missing.setdefault(host, {})[BLANK] = [asdict(Problem(host, SOURCE, "official", NO_PIP, INSTALL_PIP))]
            for architecture, narrower in by_architecture.items():
                if problems := reader.find_problems(programs, narrower):
                    missing.setdefault(host, {}).setdefault(architecture, []).extend(problems)
    return missing
