# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Move or reset the offsets of a connector, after a confirmation, and keep the old ones in a file."""

from __future__ import annotations

import json
import shlex
from collections.abc import Iterator
from datetime import datetime, timezone
from typing import Any, Optional
from urllib.parse import quote

from .._base.waiting import Wait
from .._files.atomic import replace_file
from .._model.connect import PAUSED, STOPPED
from . import layout
from .connector_plan import is_mirror, summarize_state
from .logins import MASK, hide_secrets
from .rest import LiveConnector, Rest, locate_connector

COMMAND = "kafka-connectors"
STOP_SECONDS = 120
# What the REST API reads and writes: a list of partitions with their offsets, whose keys only the connector knows.
Offsets = dict[str, list[dict[str, Any]]]


class RefusedError(Exception):
    """The command does not do what it was asked to. The text says what to do instead."""


def format_offsets(offsets: Offsets) -> str:
    """Return offsets as JSON. A connector may name its partitions after a secret, such as a URL with a login."""
    return json.dumps(_hide_values(offsets), indent=2)


def _hide_values(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _hide_values(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_hide_values(item) for item in value]
    return hide_secrets(value) if isinstance(value, str) else value


def read_offsets_file(name: str, path: str) -> Offsets:
    """Return the offsets in a file."""
    try:
        with open(path, encoding="utf-8") as stream:
            offsets = [{key: item[key] for key in ("partition", "offset")} for item in json.load(stream)["offsets"]]
    except (OSError, ValueError, KeyError, TypeError) as error:
        raise RefusedError(f"{path} has no offsets ({error}). Edit the output of `{COMMAND} offsets`.") from error
    if MASK in json.dumps(offsets):
        save = shlex.join([COMMAND, "offsets", name, "--save"])
        raise RefusedError(f"{path} has {MASK} in place of a secret. To get a complete file to edit, run: {save}")
    return {"offsets": offsets}


def change_offsets(
    rest: Rest, name: str, live: LiveConnector, wanted: Optional[Offsets], is_confirmed: bool
) -> Iterator[str]:
    """Set the wanted offsets, or delete all if there are none, and yield what happens. The connector keeps its state."""
    if is_mirror(live.config) and name.startswith("mirror-"):
        raise RefusedError(
            f"{name} belongs to a mirror. Run the playbook connect: if a copy lacks messages, it prints the command that copies them again."
        )
    if not is_confirmed:
        effect = "An earlier offset repeats data, and a later one skips data"
        if wanted is None:
            effect = "It then starts like a new connector, which repeats old data, or skips it if it starts at the end"
        raise RefusedError(
            f"This changes where {name} continues. {effect}. To do it, add: --confirm {shlex.quote(name)}"
        )
    path, state = locate_connector(name), summarize_state(live)
    yield f"Stopping {name}. If it stays stopped, for example because this command is killed, run the playbook connect."
    try:
        # Connect changes only the offsets of a stopped connector, and the tasks store their last ones when they stop.
        _stop(rest, name)
        yield _prepare_return(name, rest.call("GET", f"{path}/offsets"), wanted)
        yield rest.call("DELETE" if wanted is None else "PATCH", f"{path}/offsets", wanted)["message"]
    finally:
        if state not in (STOPPED, "stopping"):
            rest.call("PUT", f"{path}/{'pause' if state in (PAUSED, 'pausing') else 'resume'}")


def _stop(rest: Rest, name: str) -> None:
    rest.call("PUT", f"{locate_connector(name)}/stop")
    state = Wait(STOP_SECONDS).poll(lambda: summarize_state(rest.read_connectors().get(name)), STOPPED.__eq__)
    if state != STOPPED:
        raise RefusedError(f"{name} is still {state} after {STOP_SECONDS} s, so its offsets are unchanged. Try again.")


def _prepare_return(name: str, old: Offsets, wanted: Optional[Offsets]) -> str:
    # The way back must also delete the offsets of the partitions that get their first one now.
    known = [item["partition"] for item in old["offsets"]]
    added = [{**item, "offset": None} for item in (wanted or old)["offsets"] if item["partition"] not in known]
    if not known and not added:
        return f"{name} had no offsets."
    path = save_offsets(name, {"offsets": old["offsets"] + added})
    return f"To return to the old offsets, run: {shlex.join([COMMAND, 'move-offsets', name, path, '--confirm', name])}"


def save_offsets(name: str, offsets: Offsets) -> str:
    """Write offsets to a new file that only root can read, and return its path."""
    path = f"{layout.SAVED_OFFSETS}/{quote(name, safe='')}-{datetime.now(timezone.utc):%Y%m%dT%H%M%S.%fZ}.json"
    try:
        replace_file(path, json.dumps(offsets, indent=2), 0o600)
    except OSError as error:
        raise RefusedError(f"The offsets are unchanged, because they cannot be saved: {error}") from error
    return path
