# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check a quorum and a placement that are given as plain data, with the parsers and the rules of the inventory."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from typing import Any, Optional

from .._base import values
from .._base.errors import InputError
from .._base.problems import Findings, format_finding, list_hosts, merge_findings
from .._base.untag import UnreadableError, untag_value
from .._base.values import BadValueError
from .._results.inventory import PlainFindings
from .cluster_fault_tolerance import list_answers
from .cluster_placement import Placement, check_racks, check_replication, warn_combined
from .cluster_quorum import QuorumSize, check_size, measure_quorum
from .variable_parsers import Parse
from .variable_table import MODEL_VARIABLES

ROLES = ("controllers", "brokers")
# Each of these options has the parser and the default of the variable kafka_<option>.
PLACEMENT_SETTINGS = ("replication_factor", "min_insync_replicas", "placement_policy")
LISTED_PROBLEMS = 10


class QuorumCheck(QuorumSize, PlainFindings):
    """What the filter quorum returns for a list of controllers."""

    lines: list[str]


class PlacementCheck(PlainFindings):
    """What the filter placement returns for hosts with their racks."""

    answers: list[str]
    lines: list[str]


def is_model(given: object) -> bool:
    """Return whether a filter's input is the model. A host may be named `text` too, but no rack begins with a brace."""
    text = given.get("text") if isinstance(given, Mapping) else None
    return isinstance(text, str) and text.startswith("{")


def reject_options(names: Collection[str]) -> None:
    """Raise InputError for options that come with the model, which has its own settings."""
    if names:
        fix = "With kafka_model, remove them, and change the inventory instead"
        raise InputError(f"{', '.join(names)}: options apply only to plain data. {fix}.")


def check_controllers(given: object, options: Mapping[str, object], defaults: Mapping[str, object]) -> QuorumCheck:
    """Check the number of controllers in a list; raise InputError if the input or an option is invalid."""
    reader = _InputReader(options, ("quorum_sizes",))
    controllers = reader.parse("input", given, _parse_hosts)
    sizes = reader.parse("quorum_sizes", options.get("quorum_sizes", defaults["kafka_quorum_sizes"]), _parse_sizes)
    reader.raise_problems()
    findings = Findings()
    check_size(len(controllers), sizes, findings)
    return {**measure_quorum(len(controllers)), **findings.plain(), "lines": _format_findings(findings)}


def check_hosts(given: object, options: Mapping[str, object], defaults: Mapping[str, object]) -> PlacementCheck:
    """Check a mapping of hosts to racks; raise InputError if the input or an option is invalid."""
    reader = _InputReader(options, (*ROLES, *PLACEMENT_SETTINGS))
    racks = reader.read_racks(given)
    controllers, brokers = reader.read_roles(racks)
    factor, min_isr, policy = (reader.read_setting(name, defaults) for name in PLACEMENT_SETTINGS)
    reader.raise_problems()
    used_racks = {host: racks[host] for host in (*controllers, *brokers)}
    cluster = Placement(used_racks, controllers, brokers, factor, min_isr, policy)
    findings = Findings()
    if brokers:
        check_replication(cluster, findings)
    warn_combined(cluster, findings)
    check_racks(cluster, findings)
    return {"answers": list_answers(cluster), **findings.plain(), "lines": _format_findings(findings)}


def _format_findings(findings: Findings) -> list[str]:
    plain = findings.plain()
    return [format_finding(finding) for finding in merge_findings(plain["problems"] + plain["warnings"])]


