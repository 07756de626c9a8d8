#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Manage topics as declared."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_topics
short_description: Manage Kafka topics as declared
version_added: 0.1.0
description:
  - Creates topics, adds partitions, changes configs and deletes topics.
  - Waits until the replicas of new partitions exist on the brokers and are in sync.
  - Checks everything first, itself and with Kafka (C(validate_only)). Reports all problems at once, and changes nothing if there is any.
  - Never changes undeclared topics, and names them in RV(lines).
  - Undeclared configs are left unchanged, and reported in RV(undeclared).
  - Never creates Kafka's own topics, such as C(__consumer_offsets). Their declaration counts once Kafka has created them.
  - Never removes partitions. A different replication factor means moving data; the module only reports it in RV(factors), and
    C(kraftops.kafka.balance) plans the change.
  - Runs on any host that can reach the brokers.
extends_documentation_fragment: [kraftops.kafka.audience.public, kraftops.kafka.attributes.diff, kraftops.kafka.connection.bootstrap]
options:
  topics:
    description: The topics.
    type: list
    elements: dict
    required: true
    suboptions:
      name: {description: The topic's name., type: str, required: true}
      partitions: {description: Number of partitions. New topics default to C(num.partitions)., type: int}
      replication_factor: {description: Number of replicas. New topics default to C(default.replication.factor)., type: int}
      config:
        description: Configs by Kafka's own names. Null removes the topic's value, so that the cluster's default applies.
        type: dict
        default: {}
      state:
        description: Whether the topic should exist.
        type: str
        choices: [present, absent]
        default: present
  create_only:
    description: Whether only missing topics are created. Existing ones that differ from their declaration are named in RV(lines).
    type: bool
    default: false
  allow_delete:
    description: Whether topics that are declared absent may be deleted with all their data.
    type: bool
    default: false
  confirm_delete: {description: Topics that may be deleted even without O(allow_delete)., type: list, elements: str, default: []}
  confirm_data_loss:
    description:
      - Topics whose changes may destroy data, such as a shorter retention, or C(delete) in C(cleanup.policy).
    type: list
    elements: str
    default: []
  cluster:
    description: "The cluster's name in the inventory, for the confirmations in RV(next_steps)."
    type: str
    default: ""
    version_added: 0.2.0
  timeout:
    description:
      - Seconds without progress after which to stop waiting for new partitions. The module fails if one of them has no leader by then,
        and warns if a replica on an unfenced broker is still missing or out of sync.
    type: int
    default: 30
    version_added: 0.2.0
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Manage two topics
  kraftops.kafka.kafka_topics:
    bootstrap: ["SSL://broker-1:9096", "SSL://broker-2:9096"]
    topics:
      - {name: orders, partitions: 12, config: {retention.ms: 604800000}}
      - {name: customers, partitions: 6, config: {cleanup.policy: compact}}

- name: Set the connection once for several tasks
  module_defaults:
    group/kraftops.kafka.bootstrap:
      bootstrap: ["SSL://broker-1:9096", "SSL://broker-2:9096"]
  block:
    - name: Delete a topic with all its messages
      kraftops.kafka.kafka_topics:
        topics: [{name: old-orders, state: absent}]
        confirm_delete: [old-orders]

    - name: Report the balance of the remaining partitions
      kraftops.kafka.kafka_partition_balance:
"""

RETURN = r"""
created: {description: The topics that were created., returned: success, type: list, elements: str}
grown: {description: "Topics with more partitions, each with C(from) and C(to).", returned: success, type: dict}
configured: {description: "Changed configs by topic and key, each with C(from) and C(to).", returned: success, type: dict}
deleted: {description: The topics that were deleted., returned: success, type: list, elements: str}
factors:
  description: Topics whose replication factor differs from the declared one, each with C(from) and C(to). The module does not change it.
  returned: success
  type: dict
undeclared: {description: "Undeclared configs of declared topics, by topic.", returned: success, type: dict}
lines: {description: "Warnings and notes.", returned: success, type: list, elements: str}
summary:
  description: RV(lines) with one line for many of one kind. In diff mode, it equals RV(lines).
  returned: unless the module fails
  type: list
  elements: str
problems: {description: "All problems.", returned: failure, type: list, elements: str}
next_steps:
  description: The way out, each step with a C(text), and a C(playbook) with its C(variables) if a run follows.
  returned: failure
  type: list
  elements: dict
"""

from dataclasses import replace
from typing import Any, Optional

from ..module_utils._admin.failures import add_next_steps
from ..module_utils._admin.module import BOOTSTRAP, KafkaModule
from ..module_utils._admin.node import first_current
from ..module_utils._admin.resources import ResourcesNode
from ..module_utils._base.grouping import LISTED
from ..module_utils._base.next_step import DIAGNOSE, list_steps
from ..module_utils._base.text import shorten_names
from ..module_utils._results.topics import CountChange, TopicConfigChange, TopicsResult
from ..module_utils._topics.apply import add_sizes, apply_plan, find_objections, read_topics
from ..module_utils._topics.declared import Declared, Seen, parse_topics
from ..module_utils._topics.plan import INTERNAL, Permissions, TopicPlan, find_next_step, plan_topics, show_value
from ..module_utils._topics.readiness import wait_for_leaders, wait_for_replicas
from ..module_utils._topics.summary import UNDECLARED, summarize_messages

NAMED = 10


def result_of(plan: TopicPlan, others: list[str]) -> TopicsResult:
    """Return the plan as the module's result; `others` are the undeclared topics."""
    configured: dict[str, dict[str, TopicConfigChange]] = {}
    for name, changes in plan.configs.items():
        configured[name] = {key: {"from": before, "to": after} for key, (before, after) in changes.items()}
    return {
        "changed": plan.changed,
        "created": [topic.name for topic in plan.create],
        "grown": _describe_counts(plan.grow),
        "configured": configured,
        "deleted": plan.delete,
        "factors": _describe_counts(plan.factors),
        "undeclared": plan.undeclared,
        "lines": lines(plan) + describe_undeclared(others),
        "diff": as_diff(plan),
    }


def _describe_counts(counts: dict[str, tuple[int, int]]) -> dict[str, CountChange]:
    return {name: {"from": before, "to": after} for name, (before, after) in counts.items()}


def lines(plan: TopicPlan) -> list[str]:
    """Return the warnings and notes."""
    warnings = list(plan.warnings)
    warnings += [
        f"{name}: has {before} replicas but {after} are declared; run kraftops.kafka.balance to plan the change"
        for name, (before, after) in plan.factors.items()
    ]
    others = [
        f"{name}: {UNDECLARED}, left unchanged: {', '.join(f'{key}={show_value(value)}' for key, value in keys.items())}"
        for name, keys in plan.undeclared.items()
    ]
    if others:
        others.append("To remove such a config, declare it as null and run kraftops.kafka.topics")
    return warnings + others


def describe_undeclared(names: list[str]) -> list[str]:
    """Return a line about the topics that stay although they are not declared."""
    if not names:
        return []
    advice = "To delete such a topic, declare it with state: absent and run kraftops.kafka.topics"
    return [f"topics that are not declared stay with their messages: {shorten_names(names, NAMED)}. {advice}"]


def as_diff(plan: TopicPlan) -> dict[str, str]:
    """Return the changes for Ansible's `--diff`."""
    sides: tuple[list[str], list[str]] = ([], [])

    def put(name: str, what: str, pair: tuple[Optional[Any], Optional[Any]]) -> None:
        for side, value in zip(sides, pair):
            if value is not None:
                side.append(f"{name}: {what}={value}\n")

    for topic in plan.create:
        put(topic.name, "partitions", (None, topic.partitions or "default"))
        put(topic.name, "replication_factor", (None, topic.factor or "default"))
        for key, value in sorted(topic.configs.items()):
            put(topic.name, key, (None, value))
    for name, counts in plan.grow.items():
        put(name, "partitions", counts)
    for name, changes in plan.configs.items():
        for key, values in changes.items():
            put(name, key, values)
    for name in plan.delete:
        put(name, "state", ("present", None))
    return {
        "before_header": "topics",
        "after_header": "topics",
        "before": "".join(sides[0]),
        "after": "".join(sides[1]),
    }


def shorten_messages(module: KafkaModule, messages: list[str], seen: Seen) -> list[str]:
    """Return the messages to print. With --diff that is all of them, because the diff has neither warnings nor problems."""
    return messages if module._diff else summarize_messages(messages, seen.bytes)


def plan_creation(missing: list[Declared], seen: Seen, allowed: Permissions, whole: TopicPlan) -> TopicPlan:
    """Plan only the missing topics, and warn about each topic that the `whole` plan would change."""
    differing = sorted({*whole.grow, *whole.configs, *whole.delete, *whole.factors})
    if len(differing) > LISTED:
        differing = list(dict.fromkeys([*whole.delete, *differing]))
    plan = replace(plan_topics(missing, seen, allowed), undeclared=whole.undeclared)
    plan.warnings += [
        f"topic {name} differs from kafka_topics and was left unchanged; run kraftops.kafka.topics"
        for name in differing
    ]
    return plan


def keep_topics(module: KafkaModule) -> TopicsResult:
    """Apply the declaration and return the module's result."""
    params = module.params
    topics = parse_topics(params["topics"])
    allowed = Permissions(
        params["allow_delete"], frozenset(params["confirm_data_loss"]), frozenset(params["confirm_delete"])
    )
    with first_current(ResourcesNode, module.read_bootstrap()) as node:
        seen = read_topics(node, topics)
        plan = plan_topics(topics, seen, allowed)
        undeclared = seen.names - {topic.name for topic in topics}
        others = sorted(name for name in undeclared if not name.startswith(INTERNAL))
        if params["create_only"]:
            topics = [topic for topic in topics if topic.name not in seen.names]
            plan = plan_creation(topics, seen, allowed, plan)
        if plan.problems or plan.delete:
            # The sizes of topics matter only now.
            seen = add_sizes(node, topics, seen)
            plan = plan_topics(topics, seen, allowed)
        plan.problems += find_objections(node, plan)
        if plan.problems:
            listed = "; ".join(shorten_messages(module, plan.problems, seen))
            message = f"nothing was changed, {len(plan.problems)} problem(s): {listed}"
            steps = list_steps([find_next_step(plan, params["cluster"])])
            module.fail_json(msg=message, problems=plan.problems, next_steps=steps)
        failures: list[str] = []
        if plan.changed and not module.check_mode:
            failures = apply_plan(node, plan) or wait_for_leaders(node, plan, params["timeout"])
            if not failures:
                plan.warnings += wait_for_replicas(node, plan, params["timeout"])
    result = result_of(plan, others)
    if failures:
        message = "; ".join(shorten_messages(module, failures, seen))
        module.fail_json(msg=message, problems=failures, next_steps=list_steps([DIAGNOSE]), **result)
    return {**result, "summary": shorten_messages(module, result["lines"], seen)}


def main() -> None:
    """Run the module."""
    topic = {
        "name": {"type": "str", "required": True},
        "partitions": {"type": "int"},
        "replication_factor": {"type": "int"},
        "config": {"type": "dict", "default": {}},
        "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    }
    options = {
        **BOOTSTRAP,
        "topics": {"type": "list", "elements": "dict", "required": True, "options": topic},
        "create_only": {"type": "bool", "default": False},
        "allow_delete": {"type": "bool", "default": False},
        "confirm_delete": {"type": "list", "elements": "str", "default": []},
        "confirm_data_loss": {"type": "list", "elements": "str", "default": []},
        "cluster": {"type": "str", "default": ""},
        "timeout": {"type": "int", "default": 30},
    }
    KafkaModule(options).run_action(add_next_steps(keep_topics))


if __name__ == "__main__":
    main()
