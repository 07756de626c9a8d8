#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Fetch a host's part of the doctor's bundle."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_bundle_fetch
short_description: Fetch the part of a host for the bundle of the doctor
version_added: 0.2.0
description:
  - Reads a fixed list of configuration, units, journals, logs and metrics, and removes secrets from them on the host. Changes nothing.
  - The action plugin keeps the text in the run's temporary folder on the control node, so that it is not part of the result.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  questions:
    description: What to read, from the filter P(kraftops.kafka.doctor_questions#filter).
    type: dict
    required: true
  minutes: {description: How far back logs and journals are read., type: int, default: 15}
  max_bytes: {description: The most bytes of text. The newest events are kept., type: int, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Fetch the files of this host
  kraftops.kafka.kafka_bundle_fetch:
    questions: "{{ __kafka_model | kraftops.kafka.doctor_questions(inventory_hostname) }}"
    max_bytes: 10000000
"""

RETURN = r"""
gaps: {description: What is missing or cut., returned: always, type: list, elements: str}
"""

import base64
import json
import zlib

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._doctor.bundle_files import collect_files
from ...module_utils._results.doctor import BundleFetchResult, ReadOptions


def main() -> None:
    """Run the module; it returns the compressed texts in `data`, which the action plugin removes."""
    options = {
        "questions": {"type": "dict", "required": True},
        "minutes": {"type": "int", "default": 15},
        "max_bytes": {"type": "int", "required": True},
    }
    module = AnsibleModule(argument_spec=options, supports_check_mode=True)
    questions: ReadOptions = module.params["questions"]
    read_options: ReadOptions = {**questions, "seconds": 60 * module.params["minutes"]}
    files, gaps = collect_files(read_options, module.params["max_bytes"])
    data = base64.b64encode(zlib.compress(json.dumps(files).encode())).decode()
    module.exit_json(**BundleFetchResult(changed=False, gaps=gaps, data=data))


if __name__ == "__main__":
    main()
