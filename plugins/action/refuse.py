# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""End a run with its reason, and the commands that lead out."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ansible import constants, context
from ansible.parsing.splitter import parse_kv
from ansible.plugins.action import ActionBase

from ..module_utils._base.confirmations import CONFIRMATIONS, list_given, split_items
from ..module_utils._base.next_step import NextStep, merge_steps
from ..module_utils._base.text_block import text_block
from ..module_utils._base.untag import untag_value
from ..module_utils._model.model import from_plain
from ..plugin_utils._command_line import COLLECTION, Invocation, format_program, format_steps
from ..plugin_utils._yaml import load_yaml


def read_typed() -> dict[str, Any]:
    """Return the variables that were typed after -e, without those of files."""
    typed: dict[str, Any] = {}
    for text in untag_value(list(context.CLIARGS.get("extra_vars") or ()), templated=False):
        typed.update({} if text.startswith("@") else load_yaml(text) if text.startswith("{") else parse_kv(text))
    return typed


def find_cluster_limit(variables: Mapping[str, Any]) -> str:
    """Return the nodes of the clusters in this run, if its limit leaves another cluster out."""
    if "__kafka_model" not in variables or not variables.get("ansible_limit"):
        return ""
    clusters = from_plain(variables["__kafka_model"]).clusters.values()
    chosen = [cluster for cluster in clusters if set(cluster.nodes) & set(variables["ansible_play_hosts_all"])]
    return ",".join(host for cluster in chosen for host in cluster.nodes) if len(chosen) < len(clusters) else ""


class ActionModule(ActionBase):
    """Documented with the module of the same name."""

    _requires_connection = False
    _VALID_ARGS = frozenset(("msg", "next_steps", "fail", "again", "keep"))

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Print the steps verbatim, because a callback would quote and fold the commands in a result."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _checked, given = self.validate_argument_spec(
            {
                "msg": {"type": "str", "default": ""},
                "next_steps": {"type": "list", "elements": "dict", "default": []},
                "fail": {"type": "bool", "default": True},
                "again": {"type": "str", "default": ""},
                "keep": {"type": "list", "elements": "str", "default": []},
            }
        )
        variables, typed = task_vars or {}, read_typed()
        confirmed = {name: list_given(name, value) for name, value in typed.items() if name in CONFIRMATIONS}
        run = Invocation(
            format_program(map(str, variables.get("ansible_inventory_sources") or ())),
            [COLLECTION + given["again"]] if given["again"] else list(context.CLIARGS.get("args") or ()),
            {name: ",".join(items) for name, items in confirmed.items() if items},
            str(variables.get("ansible_limit") or ""),
            bool(context.CLIARGS.get("check")),
            find_cluster_limit(variables),
        )
        steps = merge_steps(NextStep(**step) for step in untag_value(given["next_steps"], templated=False))
        kept = {name: ",".join(split_items(value)) for name, value in typed.items() if name in given["keep"]}
        steps = [replace(step, variables={**kept, **step.variables}) for step in steps]
        printed_names = {*CONFIRMATIONS, *(name for step in steps for name in step.variables)}
        text = text_block(format_steps(steps, run, [name for name in typed if name not in printed_names]))
        # The collection's own callback prints them as the last lines of the run.
        if text and (self._display.verbosity or f"{COLLECTION}short" != constants.DEFAULT_STDOUT_CALLBACK):
            self._display.display(f"\n{text}")
            text = ""
        ended = {"failed": True, "msg": given["msg"]} if given["fail"] else {}
        return {**result, "changed": False, **ended, **({"last_lines": text} if text else {})}
