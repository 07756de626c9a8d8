# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check the options of a playbook that only reads, before it contacts a host."""

from __future__ import annotations

import os
import tempfile
from collections.abc import Iterator
from dataclasses import asdict
from typing import Any

from ansible.plugins.action import ActionBase

from ...module_utils._base.confirmations import split_items
from ...module_utils._base.problems import Problem, format_finding
from ...module_utils._base.untag import untag_value
from ...module_utils._doctor.options import check_question
from ...module_utils._model.model import from_plain


class ActionModule(ActionBase):
    """Documented with the module of the same name."""

    _requires_connection = False
    _VALID_ARGS = frozenset(("model", "files", "lost_hosts", "lost_racks"))

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Fail with all problems."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        given = untag_value({key: value for key, value in self._task.args.items() if key != "model"})
        hosts, racks = split_items(given.get("lost_hosts")), split_items(given.get("lost_racks"))
        problems = list(check_question(from_plain(self._task.args["model"]), hosts, racks))
        for name, path in given.get("files", {}).items():
            if path:
                problems += check_file(name, str(path))
        if problems:
            lines = [format_finding(asdict(problem)) for problem in problems]
            return {**result, "failed": True, "msg": "\n".join([*lines, "No host was contacted."])}
        return {**result, "changed": False}


def check_file(variable: str, given: str) -> Iterator[Problem]:
    """Try to write beside a file; permissions alone say nothing for root, or on a read-only file system."""
    path = os.path.abspath(os.path.expanduser(given))
    if given.endswith("/") or os.path.islink(path) or (os.path.exists(path) and not os.path.isfile(path)):
        yield Problem("", variable, given, "is a folder, a link or a device", "Specify a regular file")
        return
    try:
        tempfile.TemporaryFile(dir=os.path.dirname(path)).close()
    except OSError as problem:
        why = f"cannot write in {os.path.dirname(path)} on the control node: {problem.strerror}"
        yield Problem("", variable, given, why, "Create the folder, or choose another one")
