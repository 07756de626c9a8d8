"""The turn follows the commits, or the date without their history; changes are those since a base, or of the last day."""

from __future__ import annotations

import subprocess
import time
from pathlib import Path

import pytest

from tools.runner.turns import DAY, choose_turn, find_changed


def git(folder: Path, *arguments: str) -> None:
    """Run git with an identity of its own."""
    identity = ["-c", "user.name=t", "-c", "user.email=t@example.com", "-c", "init.defaultBranch=main"]
    subprocess.run(["git", *identity, "-C", str(folder), *arguments], check=True, capture_output=True)


def commit(folder: Path) -> None:
    """Make an empty commit."""
    git(folder, "commit", "--allow-empty", "--message=x")


def test_commits_in_a_row_have_every_turn(tmp_path: Path) -> None:
    git(tmp_path, "init")
    found = []
    for _commit in range(3):
        commit(tmp_path)
        found.append(choose_turn(tmp_path))
    assert [turn.number for turn in found] == [1, 2, 3]
    assert choose_turn(tmp_path) == found[-1]


def test_changes_are_those_since_the_base_or_else_of_the_last_day(tmp_path, monkeypatch):
    git(tmp_path, "init")
    for name, days in (("old", 3), ("recent", 0), ("branch", 0)):
        monkeypatch.setenv("GIT_COMMITTER_DATE", f"{int(time.time()) - days * DAY} +0000")
        (tmp_path / name).touch()
        git(tmp_path, "add", name)
        commit(tmp_path)
    assert find_changed(tmp_path) == ({"recent", "branch"}, "in the last day")
    assert find_changed(tmp_path, "typo")[1] == "in the last day, because git does not know typo"
    git(tmp_path, "update-ref", "refs/remotes/origin/main", "HEAD")
    assert find_changed(tmp_path)[0] == {"recent", "branch"}
    git(tmp_path, "update-ref", "refs/remotes/origin/main", "HEAD~1")
    (tmp_path / "old").write_text("not committed")
    assert find_changed(tmp_path) == ({"branch", "old"}, "since origin/main")


def test_a_merge_counts_as_one_commit(tmp_path: Path) -> None:
    git(tmp_path, "init")
    commit(tmp_path)
    git(tmp_path, "checkout", "-b", "side")
    for _commit in range(3):
        commit(tmp_path)
    git(tmp_path, "checkout", "main")
    git(tmp_path, "merge", "--no-ff", "side")
    assert choose_turn(tmp_path).number == 2


def test_without_the_history_the_date_decides(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    source, clone = tmp_path / "source", tmp_path / "clone"
    source.mkdir()
    git(source, "init")
    commit(source)
    commit(source)
    subprocess.run(["git", "clone", "--depth=1", f"file://{source}", str(clone)], check=True, capture_output=True)
    for folder in (clone, tmp_path):
        days = []
        for day in range(3):
            monkeypatch.setattr(time, "time", lambda day=day: day * DAY + 5.0)
            days.append(choose_turn(folder))
        assert sorted(turn.number for turn in days) == [0, 1, 2]
        assert {turn.reason for turn in days} == {"by the date, since the history of commits is not here"}
