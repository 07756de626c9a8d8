# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find out what to read from a broker's disks before a change can be judged; usually nothing."""

from __future__ import annotations

from typing import Optional, TypedDict

from .._config.synonyms import LiveProperties, Properties, current_value, find_default, live_properties, stated_value
from .._host.segments import SIZE, TIME
from .._results.live_configs import ConfigEntry
from .._results.process_info import ProcessState
from .data_loss import parse_limit

DIRECTORIES = "log.dirs"


class RetentionQuestion(TypedDict):
    """The options of kafka_retention_info that say what to read."""

    directories: list[str]
    removed: list[str]
    limits: dict[str, int]


def find_questions(
    wanted: Properties, state: ProcessState, configs: Optional[dict[str, ConfigEntry]]
) -> RetentionQuestion:
    """Return the data directories, those that would be removed, and the limits that would become shorter."""
    started: Properties = state["properties"] or state["disk"]["properties"]
    directories = _listed(started)
    return {
        "directories": directories,
        "removed": [path for path in directories if path not in _listed(wanted)],
        "limits": _shorter(wanted, live_properties(configs)) if configs else {},
    }


def _listed(properties: Properties) -> list[str]:
    return [path.strip() for path in properties.get(DIRECTORIES, "").split(",") if path.strip()]


def _shorter(wanted: Properties, live: LiveProperties) -> dict[str, int]:
    limits = {}
    for key in (TIME, SIZE):
        old = parse_limit(key, {key: current_value(key, live)})
        stated = stated_value(key, wanted)
        new = parse_limit(key, {key: stated if stated is not None else find_default(key, live)})
        if new is not None and new >= 0 and old is not None and (old < 0 or new < old):
            limits[key] = new
    return limits
