"""Sizes and durations: what is read means what its name says, and what is printed can be read again."""

from __future__ import annotations

import re

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.units import (
    format_duration,
    format_size,
    read_milliseconds,
    read_prometheus_size,
    read_seconds,
    read_size,
    write_milliseconds,
)

GIB = 1 << 30


@pytest.mark.parametrize(
    ("text", "count"),
    [
        ("10B", 10),
        ("1kB", 1000),
        ("1KB", 1000),
        ("1KiB", 1024),
        ("100MB", 100 * 10**6),
        ("100MiB", 100 << 20),
        (" 1.5 GiB ", 3 << 29),
        ("0.1MB", 100_000),
        ("2GB", 2 * 10**9),
        ("1TiB", 1 << 40),
        ("1TB", 10**12),
    ],
)
def test_read_size(text: str, count: int) -> None:
    assert read_size(text) == count


@pytest.mark.parametrize("text", ["", "100", "MB", "10M", "1 KiBi", "-1MB", "1e3MB", "1,5MB", "1PB", "1.MB"])
def test_no_size(text: str) -> None:
    with pytest.raises(ValueError):
        read_size(text)


@pytest.mark.parametrize(
    ("count", "text"),
    [
        (0, "0 bytes"),
        (1, "1 byte"),
        (1023, "1023 bytes"),
        (1024, "1 KiB"),
        (1536, "1.5 KiB"),
        ((1 << 20) - 1, "1 MiB"),
        (100 << 20, "100 MiB"),
        (11 * (100 << 20), "1.1 GiB"),
        (5 << 40, "5 TiB"),
    ],
)
def test_format_size(count: int, text: str) -> None:
    assert format_size(count) == text


@pytest.mark.parametrize("count", [1 << 10, 100 << 20, 3 << 29, 7 << 40])
def test_printed_size_is_read_again(count: int) -> None:
    assert read_size(format_size(count)) == count


@pytest.mark.parametrize(
    ("text", "milliseconds"),
    [("500ms", 500), ("90s", 90_000), ("1h30m", 5_400_000), ("2D", 172_800_000), ("1w", 604_800_000)],
)
def test_read_milliseconds(text: str, milliseconds: int) -> None:
    assert read_milliseconds(text) == milliseconds


@pytest.mark.parametrize("text", ["", "5", "m", "30m1h", "1.5h", "-1s", "soon"])
def test_no_duration(text: str) -> None:
    with pytest.raises(ValueError):
        read_milliseconds(text)


def test_whole_seconds() -> None:
    assert read_seconds("1d2h3m4s") == 93784
    with pytest.raises(ValueError):
        read_seconds("1500ms")


@pytest.mark.parametrize(
    ("seconds", "long", "short"),
    [
        (0, "0 seconds", "0m00s"),
        (0.168, "168 milliseconds", "0m00s"),
        (1, "1 second", "0m01s"),
        (1.5, "1.5 seconds", "0m01s"),
        (61, "1 minute 1 second", "1m01s"),
        (3600, "1 hour", "1h00m"),
        (3605, "1 hour", "1h00m"),
        (129_600, "1 day 12 hours", "1d12h"),
        (604_800, "7 days", "7d00h"),
    ],
)
def test_format_duration(seconds: float, long: str, short: str) -> None:
    assert (format_duration(seconds), format_duration(seconds, short=True)) == (long, short)


SIZES = [
    ("10GB", 10 * GIB),
    ("10GiB", 10 * GIB),
    ("512MB", GIB // 2),
    ("1EB", 1 << 60),
    ("7B", 7),
    ("0B", 0),
    ("0", 0),
    ("1.5GB", 3 * GIB // 2),
]


@pytest.mark.parametrize(("text", "size"), SIZES)
def test_sizes_are_prometheus_s(text: str, size: int) -> None:
    assert read_prometheus_size(text) == size


@pytest.mark.parametrize("text", ["", "10", "10gb", "10kB", "10G", "10 GB", "-1GB"])
def test_what_prometheus_refuses(text: str) -> None:
    """It stops at its start then (alecthomas/units: unknown unit)."""
    with pytest.raises(ValueError, match=f"^{re.escape(text)}$"):
        read_prometheus_size(text)


@pytest.mark.parametrize(("count", "text"), [(90_000, "90s"), (1500, "1500ms"), (0, "0s")])
def test_durations_for_programs(count: int, text: str) -> None:
    assert write_milliseconds(count) == text
    assert read_milliseconds(text) == count
