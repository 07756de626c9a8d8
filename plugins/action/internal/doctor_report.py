# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Print and store the doctor's report. No template sees its text, which quotes logs and the names of clients."""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase

from ...module_utils._base.untag import untag_value
from ...module_utils._doctor.case import choose_limits, open_cases
from ...module_utils._doctor.report import build_report, escape_controls, render_report, summarize_report
from ...module_utils._files.atomic import replace_file
from ...module_utils._model.model import from_plain
from ...module_utils._model.results import read_results
from ...module_utils._monitoring.lag_filters import Filters
from ...plugin_utils._command_line import format_program

RUNBOOKS = Path(__file__).resolve().parents[3] / "docs" / "runbooks"


class ActionModule(ActionBase):
    """Documented with the module of the same name."""

    _requires_connection = False
    _VALID_ARGS = frozenset(("model", "minutes", "thresholds", "time_scale", "filters", "runbook_url", "path"))

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Judge what the hosts of the play have answered."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        given, variables = self._task.args, task_vars or {}
        results = read_results(variables["hostvars"], variables["ansible_play_hosts_all"])
        limits = choose_limits(untag_value(given.get("thresholds") or {}), float(given.get("time_scale", 1)))
        filters = Filters(**{name: str(pattern) for name, pattern in untag_value(given.get("filters") or {}).items()})
        cases = open_cases(from_plain(given["model"]), results, limits, 60 * int(given.get("minutes", 15)), filters)
        program = format_program(next(iter(results.values())).inventories)
        report = build_report(cases, program, str(given.get("runbook_url") or RUNBOOKS))
        document, path = json.dumps(report, indent=2) + "\n", os.path.abspath(os.path.expanduser(str(given["path"])))
        try:
            replace_file(path, document, mode=0o600)
            stored = f"As JSON: {path}"
        except OSError as problem:
            stored = f"No JSON: cannot write {path} ({problem.strerror}). Choose another file with -e kafka_doctor_file=<path>"
        self._display.display("\n".join(["", *render_report(report), stored]))
        first = "".join(
            f" First: {', '.join(item['hosts'][:3]) or item['cluster']}: {item['what']}."
            for item in report["problems"][:1]
        )
        problem_text = escape_controls(summarize_report(report) + first) if first else ""
        return {
            **result,
            "changed": False,
            "report": document,
            "problem": problem_text,
            "_ansible_verbose_override": True,
        }
