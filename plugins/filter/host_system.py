# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the Java that a host's operating system provides for Kafka."""

from __future__ import annotations

DOCUMENTATION = r"""
name: host_system
short_description: Find the Java packages of a host's operating system
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Looks up the host in the table of supported systems, which the preflight also uses.
options:
  _input:
    description: What M(kraftops.kafka.host_info) reports; C(os) and C(machine) are read.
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
  type: dict
"""

from typing import Any

from ..module_utils._base.untag import untag_value
from ..module_utils._host.operating_systems import find_system


def host_system(report: Any) -> dict[str, Any]:
    """Return the Java of a host's system; see DOCUMENTATION."""
    release, machine = untag_value(report["os"]), str(report["machine"])
    system = find_system(release["id"], release["version"])
    if system is None:
        return {"java_packages": [], "java_home": "", "mtail_has_limit": True, "mtail_hides_profiler": False}
    return {
        "java_packages": [system.java_package],
        "java_home": system.java_home(machine),
        "mtail_has_limit": system.mtail_has_limit,
        "mtail_hides_profiler": system.mtail_hides_profiler,
    }


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"host_system": host_system}
