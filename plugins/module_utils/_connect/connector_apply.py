# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Validate changes of connectors, carry them out, and restore the configs of those that fail. Runs on a worker."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Optional
from urllib.parse import quote

from .._base.text import shorten_names
from .._base.waiting import Wait
from .._model.connect import ABSENT, PAUSED, RUNNING, STOPPED
from .connector_config import CLASS
from .connector_plan import Change, find_missing_plugins, summarize_state
from .logins import hide_secrets, list_files
from .rest import LiveConnector, Rest, RestError, Status, locate_connector

STEADY_SECONDS, TIMEOUT_SECONDS = 15, 180
_VERBS = {RUNNING: "resume", PAUSED: "pause", STOPPED: "stop"}


def find_lacks(
    changes: list[Change], workers: Mapping[str, str], files: Mapping[str, list[str]]
) -> dict[str, list[str]]:
    """Return, by connector, what the workers lack for its new config. Connect may move a task to any of them."""
    lacks: dict[str, list[str]] = {}
    for host, url in workers.items() if changes else ():
        try:
            classes = Rest(url, 30).read_plugins()
        except RestError as error:
            for change in changes:
                lacks.setdefault(change.name, []).append(f"the worker on {host} is not available ({error})")
            continue
        present = set(files.get(host, ()))
        for change in changes:
            reasons = [f"{host} lacks the plug-in {name}" for name in find_missing_plugins(change.config, classes)]
            keys = shorten_names((key for key, value in change.config.items() if set(list_files(value)) - present), 3)
            if keys and host in files:
                reasons.append(f"{host} lacks the secret for {keys}")
            elif keys:
                reasons.append(f"Ansible could not list the secrets on {host}")
            if reasons:
                lacks.setdefault(change.name, []).extend(reasons)
    return lacks


def validate_change(rest: Rest, change: Change) -> Iterator[str]:
    """Yield the errors in a new config. The rest of Connect's answer holds resolved secrets."""
    plugin = quote(change.config.get(CLASS, ""), safe="")
    try:
        answer = rest.call("PUT", f"/connector-plugins/{plugin}/config/validate", change.config)
    except RestError as error:
        yield f"{change.name}: {hide_secrets(str(error))}"
        return
    for value in filter(None, (entry["value"] for entry in answer["configs"])):
        for message in value["errors"]:
            yield f"{change.name}: {value['name']}: {hide_secrets(str(message))}"


def apply_changes(rest: Rest, changes: list[Change]) -> list[str]:
    """Carry out the changes, and return one line for each that has failed."""
    failures = _carry_out(rest, changes)
    restores = []
    for change in changes:
        if change.name in failures and change.configures and change.old:
            # Connect does not tell which state a failed connector was meant to have.
            state = change.old.status.state.lower()
            restores.append(Change(change.name, state if state in _VERBS else change.state, change.old.config, None))
    try:
        live = rest.read_connectors() if restores else {}
        unrestored = _carry_out(rest, [restore._replace(old=live.get(restore.name)) for restore in restores])
    except RestError as error:
        unrestored = {restore.name: str(error) for restore in restores}
    for restore in restores:
        if restore.name in unrestored:
            failures[restore.name] += f". The return to its previous config failed too: {unrestored[restore.name]}"
        else:
            failures[restore.name] += f". It is {restore.state} with its previous config again"
    return [f"{name}: {reason}" for name, reason in failures.items()]


def _carry_out(rest: Rest, changes: list[Change]) -> dict[str, str]:
    failures = {}
    for change in changes:
        try:
            _send_change(rest, change)
        except RestError as error:
            failures[change.name] = hide_secrets(str(error))
    return failures | _watch_changes(rest, [change for change in changes if change.name not in failures])


def _send_change(rest: Rest, change: Change) -> None:
    path = locate_connector(change.name)
    if change.state == ABSENT:
        rest.call("DELETE", path)
    elif change.old is None:
        body = {"name": change.name, "config": change.config, "initial_state": change.state.upper()}
        rest.call("POST", "/connectors", body)
    elif change.configures:
        # A status does not tell which config a task has, and old tasks run on while a connector cannot generate new ones.
        # A stop removes all tasks, so those that run afterwards have the new config.
        try:
            rest.call("PUT", f"{path}/stop")
            rest.call("PUT", f"{path}/config", change.config)
            unstopped = _watch_changes(rest, [change._replace(state=STOPPED)])
            if unstopped:
                raise RestError(unstopped[change.name])
        finally:
            rest.call("PUT", f"{path}/{_VERBS[change.state]}")
    else:
        rest.call("PUT", f"{path}/{_VERBS[change.state]}")
        if change.state != STOPPED and _list_failures(change.old):
            rest.call("POST", f"{path}/restart?includeTasks=true&onlyFailed=true")
        elif change.state == RUNNING and summarize_state(change.old) == "without tasks":
            rest.call("POST", f"{path}/restart?includeTasks=true")


def _list_failures(live: Optional[LiveConnector]) -> list[Status]:
    return list(live.failures.values()) if live else []


def _watch_changes(rest: Rest, changes: list[Change]) -> dict[str, str]:
    """Wait for all connectors at once, and return why some have not reached their state."""
    pending = {change.name: change for change in changes}
    since: dict[str, tuple[str, float]] = {}
    reasons: dict[str, str] = {}
    failures: dict[str, Status] = {}
    wait = Wait(stall=TIMEOUT_SECONDS, pause=1)
    for _attempt in wait if pending else ():
        try:
            live = rest.read_connectors()
        except RestError as error:
            since.clear()
            reasons.update(dict.fromkeys(pending, str(error)))
            continue
        for name, change in list(pending.items()):
            state, failed = summarize_state(live.get(name)), _list_failures(live.get(name))
            if name not in since or since[name][0] != state:
                since[name] = state, wait.elapsed
            steady = wait.elapsed - since[name][1] >= STEADY_SECONDS
            goal = f"running for {STEADY_SECONDS} s" if change.state == RUNNING else change.state
            reasons[name] = f"it was not {goal} within {TIMEOUT_SECONDS} s, and is now {state}"
            if failed:
                failures[name] = failed[0]
            # A failure of the previous config can stay in the status until the new task has started.
            stale = _list_failures(change.old) if change.configures else []
            if state == change.state and (steady or state != RUNNING):
                del pending[name], reasons[name]
                wait.note_progress()
            elif steady and set(failed) - set(stale):
                del pending[name]
        if not pending:
            break
    for name in reasons.keys() & failures.keys():
        status = failures[name]._replace(trace=hide_secrets(failures[name].trace))
        reasons[name] = f"it failed on {status.worker}: {status.cause.rstrip('.')}"
    return reasons
