#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finalize the features of a cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_features
short_description: Finalize features of a Kafka cluster
version_added: 0.1.0
description:
  - Raises the levels of features, one after the other. Never lowers one.
  - First asks Kafka whether it accepts all of them, and changes nothing if not. In check mode it only asks.
  - Kafka cannot lower C(metadata.version) again.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.connection.bootstrap]
options:
  levels: {description: The desired level of each feature. They are raised in this order., type: dict, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Features | Finalize those of Kafka 4.4
  kraftops.kafka.kafka_features:
    bootstrap: [broker-1:9092, broker-2:9092]
    levels: {metadata.version: 33, share.version: 2}
"""

RETURN = r"""
raised: {description: "The features that were raised, or would be, with their new levels.", returned: always, type: dict}
"""


from typing import TypedDict

from ...module_utils._admin.features import FeaturesNode
from ...module_utils._admin.module import BOOTSTRAP, KafkaModule
from ...module_utils._admin.node import first_current
from ...module_utils._base.versions import select_higher


class FeaturesResult(TypedDict):
    """The module's result."""

    changed: bool
    raised: dict[str, int]


def finalize_features(module: KafkaModule) -> FeaturesResult:
    """Raise what is lower."""
    with first_current(FeaturesNode, module.read_bootstrap()) as node:
        present = node.features()
        levels = {name: int(level) for name, level in module.params["levels"].items()}
        raised = select_higher(levels, present)
        if raised:
            node.raise_features(raised, validate_only=True)
        for name, level in () if module.check_mode else raised.items():
            node.raise_features({name: level}, validate_only=False)
    return {"changed": bool(raised), "raised": raised}


def main() -> None:
    """Run the module."""
    KafkaModule({**BOOTSTRAP, "levels": {"type": "dict", "required": True}}).run_action(finalize_features)


if __name__ == "__main__":
    main()
