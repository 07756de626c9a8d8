# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Parse kafka_consumer_policies."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from .._base import values
from .._base.units import read_seconds
from .._model.settings import ConsumerPolicy
from .._monitoring.consumer_policies import SEVERITIES, USUAL_PAUSE
from .._monitoring.patterns import find_fault
from .variable_parsers import Parse

VARIABLE = "kafka_consumer_policies"
EXAMPLE = '[{"group": "nightly-.*", "max_pause": "26h"}]'
EFFECTS = ("max_pause", "severity", "ignore")
# A shell pattern such as orders-*. As a regular expression, it matches "orders" and "orders--", but not "orders-eu".
_GLOB = re.compile(r"[\w.-]*[\w-]\*")


def _parse_pattern(value: Any) -> str:
    pattern = values.parse_text(value)
    fix = "Use a name, or a regular expression for the whole name, such as orders-.*"
    if not pattern:
        raise values.BadValueError("empty", fix)
    if _GLOB.fullmatch(pattern):
        raise values.BadValueError("a shell pattern, not a regular expression", f"Use {pattern[:-1]}.*")
    if fault := find_fault(pattern):
        raise values.BadValueError(fault, fix)
    return pattern


def _parse_pause(value: Any) -> int:
    try:
        seconds = read_seconds(values.parse_text(value))
    except ValueError:
        raise values.BadValueError("not a duration", "Use a number with a unit, such as 90m, 26h or 8d") from None
    if seconds < USUAL_PAUSE:
        raise values.BadValueError("below 15 minutes, the pause that every group is allowed", "Remove it, or raise it")
    return seconds


_KEYS: Mapping[str, Parse] = {
    "group": _parse_pattern,
    "topic": _parse_pattern,
    "max_pause": _parse_pause,
    "severity": values.one_of(*SEVERITIES),
    "ignore": values.yes_or_no,
}


def _parse_key(key: str, value: Any) -> Any:
    if key not in _KEYS:
        fix = f"Set {VARIABLE} for the hosts of that cluster" if key == "cluster" else f"Use {', '.join(_KEYS)}"
        raise values.BadValueError(f"unknown key {key}", fix)
    try:
        return _KEYS[key](value)
    except values.BadValueError as bad:
        raise values.BadValueError(f"{key} is {bad.why}", bad.fix) from bad


def _parse_policy(value: Any) -> dict[str, Any]:
    if not isinstance(value, dict):
        raise values.BadValueError("not a mapping", f"Use a list such as {EXAMPLE}")
    policy, wrong = {}, []
    for key, item in value.items():
        try:
            policy[str(key)] = _parse_key(str(key), item)
        except values.BadValueError as bad:
            wrong.append((value, bad))
    if wrong:
        raise values.BadElementsError(wrong)
    if "group" not in policy and "topic" not in policy:
        raise values.BadValueError("names neither a group nor a topic", 'Add one; group: ".*" means all groups')
    if not any(key in policy for key in EFFECTS):
        raise values.BadValueError("the policy has no effect", f"Add one of {', '.join(EFFECTS)}")
    if policy.get("ignore") and ("max_pause" in policy or "severity" in policy):
        raise values.BadValueError("max_pause and severity do not apply with ignore", "Remove them, or remove ignore")
    return policy


def parse_policies(value: Any) -> list[ConsumerPolicy]:
    """Return the policies as the model holds them, with pauses in seconds."""
    return values.parse_elements(value, _parse_policy, "mappings", EXAMPLE)
