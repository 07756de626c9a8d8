#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report the state of a Kafka host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: host_info
short_description: Report the state of a Kafka host
version_added: 0.1.0
description:
  - Reads everything that the preflight checks and the identity of a cluster depend on, in one call.
  - Changes nothing, and reads the host in check mode too.
  - Runs through an action plugin of the same name, which adds the control node's time before and after the request.
  - If no module can run on the host (sudo, Python), the action does not fail; it returns the error in C(unread), without a report.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  questions:
    description:
      - Further options, as P(kraftops.kafka.preflight_questions#filter) returns them. The action plugin adds them to the others.
      - Ansible would call that filter again for each single option.
    type: dict
    default: {}
  directories:
    description: Kafka's directories on this host.
    type: list
    elements: path
    default: []
  log_dir:
    description: Directory of Kafka's own logs.
    type: path
  ports:
    description: TCP ports that must be free on this host, or used by the collection's own units.
    type: list
    elements: int
    default: []
  units:
    description: The collection's own services; all their listeners are reported, on any port.
    type: list
    elements: str
    default: []
  plaintext_port:
    description: The port of the node's listener without TLS for clients; 0 for none.
    type: int
    default: 0
  names:
    description: Names and addresses that this host must be able to resolve.
    type: list
    elements: str
    default: []
  users:
    description: System users that the collection creates on this host, each with a group of the same name.
    type: list
    elements: str
    default: []
  tls_dir:
    description: Folder of the cluster's certificate authority on the control node, which the action plugin reads.
    type: str
    default: ""
  certificates:
    description: Certificates of this host, each with C(path) and C(trust). The action plugin adds what the control node has for them.
    type: list
    elements: dict
    default: []
  listener_certificates:
    description: The certificates of single listeners on the control node. Only the action plugin reads them.
    type: list
    elements: dict
    default: []
  java_home:
    description: The Java installation for Kafka; empty for the one that the role installs.
    type: str
    default: ""
  java_options:
    description: JVM options to try on that Java, if it is installed. They must have no effect outside the JVM.
    type: list
    elements: str
    default: []
  status:
    description: Whether to read the node's status too, which saves the playbook C(status) another task. Needs O(log_dir).
    type: bool
    default: false
  system:
    description: What the inventory adds to the table of systems, in C(like), C(packages) and C(programs).
    type: dict
    default: {}
  roles:
    description: The components that the run sets up on this host. The action plugin puts their packages into O(packages).
    type: list
    elements: str
    default: []
  sources:
    description: Names, addresses and networks that connect to this host. They are resolved only if a firewall runs.
    type: list
    elements: str
    default: []
  packages:
    description: Packages as the roles name them. The package manager is asked whether it could install those that are missing.
    type: list
    elements: str
    default: []
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Preflight | Read the hosts
  kraftops.kafka.host_info:
    directories: [/var/lib/kafka/data]
    ports: [9092]
    names: [broker-1, broker-2]
"""

RETURN = r"""
node:
  description: What M(kraftops.kafka.kafka_node_info) returns.
  returned: with O(status)
  type: dict
report:
  description: Everything that was read.
  returned: always
  type: dict
  contains:
    os: {description: "C(id), C(version) and C(name) from os-release.", type: dict}
    system: {description: The value of O(system)., type: dict, returned: if that is set}
    roles: {description: The value of O(roles)., type: list, returned: if that is set}
    packages:
      description:
        - The C(manager), and the missing packages in C(wanted), each with its name in O(packages).
        - C(unknown) are those that no repository has. C(error) is any other obstacle, C(unasked) why there is no answer.
      type: dict
      returned: if one of O(packages) is missing
    hardening:
      description: Whether C(selinux), C(fapolicyd) and C(fips) restrict the host, and C(noexec), the mount point of each such folder.
      type: dict
      returned: if any of them does
    firewall:
      description: The C(running) firewalls with their zones and rules, the C(routes), and the networks of C(sources); or an C(error).
      type: dict
      returned: if firewalld or ufw runs
    machine: {description: The kernel's name of the architecture., type: str}
    identity:
      description: >-
        The machine's identity: C(machine_id), C(boot_id), C(namespaces) and C(hardware), the addresses of its network devices.
      type: dict
    users: {description: "Existing users of O(users): C(uid), C(gid), C(group), C(home) and C(shell).", type: dict}
    groups: {description: "Existing groups with names in O(users): C(gid) and C(members).", type: dict}
    cpus: {description: Available processors., type: int}
    max_map_count: {description: The live value of C(vm.max_map_count)., type: int, returned: if it can be read}
    memory_bytes: {description: Available memory in bytes., type: int}
    is_shared: {description: This is a container without a memory limit., returned: if so, type: bool}
    buffer_limits: {description: The live C(net.core.rmem_max) and C(net.core.wmem_max)., returned: if they can be read, type: dict}
    crash_kernel_bytes: {description: Memory that is set aside for kdump., returned: if there is any, type: int}
    cloud_init_names: {description: The O(names) that cloud-init will erase from F(/etc/hosts)., returned: if there are any, type: list}
    container: {description: "Kind of container, empty on a machine.", type: str}
    clock: {description: C(time) in seconds since 1970 and C(synchronized)., type: dict}
    java_home: {description: The value of O(java_home)., type: str}
    java: {description: Java installations with C(home) and C(version)., type: list}
    java_refuses:
      description: The options of O(java_options) with which Java does not start, each with its reason.
      returned: if there are any
      type: dict
    names: {description: The addresses that each name resolves to on this host., type: dict}
    listeners: {description: The processes that listen on the requested ports., type: list}
    unprivileged_port: {description: The lowest port that unprivileged users may listen on., type: int}
    directories: {description: "Mount, space and identity of each directory.", type: list}
    log_filesystem:
      description: Mount point and space of the file system of O(log_dir), and the maximum size of the journal on it.
      type: dict
    manifest: {description: "This node's manifest, or null.", type: dict}
    kafka_active:
      description: Whether Kafka runs, as kafka.service, or as another unit on O(directories).
      type: bool
    kafka_masked: {description: Whether that unit is masked., type: bool}
    kafka_version: {description: "The running version of Kafka, or if stopped, the one that its files would start; or empty.", type: str}
    others:
      description: >-
        The Kafka processes that this collection has not started, with C(pid), C(user), C(unit), C(version), C(network), C(security)
        and directories.
      type: list
    network: {description: The properties that name the node's listeners and controllers., type: dict}
    clients: {description: The number of connections to O(plaintext_port) by the address of the client., type: dict}
    trust: {description: The certificates that the node trusts; empty without TLS., type: str}
    topic_sizes:
      description: The bytes of each topic, by the mount point of each disk that is short of space.
      returned: if there is such a disk, and Kafka does not run
      type: dict
    kafka_held:
      description: C(stopped) or C(controller) if M(kraftops.kafka.kafka_hold) holds the broker back, which then is not active.
      returned: while the broker is held
      type: str
    found:
      description: The C(files) and the names of the C(secrets) that the host keeps for a node of a found cluster.
      returned: if it keeps any
      type: dict
    old_files:
      description: The C(programs) of another installation in F(/opt/kafka), and its C(open_secrets) in F(/etc/kafka).
      returned: if there are any
      type: dict
    listener_findings:
      description: What is wrong with the files in O(listener_certificates), each as file, why, and what to do.
      returned: if that option is set
      type: list
    metadata_logs:
      description:
        - The directories other than the first of O(directories) that have a metadata log, also those that only the manifest lists.
        - Each has C(path), C(meta) and C(has_partitions).
      returned: if there is one
      type: list
    monitoring_tls: {description: Whether the host's node_exporter has TLS., type: bool}
    super_users: {description: "The super users of the running process, each with its type (C(User:shop)).", type: list}
    authority: {description: The certificate in O(tls_dir); empty if there is none., type: str}
    certificates:
      description:
        - Each of O(certificates), with what is C(installed), the ids of the C(trusted) authorities, and the files that have C(changed)
          since the start of Kafka.
        - From the control node, C(findings) (file, why, what to do), C(authorities), and C(subject), C(key) and C(root) of the next one.
      type: list
    proposal: {description: New random C(cluster_id) and C(directory_id) for a new cluster., type: dict}
"""

import os
import platform
from typing import Optional

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._base.identity import NODE_FILE, TRUST_FILE, list_certificates
from ...module_utils._base.monitoring_tls import WEB_FILE
from ...module_utils._firewall.host import report_firewalls
from ...module_utils._host import info as _node_report
from ...module_utils._host import log_filesystem as _log_filesystem
from ...module_utils._host import process_state as _loaded_state
from ...module_utils._host import restart_loop
from ...module_utils._host import storage as _storage
from ...module_utils._host.found_settings import list_kept_files
from ...module_utils._host.hardening import read_hardening
from ...module_utils._host.hold import read_hold
from ...module_utils._host.installation import find_others
from ...module_utils._host.java_options import find_refused
from ...module_utils._host.old_files import describe_old_files
from ...module_utils._host.operating_systems import System, choose_system
from ...module_utils._host.packages import ask_manager, find_missing
from ...module_utils._host.systemd import show_unit
from ...module_utils._host.topic_sizes import read_short_disks
from ...module_utils._results.host_report import (
    CertificateQuestion,
    CertificateTexts,
    Hardening,
    MissingPackages,
    ModuleReport,
    RareFacts,
    UnitFlags,
)
from ...module_utils._run.node_status import read_status

UNIT = "kafka.service"
EXPORTER_UNIT = "/etc/systemd/system/node_exporter.service"


def unit(module: AnsibleModule) -> UnitFlags:
    """Return whether the unit has a process (running, starting or stopping, but not in a loop of restarts) and whether it is masked."""
    if not module.get_bin_path("systemctl"):
        return {"kafka_active": False, "kafka_masked": False}
    state = show_unit(UNIT, f"{restart_loop.PROPERTIES},LoadState")
    return {
        "kafka_active": restart_loop.find_running_pid(state) > 0,
        "kafka_masked": _node_report.is_masked(UNIT, state.get("LoadState", "")),
    }


def read_certificate(item: CertificateQuestion, running: bool) -> CertificateTexts:
    """Return a certificate with the texts on this host, without the private key, and which files Kafka has not loaded."""
    paths = (item["path"], item["trust"])
    texts = ["\n".join(list_certificates(_node_report.read_text(path))) for path in paths]
    changed = _loaded_state.find_changed(paths) if running and item["path"] == NODE_FILE else []
    return {**item, "certificate": texts[0], "trusted": texts[1], "changed": changed}


def read_packages(system: System, names: list[str]) -> MissingPackages:
    """Return what the package manager says about the missing packages; nothing if none is missing."""
    role_names = {}
    for name in names:
        if name not in system.lacks:
            role_names.update(dict.fromkeys(system.name_packages([name]), name))
    wanted = {name: role_names[name] for name in find_missing(system.manager, list(role_names))}
    return {"manager": system.manager, "wanted": wanted, **ask_manager(system.manager, list(wanted))} if wanted else {}


def try_options(java_home: str, options: list[str]) -> dict[str, str]:
    """Return the options that Java refuses; none if it is not installed yet, or does not answer in time."""
    try:
        return find_refused(f"{java_home}/bin/java", options) if java_home and options else {}
    except OSError:
        return {}


def read_rare_facts(
    module: AnsibleModule, system: Optional[System], java_home: str, held: str, hardening: Hardening
) -> RareFacts:
    """Read the parts of the report that are left out if they are empty."""
    params = module.params
    facts: RareFacts = {}
    if params["system"]:
        facts["system"] = params["system"]
    if params["roles"]:
        facts["roles"] = params["roles"]
    if held:
        facts["kafka_held"] = held
    facts.update(read_settings(params["names"]))
    facts.update(read_leftovers(params["directories"]))
    if system and (packages := read_packages(system, params["packages"])):
        facts["packages"] = packages
    if firewall := report_firewalls(params["sources"]):
        facts["firewall"] = firewall
    if refused := try_options(java_home, params["java_options"]):
        facts["java_refuses"] = refused
    if any(hardening.values()):
        facts["hardening"] = hardening
    return facts


def read_settings(names: list[str]) -> RareFacts:
    """Read the settings of the kernel and of cloud-init."""
    facts: RareFacts = {}
    if map_count := _node_report.read_map_count():
        facts["max_map_count"] = map_count
    if crash_size := _node_report.read_crash_size():
        facts["crash_kernel_bytes"] = crash_size
    if limits := _node_report.read_buffer_limits():
        facts["buffer_limits"] = limits
    if erased := _node_report.find_cloud_init_names(names):
        facts["cloud_init_names"] = erased
    return facts


def read_leftovers(directories: list[str]) -> RareFacts:
    """Read what remains of another installation, or of an earlier layout of the directories."""
    facts: RareFacts = {}
    if kept := list_kept_files():
        facts["found"] = kept
    if old_files := describe_old_files():
        facts["old_files"] = old_files
    if logs := _storage.find_metadata_logs(directories):
        facts["metadata_logs"] = logs
    return facts


def report(module: AnsibleModule) -> ModuleReport:
    """Read everything."""
    table, state, log_dir = _storage.read_mounts(), unit(module), module.params["log_dir"]
    others, held = find_others(), read_hold()
    running = state["kafka_active"] and not held
    predecessors = [other for other in others if other["metadata_log_dir"] in module.params["directories"]]
    release, hardening = _node_report.operating_system(), read_hardening(table)
    system = choose_system(release, module.params["system"])
    java_home = module.params["java_home"] or (system.java_home(platform.machine()) if system else "")
    rare = read_rare_facts(module, system, java_home, held, hardening)
    if not running and (sizes := read_short_disks(module.params["directories"])):
        rare["topic_sizes"] = sizes
    if _node_report.shares_machine(table):
        rare["is_shared"] = True
    return {
        "os": release,
        **rare,
        "machine": platform.machine(),
        "identity": _node_report.machine_identity(),
        "users": _node_report.find_users(module.params["users"]),
        "groups": _node_report.find_groups(module.params["users"]),
        "cpus": len(os.sched_getaffinity(0)),
        "memory_bytes": _node_report.memory_bytes(),
        "container": _node_report.find_container(),
        "java_home": module.params["java_home"],
        "java": _node_report.java_installations(java_home),
        "names": {name: _node_report.resolve_name(name) for name in module.params["names"]},
        "listeners": _node_report.find_listeners(module.params["ports"], module.params["units"]),
        "unprivileged_port": _node_report.unprivileged_port(),
        "directories": _storage.describe_directories(module.params["directories"], table),
        "log_filesystem": _log_filesystem.log_filesystem(log_dir) if log_dir else None,
        "manifest": _storage.read_manifest(),
        **state,
        "kafka_active": running or bool(predecessors),
        "kafka_version": predecessors[0]["version"] if predecessors else _loaded_state.kafka_version(running),
        "others": others,
        "network": predecessors[0]["network"] if predecessors else _loaded_state.read_network(running),
        "clients": _node_report.find_clients(module.params["plaintext_port"]),
        "trust": "".join(f"{item}\n" for item in list_certificates(_node_report.read_text(TRUST_FILE))),
        "certificates": [read_certificate(item, running) for item in module.params["certificates"]],
        "monitoring_tls": WEB_FILE in _node_report.read_text(EXPORTER_UNIT),
        "super_users": _loaded_state.read_super_users() if running else [],
        "proposal": {"cluster_id": _storage.random_id(), "directory_id": _storage.random_id()},
        "clock": _node_report.read_clock(),
    }


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "questions": {"type": "dict", "default": {}},
            "directories": {"type": "list", "elements": "path", "default": []},
            "log_dir": {"type": "path"},
            "ports": {"type": "list", "elements": "int", "default": []},
            "units": {"type": "list", "elements": "str", "default": []},
            "plaintext_port": {"type": "int", "default": 0},
            "names": {"type": "list", "elements": "str", "default": []},
            "users": {"type": "list", "elements": "str", "default": []},
            "tls_dir": {"type": "str", "default": ""},
            "certificates": {"type": "list", "elements": "dict", "default": []},
            "listener_certificates": {"type": "list", "elements": "dict", "default": []},
            "java_home": {"type": "str", "default": ""},
            "java_options": {"type": "list", "elements": "str", "default": []},
            "status": {"type": "bool", "default": False},
            "system": {"type": "dict", "default": {}},
            "roles": {"type": "list", "elements": "str", "default": []},
            "sources": {"type": "list", "elements": "str", "default": []},
            "packages": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    params = module.params
    try:
        node = {"node": {"status": read_status(params["directories"], params["log_dir"])}} if params["status"] else {}
        module.exit_json(changed=False, report=report(module), **node)
    except (OSError, ValueError) as problem:
        module.fail_json(msg=str(problem))


if __name__ == "__main__":
    main()
