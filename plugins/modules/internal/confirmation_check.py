#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin confirmation_check, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: confirmation_check
short_description: Check the confirmations of a run
version_added: 0.1.0
description:
  - Warns about each confirmation in the inventory, such as C(kafka_confirm_data_loss). It does not count there.
  - Fails if the run has several clusters and a confirmation names none, or if its tags leave out what was confirmed.
  - Runs on the control node, after the inventory has been validated.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Validate | Check the confirmations
  kraftops.kafka.confirmation_check:
  run_once: true
"""

RETURN = r""" # """
