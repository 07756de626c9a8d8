# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell comments and blank lines from what matters in the files that Kafka is started with."""

from __future__ import annotations

from typing import Optional

from .process_state import OPTIONS, UNIT_DIGEST, find_digest, parse_options


def is_significant(line: str) -> bool:
    """Return whether a line of the JVM options or of the unit has an effect. The unit's digest of its own text has none."""
    return bool(line.strip()) and not line.lstrip().startswith(("#", ";", f"Environment={UNIT_DIGEST}="))


def read_directives(unit: str) -> list[str]:
    """Return the lines of a unit that have an effect. A blank line ends a continued one; systemd.syntax(7)."""
    lines = [line.strip() for line in unit.splitlines()]
    return [line for before, line in zip(["", *lines], lines) if is_significant(line) or before.endswith("\\")]


def rewrite_comments(path: str, old: str, new: str) -> Optional[str]:
    """Return the text for a running node if only comments and blank lines differ, else None.

    The unit keeps its digest, by which the process is recognized as started with it; the next restart writes the new one.
    """
    if path.endswith(f"/{OPTIONS}"):
        return new if parse_options(old) == parse_options(new) else None
    if (
        path.endswith(".service")
        and find_digest(old)
        and find_digest(new)
        and read_directives(old) == read_directives(new)
    ):
        return new.replace(find_digest(new), find_digest(old))
    return None
