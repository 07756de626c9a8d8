#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Deprecated: report what the running Kafka process has loaded."""

from __future__ import annotations

DOCUMENTATION = r"""
module: loaded_state
short_description: (Deprecated) Report what the running Kafka process has loaded
version_added: 0.1.0
deprecated:
  removed_in: 2.0.0
  why: Its successor never returns a secret.
  alternative: Use M(kraftops.kafka.kafka_process_info).
description:
  - Reads the copies and digests that Kafka's unit stores at each start. Changes nothing.
extends_documentation_fragment: [kraftops.kafka.attributes]
options:
  unit: {description: The unit that runs Kafka., type: str, default: kafka.service}
  folder: {description: The folder with the copies., type: path, default: /run/kafka/loaded}
  config_folder: {description: The folder with the files that the next start would load., type: path, default: /etc/kafka}
  reveal:
    description: Return secret values instead of their digests. The task then needs C(no_log).
    type: bool
    default: false
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Read what Kafka has loaded
  kraftops.kafka.loaded_state:
"""

RETURN = r"""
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
        - C(file), C(loggers) with their levels, and C(sha256) of the loaded log configuration; or null.
        - C(appenders) is a digest of log4j.properties (3.9) without its levels, which are set live; empty for log4j2.
      type: dict
    java: {description: "C(path), C(version) and C(runtime_version) at the start; or null.", type: dict}
    kafka: {description: "C(class_path) and C(version) at the start; or null.", type: dict}
    files: {description: "Digests of the other files that were read at start, by path; or null.", type: dict}
    changed_files: {description: "Files among them that have changed since, except the unit's own; or null.", type: list}
    disk:
      description:
        - C(properties) and C(jvm_options) in O(config_folder) now; empty if there are none.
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

import os

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._deprecated.log_config import describe_log_config
from ..module_utils._host.info import read_text
from ..module_utils._host.process_report import report_process
from ..module_utils._host.process_state import CONFIG_FOLDER, FOLDER
from ..module_utils._steps.step import report_errors


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "unit": {"type": "str", "default": "kafka.service"},
            "folder": {"type": "path", "default": FOLDER},
            "config_folder": {"type": "path", "default": CONFIG_FOLDER},
            "reveal": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    params = module.params
    with report_errors(module):
        state = report_process(module, params["folder"], params["config_folder"], reveal=params["reveal"])
    if state["log_config"]:
        file = state["log_config"]["file"]
        text = read_text(os.path.join(params["folder"], file)) if file else ""
        details = describe_log_config(file, text)
        state["log_config"].update({"loggers": details["loggers"], "sha256": details["sha256"]})
    module.exit_json(changed=False, state=state)


if __name__ == "__main__":
    main()
