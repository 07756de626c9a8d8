# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare declared connectors with those that Connect has."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import NamedTuple, Optional

from .._base.secrets import SECRET_NAME, holds_secret
from .._base.text import shorten_names
from .._model.connect import ABSENT, RUNNING
from .._results.connect import DeclaredConnector
from . import layout, rest
from .connector_config import CLASS, is_literal_secret
from .logins import list_files
from .mirror_config import add_marks

_MIRROR_CLASS = re.compile(r"(org\.apache\.kafka\.connect\.mirror\.)?Mirror(Source|Checkpoint)(Connector)?")
_PLUGIN_KIND = re.compile(r"(Connector|(Header)?Converter|Transformation|Predicate)$")


class Change(NamedTuple):
    """What a connector is to become, and what it is now; `old` is None for a new one."""

    name: str
    state: str
    config: dict[str, str]
    old: Optional[rest.LiveConnector]

    @property
    def configures(self) -> bool:
        """Whether Connect gets a new config."""
        return self.state != ABSENT and (self.old is None or self.old.config != self.config)


def is_mirror(config: Mapping[str, str]) -> bool:
    """Return whether a config is that of one of MirrorMaker's connectors."""
    return bool(_MIRROR_CLASS.fullmatch(config.get(CLASS, "")))


def summarize_state(live: Optional[rest.LiveConnector]) -> str:
    """Return one state for a connector and its tasks: a state of the inventory if they all have reached it."""
    if live is None:
        return ABSENT
    tasks = {task.state for task in live.tasks.values()}
    if live.status.state == rest.RUNNING:
        # A mirror has no tasks while no topic or group matches.
        if not tasks and not is_mirror(live.config):
            return "without tasks"
        if rest.FAILED in tasks:
            return "failed"
        return RUNNING if tasks <= {rest.RUNNING} else "starting"
    if live.status.state == rest.STOPPED and tasks:
        return "stopping"
    if live.status.state == rest.PAUSED and rest.RUNNING in tasks:
        return "pausing"
    return live.status.state.lower()


def plan_connectors(
    declared: list[DeclaredConnector], live: Mapping[str, rest.LiveConnector], marks: Mapping[str, Mapping[str, str]]
) -> tuple[list[Change], list[str]]:
    """Return the changes, and notes about the connectors that stay unchanged."""
    changes, notes = [], []
    for connector in declared:
        name, state = connector["name"], connector["state"]
        old = live.get(name)
        config = add_marks(connector["config"], {**(old.config if old else {}), **marks.get(name, {})})
        change = Change(name, state, config, old)
        if old and layout.SWITCHED_OVER in old.config and layout.SWITCHED_OVER in config and state != ABSENT:
            notes.append(f"{name}: left unchanged after a switch-over. To delete it, give its mirror `state: absent`.")
        elif change.configures or summarize_state(old) != state:
            changes.append(change)
    undeclared = sorted(set(live) - {connector["name"] for connector in declared})
    if undeclared:
        notes.append(f"Not in the inventory, and left unchanged: {shorten_names(undeclared, 20)}.")
    # Deletions come first: a renamed connector may need the replication slot or port of the old one.
    return sorted(changes, key=lambda change: change.state != ABSENT), notes


def describe_change(change: Change) -> list[str]:
    """Return one line for each difference, without secrets."""
    if change.old is None:
        return [f"{change.name}: create {change.config.get(CLASS)}, {change.state}"]
    if change.state == ABSENT:
        return [f"{change.name}: delete, and keep its offsets"]
    state = summarize_state(change.old)
    lines = [] if state == change.state else [f"{change.name}: {state} -> {change.state}"]
    for key in sorted({*change.old.config, *change.config}):
        values = [change.old.config.get(key), change.config.get(key)]
        if values[0] != values[1] and not key.startswith(layout.MARK):
            # A connector that was created by hand may have the secret itself where the inventory has a reference.
            secret = SECRET_NAME.search(key) or any(
                list_files(value) or is_literal_secret(key, value) or holds_secret(key, value)
                for value in filter(None, values)
            )
            before, after = ("(not set)" if value is None else "(hidden)" if secret else value for value in values)
            lines.append(f"{change.name}: {key}: {before} -> {after}")
    return lines or [f"{change.name}: store the result of its mirror's checks"]


def add_aliases(classes: Iterable[str]) -> set[str]:
    """Return the classes, and the short names that Connect accepts for them."""
    names = set()
    for name in classes:
        short = re.split(r"[.$]", name)[-1]
        names |= {name, short, _PLUGIN_KIND.sub("", short)}
    return names


def list_plugins(config: Mapping[str, str]) -> set[str]:
    """Return the plug-ins that a config uses."""
    keys = [CLASS, "key.converter", "value.converter", "header.converter"]
    for chain in ("transforms", "predicates"):
        keys += [f"{chain}.{alias.strip()}.type" for alias in config.get(chain, "").split(",")]
    return {config[key].strip() for key in keys if config.get(key)}


def find_missing_plugins(config: Mapping[str, str], classes: Iterable[str]) -> list[str]:
    """Return the plug-ins that a config uses, and that are not among `classes`."""
    return sorted(list_plugins(config) - add_aliases(classes))
