# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Sort the properties of a found node: those that this collection keeps as they are, and those that it cannot keep."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import Union

from .._base.values import BadValueError
from .._inventory.property_rules import Beyond, accept_property, allowed_beyond
from .found_node import FoundNode

Value = Union[str, int, bool]


@dataclass(frozen=True)
class SortedProperties:
    """The properties of one node, by what becomes of them."""

    kept: dict[str, str] = field(default_factory=dict)
    extra: list[str] = field(default_factory=list)
    """Those that Kafka does not have. A plug-in may read them, so they are kept."""
    secret: list[str] = field(default_factory=list)
    """Those that a person must declare."""
    refused: dict[str, str] = field(default_factory=dict)
    """Why the collection cannot keep the others."""


def sort_properties(node: FoundNode, version: str, listeners: tuple[str, ...]) -> SortedProperties:
    """Return the properties of a node, sorted; `listeners` are the names of those that the collection keeps."""
    properties = SortedProperties()
    if node.keeps_security:
        listeners = tuple(listener.name for listener in node.listeners)
    beyond = replace(allowed_beyond((), node.properties, listeners), is_found=node.keeps_security)
    for key, value in {**node.properties, **dict.fromkeys(node.secrets, "")}.items():
        why = _find_reason(key, value, version, beyond)
        # A name that is a pattern for itself is accepted if it is only unknown.
        is_extra = bool(why) and not _find_reason(key, value, version, replace(beyond, patterns=(key,)))
        if why and not is_extra:
            properties.refused[key] = why
        elif key in node.secrets:
            properties.secret.append(key)
        else:
            properties.kept[key] = value
        if is_extra:
            properties.extra.append(key)
    return properties


def _find_reason(key: str, value: str, version: str, beyond: Beyond) -> str:
    """Return why the collection rejects a property; empty if it accepts it."""
    try:
        accept_property(key, value, version, beyond)
    except BadValueError as bad:
        return bad.why
    return ""


def simplify_value(value: str) -> Value:
    """Return a property's value as a person writes it in YAML: numbers and booleans without quotes."""
    words: dict[str, Value] = {"true": True, "false": False}
    return int(value) if value.isdecimal() and str(int(value)) == value else words.get(value, value)
