# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Parse numbers, names, sizes and settings that several variables share."""

from __future__ import annotations

import math
import re
from collections.abc import Callable
from typing import Any

from .._base import values
from .._load_test.rounds import SMALLEST_TEST
from .._model.model import WHOLE_RACK

Parse = Callable[[Any], Any]
_SYSCTL = re.compile(r"[A-Za-z0-9_-]+([./][A-Za-z0-9_-]+)+")
_SYSTEMD_SIZE = re.compile(r"\d+(?:\.\d+)?[KMGT]?|\d+%|infinity")
LEAST_MEMORY = 32 << 20


def parse_number(value: Any) -> float:
    """Return a number; accept a string, because INI inventories and -e produce strings."""
    if isinstance(value, str) and re.fullmatch(r"-?\d+(\.\d+)?", value.strip()):
        value = float(value)
    if isinstance(value, bool) or not isinstance(value, (int, float)) or math.isnan(value):
        raise values.BadValueError("not a number", "Use a number such as 1.5")
    return float(value)


def number_between(low: float, high: float) -> Parse:
    """Return a parser of numbers from low to high."""

    def parse(value: Any) -> float:
        number = parse_number(value)
        if not low <= number <= high:
            raise values.BadValueError("out of range", f"Use a number from {low:g} to {high:g}")
        return number

    return parse


def at_least(low: int, high: int = values.LARGEST_INT) -> Parse:
    """Return a parser of whole numbers."""
    return lambda value: values.parse_integer(value, low, high)


def text_matching(pattern: re.Pattern[str], what: str, example: str) -> Parse:
    """Return a parser of strings in the format of another program."""

    def parse(value: Any) -> str:
        text = values.parse_text(value)
        if not text or not pattern.fullmatch(text):
            raise values.BadValueError(f"not a {what}", f"Use a value such as {example}")
        return text

    return parse


def parse_scalars(value: Any) -> dict[str, str | float | bool]:
    """Return a mapping of strings, numbers and booleans; a nested list or mapping would be written in Python notation."""
    scalars = values.parse_mapping(value)
    wrong = [name for name, item in scalars.items() if item is None or isinstance(item, (list, dict))]
    if wrong:
        raise values.BadValueError(f"not a string or number: {', '.join(wrong)}", "Set a single value for each name")
    return scalars


def parse_sysctl(value: Any) -> dict[str, str | float | bool]:
    """Return settings of the kernel by name, each a line of sysctl.d(5). An entry without a value only drops a default."""
    settings = parse_scalars({name: item for name, item in values.parse_mapping(value).items() if item is not None})
    wrong = [name for name, item in settings.items() if not _SYSCTL.fullmatch(name) or "\n" in str(item).strip()]
    if wrong:
        raise values.BadValueError(f"not a kernel setting: {', '.join(wrong)}", "Write it as {vm.swappiness: 1}")
    truths = [name for name, item in settings.items() if isinstance(item, bool)]
    if truths:
        raise values.BadValueError(f"a boolean for {', '.join(truths)}, but the kernel expects numbers", "Use 1 or 0")
    return settings


def parse_names(value: Any) -> list[str]:
    """Return names; accept a string with commas, because these are set on the command line."""
    if isinstance(value, str) and value.strip().startswith("["):
        raise values.text_instead("list", '["a", "b"]')
    if isinstance(value, str):
        value = [name.strip() for name in value.split(",") if name.strip()]
    return values.parse_elements(value, values.parse_text, "names", '["a", "b"]')


def parse_switch(value: Any) -> Any:
    """Return a boolean, or the names of the things that the switch applies to."""
    return value if isinstance(value, bool) else parse_names(value)


def parse_batch_size(value: Any) -> int | str:
    """Return how many brokers may restart together."""
    if isinstance(value, str) and value.strip() == WHOLE_RACK:
        return WHOLE_RACK
    try:
        return values.parse_integer(value, 1)
    except values.BadValueError as bad:
        fix = f"Use 1 for one broker at a time, a larger number, or {WHOLE_RACK}"
        raise values.BadValueError("not a batch size", fix) from bad


def parse_brake(value: Any) -> float:
    """Return the share of a disk from which on the brake applies, or 0."""
    try:
        return parse_number(value) and number_between(0.5, 0.99)(value)
    except values.BadValueError as bad:
        fix = "Use the share that may be used, from 0.5 to 0.99, such as 0.95, or 0 for no brake"
        raise values.BadValueError("not a share of a disk", fix) from bad


def parse_test_bytes(value: Any) -> int:
    """Return the bytes that a load test may store on a broker."""
    size = values.size_in_bytes(value, "16GiB")
    if size < SMALLEST_TEST:
        raise values.BadValueError("too small for a measurement", f"Use at least {SMALLEST_TEST >> 20}MiB")
    return size


def parse_throttle(value: Any) -> int:
    """Return bytes per second: a number, or a size such as 50MB."""
    rate = values.parse_text(value).removesuffix("/s")
    count = int(rate) if re.fullmatch(r"[0-9]+", rate) else values.size_in_bytes(rate, "50MB")
    if not count:
        raise values.BadValueError("must be above 0, or no data could move", "Use a size per second, such as 50MB")
    return count


def parse_speeds(value: Any) -> dict[str, float]:
    """Return Mbit/s by network device."""
    speeds = values.parse_mapping(value)
    wrong = [name for name, speed in speeds.items() if not re.fullmatch(r"0*[1-9][0-9]*(\.[0-9]+)?", str(speed))]
    if wrong:
        raise values.BadValueError(
            f"invalid speed for {', '.join(wrong)}", "Use a number of Mbit/s, as in {eth0: 10000}"
        )
    return {name: float(speed) for name, speed in speeds.items()}


def parse_memory(value: Any) -> str:
    """Return a memory limit for systemd, where a plain number means bytes."""
    limit: str = text_matching(_SYSTEMD_SIZE, "systemd size", "256M")(value)
    if limit.isdecimal() and int(limit) < LEAST_MEMORY:
        raise values.BadValueError(
            "read as bytes, which is too little for a program to start", f"Use {limit}M if you mean MiB"
        )
    return limit
