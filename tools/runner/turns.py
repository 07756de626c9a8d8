"""What git says about a run: whose turn it is, and which files have changed."""

from __future__ import annotations

import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

DAY = 24 * 60 * 60


@dataclass(frozen=True)
class Turn:
    """The number of a turn, and why it is this one."""

    number: int
    reason: str


def choose_turn(root: Path) -> Turn:
    """Choose by the number of commits, so that a run that is repeated has the same tests.

    Merged commits count as one. Where the history is not there, as in a shallow clone, the date decides.
    """
    commits = _count_commits(root)
    if commits:
        return Turn(commits, "the number of commits")
    return Turn(int(time.time() // DAY), "by the date, since the history of commits is not here")


def find_changed(root: Path, base: str = "") -> tuple[set[str], str]:
    """Return the changed files, committed or not, and since when: since the branch left `base`, or else in the last day."""
    fork = _ask_git(root, "merge-base", "HEAD", base or "origin/main")
    # On the base itself there is nothing to compare with.
    if fork and (base or fork != _ask_git(root, "rev-parse", "HEAD")):
        return set(_ask_git(root, "diff", "--name-only", fork).splitlines()), f"since {base or 'origin/main'}"
    recent = _ask_git(root, "log", "--since=1.day", "--name-only", "--format=").splitlines()
    files = {*recent, *_ask_git(root, "diff", "--name-only", "HEAD").splitlines()} - {""}
    return files, f"in the last day{f', because git does not know {base}' if base else ''}"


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
