# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What host_info returns."""

from __future__ import annotations

from typing import Any, Optional, TypedDict

from .directories import Directory, Manifest, OtherMetadataLog
from .installations import OtherProcess
from .node_status import NodeInfoResult
from .task import TaskResult


class OsRelease(TypedDict):
    """The operating system, from os-release(5)."""

    id: str
    version: str
    name: str


class DeclaredSystem(TypedDict, total=False):
    """What the inventory says about a host's operating system."""

    like: str
    packages: dict[str, str | list[str]]
    programs: dict[str, str]


class MachineIdentity(TypedDict):
    """What distinguishes a machine from all others."""

    machine_id: str
    boot_id: str
    namespaces: str
    hardware: list[str]


class HostUser(TypedDict):
    """An existing user."""

    uid: int
    gid: int
    group: str
    home: str
    shell: str


class HostGroup(TypedDict):
    """An existing group."""

    gid: int
    members: list[str]


class JavaInstallation(TypedDict):
    """A JDK or JRE with its feature version."""

    home: str
    version: int


class ResolvedName(TypedDict):
    """The addresses of a name, or why it has none."""

    addresses: list[str]
    error: str


class _PortListener(TypedDict):
    port: int
    user: str
    pid: int
    command: str
    unit: str


class PortListener(_PortListener, total=False):
    """The process that listens on a port; `pid` is 0 if it is not visible."""

    program: str


class _HostClock(TypedDict):
    time: float
    synchronized: bool


class HostClock(_HostClock, total=False):
    """A host's time. The action adds the control node's times before and after the call."""

    asked: float
    answered: float


class LogFilesystem(TypedDict):
    """The file system of Kafka's own logs."""

    path: str
    mountpoint: str
    size_bytes: int
    free_bytes: int
    journal_bytes: int


class Hardening(TypedDict, total=False):
    """What a hardened host forbids."""

    selinux: bool
    fapolicyd: bool
    fips: bool
    noexec: dict[str, str]


class OldFiles(TypedDict, total=False):
    """What another installation has left in the collection's folders."""

    programs: str
    open_secrets: list[str]


class KeptFiles(TypedDict, total=False):
    """The copied stores, and the names of the stored secrets, of a node with `kafka_security: found`."""

    files: list[str]
    secrets: list[str]


class PackageObstacles(TypedDict, total=False):
    """What stands in the way of installing packages."""

    unknown: list[str]
    error: str
    unasked: str


class MissingPackages(PackageObstacles, total=False):
    """The packages that a host lacks; `wanted` maps the system's names to those in the roles."""

    manager: str
    wanted: dict[str, str]


class FirewallReport(TypedDict, total=False):
    """The running firewalls, each for `read_firewall`, or the `error` of one."""

    running: list[dict[str, Any]]
    routes: list[list[str]]
    sources: dict[str, list[str]]
    error: str


class CertificateFacts(TypedDict, total=False):
    """One certificate. An installed one has the id of its `root`; an authority `waits` if it will sign next."""

    id: str
    subject: str
    issuer: str
    begins: float
    ends: float
    root: str
    waits: bool


class CertificateQuestion(TypedDict):
    """A CertificateOwner as an option of host_info."""

    host: str
    cluster: str
    mode: str
    folder: str
    file: str
    path: str
    trust: str
    name: str
    names: list[str]
    principals: list[str]


class CertificateOnHost(CertificateQuestion):
    """An owner with those of its files that have `changed` since Kafka started."""

    changed: list[str]


class CertificateTexts(CertificateOnHost, total=False):
    """The content of these files. The module returns it, and the action replaces it with a description."""

    certificate: str
    trusted: str


class SuppliedCertificate(TypedDict):
    """What the control node has for an owner. Each finding is a path, why, and what to do."""

    findings: list[tuple[str, str, str]]
    key: str
    subject: str
    root: str
    authorities: list[CertificateFacts]


class InstalledCertificate(TypedDict):
    """A host's certificate, empty if it has none, and the ids of the authorities that it trusts."""

    installed: CertificateFacts
    trusted: list[str]


class HostCertificate(CertificateOnHost, SuppliedCertificate, InstalledCertificate):
    """One certificate, on its host and on the control node."""


class Proposal(TypedDict):
    """Random ids, in case the cluster is new."""

    cluster_id: str
    directory_id: str


class UnitFlags(TypedDict):
    """Whether Kafka has a process, and whether its unit is masked."""

    kafka_active: bool
    kafka_masked: bool


class RareFacts(TypedDict, total=False):
    """The parts of a report that are left out if they are empty."""

    system: DeclaredSystem
    roles: list[str]
    kafka_held: str
    topic_sizes: dict[str, dict[str, int]]
    max_map_count: int
    crash_kernel_bytes: int
    is_shared: bool
    buffer_limits: dict[str, int]
    cloud_init_names: list[str]
    found: KeptFiles
    old_files: OldFiles
    metadata_logs: list[OtherMetadataLog]
    packages: MissingPackages
    firewall: FirewallReport
    java_refuses: dict[str, str]
    hardening: Hardening


class LaterFacts(RareFacts, total=False):
    """The parts of a report that the first release did not have."""

    identity: MachineIdentity
    users: dict[str, HostUser]
    groups: dict[str, HostGroup]
    unprivileged_port: int
    others: list[OtherProcess]
    network: dict[str, str]
    clients: dict[str, int]
    trust: str
    monitoring_tls: bool
    super_users: list[str]


class HostFacts(LaterFacts):
    """What the action passes on from the module."""

    kafka_active: bool
    kafka_masked: bool
    os: OsRelease
    machine: str
    cpus: int
    memory_bytes: int
    container: str
    java_home: str
    java: list[JavaInstallation]
    names: dict[str, ResolvedName]
    listeners: list[PortListener]
    directories: list[Directory]
    log_filesystem: Optional[LogFilesystem]
    manifest: Optional[Manifest]
    kafka_version: str
    proposal: Proposal
    clock: HostClock


class ModuleReport(HostFacts):
    """The report as it leaves the host."""

    certificates: list[CertificateTexts]


class HostReport(HostFacts, total=False):
    """The report with what only the control node knows."""

    certificates: list[HostCertificate]
    authority: str
    listener_findings: list[tuple[str, str, str]]


class HostInfoResult(TaskResult, total=False):
    """The result of host_info. If the module could not run, `unread` has Ansible's error in place of the report."""

    report: HostReport
    node: NodeInfoResult
    unread: dict[str, str]
    item: str
    """In a loop, the host that was read."""


class OtherReports(TaskResult, total=False):
    """The result of the loop over the nodes outside the limit of a run."""

    results: list[HostInfoResult]
