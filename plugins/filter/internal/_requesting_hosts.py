# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the hosts that request certificates from another authority."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _requesting_hosts
short_description: Find the hosts that request certificates from another authority than the cluster's own
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description: Reads what M(kraftops.kafka.host_info) has reported of each host.
positional: hostvars
options:
  _input: {description: The hosts., type: list, elements: str, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
"""

EXAMPLES = r"""
- name: Request certificates
  hosts: "{{ groups['kafka_checked'] | kraftops.kafka.requesting_hosts(hostvars) }}"
"""

RETURN = r"""
_value: {description: "The nodes and monitoring hosts of clusters with kafka_tls_mode=csr.", type: list, elements: str}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import HostResults, read_results


def requesting_hosts(hosts: Any, hostvars: Any) -> list[str]:
    """Return the hosts; see DOCUMENTATION."""
    return [host for host, results in read_results(hostvars, hosts).items() if _requests(results)]


def _requests(results: HostResults) -> bool:
    reports = (results.report.get("report", {}), results.monitoring_report.get("report", {}))
    return any(item["mode"] == "csr" for report in reports for item in report.get("certificates", ()))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_requesting_hosts": requesting_hosts}
