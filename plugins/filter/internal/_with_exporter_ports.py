# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the model with the ports that the lag exporters have."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _with_exporter_ports
short_description: Keep the ports that the lag exporters have on the monitoring host
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Applies to several clusters without a C(kafka_exporter_port) of their own. A new one gets the first free port.
positional: files
options:
  _input: {description: The cluster model., type: dict, required: true}
  files:
    description: The results of M(ansible.builtin.slurp) for the exporters' configuration files, with the cluster's name in C(item).
    type: list
    elements: dict
    required: true
"""

EXAMPLES = r"""
- name: Ports | Keep them
  ansible.builtin.set_fact:
    __kafka_model: "{{ __kafka_model | kraftops.kafka.with_exporter_ports(__kafka_exporter_configs.results) }}"
"""

RETURN = r"""
_value:
  description: The model, of the same form.
  type: dict
"""

import base64
import re
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.monitoring_exporter_ports import keep_ports
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain, to_plain

# Every release writes it, whichever exporter runs; unlike a listener, it is there while the exporter is down.
PORT = re.compile(rb"^http_port = (\d+)$", re.MULTILINE)


def with_exporter_ports(model: Any, files: Any) -> dict[str, Any]:
    """Return the model; see DOCUMENTATION."""
    texts = {file["item"]: base64.b64decode(file.get("content", "")) for file in untag_value(files, templated=False)}
    existing = {name: int(found[1]) for name, text in texts.items() if (found := PORT.search(text))}
    return to_plain(keep_ports(from_plain(model), existing))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_with_exporter_ports": with_exporter_ports}
