# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: which brokers of a batch restart now."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _batch_verdict
short_description: Decide which brokers of a batch restart now, after it was checked again
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - The largest group that can still restart together does so. The other brokers restart alone, at the end of the run.
positional: answer
options:
  _input: {description: The brokers of the batch., type: list, elements: str, required: true}
  answer: {description: The result of M(kraftops.kafka.kafka_restart_batches) for them., type: dict, required: true}
"""

EXAMPLES = r"""
- name: Show the brokers that restart now
  ansible.builtin.debug:
    msg: "{{ (ansible_play_batch | kraftops.kafka.batch_verdict(__kafka_formed)).now }}"
"""

RETURN = r"""
_value:
  description: The brokers that restart C(now) and C(later), and C(lines) for people with the reasons.
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.batch_plan import read_batches


def batch_verdict(members: Any, answer: Any) -> dict[str, list[str]]:
    """Return the verdict; see DOCUMENTATION."""
    members = untag_value(members)
    formed = read_batches(untag_value(answer), members)
    now = max((batch.hosts for batch in formed if batch.hosts[1:]), key=len, default=[])
    later = [host for host in members if host not in now]
    why = "; ".join(dict.fromkeys(batch.why for batch in formed if batch.why)) or "no other broker can join"
    lines = [f"{', '.join(later)}: taken out of this batch to restart alone later, because {why}."] if later else []
    return {"now": now, "later": later, "lines": lines}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_batch_verdict": batch_verdict}
