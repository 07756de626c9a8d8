# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""End a run with its reason, and the commands that lead out."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import chain
from typing import Any

from ansible import constants, context
from ansible.parsing.splitter import parse_kv
from ansible.plugins.action import ActionBase

from ...module_utils._base.confirmations import CONFIRMATIONS, list_given
from ...module_utils._base.next_step import NextStep, merge_steps
from ...module_utils._base.text_block import text_block
from ...module_utils._base.untag import untag_value
from ...module_utils._model.model import from_plain
from ...plugin_utils._command_line import COLLECTION, RUN_OPTION, Invocation, format_program, format_steps
from ...plugin_utils._yaml import load_yaml


def read_typed() -> dict[str, Any]:
    """Return the variables that were typed after -e, without those of files."""
    typed: dict[str, Any] = {}
    for text in untag_value(list(context.CLIARGS.get("extra_vars") or ()), templated=False):
        typed.update({} if text.startswith("@") else load_yaml(text) if text.startswith("{") else parse_kv(text))
    return typed


def find_cluster_limit(variables: Mapping[str, Any]) -> str:
    """Return the nodes and workers of the clusters in this run and the monitoring hosts, if its limit leaves another cluster out."""
    if "__kafka_model" not in variables or not variables.get("ansible_limit"):
        return ""
    model = from_plain(variables["__kafka_model"])
    clusters = [
        [*cluster.nodes, *(model.connect[name].workers if name in model.connect else ())]
        for name, cluster in model.clusters.items()
    ]
    chosen = [members for members in clusters if set(members) & set(variables["ansible_play_hosts_all"])]
    monitors = [host for host in model.monitoring if host not in model.nodes]
    return ",".join(dict.fromkeys(chain(*chosen, monitors))) if 0 < len(chosen) < len(clusters) else ""


class ActionModule(ActionBase):
    """Documented with the module of the same name."""

    _requires_connection = False
    _VALID_ARGS = frozenset(("msg", "next_steps", "fail", "again"))

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Print the steps verbatim, because a callback would quote and fold the commands in a result."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _checked, given = self.validate_argument_spec(
            {
                "msg": {"type": "str", "default": ""},
                "next_steps": {"type": "list", "elements": "dict", "default": []},
                "fail": {"type": "bool", "default": True},
                "again": {"type": "str", "default": ""},
            }
        )
        variables, typed = task_vars or {}, read_typed()
        # The stage rescues the failure, and the end of the run prints its steps.
        if given["fail"] and variables.get("__kafka_steps_wait"):
            return {**result, "changed": False, "failed": True, "msg": given["msg"], "next_steps": given["next_steps"]}
        confirmed = {name: list_given(name, value) for name, value in typed.items() if name in CONFIRMATIONS}
        others = {name: value for name, value in typed.items() if name not in CONFIRMATIONS}
        run = Invocation(
            format_program(map(str, variables.get("ansible_inventory_sources") or ())),
            [COLLECTION + given["again"]] if given["again"] else list(context.CLIARGS.get("args") or ()),
            {name: ",".join(items) for name, items in confirmed.items() if items},
            str(variables.get("ansible_limit") or ""),
            bool(context.CLIARGS.get("check")),
            find_cluster_limit(variables),
            {name: value for name, value in others.items() if RUN_OPTION.fullmatch(name)},
            sorted(context.CLIARGS.get("tags") or ()),
            sorted(context.CLIARGS.get("skip_tags") or ()),
        )
        steps = merge_steps(NextStep(**step) for step in untag_value(given["next_steps"], templated=False))
        text = text_block(format_steps(steps, run, [name for name in others if name not in run.options]))
        # The collection's own callback prints them as the last lines of the run.
        if text and (self._display.verbosity or f"{COLLECTION}short" != constants.DEFAULT_STDOUT_CALLBACK):
            self._display.display(f"\n{text}")
            text = ""
        ended = {"failed": True, "msg": given["msg"]} if given["fail"] else {}
        return {**result, "changed": False, **ended, **({"last_lines": text} if text else {})}
