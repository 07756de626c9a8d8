# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell the lines that can change while Kafka runs from those that need a restart, in its unit and its JVM options."""

from __future__ import annotations

from typing import Optional

from .process_state import OPTIONS, UNIT_DIGEST, find_digest, parse_options

WITHOUT_EFFECT = ("#", ";", f"Environment={UNIT_DIGEST}=")
# systemd uses these only when the process has ended, so a reload applies them.
BETWEEN_STARTS = ("Restart=", "RestartSec=", "StartLimitIntervalSec=", "StartLimitBurst=", "ExecStartPre=")


def needs_restart(line: str) -> bool:
    """Return whether a line of the JVM options or of the unit shapes the process."""
    return bool(line.strip()) and not line.lstrip().startswith(WITHOUT_EFFECT + BETWEEN_STARTS)


def read_directives(unit: str) -> list[str]:
    """Return the lines of a unit that shape the process. A blank line ends a continued one; systemd.syntax(7)."""
    lines = [line.strip() for line in unit.splitlines()]
    return [line for before, line in zip(["", *lines], lines) if needs_restart(line) or before.endswith("\\")]


def rewrite_live_lines(path: str, old: str, new: str) -> Optional[str]:
    """Return the text for a running node if no line that differs needs a restart, else None.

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
