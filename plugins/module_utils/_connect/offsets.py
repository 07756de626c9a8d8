# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Move or reset the offsets of a connector, after a confirmation, and keep the old ones in a file."""

from __future__ import annotations

import json
import shlex
import time
from collections.abc import Iterator
from typing import Any, Optional
from urllib.parse import quote

from .._base.waiting import Wait
from .._files.atomic import replace_file
from .._model.connect import PAUSED, STOPPED
from . import layout
from .connector_plan import is_mirror, summarize_state
from .rest import LiveConnector, Rest, locate_connector

COMMAND = "kafka-connectors"
STOP_SECONDS = 120
# What the REST API reads and writes: a list of partitions with their offsets, whose keys only the connector knows.
Offsets = dict[str, list[dict[str, Any]]]


class RefusedError(Exception):
    """The command does not do what it was asked to. The text says what to do instead."""


def read_offsets_file(path: str) -> Offsets:
    """Return the offsets in a file."""
    try:
        with open(path, encoding="utf-8") as stream:
            offsets = json.load(stream)["offsets"]
    except (OSError, ValueError, KeyError, TypeError) as error:
        raise RefusedError(f"{path} has no offsets ({error}). Edit the output of `{COMMAND} offsets`.") from error
    return {"offsets": offsets}


def change_offsets(
    rest: Rest, name: str, live: LiveConnector, wanted: Optional[Offsets], is_confirmed: bool
) -> Iterator[str]:
    """Set the wanted offsets, or delete all if there are none, and yield what happens. The connector keeps its state."""
    if is_mirror(live.config) and name.startswith("mirror-"):
        raise RefusedError(
            f"{name} belongs to a mirror. To copy a topic again, run the playbook connect with -e kafka_copy_again=<target>:<topic>."
        )
    if not is_confirmed:
        effect = "An earlier offset repeats data, and a later one skips data"
        if wanted is None:
            effect = "It then starts like a new connector, which repeats old data, or skips it if it starts at the end"
        raise RefusedError(
            f"This changes where {name} continues. {effect}. To do it, add: --confirm {shlex.quote(name)}"
        )
    path, state = locate_connector(name), summarize_state(live)
    try:
        # Connect changes only the offsets of a stopped connector, and the tasks store their last ones when they stop.
        _stop(rest, name)
        yield _save_offsets(name, rest.call("GET", f"{path}/offsets"))
        yield rest.call("DELETE" if wanted is None else "PATCH", f"{path}/offsets", wanted)["message"]
    finally:
        if state not in (STOPPED, "stopping"):
            rest.call("PUT", f"{path}/{'pause' if state in (PAUSED, 'pausing') else 'resume'}")


def _stop(rest: Rest, name: str) -> None:
    rest.call("PUT", f"{locate_connector(name)}/stop")
    state = Wait(STOP_SECONDS).poll(lambda: summarize_state(rest.read_connectors().get(name)), STOPPED.__eq__)
    if state != STOPPED:
        raise RefusedError(f"{name} is still {state} after {STOP_SECONDS} s, so its offsets are unchanged. Try again.")


def _save_offsets(name: str, offsets: Offsets) -> str:
    if not offsets["offsets"]:
        return f"{name} had no offsets."
    path = f"{layout.SAVED_OFFSETS}/{quote(name, safe='')}-{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())}.json"
    try:
        replace_file(path, json.dumps(offsets, indent=2), 0o600)
    except OSError as error:
        raise RefusedError(f"The offsets are unchanged, because the old ones cannot be saved: {error}") from error
    return f"To return to the old offsets, run: {shlex.join([COMMAND, 'move-offsets', name, path, '--confirm', name])}"
