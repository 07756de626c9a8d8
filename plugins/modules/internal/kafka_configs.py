#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Change dynamic configs of a running cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_configs
short_description: Change dynamic configs of a running Kafka cluster
version_added: 0.1.0
description:
  - Sets and deletes dynamic configs through the admin API, in the given order, and reads them back until every node uses them.
  - First validates each operation on every affected server (C(validate_only)); after a single refusal, nothing is changed anywhere.
    Controllers accept any value without a check, so the module checks type and size for them.
  - An operation that is already in effect is not a change. Kafka does not return secrets, so setting one always is.
  - Skips brokers that are not serving and reports them in RV(silent); they read their file at their next start. The same applies to a
    node that stops answering after a cluster-wide change was stored.
  - Runs on any host that can reach the nodes.
extends_documentation_fragment:
  - kraftops.kafka.audience.internal
  - kraftops.kafka.attributes.diff
  - kraftops.kafka.deprecated.configs
  - kraftops.kafka.digests
requirements: [kafka-python, which the role P(kraftops.kafka.kafka#role) installs on every node]
options:
  nodes:
    description: All nodes of the cluster, as the filter P(kraftops.kafka.cluster_nodes#filter) returns them. Required with O(operations).
    type: list
    elements: dict
    suboptions:
      name: {description: The node's name., type: str, required: true}
      node_id: {description: The node's id., type: int, required: true}
      broker: {description: Its listener as a broker; empty for a pure controller., type: str, default: ""}
      controller: {description: Its controller listener; empty for a pure broker., type: str, default: ""}
      available: {description: Whether it can be relied on., type: bool, default: true}
  timeout: {description: Seconds to wait until every node uses the changes., type: int, default: 30}
  operations:
    description:
      - The operations, in order, in the format of P(kraftops.kafka.cluster_plans#filter).
      - Consecutive operations with the same scope and id are sent in one request, which Kafka accepts as a whole or not at all.
      - A task that sets a secret needs C(no_log), because Ansible itself shows the arguments with C(-vvv).
    type: list
    elements: dict
    suboptions:
      scope:
        description:
          - V(cluster) is the value of all nodes without their own value. A combined node is a V(broker).
          - A V(controller) can have its own dynamic values from Kafka 4.3.
        type: str
        choices: [cluster, broker, controller]
        required: true
      id:
        description: The node's id, required unless O(operations[].scope=cluster).
        type: int
      key: {description: The property., type: str, required: true}
      operation: {description: What to do with its dynamic value., type: str, choices: [set, delete], required: true}
      value:
        description: The new value, required with O(operations[].operation=set); a string, number, boolean or list.
        type: raw
  secrets:
    description:
      - Properties with secret values that their names do not reveal, as returned by the filter
        P(kraftops.kafka.server_properties#filter).
      - They are reported as digests.
      - With the deprecated O(bootstrap), it has secret values instead, in the form of O(brokers).
    type: list
    elements: str
    default: []
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: ConfigChange | Keep messages for ten days
  kraftops.kafka.kafka_configs:
    nodes: "{{ kafka_model | kraftops.kafka.cluster_nodes('orders') }}"
    operations:
      - {scope: cluster, key: log.retention.ms, operation: set, value: 864000000}

- name: ConfigChange | Give one broker more threads, and let the others use their files again
  kraftops.kafka.kafka_configs:
    nodes: "{{ kafka_model | kraftops.kafka.cluster_nodes('orders') }}"
    operations:
      - {scope: broker, id: 11, key: num.io.threads, operation: set, value: 16}
      - {scope: cluster, key: num.io.threads, operation: delete}
"""

RETURN = r"""
changes:
  description:
    - The values that were set or deleted (C(to) is null); C(from) is the previous dynamic value. Digests replace secrets.
    - After a failure, the changes that were stored before it.
  returned: always
  type: list
  elements: dict
  sample: [{"resource": "broker 11", "key": "num.io.threads", "from": null, "to": "16"}]
silent:
  description: Skipped nodes by id, with the reason.
  returned: success
  type: dict
  sample: {"12": "not serving"}
foreign:
  description: Dynamic values that are neither declared nor managed, each with C(resource), C(key) and C(value).
  returned: with the deprecated O(bootstrap)
  type: list
  elements: dict
notes: {description: The same as text., returned: success, type: list, elements: str}
waited_seconds:
  description: How long it took until every node used the changes.
  returned: when something was changed
  type: float
"""

import time
from collections.abc import Iterable, Mapping

from ansible.module_utils.basic import _load_params

from ...module_utils._admin.module import NODES, KafkaModule
from ...module_utils._admin.node import AdminError
from ...module_utils._base.errors import InputError
from ...module_utils._base.secrets import use_key
from ...module_utils._config.property_types import canonical_value, text_of
from ...module_utils._deprecated import declared_configs
from ...module_utils._planning.apply_operations import (
    ClusterEndpoints,
    apply_changes,
    find_endpoints,
    find_refusals,
    read_configs,
    wait_until_live,
)
from ...module_utils._planning.operation import CLUSTER, CONTROLLER, DELETE, SCOPES, SET, Operation
from ...module_utils._planning.operation_effects import ConfigChange, ConfigSnapshot, find_changes
from ...module_utils._results.plan import ConfigsResult, LiveChange, PlannedOperation


def read_operation(number: int, given: PlannedOperation) -> Operation:
    """Return an operation, with its value in Kafka's canonical spelling."""
    scope, key = given["scope"], given["key"]
    node_id = None if scope == CLUSTER else given["id"]
    if scope != CLUSTER and node_id is None:
        raise InputError(f"operations[{number}], {key}: id is missing; scope {scope} needs the node's id")
    if given["operation"] != SET:
        return Operation(scope, node_id, key)
    try:
        return Operation(scope, node_id, key, canonical_value(key, text_of(given["value"])))
    except ValueError as problem:
        raise InputError(f"operations[{number}], {key}: value {problem}") from problem


def check_controllers(operations: list[Operation], endpoints: ClusterEndpoints) -> None:
    """Raise InputError for an operation on a controller whose address is unknown."""
    for operation in operations:
        if operation.scope == CONTROLLER and not endpoints.serves(operation):
            raise InputError(f"nodes has no controller {operation.node_id}; if it is also a broker, use scope broker")


def format_diff(changes: list[LiveChange]) -> dict[str, str]:
    """Return the changes for Ansible's `--diff`."""
    before = after = ""
    for change in changes:
        name = f"{change['resource']}: {change['key']}"
        if change["from"] is not None:
            before += f"{name}={change['from']}\n"
        if change["to"] is not None:
            after += f"{name}={change['to']}\n"
    return {"before_header": "dynamic", "after_header": "dynamic", "before": before, "after": after}


def describe_silent(endpoints: ClusterEndpoints, silent: Mapping[int, str]) -> ConfigsResult:
    """Return the nodes that did not answer, as data and as text."""
    notes = [
        f"{endpoints.name(node_id)} did not answer: {why}. It applies the stored values once it follows the controllers again"
        for node_id, why in silent.items()
    ]
    return {"silent": {str(node_id): why for node_id, why in silent.items()}, "notes": notes}


def report_changes(endpoints: ClusterEndpoints, changes: list[ConfigChange]) -> ConfigsResult:
    """Return the module's result for these changes."""
    reported = [change.as_dict(endpoints.name(change.operation.node_id)) for change in changes]
    return {"changed": bool(reported), "changes": reported, "diff": format_diff(reported)}


def store_changes(module: KafkaModule, endpoints: ClusterEndpoints, changes: list[ConfigChange]) -> Mapping[int, str]:
    """Store the changes and wait until every node uses them; return the nodes that did not answer in the end.

    An error ends the module, and the result has the changes that were stored before it.
    """
    stored: list[ConfigChange] = []
    try:
        for group in apply_changes(endpoints, changes):
            stored += group
        waited = wait_until_live(endpoints, changes, module.params["timeout"])
    except AdminError as problem:
        where = f"stopped after {len(stored)} of {len(changes)} changes: " if stored else ""
        module.fail_json(msg=f"{where}{problem}", **report_changes(endpoints, stored))
    if waited.missing:
        text = f"the changes were stored, but after {module.params['timeout']} s: " + "; ".join(waited.missing)
        module.fail_json(msg=text, **report_changes(endpoints, changes), **describe_silent(endpoints, waited.silent))
    return waited.silent


def carry_out(
    module: KafkaModule,
    endpoints: ClusterEndpoints,
    snapshot: ConfigSnapshot,
    changes: list[ConfigChange],
    absent: Iterable[int],
) -> ConfigsResult:
    """Validate and store the changes, and return the module's result; `absent` are the nodes in the options that do not serve."""
    answering = endpoints.only(snapshot.nodes)
    refused = find_refusals(answering, snapshot, changes)
    if refused:
        module.fail_json(msg="nothing was changed: " + "; ".join(refused), refused=refused, changes=[])
    silent = {**dict.fromkeys(absent, "not serving"), **snapshot.silent}
    result = report_changes(endpoints, changes)
    if changes and not module.check_mode:
        start = time.monotonic()
        silent.update(store_changes(module, answering, changes))
        result["waited_seconds"] = round(time.monotonic() - start, 1)
    return {**result, **describe_silent(endpoints, silent)}


def change_configs(module: KafkaModule) -> ConfigsResult:
    """Apply the operations and return the module's result."""
    params = module.params
    operations = [read_operation(number, given) for number, given in enumerate(params["operations"])]
    endpoints = find_endpoints(list(module.read_listeners("broker").values()), module.read_listeners("controller"))
    check_controllers(operations, endpoints)
    snapshot = read_configs(endpoints)
    answering = endpoints.only(snapshot.nodes)
    changes = find_changes(filter(answering.serves, operations), snapshot, frozenset(params["secrets"]))
    absent = {
        operation.node_id
        for operation in operations
        if operation.node_id is not None and not endpoints.serves(operation)
    }
    return carry_out(module, endpoints, snapshot, changes, absent)


def change_declared(module: KafkaModule) -> ConfigsResult:
    """Apply the deprecated options and return the module's result."""
    module.deprecate(declared_configs.WARNING, version="2.0.0", collection_name="kraftops.kafka")
    declared = declared_configs.read_declared(module.params)
    controllers = {node: module.parse_endpoint("controllers", text) for node, text in declared.controllers.items()}
    endpoints = find_endpoints(module.read_bootstrap(), controllers)
    snapshot = read_configs(endpoints)
    changes = declared_configs.plan_declared(declared, snapshot)
    others = report_changes(endpoints, declared_configs.find_foreign(declared, snapshot))["changes"]
    foreign = [{"resource": item["resource"], "key": item["key"], "value": item["from"]} for item in others]
    return {
        **carry_out(module, endpoints, snapshot, changes, declared.nodes.keys() - snapshot.nodes.keys()),
        "foreign": foreign,
    }


def main() -> None:
    """Run the module."""
    operation = {
        "scope": {"type": "str", "choices": list(SCOPES), "required": True},
        "id": {"type": "int"},
        "key": {"type": "str", "required": True, "no_log": False},
        "operation": {"type": "str", "choices": [SET, DELETE], "required": True},
        "value": {"type": "raw"},
    }
    # AnsibleModule logs the arguments as it reads them, so it must know before whether `secrets` has values.
    given = _load_params() or {}
    is_old = given.get("bootstrap") is not None
    has_values = is_old or isinstance(given.get("secrets"), dict)
    names = {"type": "list", "elements": "str", "default": [], "no_log": False}
    options = {
        **declared_configs.OPTIONS,
        "nodes": {**NODES["nodes"], "required": False},
        "operations": {"type": "list", "elements": "dict", "options": operation},
        "secrets": declared_configs.SECRETS if has_values else names,
        "timeout": {"type": "int", "default": 30},
        "digest_key": {"type": "str", "no_log": True},
    }
    module = KafkaModule(
        options,
        required_one_of=[("operations", "bootstrap")],
        required_together=[("operations", "nodes")],
        mutually_exclusive=[("operations", name) for name in declared_configs.OPTIONS],
    )
    use_key(module.params["digest_key"])
    module.run_action(change_declared if is_old else change_configs)


if __name__ == "__main__":
    main()
