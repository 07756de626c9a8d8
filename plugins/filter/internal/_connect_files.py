# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The files of a Connect worker."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _connect_files
short_description: Return the texts of a Connect worker's files
version_added: 0.3.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description: The texts have references in place of secrets.
positional: host, login
options:
  _input: {description: The cluster model., type: dict, required: true}
  host: {description: The worker., type: str, required: true}
  login: {description: The properties with which it connects to Kafka., type: dict, required: true}
"""

EXAMPLES = r"""
- name: Show the properties of each worker
  kraftops.kafka.show_text:
    lines: "{{ (__kafka_model | kraftops.kafka.connect_files(item, {})).properties }}"
  loop: "{{ __kafka_model.workers | list }}"
"""

RETURN = r"""
_value: {description: "C(properties), C(login), C(worker) and C(log_config), and the name of the last in C(log_file).", type: dict}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.worker_config import describe_files
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._results.connect_worker import WorkerFiles


def connect_files(model: Any, host: str, login: Any) -> WorkerFiles:
    """Return the texts; see DOCUMENTATION."""
    typed = from_plain(model)
    cluster = typed.clusters[typed.workers[host].cluster]
    return describe_files(typed.connect[cluster.name], typed.workers, str(host), cluster.version, untag_value(login))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_connect_files": connect_files}
