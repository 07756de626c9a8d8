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
from .components import BROKERS, COMPONENTS, CONNECT, CONTROLLERS, EXTERNAL, KAFKA, MONITORING
from .host_plugins import UNENCRYPTED
from .variable_reader import HostReader

SOURCE = "kafka_artifacts"
USERNAME, PASSWORD = f"{SOURCE}_username", f"{SOURCE}_password"
IMPLEMENTATION = "kafka_exporter_implementation"
KLAG_VERSION = "kafka_exporter_klag_version"
KAFKA_PYTHON = LIBRARY.rpartition("-")[2]
GRAFANA_PASSWORD = "grafana_admin_password"  # noqa: S105 - its name
# Used instead of an architecture as the key for problems that apply only to a host that was never set up.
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
    """Reads which programs one host needs, and from where."""

    def list_programs(self, group: str, catalogue: Components, worker_version: str = "") -> dict[str, Wanted]:
        """Return, by component, the programs that the host downloads as a member of a group."""
        rows = (item for item in COMPONENTS if item.tags and group in item.groups and item.name in catalogue)
        programs = {
            item.name: self._read_version(item.name, f"{item.name}_version")
            for item in rows
            if not item.switch or self.get(item.switch)
        }
        if group == CONNECT:
            programs["kafka"] = Wanted("kafka_version", worker_version, "kafka", worker_version)
            programs["jmx_exporter"] = self._read_version("jmx_exporter", "jmx_exporter_version")
        if "kafka" in programs:
            programs["kafka_python"] = Wanted(SOURCE, self.get(SOURCE), "kafka_python", KAFKA_PYTHON)
        if "kafka_exporter" in programs and self.get(IMPLEMENTATION) == "klag-exporter":
            programs["kafka_exporter"] = self._read_version("klag_exporter", KLAG_VERSION)
        elif "kafka_exporter" in programs and self.get(IMPLEMENTATION) == "builtin":
            programs["kafka_exporter"] = Wanted(SOURCE, self.get(SOURCE), "kafka_python", KAFKA_PYTHON)
        return programs

    def _read_version(self, component: str, variable: str) -> Wanted:
        return Wanted(variable, self.get(variable), component, self.get(variable))

    def warn_about_grafana(self, program: Wanted, refusals: Refusals) -> None:
        """Warn if Grafana cannot be set up. This is only a warning, because Kafka and the other playbooks work without Grafana."""
        error = refusals.find(program, self.get(SOURCE), self.get(VARIABLE))
        if error and not isinstance(error, DeclaredMissingError):
            why = f"Grafana cannot be installed: {error.why.rstrip('.')}"
            fix = error.fix.replace('"', "'") or "Add Grafana to that source, or set grafana_install: false"
            self._findings.warning("grafana_not_set_up", (self.host, program.variable), program.value, why, fix)
        elif not error and self.written(GRAFANA_PASSWORD) in (None, ""):
            why, fix = "missing, so Grafana cannot be set up", "Set it from a vault, or set grafana_install: false"
            self._findings.warning("grafana_not_set_up", (self.host, GRAFANA_PASSWORD), None, why, fix)

    def check_login(self) -> None:
        """Report half a login for the mirror, and warn about one that is sent unencrypted."""
        username, password = self.get(USERNAME), self.get(PASSWORD)
        if bool(username) != bool(password) and not self.refused & {USERNAME, PASSWORD}:
            missing, given = (PASSWORD, USERNAME) if username else (USERNAME, PASSWORD)
            self._findings.problem((self.host, missing), None, f"missing, but {given} is set", "Set both or neither")
        elif password and self.get(SOURCE).startswith("http://"):
            why, fix = f"{PASSWORD} {UNENCRYPTED}", "Use the mirror's https:// address"
            self._findings.warning("security_check_off", (self.host, SOURCE), self.get(SOURCE), why, fix)

    def check(self, wanted: list[Wanted], refusals: Refusals) -> None:
        """Report unavailable programs."""
        where, own = self.get(SOURCE), self.get(VARIABLE)
        outcomes = [(program, refusals.find(program, where, own)) for program in wanted if program.version]
        reasons = Counter(error.why for _one, error in outcomes if error)
        for program, error in outcomes:
            if error and reasons[error.why] > 1:  # the source itself is at fault, not one program
                why, fix = error.why.removeprefix(f"{where}: ").rstrip("."), error.fix or "Use a source that exists"
                self.report(SOURCE, where, values.BadValueError(why, fix))
            elif error:
                name_and_version = f"{program.component} {program.version}" if program.value == program.version else ""
                why = error.why.removeprefix(name_and_version).lstrip(": ").rstrip(".")
                fix = error.fix or f"Add the program to that source, or point {SOURCE} to a source that has it"
                # Ansible escapes every double quote when it prints a line.
                self.report(program.variable, program.value, values.BadValueError(why, fix.replace('"', "'")))

    def find_problems(self, wanted: list[Wanted], refusals: Refusals) -> list[dict[str, str]]:
        """Return unavailable programs without reporting them."""
        reported, self._findings = self._findings, Findings()
        self.check(wanted, refusals)
        unreported, self._findings = self._findings, reported
        return unreported.plain()["problems"]


