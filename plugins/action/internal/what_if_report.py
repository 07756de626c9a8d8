# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Print and store the answers of what-if. No template sees their text, which has the names of groups."""

from __future__ import annotations

import json
import os
from typing import Any

from ansible.plugins.action import ActionBase

from ...module_utils._base.confirmations import split_items
from ...module_utils._base.untag import untag_value
from ...module_utils._doctor.case import find_state
from ...module_utils._doctor.report import FORMAT, wrap_line
from ...module_utils._doctor.what_if import LossForecast, answer_cluster
from ...module_utils._doctor.what_if_text import render_answer, render_present, render_survey
from ...module_utils._files.atomic import replace_file
from ...module_utils._model.model import from_plain
from ...module_utils._model.results import read_results


class ActionModule(ActionBase):
    """Documented with the module of the same name."""

    _requires_connection = False
    _VALID_ARGS = frozenset(("model", "lost_hosts", "lost_racks", "path"))

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Answer for each cluster of the play that has some of the hosts or racks."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        given, variables = self._task.args, task_vars or {}
        model, results = (
            from_plain(given["model"]),
            read_results(variables["hostvars"], variables["ansible_play_hosts_all"]),
        )
        hosts, racks = (split_items(untag_value(given.get(name))) for name in ("lost_hosts", "lost_racks"))
        answers, lines, failures = {}, [], []
        for name in sorted({model.nodes[host].cluster for host in results}):
            nodes = model.nodes_of(name)
            if (hosts or racks) and not any(node.name in hosts or node.rack in racks for node in nodes):
                continue
            state, why = find_state(results, model.clusters[name].nodes)
            if state is None or state.stale:
                failures.append(
                    f"No answer for {name}, which has no current metadata: {state.stale if state else why}. Run kraftops.kafka.doctor."
                )
                continue
            answers[name] = answer_cluster(state, nodes, hosts, racks)
            lines += render_present(name, state, nodes)
            lines += render_answer(name, answers[name][0]) if hosts or racks else render_survey(name, answers[name])
        self._display.display("\n".join(["", *map(wrap_line, lines)]))
        if not answers and not failures:
            failures.append(
                "--limit excludes the brokers of the cluster that you asked about. Run again without --limit."
            )
        failures += store_answers(str(given.get("path") or ""), answers)
        return {**result, "failed": True, "msg": "\n".join(failures)} if failures else {**result, "changed": False}


def store_answers(path: str, answers: dict[str, list[LossForecast]]) -> list[str]:
    """Write the JSON file, if there is one; return why that failed."""
    try:
        if path:
            replace_file(os.path.expanduser(path), json.dumps({"format": FORMAT, "clusters": answers}) + "\n")
    except OSError as problem:
        return [f"Cannot write {path} on the control node: {problem.strerror}"]
    return []
