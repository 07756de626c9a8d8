# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Name the confirmations that were left in the inventory, and refuse those of this run that are unclear."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ansible.plugins.action import ActionBase

from ...module_utils._base.confirmations import CONFIRMATIONS, check_confirmed, find_left_out, list_given
from ...module_utils._base.problems import Advice, count_acknowledged, format_finding
from ...module_utils._base.untag import untag_value
from ...module_utils._model.model import Model, from_plain
from ...plugin_utils._confirmations import is_from_inventory, read_inventory


class ActionModule(ActionBase):
    """Documented with the module of the same name."""

    _requires_connection = False
    _VALID_ARGS = frozenset[str]()

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Check all confirmations."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        variables = task_vars or {}
        model = from_plain(variables["__kafka_model"])
        left, acknowledged = model.sift_warnings(self._find_leftovers(model, variables))
        for line in count_acknowledged(acknowledged):
            self._display.display(line)
        warnings, problems = list(map(format_finding, left)), list(self._find_problems(model, variables))
        refusal = {"failed": True, "msg": " ".join([*problems, "No host was contacted."])} if problems else {}
        return {**result, "changed": False, "warnings": warnings, **refusal}

    def _find_leftovers(self, model: Model, variables: dict[str, Any]) -> Iterator[Advice]:
        for host in dict.fromkeys([*model.nodes, *model.workers, *model.monitoring]):
            declared = read_inventory(variables, host)
            for name in sorted(declared.keys() & CONFIRMATIONS.keys()):
                # A template may pass on a variable of the command line, and be empty without it.
                if list_given(name, untag_value(variables["hostvars"][host][name])):
                    why = f"{name} is set in the inventory, where it is ignored: a confirmation applies to one run only"
                    fix = f"Delete it there, and use -e {name}=... when you need it"
                    yield Advice(host, "", "", why, fix, "confirmation_in_inventory")

    def _find_problems(self, model: Model, variables: dict[str, Any]) -> Iterator[str]:
        hosts = untag_value(variables["ansible_play_hosts_all"])
        chosen = sorted({model.nodes[host].cluster for host in hosts if host in model.nodes})
        with_workers = sorted({*chosen, *(model.workers[host].cluster for host in hosts if host in model.workers)})
        for name in sorted(CONFIRMATIONS.keys() & variables.keys()):
            value = self._templar.template(variables[name])
            plain = untag_value(value)
            if not list_given(name, plain) or is_from_inventory(variables, name, value, self._templar.template):
                continue
            yield from check_confirmed(name, plain, model.clusters, with_workers or list(model.clusters), model.nodes)
            # Workers can be uninstalled without their cluster.
            served = [model.workers[host].cluster for host in hosts if host in model.workers]
            if name == "kafka_uninstall" and plain in served and runs_tag(variables, "connect"):
                continue
            for item in find_left_out(name, plain, model.clusters, chosen):
                yield f"{name} = {item}: --limit excludes its cluster, so it would have no effect. Run again without --limit."
            if CONFIRMATIONS[name].is_task and not runs_tag(variables, "kafka"):
                yield f"{name}: this run skips the tag kafka, so the option would have no effect. Run again without --tags and --skip-tags."


def runs_tag(variables: dict[str, Any], tag: str) -> bool:
    """Return whether the run has the tasks with a tag."""
    matching = {"all", "tagged", tag}
    return bool(matching & set(variables["ansible_run_tags"])) and not matching & set(variables["ansible_skip_tags"])
