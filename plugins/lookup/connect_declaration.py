# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup: what the Connect workers of a cluster are to run, with their secrets."""

from __future__ import annotations

DOCUMENTATION = r"""
name: connect_declaration
short_description: (Internal) Derive the connectors and secret files of a cluster's workers
version_added: 0.3.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Combines the cluster model with the secrets in the inventory and the certificates on the control node.
  - The result has secrets. Pass it directly to a module, and never store it.
options:
  _terms: {description: The name of a cluster that has workers., type: list, elements: str, required: true}
"""

EXAMPLES = r"""
- name: Show the connectors
  ansible.builtin.debug:
    msg: "{{ lookup('kraftops.kafka.connect_declaration', 'orders').connectors }}"
"""

RETURN = r"""
_raw:
  description: C(connectors) and C(login) only refer to secrets. C(files), by path, and C(passwords), by user, contain them.
  type: list
  elements: dict
"""

from typing import Any

from ansible.errors import AnsibleLookupError
from ansible.plugins.lookup import LookupBase

from ..module_utils._connect.declaration import declare_connect
from ..module_utils._inventory.connect_secrets import read_secrets
from ..module_utils._model.model import from_plain
from ..module_utils._results.connect import ConnectDeclaration
from ..plugin_utils._authority import CERTIFICATE, read_authority
from ..plugin_utils._vault import make_reader


class LookupModule(LookupBase):
    """The lookup, as Ansible looks for it."""

    def run(self, terms: list[Any], variables: Any = None, **_options: Any) -> list[ConnectDeclaration]:
        """Return the declaration."""
        model, name = from_plain(variables["__kafka_model"]), str(terms[0])
        folders = {f"{cluster.tls_dir}/{CERTIFICATE}": cluster.tls_dir for cluster in model.clusters.values()}
        read_file = make_reader(self, variables)

        def read_pem(path: str) -> str:
            try:
                # Workers trust what nodes trust: both CAs while one replaces the other, and none in the plan for a new cluster.
                return read_authority(folders[path]) if path in folders else read_file(path)
            except (OSError, ValueError) as error:
                raise AnsibleLookupError(f"The workers of {name} need {path}, which cannot be read: {error}") from error

        return [declare_connect(model.connect[name], read_secrets(model, name, variables["hostvars"], read_pem))]
