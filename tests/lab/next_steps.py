"""Read the commands that a run has printed as its next steps."""

from __future__ import annotations

import re
import shlex

COMMAND = re.compile(r"^ +(ansible-playbook .*)$", re.MULTILINE)


def read_commands(output):
    """Return the words of each command, in order."""
    return [shlex.split(line) for line in COMMAND.findall(output)]
