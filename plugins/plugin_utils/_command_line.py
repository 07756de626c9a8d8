# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Write a next step as a whole command, with the options that the current run needed to reach its hosts and secrets."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ansible import constants, context

from ..module_utils._base.next_step import AGAIN, NO_LIMIT, NO_TAGS, NextStep, join_variables

COLLECTION = "kraftops.kafka."
SWITCHES = {"ask_vault_pass": "--ask-vault-pass", "ask_pass": "--ask-pass", "become_ask_pass": "--ask-become-pass"}
LISTS = {"vault_ids": "--vault-id", "vault_password_files": "--vault-password-file"}
# Each option is paired with the Ansible setting that holds its default.
VALUES = {
    "remote_user": ("--user", "DEFAULT_REMOTE_USER"),
    "private_key_file": ("--private-key", "DEFAULT_PRIVATE_KEY_FILE"),
    "become_password_file": ("--become-password-file", "BECOME_PASSWORD_FILE"),
    "connection_password_file": ("--connection-password-file", "CONNECTION_PASSWORD_FILE"),
}
# Variables that say how one run works, and hold no secret. Without them, a pasted command would do more or less than the refused one.
RUN_OPTION = re.compile(
    r"kafka_(roll_\w+|(reboot|adopt|backup|balance|load_test|switch_over)_\w+|log_level_\w+|log_levels_\w+|(plan|report)_file)"
)


@dataclass(frozen=True)
class Invocation:
    """How a run was started. `program` is the command up to the playbook."""

    program: str
    playbooks: Sequence[str] = ()
    confirmations: Mapping[str, str] = field(default_factory=dict)
    limit: str = ""
    check: bool = False
    cluster_limit: str = ""
    """The limit that restricts another playbook to the clusters of this run; empty if the run includes all clusters."""
    options: Mapping[str, Any] = field(default_factory=dict)
    """The variables from the command line that match RUN_OPTION."""
    tags: Sequence[str] = ()
    skip_tags: Sequence[str] = ()


def format_program(inventories: Iterable[str]) -> str:
    """Return the command of this run up to the playbook. Inline -e variables are left out, because they may be secrets."""
    return shlex.join(["ansible-playbook", *_repeat_option("-i", inventories), *_list_options(context.CLIARGS)])


def _repeat_option(option: str, values: Iterable[str]) -> Iterator[str]:
    for value in values:
        yield from (option, value)


def _list_options(given: Mapping[str, Any]) -> Iterator[str]:
    yield from (option for name, option in SWITCHES.items() if given.get(name))
    for name, option in LISTS.items():
        yield from _repeat_option(option, given.get(name) or ())
    for name, (option, setting) in VALUES.items():
        if given.get(name) and given[name] != getattr(constants, setting):
            yield from (option, given[name])
    yield from _repeat_option("-e", (value for value in given.get("extra_vars") or () if value.startswith("@")))


def format_command(step: NextStep, run: Invocation) -> str:
    """Return the command of a step that has a playbook, on one line."""
    is_same = step.playbook == AGAIN or step.instead
    variables = {**run.options, **join_variables(run.confirmations, step.variables)} if is_same else step.variables
    limit = run.cluster_limit if step.limit == NO_LIMIT else step.limit or (run.limit if is_same else run.cluster_limit)
    words = [
        *(run.playbooks if step.playbook == AGAIN else [COLLECTION + step.playbook]),
        *_repeat_option("-e", (_format_variable(name, value) for name, value in variables.items())),
        *(["--limit", limit] if limit else []),
        *_list_tags(step, run if is_same else Invocation("")),
        *(["--check"] if is_same and run.check else []),
    ]
    return f"{run.program} {shlex.join(words)}"


def _list_tags(step: NextStep, run: Invocation) -> Iterator[str]:
    tags = step.tags or ",".join(run.tags)
    yield from ("--tags", tags) if tags not in ("", NO_TAGS) else ()
    yield from ("--skip-tags", ",".join(run.skip_tags)) if run.skip_tags and not step.tags else ()


def _format_variable(name: str, value: Any) -> str:
    """Format a variable for -e. Ansible splits the argument at spaces, and treats every value as a string unless it is JSON."""
    if not isinstance(value, str) or set(value) & set("\"'\\"):
        return json.dumps({name: value})
    return f'{name}="{value}"' if " " in value else f"{name}={value}"


def format_steps(steps: Iterable[NextStep], run: Invocation, typed: Sequence[str] = ()) -> list[str]:
    """Return the steps as lines; `typed` are the names of the variables that their commands leave out."""
    commands: dict[str, list[str]] = {}
    for step in steps:
        commands.setdefault(format_command(step, run) if step.playbook else "", []).append(step.text)
    lines = [f"Next: {text}." for text in commands.pop("", [])]
    if typed and commands:
        lines.append(f"This run also set {', '.join(typed)} with -e. Add the same options to the next command.")
    for command, texts in commands.items():
        lines += [*(f"Next: {text}." for text in texts[:-1]), f"Next: {texts[-1]}:", f"  {command}"]
    return lines
