# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the data to read from a broker's disks before a change can be judged."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _data_questions
short_description: Find out whether a change affects data on a broker's disks
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Compares the desired properties of a broker with its loaded and live ones.
  - Usually there is nothing to read, which saves time on large brokers.
positional: state, configs
options:
  _input: {description: The desired properties of the broker., type: dict, required: true}
  state: {description: What M(kraftops.kafka.kafka_process_info) returned., type: dict, required: true}
  configs: {description: What M(kraftops.kafka.kafka_config_info) returned; null if the broker did not answer., type: dict}
"""

EXAMPLES = r"""
- name: Plan | Read the affected data on the disks
  kraftops.kafka.kafka_retention_info:
    address: broker-1:9092
    directories: "{{ questions.directories }}"
    removed: "{{ questions.removed }}"
    limits: "{{ questions.limits }}"
  when: questions.removed or questions.limits
  vars:
    questions: "{{ __kafka_properties | kraftops.kafka.data_questions(__kafka_loaded.state, __kafka_loaded.live.configs) }}"
"""

RETURN = r"""
_value:
  description: C(directories) of the broker; C(removed), those to remove; C(limits), the limits of C(log.retention.*) that become shorter.
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.retention_args import (
    RetentionQuestion,
    find_questions,
)


def data_questions(properties: Any, state: Any, configs: Any = None) -> RetentionQuestion:
    """Return the data to read; see DOCUMENTATION."""
    return find_questions(untag_value(properties), untag_value(state), untag_value(configs))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_data_questions": data_questions}
