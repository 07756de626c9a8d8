"""The code blocks of a page that a reader follows: files to write, and commands to type."""

from __future__ import annotations

import re
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
GETTING_STARTED = ROOT / "docs/getting_started.md"
BLOCK = re.compile(r"^```(sh|yaml|ini)\n(.*?)^```$", re.MULTILINE | re.DOTALL)


@dataclass(frozen=True)
class Block:
    """Commands, or a file whose first line is a comment with its path."""

    language: str
    text: str

    @property
    def path(self) -> str:
        return "" if self.language == "sh" else self.text.partition("\n")[0].removeprefix("# ")


def read_blocks(text: str) -> list[Block]:
    return [Block(*found) for found in BLOCK.findall(text)]
