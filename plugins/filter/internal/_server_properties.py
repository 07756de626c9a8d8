# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter plugin: server_properties."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Optional

from ansible_collections.kraftops.kafka.plugins.module_utils._base.secrets import reference_of
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._config.properties import complete_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._model.find_node import model_and_host
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.staged_files import apply_stage
from ansible_collections.kraftops.kafka.plugins.module_utils._results.inventory import PlainFindings, PlainModel
from ansible_collections.kraftops.kafka.plugins.module_utils._results.plan import StagedFile
from ansible_collections.kraftops.kafka.plugins.plugin_utils._deprecated_calls import accept_interim

DOCUMENTATION = r"""
name: _server_properties
short_description: Compute the complete server.properties of one node
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Merges the user's properties with those that the collection computes, which take precedence.
  - Writes replication factors and min ISR to the files of both roles, because controllers use their own values.
positional: host
options:
  _input:
    description: The C(model) that the filter P(kraftops.kafka.inventory_check#filter) returns.
    type: dict
    required: true
  host:
    description: The inventory name of a Kafka host.
    type: str
    required: true
  staged:
    description:
      - The properties that the file must defer until the node's turn, from the plan of P(kraftops.kafka.cluster_plans#filter).
      - By default, the final content of the file is returned.
    type: dict
  interim: {description: Deprecated; use O(staged). The same with the keys C(held) and C(kept)., type: dict}
"""

EXAMPLES = r"""
- name: Compute the properties
  ansible.builtin.set_fact:
    __kafka_properties: "{{ (__kafka_model | kraftops.kafka.server_properties(inventory_hostname)).properties }}"
"""

RETURN = r"""
_value:
  description:
    - A dict C(properties) of strings, and C(problems) and C(warnings).
    - C(secrets) are the properties with secret values, including those that only the inventory marks as secret.
  type: dict
"""


class ServerProperties(PlainFindings):
    """A node's properties, and the keys of those that refer to a secret."""

    properties: dict[str, str]
    secrets: list[str]


def server_properties(model: PlainModel, host: str, staged: Optional[StagedFile] = None) -> ServerProperties:
    """Return the properties of one node."""
    parsed, node, findings = model_and_host(model, host)
    if not node:
        return {"properties": {}, "secrets": [], **findings.plain()}
    properties, findings = complete_properties(parsed, node)
    if staged:
        properties = apply_stage(properties, untag_value(staged))
    secrets = sorted(key for key, value in properties.items() if reference_of(value) is not None)
    return {"properties": properties, "secrets": secrets, **findings.plain()}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"_server_properties": accept_interim(server_properties)}
