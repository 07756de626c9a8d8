# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: whether brokers may start, judged by the copies of their partitions."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _start_plan
short_description: Decide which Kafka brokers may start without losing messages
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Tells the tasks of P(kraftops.kafka.kafka_start#role) what to read, and judges their results. Contacts no host.
positional: hostvars, host, hosts, moment, part
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  host: {description: The node whose tasks read the others of its cluster., type: str, required: true}
  hosts: {description: The hosts of the play., type: list, elements: str, required: true}
  moment:
    description:
      - V(plan) judges the brokers that are stopped, or whose directories change. V(release) judges those that are held back.
      - V(turn) judges the restart of O(host).
    type: str
    choices: [plan, release, turn]
    required: true
  part:
    description: The question about the V(partitions), then that about the V(copies), and last the V(verdict).
    type: str
    choices: [partitions, copies, verdict]
    required: true
  confirmed: {description: Hosts and topics whose messages are given up., type: list, elements: str, default: []}
"""

EXAMPLES = r"""
- name: Start | Show why brokers must not start
  kraftops.kafka.show_text:
    lines: "{{ (__kafka_model | kraftops.kafka.start_plan(hostvars, inventory_hostname, ansible_play_hosts, 'plan', 'verdict')).lines }}"
"""

RETURN = r"""
_value:
  description:
    - For V(partitions), the options of M(kraftops.kafka.kafka_offline_info), and the C(hosts) that are to be judged.
    - For V(copies), those of M(kraftops.kafka.kafka_replica_info).
    - For V(verdict), the hosts that are C(starting) now, those that are C(held) back first, and those that must start C(unclean).
      If the run cannot go on, also C(refusals), their C(lines) and their C(next_steps).
      C(fencing) has the options of M(kraftops.kafka.kafka_fencing), if brokers wait for each other only because none is fenced.
    - If copies differ only in their last writes, C(notes) announces an election. C(leaders) and C(without) are the options of
      M(kraftops.kafka.kafka_unclean_election). A stopped broker is elected through C(fencing), and is then listed in C(tried).
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.confirmations import select_confirmed
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.starts import (
    CopiesQuestion,
    PartitionsQuestion,
    Starts,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._results.starts import StartVerdict


def start_plan(
    model: Any, hostvars: Any, host: Any, hosts: Any, moment: str, part: str, confirmed: Any = ()
) -> PartitionsQuestion | CopiesQuestion | StartVerdict:
    """Return a question or the verdict; see DOCUMENTATION."""
    parsed = from_plain(model)
    starts = Starts(parsed, read_results(hostvars, list(parsed.nodes)), str(host), untag_value(hosts), str(moment))
    if part == "verdict":
        return starts.judge_round(
            select_confirmed("kafka_confirm_data_loss", untag_value(confirmed), parsed.nodes[str(host)].cluster)
        )
    return starts.ask_partitions() if part == "partitions" else starts.ask_copies()


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_start_plan": start_plan}
