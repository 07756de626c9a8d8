#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check with the canary that clients can use a cluster, around a node's turn."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_canary_gate
short_description: Check with the canary that clients can use the brokers
version_added: 0.2.0
description:
  - Runs rounds of the canary on its host, with its settings, until one passes. It writes messages, but only to the canary's topic.
  - Passes with a note if the host has no canary for the cluster.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  cluster: {description: The name of the cluster., type: str, required: true}
  node_id: {description: The node whose turn it is., type: int, required: true}
  gate:
    description:
      - V(before) fails if clients can use this broker, but not another one.
      - V(back) fails if clients cannot connect to this broker and log in, whether or not it leads a partition.
      - V(after) fails if this broker fails, or another one that did not before.
    type: str
    choices: [before, back, after]
    required: true
  failed_before: {description: "RV(failing) of the gate V(before).", type: list, elements: int, default: []}
  on_failure: {description: V(warn) returns a note instead of failing., type: str, choices: [stop, warn], default: stop}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Check that clients can use broker 11 again
  kraftops.kafka.kafka_canary_gate:
    cluster: orders
    node_id: 11
    gate: after
  delegate_to: monitor-1
"""

RETURN = r"""
failing:
  description: The ids of all brokers that failed in the last round.
  returned: unless the canary could not run
  type: list
  elements: int
notes: {description: "What was not checked, and failures that do not stop the run.", returned: success, type: list, elements: str}
"""

import sys
from typing import Any, TypedDict

from ...module_utils._admin.module import KafkaModule
from ...module_utils._admin.node import LIBRARY
from ...module_utils._base.errors import InputError
from ...module_utils._base.waiting import Wait
from ...module_utils._canary.probe import PAUSE, Canary
from ...module_utils._canary.result import NOT_PROBED, Probe, Round
from ...module_utils._canary.settings import Settings, read_password, read_settings
from ...module_utils._canary.verdict import AFTER, BACK, BEFORE, judge_round
from ...module_utils._results.gates import CanaryGateResult

# No further round starts after this many seconds.
SECONDS = 30
OVERRIDE = "To continue anyway, use -e kafka_roll_canary=warn"
ADVICE = {
    BEFORE: f"No further node was restarted. Fix the problem first; if that needs a restart, use --limit with that broker. {OVERRIDE}",
    BACK: f"If a rollback does not fix the problem, see the runbook KafkaCanaryFailing. {OVERRIDE}",
    AFTER: f"No further node was restarted. See the runbook KafkaCanaryFailing. {OVERRIDE}",
}


class CanaryGateOptions(TypedDict):
    """The module's options."""

    cluster: str
    node_id: int
    gate: str
    failed_before: list[int]
    on_failure: str


def wait_for_round(params: CanaryGateOptions, settings: Settings) -> tuple[Round, list[Probe]]:
    """Return the first round that passes, or the last one with the failures that count."""
    target, gate = params["node_id"], params["gate"]
    try:
        canary = Canary(settings, read_password(settings.cluster))
    except OSError as problem:
        raise InputError(f"The canary cannot use its TLS files: {problem}. Run kraftops.kafka.site.") from problem
    visit = target if gate != BEFORE and any(broker.node_id == target for broker in settings.brokers) else None
    # Clients learn a moment after the election that the broker leads again.
    patience = 5 * PAUSE if gate == AFTER else 0
    wait = Wait(SECONDS, pause=PAUSE)
    for _attempt in wait:
        last_round = canary.run_round(visit)
        failures = judge_round(last_round, gate, target, params["failed_before"])
        is_early = wait.elapsed < patience and bool(find_unprobed(last_round, target))
        if not (failures or is_early):
            break
    return last_round, failures


def find_unprobed(last_round: Round, target: int) -> list[Probe]:
    """Return the probe of a broker if nothing was written through it."""
    return [probe for probe in last_round.probes if probe.node_id == target and probe.state == NOT_PROBED]


def pass_gate(module: KafkaModule) -> CanaryGateResult:
    """Return the module's result, or fail with the brokers and stages."""
    params: CanaryGateOptions = module.params
    settings = read_settings(params["cluster"])
    if settings is None:
        return {
            "changed": False,
            "failing": [],
            "notes": ["canary: not set up yet, so nothing was checked. Run kraftops.kafka.site"],
        }
    sys.path.insert(0, LIBRARY)
    last_round, failures = wait_for_round(params, settings)
    failing = [probe.node_id for probe in last_round.failures]
    if failures and params["on_failure"] == "stop":
        why = f"The canary cannot use the cluster: {'; '.join(map(str, failures))}"
        module.fail_json(msg=f"{why}. {ADVICE[params['gate']]}.", failing=failing)
    noted = [*last_round.failures, *find_unprobed(last_round, params["node_id"])] if params["gate"] == AFTER else []
    return {"changed": False, "failing": failing, "notes": [f"canary: {probe}" for probe in noted]}


def main() -> None:
    """Run the module."""
    options: dict[str, dict[str, Any]] = {
        "cluster": {"type": "str", "required": True},
        "node_id": {"type": "int", "required": True},
        "gate": {"type": "str", "choices": [BEFORE, BACK, AFTER], "required": True},
        "failed_before": {"type": "list", "elements": "int", "default": []},
        "on_failure": {"type": "str", "choices": ["stop", "warn"], "default": "stop"},
    }
    KafkaModule(options).run_action(pass_gate)


if __name__ == "__main__":
    main()
