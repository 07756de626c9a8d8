# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: what a host's operating system provides, and where."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _host_system
short_description: Find the package manager and the programs of a host's operating system
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Looks up the host in the table of supported systems, which the preflight also uses.
options:
  _input:
    description: What M(kraftops.kafka.host_info) reports, or nothing; C(os), C(machine), C(system) and C(hardening) are read.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Show which Java is installed
  ansible.builtin.debug:
    msg: "{{ (__kafka_report.report | kraftops.kafka.host_system).java_packages }}"
"""

RETURN = r"""
_value:
  description: >-
    C(java_packages), the packages with Java for Kafka, and C(java_home), where they install it. Both are empty on an unsupported
    system. C(mtail_has_limit) and C(mtail_hides_profiler) say what its mtail can do.
    C(manager) and C(upgrade_release) are for M(kraftops.kafka.system_packages), and C(openssl_packages) have that program.
    C(programs) has the path of each program, and C(selinux) is whether SELinux confines rsyslog and stunnel.
  type: dict
"""

from typing import Any, TypedDict

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._host.operating_systems import JAVA, SYSTEMS, choose_system
from ansible_collections.kraftops.kafka.plugins.module_utils._results.host_report import (
    DeclaredSystem,
    Hardening,
    HostReport,
)


class HostSystem(TypedDict):
    """What roles need to know about the system of a host."""

    java_packages: list[str]
    java_home: str
    manager: str
    mtail_has_limit: bool
    mtail_hides_profiler: bool
    openssl_packages: list[str]
    programs: dict[str, str]
    selinux: bool
    upgrade_release: str


def host_system(report: HostReport) -> HostSystem:
    """Return what roles need to know of a host's system; see DOCUMENTATION."""
    # Only these parts are copied, because a whole report is large.
    declared: DeclaredSystem = untag_value(report["system"] or {}) if "system" in report else {}
    supported = choose_system(untag_value(report["os"]), declared) if "os" in report else None
    hardening: Hardening = untag_value(report["hardening"]) if "hardening" in report else {}
    system = supported or SYSTEMS[0]
    return {
        "java_packages": system.name_packages([JAVA]) if supported else [],
        "java_home": system.java_home(untag_value(report["machine"])) if supported else "",
        "manager": system.manager,
        "mtail_has_limit": system.mtail_has_limit,
        "mtail_hides_profiler": system.mtail_hides_profiler,
        "openssl_packages": system.name_packages(["openssl"]),
        "programs": dict(system.programs),
        "selinux": system.confines_services and bool(hardening.get("selinux")),
        "upgrade_release": system.upgrade_release,
    }


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_host_system": host_system}