class _InputReader:
    """Parses the input and the options of one call, and collects everything that is invalid."""

    def __init__(self, options: Mapping[str, object], known: Sequence[str]) -> None:
        self._options = options
        self._findings = Findings()
        for name in options:
            if name not in known:
                self._findings.problem(("", name), None, "unknown option", f"Use {', '.join(known)}")

    def parse(self, name: str, given: object, parser: Parse, host: str = "") -> Any:
        """Return a parsed value, or None if it is invalid."""
        try:
            given = untag_value(given)
            return parser(given)
        except UnreadableError as error:
            self._findings.problem((host, name), None, f"cannot be read ({error})", "Define every variable in it")
        except BadValueError as error:
            for value, bad in error.parts(values.show_value(given)):
                self._findings.problem((host, name), None if bad.secret else value, bad.why, bad.fix)
        return None

    def read_setting(self, name: str, defaults: Mapping[str, object]) -> Any:
        """Return an option that stands for a variable of the inventory."""
        variable = f"kafka_{name}"
        return self.parse(name, self._options.get(name, defaults[variable]), MODEL_VARIABLES[variable])

    def read_racks(self, given: object) -> dict[str, Optional[str]]:
        """Return the rack of each host."""
        racks = self.parse("input", given, _parse_mapping) or {}
        return {host: self.parse("rack", rack, _parse_rack, host) for host, rack in racks.items()}

    def read_roles(self, hosts: Collection[str]) -> tuple[list[str], list[str]]:
        """Return the controllers and the brokers. A role that is not given has all hosts that the other role does not list."""
        controllers, brokers = (self._read_role(role, hosts) for role in ROLES)
        if controllers == brokers == []:
            self._findings.problem(("", " and ".join(ROLES)), None, "both are empty", "List hosts in one of them")
        listed = {*(controllers or ()), *(brokers or ())}
        others = [host for host in hosts if host not in listed]
        return others if controllers is None else controllers, others if brokers is None else brokers

    def _read_role(self, role: str, hosts: Collection[str]) -> Optional[list[str]]:
        if role not in self._options:
            return None
        members: Optional[list[str]] = self.parse(role, self._options[role], _parse_hosts)
        unknown = [host for host in members or () if host not in hosts]
        if hosts and unknown:
            fix = "Add each host to the input with its rack, or correct its name"
            self._findings.problem(("", role), list_hosts(unknown), "not in the input", fix)
        return members

    def raise_problems(self) -> None:
        """Raise InputError if anything was invalid."""
        lines = _format_findings(self._findings)
        if len(lines) > LISTED_PROBLEMS:
            lines[LISTED_PROBLEMS:] = [f"Further problems: {len(lines) - LISTED_PROBLEMS}."]
        if lines:
            raise InputError(" ".join(lines))


def _parse_hosts(value: object) -> list[str]:
    example = "['kafka-1', 'kafka-2', 'kafka-3']"
    if not isinstance(value, list):
        # A mapping may be hostvars, with all their secrets.
        raise BadValueError("not a list of host names", f"Use a list such as {example}", secret=isinstance(value, dict))
    hosts = values.parse_elements(value, _parse_host, "host names", example)
    if repeated := [host for host, count in Counter(hosts).items() if count > 1]:
        raise BadValueError(f"listed more than once: {list_hosts(repeated)}", "List each host once")
    return hosts


def _parse_host(value: object) -> str:
    if type(value) not in (str, int) or not str(value).strip():
        raise BadValueError("not a host name", "Use a name such as kafka-1", secret=isinstance(value, dict))
    return str(value).strip()


def _parse_mapping(value: object) -> dict[str, object]:
    fix = "Use a mapping such as {'kafka-1': 'a', 'kafka-2': 'b', 'kafka-3': 'c'}"
    if not isinstance(value, dict):
        raise BadValueError("not a mapping of hosts to racks", fix)
    if not value:
        raise BadValueError("has no hosts", fix)
    return dict(zip(_parse_hosts(list(value)), value.values()))


def _parse_rack(value: object) -> Optional[str]:
    if isinstance(value, (dict, list)):
        raise BadValueError("a list or a mapping, not a rack name", "Map each host directly to its rack", secret=True)
    return values.parse_rack(value)


def _parse_sizes(value: object) -> list[int]:
    # For a string, the inventory's parser would advise an extra variable, which does not reach a filter.
    if isinstance(value, str):
        raise BadValueError("not a list of numbers", "Use a list such as [3, 5]")
    return values.quorum_sizes(value)
