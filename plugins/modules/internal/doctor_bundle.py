#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin doctor_bundle, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: doctor_bundle
short_description: Pack the findings and the files of all hosts
version_added: 0.2.0
description:
  - Writes one archive with mode 0600 from what M(kraftops.kafka.kafka_bundle_fetch) has fetched in this run, also in check mode.
  - Removes the secrets of the inventory, which the hosts do not know.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  report: {description: The JSON document of M(kraftops.kafka.doctor_report)., type: str, required: true}
  path: {description: The archive., type: path, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Pack the findings and the files of all hosts
  kraftops.kafka.doctor_bundle:
    report: "{{ __kafka_doctor.report }}"
    path: bundle.tar.gz
"""

RETURN = r""" # """
