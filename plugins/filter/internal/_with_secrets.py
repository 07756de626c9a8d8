# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter plugin: with_secrets."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError

from ansible_collections.kraftops.kafka.plugins.module_utils._base.secrets import use_key
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.secret_references import SecretError
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.secret_references import with_secrets as resolve

DOCUMENTATION = r"""
name: _with_secrets
short_description: Replace the references in a node's properties by the secrets
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - The model is a fact on every host, so it has only references to secrets, by host, variable and key, with a digest.
  - Write the result of this filter directly to the host, and never store it.
  - Fails if a variable has changed since the inventory was checked.
positional: host, variables
options:
  _input:
    description: The properties from the filter P(kraftops.kafka.server_properties#filter).
    type: dict
    required: true
  host:
    description: The inventory name of their host.
    type: str
    required: true
  variables:
    description: The variables of that host, C(hostvars[inventory_hostname]).
    type: dict
    required: true
  digest_key:
    description: The key of the digests from P(kraftops.kafka.digest_key#lookup), the same as when the model was built.
    type: str
"""

EXAMPLES = r"""
- name: Write the properties
  kraftops.kafka.config_files:
    files:
      - path: /etc/kafka/server.properties
        content: "{{ lookup('ansible.builtin.template', 'server.properties.j2') }}"
  vars:
    properties: >-
      {{ (__kafka_model | kraftops.kafka.server_properties(inventory_hostname)).properties
         | kraftops.kafka.with_secrets(inventory_hostname, hostvars[inventory_hostname],
                                       digest_key=lookup('kraftops.kafka.digest_key')) }}
"""

RETURN = r"""
_value:
  description: The properties for Kafka, including secrets.
  type: dict
"""


def with_secrets(
    properties: Mapping[str, str], host: str, variables: Mapping[str, Any], digest_key: str = ""
) -> dict[str, str]:
    """Return the properties with their secrets; see DOCUMENTATION."""
    use_key(digest_key)
    try:
        return resolve(untag_value(properties, templated=False), str(host), variables)
    except SecretError as problem:
        raise AnsibleFilterError(str(problem)) from None


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"_with_secrets": with_secrets}
