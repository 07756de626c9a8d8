"""Whose turn it is: each run of `make test` has a part of the long tests, and nine runs in a row have them all."""

from __future__ import annotations

import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

from tools.runner.claims import TURNS

DAY = 24 * 60 * 60


@dataclass(frozen=True)
class Turn:
    """The number of a turn, from 1 on, and why it is this one."""

    number: int
    reason: str


def choose_turn(root: Path) -> Turn:
    """Choose by the number of commits, so that a run that is repeated has the same tests.

    Merged commits count as one. Where the history is not there, as in a shallow clone, the date decides.
    """
    commits = _count_commits(root)
    if commits:
        return Turn(commits % TURNS + 1, f"commit {commits}")
    return Turn(int(time.time() // DAY) % TURNS + 1, "by the date, since the history of commits is not here")


def _count_commits(root: Path) -> int:
    """Return the number of commits of the branch, 0 where git cannot tell."""
    if _ask_git(root, "rev-parse", "--is-shallow-repository") != "false":
        return 0
    return int(_ask_git(root, "rev-list", "--count", "--first-parent", "HEAD") or 0)


def _ask_git(root: Path, *arguments: str) -> str:
    try:
        done = subprocess.run(["git", "-C", str(root), *arguments], capture_output=True, text=True, check=False)
    except FileNotFoundError:
        return ""
    return done.stdout.strip() if done.returncode == 0 else ""