class Refusals:
    """Caches lookups that many hosts share."""

    def __init__(
        self, components: Callable[[dict[str, Any]], Components], architectures: Sequence[str] = tuple(ARCHITECTURES)
    ) -> None:
        """Store the function that loads the catalogue with the user's additions, and the architectures that it must cover."""
        self._architectures = architectures
        self._components = components
        self._known: dict[str, Components] = {}
        self._found: dict[tuple[str, ...], Optional[ArtifactError]] = {}

    def find(self, wanted: Wanted, source: str, own: dict[str, Any]) -> Optional[ArtifactError]:
        """Return why a program is unavailable for these architectures, or None."""
        text = json.dumps(own, sort_keys=True, default=str)
        if text not in self._known:
            self._known[text] = self._components(own)
        cache_key = (wanted.component, wanted.version, source, text, *self._architectures)
        if cache_key not in self._found:
            self._found[cache_key] = find_refusal(
                self._known[text], wanted.component, wanted.version, source, self._architectures
            )
        return self._found[cache_key]


def check_artifacts(
    groups: Any,
    hostvars: Mapping[str, Any],
    defaults: Any,
    components: Callable[[dict[str, Any]], Components],
    refused: Container[tuple[str, str]],
    findings: Findings,
    worker_versions: Optional[Mapping[str, str]] = None,
) -> Missing:
    """Check all hosts of an inventory, except those whose source is `refused`. `worker_versions` has the version of each worker's cluster.

    A program must be available for at least one architecture. Also return the problems by host and architecture: the preflight reports
    those once it knows the architecture of each host.
    """
    catalogue = components({})
    refusals = Refusals(components)
    by_architecture = {name: Refusals(components, (name,)) for name in ARCHITECTURES}
    missing: Missing = {}
    nodes = [*(groups.get(CONTROLLERS) or []), *(groups.get(BROKERS) or [])]
    for group in (KAFKA, EXTERNAL, MONITORING, CONNECT):
        names = nodes if group == KAFKA else groups.get(group) or []
        for host in dict.fromkeys(str(name) for name in names if name in hostvars):
            if (host, SOURCE) in refused or (host, VARIABLE) in refused:
                continue
            reader = Reader(host, hostvars[host], defaults, findings)
            wanted = reader.list_programs(group, catalogue, (worker_versions or {}).get(host, ""))
            grafana = wanted.pop("grafana", None)
            programs = list(wanted.values())
            reader.check(programs, refusals)
            reader.check_login()
            if grafana and grafana.version:
                reader.warn_about_grafana(grafana, refusals)
            if (
                any(program.component == "kafka_python" for program in wanted.values())
                and reader.get(SOURCE) == "official"
                and not is_obtainable(f"kafka_python-{KAFKA_PYTHON}-py3-none-any.whl")
            ):
                findings.warning("pip_missing", (host, SOURCE), "official", NO_PIP, INSTALL_PIP)
                missing.setdefault(host, {})[BLANK] = [asdict(Problem(host, SOURCE, "official", NO_PIP, INSTALL_PIP))]
            for architecture, narrower in by_architecture.items():
                if problems := reader.find_problems(programs, narrower):
                    missing.setdefault(host, {}).setdefault(architecture, []).extend(problems)
    return missing
