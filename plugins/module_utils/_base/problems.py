# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Problems in an inventory, each reported once, with its host, variable and value."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable
from dataclasses import asdict, dataclass
from typing import Any

from .._results.inventory import PlainFindings
from .next_step import CORRECT, NextStep
from .secrets import SECRET_NAME
from .text import count_things

HIDDEN = "(hidden)"
LONGEST_VALUE = 80
ACKNOWLEDGED = "kafka_acknowledged_warnings"
_PRINTED = ("variable", "value", "why", "fix", "name")
# Invisible characters, which no parser of numbers or names accepts: control characters, no-break and zero-width
# spaces, marks of direction and of byte order.
_UNSEEN = re.compile(
    r"[\x00-\x08\x0e-\x1f\x7f-\xa0\xad\u1680\u2000-\u200f\u2028-\u202f\u205f-\u2064\u2066-\u2069\u3000\ufeff]"
)


@dataclass(frozen=True)
class Problem:
    """A finding. `host` may hold several names, or none if the finding is about the whole inventory."""

    host: str
    variable: str
    value: str
    why: str
    fix: str


@dataclass(frozen=True)
class Obstacle(Problem):
    """A problem on a host whose way out is a playbook, and not only to correct something and run again."""

    step: NextStep


@dataclass(frozen=True)
class Advice(Problem):
    """A warning. Its name never changes, and is one of the choices of kafka_acknowledged_warnings in the role kafka_preflight."""

    name: str


class Findings:
    """Collects problems and warnings; the only mutable object here."""

    def __init__(self) -> None:
        """Start with nothing found."""
        self.problems: list[Problem] = []
        self.warnings: list[Advice] = []
        self._secret: set[tuple[str, str]] = set()

    def hide(self, host: str, variable: str) -> None:
        """Never show the value that a variable has on a host."""
        self._secret.add((host, variable))

    def is_hidden(self, host: str, variable: str) -> bool:
        """Return whether a variable, or the key of one (`kafka_properties[listeners]`), is a secret on a host."""
        return (host, variable.split("[", maxsplit=1)[0]) in self._secret or bool(SECRET_NAME.search(variable))

    def problem(self, where: tuple[str, str], value: Any, why: str, fix: str) -> None:
        """Add a problem at (host, variable)."""
        self.problems.append(self._finding(where, value, why, fix))

    def warning(self, name: str, where: tuple[str, str], value: Any, why: str, fix: str) -> None:
        """Add a warning at (host, variable)."""
        self.warnings.append(Advice(**vars(self._finding(where, value, why, fix)), name=name))

    def _finding(self, where: tuple[str, str], value: Any, why: str, fix: str) -> Problem:
        hidden = value is not None and self.is_hidden(*where)
        return Problem(where[0], where[1], HIDDEN if hidden else show_value(value), why, fix)

    def plain(self) -> PlainFindings:
        """Return both lists as plain data. The warnings lack their names, because only a run can acknowledge them."""
        return {
            "problems": [asdict(problem) for problem in self.problems],
            "warnings": [
                {key: text for key, text in asdict(warning).items() if key != "name"} for warning in self.warnings
            ],
        }


def find_steps(problems: Iterable[Problem]) -> list[NextStep]:
    """Return the way out of each problem."""
    return [problem.step if isinstance(problem, Obstacle) else CORRECT for problem in problems]


def show_value(value: Any) -> str:
    """Return a value as written, shortened, on one line, without the secret values of a mapping."""
    if value is None:
        return ""
    text = value if isinstance(value, str) else json.dumps(hidden_inside(value), default=str, ensure_ascii=False)
    text = _UNSEEN.sub(lambda match: f"<U+{ord(match.group()):04X}>", text.replace('"', "'").replace("\\", "/"))
    text = " ".join(text.split())
    return text if len(text) <= LONGEST_VALUE else text[: LONGEST_VALUE - 3] + "..."


def hidden_inside(value: Any) -> Any:
    """Hide the values of secret keys inside a mapping."""
    if isinstance(value, dict):
        return {key: HIDDEN if SECRET_NAME.search(str(key)) else hidden_inside(item) for key, item in value.items()}
    if isinstance(value, list):
        return [hidden_inside(item) for item in value]
    return value


def list_hosts(hosts: Iterable[str], limit: int = 4) -> str:
    """Return host names as a person would list them."""
    names = list(hosts)
    if len(names) <= limit:
        return ", ".join(names)
    return ", ".join(names[: limit - 1]) + f" and {len(names) - limit + 1} more"


def merge_findings(findings: Iterable[dict[str, str]]) -> list[dict[str, str]]:
    """Merge findings that are the same on several hosts into one that names the hosts."""
    hosts: dict[tuple[tuple[str, str], ...], list[str]] = {}
    for finding in findings:
        seen = hosts.setdefault(tuple((key, finding[key]) for key in _PRINTED if key in finding), [])
        if finding["host"] not in seen:
            seen.append(finding["host"])
    return [{"host": list_hosts(where), **dict(fields)} for fields, where in hosts.items()]


def format_finding(finding: dict[str, str]) -> str:
    """Return a finding as one line: `host: variable = value: why. What to do.` A warning ends with `[its_name]`."""
    what = finding["variable"] + (f" = {finding['value']}" if finding["value"] else "")
    parts = [part for part in (finding["host"], what) if part]
    name = f" [{finding['name']}]" if "name" in finding else ""
    return f"{': '.join([*parts, finding['why']])}. {finding['fix']}.{name}"


def count_acknowledged(count: int) -> list[str]:
    """Return the line that stands for the acknowledged warnings, if there are any."""
    return [f"{count_things(count, 'warning')} acknowledged in {ACKNOWLEDGED}."] if count else []
