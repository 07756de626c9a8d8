# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Format lines as one block of text that fits a terminal with 100 columns."""

from __future__ import annotations

import textwrap
from collections.abc import Iterable

WIDTH = 100
HANGING = 4


def text_block(lines: Iterable[str], title: str = "", width: int = WIDTH) -> str:
    """Return lines as one text, with an optional title. Long lines are wrapped and indented.

    A word, such as a path or a name, is never split, so that it can be copied and searched for.
    """
    wrapped = _wrap(title, width) if title else []
    for line in lines:
        for piece in line.splitlines() or [""]:
            wrapped += _wrap(piece, width)
    return "\n".join(wrapped)


def _wrap(line: str, width: int) -> list[str]:
    text = line.lstrip(" ")
    # A word with its path is one entry of a list, and a command is copied as a whole.
    if text.startswith(("change /", "write /", "remove /", "ansible-playbook ")):
        return [line]
    indent = line[: len(line) - len(text)]
    pieces = textwrap.wrap(
        text,
        width,
        initial_indent=indent,
        subsequent_indent=indent + " " * HANGING,
        replace_whitespace=False,
        break_long_words=False,
        break_on_hyphens=False,
    )
    return pieces or [""]
