# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the data to read from a host before changing it."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _preflight_questions
short_description: Compute the options of M(kraftops.kafka.host_info) for a host
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description: Derives directories, ports, names and users from the cluster model.
positional: host, part
options:
  _input: {description: The cluster model., type: dict, required: true}
  host: {description: The host's inventory name., type: str, required: true}
  part:
    description: Whether to read data for Kafka or for monitoring; a host may have both. V(components) asks for C(ports),
      C(users), C(units), C(names) and C(certificates) of all its services.
    type: str
    choices: [kafka, monitoring, components]
    default: kafka
"""

EXAMPLES = r"""
- name: Show which ports a node needs
  ansible.builtin.debug:
    msg: "{{ (__kafka_model | kraftops.kafka.preflight_questions('broker-1')).ports }}"
"""

RETURN = r"""
_value:
  description: >-
    C(directories) (the metadata log's first), C(log_dir) and C(java_options) (of a node), C(ports), C(names) that the host must resolve,
    C(users) that the roles create there, C(tls_dir) of the cluster, C(certificates) from another authority, C(plaintext_port) of a broker,
    and for a monitoring host C(units) that may listen. C(system) is what the inventory adds to the table of systems, and
    C(sources) connect to the host.
  type: dict
"""

from dataclasses import asdict
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._config.certificate_owners import (
    EXPORTER,
    find_owners,
    list_own_certificates,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._config.listener import CLIENT
from ansible_collections.kraftops.kafka.plugins.module_utils._firewall.openings import list_sources
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.cluster_identity import directories_of
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.monitoring import monitor_names
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.services import find_installed, port_owners


def preflight_questions(model: Any, host: str, part: str = "kafka") -> dict[str, Any]:
    """Return the options for one host; see DOCUMENTATION."""
    typed = from_plain(model)
    common = {"system": typed.systems.get(str(host), {}), "sources": list_sources(typed, str(host))}
    if part == "components":
        services = [service for service in typed.services[str(host)] if service.installed]
        return {
            **common,
            "ports": list(port_owners(services)),
            "users": list(dict.fromkeys(service.user for service in services)),
            "units": [f"{service.unit}.service" for service in services],
            "names": [monitor.address for monitor in typed.monitoring_nodes.values() if monitor.name == host],
            "certificates": [
                asdict(owner) for owner in find_owners(typed) if (owner.host, owner.file) == (host, EXPORTER)
            ],
        }
    services = find_installed(typed, str(host), monitoring=part == "monitoring")
    questions = {
        **common,
        "ports": list(port_owners(services)),
        "users": list(dict.fromkeys(service.user for service in services)),
        "certificates": [
            asdict(owner)
            for owner in find_owners(typed)
            if owner.host == host and (owner.file == EXPORTER) == (part == "monitoring")
        ],
    }
    if part == "monitoring":
        return {
            **questions,
            "directories": [path for service in services for path in service.directories.values()],
            "units": [f"{service.unit}.service" for service in services],
            "names": monitor_names(typed),
        }
    node = typed.nodes[str(host)]
    return {
        **questions,
        "directories": directories_of(node),
        "log_dir": node.app_log_dir,
        "java_options": [
            f"-Xmx{node.heap}",
            *(item for options in node.java_options.values() for item in options),
        ],
        "listener_certificates": list_own_certificates(typed.clusters[node.cluster], node),
        "plaintext_port": node.ports.get(CLIENT, 0),
        "names": sorted({other.address for other in typed.nodes_of(node.cluster)}),
        "tls_dir": typed.clusters[node.cluster].tls_dir,
    }


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_preflight_questions": preflight_questions}
