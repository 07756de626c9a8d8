# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Pack the doctor's findings and the hosts' files into one archive."""

from __future__ import annotations

import json
import os
from collections.abc import Iterator
from typing import Any
from urllib.parse import quote

from ansible.plugins.action import ActionBase

from ...module_utils._base.text import count_things
from ...module_utils._base.units import format_size
from ...module_utils._doctor.bundle_archive import write_bundle
from ...module_utils._doctor.report import DoctorReport, render_report, wrap_line
from ...module_utils._inventory.secret_texts import list_secret_texts
from ...module_utils._model.results import RunResults, read_results
from ...module_utils._preflight.access import cause_of
from ...plugin_utils._bundle_parts import read_part
from ...plugin_utils._role_specs import read_role_options


class ActionModule(ActionBase):
    """Documented with the module of the same name."""

    _requires_connection = False
    _VALID_ARGS = frozenset(("report", "path"))

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Write the archive, and say what it lacks."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        variables, report = task_vars or {}, self._task.args["report"]
        path = os.path.abspath(os.path.expanduser(str(self._task.args["path"])))
        results = read_results(variables["hostvars"], variables["ansible_play_hosts_all"])
        names = set(read_role_options())
        hosts: list[str] = []
        for group in ("kafka", "monitoring", "kafka_connect"):
            hosts.extend(variables["groups"].get(group, []))
        gaps = list(list_gaps(results))
        # Before 2.19, ansible-core parses an argument that looks like JSON.
        files = list_files(json.loads(report) if isinstance(report, str) else report, list(results), gaps)
        try:
            count = write_bundle(path, files, list_secret_texts(variables["hostvars"], hosts, names))
        except OSError as problem:
            return {**result, "failed": True, "msg": f"Cannot write {path} on the control node: {problem.strerror}"}
        done = f"Bundle: {path} ({count_things(count, 'file')}, {format_size(os.path.getsize(path))})"
        self._display.display("\n".join([done, *(wrap_line(f"  incomplete: {gap}") for gap in gaps)]))
        return {**result, "changed": False}


def list_gaps(results: RunResults) -> Iterator[str]:
    """Yield what each host has not sent."""
    for host, registered in results.items():
        why = "it was not read" if registered.bundle.get("skipped") else cause_of(registered.bundle).why
        yield from (f"{host}: {gap}" for gap in registered.bundle.get("gaps", [why]))


def list_files(report: DoctorReport, hosts: list[str], gaps: list[str]) -> Iterator[tuple[str, str]]:
    """Yield names and texts, one host at a time."""
    yield "findings.txt", "".join(f"{line}\n" for line in render_report(report))
    yield "findings.json", json.dumps(report, indent=2) + "\n"
    if gaps:
        yield "incomplete.txt", "".join(f"{gap}\n" for gap in gaps)
    for host in hosts:
        yield from ((f"{quote(host, safe='')}/{name}", text) for name, text in read_part(host).items())
