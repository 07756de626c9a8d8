"""Say whether an ansible-core has been released that is newer than the newest one in the tests: python -m tools.checks.newer_core."""

from __future__ import annotations

import re
import subprocess
import sys

from tools.checks.core_versions import NEWEST, ROOT

# Otherwise pip leaves out the releases that need a newer Python than its own.
QUESTION = ("index", "versions", "ansible-core", "--ignore-requires-python", "--retries=1", "--no-input")
ANSWER = re.compile(r"^ansible-core \((\d+(?:\.\d+)*)", re.MULTILINE)


def compare_with_index() -> str:
    """Return a sentence about the latest release in pip's index. An index that does not answer is no failure."""
    done = subprocess.run([sys.executable, "-m", "pip", *QUESTION], capture_output=True, text=True, check=False)
    found = ANSWER.search(done.stdout)
    if not found:
        reason = done.stderr.strip().rpartition("\n")[2]
        return f"pip could not tell whether an ansible-core newer than {NEWEST.version} exists: {reason}"
    if _split_version(found[1]) <= _split_version(NEWEST.version):
        return f"No ansible-core is newer than {NEWEST.version}, which the tests use."
    return (
        f"NEWER ansible-core: {found[1]} exists, but the tests end at {NEWEST.version}. Pin it in "
        f"{NEWEST.requirements.relative_to(ROOT)}. If it needs a Python after {NEWEST.python}, also change "
        ".python-version."
    )


def _split_version(version: str) -> list[int]:
    return [int(number) for number in version.split(".")]


if __name__ == "__main__":
    print(compare_with_index())
