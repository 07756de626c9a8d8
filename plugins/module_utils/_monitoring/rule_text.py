# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Render the text of a rule: fill in placeholders and scale durations.

A placeholder is `[[ name ]]` (a number), `[[ percent name ]]` (the same as a percentage) or `[[ seconds 5m ]]` (a duration as a
number, scaled like all others, where PromQL accepts no duration).
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from typing import Any

from .._base.units import read_milliseconds, write_milliseconds

_ONE = r"\d+(?:ms|[smhdwy])"
DURATION = re.compile(rf"(?:{_ONE})+")
RECORD = re.compile(r"\bkafka:[\w:]+")
_PLACEHOLDER = re.compile(r"\[\[ *(?:(percent|seconds) +)?(\w+) *\]\]")
# A range, a subquery's range and step, an offset.
_RANGE = re.compile(rf"\[((?:{_ONE})+)(:)?((?:{_ONE})+)?\]")
_OFFSET = re.compile(rf"\boffset ((?:{_ONE})+)")
# The three kinds of strings, and comments, in which a quote begins no string.
_VERBATIM = re.compile(r"""("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`|#.*)""")


class UnknownNameError(Exception):
    """A placeholder has an unknown name."""


def parse_duration(duration: str) -> int:
    """Return a Prometheus duration in milliseconds; raise ValueError for anything else."""
    if not DURATION.fullmatch(duration):
        raise ValueError(duration)
    return read_milliseconds(duration)


def scale_duration(duration: str, scale: float) -> str:
    """Return a duration times the scale; verbatim if the scale is 1."""
    if scale == 1:
        return duration
    value = max(1, round(parse_duration(duration) * scale))
    return write_milliseconds(value)


def format_number(value: float) -> str:
    """Return a number as short as possible, never with an exponent."""
    text = f"{float(value):.6f}".rstrip("0")
    return text.rstrip(".")


def scale_expression(text: str, scale: float) -> str:
    """Scale the windows and offsets of a PromQL expression, but nothing in its strings."""

    def window(found: re.Match[str]) -> str:
        step = found.group(3)
        return f"[{scale_duration(found.group(1), scale)}{found.group(2) or ''}{scale_duration(step, scale) if step else ''}]"

    def scale_code(code: str) -> str:
        return _OFFSET.sub(lambda found: f"offset {scale_duration(found.group(1), scale)}", _RANGE.sub(window, code))

    return "".join(part if index % 2 else scale_code(part) for index, part in enumerate(_VERBATIM.split(text)))


def fill_placeholders(text: str, values: Mapping[str, float | str], scale: float) -> str:
    """Replace the placeholders of a text."""

    def put(found: re.Match[str]) -> str:
        kind, name = found.groups()
        if kind == "seconds":
            return format_number(parse_duration(scale_duration(name, scale)) / 1000)
        if name not in values:
            raise UnknownNameError(name)
        value = values[name]
        if kind == "percent":
            return f"{format_number(float(value) * 100)} %"
        return value if isinstance(value, str) else format_number(value)

    return _PLACEHOLDER.sub(put, text)


def change_texts(value: Any, change: Callable[[str], str]) -> Any:
    """Change every text inside plain data."""
    if isinstance(value, dict):
        return {key: change_texts(item, change) for key, item in value.items()}
    if isinstance(value, list):
        return [change_texts(item, change) for item in value]
    return change(value) if isinstance(value, str) else value
