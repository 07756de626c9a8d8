# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Sizes and durations: one way to read each, and one way to print it. Runs on hosts too.

A size means what its name says: kB, MB, GB, TB are powers of 1000 (SI), KiB, MiB, GiB, TiB powers of 1024 (IEC 80000-13).
Other programs have their own syntax, in which a letter is a power of 1024: the JVM (`-Xmx4g`) and systemd (`SystemMaxUse=4G`);
`BINARY` has these.
"""

from __future__ import annotations

import contextlib
import math
import re

from .errors import InputError

BINARY = {"": 1, "K": 1 << 10, "M": 1 << 20, "G": 1 << 30, "T": 1 << 40}
_SIZE_UNITS: dict[str, int] = {
    **{f"{letter}b": 1000**power for power, letter in enumerate("kmgt", 1)},
    **{f"{letter}ib": 1024**power for power, letter in enumerate("kmgt", 1)},
    "b": 1,
}
_SIZE = re.compile(r"([0-9]+(?:\.[0-9]+)?)\s*([a-z]+)", re.IGNORECASE)
# Prometheus' (alecthomas/units, ParseBase2Bytes): KB and KiB are 1024 both, capitals count, and 0 needs no unit.
_PROMETHEUS_SIZE = re.compile(r"0|([0-9]+(?:\.[0-9]+)?)(?:B|([KMGTPE])i?B)")
_PRINTED_SIZES = ((1 << 40, "TiB"), (1 << 30, "GiB"), (1 << 20, "MiB"), (1 << 10, "KiB"))
# In milliseconds; y and w are Prometheus' (a year has 365 days).
_TIME_UNITS = {"y": 31_536_000_000, "w": 604_800_000, "d": 86_400_000, "h": 3_600_000, "m": 60_000, "s": 1000, "ms": 1}
GO_DURATION = re.compile(r"(?:\d+(?:\.\d+)?(?:h|m|s|ms|us|ns))+")
_DURATION = re.compile("".join(rf"(?:([0-9]+){unit})?" for unit in _TIME_UNITS))
_PRINTED_TIMES = ((86_400, "day"), (3600, "hour"), (60, "minute"), (1, "second"))


def read_size(text: str) -> int:
    """Return the bytes of a size such as 100MiB or 50 MB; raise ValueError for a text without a number and a unit."""
    match = _SIZE.fullmatch(text.strip())
    unit = _SIZE_UNITS.get(match.group(2).lower()) if match else None
    if match is None or unit is None:
        raise ValueError(text)
    whole, _dot, part = match.group(1).partition(".")
    scale: int = 10 ** len(part)
    return int(whole) * unit + int(part or 0) * unit // scale


def read_throttle(text: str) -> int:
    """Return the bytes per second of a number, or of a size such as 50MB, 50MB/s or 50M; raise InputError for 0 and anything else."""
    size = text.strip().removesuffix("/s")
    with contextlib.suppress(ValueError):
        if rate := read_size(size if size[-1:] in ("b", "B") else f"{size}B"):
            return rate
    raise InputError(f"throttle {text}: must be bytes per second, such as 50MB or 50000000")


def read_prometheus_size(text: str) -> int:
    """Return the bytes of a size as Prometheus takes it on its command line; raise ValueError for what it refuses."""
    match = _PROMETHEUS_SIZE.fullmatch(text)
    if match is None:
        raise ValueError(text)
    power = "KMGTPE".index(match.group(2)) + 1 if match.group(2) else 0
    return int(float(match.group(1) or 0) * 1024**power)


def write_prometheus_size(count: float) -> str:
    """Return bytes as Prometheus takes them, rounded up to whole mebibytes: 1536MB, or 2GB."""
    return f"{math.ceil(count / BINARY['M'])}MB" if count % BINARY["G"] else f"{count // BINARY['G']:.0f}GB"


def write_java_size(count: int) -> str:
    """Return bytes as the JVM takes them, in whole mebibytes: 384m."""
    return f"{count // BINARY['M']}m"


def format_size(count: float) -> str:
    """Return bytes as people read them, in the largest IEC unit, with one decimal where it is not whole."""
    for unit, name in _PRINTED_SIZES:
        # What would be rounded to 1024 of a unit is 1 of the next.
        if round(count / unit, 1) >= 1 and (count >= unit or round(count * 1024 / unit, 1) >= 1024):
            return f"{count / unit:.1f}".removesuffix(".0") + f" {name}"
    return f"{count:.0f} {'byte' if round(count) == 1 else 'bytes'}"


def read_milliseconds(text: str) -> int:
    """Return a duration such as 500ms, 90s, 1h30m or 2d in milliseconds; raise ValueError for anything else."""
    match = _DURATION.fullmatch(text.strip().lower())
    if match is None or not any(match.groups()):
        raise ValueError(text)
    return sum(int(number or 0) * size for number, size in zip(match.groups(), _TIME_UNITS.values()))


def read_go_seconds(text: str) -> float:
    """Return a valid duration of Go, such as 1.5s or 1m30s, in seconds."""
    milliseconds = {**_TIME_UNITS, "us": 1e-3, "ns": 1e-6}
    return sum(float(number) * milliseconds[unit] for number, unit in re.findall(r"([0-9.]+)([a-z]+)", text)) / 1000


def write_milliseconds(count: int) -> str:
    """Return milliseconds as other programs read them: 90s, or 1500ms if they are not whole seconds."""
    return f"{count}ms" if count % 1000 else f"{count // 1000}s"


def write_hours(count: int) -> str:
    """Return hours as Prometheus takes them, rounded down to whole days from two days on: 36h, or 6d."""
    return f"{count // 24}d" if count >= 48 else f"{count}h"


def read_seconds(text: str) -> int:
    """Return a duration in whole seconds; raise ValueError for anything else."""
    milliseconds = read_milliseconds(text)
    if milliseconds % 1000:
        raise ValueError(text)
    return milliseconds // 1000


def format_duration(seconds: float, short: bool = False) -> str:
    """Return a duration in its two largest units: `1 day 12 hours`, or `1d12h`, `0m05s` for a column."""
    if short:
        return _short(int(seconds))
    if 0 < seconds < 1:
        return _counted(round(seconds * 1000), "millisecond")
    if seconds < 60:
        return _counted(f"{seconds:.1f}".removesuffix(".0"), "second")
    parts = _parts(int(seconds))
    first = next(index for index, (number, _word) in enumerate(parts) if number)
    return " ".join(_counted(number, word) for number, word in parts[first : first + 2] if number)


def _short(seconds: int) -> str:
    """Return days and hours, hours and minutes, or minutes and seconds, the second of them with two digits."""
    parts = _parts(seconds)
    first = next((index for index, (number, _word) in enumerate(parts[:2]) if number), 2)
    (number, word), (rest, smaller) = parts[first : first + 2]
    return f"{number}{word[0]}{rest:02}{smaller[0]}"


def _parts(seconds: int) -> list[tuple[int, str]]:
    parts = []
    for size, word in _PRINTED_TIMES:
        number, seconds = divmod(seconds, size)
        parts.append((number, word))
    return parts


def _counted(number: int | str, unit: str) -> str:
    return f"{number} {unit}" if str(number) == "1" else f"{number} {unit}s"


def write_size(size: int) -> str:
    """Return a size as the inventory takes it, rounded down."""
    return f"{size >> 20}MiB" if size >> 20 else f"{size >> 10}KiB"
