#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Create the topics that mirrors write to."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_mirror_topics
short_description: Create the topics that mirrors write to
version_added: 0.3.0
description:
  - Runs on a worker, and creates the missing topics on the target as MirrorMaker would.
  - MirrorMaker asks for all topics in one request, which Kafka rejects if there are many. It then writes anyway, and the brokers
    create the topics with their own default retention.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff]
options:
  connectors: {description: The source connectors of mirrors that have passed their checks., type: list, elements: dict, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Mirrors | Create the topics on the target
  kraftops.kafka.kafka_mirror_topics:
    connectors: "{{ __kafka_connect_declared.connectors }}"
"""

RETURN = r"""
lines: {description: The changes., returned: success, type: list, elements: str}
held: {description: The connectors that must be left unchanged., returned: success, type: list, elements: str}
problems: {description: Why topics could not be created., returned: success, type: list, elements: str}
next_steps: {description: The ways out., returned: success, type: list, elements: dict}
"""

from ...module_utils._admin.module import KafkaModule
from ...module_utils._admin.node import AdminError
from ...module_utils._base.next_step import CORRECT, list_steps
from ...module_utils._base.text import shorten_names
from ...module_utils._connect import layout
from ...module_utils._connect.logins import hide_secrets
from ...module_utils._connect.mirror_checks import find_uncopied, plan_copies
from ...module_utils._connect.mirror_client import ClusterClient
from ...module_utils._connect.mirror_config import RunningMirror
from ...module_utils._results.mirror import CopiesCreated


def create_missing(mirror: RunningMirror, check_mode: bool) -> list[str]:
    """Create the topics that one target lacks, and return their names."""
    with ClusterClient.open_source(mirror) as source, ClusterClient.open_target(mirror) as target:
        missing = source.read_configs(find_uncopied(mirror, source.topics, target.topics))
        copies = plan_copies(mirror, source.topics, missing)
        if not check_mode:
            target.create_topics(copies)
    return [copy.name for copy in copies]


def create_copies(module: KafkaModule) -> CopiesCreated:
    """Serve all mirrors; one that fails holds up no other."""
    lines, problems, held = [], [], list[str]()
    mirrors = [RunningMirror.from_config(connector["config"]) for connector in module.params["connectors"]]
    for mirror in filter(None, mirrors):
        try:
            if names := create_missing(mirror, module.check_mode):
                lines.append(f"Mirror {mirror.name}: create {shorten_names(names)} on the target.")
        except AdminError as error:
            problems.append(f"Mirror {mirror.name}: its topics cannot be created: {hide_secrets(str(error))}")
            held += layout.name_mirror_connectors(mirror.name)
    return {
        "changed": bool(lines),
        "held": held,
        "lines": lines,
        "problems": problems,
        "next_steps": list_steps([CORRECT] if problems else []),
        "diff": {"prepared": "\n".join(lines)},
    }


def main() -> None:
    """Run the module."""
    KafkaModule({"connectors": {"type": "list", "elements": "dict", "required": True}}).run_action(create_copies)


if __name__ == "__main__":
    main()
