# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The command kafka-connectors on a worker: list connectors, show why they failed, restart them, and change their offsets."""

from __future__ import annotations

import argparse
import json
import os
import sys
from collections.abc import Iterator, Mapping, Sequence

from .._base.text import shorten_names
from . import layout
from .connector_plan import summarize_state
from .logins import hide_secrets
from .offsets import COMMAND, RefusedError, change_offsets, format_offsets, read_offsets_file, save_offsets
from .rest import LiveConnector, Rest, RestError, locate_connector

ACTIONS = {
    "list": "show all connectors with their tasks",
    "trace": "show why a connector or its tasks have failed",
    "restart": "restart what has failed in a connector",
    "offsets": "show a connector's offsets as JSON",
    "move-offsets": "set the offsets that a file lists, in the format of the command offsets",
    "reset-offsets": "delete all offsets, so that the connector starts like a new one",
}
ADVICE = {
    0: f"Use another worker, or start this one: systemctl start {layout.UNIT}\n",
    500: f"The cause, such as a missing right, is in {layout.LOGS}/connect.log on one of the workers.\n",
}


def run_command(arguments: Sequence[str]) -> int:
    """Carry out one action, and return the exit code."""
    given = _parse_arguments(arguments)
    try:
        if not os.access(layout.CERTIFICATE_FILE, os.R_OK):
            raise RefusedError(f"{layout.CERTIFICATE_FILE} cannot be read. Run this with sudo, on a worker.")
        for line in _carry_out(Rest.local(), given):
            sys.stdout.write(f"{line}\n")
            sys.stdout.flush()  # the way back must be on the screen before the offsets change
    except RefusedError as error:
        sys.stderr.write(f"{error}\n")
        return 1
    except RestError as error:
        sys.stderr.write(f"{hide_secrets(str(error))}\n{ADVICE.get(error.status, '')}")
        return 1
    return 0


def _parse_arguments(arguments: Sequence[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(COMMAND, description="Look after the connectors of this worker's group.")
    actions = parser.add_subparsers(dest="action", required=True, metavar="action")
    parsers = {name: actions.add_parser(name, help=text, description=text) for name, text in ACTIONS.items()}
    for name in ACTIONS.keys() - {"list"}:
        parsers[name].add_argument("connector")
    parsers["restart"].add_argument("--all", action="store_true", help="also restart what has not failed")
    parsers["offsets"].add_argument("--save", action="store_true", help="write them to a file, with their secrets")
    parsers["move-offsets"].add_argument("file")
    for name in ("move-offsets", "reset-offsets"):
        parsers[name].add_argument("--confirm", metavar="CONNECTOR", help="accept that data is repeated or skipped")
    return parser.parse_args(arguments)


def _carry_out(rest: Rest, given: argparse.Namespace) -> Iterator[str]:
    """Yield the output. Secrets are hidden only in Connect's texts, because a short one may also occur in a name or a command."""
    connectors = rest.read_connectors()
    if given.action == "list":
        yield from format_connectors(connectors) or ["There are no connectors."]
        return
    name = given.connector
    if name not in connectors:
        raise RefusedError(
            f"There is no connector {name}. There are: {shorten_names(sorted(connectors), 20) or 'none'}."
        )
    live = connectors[name]
    if given.action == "trace":
        for part, status in live.failures.items():
            yield f"{part} failed on {status.worker}:\n{hide_secrets(status.trace)}"
        if not live.failures:
            yield f"Nothing has failed in {name}, which is {summarize_state(live)}."
    elif given.action == "restart":
        yield _restart(rest, name, live, given.all)
    elif given.action == "offsets":
        offsets = rest.call("GET", f"{locate_connector(name)}/offsets")
        yield save_offsets(name, offsets) if given.save else format_offsets(offsets)
    else:
        wanted = read_offsets_file(name, given.file) if given.action == "move-offsets" else None
        yield from change_offsets(rest, name, live, wanted, given.confirm == name)


def format_connectors(connectors: Mapping[str, LiveConnector]) -> list[str]:
    """Return a line for each connector, and one for each of its tasks."""
    lines = []
    for name, live in sorted(connectors.items()):
        lines.append(f"{name}: {summarize_state(live)}")
        for number, task in sorted(live.tasks.items()):
            lines.append(f"  task {number}: {task.state.lower()}" + (f" on {task.worker}" if task.worker else ""))
    return lines


def _restart(rest: Rest, name: str, live: LiveConnector, everything: bool) -> str:
    if not live.is_started:
        raise RefusedError(
            f"{name} is {summarize_state(live)}. Give it `state: running`, and run the playbook connect."
        )
    if not everything and not live.failures:
        return f"Nothing has failed in {name}. To restart it anyway, add --all."
    rest.call("POST", f"{locate_connector(name)}/restart?includeTasks=true&onlyFailed={json.dumps(not everything)}")
    return f"{name} is restarting. To see the result, run: {COMMAND} list"
