# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The way out of a refusal as data: a playbook with its variables, or work by hand."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import NamedTuple, Optional

from .._results.next_steps import PlainNextStep
from .confirmations import split_items

# In place of a playbook: the run that was refused, with the confirmations and the limit that it had.
AGAIN = "again"
# In place of a limit: the one of the refused run is dropped.
NO_LIMIT = "all"
# In place of tags: those of the refused run are dropped.
NO_TAGS = "all"


@dataclass(frozen=True)
class NextStep:
    """What the operator does next.

    `text` is a sentence without its period. It names the work by hand, or the condition under which the playbook is the right one.
    `playbook` is a name such as `replace`, or AGAIN; it is empty if no run follows.
    """

    text: str
    playbook: str = ""
    variables: Mapping[str, str] = field(default_factory=dict)
    limit: str = ""
    tags: str = ""
    instead: bool = False
    """Whether the playbook takes the place of the refused one, and so keeps all that AGAIN keeps."""


CORRECT = NextStep("Correct the problems that are listed above, then run again", AGAIN)
DIAGNOSE = NextStep("To find out what is wrong with the cluster", "doctor")


def advise_start(hosts: Iterable[str]) -> NextStep:
    """Return the step that starts stopped nodes behind the guard, and changes no other node."""
    names = list(hosts)
    return NextStep(f"Start {', '.join(names)}", "site", limit=",".join(names))


class Refusal(NamedTuple):
    """Why something is not done, and the way out."""

    reason: str
    step: NextStep

    def __str__(self) -> str:
        """Return both as text, without the last period."""
        return f"{self.reason}. {self.step.text}"


def merge_steps(steps: Iterable[Optional[NextStep]]) -> list[NextStep]:
    """Return each step once, in order. Steps that differ only in their variables become one."""
    merged: dict[tuple[str, ...], NextStep] = {}
    for step in filter(None, steps):
        key = (step.text, step.playbook, step.limit, step.tags)
        merged[key] = replace(step, variables=join_variables(merged.get(key, step).variables, step.variables))
    return list(merged.values())


def join_variables(first: Mapping[str, str], second: Mapping[str, str]) -> dict[str, str]:
    """Return the variables of both; where both have one, its comma-separated items are joined."""
    return {
        name: ",".join(dict.fromkeys([*split_items(first.get(name)), *split_items(second.get(name))]))
        for name in {**first, **second}
    }


def list_steps(steps: Iterable[Optional[NextStep]]) -> list[PlainNextStep]:
    """Return the merged steps as plain data, for the option `next_steps` of the action `refuse`."""
    return [
        {
            "text": step.text,
            "playbook": step.playbook,
            "variables": dict(step.variables),
            "limit": step.limit,
            "tags": step.tags,
            "instead": step.instead,
        }
        for step in merge_steps(steps)
    ]
