#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Change topic configs and the brake through the active controller."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_free_space
short_description: Shorten retention and brake producers while no Kafka broker runs
version_added: 0.4.0
description:
  - Sends the changes to the active controller. Controllers do not list quotas, so it reads those from this host's metadata log.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff]
options:
  controllers: {description: The endpoints of all controllers., type: list, elements: str, required: true}
  metadata_log_dir: {description: The metadata directory of the controller on this host., type: path, required: true}
  brake: {description: Whether the playbook holds the brake. Brokers may hold it too., type: bool, required: true}
  configs: {description: "New configs by topic; null removes one.", type: dict, default: {}}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Space | Shorten the retention, and apply the brake
  kraftops.kafka.kafka_free_space:
    controllers: ["SSL://controller-1:9095"]
    metadata_log_dir: /var/lib/kafka/metadata
    brake: true
    configs: {clicks: {retention.ms: "3600000"}}
"""

RETURN = r"""
holders: {description: Who holds the brake now., returned: success, type: list, elements: str}
"""

from typing import Optional

from ...module_utils._admin.access import AccessNode, parse_entity
from ...module_utils._admin.failures import add_next_steps
from ...module_utils._admin.module import KafkaModule, Options
from ...module_utils._admin.node import STALL_SECONDS, AdminError
from ...module_utils._admin.resources import ResourcesNode
from ...module_utils._admin.topics import TOPIC
from ...module_utils._base.waiting import Wait
from ...module_utils._host.recorded_resources import read_resources
from ...module_utils._results.installations import RecordedResources
from ...module_utils._results.task import TaskResult
from ...module_utils._space.brake import PLAYBOOK, list_holders, plan_brake
from ...module_utils._space.braking import set_holders


class BrakeResult(TaskResult, total=False):
    """The module's result."""

    holders: list[str]
    diff: dict[str, str]


class ControllerNode(AccessNode, ResourcesNode):
    """A connection that changes quotas and topic configs."""


def connect_leader(module: KafkaModule) -> tuple[ControllerNode, RecordedResources]:
    """Return a connection to the active controller, and this host's metadata log once it has all that is committed."""
    reason = ""
    for _attempt in Wait(STALL_SECONDS):
        for text in module.params["controllers"]:
            node = ControllerNode(module.parse_endpoint("controllers", text))
            try:
                quorum = node.quorum()
                recorded = read_resources(module.params["metadata_log_dir"])
                if quorum.is_followed() and 0 <= quorum.high_watermark <= recorded.get("end", [0, -1])[1]:
                    return node, recorded
                reason = recorded.get("error") or "this host's metadata log is behind"
            except AdminError as problem:
                reason = reason or str(problem)
            node.close()
    raise AdminError(f"the controllers have no working quorum: {reason}")


def apply_changes(module: KafkaModule) -> BrakeResult:
    """Set the configs first, so that the brake stays as it is if Kafka refuses one."""
    node, recorded = connect_leader(module)
    own = {topic["name"]: topic["config"] for topic in recorded["topics"]}
    configs: dict[str, dict[str, Optional[str]]] = {}
    for name, wanted in module.params["configs"].items():
        if name in own and any(own[name].get(key) != value for key, value in wanted.items()):
            configs[name] = wanted
    stored = {entity: item["quota"] for item in recorded["quotas"] if (entity := parse_entity(item["entity"]))}
    holders = [name for name in list_holders(stored) if name != PLAYBOOK] + [PLAYBOOK] * module.params["brake"]
    lines = [f"{name}: {wanted}" for name, wanted in configs.items()]
    lines += [f"holders of the brake: {', '.join(holders) or 'none'}"] if plan_brake(stored, holders) else []
    with node:
        if refused := node.alter(TOPIC, configs, validate_only=module.check_mode):
            raise AdminError("; ".join(f"{name}: refused by Kafka: {why}" for name, why in sorted(refused.items())))
        if not module.check_mode:
            set_holders(node, stored, holders)
    return {"changed": bool(lines), "holders": holders, "diff": {"prepared": "\n".join(lines)}}


def main() -> None:
    """Run the module."""
    options: Options = {
        "controllers": {"type": "list", "elements": "str", "required": True},
        "metadata_log_dir": {"type": "path", "required": True},
        "brake": {"type": "bool", "required": True},
        "configs": {"type": "dict", "default": {}},
    }
    KafkaModule(options).run_action(add_next_steps(apply_changes))


if __name__ == "__main__":
    main()
