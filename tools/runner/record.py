"""What has passed on which code, so that `make long` continues where it stopped. The record is a file in the cache."""

from __future__ import annotations

import hashlib
import json
import os
import subprocess
import threading
import time
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from fnmatch import fnmatch
from pathlib import Path

from tools.runner.claims import Claim, Part
from tools.runner.schedule import FAILED, PASSED, Execute, Result, Step

# Of these, a scenario reads only its own tests, and what `affected_by` names in molecule/claims.yml.
NOT_FOR_SCENARIOS = (
    ".ansible-lint",
    ".ci/*",
    ".github/*",
    ".yamllint",
    "CHANGELOG.md",
    "CONTRIBUTING.md",
    "README.md",
    "changelogs/*",
    "docs/*",
    "molecule/README.md",
    "molecule/claims.yml",
    "molecule/*/tests/*",
    "tests/grafana/*",
    "tests/unit/*",
    "tools/bench/*",
    "tools/checks/sanity.py",
    "tools/checks/tarball.py",
    "tools/promtool-check",
    "tools/runner/*",
)
RUNBOOKS = "docs/runbooks/"  # part of the product: alerts and the doctor lead to them


@dataclass(frozen=True)
class Entry:
    """The last run of a step."""

    digest: str
    commit: str
    word: str
    seconds: float
    ended: float
    unsteady: bool = False  # it has both passed and failed on this code


def is_read(file: str, claim: Claim | None) -> bool:
    """Return whether a file can change the result of a scenario. Every file counts for a step that is no scenario."""
    if claim is None or claim.is_affected([file]) or file.startswith(RUNBOOKS):
        return True
    return not any(fnmatch(file, pattern) for pattern in NOT_FOR_SCENARIOS)


def make_digest(step: Step, files: Mapping[str, bytes]) -> str:
    """Return a digest of the step's command, the settings of the tests, and the hashes of the files that it reads."""
    settings = sorted(item for item in os.environ.items() if item[0].startswith(("KRAFTOPS_", "PYTEST_ADDOPTS")))
    digest = hashlib.sha256(json.dumps([step.command, settings]).encode())
    for name, content in files.items():
        digest.update(name.encode() + content)
    return digest.hexdigest()


class Record:
    """The last result of each step, with a digest of the files and settings that it ran on."""

    def __init__(self, path: Path, root: Path, parts: Iterable[Part]) -> None:
        """Read the record in `path`, for the checkout `root`."""
        self.path, self.root, self.lock = path, root, threading.Lock()
        self.claims = {part.name: part.claim for part in parts}
        try:
            self.entries = {name: Entry(**fields) for name, fields in json.loads(path.read_bytes()).items()}
        except (OSError, ValueError, TypeError):
            self.entries = {}  # then everything runs

    def run_git(self, *arguments: str) -> str:
        """Return what git prints about the checkout."""
        return subprocess.run(["git", *arguments], cwd=self.root, capture_output=True, text=True, check=True).stdout

    def hash_files(self, step: Step) -> dict[str, bytes]:
        """Return a hash of each file that the step reads, committed or not."""
        names = self.run_git("ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
        return {
            name: hashlib.sha256((self.root / name).read_bytes()).digest()
            for name in sorted(names)
            if (self.root / name).is_file() and is_read(name, self.claims.get(step.name))
        }

    def find_passed(self, steps: Iterable[Step]) -> dict[str, Result]:
        """Return the earlier results of the steps that have passed on the same code."""
        return {
            step.name: Result(step, PASSED, entry.seconds, note=describe_entry(entry))
            for step in steps
            if (entry := self.entries.get(step.name))
            and entry.word == PASSED
            and entry.digest == make_digest(step, self.hash_files(step))
        }

    def order_parts(self, parts: Sequence[Part]) -> list[Part]:
        """Return the parts with those first that have failed or never run, then those that passed longest ago."""
        passed = {name: entry.ended for name, entry in self.entries.items() if entry.word == PASSED}
        return sorted(parts, key=lambda part: passed.get(part.name, 0))

    def watch(self, execute: Execute, names: Collection[str]) -> Execute:
        """Return `execute`, which also records the results of the named steps."""

        def run(step: Step, limit: float) -> Result:
            if step.name not in names:
                return execute(step, limit)
            files, commit = self.hash_files(step), self.run_git("describe", "--always", "--dirty").strip()
            result = execute(step, limit)
            if result.word not in (PASSED, FAILED):  # the run's time limit has stopped it
                return result
            if changed := sorted(dict(files.items() ^ self.hash_files(step).items())):
                return replace(result, note=f"NOT RECORDED, because these files changed: {', '.join(changed)}")
            entry = self.add(
                step.name, Entry(make_digest(step, files), commit, result.word, result.seconds, time.time())
            )
            return replace(result, note=describe_entry(entry))

        return run

    def add(self, name: str, entry: Entry) -> Entry:
        """Write a result at once, because the run may be killed at any time."""
        with self.lock:
            last = self.entries.get(name)
            if last and last.digest == entry.digest:
                entry = replace(entry, unsteady=last.unsteady or last.word != entry.word)
            self.entries[name] = entry
            self.path.parent.mkdir(parents=True, exist_ok=True)
            part = self.path.with_suffix(".part")
            part.write_text(json.dumps({key: asdict(item) for key, item in self.entries.items()}, indent=1))
            part.replace(self.path)
        return entry


def describe_entry(entry: Entry) -> str:
    """Return the note for the summary."""
    return f"on {entry.commit}" + ("; it has also FAILED on this code, so find the cause" if entry.unsteady else "")
