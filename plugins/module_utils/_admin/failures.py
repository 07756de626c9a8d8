# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""End a module with the next step, if the cluster does not answer or a value is wrong."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from .._base.errors import InputError
from .._base.next_step import DIAGNOSE, NextStep, list_steps
from .module import KafkaModule
from .node import AdminError

CORRECT = NextStep("Correct the problems that are listed above, and repeat this run")

Action = Callable[[KafkaModule], Mapping[str, object]]


def add_next_steps(action: Action) -> Action:
    """Return an action for `run_action` whose failures have `next_steps`."""

    def run(module: KafkaModule) -> Mapping[str, object]:
        try:
            return action(module)
        except (AdminError, InputError) as problem:
            step = DIAGNOSE if isinstance(problem, AdminError) else CORRECT
            module.fail_json(msg=str(problem), next_steps=list_steps([step]))
            raise

    return run
