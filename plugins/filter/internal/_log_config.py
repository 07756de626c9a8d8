# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter plugin: log_config."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._logging import config as _log_config
from ansible_collections.kraftops.kafka.plugins.module_utils._model.find_node import model_and_host
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._results.inventory import PlainFindings, PlainModel

DOCUMENTATION = r"""
name: _log_config
short_description: Compute the logging configuration of one node
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Kafka 4.x gets C(log4j2.yaml), which it reloads on changes; Kafka 3.9 gets C(log4j.properties).
  - Size and number of all log files are limited.
positional: host, hostvars
options:
  _input:
    description: The C(model) that the filter P(kraftops.kafka.inventory_check#filter) returns.
    type: dict
    required: true
  host:
    description: The inventory name of a Kafka host.
    type: str
    required: true
  hostvars:
    description:
      - The variables of all hosts. With them, a host that still runs another version gets the configuration of that version.
      - Without them, the result is for the declared version.
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Compute the logging configuration
  ansible.builtin.debug:
    msg: "{{ (__kafka_model | kraftops.kafka.log_config(inventory_hostname)).declared }}"
"""

RETURN = r"""
_value:
  description: The C(file) name, its C(content), the C(declared) levels in it, the maximum size of Kafka's own logs in C(bytes), the data
    for commands on the C(host), and C(problems) and C(warnings).
  type: dict
"""


class CheckedLogConfig(_log_config.LogConfig, PlainFindings):
    """The filter's result."""


def log_config(model: PlainModel, host: str, hostvars: Mapping[str, Any] | None = None) -> CheckedLogConfig:
    """Return the logging configuration of one node."""
    parsed, node, findings = model_and_host(model, host)
    running = "".join(results.version for results in read_results(hostvars or {}, [host]).values())
    config: _log_config.LogConfig = (
        _log_config.build_log_config(parsed, node, running)
        if node
        else {"file": "", "content": "", "declared": {}, "bytes": 0, "host": {}}
    )
    return {**config, **findings.plain()}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"_log_config": log_config}
