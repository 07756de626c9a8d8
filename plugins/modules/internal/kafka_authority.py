#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin kafka_authority, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_authority
short_description: Take a step to create or replace a cluster's certificate authority
version_added: 0.1.0
description:
  - Changes only the folder of the authority on the control node. M(kraftops.kafka.kafka_certificates) brings the hosts up to date.
  - Refuses a folder that vanishes with a job of AWX or CI.
  - Does not check whether the hosts are ready for the step; P(kraftops.kafka.preflight#filter) does.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  folder: {description: The folder of the authority., type: path, required: true}
  cluster: {description: The cluster's name., type: str, required: true}
  days: {description: Lifetime of the certificates in days. The authority lives ten times as long., type: int, required: true}
  step:
    description:
      - V(create) creates the first authority, unless the folder has one.
      - V(add) creates a new authority, which hosts then trust too. V(use) lets it sign.
      - V(drop) removes the previous one.
    type: str
    choices: [create, add, use, drop]
    required: true
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Authority | Create another one
  kraftops.kafka.kafka_authority:
    folder: "{{ inventory_dir }}/.kafka_tls/orders"
    cluster: orders
    days: 397
    step: add
"""

RETURN = r""" # """
