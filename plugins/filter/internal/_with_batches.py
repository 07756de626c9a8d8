# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: add the batches of one cluster to the turns of a rolling restart."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _with_batches
short_description: Add the batches of one cluster to the turns of a rolling restart
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Brokers that go alone keep their place, and the batches follow them.
positional: choice, answer
options:
  _input: {description: What P(kraftops.kafka.roll_turns#filter) returns., type: dict, required: true}
  choice: {description: One of its C(choices)., type: dict, required: true}
  answer: {description: The result of M(kraftops.kafka.kafka_restart_batches) for that choice., type: dict, required: true}
  forks: {description: How many hosts Ansible works on at the same time; 0 if unknown., type: int, default: 0}
"""

EXAMPLES = r"""
- name: Plan | Add the batches
  ansible.builtin.set_fact:
    __kafka_turns: "{{ __kafka_turns | kraftops.kafka.with_batches(__kafka_turns.choices[0], __kafka_formed) }}"
"""

RETURN = r"""
_value:
  description: The turns, with other C(last), C(batches) and C(lines).
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._results.turns import BatchChoice, BatchesResult, RollTurns
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.batch_plan import (
    NO_PARTNER,
    describe_turns,
    read_batches,
    write_batch,
)


def with_batches(turns: RollTurns, choice: BatchChoice, answer: BatchesResult, forks: Any = 0) -> RollTurns:
    """Return the turns; see DOCUMENTATION."""
    turns, choice = untag_value(turns), untag_value(choice)
    formed = read_batches(untag_value(answer), choice["candidates"])
    batches = [batch for batch in formed if batch.hosts[1:]]
    singles = {batch.hosts[0]: batch.why or NO_PARTNER for batch in formed if not batch.hosts[1:]}
    all_batches = list(turns["batches"])
    for batch in batches:
        all_batches.append({"cluster": choice["cluster"], **write_batch(batch)})
    together = []
    for planned in all_batches:
        together += planned["hosts"]
    lines = describe_turns(choice["cluster"], choice["size"], {**choice["singles"], **singles}, batches)
    if 0 < int(forks) < (largest := max((len(batch.hosts) for batch in batches), default=0)):
        lines.append(
            f"  Ansible works on {forks} hosts at a time, so a batch restarts in waves. Use --forks {largest} to avoid that."
        )
    return {
        **turns,
        "last": [*(host for host in turns["last"] if host not in together), *together],
        "together": together,
        "batches": all_batches,
        "lines": [*turns["lines"], *lines],
    }


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_with_batches": with_batches}
