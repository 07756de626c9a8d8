# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a rule of the doctor is: a pure function from a case to findings, with its place in the report and its runbook."""

from __future__ import annotations

import shlex
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from enum import IntEnum
from typing import NamedTuple

from .._base.next_step import NO_LIMIT, NextStep
from .case import Case


class Stage(IntEnum):
    """The order of findings. Each can follow from those of an earlier stage."""

    HOST = 1
    PROCESS = 2
    NETWORK = 3
    QUORUM = 4
    NODE = 5
    PARTITION = 6
    MONITORING = 7
    """Kafka works, but is not watched. Such a finding is never a cause, and an effect only of one that names its subject."""
    CLIENT = 8
    CONNECT = 9
    UPKEEP = 10
    HARMLESS_NOW = 11
    RISK = 12


class Subject(NamedTuple):
    """Something that can be in trouble, such as a group, a topic, a client, a node, or one replica as `orders-0:11`."""

    kind: str
    name: str


class Finding(NamedTuple):
    """One thing that is wrong. Findings of a rule with the same `what` are merged, so figures of a host belong in `evidence`."""

    hosts: Sequence[str]
    what: str
    evidence: Sequence[str]
    advice: str
    command: str
    """For the first of the hosts; or the name of a playbook with its arguments, if it begins with PLAYBOOK."""
    about: frozenset[Subject] = frozenset()
    """What is in trouble, so that a cause can name this finding as its effect."""
    explains: frozenset[Subject] = frozenset()
    """Whose trouble follows from this. If one of them has a problem, this finding is a problem too, and stands before it."""
    is_minor: bool = False
    """Whether it is slight, or the inventory says that it matters less. Unless it explains a problem, it then leads the risks."""
    weight: float = 0
    """How bad it is, such as a number of messages. The worst finding of a rule comes first."""


PLAYBOOK = "kraftops.kafka."
Check = Callable[[Case], Iterable[Finding]]


@dataclass(frozen=True)
class Rule:
    """A check, its stage, and the alert whose runbook applies."""

    check: Check
    stage: Stage
    runbook: str

    @property
    def name(self) -> str:
        """Its name in the JSON report: that of the function, without the verb."""
        return self.check.__name__.partition("_")[2]


def format_step(step: NextStep) -> str:
    """Return a step that names its playbook as the command of a finding."""
    variables = []
    for name, value in step.variables.items():
        variables += ["-e", f"{name}={value}"]
    limit = [] if step.limit in ("", NO_LIMIT) else ["--limit", step.limit]
    return PLAYBOOK + shlex.join([step.playbook, *variables, *limit])


def make_rule(stage: Stage, runbook: str) -> Callable[[Check], Rule]:
    """Turn a function in one of the files `rules_*.py` into a rule. Within a stage, rules keep the order of their file."""
    return lambda check: Rule(check, stage, runbook)
