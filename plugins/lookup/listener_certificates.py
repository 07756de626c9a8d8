# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup: the files of the listeners that have their own certificate."""

from __future__ import annotations

DOCUMENTATION = r"""
name: listener_certificates
short_description: (Internal) Read the keys and certificates of single listeners
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Reads the files that C(certificate) and C(key) name in C(kafka_listeners), and decrypts them if Ansible Vault encrypted them.
  - The result has private keys. Write it directly to the host, and never store it.
options:
  _terms: {description: The cluster model and the inventory name of a node., type: list, elements: raw, required: true}
"""

EXAMPLES = r"""
- name: Write the certificates
  kraftops.kafka.config_files:
    files: "{{ query('kraftops.kafka.listener_certificates', __kafka_model, inventory_hostname) }}"
"""

RETURN = r"""
_raw:
  description: An entry for M(kraftops.kafka.config_files) for each listener.
  type: list
  elements: dict
"""

from typing import Any

from ansible.plugins.lookup import LookupBase

from ..module_utils._config.certificate_owners import list_own_certificates
from ..module_utils._model.model import from_plain
from ..plugin_utils._listener_certificates import read_listener
from ..plugin_utils._vault import make_reader

ACCESS = {"group": "kafka", "mode": "0640", "sensitive": True}


class LookupModule(LookupBase):
    """The lookup, as Ansible looks for it."""

    def run(self, terms: list[Any], variables: Any = None, **_options: Any) -> list[dict[str, Any]]:
        """Return the files."""
        model = from_plain(terms[0])
        node, read = model.nodes[str(terms[1])], make_reader(self, variables)
        own = list_own_certificates(model.clusters[node.cluster], node)
        return [{"path": files["path"], "content": read_listener(files, read), **ACCESS} for files in own]
