#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report what the running Kafka process has loaded."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_process_info
short_description: Report what the running Kafka process has loaded
version_added: 0.1.0
description:
  - Reads the copies and digests that Kafka's unit stores at each start in C(/run/kafka/loaded), and compares the unit with systemd's
    state and with its file. The result always describes the running process, however it was started.
  - Changes nothing.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.digests]
options:
  unit:
    description: The unit that runs Kafka. For one of another installation, the properties are those in its file.
    type: str
    default: kafka.service
  secrets:
    description:
      - Properties with secret values that their names do not reveal, as returned by the filter
        P(kraftops.kafka.server_properties#filter).
    type: list
    elements: str
    default: []
  named: {description: "Whether the run names this host, as for M(kraftops.kafka.kafka_restart_request).", type: bool, default: false}
  address:
    description: A listener of this node. With it, a running node is also asked for its live configs, which saves a run another task.
    type: str
    default: ""
  node_id: {description: The id of this node; needed with O(address)., type: int}
  keys: {description: The properties to ask for besides those in the node's files., type: list, elements: str, default: []}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Plan | Read what Kafka has loaded
  kraftops.kafka.kafka_process_info:
  register: __kafka_loaded
"""

RETURN = r"""
live:
  description: C(configs) and C(reason), as M(kraftops.kafka.kafka_config_info) returns them.
  returned: with O(address), if Kafka runs
  type: dict
state:
  description: The state of the process and its unit.
  returned: always
  type: dict
  contains:
    running: {description: Whether the unit has a process., type: bool}
    active_state: {description: "State in systemd, such as C(active) or C(failed).", type: str}
    pid: {description: "The process id, 0 if there is none.", type: int}
    started: {description: Start time in seconds since 1970; 0 for never., type: float}
    started_monotonic: {description: Start time in microseconds since boot; identifies the start., type: int}
    invocation: {description: systemd's id of this start., type: str}
    restarts: {description: How often systemd has restarted it automatically., type: int}
    known: {description: Whether there are copies from this start., type: bool}
    why: {description: Why there are none., type: str}
    properties: {description: "The loaded server.properties, or null.", type: dict}
    jvm_options: {description: "The loaded JVM options in order, or null.", type: list}
    log_config:
      description:
        - C(file), the name of the loaded log configuration; or null.
        - C(appenders) is a digest of log4j.properties (3.9) without its levels, which are set live; empty for log4j2.
      type: dict
    java: {description: "C(path), C(version) and C(runtime_version) at the start; or null.", type: dict}
    java_update: {description: The versions C(running) and C(installed)., returned: if Java has been replaced since the start, type: dict}
    kafka: {description: "C(class_path) and C(version) at the start; or null.", type: dict}
    files: {description: "Digests of the other files that were read at start, by path; or null.", type: dict}
    changed_files: {description: "Files among them that have changed since, except the unit's own; or null.", type: list}
    disk:
      description:
        - C(properties) and C(jvm_options) in C(/etc/kafka) now; empty if there are none.
        - C(appenders), the digest of log4j.properties there without its levels.
        - C(dynamic_keys), the properties whose dynamic values the collection has set.
      type: dict
    unit:
      description: The unit.
      type: dict
      contains:
        state: {description: "State in systemd, such as C(enabled) or C(masked).", type: str}
        path: {description: The unit file., type: str}
        need_daemon_reload: {description: Whether the files changed since systemd read them., type: bool}
        drop_ins: {description: Drop-ins that systemd knows., type: list}
        digest: {description: "The digest of the unit's text in the C(process), in C(systemd) and in the C(file).", type: dict}
        file_edited: {description: Whether the digest in the file does not match its text, type: bool}
        process_read_older:
          description: Whether the files were newer than systemd's state when it started the process; null if unknown.
          type: bool
        changed_since_start:
          description: The unit file and drop-ins that were changed, added or removed since the start; null if unknown.
          type: list
        pending:
          description: The differences between the running process and the current unit files, as text; empty if there are none.
          type: list
"""

from typing import Any

from ...module_utils._admin.module import KafkaModule
from ...module_utils._admin.requested_configs import read_configs
from ...module_utils._base.secrets import use_key
from ...module_utils._host import process_state
from ...module_utils._host.process_report import report_process
from ...module_utils._results.process_info import ProcessInfoResult
from ...module_utils._steps.step import report_errors


def read_process(module: KafkaModule) -> ProcessInfoResult:
    """Return the module's result."""
    params = module.params
    use_key(params["digest_key"])
    with report_errors(module):
        state = report_process(module, process_state.FOLDER, process_state.CONFIG_FOLDER, params["secrets"])
    result: ProcessInfoResult = {"changed": False, "state": state}
    if params["address"] and state["running"]:
        keys = {*params["keys"], *state["disk"]["properties"], *(state["properties"] or ())}
        result["live"] = read_configs(module.read_address(), params["node_id"], keys, params["secrets"])
    return result


def main() -> None:
    """Run the module."""
    texts = {"type": "list", "elements": "str", "default": [], "no_log": False}
    options: dict[str, dict[str, Any]] = {
        "unit": {"type": "str", "default": "kafka.service"},
        "secrets": texts,
        "named": {"type": "bool", "default": False},
        "digest_key": {"type": "str", "no_log": True},
        "address": {"type": "str", "default": ""},
        "node_id": {"type": "int"},
        "keys": texts,
    }
    KafkaModule(options).run_action(read_process)


if __name__ == "__main__":
    main()
