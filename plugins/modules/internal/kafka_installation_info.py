#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report the Kafka processes on a host, whoever has set them up."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_installation_info
short_description: Report the Kafka processes on a host, whoever has set them up
version_added: 0.1.0
description:
  - Finds the running Kafka processes, and reads how they were started, and the files and directories that they use.
  - Changes nothing, and sends no requests to Kafka.
  - Returns digests in place of secrets, and of everything that may be one.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  resources:
    description: Whether to read the topics, users, ACLs and quotas from the metadata log of each controller.
    type: bool
    default: false
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Adoption | Read this host
  kraftops.kafka.kafka_installation_info:
  register: __kafka_installations
"""

RETURN = r"""
old_programs:
  description: The real path of another installation's Kafka at or in F(/opt/kafka), or empty.
  returned: if the host could be read
  type: str
node_exporters:
  description: The C(address), C(port) and C(textfile_dir) of each running node exporter.
  returned: if the host could be read
  type: list
  elements: dict
processes:
  description: The Kafka processes, by their ids. Empty if none runs.
  returned: always
  type: list
  elements: dict
  contains:
    pid: {description: The process., type: int}
    user: {description: Its user., type: str}
    unit: {description: "Its systemd service, or empty.", type: str}
    unit_path: {description: "The file of that service, or empty.", type: str}
    is_packaged: {description: Whether that file is not in /etc/systemd/system., type: bool}
    host_name: {description: "The host's full name, which a listener without an address advertises.", type: str}
    own: {description: Whether the unit of this collection has started it., type: bool}
    version: {description: "The version that runs; Confluent's builds end in C(-ccs) or C(-ce). Empty if unknown.", type: str}
    homes: {description: "The folder that Kafka was unpacked to, and its name through a link.", returned: if known, type: list}
    resources:
      description: The C(topics), C(users), C(acls) and C(quotas), or the C(error) of reading them.
      returned: for a controller, with O(resources)
      type: dict
    open_files: {description: The number of its open files and connections., returned: if known, type: int}
    java_home: {description: "The Java installation, or empty.", type: str}
    jvm_options: {description: "The options of the JVM, from wherever Java has read them.", type: list}
    path: {description: The C(server.properties) with which it was started., type: str}
    changed: {description: Whether that file was changed after the start., type: bool}
    properties: {description: The properties in that file now., type: dict}
    metadata_log_dir: {description: The directory of the metadata log., type: str}
    log_dirs: {description: The directories of the data; one of them may be that of the metadata log., type: list}
    directories:
      description: >-
        All these directories, with C(cluster_id), C(node_id) and C(directory_id) of each; null for one that is
        not formatted.
      type: dict
    static_quorum: {description: Whether the voters are a list in each node's file (C(kraft.version) 0)., type: bool}
    security:
      description: The C(properties) of listeners and security, and the C(jaas) entries and C(stores), without secrets.
      type: dict
    time: {description: The time on the host in seconds since 1970., type: float}
    voters: {description: The ids of the voters in the metadata log; none if the quorum is static., type: list}
"""

import time

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._host.installation import describe_process, describe_quorum, describe_security, find_processes
from ...module_utils._host.node_exporter import find_node_exporters
from ...module_utils._host.old_files import find_old_programs
from ...module_utils._host.recorded_resources import read_resources
from ...module_utils._host.systemd import show_unit
from ...module_utils._results.installations import Installation, InstallationInfoResult


def find_unit_path(module: AnsibleModule, unit: str) -> str:
    """Return the file of a service, or an empty string."""
    return show_unit(unit, "FragmentPath").get("FragmentPath", "") if unit and module.get_bin_path("systemctl") else ""


def describe_installation(module: AnsibleModule, pid: int, words: list[str]) -> Installation:
    """Describe one process with its security, its quorum and its unit."""
    process = describe_process(pid, words)
    return {
        **process,
        "security": describe_security(pid, words),
        "time": time.time(),
        **describe_quorum(process),
        "unit_path": find_unit_path(module, process["unit"]),
    }


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec={"resources": {"type": "bool", "default": False}}, supports_check_mode=True)
    try:
        processes = [describe_installation(module, pid, words) for pid, words in find_processes().items()]
    except OSError as problem:
        module.fail_json(msg=f"Cannot read Kafka's files: {problem}")
    for process in processes if module.params["resources"] else ():
        if "controller" in process["properties"].get("process.roles", ""):
            process["resources"] = read_resources(process["metadata_log_dir"])
    result: InstallationInfoResult = {
        "changed": False,
        "processes": processes,
        "old_programs": find_old_programs(),
        "node_exporters": find_node_exporters(),
    }
    module.exit_json(**result)


if __name__ == "__main__":
    main()
