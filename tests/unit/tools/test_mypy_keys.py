"""With the project's settings, mypy finds a renamed key that is read with `get`."""

import subprocess
import sys
from pathlib import Path

PROGRAM = """
from typing import TypedDict
class Gate(TypedDict, total=False):
    open: bool
def read(gate: Gate, free: dict[str, bool]) -> bool:
    if gate.get("closed") or free.get("closed"):
        return False
    return gate.get("open", False)
"""


def test_only_the_unknown_key_of_a_typed_dict_is_rejected(tmp_path):
    command = [sys.executable, "-m", "mypy", f"--cache-dir={tmp_path}", "--no-error-summary", "-c", PROGRAM]
    done = subprocess.run(command, cwd=Path(__file__).parents[3], capture_output=True, text=True, check=False)
    assert done.stdout == '<string>:6: error: TypedDict "Gate" has no key "closed"  [typeddict-item]\n'
