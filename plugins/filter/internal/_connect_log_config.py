# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: compute the log levels and the log configuration of a worker."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _connect_log_config
short_description: Compute the log levels and the log configuration of a worker
version_added: 0.3.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Renders the files of Kafka 3.9 and of Kafka 4, because the worker may not run the declared version yet.
positional: host
options:
  _input: {description: The cluster model., type: dict, required: true}
  host: {description: The worker's inventory name., type: str, required: true}
"""

EXAMPLES = r"""
- name: Compute the log levels and the log configuration of a worker
  ansible.builtin.debug:
    msg: "{{ __kafka_model | kraftops.kafka.connect_log_config('worker-1') }}"
"""

RETURN = r"""
_value: {description: "C(levels) by logger, and the content of the C(files) by name.", type: dict}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._connect.log_levels import describe_log_config, list_levels
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain


def connect_log_config(model: Any, host: str) -> dict[str, dict[str, str]]:
    """Return the options of the module kafka_connect_log_levels."""
    worker = from_plain(model).workers[str(host)]
    files = dict(describe_log_config(worker, version) for version in ("3.9.0", "4.0.0"))
    return {"levels": list_levels(worker), "files": files}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_connect_log_config": connect_log_config}
